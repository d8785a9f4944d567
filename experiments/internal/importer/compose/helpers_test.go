package compose

import (
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
)

// folder has the texts of a project by their paths.
type folder map[string]string

var mainFiles = []string{"compose.yaml", "override.yaml"}

// loadAt loads the project as if it were in a directory.
func (f folder) loadAt(dir string, profiles ...string) (*Project, error) {
	var files []File
	for _, name := range mainFiles {
		if text, found := f[name]; found {
			files = append(files, File{path.Join(dir, name), []byte(text)})
		}
	}
	read := func(file string) ([]byte, error) {
		if text, found := f[strings.TrimPrefix(file, dir+"/")]; found {
			return []byte(text), nil
		}
		return nil, fs.ErrNotExist
	}
	list := func(directory string) []string {
		return slices.DeleteFunc(slices.Sorted(maps.Keys(f)), func(file string) bool { return !strings.HasPrefix(file, directory+"/") })
	}
	return Load(files, Options{Profiles: profiles, Read: read, List: list})
}

func (f folder) load(t *testing.T, profiles ...string) *Project {
	t.Helper()
	p, err := f.loadAt(".", profiles...)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func wantPrinted[T any](t *testing.T, got T, want string) {
	t.Helper()
	if text := fmt.Sprint(got); text != want {
		t.Errorf("got  %s\nwant %s", text, want)
	}
}

func wantNote(t *testing.T, p *Project, part string) {
	t.Helper()
	if _, notes := p.Workloads(); !strings.Contains(strings.Join(notes, "\n"), part) {
		t.Errorf("no note has %q: %q", part, notes)
	}
}
