package bundle

import (
	"archive/zip"
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// entriesMax lets a few versions of nines be used in turn without a new build.
const entriesMax = 3

// Cache keeps programs that were built. An entry is one zip file: it appears whole or not
// at all, so no lock is needed, and its checksums show damage. Its reporter is empty until that is built.
type Cache struct {
	Dir string                           // only for this cache; empty: nothing is kept
	Say func(format string, args ...any) // tells the user what is kept
}

// UserCache returns the usual folder of a Cache, or "" if the system has none.
func UserCache() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "nines", "lab")
}

// eachSourceFile visits the files that a build may read, in the order of their names.
func eachSourceFile(source fs.FS, visit func(name string, data []byte) error) error {
	return fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && entry.Name() == "testdata":
			return fs.SkipDir
		case entry.IsDir() || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		data, err := fs.ReadFile(source, name)
		if err != nil {
			return err
		}
		return visit(name, data)
	})
}

// entryName covers the Go of this program too, so that a newer Go's corrections reach the lab.
func entryName(source fs.FS) (string, error) {
	hash := sha256.New()
	fmt.Fprintln(hash, runtime.Version())
	err := eachSourceFile(source, func(name string, data []byte) error {
		fmt.Fprintf(hash, "%q %d\n", name, len(data))
		_, err := hash.Write(data)
		return err
	})
	return fmt.Sprintf("%x.zip", hash.Sum(nil)[:16]), err
}

func (c Cache) load(name string) (Programs, error) {
	if c.Dir == "" {
		return Programs{}, fs.ErrNotExist
	}
	path := filepath.Join(c.Dir, name)
	entry, err := zip.OpenReader(path)
	if err != nil {
		return Programs{}, err
	}
	defer entry.Close()
	_ = os.Chtimes(path, time.Time{}, time.Now()) // for prune; a read-only cache is still of use
	return readPrograms(entry, "")
}

func (c Cache) store(name string, p Programs) error {
	if c.Dir == "" {
		return errors.New("the operating system has no user cache folder")
	}
	var entry bytes.Buffer
	archive := zip.NewWriter(&entry)
	for _, part := range p.parts() {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: part.name, Method: zip.Store})
		if err == nil {
			_, err = w.Write(*part.data)
		}
		if err != nil {
			return err
		}
	}
	if err := cmp.Or(archive.Close(), os.MkdirAll(c.Dir, 0o777)); err != nil {
		return err
	}
	c.prune(name)
	return replace(filepath.Join(c.Dir, name), entry.Bytes())
}

// prune makes room for an entry by removing those that were used longest ago. What a
// killed program has left counts as an entry. What cannot be removed now is tried next time.
func (c Cache) prune(name string) {
	entries, _ := os.ReadDir(c.Dir)
	var files []fs.FileInfo
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && strings.Contains(entry.Name(), ".zip") && entry.Name() != name {
			files = append(files, info)
		}
	}
	slices.SortFunc(files, func(a, b fs.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, old := range files[min(len(files), entriesMax-1):] {
		_ = os.Remove(filepath.Join(c.Dir, old.Name()))
	}
}
