package discovery

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
)

// This file finds Helm charts. A description is a set of files that make up one deployment. A piece is a candidate
// part of one, and a claimed file belongs to a chart or kustomization instead of standing alone. A Renderer is a
// command that the user must run to get manifests; it Matters if its output may change the scenario.

// chart is what Chart.yaml says.
type chart struct {
	Name, Type   string
	Dependencies []struct{ Name, Repository string }
}

// releaseName matches what helm accepts as the name of a release.
var releaseName = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]{0,51}[a-z0-9])?$`)

// charts returns the top-level Helm charts. It claims their templates, subcharts and library charts, so that those
// are not treated as separate descriptions.
func (s *survey) charts() (tops []piece) {
	all, owned := s.unclaimed(Chart), map[string]bool{}
	for _, f := range all {
		for _, name := range []string{"templates", "charts", "crds"} {
			owned[path.Join(f.dir(), name)] = true
		}
		c, _ := decode[chart](f.Text)
		s.claimed[f.Path] = c.Type == "library"
		for _, dependency := range c.Dependencies {
			if dir, isLocal := strings.CutPrefix(dependency.Repository, "file://"); isLocal {
				owned[path.Join(f.dir(), dir)] = true
			}
		}
	}
	for _, f := range s.files {
		for dir := f.dir(); dir != path.Dir(dir); dir = path.Dir(dir) {
			s.claimed[f.Path] = s.claimed[f.Path] || owned[dir]
		}
	}
	for _, f := range s.unclaimed(Chart) {
		tops = append(tops, leaf(f.Path, s.chart(f)))
	}
	return tops
}

// chart describes a chart by the helm command that renders it. The chart counts as one Kubernetes workload, because its
// contents are unknown until then.
func (s *survey) chart(f *File) *Description {
	c, _ := decode[chart](f.Text)
	dir, release := f.dir(), strings.Join(environments.Words(c.Name), "-")
	if !releaseName.MatchString(release) {
		release = "app"
	}
	r := Renderer{Dir: dir, Matters: true, command: "helm template " + release + " " + shellArgument(dir)}
	files := s.List(dir)
	if values := cmp.Or(s.values(dir, files), s.valuesBeside(dir)); values != "" {
		r.command += " -f " + shellArgument(values)
	}
	if c.lacksDependency(dir, files) {
		r.prepare = "helm dependency build " + shellArgument(dir)
	}
	d := &Description{Form: Chart, Places: []string{dir}, Renderers: []Renderer{r}}
	d.defineWorkload(cmp.Or(c.Name, dir))
	return d
}

// valuesName matches the files of values in a chart, and none of its templates or subcharts.
var valuesName = regexp.MustCompile(`^((values|envs?|environments)/.*|[^/]*)\.ya?ml$`)

// values returns the values file for the preferred environment among the files of dir, or "".
func (s *survey) values(dir string, files []string) string {
	for _, file := range files {
		rest, _ := relativeTo(dir, file)
		if valuesName.MatchString(rest) && environments.Of(rest) == s.preferredStage() && !strings.Contains(rest, "secret") {
			return file
		}
	}
	return ""
}

// valuesBeside returns the values for the environment in the directory above a chart, or "".
func (s *survey) valuesBeside(dir string) string {
	parent := path.Dir(dir)
	return s.values(parent, slices.DeleteFunc(s.List(parent), func(file string) bool {
		rest, _ := relativeTo(parent, file)
		return !strings.Contains(rest, "values")
	}))
}

var objectName = regexp.MustCompile(`[\w-]+`)

// AddsTo reports whether the charts in d complement the manifests in other. If a chart mentions one of their
// workloads, it is probably another way to deploy the same thing.
func (d *Description) AddsTo(other *Description, tree Tree) bool {
	isWorkload := func(name string) bool { return slices.ContainsFunc(other.objects[name], runsContainers) }
	for _, r := range d.Renderers {
		for _, file := range tree.List(r.Dir) {
			if slices.ContainsFunc(objectName.FindAllString(path.Base(file)+" "+tree.Text(file), -1), isWorkload) {
				return false
			}
		}
	}
	return true
}

// afterChartName matches what follows a subchart's name in its path, so that redis-cluster is not mistaken for
// redis.
var afterChartName = regexp.MustCompile(`^(/|-v?\d|\.tgz$)`)

func hasSubchart(files []string, at string) bool {
	return slices.ContainsFunc(files, func(file string) bool {
		rest, found := strings.CutPrefix(file, at)
		return found && afterChartName.MatchString(rest)
	})
}

// lacksDependency reports whether "helm dependency build" must run before the chart can be rendered.
func (c chart) lacksDependency(dir string, files []string) bool {
	has := func(name string) bool {
		return slices.ContainsFunc(files, func(file string) bool { return strings.HasPrefix(file, path.Join(dir, name)) })
	}
	for _, dependency := range c.Dependencies {
		if !hasSubchart(files, path.Join(dir, "charts", dependency.Name)) {
			return true
		}
	}
	return has("requirements.yaml") && !has("charts") // which is where older charts list them
}
