package input

import (
	"cmp"
	"errors"
	"io"
	"maps"
	"path"
	"slices"

	"nines/experiments/internal/importer/discovery"
)

// This file drives the search for input. A description is a set of files that make up one deployment. Tiers rank
// directory entries from likely to unlikely to describe the system. A volume is the disk, or the files dropped into a
// browser.

const stdinName = "standard input"

// search is the state of one call to Read, ReadPaths or ReadFiles.
type search struct {
	*Sources
	volume   volume
	sniffer  sniffer
	progress meter

	named       root // the files that the user listed individually
	dirs        []*root
	isUnordered bool // the order of the named files means nothing

	seen         map[string]bool            // the real paths of directories, named files and traces
	parsed       map[string]*discovery.File // by path
	unrecognized map[string]error           // named files of no known form, by path
	referred     map[string]bool            // the paths that were read because a file names them
	ofProjects   map[string]bool            // the paths that a Compose project has tried to read
	readings     map[*discovery.Description]*reading
	traces       []string // the paths of the trace files that were read
	skipped      []string // files of no known form
	traceErrors  []error  // of files in directories that may hold traces but cannot be read
	unopened     []string // directories and links that cannot be read
	err          error    // ends the search
}

// root is a directory that was given, or all named files.
type root struct {
	path    string         // "" for the named files
	waiting [tiers][]entry // entries not yet visited, by tier
	files   []*discovery.File
	configs []string // the paths of the applications' own configuration
	discovery.Found
	chosen           *discovery.Description   // the best description with workloads, or nil
	imported         *discovery.Description   // the description that is finally imported, or nil; see search.join
	withoutWorkloads []*discovery.Description // ranked above chosen, but without readable workloads
}

func newSearch(s *Sources, v volume) *search {
	return &search{Sources: s, volume: v, seen: map[string]bool{}, parsed: map[string]*discovery.File{},
		unrecognized: map[string]error{}, referred: map[string]bool{}, ofProjects: map[string]bool{},
		readings: map[*discovery.Description]*reading{}}
}

// add reads a file that the user gave. A directory is only queued, so that a file given both ways counts as listed
// individually.
func (s *search) add(given entry) {
	if given.mode.IsDir() {
		s.dirs = append(s.dirs, &root{path: given.path, waiting: [tiers][]entry{{given}}})
		return
	}
	s.seen[given.real] = true
	file, err := s.volume.open(given)
	if err != nil {
		s.fail(pathError(given.path, err))
		return
	}
	defer file.Close()
	s.addNamed(given.path, countingReader{file, s.progress.count})
}

// addNamed reads a file that the user listed. An unrecognized file is not yet an error, because another file may
// refer to it, as to an env file.
func (s *search) addNamed(name string, r io.Reader) {
	if s.err != nil {
		return
	}
	const mayOverride = true
	switch f, err := s.read(name, r, mayOverride); {
	case isUnsupportedFile(err):
		s.unrecognized[name] = err
	case err != nil:
		s.fail(err)
	case f == nil: // it held traces, which s.read has stored
		s.traces = append(s.traces, name)
	default:
		s.fail(f.Problem)
		s.parsed[name], s.named.files = f, append(s.named.files, f)
		if f.Form == discovery.Compose && name != stdinName {
			s.volume.allow(path.Join(path.Dir(name), ".env")) // makes it readable, although the user did not list it
		}
	}
}

func (s *search) fail(err error) { s.err = cmp.Or(s.err, err) }

func isUnsupportedFile(err error) bool {
	_, is := errors.AsType[foreign](err)
	return is
}

// run searches tier by tier, until it has found a system.
func (s *search) run() error {
	slices.SortFunc(s.dirs, func(a, b *root) int { return cmp.Compare(a.path, b.path) })
	s.chooseNamed()
	for t := likely; t < tiers && s.err == nil; t++ {
		for _, r := range s.dirs {
			s.scan(r, t)
		}
		if s.hasFoundSystem() {
			break
		}
	}
	if s.err == nil {
		s.conclude()
	}
	s.notePathsRead()
	return s.err
}

// notePathsRead fills in Sources.Paths.
func (s *search) notePathsRead() {
	s.Paths = slices.AppendSeq(append(s.Paths, s.traces...), maps.Keys(s.referred))
	for name, f := range s.parsed {
		if f != nil {
			s.Paths = append(s.Paths, name)
		}
	}
	slices.Sort(s.Paths)
}

// meter reports progress in bytes.
type meter struct {
	tell          func(done, total int64) // may be nil
	done, total   int64
	isSizeUnknown bool // a pipe is among the files, so their size is not known
}

func (m *meter) expect(e entry) {
	if !e.mode.IsDir() {
		m.total += e.size
		m.isSizeUnknown = m.isSizeUnknown || !e.mode.IsRegular()
	}
}

func (m *meter) count(n int) {
	m.done += int64(n)
	switch {
	case m.tell == nil || n == 0:
	case m.isSizeUnknown:
		m.tell(m.done, 0)
	default:
		m.tell(m.done, max(m.total, m.done)) // a collector may still be writing
	}
}
