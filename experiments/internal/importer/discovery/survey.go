package discovery

import (
	"cmp"
	"slices"

	"nines/experiments/internal/importer/environments"
	"nines/sim/words"
)

// Tree gives the files that others refer to.
type Tree interface {
	// Text returns that of any file within the given paths, or "".
	Text(name string) string
	// Open returns nil for a file that is absent, out of reach or of no known form.
	Open(path string) *File
	// List returns the sorted paths of all files below a directory.
	List(dir string) []string
}

// Found is what some files describe.
type Found struct {
	Readable []*Description // of manifests and of Compose, the best first
	Charts   []*Description // the best first
	Unlisted []string       // manifests beside a kustomization that does not deploy them
}

// survey sorts the files below one directory.
type survey struct {
	Tree
	root         string
	environment  string // that the user asks for; may be ""
	files        []*File
	claimed      map[string]bool    // the paths of files that are part of another
	kustomized   map[string]bool    // directories
	composeFiles map[string][]*File // by directory
	outlines     map[*File]outline
}

func newSurvey(root string, files []*File, tree Tree) *survey {
	return &survey{Tree: tree, root: root, files: files, claimed: map[string]bool{}, kustomized: map[string]bool{},
		composeFiles: map[string][]*File{}, outlines: map[*File]outline{}}
}

func (s *survey) unclaimed(form Form) []*File {
	return slices.DeleteFunc(slices.Clone(s.files), func(f *File) bool { return f.Form != form || s.claimed[f.Path] })
}

// Survey finds the descriptions among the files below a directory. Those of an environment come first, unless that is "".
func Survey(root, environment string, files []*File, tree Tree) (found Found) {
	files = slices.SortedFunc(slices.Values(files), func(a, b *File) int { return cmp.Compare(a.Path, b.Path) })
	s := newSurvey(root, files, tree)
	s.environment = environment
	found.Charts = s.alternatives(s.charts())
	leaves := s.kustomizations()
	for _, f := range s.unclaimed(Manifests) {
		if s.kustomized[f.dir()] {
			found.Unlisted = append(found.Unlisted, f.Path)
			continue
		}
		d := Plain(f)
		d.stage = namespaceStage(f)
		leaves = append(leaves, leaf(f.Path, d))
	}
	clusters, projects := s.alternatives(leaves), s.projects()
	found.Readable = slices.Concat(clusters, projects)
	if clusters != nil && projects != nil && beats(projects[0], clusters[0]) {
		found.Readable = slices.Concat(projects, clusters)
	}
	slices.SortStableFunc(found.Readable, askedFirst)
	return found
}

// namespaceStage returns the environment that the namespaces of all objects of a file tell.
func namespaceStage(f *File) environments.Stage {
	var all []environments.Stage
	for _, o := range f.Objects.Identities() {
		if o.Namespace != "" {
			all = words.Once(all, environments.Of(o.Namespace))
		}
	}
	if len(all) != 1 {
		return environments.Unmarked
	}
	return all[0]
}

// wholeSystemMin is the number of services beside which a single, different workload of Kubernetes is a stray.
const wholeSystemMin = 3

// beats tells the exceptions to the rule that a team with both runs Kubernetes in production.
func beats(project, cluster *Description) bool {
	if project.stage == environments.Production && cluster.stage > environments.Unmarked {
		return true
	}
	isStray := cluster.workloads == 1 && project.workloads >= wholeSystemMin && !cluster.Overlaps(project)
	return isStray && cluster.Renderers == nil && project.stage <= cluster.stage
}

// Named describes files that a user has chosen, so that all of one form belong together.
// Compose files merge in their order.
func Named(files []*File, tree Tree) (found Found) {
	s := newSurvey(".", files, tree)
	if plain := s.unclaimed(Manifests); len(plain)+len(s.unclaimed(Kustomization)) > 0 {
		d := Plain(plain...)
		for _, p := range s.kustomizations() {
			d.Renderers = append(d.Renderers, p.Renderers...)
		}
		if d.Renderers != nil {
			d.paths = Plain(s.unclaimed(Manifests)...).paths
		}
		found.Readable = append(found.Readable, d)
	}
	if stack := s.unclaimed(Compose); len(stack) > 0 {
		found.Readable = append(found.Readable, s.project(stack))
	}
	if charts := s.charts(); charts != nil {
		found.Charts = []*Description{{}}
		for _, p := range charts {
			found.Charts[0].Add(p.Description)
		}
	}
	return found
}
