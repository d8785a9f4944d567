package input

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// entry is a file or a directory.
type entry struct {
	path      string      // with forward slashes
	real      string      // the canonical path, with symbolic links resolved
	mode      fs.FileMode // the file type, after following links
	size      int64       // set only where progress reporting needs it
	link      string      // the real path of the link itself, if it is one
	isOutside bool        // a link leads out of the given paths
}

// volume abstracts file access: the disk, or the files dropped into the lab in a browser.
type volume interface {
	// find returns an entry within the given paths. The error is fs.ErrNotExist if nothing is known to be there.
	find(path string) (entry, error)
	// entries lists a directory, sorted by name.
	entries(dir entry) ([]entry, error)
	open(file entry) (io.ReadSeekCloser, error)
	// allow adds a file to the given paths. If it is a link, its target is not added.
	allow(path string)
}

// Why find fails for a path that exists.
var (
	errOutside    = errors.New("it is behind a link that leads outside the given paths")
	errBrokenLink = errors.New("it is a broken link")
)

// disk is the file system, restricted to the paths that the user gave.
type disk struct {
	given   []entry         // in their order, each once
	working string          // the working directory, with links resolved
	allowed map[string]bool // absolute paths, both as they were given and without links
}

func newDisk(paths []string) (*disk, error) {
	d := &disk{allowed: map[string]bool{}}
	if dir, err := os.Getwd(); err == nil {
		d.working = d.resolve(dir)
	}
	seen := map[string]bool{}
	for _, name := range paths {
		e, err := d.admit(name)
		if err != nil {
			return nil, err
		}
		if !seen[e.real] {
			seen[e.real], d.given = true, append(d.given, e)
		}
	}
	return d, nil
}

// admit allows access to a path that the user gave, and returns its entry. "-" is standard input.
func (d *disk) admit(name string) (entry, error) {
	if name == "-" {
		return entry{path: name, mode: fs.ModeNamedPipe}, nil
	}
	info, err := os.Stat(name)
	switch {
	case err != nil && strings.Contains(name, "://"):
		return entry{}, errors.New("an import reads only files and contacts nothing; download what the URL names, and give the file")
	case err != nil:
		return entry{}, pathError(name, err)
	}
	e := entry{path: filepath.ToSlash(name), real: d.resolve(name), mode: info.Mode().Type(), size: info.Size()}
	if clean := path.Clean(e.path); clean != "-" && d.resolve(clean) == e.real {
		e.path = clean
	} else if info.IsDir() {
		e.path = filepath.ToSlash(e.real)
	}
	d.allowed[d.absolute(e.path)], d.allowed[e.real] = true, true
	return e, nil
}

func (d *disk) absolute(name string) string {
	if filepath.IsAbs(name) {
		return filepath.Clean(name)
	}
	return filepath.Join(d.working, name)
}

func (d *disk) resolve(name string) string {
	if target, err := filepath.EvalSymlinks(name); err == nil {
		name = target
	}
	return d.absolute(name)
}

func (d *disk) allow(name string) {
	d.allowed[d.absolute(name)] = true
	d.allowed[filepath.Join(d.resolve(path.Dir(name)), path.Base(name))] = true
}

// holds reports whether an absolute path is an allowed path or lies below one.
func (d *disk) holds(absolute string) bool {
	for !d.allowed[absolute] && absolute != filepath.Dir(absolute) {
		absolute = filepath.Dir(absolute)
	}
	return d.allowed[absolute]
}

func (d *disk) find(name string) (entry, error) {
	if !d.holds(d.absolute(name)) { // checked first, so that nothing outside is even probed
		return entry{}, fs.ErrNotExist
	}
	e, err := d.follow(name)
	switch {
	case e.isOutside:
		return entry{}, errOutside
	case err == nil:
		return e, nil
	}
	if _, err := os.Lstat(name); err == nil {
		return entry{}, errBrokenLink
	}
	return entry{}, fs.ErrNotExist
}

// follow resolves the links in a path, and marks a target outside the allowed paths.
func (d *disk) follow(name string) (entry, error) {
	e := entry{path: name, real: d.resolve(name), mode: fs.ModeIrregular}
	info, err := os.Stat(name)
	if err == nil {
		e.mode, e.isOutside = info.Mode().Type(), !d.holds(e.real)
	}
	return e, err
}

// entries makes no system call for a file, unless it is a link.
func (d *disk) entries(dir entry) ([]entry, error) {
	listed, err := os.ReadDir(dir.path)
	prefix := strings.TrimPrefix(strings.TrimSuffix(dir.path, "/")+"/", "./")
	all := make([]entry, len(listed))
	for i, e := range listed {
		all[i] = entry{path: prefix + e.Name(), real: dir.real + string(filepath.Separator) + e.Name(), mode: e.Type()}
		if e.Type()&(fs.ModeSymlink|fs.ModeIrregular) != 0 { // a junction of Windows is irregular
			target, _ := d.follow(all[i].path) // one that leads nowhere stays irregular
			target.link = all[i].real
			all[i] = target
		}
	}
	return all, err
}

func (d *disk) open(file entry) (io.ReadSeekCloser, error) { return os.Open(file.path) }

// pathError leaves the name of the system call out of an error.
func pathError(path string, err error) error { return fmt.Errorf("%s: %w", path, withoutPath(err)) }

func withoutPath(err error) error {
	if inner, ok := errors.AsType[*fs.PathError](err); ok {
		return inner.Err
	}
	return err
}
