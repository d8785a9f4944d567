package bundle

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments/internal/platform/atomicfile"
)

// recordName is the file in which Write lists what it has written, in the format of sha256sum.
// A file that is not listed there, or has changed since, is the user's.
const recordName = ".nines-lab"

// Write writes the files into a folder, in the place of an earlier lab. It neither replaces
// nor removes a file of the user's. If it is interrupted, it can be called again.
func (f Files) Write(dir string) error {
	earlier, err := f.replaceable(dir)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	record := filepath.Join(dir, recordName)
	begun := recordOf(dir) // a killed Write may have been that of another version
	atomicfile.RemoveLeftovers(dir, func(name string) bool { return strings.Contains(begun, "  "+name+"\n") })
	if err := replace(record, []byte(earlier.record()+f.record())); err != nil {
		return err
	}
	// The manifest comes last, so that a folder that is being served never names a missing program.
	names := slices.DeleteFunc(f.names(), func(name string) bool { return name == manifestName })
	for _, name := range append(names, manifestName) {
		if err := replace(filepath.Join(dir, name), f[name]); err != nil {
			return err
		}
	}
	for _, name := range earlier.names() {
		if _, current := f[name]; !current {
			if err := os.Remove(filepath.Join(dir, name)); err != nil {
				return err
			}
		}
	}
	return replace(record, []byte(f.record()))
}

// Fits returns the error with which Write would refuse a folder. It writes nothing.
func (f Files) Fits(dir string) error {
	_, err := f.replaceable(dir)
	return err
}

// replaceable returns the files of an earlier lab in a folder, or an error if others are in the way.
func (f Files) replaceable(dir string) (Files, error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	record := recordOf(dir)
	earlier, foreign := Files{}, []string(nil)
	for _, entry := range entries {
		name := entry.Name()
		if entry.Type().IsRegular() && strings.Contains(record, "  "+name+"\n") {
			if data, err := os.ReadFile(filepath.Join(dir, name)); err == nil && strings.Contains(record, recordLine(name, data)) {
				earlier[name] = data
				continue
			}
		}
		// On macOS and Windows, Index.html is index.html.
		if slices.ContainsFunc(f.names(), func(own string) bool { return strings.EqualFold(own, name) }) {
			foreign = append(foreign, name)
		}
	}
	if len(foreign) > 0 {
		return nil, fmt.Errorf("%s holds files that nines did not write, or that were changed since: %s", dir, strings.Join(foreign, ", "))
	}
	return earlier, nil
}

// recordOf returns what Write has listed in a folder. Without it, every file is the user's.
func recordOf(dir string) string {
	name := filepath.Join(dir, recordName)
	if info, err := os.Lstat(name); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	record, _ := os.ReadFile(name)
	return string(record)
}

func (f Files) names() []string { return slices.Sorted(maps.Keys(f)) }

func (f Files) record() (text string) {
	for _, name := range f.names() {
		text += recordLine(name, f[name])
	}
	return text
}

func recordLine(name string, data []byte) string { return checksum(data) + "  " + name + "\n" }

func replace(path string, data []byte) error { return atomicfile.Replace(path, data, 0o666) }
