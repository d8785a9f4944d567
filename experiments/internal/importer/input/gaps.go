package input

import (
	"cmp"
	"slices"

	"nines/experiments/internal/importer/compose"
	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/workload"
	"nines/experiments/internal/platform/shell"
	"nines/sim/words"
)

const unreadableLead = "A part of the system may be in a file that cannot be read: "

// tellGaps records what may belong to the system and was not read.
func (s *search) tellGaps(taken *discovery.Description) {
	for _, r := range s.roots() {
		if len(r.Charts) > 0 {
			s.tellChart(r)
		}
		for _, d := range r.considered() {
			s.tellChanges(r, d)
			s.tellDamage(d)
			if isCompose(d) {
				s.tellProfiles(r, d)
			}
		}
		if s.isAnyChosen() && s.traces == nil {
			s.tellStores(r, taken)
		}
	}
	if taken.Doubtful != nil {
		s.gap(Gap{Name: "alternative", Text: "A part of the system may be in what was left out as an alternative: " + shown(taken.Doubtful) + "."})
	}
	if s.damaged != nil && s.traces != nil {
		s.gap(Gap{Name: "traces", Text: "Some traces cannot be read: " + s.damaged[0].Error() + "."})
	}
}

// considered returns the first descriptions that were passed over, and the one that was taken.
func (r *root) considered() []*discovery.Description {
	all := slices.Clone(r.passed[:min(len(r.passed), problemsMax)])
	if r.taken != nil && !slices.Contains(all, r.taken) {
		all = append(all, r.taken)
	}
	return all
}

// tellProfiles asks about the rest of an application that runs only with profiles.
func (s *search) tellProfiles(r *root, d *discovery.Description) {
	read := s.readingOf(d)
	if read.err != nil || read.project.Inactive == nil || s.Profiles != nil || read.startsApplication() {
		return
	}
	gap := Gap{Name: "profiles", Text: "A part of the system may be in services that only --profile starts: " + shown(read.project.Inactive) + "."}
	if !slices.Contains(d.Places, stdinName) {
		gap.Command = s.command(r, d) + " --profile " + shell.Quote(compose.AllProfiles)
	}
	s.gap(gap)
}

func (s *search) tellChart(r *root) {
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
	s.gap(Gap{"chart", text, s.command(r, all)})
}

// tellChanges makes no gap of kustomizations that set only a namespace or the tags of images.
func (s *search) tellChanges(r *root, d *discovery.Description) {
	var dirs []string
	matters := false
	for _, renderer := range d.Renderers {
		dirs, matters = append(dirs, renderer.Dir), matters || renderer.Matters
	}
	text := "What a kustomization changes or adds was not read: " + shown(dirs) + "."
	if matters {
		s.gap(Gap{"kustomization", text, s.command(r, d)})
	} else if dirs != nil {
		s.Choices = words.Once(s.Choices, Choice{text, s.command(r, d)})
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
		first = s.readingOf(d).err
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
func (s *search) tellStores(r *root, taken *discovery.Description) {
	firstProject := slices.IndexFunc(r.Readable, isCompose)
	for i, d := range r.Readable {
		isOtherEnvironment := !isCompose(d) && d.Overlaps(taken)
		if d == r.taken || i != firstProject && !isOtherEnvironment {
			continue
		}
		others := slices.DeleteFunc(slices.Clone(s.readingOf(d).workloads), func(w workload.Workload) bool { return s.isOptional(w.Name, d) })
		if gap, found := StoresOnlyIn(others, s.readingOf(taken).workloads); found {
			gap.Command = s.command(r, d)
			s.gap(gap)
			return
		}
	}
}

// isOptional tells that the taken project has a service behind a profile, and another may run it only by a guess at one.
func (s *search) isOptional(service string, other *discovery.Description) bool {
	return s.project != nil && slices.Contains(s.project.Inactive, service) && s.readingOf(other).isGuess()
}

// StoresOnlyIn returns the gap for the products that an alternative runs, and of which the taken workloads show nothing.
func StoresOnlyIn(other, taken []workload.Workload) (gap Gap, found bool) {
	known := map[string]bool{"": true}
	for _, w := range taken {
		known[w.Product] = true
		for _, store := range w.Outside {
			known[store.Product] = true
		}
	}
	var lacking []string
	for _, w := range other {
		if !known[w.Product] {
			lacking = append(lacking, w.Name)
		}
	}
	return Gap{Name: "stores", Text: "Only an alternative that was not read has these stores: " + shown(lacking) + "."}, lacking != nil
}
