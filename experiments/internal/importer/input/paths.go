package input

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/sim/words"
)

const namedMax = 5 // of the skipped files

// endings are those of the files that must not be skipped if they look like traces or manifests but
// are damaged. Others, such as a README, may only quote them.
var endings = []string{".json", ".jsonl", ".ndjson", ".yaml", ".yml", ".gz"}

// listing finds the files that some paths name.
type listing struct {
	named   map[string]bool // each file, and whether it was named itself rather than by its directory
	seen    map[string]bool // files and directories, by their paths without links
	skipped []string
	size    int64
	isOpen  bool // a pipe is among the files, so their size is not known
}

// ReadPaths adds files, directories with all that is in them, and stdin for "-". In a directory it
// ignores hidden entries, and skips with a note what is neither traces nor manifests.
// If progress is not nil, it is told the bytes as they are stored. Their total is 0 if it is unknown.
func (s *Sources) ReadPaths(paths []string, stdin io.Reader, progress func(done, total int64)) error {
	l := listing{named: map[string]bool{}, seen: map[string]bool{}}
	if err := l.addAll(paths); err != nil {
		return err
	}
	var done int64
	count := func(n int) {
		if done += int64(n); progress != nil && n > 0 {
			progress(done, l.total(done))
		}
	}
	return s.readAll(l, func(path string) error { return s.readPath(path, stdin, count) })
}

// File is one that the caller has found and opened.
type File struct {
	io.Reader
	Path  string
	Named bool // by itself, and not by its directory
}

// ReadFiles is ReadPaths for a program without a file system. Of files with one path, the last counts.
func (s *Sources) ReadFiles(files []File) error {
	l, readers := listing{named: map[string]bool{}}, map[string]io.Reader{}
	for _, f := range files {
		l.named[f.Path], readers[f.Path] = f.Named, f.Reader
	}
	return s.readAll(l, func(path string) error { return s.Read(path, readers[path]) })
}

func (s *Sources) readAll(l listing, read func(path string) error) error {
	for _, path := range slices.Sorted(maps.Keys(l.named)) {
		err := read(path)
		_, isForeign := errors.AsType[foreign](err)
		switch {
		case err == nil:
		case l.named[path] || !isForeign && slices.Contains(endings, strings.ToLower(filepath.Ext(path))):
			return err
		default:
			l.skipped = append(l.skipped, path)
		}
	}
	s.skip(l.skipped)
	return nil
}

func (l *listing) total(done int64) int64 {
	if l.isOpen {
		return 0
	}
	return max(l.size, done) // a collector may still be writing
}

func (s *Sources) readPath(path string, stdin io.Reader, count func(int)) error {
	if path == "-" {
		return s.Read("standard input", counted{stdin, count})
	}
	file, err := os.Open(path)
	if err != nil {
		return plain(path, err)
	}
	defer file.Close()
	var done int64
	err = s.Read(path, counted{file, func(n int) { done += int64(n); count(n) }})
	if info, failure := file.Stat(); failure == nil && info.Size() > done { // what was skipped is done too
		count(int(min(info.Size()-done, math.MaxInt32)))
	}
	return err
}

// addAll takes the files before the directories, so that a file that is in both counts as named.
func (l *listing) addAll(paths []string) error {
	var directories []string
	for _, path := range slices.Sorted(slices.Values(paths)) {
		if path == "-" {
			l.named[path], l.isOpen = true, true
			continue
		}
		info, err := os.Stat(path)
		switch {
		case err != nil && strings.Contains(path, "://"):
			return errors.New("an import reads only files and contacts nothing; download what the URL names, and give the file")
		case err != nil:
			return plain(path, err)
		case info.IsDir():
			directories = append(directories, path)
		default:
			l.addFile(path, info, true)
		}
	}
	for _, path := range directories {
		if err := l.addDirectory(path); err != nil {
			return err
		}
	}
	return nil
}

func (l *listing) addFile(path string, info fs.FileInfo, isNamed bool) {
	if l.isNew(path) {
		l.named[path], l.size, l.isOpen = isNamed, l.size+info.Size(), l.isOpen || !info.Mode().IsRegular()
	}
}

// addDirectory follows links, but enters each directory once. It opens no pipe, which could wait forever.
func (l *listing) addDirectory(directory string) error {
	if !l.isNew(directory) {
		return nil
	}
	entries, err := os.ReadDir(directory)
	if err != nil {
		return plain(directory, err)
	}
	for _, entry := range entries {
		path := filepath.Join(directory, entry.Name())
		if path == "-" {
			path = "./-" // this is a file, not stdin
		}
		switch info, err := os.Stat(path); {
		case strings.HasPrefix(entry.Name(), "."):
		case err == nil && info.IsDir():
			if err := l.addDirectory(path); err != nil {
				return err
			}
		case err == nil && info.Mode().IsRegular():
			l.addFile(path, info, false)
		default:
			l.skipped = append(l.skipped, path)
		}
	}
	return nil
}

func (l *listing) isNew(path string) bool {
	if absolute, err := filepath.Abs(path); err == nil {
		path = absolute
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	isNew := !l.seen[path]
	l.seen[path] = true
	return isNew
}

// plain leaves the name of the system call out of an error.
func plain(path string, err error) error {
	if inner, ok := errors.AsType[*fs.PathError](err); ok {
		err = inner.Err
	}
	return fmt.Errorf("%s: %w", path, err)
}

// skip names the first of the skipped files in one note.
func (s *Sources) skip(paths []string) {
	if len(paths) == 0 {
		return
	}
	slices.Sort(paths)
	s.note(fmt.Sprintf("skipped %s without traces or manifests that can be read: %s", words.Count(len(paths), "file"), words.Some(paths, namedMax)))
}
