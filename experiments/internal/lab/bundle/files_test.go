package bundle

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"maps"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments/internal/course"
	"nines/experiments/internal/lab"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/present/language"
	"nines/experiments/systems"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// labOf returns a small lab whose engine and script are named after a version.
func labOf(t *testing.T, version string) Files {
	page := fstest.MapFS{"index.html": {Data: []byte("page " + version)}, "lab.css": {}, version + ".js": {}}
	files, err := Assemble(page, Programs{[]byte("engine " + version), []byte("reporter"), []byte("loader")}, Start{})
	must(t, err)
	return files
}

// folder returns the files in a folder, without the record.
func folder(t *testing.T, dir string) Files {
	entries, err := os.ReadDir(dir)
	must(t, err)
	files := Files{}
	for _, entry := range entries {
		files[entry.Name()], _ = os.ReadFile(filepath.Join(dir, entry.Name()))
	}
	delete(files, recordName)
	return files
}

func equal(t *testing.T, got, want Files) {
	t.Helper()
	if got.record() != want.record() {
		t.Errorf("the files are\n%swant\n%s", got.record(), want.record())
	}
}

func unpack(packed []byte) string {
	r, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return err.Error()
	}
	text, _ := io.ReadAll(r)
	return string(text)
}

func TestManifest(t *testing.T) {
	var got, want map[string]any
	must(t, json.Unmarshal(labOf(t, "one")[manifestName], &got))
	must(t, json.Unmarshal([]byte(`{"version": "`+tool.Version+`", "language": "", "scenario": null,
		"engine": {"file": "engine-`+checksum([]byte("engine one"))[:16]+`.wasm.gz", "bytes": 10},
		"reporter": {"file": "reporter-`+checksum([]byte("reporter"))[:16]+`.wasm.gz", "bytes": 8}}`), &want))
	delete(got, "units")
	delete(got, "path")
	delete(got, "lessons")
	delete(got, "catalog")
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestManifestNamesTheCatalog(t *testing.T) {
	files := labOf(t, "one")
	var m manifest
	must(t, json.Unmarshal(files[manifestName], &m))
	packed := files[m.Catalog.File]
	if len(packed) != m.Catalog.Bytes || unpack(packed) != language.Source() {
		t.Errorf("%+v is not the catalog", m.Catalog)
	}
}

func TestManifestNamesTheLessons(t *testing.T) {
	files := labOf(t, "one")
	var m manifest
	var got []lab.Unit
	must(t, json.Unmarshal(files[manifestName], &m))
	must(t, json.Unmarshal([]byte(unpack(files[m.Lessons.File])), &got))
	want, err := lab.Units(systems.Builtin())
	must(t, err)
	if !reflect.DeepEqual(got, want) || got[0].Lessons[0].Text == "" {
		t.Errorf("%+v does not have the lessons", m.Lessons)
	}
}

func TestManifestListsTheCourse(t *testing.T) {
	var m manifest
	must(t, json.Unmarshal(labOf(t, "one")[manifestName], &m))
	toured := 0
	for _, unit := range m.Units {
		for _, lesson := range unit.Lessons {
			if lesson.Text != "" || lesson.Title.Chinese == lesson.Title.English {
				t.Errorf("%+v", lesson)
			}
			if lesson.Course {
				toured++
			}
		}
	}
	if len(m.Units) != len(course.Units) || toured != len(course.Lessons) {
		t.Errorf("%d units, %d lessons with a tour", len(m.Units), toured)
	}
	if !reflect.DeepEqual(m.Path, course.Path) {
		t.Errorf("the path is %q", m.Path)
	}
}

func TestServe(t *testing.T) {
	files := labOf(t, "one")
	engine := "/engine-" + checksum([]byte("engine one"))[:16] + ".wasm.gz"
	for _, c := range []struct {
		method, host, path string
		status             int
		kind, body         string
	}{
		{"GET", "127.0.0.1:8080", "/?a=b", 200, "text/html", "page one"},
		{"GET", "LOCALHOST", "/index.html", 200, "text/html", "page one"},
		{"GET", "[::1]:1", "/wasm_exec.js", 200, "text/javascript", "loader"},
		{"GET", "localhost:1", "/lab.css", 200, "text/css", ""},
		{"GET", "localhost:1", engine, 200, "application/gzip", "engine one"},
		{"HEAD", "localhost:1", "/lab.json", 200, "application/json", ""},
		{"POST", "localhost:1", "/", 405, "text/plain", ""},
		{"GET", "localhost:1", "/../files.go", 404, "text/plain", ""},
		{"GET", "localhost:1", "/files.go", 404, "text/plain", ""},
		{"GET", "localhost:1", "//", 404, "text/plain", ""},
		{"GET", "other.example:8080", "/lab.json", 403, "text/plain", ""},
		{"GET", "127.0.0.1.other.example", "/", 403, "text/plain", ""},
		{"GET", "", "/", 403, "text/plain", ""},
	} {
		r, w := httptest.NewRequest(c.method, c.path, nil), httptest.NewRecorder()
		r.Host = c.host
		r.Header.Set("Accept-Encoding", "gzip")
		files.ServeHTTP(w, r)
		h := w.Header()
		if w.Code != c.status || !strings.HasPrefix(h.Get("Content-Type"), c.kind) || w.Code == 200 && w.Body.String() != c.body ||
			h.Get("X-Content-Type-Options") != "nosniff" || h.Get("Content-Encoding") != "" ||
			strings.Contains(h.Get("Cache-Control"), "immutable") != (c.path == engine) {
			t.Errorf("%+v: %d %v %q", c, w.Code, h, w.Body)
		}
	}
}

func TestWriteReplacesOnlyAnEarlierLab(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "public", "lab")
	must(t, labOf(t, "one").Write(dir))
	equal(t, folder(t, dir), labOf(t, "one"))
	own := Files{"CNAME": []byte("mine"), "engine-0123456789abcdef.wasm.gz": []byte("mine"), "one.js": []byte("changed")}
	for name, data := range own {
		must(t, os.WriteFile(filepath.Join(dir, name), data, 0o666))
	}
	want := labOf(t, "two")
	must(t, want.Write(dir))
	maps.Copy(want, own)
	equal(t, folder(t, dir), want)
}

func TestWriteRefuses(t *testing.T) {
	for name, spoil := range map[string]func(dir string) error{
		"index.html": func(dir string) error {
			return os.WriteFile(filepath.Join(dir, "index.html"), []byte("changed"), 0o666)
		},
		"lab.json": func(dir string) error { return os.Remove(filepath.Join(dir, recordName)) },
		"two.js":   func(dir string) error { return os.Mkdir(filepath.Join(dir, "two.js"), 0o777) },
		"TWO.js":   func(dir string) error { return os.WriteFile(filepath.Join(dir, "TWO.js"), nil, 0o666) },
	} {
		dir := t.TempDir()
		must(t, labOf(t, "one").Write(dir))
		must(t, spoil(dir))
		before := folder(t, dir)
		if err := labOf(t, "two").Write(dir); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: %v", name, err)
		}
		equal(t, folder(t, dir), before)
	}
}

// A write that fails half way leaves files of two labs, all of which the next one knows as its own.
func TestWriteAfterAFailure(t *testing.T) {
	dir, broken := t.TempDir(), labOf(t, "two")
	must(t, labOf(t, "one").Write(dir))
	broken["missing/folder"] = nil
	if err := broken.Write(dir); err == nil || string(folder(t, dir)[indexName]) != "page two" {
		t.Fatalf("the write did not fail half way: %v", err)
	}
	must(t, labOf(t, "three").Write(dir))
	equal(t, folder(t, dir), labOf(t, "three"))
}

func TestWriteRemovesWhatAKilledOneLeft(t *testing.T) {
	dir, ending := t.TempDir(), "."+strings.Repeat("A", 26)+".tmp"
	for name, text := range map[string]string{recordName: recordLine("old.wasm", nil), "old.wasm" + ending: "", recordName + ending: "", "mine" + ending: ""} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	err := Files{manifestName: nil}.Write(dir)
	if left, _ := filepath.Glob(filepath.Join(dir, "*.tmp")); err != nil || len(left) != 1 || filepath.Base(left[0]) != "mine"+ending {
		t.Errorf("%q, %v", left, err)
	}
}
