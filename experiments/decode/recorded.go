package decode

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/curve"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim/dist"
	"nines/sim/words"
	"nines/workloads"
)

// Recorded values come from files beside the scenario: a latency may be
// empirical("latency.csv"). What was read is kept in the scenario itself, under
// files, so that a results folder needs nothing else to be run again, and the
// hash of the scenario is that of the values, too:
//
//	links: {default: 'empirical("latency.csv")'}
//	files:
//	  latency.csv: |
//	    rtt (ms)
//	    1.2
//	    0.9
//
// A large file is read as a stream. Its summary is kept instead, under the text of
// the distribution or of the curve.
//
// A copy wins over the file that it was made of, so that a scenario with copies gives the same
// runs in every folder. If that file differs, there is a warning (see copies.go).

// wholeMax is the size in bytes up to which a file is kept as it is.
const wholeMax = 1 << 20

// recorded are the files that a scenario's distributions may name: a file system
// for dist.Parser.
type recorded struct {
	outside    fs.FS             // the folder of the scenario, or nil
	texts      map[string]string // by name: those in the scenario, and those that were read
	read       []string          // from outside, in order
	parsed     map[string]dist.Distribution
	recordings map[string]curve.Recording
	curves     map[string]*workloads.Curve
	logs       outageLogs
	wrong      map[string]bool  // what is wrong with files
	failed     map[string]error // summaries, which are too slow to try again
	lenient    bool             // see isKept
	remarks    []string         // what else there is to say of them
	warnings   []string         // those remarks that doubt what a file means

	compared map[string]bool // the copies that were compared with their files, by key
	outdated []string        // the warnings of copies that differ from their files
}

func (s *recorded) remark(text string) { s.remarks = words.Once(s.remarks, text) }

func (s *recorded) warn(text string) {
	s.remark(text)
	s.warnings = words.Once(s.warnings, text)
}

// tell puts the remarks and warnings about files before those of a scenario.
func (s *recorded) tell(file *experiments.File) {
	var doubts caveat.List
	for _, warning := range s.warnings {
		doubts = append(doubts, caveat.New(caveat.DoubtfulData, nil, warning))
	}
	file.Remarks, file.Caveats = slices.Concat(s.remarks, file.Remarks), slices.Concat(doubts, file.Caveats)
	file.DataWarnings, file.Warnings = s.warnings, file.Caveats.Warnings()
	// These are about the scenario's folder, not about the runs. They are no caveats, because a
	// results folder must be the same wherever it was made, and whenever it is drawn again.
	file.Remarks, file.Warnings = slices.Concat(s.outdated, file.Remarks), slices.Concat(s.outdated, file.Warnings)
}

// Open returns a file of values that came with the scenario, or lies in its
// folder.
func (s *recorded) Open(name string) (fs.File, error) {
	if _, known := s.texts[name]; !known {
		text, err := s.fetch(name)
		if err != nil {
			return nil, fmt.Errorf("%.64q %w", name, err)
		}
		s.texts[name] = text
		s.read = append(s.read, name)
	}
	s.compareWhole(name)
	return sample{strings.NewReader(s.texts[name])}, nil
}

// summary returns the summary of a table, or "" if its file is not large.
func (s *recorded) summary(t dist.Table) (string, error) {
	key := t.String()
	_, whole := s.texts[t.File]
	if !whole && s.texts[key] != "" {
		s.compareSummary(key, t.File, func(file io.Reader) (string, error) {
			text, err := dist.Summarize(file, t)
			return withoutRemarks(text), err
		})
	}
	if whole || s.texts[key] != "" || s.failed[key] != nil {
		return s.texts[key], s.failed[key]
	}
	if size, err := s.size(t.File); err != nil || size <= wholeMax {
		return "", nil // Open reports the error
	}
	file, err := s.outside.Open(t.File)
	if err != nil {
		return "", fmt.Errorf("%.64q %w", t.File, unreadable(err))
	}
	defer file.Close()
	text, err := dist.Summarize(file, t)
	if s.failed[key] = err; err == nil {
		s.texts[key] = withoutRemarks(text)
		s.read = append(s.read, key)
	}
	return text, err
}

// withoutRemarks returns what is kept of a summary. The wording of remarks must not change the
// hash. Warnings stay, because the file does not.
func withoutRemarks(summary string) string {
	kept, _, _ := strings.Cut(strings.TrimSuffix(summary, "\n"), "\n# ")
	return kept + "\n"
}

// size returns the bytes of a plain file in the folder of the scenario, or below
// it. What else a name may lead to (a pipe, a device) is not even opened.
func (s *recorded) size(name string) (int64, error) {
	switch {
	case s.outside == nil:
		return 0, errors.New("cannot be read, because this scenario has no folder: put the values into the scenario, under `files`")
	case !isPlainPath(name):
		return 0, errors.New("is not the path of a file in the scenario's folder, or below it, such as data/latency.csv")
	}
	info, err := fs.Stat(s.outside, name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return 0, errors.New("does not exist in the scenario's folder")
	case err != nil:
		return 0, unreadable(err)
	case !info.Mode().IsRegular():
		return 0, errors.New("is not a regular file")
	}
	return info.Size(), nil
}

// fetch reads a whole file.
func (s *recorded) fetch(name string) (string, error) {
	if _, err := s.size(name); err != nil {
		return "", err
	}
	raw, err := fs.ReadFile(s.outside, name)
	if err != nil {
		return "", unreadable(err)
	}
	if bytes.IndexByte(raw, 0) >= 0 { // in UTF-16 the bytes of a line end may be part of a character
		return string(raw), nil
	}
	return string(bytes.ReplaceAll(bytes.TrimPrefix(raw, []byte("\ufeff")), []byte("\r\n"), []byte("\n"))), nil
}

// unreadable leaves out of an error what its caller says.
func unreadable(err error) error {
	if failed, ok := errors.AsType[*fs.PathError](err); ok {
		err = failed.Err
	}
	return fmt.Errorf("cannot be read: %w", err)
}

// sample is an open file of values.
type sample struct{ io.Reader }

// Stat is not asked for.
func (sample) Stat() (fs.FileInfo, error) { return nil, errors.ErrUnsupported }

// Close has nothing to do.
func (sample) Close() error { return nil }

// parse reads a distribution, which may name files.
func (s *recorded) parse(text string, want dist.Dimension, delays bool) (dist.Distribution, error) {
	key := fmt.Sprint(want, delays, text)
	if value, known := s.parsed[key]; known {
		return value, nil // many points of a study have one table
	}
	value, err := dist.Parser{Files: s, Summary: s.summary, Remark: s.remark, Warn: s.warn, Delays: delays, Lenient: s.lenient}.Parse(text, want)
	var wrong *dist.ParseError
	switch {
	case err == nil && len(s.texts) > 0:
		s.parsed[key] = value
	case errors.As(err, &wrong) && wrong.File != "":
		s.wrong[wrong.Message] = true
	}
	return value, err
}

// once leaves out of errors what was said before: a file may be named many times,
// and is wrong once.
func (s *recorded) once(all []*document.Error) []*document.Error {
	told := make(map[string]bool)
	return slices.DeleteFunc(all, func(e *document.Error) bool {
		again := told[e.Message] && s.wrong[e.Message]
		told[e.Message] = true
		return again
	})
}

func newRecorded(outside fs.FS) *recorded {
	return &recorded{outside: outside, texts: make(map[string]string), parsed: make(map[string]dist.Distribution),
		recordings: make(map[string]curve.Recording), curves: make(map[string]*workloads.Curve), failed: make(map[string]error), wrong: make(map[string]bool),
		compared: make(map[string]bool), logs: newOutageLogs()}
}

// use lets distributions name the files of s.
func (d *decoder) use(s *recorded) {
	d.recorded, d.File = s, s.text
	d.Distribution = func(text string, want dist.Dimension) (dist.Distribution, error) { return s.parse(text, want, false) }
	d.Delay = func(text string, want dist.Dimension) (dist.Distribution, error) { return s.parse(text, want, true) }
}

// isKept tells whether a scenario lies among its results, or comes from a program.
// It must then stay readable, so what a person would be asked to correct, such as
// zipf(10,000), only gets a remark.
func isKept(folder fs.FS, name string) bool {
	if folder == nil {
		return name != "stdin"
	}
	return slices.ContainsFunc([]string{"manifest.json", "shard.json", "year.json", "find.json"}, func(result string) bool {
		_, err := fs.Stat(folder, result)
		return err == nil
	})
}

// files reads the values that came with the scenario.
func (d *decoder) files(outside fs.FS, n *document.Node) {
	d.recorded.outside = outside
	for _, entry := range d.Entries(n) {
		d.recorded.texts[entry.Key.Text] = d.String(entry.Value)
	}
}

// withFiles keeps what was read from files in the tree.
func (d *decoder) withFiles(tree *document.Node) *document.Node {
	if len(d.recorded.read) == 0 {
		return tree
	}
	var entries []document.Entry
	if n := tree.Get("files"); n != nil {
		entries = append(entries, n.Entries...)
	}
	for _, name := range d.recorded.read {
		entries = append(entries, document.NewEntry(name, document.NewText(d.recorded.texts[name])))
	}
	return d.Apply(tree, document.NewEntry("files", document.NewMap(entries...)))
}
