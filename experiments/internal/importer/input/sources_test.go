package input

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"nines/experiments/internal/importer/spans"
)

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, annotations: {log: '{"traceId": "1"}'}}
spec: {template: {spec: {containers: [{name: shop}]}}}
`

// lines returns a span of Zipkin on each line. They differ only in their ids.
func lines(from, to int) string {
	var text strings.Builder
	for id := from; id <= to; id++ {
		fmt.Fprintf(&text, `{"traceId":"a1","id":"%x","timestamp":1,"tags":{"note":"apiVersion: %s"}}`+"\n", id, strings.Repeat("same ", 100))
	}
	return text.String()
}

func packed(text string) string {
	var file bytes.Buffer
	w := gzip.NewWriter(&file)
	fmt.Fprint(w, text)
	w.Close()
	return file.String()
}

// wide writes a text as PowerShell does.
func wide(text string) string {
	file := []byte{0xff, 0xfe}
	for _, unit := range utf16.Encode([]rune(strings.ReplaceAll(text, "\n", "\r\n"))) {
		file = append(file, byte(unit), byte(unit>>8))
	}
	return string(file)
}

func archived(text string) string {
	var file bytes.Buffer
	w := tar.NewWriter(&file)
	_ = w.WriteHeader(&tar.Header{Name: "a.json", Size: int64(len(text))})
	fmt.Fprint(w, text)
	w.Close()
	return file.String()
}

func Example() {
	var sources Sources
	fmt.Println(sources.Read("traces.json", strings.NewReader(`[{"traceId": "a1", "id": "b2", "name": "pay"}]`)))
	fmt.Println(sources.Read("more.json", strings.NewReader("<html>Please log in</html>")))
	all, _ := sources.Spans.Spans()
	fmt.Println(all[0].Operation.Name)
	// Output:
	// <nil>
	// more.json: this file is a web page, perhaps a login or an error; export the traces again, as JSON
	// pay
}

func TestFilesThatAreRead(t *testing.T) {
	for name, c := range map[string]struct {
		file  string
		spans int
	}{
		"plain":           {lines(1, 2), 2},
		"byte order mark": {"\uFEFF" + lines(1, 2), 2},
		"UTF-16":          {wide(lines(1, 2)), 2},
		"gzip of UTF-16":  {packed(wide(lines(1, 2))), 2},
		"two members":     {packed(lines(1, 2)) + packed(lines(3, 3)), 3},
		"gzip twice":      {packed(packed(lines(1, 2))), 2},
		"repetitive":      {packed(lines(1, 12_000)), 12_000},
		"cut at the head": {lines(1, 3)[20:], 2},
		"YAML":            {deployment, 0},
		"YAML in UTF-16":  {wide(deployment), 0},
		"kubectl's JSON":  {`{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"Service","metadata":{"name":"a"}}]}`, 0},
	} {
		var s Sources
		err := s.Read("f", strings.NewReader(c.file))
		if all, _ := s.Spans.Spans(); err != nil || len(all) != c.spans || s.Notes != nil {
			t.Errorf("%s: got %d spans, %q and %v", name, len(all), s.Notes, err)
		}
	}
}

var refused = [][2]string{
	{"", "is empty"},
	{packed(" \n"), "is empty"},
	{"PK\x03\x04\x14\x00", "a zip archive"},
	{packed(archived(lines(1, 1))), "a tar archive"},
	{"\x28\xb5\x2f\xfd\x04", "zstd"},
	{"\n\xa0\x03\n\x1a\n\x18\n\x0cservice.name", "binary OTLP"},
	{"\x00\x00\x01\xa3\n\xa0\x03\n\x1a\n\x18\n\x0cservice.name", "binary OTLP"},
	{"\x89PNG\r\n\x1a\n\x00\x00", "is binary"},
	{"\n<!DOCTYPE html><title>502</title>", "a web page"},
	{"title: Shop\nsystems:\n  web: {kind: service}\n", "a scenario of nines"},
	{"404 page not found\n", "neither JSON traces"},
	{`{"name": "shop"}`, "no known format"},
	{packed(deployment)[:100], "gzip file is cut off"},
	{packed("[" + lines(1, 1) + "]")[:50], "gzip file is cut off"},
	{"\x1f\x8b", "gzip file is cut off"},
	{packed(lines(1, 1)) + "and then some text", "gzip file is damaged"},
}

func TestFilesThatAreRefused(t *testing.T) {
	for _, c := range refused {
		err := new(Sources).Read("f", strings.NewReader(c[0]))
		if err == nil || !strings.HasPrefix(err.Error(), "f: ") || !strings.Contains(err.Error(), c[1]) {
			t.Errorf("%.40q: got %v, want %q", c[0], err, c[1])
		}
	}
}

func TestLinesOfACutGzipFileAreRead(t *testing.T) {
	var s Sources
	file := packed(lines(1, 1000))
	err := s.Read("f", strings.NewReader(file[:len(file)/2]))
	if all, _ := s.Spans.Spans(); err != nil || len(all) < 300 || !slices.Equal(s.Notes, []string{"f: the gzip file is cut off, so its end is missing"}) {
		t.Errorf("got %d spans, %q and %v", len(all), s.Notes, err)
	}
}

func TestABombIsFoundEarly(t *testing.T) {
	bomb := strings.Repeat(packed(strings.Repeat(" ", 1<<20)), 1000)
	for _, start := range []string{"[", lines(1, 100), deployment} {
		file := strings.NewReader(packed(start) + bomb)
		if err := new(Sources).Read("f", file); !errors.Is(err, spans.ErrLimit) || file.Len() < len(bomb)*9/10 {
			t.Errorf("got %v, with %d of %d bytes left", err, file.Len(), len(bomb))
		}
	}
}

func tree(t testing.TB, files map[string]string) {
	t.Chdir(t.TempDir())
	for name, text := range files {
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, []byte(text), 0o666)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestDirectories(t *testing.T) {
	tree(t, map[string]string{"d/a.json": lines(1, 2), "d/in/b": packed(lines(3, 3)), "d/k.yaml": deployment, "d/.git/c.json": lines(4, 4),
		"d/README.md": "Try this:\n\n\tapiVersion: [\n", "d/logo.png": "\x00" + strings.Repeat("x", 1<<20), "e/package.json": "{}"})
	_ = os.Symlink("..", "d/in/loop") // not every system has links
	want := "skipped 3 files without traces or manifests that can be read: d/README.md, d/logo.png, e/package.json"
	for _, paths := range [][]string{{"d", "e"}, {"e", "d/a.json", "d/in", "d"}} {
		var s Sources
		var done, total int64
		err := s.ReadPaths(paths, nil, func(d, t int64) { done, total = d, t })
		if all, notes := s.Spans.Spans(); err != nil || len(all) != 3 || notes != nil || !slices.Equal(s.Notes, []string{want}) || done != total || done < int64(len(lines(1, 2)+deployment)) {
			t.Errorf("%q: got %d spans, %q, %q, %d of %d bytes and %v", paths, len(all), notes, s.Notes, done, total, err)
		}
	}
}

func TestPathsThatAreRefused(t *testing.T) {
	tree(t, map[string]string{"d/cut.json": lines(1, 1)[:30], "e/notes.txt": "hello", "f/log.csv": "node,down,up\na,1,2\n"})
	for paths, want := range map[string]string{
		"d":                            "cut.json: line 1: the JSON is cut off",
		"e e/notes.txt":                "notes.txt: holds neither",
		"f/log.csv":                    "records: {file: log.csv, fleet: 400}}; to play the log itself, write {crash: each(db), replay: log.csv}",
		"missing":                      "missing: ",
		"-":                            "standard input: this file is empty",
		"https://example.invalid/?a=b": "contacts nothing",
	} {
		if err := new(Sources).ReadPaths(strings.Fields(paths), strings.NewReader(""), nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", paths, err, want)
		}
	}
}

func TestTheSizeOfStdinIsUnknown(t *testing.T) {
	var done, total int64
	err := new(Sources).ReadPaths([]string{"-", "-"}, strings.NewReader(lines(1, 1)), func(d, t int64) { done, total = d, t })
	if err != nil || done != int64(len(lines(1, 1))) || total != 0 {
		t.Errorf("got %d of %d bytes and %v", done, total, err)
	}
}

func FuzzRead(f *testing.F) {
	for _, c := range append(refused, [2]string{wide(lines(1, 1))}, [2]string{packed(lines(1, 1))}, [2]string{deployment}) {
		f.Add(c[0])
	}
	f.Fuzz(func(t *testing.T, file string) {
		var s Sources
		if err := s.Read("name", strings.NewReader(file)); err != nil && !strings.HasPrefix(err.Error(), "name") {
			t.Errorf("the error does not name the file: %v", err)
		}
		s.Spans.Spans()
	})
}
