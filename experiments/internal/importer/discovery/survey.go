package discovery

import (
	"cmp"
	"slices"

	"nines/experiments/internal/importer/environments"
	"nines/sim/words"
)

// This file ranks descriptions. A description is a set of files that make up one deployment. A leaf is one file,
// kustomization or chart. Renderers are the helm or kubectl commands that a description needs. A stage is the purpose
// of an environment, ordered Production < Unmarked (no name shows it) < Staging < ... < Test.

// Tree gives the files that others refer to.
type Tree interface {
	// Text returns the content of a file within the given paths, or "".
	Text(name string) string
	// Open returns nil for a file that is absent, out of reach or of no known form.
	Open(path string) *File
	// List returns the sorted paths of all files below a directory.
	List(dir string) []string
}

// Found lists the descriptions in a set of files.
type Found struct {
	Readable []*Description // of manifests and of Compose, the best first
	Charts   []*Description // the best first
	Unlisted []string       // manifests beside a kustomization that does not deploy them
}

// survey is the state of classifying the files below one directory.
type survey struct {
	Tree
	root         string
	environment  string // that the user asks for; may be ""
	files        []*File
	claimed      map[string]bool    // files that belong to a chart, kustomization or project, and do not stand alone
	kustomized   map[string]bool    // directories that contain a kustomization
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

// Survey finds and ranks the descriptions among the files below root. If environment is not "", its descriptions
// come first.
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
		d := Plain(f) // needs no rendering
		d.stage = namespaceStage(f)
		leaves = append(leaves, leaf(f.Path, d))
	}
	kubernetes, projects := s.alternatives(leaves), s.projects()
	found.Readable = slices.Concat(kubernetes, projects)
	hasBoth := kubernetes != nil && projects != nil
	if hasBoth && beats(projects[0], kubernetes[0]) {
		found.Readable = slices.Concat(projects, kubernetes)
	}
	slices.SortStableFunc(found.Readable, requestedFirst)
	return found
}

// namespaceStage returns the stage that all namespaces in a file agree on, or Unmarked.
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

// wholeSystemMin is a heuristic: a Compose project with this many services is more likely the whole system than a
// single, unrelated Kubernetes workload.
const wholeSystemMin = 3

// beats reports whether a Compose project is preferred to the manifests. It usually is not, because a team with
// both tends to run Kubernetes in production.
func beats(project, kubernetes *Description) bool {
	if project.stage == environments.Production && kubernetes.stage > environments.Unmarked {
		return true
	}
	isStray := kubernetes.workloads == 1 && project.workloads >= wholeSystemMin && !kubernetes.Overlaps(project)
	return isStray && kubernetes.Renderers == nil && project.stage <= kubernetes.stage
}

// Named describes the files that the user listed explicitly. All files of one form make one description, and
// Compose files are merged in the given order.
func Named(files []*File, tree Tree) (found Found) {
	s := newSurvey(".", files, tree)
	if plain := s.unclaimed(Manifests); len(plain)+len(s.unclaimed(Kustomization)) > 0 {
		d := Plain(plain...)
		for _, p := range s.kustomizations() {
			d.Renderers = append(d.Renderers, p.Renderers...)
		}
		if d.Renderers != nil {
			d.importArgs = Plain(s.unclaimed(Manifests)...).importArgs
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
