package input

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/spans"
	"nines/experiments/internal/importer/workload"
)

func (s *search) roots() []*root { return append([]*root{&s.named}, s.dirs...) }

func (s *search) isAnyChosen() bool {
	return slices.ContainsFunc(s.roots(), func(r *root) bool { return r.chosen != nil })
}

// isBlocked tells that the system's own manifests are damaged or unrendered, so that no example should stand in.
func (s *search) isBlocked() bool {
	blocks := func(f *discovery.File) bool { return f.Problem != nil && f.Matters() && dataEndings[ending(f.Path)] }
	return slices.ContainsFunc(s.dirs, func(r *root) bool { return slices.ContainsFunc(r.files, blocks) })
}

func isCompose(d *discovery.Description) bool { return d.Form == discovery.Compose }

// chooseNamed demands that each named file can be used.
func (s *search) chooseNamed() {
	r := &s.named
	r.Found = discovery.Named(r.files, s)
	if i := slices.IndexFunc(r.Readable, isCompose); i >= 0 {
		if s.isUnordered {
			if projects := discovery.Survey(".", r.Readable[i].Files, s).Readable; len(projects) > 0 {
				r.Readable = append(r.Readable[:i], projects...)
			}
		}
		_, err := s.load(r.Readable[i])
		s.fail(err)
	}
	s.choose(r)
}

// choose takes the first description that has workloads. Profiles ask for one of Compose.
func (s *search) choose(r *root) {
	candidates := r.Readable
	if i := slices.IndexFunc(candidates, isCompose); i >= 0 && s.Profiles != nil {
		candidates = candidates[i : i+1]
		_, err := s.load(candidates[0])
		s.fail(err)
	}
	for i, d := range candidates {
		if len(s.workloadsOf(d)) > 0 {
			r.chosen = s.preferApplication(d, candidates[i+1:])
			return
		}
		r.passed = append(r.passed, d)
	}
}

// preferApplication passes over a Compose project that has only the stores and consoles for developers.
func (s *search) preferApplication(best *discovery.Description, others []*discovery.Description) *discovery.Description {
	if !isCompose(best) || best.IsForProduction() || s.hasApplication(best) {
		return best
	}
	for _, d := range others {
		if !d.IsForTests() && s.hasApplication(d) {
			return d
		}
	}
	return best
}

func (s *search) hasApplication(d *discovery.Description) bool {
	return slices.ContainsFunc(s.workloadsOf(d), func(w workload.Workload) bool {
		return w.Product == "" && (w.Role == workload.Server || w.Role == workload.Worker)
	})
}

func (s *search) workloadsOf(d *discovery.Description) (all []workload.Workload) {
	if !isCompose(d) {
		all, _ = d.Objects().Workloads()
	} else if project, err := s.load(d); err == nil {
		all, _ = project.Workloads()
	}
	return all
}

// conclude fills the sources with what was chosen, and tells of the rest.
func (s *search) conclude() {
	if !s.isAnyChosen() && s.traces == nil && !s.isBlocked() {
		s.chooseAll()
	}
	taken, parts := s.join()
	if isCompose(taken) {
		project, err := s.load(taken)
		s.project = project
		s.fail(err)
	} else {
		s.Manifests.Add(taken.Objects())
	}
	for _, name := range slices.Sorted(maps.Keys(s.refused)) {
		if !s.referred[name] {
			s.fail(s.refused[name])
		}
	}
	s.tellChoices(taken, parts)
	s.tellNamespaces(taken)
	s.tellGaps(taken, parts)
	s.tellSkipped()
	s.fail(s.failure())
}

// chooseAll is the last resort: the workloads are only in files that a chart or kustomization has claimed or left out.
func (s *search) chooseAll() {
	for _, r := range s.dirs {
		all := discovery.Plain(slices.DeleteFunc(slices.Clone(r.files), func(f *discovery.File) bool { return f.Form != discovery.Manifests })...)
		if len(s.workloadsOf(all)) > 0 {
			r.chosen, r.Unlisted = all, nil
			s.gap(Gap{Name: "fragments", Text: "These files were read, although they may be only parts of a system: " + shown(all.Places) + "."})
		}
	}
}

// join returns what is taken of all given paths together, and of each. It has one form.
func (s *search) join() (taken *discovery.Description, parts map[*root]*discovery.Description) {
	taken, parts = &discovery.Description{Form: s.form()}, map[*root]*discovery.Description{}
	for _, r := range s.roots() {
		d := r.chosen
		if d == nil && len(r.Readable) > 0 && !isCompose(r.Readable[0]) {
			d = r.Readable[0] // Services and the like, for the workloads of another path
		}
		if d != nil && d.Form == taken.Form && (!isCompose(d) || !d.Overlaps(taken)) {
			taken.Add(d)
			parts[r] = d
		}
	}
	return taken, parts
}

// form is that of the named files, or else that of manifests if a directory has some.
func (s *search) form() discovery.Form {
	if s.named.chosen != nil {
		return s.named.chosen.Form
	}
	hasManifests := slices.ContainsFunc(s.dirs, func(r *root) bool { return r.chosen != nil && !isCompose(r.chosen) })
	if hasManifests || !s.isAnyChosen() {
		return discovery.Manifests
	}
	return discovery.Compose
}

// failure returns why nothing can be imported, if that is known. Traces alone are taken whole or not at all.
func (s *search) failure() error {
	for _, err := range s.damaged {
		if errors.Is(err, spans.ErrLimit) && s.traces != nil {
			return err
		}
	}
	if s.isAnyChosen() {
		return nil
	}
	reasons := s.damaged[:min(len(s.damaged), 1)]
	if s.traces == nil {
		for _, g := range s.Gaps {
			text := strings.TrimPrefix(g.Text, unreadableLead) // it is the whole system, and no part
			reasons = append(reasons, errors.New(strings.TrimSpace(text+"\n  "+g.Command)))
		}
	}
	return errors.Join(reasons...)
}
