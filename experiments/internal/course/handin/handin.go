package handin

import (
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"nines/experiments/internal/platform/untrusted"
)

// File is a hand-in.
type File struct {
	Name   string // printable and unique; a zip file is a folder in it
	Raw    []byte
	Err    error    // why it cannot be judged
	Beside []string // the other files in the student's folder, such as a report
}

// All returns the hand-ins at some paths, at least one for each. In folders it leaves out the
// file of the grades, and the data files that the challenge names.
func All(paths []string, grades string, data []string) iter.Seq[File] {
	return func(yield func(File) bool) {
		w := walk{yield: yield, data: data, names: map[string]int{}}
		w.grades, _ = os.Stat(grades) // there may be none
		entries := make([]*entry, len(paths))
		for i, name := range paths {
			entries[i] = onDisk(name)
		}
		ofStudents := count(entries, folder, zipped) > 1
		for i, name := range paths {
			w.visit(name, entries[i], ofStudents)
		}
	}
}

// IsWork tells whether a file may be a student's, which grades must not replace.
func IsWork(name string) bool {
	return isYAML(name) || slices.Contains([]kind{scenario, zipped, archive}, onDisk(name).kind())
}

type walk struct {
	yield   func(File) bool
	grades  fs.FileInfo
	data    []string
	names   map[string]int // how often each was given
	stopped bool
}

func (w *walk) add(f File) {
	f.Name = untrusted.Path(f.Name)
	for name := f.Name; w.names[f.Name] > 0; { // twice in a zip file, or in two encodings
		w.names[name]++
		f.Name = fmt.Sprintf("%s (%d)", name, w.names[name])
	}
	w.names[f.Name]++
	w.stopped = w.stopped || !w.yield(f)
}

// visit adds at least one hand-in. A folder among other folders is taken to be a student's.
func (w *walk) visit(name string, e *entry, ofStudent bool) {
	if e.kind() != folder && e.kind() != zipped {
		w.add(e.file(name))
		return
	}
	before := len(w.names)
	err := e.list(func(entries []*entry) { w.folder(name, entries, ofStudent) })
	if err != nil {
		w.add(File{Name: name, Err: unreadable(err)})
	} else if len(w.names) == before {
		w.add(File{Name: name, Err: errors.New("it contains nothing to grade")})
	}
}

func (w *walk) folder(dir string, entries []*entry, ofStudent bool) {
	decodeNames(entries)
	entries = slices.DeleteFunc(entries, w.isLeftOut)
	ofStudents := ofStudent || count(entries, folder, zipped) > 1
	var beside []string
	if ofStudent && count(entries, scenario) == 1 {
		entries = slices.DeleteFunc(entries, func(e *entry) bool {
			attached := e.kind() == text || e.kind() == binary
			if attached {
				beside = append(beside, untrusted.Path(e.name))
			}
			return attached
		})
	}
	for _, e := range entries {
		name := filepath.Join(dir, e.name)
		if e.kind() != scenario {
			w.visit(name, e, ofStudents)
			continue
		}
		f := e.file(name)
		f.Beside = beside
		w.add(f)
	}
}

func count(entries []*entry, kinds ...kind) (n int) {
	for _, e := range entries {
		if slices.Contains(kinds, e.kind()) {
			n++
		}
	}
	return n
}

func decodeNames(entries []*entry) {
	neighbour := ""
	for _, e := range entries {
		if !utf8.ValidString(e.name) {
			neighbour = e.name
		}
	}
	for _, e := range entries {
		e.name = untrusted.Name(e.name, neighbour)
	}
}

// isLeftOut finds what programs put into folders, and what is the teacher's.
func (w *walk) isLeftOut(e *entry) bool {
	switch {
	case strings.HasPrefix(e.name, "."):
		return e.kind() != zipped && e.kind() != scenario
	case slices.Contains([]string{"__MACOSX", "Thumbs.db", "desktop.ini"}, e.name), os.SameFile(e.info, w.grades):
		return true
	}
	return w.isData(e)
}

// isData tells whether the challenge names a file, or all files of a folder.
func (w *walk) isData(e *entry) (is bool) {
	if !slices.ContainsFunc(w.data, func(name string) bool { return slices.Contains(strings.Split(name, "/"), e.name) }) {
		return false
	}
	if e.kind() != folder {
		return e.kind() == text
	}
	err := e.list(func(entries []*entry) { is = len(slices.DeleteFunc(entries, w.isLeftOut)) == 0 })
	return is && err == nil
}
