package discovery

import (
	"maps"
	"path"
	"slices"
	"strings"

	"nines/sim/words"

	"go.yaml.in/yaml/v4"
)

// This file follows kustomizations without rendering them. A description is a set of files that make up one
// deployment. A piece is a candidate part of one, and a claimed file belongs to a chart or kustomization instead of
// standing alone.

var (
	listingKeys    = []string{"resources", "bases", "components"}                                                   // keys that list resources
	irrelevantKeys = []string{"apiVersion", "kind", "metadata", "sortOptions", "buildMetadata", "generatorOptions"} // keys that cannot affect the scenario
)

// overlay is the state of resolving one kustomization and its bases.
type overlay struct {
	*survey
	top       *File
	seen      map[*File]bool
	resources []*File
	generated map[string]map[string]string // the data of ConfigMaps, by name
	flags     []string                     // that kubectl needs
	isCycle   bool                         // its resources lead back to top
	changes   bool                         // its output differs from the plain resources, so it needs kubectl
	matters   bool                         // a scenario may depend on the changes
}

// kustomizations returns the top-level kustomizations, and claims every file that any kustomization refers to.
func (s *survey) kustomizations() (tops []piece) {
	var all []*overlay
	for _, f := range s.unclaimed(Kustomization) {
		s.kustomized[f.dir()] = true
		all = append(all, s.overlay(f))
	}
	for _, o := range all {
		if !s.claimed[o.top.Path] || o.isCycle {
			tops = append(tops, o.piece())
		}
	}
	return tops
}

func (s *survey) overlay(top *File) *overlay {
	o := &overlay{survey: s, top: top, seen: map[*File]bool{top: true}, generated: map[string]map[string]string{}}
	o.follow(top)
	return o
}

// follow collects the resources of a kustomization recursively, and records whether it transforms them.
func (o *overlay) follow(f *File) {
	keys, isValid := decode[map[string]yaml.Node](f.Text)
	if !isValid || f.Problem != nil {
		o.change(true)
	}
	if keys["kind"].Value == "Component" { // an optional part, never deployed alone
		o.claimed[f.Path] = true
	}
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		values := slices.DeleteFunc(scalars(keys[key]), func(value string) bool { return value == "" })
		switch {
		case len(values) == 0 || slices.Contains(irrelevantKeys, key):
		case slices.Contains(listingKeys, key):
			for _, name := range values {
				o.add(f.dir(), name)
			}
		default:
			o.transform(f, key, values)
		}
	}
	o.generateConfigMaps(f)
}

func (o *overlay) change(matters bool) { o.changes, o.matters = true, o.matters || matters }

// transform records a key that modifies resources. Only image tags and the top-level namespace are known not to
// affect the scenario.
func (o *overlay) transform(f *File, key string, values []string) {
	setsOnlyTags := key == "images" && !slices.Contains(values, "newName")
	movesAll := key == "namespace" && f == o.top
	o.change(!setsOnlyTags && !movesAll)
	if key == "helmCharts" {
		o.flags = words.Once(o.flags, "--enable-helm")
	}
	for _, value := range values { // any may be the file of a patch
		o.claimed[path.Join(f.dir(), value)] = true
	}
}

// add takes a file of manifests, or the directory of another kustomization.
func (o *overlay) add(dir, name string) {
	target := path.Join(dir, name)
	f := o.Open(target)
	if _, isBelow := relativeTo(dir, target); f != nil && !isBelow {
		o.flags = words.Once(o.flags, "--load-restrictor LoadRestrictionsNone")
	}
	for _, name := range kustomizationNames {
		if f == nil {
			f = o.Open(path.Join(target, name))
		}
	}
	if f == nil || o.seen[f] { // it is remote, outside the given paths, or deployed twice
		o.isCycle = o.isCycle || f == o.top
		o.change(true)
		return
	}
	o.seen[f], o.claimed[f.Path] = true, true
	if f.Form == Kustomization {
		o.follow(f)
	} else {
		o.resources = append(o.resources, f)
	}
}

// piece returns the kustomization as a piece that is not joined from others: its unmodified resources, and the
// kubectl command if it modifies them.
func (o *overlay) piece() piece {
	dir := o.top.dir()
	d := Plain(o.resources...)
	d.Places = []string{dir}
	if len(o.generated) > 0 {
		d.Files = append(d.Files, o.generatedFile())
	}
	if o.changes {
		command := strings.Join(append([]string{"kubectl kustomize", shellArgument(dir)}, o.flags...), " ")
		d.importArgs, d.Renderers = nil, []Renderer{{Dir: dir, Matters: o.matters, command: command}}
	}
	p := leaf(o.top.Path, d)
	for f := range o.seen {
		if _, isBelow := relativeTo(dir, f.Path); !isBelow {
			p.mustListParts = true // a suggested import command that named only dir would miss this file
		}
	}
	return p
}
