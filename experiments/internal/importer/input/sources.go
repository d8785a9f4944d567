package input

import (
	"fmt"
	"io"
	"slices"

	"nines/experiments/internal/importer/appconfig"
	"nines/experiments/internal/importer/compose"
	"nines/experiments/internal/importer/manifests"
	"nines/experiments/internal/importer/spans"
	"nines/experiments/internal/importer/workload"
)

// Sources is all that was read. The zero value is ready to use.
type Sources struct {
	Profiles    []string // of Compose; set them before reading
	Environment string   // whose files are preferred to those of production; set it before reading

	Spans     spans.Set
	Manifests manifests.Set
	Notes     []string // on whole files, sorted; each set has its own notes on their content
	Choices   []Choice // first the description that was read, then its alternatives; none if the user named it and there is no other
	Gaps      []Gap
	Configs   []appconfig.File // none beside traces

	HasEnvironment bool // the files that were taken are those of Environment

	project *compose.Project
	ready   *reading // of all that was read, until a caller gets it; may be nil
}

// Choice is a sentence on one of several descriptions of a system.
type Choice struct {
	Text    string `json:"text"`
	Command string `json:"command,omitempty"` // imports it instead; it must be printed on one line
}

// Gap is a part of the system's description that was not read, so that an all-clear could be false.
type Gap struct {
	Name    string `json:"name"` // a plain word, which no other gap has
	Text    string `json:"text"`
	Command string `json:"command,omitempty"` // imports what is missing; it must be printed on one line
}

// Workloads returns the workloads by name, and notes on what a scenario cannot say.
// The caller may change them, so only the first gets those that the search has made.
func (s *Sources) Workloads() ([]workload.Workload, []string) {
	if r := s.ready; r != nil {
		s.ready = nil
		return r.workloads, r.notes
	}
	if s.project != nil {
		return s.project.Workloads()
	}
	return s.Manifests.Workloads()
}

// Read adds one file, which may be compressed with gzip. It cannot refer to others.
func (s *Sources) Read(name string, r io.Reader) error {
	search := newSearch(s, newDropped(nil))
	search.addNamed(name, r)
	return search.run()
}

// ReadPaths adds files, stdin for "-", and what describes the system in directories.
// If progress is not nil, it is told the bytes as they are stored. Their total is 0 if it is unknown.
func (s *Sources) ReadPaths(paths []string, stdin io.Reader, progress func(done, total int64)) error {
	d, err := newDisk(paths)
	if err != nil {
		return err
	}
	search := newSearch(s, d)
	search.meter.tell = progress
	for _, given := range d.given {
		search.meter.expect(given)
	}
	for _, given := range d.given {
		if given.path == "-" {
			search.addNamed(stdinName, counted{stdin, search.meter.count})
		} else {
			search.add(given)
		}
	}
	return search.run()
}

// File is one that the caller has found and opened.
type File struct {
	Reader io.ReadSeeker
	Path   string
	Named  bool // by itself, and not by its directory
}

// ReadFiles is ReadPaths for a program without a file system. Of files with one path, the last counts.
// The files have no order, so named Compose files are combined like those of a directory.
func (s *Sources) ReadFiles(files []File) error {
	d := newDropped(files)
	search := newSearch(s, d)
	search.addDropped(d)
	return search.run()
}

func (s *Sources) note(text string) {
	if i, found := slices.BinarySearch(s.Notes, text); !found {
		s.Notes = slices.Insert(s.Notes, i, text)
	}
}

// gap records one, and numbers its name if that is taken.
func (s *Sources) gap(g Gap) {
	name := g.Name
	for n := 2; slices.ContainsFunc(s.Gaps, func(other Gap) bool { return other.Name == g.Name }); n++ {
		g.Name = fmt.Sprintf("%s-%d", name, n)
	}
	if !slices.ContainsFunc(s.Gaps, func(other Gap) bool { return other.Text == g.Text }) {
		s.Gaps = append(s.Gaps, g)
	}
}

// IsCompose tells whether the workloads are those of a Compose project.
func (s *Sources) IsCompose() bool { return s.project != nil }
