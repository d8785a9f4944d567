package input

import (
	"cmp"
	"slices"

	"nines/experiments/internal/importer/layout"
	"nines/sim/words"
)

// tellGaps records what may belong to the system and was not read.
func (s *search) tellGaps(taken *layout.Description, parts map[*root]*layout.Description) {
	for _, r := range s.roots() {
		if len(r.Charts) > 0 {
			text := "A part of the system may be in a Helm chart, which must be rendered first: " + shown(r.Charts[0].Places) + "."
			if r.chosen != nil && !isCompose(r.chosen) {
				text += " If it adds to the manifests, name them too."
			}
			s.gap(Gap{"chart", text, s.command(r, r.Charts[0], parts)})
		}
		for _, d := range append(slices.Clip(r.passed[:min(len(r.passed), problemsMax)]), parts[r]) {
			if d != nil {
				s.tellChanges(r, d, parts)
				s.tellDamage(d)
			}
		}
		if i := slices.IndexFunc(r.Readable, isCompose); i >= 0 && !isCompose(taken) && s.isAnyChosen() && s.traces == nil {
			s.tellStores(taken, r.Readable[i], s.command(r, r.Readable[i], parts))
		}
	}
	if taken.Doubtful != nil {
		s.gap(Gap{Name: "alternative", Text: "A part of the system may be in what was left out as an alternative: " + shown(taken.Doubtful) + "."})
	}
	if s.damaged != nil && s.traces != nil {
		s.gap(Gap{Name: "traces", Text: "Some traces cannot be read: " + s.damaged[0].Error() + "."})
	}
}

// tellChanges makes no gap of kustomizations that set only a namespace or the tags of images.
func (s *search) tellChanges(r *root, d *layout.Description, parts map[*root]*layout.Description) {
	var dirs []string
	matters := false
	for _, renderer := range d.Renderers {
		dirs, matters = append(dirs, renderer.Dir), matters || renderer.Matters
	}
	text := "What a kustomization changes or adds was not read: " + shown(dirs) + "."
	if matters {
		s.gap(Gap{"kustomization", text, s.command(r, d, parts)})
	} else if dirs != nil {
		s.Choices = words.Once(s.Choices, Choice{text, s.command(r, d, parts)})
	}
}

func (s *search) tellDamage(d *layout.Description) {
	var first error
	var damaged, idle []string
	for _, f := range d.Files {
		switch {
		case f.Problem == nil:
		case f.Matters() || !s.isAnyChosen() && s.traces == nil:
			first, damaged = cmp.Or(first, f.Problem), append(damaged, f.Path)
		default:
			idle = append(idle, f.Path)
		}
	}
	s.notePaths("skipped damaged or unrendered files that hold no workload", idle)
	if isCompose(d) {
		_, first = s.load(d)
	}
	if first == nil {
		return
	}
	text := "A part of the system may be in a file that cannot be read: " + first.Error() + "."
	if len(damaged) > 1 {
		text += " Nor can these: " + shown(damaged[1:]) + "."
	}
	s.gap(Gap{Name: "unreadable", Text: text})
}

// tellStores finds the stores that developers run with Compose, and of which the manifests show nothing.
func (s *search) tellStores(taken, project *layout.Description, command string) {
	known := map[string]bool{"": true}
	for _, w := range s.workloadsOf(taken) {
		known[w.Product] = true
		for _, store := range w.Outside {
			known[store.Product] = true
		}
	}
	var lacking []string
	for _, w := range s.workloadsOf(project) {
		if !known[w.Product] {
			lacking = append(lacking, w.Name)
		}
	}
	if lacking != nil {
		s.gap(Gap{"stores", "The Compose project has stores that the manifests lack: " + shown(lacking) + ".", command})
	}
}
