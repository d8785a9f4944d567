package input

import (
	"errors"
	"path"
	"path/filepath"
	"slices"

	"nines/experiments/internal/importer/compose"
	"nines/experiments/internal/importer/discovery"
	"nines/sim/words"
)

// This file reports what was read and skipped. A description is a set of files that make up one deployment. A root is
// a directory that the user gave, or all individually named files. Its waiting entries were never searched: those in
// the tier aside are tests and examples, and those in outside are links that leave the given paths. A gap is a part
// of the system that may be missing from the import.

// These limits keep the report short.
const (
	choicesMax  = 6 // alternatives with a command
	problemsMax = 3 // problems reported in full
	tracesMax   = 3 // files that a command names one by one
)

var formNames = map[discovery.Form]string{
	discovery.Manifests: "the manifests",
	discovery.Compose:   "the Compose project",
	discovery.Chart:     "the Helm chart",
}

func title(d *discovery.Description) string { return formNames[d.Form] + " in " + pathList(d.Places) }

// command returns the shell command that repeats the import with d in place of what was imported from r.
func (s *search) command(r *root, d *discovery.Description) string {
	all := &discovery.Description{}
	for _, other := range s.roots() {
		part := other.imported
		if other == r || part == nil {
			continue
		}
		if !isCompose(part) && !isCompose(d) {
			all.Add(part)
		}
	}
	all.Add(d)
	paths := s.tracePaths()
	isProjectInDirectory := r.path != "" && isCompose(d)
	if isProjectInDirectory && s.needsDirectory(d) {
		paths = append(paths, r.path)
	}
	return all.Command(paths)
}

// needsDirectory reports whether a Compose project refers to files other than its .env. The command must then
// include the directory, or those files would be outside the given paths.
func (s *search) needsDirectory(d *discovery.Description) bool {
	referred := s.referred // loadProject records there each file that it opens
	s.referred = map[string]bool{}
	defer func() { s.referred = referred }()
	_, err := s.loadProject(d)
	if errors.Is(err, compose.ErrNoProfile) { // its files were not followed, and the directory does no harm
		return len(d.Projects) == 1
	}
	delete(s.referred, path.Join(path.Dir(d.Files[0].Path), ".env"))
	return err == nil && len(d.Projects) == 1 && len(s.referred) > 0
}

// tracePaths returns the command arguments for the trace files. If there are many, a directory without manifests
// or Compose files replaces the files in it.
func (s *search) tracePaths() (paths []string) {
	mixed := map[string]bool{".": true} // the directories with manifests or Compose files below them
	for name, f := range s.parsed {
		for dir := path.Dir(name); f != nil && !mixed[dir]; dir = path.Dir(dir) {
			mixed[dir] = true
		}
	}
	for _, name := range s.traces {
		_, err := s.volume.find(path.Dir(name)) // fails outside the paths that the user gave
		isTraceDirectory := err == nil && !mixed[path.Dir(name)]
		if isTraceDirectory && len(s.traces) > tracesMax {
			name = path.Dir(name)
		}
		if name != stdinName {
			paths = append(paths, name)
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// reportChoices records what was read, and the alternatives with the commands that import them.
func (s *search) reportChoices(taken *discovery.Description) {
	var others []Choice
	var more []string
	for _, r := range s.roots() {
		for _, d := range r.alternatives() {
			if len(others) < choicesMax {
				others = append(others, Choice{"Not read: " + title(d) + ".", s.command(r, d)})
			} else {
				more = append(more, d.Places[len(d.Places)-1]) // the last of its paths stands for it
			}
		}
	}
	if more != nil {
		others = append(others, Choice{Text: "Further alternatives: " + pathList(more) + "."})
	}
	hadChoice := others != nil || s.named.chosen == nil
	if s.isAnyChosen() && hadChoice {
		s.Choices = append([]Choice{{Text: "Read " + title(taken) + "."}}, others...)
	}
	if s.Profiles != nil && !isCompose(taken) {
		s.note("--profile has no effect, because no Compose file was read")
	}
}

// alternatives returns the descriptions that were not imported, starting with the best one of another form.
func (r *root) alternatives() []*discovery.Description {
	isConsidered := func(d *discovery.Description) bool { return d == r.imported || slices.Contains(r.withoutWorkloads, d) }
	hasOtherForm := func(d *discovery.Description) bool { return r.imported != nil && d.Form != r.imported.Form }
	all := slices.DeleteFunc(slices.Clone(r.Readable), isConsidered)
	if i := slices.IndexFunc(all, hasOtherForm); i > 0 {
		all = slices.Concat(all[i:i+1], all[:i], all[i+1:])
	}
	if len(r.Charts) > 1 { // reportChart reports the first as a gap
		all = append(all, r.Charts[1:]...)
	}
	return all
}

// reportSkipped adds one note for each reason why files were skipped, and a gap if an inaccessible path may belong
// to the system.
func (s *search) reportSkipped() {
	var asides, links, unlisted []string
	for _, r := range s.dirs {
		unlisted = append(unlisted, r.Unlisted...)
		for _, f := range r.files {
			if f.IsOnlyOverride && !s.isAnyChosen() { // it has nothing to override
				s.skipped = append(s.skipped, f.Path)
			}
		}
		for t, entries := range r.waiting {
			for _, e := range entries {
				switch {
				case tier(t) == outside:
					links = append(links, e.path)
				case tier(t) == aside || e.mode.IsDir():
					asides = append(asides, e.path)
				case !s.seen[e.real]:
					s.skipped = append(s.skipped, e.path)
				}
			}
		}
	}
	s.skipped = slices.DeleteFunc(s.skipped, func(name string) bool { return s.referred[name] || s.isOwnFile(name) })
	count := words.Count(words.Grouped(len(s.skipped)), "file")
	s.notePaths("skipped "+count+" without traces or manifests that can be read", s.skipped)
	s.notePaths("skipped as tests, examples, documentation or other projects, unless you name them", asides)
	s.notePaths("skipped links that lead outside the given paths", links)
	s.notePaths("skipped manifests that no kustomization lists", unlisted)
	s.notePaths("skipped paths that cannot be opened", s.unopened)
	for _, err := range s.traceErrors[:min(len(s.traceErrors), problemsMax)] {
		s.note("skipped a damaged file: " + err.Error())
	}
	unread := slices.DeleteFunc(slices.Concat(links, s.unopened), func(name string) bool { return !suggestsSystem(name) })
	if len(unread) > 0 {
		s.gap(Gap{Name: "unopened", Text: "A part of the system may be in files that cannot be opened or lie outside the given paths: " + pathList(unread) + "."})
	}
}

// isOwnFile reports whether a path is in OwnFiles. Either may be relative or absolute.
func (s *search) isOwnFile(name string) bool {
	return slices.ContainsFunc(s.OwnFiles, func(own string) bool {
		if filepath.Base(own) != filepath.Base(name) {
			return false
		}
		a, errA := filepath.Abs(own)
		b, errB := filepath.Abs(name)
		return errA == nil && errB == nil && a == b
	})
}

// notePaths adds a note that lists skipped paths. YAML files come first, because the user most likely expected
// those to be read.
func (s *search) notePaths(text string, paths []string) {
	var first, rest []string
	slices.Sort(paths)
	for _, name := range paths {
		switch {
		case s.referred[name]: // it was read after all, because another file refers to it
		case yamlExtensions[extension(name)]:
			first = append(first, name)
		default:
			rest = append(rest, name)
		}
	}
	if all := append(first, rest...); len(all) > 0 {
		s.note(text + ": " + pathList(all))
	}
}
