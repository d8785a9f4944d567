package handin

import (
	"archive/zip"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func ExampleAll() {
	for f := range All([]string{"late.zip"}, "", nil) {
		fmt.Println(f.Name+":", f.Err)
	}
	// Output: late.zip: there is no such file
}

const work = "systems: {}"

// zipOf takes names and contents in turn.
func zipOf(files ...string) string {
	var b strings.Builder
	w := zip.NewWriter(&b)
	for f := range slices.Chunk(files, 2) {
		file, _ := w.CreateHeader(&zip.FileHeader{Name: f[0]})
		fmt.Fprint(file, f[1])
	}
	_ = w.Close()
	return b.String()
}

func zipWith(h zip.FileHeader) string {
	var b strings.Builder
	w := zip.NewWriter(&b)
	_, _ = w.CreateRaw(&h)
	_ = w.Close()
	return b.String()
}

var classes = []struct {
	files []string
	want  string // the start of each row
}{
	{[]string{"a.txt", work, "b.yaml (1).txt", work, "c", work, ".yaml", work, "d.pdf", "%PDF-", "e.rar", "Rar!\x00", "f.docx", zipOf("a", "")},
		".yaml ok|a.txt ok|b.yaml (1).txt ok|c ok|d.pdf this is not plain|e.rar only zip|f.docx this is not plain"},
	{[]string{"a/a.yaml", work, "a/r.pdf", "%PDF-", "a/data/rtt.csv", "1", "b/", "", "c/.DS_Store", "", "d/r.pdf", "%PDF-", "e/rtt.csv", "1", "__MACOSX/a/._a.yaml", "\x00"},
		"a/a.yaml ok [r.pdf]|b it contains nothing|c it contains nothing|d/r.pdf this is not plain|e it contains nothing"},
	{[]string{"class/a.yaml", work, "class/b.pdf", "%PDF-"}, "class/a.yaml ok []|class/b.pdf this is not plain"},
	// The GBK of 谢伟 is valid UTF-8, and that of 誠 ends in a backslash.
	{[]string{"\xd0\xbb\xce\xb0.yaml", work, "\xd5\xc5\xc8\xfd.yaml", work, "张三.yaml", work, "\xcd\xf5\xd5\\\\a.yaml", work, "M\x81ller.yaml", work},
		"Müller.yaml ok|谢伟.yaml ok|张三.yaml ok|张三.yaml (2) ok|王誠/a.yaml ok"},
	{[]string{"a", work, "a", work, "a", work}, "a ok|a (2) ok|a (3) ok"},
	{[]string{"a.zip", zipOf("../../b/a.yaml", work), "b.zip", zipOf(), "c.zip", zipOf("a", work)[:50], "d.zip", strings.Replace(zipOf("a", work), "{}", "[]", 1)},
		"a.zip/b/a.yaml ok|b.zip it contains nothing|c.zip it cannot be read|d.zip/a it cannot be read"},
	{[]string{"a.zip", zipWith(zip.FileHeader{Name: "a", UncompressedSize64: 1 << 63}), "b.zip", zipWith(zip.FileHeader{Name: "a", Flags: 1}),
		"c", zipOf("c", zipOf("c", zipOf("c", zipOf("c", work)))), "d.zip", zipOf("a", work)},
		"a.zip the zip file is too large|b.zip/a the zip file has a password|c/c/c/c the zip file is too large|d.zip/a ok"},
}

func TestEverybodyGetsARow(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range classes {
		if err := os.WriteFile("in.zip", []byte(zipOf(c.files...)), 0o666); err != nil {
			t.Fatal(err)
		}
		var rows []string
		for f := range All([]string{"."}, "", []string{"data/rtt.csv"}) {
			state := fmt.Sprint(f.Err)
			if f.Err == nil && string(f.Raw) == work {
				state = fmt.Sprint("ok ", f.Beside)
			}
			rows = append(rows, strings.TrimPrefix(filepath.ToSlash(f.Name), "in.zip/")+" "+state)
		}
		if !slices.EqualFunc(rows, strings.Split(c.want, "|"), strings.HasPrefix) {
			t.Errorf("got %q\nwant %s", rows, c.want)
		}
	}
}
