package input

import (
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/compose"
	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/spans"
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
			if projects := discovery.Survey(".", s.Environment, r.Readable[i].Files, s).Readable; len(projects) > 0 {
				r.Readable = append(r.Readable[:i], projects...)
			}
		}
		s.fail(s.readingOf(r.Readable[i]).err)
	}
	s.choose(r)
}

// choose takes the first description that has workloads. Profiles ask for one of Compose.
func (s *search) choose(r *root) {
	candidates := r.Readable
	if s.Profiles != nil && slices.ContainsFunc(candidates, isCompose) {
		candidates = s.withProfiles(candidates)
		s.fail(s.readingOf(candidates[0]).err)
	}
	for i, d := range candidates {
		if len(s.readingOf(d).workloads) > 0 {
			r.chosen = s.preferApplication(d, candidates[i+1:])
			return
		}
		r.passed = append(r.passed, d)
	}
}

// withProfiles returns the Compose projects that have the wanted profiles, or else the best one.
func (s *search) withProfiles(all []*discovery.Description) []*discovery.Description {
	projects := slices.DeleteFunc(slices.Clone(all), func(d *discovery.Description) bool { return !isCompose(d) })
	lacksProfile := func(d *discovery.Description) bool { return errors.Is(s.readingOf(d).err, compose.ErrNoProfile) }
	if having := slices.DeleteFunc(slices.Clone(projects), lacksProfile); len(having) > 0 {
		return having
	}
	return projects[:1]
}

// preferApplication passes over a Compose project that has only the stores and consoles for developers.
func (s *search) preferApplication(best *discovery.Description, others []*discovery.Description) *discovery.Description {
	if !isCompose(best) || best.IsForProduction() || best.IsAskedFor || s.readingOf(best).startsApplication() {
		return best
	}
	for _, d := range others {
		if !d.IsForTests() && s.readingOf(d).startsApplication() {
			return d
		}
	}
	return best
}

// conclude fills the sources with what was chosen, and tells of the rest.
func (s *search) conclude() {
	if !s.isAnyChosen() && s.traces == nil && !s.isBlocked() {
		s.chooseAll()
	}
	taken := s.join()
	s.take(taken)
	for _, name := range slices.Sorted(maps.Keys(s.refused)) {
		if !s.referred[name] {
			s.fail(s.refused[name])
		}
	}
	s.tellChoices(taken)
	s.tellGaps(taken)
	s.HasEnvironment = s.HasEnvironment || slices.ContainsFunc(s.roots(), s.isOfEnvironment)
	if s.traces == nil {
		for _, r := range s.dirs {
			s.readConfigs(r)
		}
	}
	s.tellSkipped()
	s.fail(s.failure())
}

// isOfEnvironment tells that what was taken of a root is of the wanted one.
func (s *search) isOfEnvironment(r *root) bool {
	if r.taken == nil {
		return false
	}
	means := func(name string) bool { return environments.Means(s.Environment, name) }
	isGiven := means(path.Base(r.path)) || r == &s.named && slices.ContainsFunc(r.taken.Places, means)
	return r.taken.IsAskedFor || isGiven || r.taken.IsForProduction() && means("production")
}

// chooseAll is the last resort: the workloads are only in files that a chart or kustomization has claimed or left out.
func (s *search) chooseAll() {
	for _, r := range s.dirs {
		plain := slices.DeleteFunc(slices.Clone(r.files), func(f *discovery.File) bool { return f.Form != discovery.Manifests })
		all := discovery.Plain(plain...)
		if len(s.readingOf(all).workloads) > 0 {
			r.chosen, r.Unlisted = all, nil
			s.gap(Gap{Name: "fragments", Text: "These files were read, although they may be only parts of a system: " + shown(all.Places) + "."})
		}
	}
}

// join returns what is taken of all given paths together. It has one form.
func (s *search) join() *discovery.Description {
	all := &discovery.Description{Form: s.form()}
	var parts []*discovery.Description
	for _, r := range s.roots() {
		d := r.chosen
		if d == nil && len(r.Readable) > 0 && !isCompose(r.Readable[0]) {
			d = r.Readable[0] // Services and the like, for the workloads of another path
		}
		if d != nil && d.Form == all.Form && (!isCompose(d) || !d.Overlaps(all)) {
			all.Add(d)
			r.taken, parts = d, append(parts, d)
		}
	}
	if len(parts) == 1 {
		return parts[0] // which has been read
	}
	return all
}

// take adds a description to the sources, which may hold what earlier searches found.
func (s *search) take(d *discovery.Description) {
	s.ready = nil
	if isCompose(d) {
		s.ready = s.readingOf(d)
		s.project = s.ready.project
		s.fail(s.ready.err)
		return
	}
	if s.project == nil && s.Manifests.IsEmpty() {
		s.ready = s.readingOf(d)
	}
	s.Manifests.Add(d.Objects())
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
