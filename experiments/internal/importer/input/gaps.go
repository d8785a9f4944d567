package input

import (
	"cmp"
	"slices"

	"nines/experiments/internal/importer/discovery"
	"nines/sim/words"
)

const unreadableLead = "A part of the system may be in a file that cannot be read: "

// tellGaps records what may belong to the system and was not read.
func (s *search) tellGaps(taken *discovery.Description, parts map[*root]*discovery.Description) {
	for _, r := range s.roots() {
		if len(r.Charts) > 0 {
			s.tellChart(r, parts)
		}
		for _, d := range append(slices.Clip(r.passed[:min(len(r.passed), problemsMax)]), parts[r]) {
			if d != nil {
				s.tellChanges(r, d, parts)
				s.tellDamage(d)
			}
		}
		if s.isAnyChosen() && s.traces == nil {
			s.tellStores(r, taken, parts)
		}
	}
	if s.project != nil && s.project.Inactive != nil && s.Profiles == nil && !s.hasApplication(taken) {
		s.gap(Gap{Name: "profiles", Text: "A part of the system may be in services that only --profile starts: " + shown(s.project.Inactive) + "."})
	}
	if taken.Doubtful != nil {
		s.gap(Gap{Name: "alternative", Text: "A part of the system may be in what was left out as an alternative: " + shown(taken.Doubtful) + "."})
	}
	if s.damaged != nil && s.traces != nil {
		s.gap(Gap{Name: "traces", Text: "Some traces cannot be read: " + s.damaged[0].Error() + "."})
	}
}

func (s *search) tellChart(r *root, parts map[*root]*discovery.Description) {
	chart, all := r.Charts[0], &discovery.Description{}
	text := "A part of the system may be in a Helm chart, which must be rendered first: " + shown(chart.Places) + "."
	switch {
	case r.chosen == nil || isCompose(r.chosen):
	case chart.AddsTo(r.chosen, s):
		all.Add(r.chosen)
	default:
		text += " If it adds to the manifests, name them too."
	}
	all.Add(chart)
	s.gap(Gap{"chart", text, s.command(r, all, parts)})
}

// tellChanges makes no gap of kustomizations that set only a namespace or the tags of images.
func (s *search) tellChanges(r *root, d *discovery.Description, parts map[*root]*discovery.Description) {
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

func (s *search) tellDamage(d *discovery.Description) {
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
	text := unreadableLead + first.Error() + "."
	if len(damaged) > 1 {
		text += " Nor can these: " + shown(damaged[1:]) + "."
	}
	s.gap(Gap{Name: "unreadable", Text: text})
}

// tellStores finds the stores that developers run, and of which the taken description shows nothing.
func (s *search) tellStores(r *root, taken *discovery.Description, parts map[*root]*discovery.Description) {
	firstProject := slices.IndexFunc(r.Readable, isCompose)
	for i, d := range r.Readable {
		isOtherEnvironment := !isCompose(d) && d.Overlaps(taken)
		if d == parts[r] || i != firstProject && !isOtherEnvironment {
			continue
		}
		if lacking := s.storesOnlyIn(d, taken); lacking != nil {
			s.gap(Gap{"stores", "Only an alternative that was not read has these stores: " + shown(lacking) + ".", s.command(r, d, parts)})
			return
		}
	}
}

func (s *search) storesOnlyIn(other, taken *discovery.Description) (lacking []string) {
	known := map[string]bool{"": true}
	for _, w := range s.workloadsOf(taken) {
		known[w.Product] = true
		for _, store := range w.Outside {
			known[store.Product] = true
		}
	}
	for _, w := range s.workloadsOf(other) {
		if !known[w.Product] {
			lacking = append(lacking, w.Name)
		}
	}
	return lacking
}
