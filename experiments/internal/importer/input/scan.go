package input

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments/internal/importer/discovery"
)

// This file walks directories. A root is a directory that the user gave, or all individually named files. Entries are
// searched in tiers: likely, aside (tests and examples), unlikely (code), and outside (links that leave the given
// paths). The sniffer checks cheaply whether a file is worth parsing. A description is a set of files that make up
// one deployment.

// scan reads the files of one tier below a root, and updates the root's chosen description. Links are followed
// last, so that a file is reported under its real path.
func (s *search) scan(r *root, t tier) {
	known := len(r.files)
	var promising []entry
	for len(r.waiting[t]) > 0 {
		batch := r.waiting[t]
		r.waiting[t] = nil
		for _, e := range batch {
			promising = s.visit(r, e, t, promising)
		}
	}
	for _, e := range promising {
		if s.err == nil && !s.seen[e.real] {
			s.readFound(r, e, t)
		}
	}
	if t == outside && promising != nil {
		s.note("followed links that lead outside the given paths, because nothing was found within them")
	}
	if len(r.files) > known {
		r.Found = discovery.Survey(r.path, s.Environment, r.files, s) // finds and ranks the descriptions
		// Beside named Compose files, the directory only holds what they refer to.
		if s.named.chosen != nil && isCompose(s.named.chosen) {
			r.Found = discovery.Found{Readable: slices.DeleteFunc(r.Readable, isCompose)}
		} else {
			s.choose(r)
		}
	}
}

// visit appends the files at or below e that are worth parsing to promising, and queues links and entries of later
// tiers in r.waiting. It never opens a pipe, which could block forever.
func (s *search) visit(r *root, e entry, t tier, promising []entry) []entry {
	switch {
	case s.isRepeated(e, t):
	case e.mode.IsDir():
		if discovery.FormByName(e.path) == discovery.Compose { // the user expects a file there
			s.skipped = append(s.skipped, e.path)
		}
		for _, inner := range s.enter(r, e, t) {
			if own := max(t, inner.tier()); own > t || inner.link != "" {
				r.waiting[own] = append(r.waiting[own], inner)
			} else {
				promising = s.visit(r, inner, t, promising)
			}
		}
	case e.mode == fs.ModeIrregular && suggestsSystem(e.path): // such as a broken link named like a manifest
		s.unopened = append(s.unopened, e.path)
	case e.mode.IsRegular() && s.isPromising(e, t):
		promising = append(promising, e)
	case s.sniffer.files > thoroughMax && t < unlikely: // after so many files, only its start may have been checked
		r.waiting[unlikely] = append(r.waiting[unlikely], e)
	default:
		s.skipped = append(s.skipped, e.path)
	}
	return promising
}

// isRepeated reports whether an entry was already visited. In the first tier a directory is visited once for each
// link to it, because environments share files that way. A link to its own ancestor is always skipped.
func (s *search) isRepeated(e entry, t tier) bool {
	if !e.mode.IsDir() || t > likely {
		return s.seen[e.real]
	}
	return s.seen[e.link] || strings.HasPrefix(e.link, e.real+string(filepath.Separator))
}

func (e entry) tier() tier {
	if e.isOutside {
		return outside
	}
	return tierOf(e.path, e.mode.IsDir())
}

// enter marks a directory as visited, collects its application configuration files, and returns the entries to
// search. Hidden entries and other roots are omitted.
func (s *search) enter(r *root, dir entry, t tier) []entry {
	s.seen[dir.real], s.seen[cmp.Or(dir.link, dir.real)] = true, true
	all, err := s.volume.entries(dir)
	if err != nil && dir.path == r.path {
		s.fail(pathError(dir.path, err))
	} else if err != nil {
		s.unopened = append(s.unopened, dir.path)
	}
	for _, e := range all {
		if t == likely && e.isConfig() {
			r.configs = append(r.configs, e.path)
		}
	}
	return slices.DeleteFunc(all, func(e entry) bool {
		isGiven := e.mode.IsDir() && slices.ContainsFunc(s.dirs, func(other *root) bool { return other.path == e.path })
		return isGiven || isHidden(path.Base(e.path))
	})
}

// isPromising reports whether a file is worth parsing, and if so adds its size to the progress total.
func (s *search) isPromising(e entry, t tier) bool {
	file, err := s.volume.open(e)
	if err != nil {
		return dataExtensions[extension(e.path)] // so that the error is reported
	}
	defer file.Close()
	isRejectedEarly := t < unlikely && s.sniffer.looksUnrelated(e.path, file)
	if isRejectedEarly || !s.sniffer.isPromising(e.path, file) {
		return false
	}
	e.size, _ = file.Seek(0, io.SeekEnd)
	s.progress.expect(e)
	return true
}

// readFound reads a file that was found in a directory. Unlike in a listed file, an error does not end the search.
func (s *search) readFound(r *root, e entry, t tier) {
	f, err := s.readEntry(e)
	isDamaged := err != nil || f != nil && f.Problem != nil
	// A file such as a README may only quote manifests, so its errors do not count.
	mayOnlyQuote := !dataExtensions[extension(e.path)] && (f == nil || !templateExtensions[extension(e.path)])
	isOutsideCompose := f != nil && f.Form == discovery.Compose && t == outside
	switch {
	case isUnsupportedFile(err), isDamaged && mayOnlyQuote, isOutsideCompose:
		s.skipped = append(s.skipped, e.path)
	case f != nil:
		r.files = append(r.files, f)
	case err != nil:
		s.traceErrors = append(s.traceErrors, err)
	default:
		s.seen[e.real], s.traces = true, append(s.traces, e.path)
	}
}

// readEntry parses a file with Sources.read, and caches the result. f is nil for traces. An unreadable YAML file is
// returned with its Problem set, so that it is reported only if its description is considered.
func (s *search) readEntry(e entry) (f *discovery.File, err error) {
	if f := s.parsed[e.path]; f != nil {
		return f, nil
	}
	if file, failure := s.volume.open(e); failure != nil {
		err = pathError(e.path, failure)
	} else {
		defer file.Close()
		f, err = s.read(e.path, countingReader{file, s.progress.count}, discovery.IsDefaultOverride(e.path))
	}
	_, hasTraces := errors.AsType[damagedTraces](err)
	isUnreadable := err != nil && !isUnsupportedFile(err) && !hasTraces
	if isUnreadable && yamlExtensions[extension(strings.TrimSuffix(e.path, ".gz"))] {
		f, err = &discovery.File{Path: e.path, Form: discovery.FormByName(e.path), Problem: err}, nil
	}
	s.parsed[e.path] = f
	return f, err
}
