package discovery

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
)

// chart is what Chart.yaml says.
type chart struct {
	Name, Type   string
	Dependencies []struct{ Name, Repository string }
}

// releaseName matches what helm accepts as the name of a release.
var releaseName = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]{0,51}[a-z0-9])?$`)

// charts returns those that are no part of another, and claims their files.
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

func (s *survey) chart(f *File) *Description {
	c, _ := decode[chart](f.Text)
	dir, release := f.dir(), strings.Join(environments.Words(c.Name), "-")
	if !releaseName.MatchString(release) {
		release = "app"
	}
	r := Renderer{Dir: dir, Matters: true, command: "helm template " + release + " " + argument(dir)}
	files := s.List(dir)
	if values := cmp.Or(s.values(dir, files), s.valuesBeside(dir)); values != "" {
		r.command += " -f " + argument(values)
	}
	if c.lacksDependency(dir, files) {
		r.prepare = "helm dependency build " + argument(dir)
	}
	d := &Description{Form: Chart, Places: []string{dir}, Renderers: []Renderer{r}}
	d.defineWorkload(cmp.Or(c.Name, dir))
	return d
}

// valuesName matches the files of values in a chart, and none of its templates or subcharts.
var valuesName = regexp.MustCompile(`^((values|envs?|environments)/.*|[^/]*)\.ya?ml$`)

func (s *survey) values(dir string, files []string) string {
	for _, file := range files {
		rest, _ := below(dir, file)
		if valuesName.MatchString(rest) && environments.Of(rest) == s.favourite() && !strings.Contains(rest, "secret") {
			return file
		}
	}
	return ""
}

// valuesBeside returns the values for the environment in the directory above a chart, or "".
func (s *survey) valuesBeside(dir string) string {
	parent := path.Dir(dir)
	return s.values(parent, slices.DeleteFunc(s.List(parent), func(file string) bool {
		rest, _ := below(parent, file)
		return !strings.Contains(rest, "values")
	}))
}

var objectName = regexp.MustCompile(`[\w-]+`)

// AddsTo tells that charts mention no workload of some manifests, so that they are no other form of them.
func (d *Description) AddsTo(other *Description, tree Tree) bool {
	isWorkload := func(name string) bool { return slices.ContainsFunc(other.objects[name], runs) }
	for _, r := range d.Renderers {
		for _, file := range tree.List(r.Dir) {
			if slices.ContainsFunc(objectName.FindAllString(path.Base(file)+" "+tree.Text(file), -1), isWorkload) {
				return false
			}
		}
	}
	return true
}

// afterChartName matches the rest of the path of a subchart's file or archive. That of redis-cluster is none of redis.
var afterChartName = regexp.MustCompile(`^(/|-v?\d|\.tgz$)`)

func hasSubchart(files []string, at string) bool {
	return slices.ContainsFunc(files, func(file string) bool {
		rest, found := strings.CutPrefix(file, at)
		return found && afterChartName.MatchString(rest)
	})
}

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
