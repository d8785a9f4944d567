package input

import (
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
)

// This file serves files that the user dragged into the browser, through the same interface (volume) as the disk.

// dropped is a volume of files that are already open.
type dropped struct {
	files map[string]File
	dirs  map[string]map[string]bool // the paths of the entries of each
}

func newDropped(files []File) *dropped {
	d := &dropped{map[string]File{}, map[string]map[string]bool{}}
	for _, f := range files {
		name := path.Join(".", f.Path)
		d.files[name] = f
		for ; name != "."; name = path.Dir(name) {
			if d.dirs[path.Dir(name)] == nil {
				d.dirs[path.Dir(name)] = map[string]bool{}
			}
			d.dirs[path.Dir(name)][name] = true
		}
	}
	return d
}

func (d *dropped) find(name string) (entry, error) {
	if d.dirs[name] != nil {
		return entry{path: name, real: name, mode: fs.ModeDir}, nil
	}
	if _, found := d.files[name]; !found {
		return entry{}, fs.ErrNotExist
	}
	return entry{path: name, real: name}, nil
}

func (d *dropped) entries(dir entry) (all []entry, _ error) {
	for _, name := range slices.Sorted(maps.Keys(d.dirs[dir.path])) {
		e, _ := d.find(name)
		all = append(all, e)
	}
	return all, nil
}

// keptOpen is a file that its owner closes.
type keptOpen struct{ io.ReadSeeker }

func (keptOpen) Close() error { return nil }

func (d *dropped) open(file entry) (io.ReadSeekCloser, error) {
	r := d.files[file.path].Reader
	_, err := r.Seek(0, io.SeekStart)
	return keptOpen{r}, err
}

func (d *dropped) allow(string) {}

// addDropped adds the files that were dropped individually, and the top-level folders of the other files.
func (s *search) addDropped(d *dropped) {
	given := map[string]bool{}
	for name, f := range d.files {
		if !f.Named {
			name, _, _ = strings.Cut(name, "/")
			if d.dirs[name] == nil {
				name = "."
			}
		}
		given[name] = true
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		e, _ := d.find(name)
		s.add(e)
	}
	s.isUnordered = true
}
