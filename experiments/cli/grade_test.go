package cli

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const gradedScenario = `systems: {web: {kind: service, errors: 50%}}
load: {users: {calls: web, open: 20/s}}
measure: {to: 2s}
challenge: {task: Make no errors., goal: [yield(users) = 100%], may: [systems.web.errors], replications: 8}
`

// classroom makes the current folder one with a challenge and what a class has handed in.
func classroom(t *testing.T) {
	t.Chdir(t.TempDir())
	solved := strings.Replace(gradedScenario, "50%", "0%", 1)
	for name, text := range map[string]string{
		"exam.yaml": gradedScenario, "=1+1;@a.yaml": solved,
		"in/binary.yaml": "\x00\x1b[2J", "in/lazy.YML.txt": gradedScenario, "in/notes.txt": "", "in/._lazy.yaml": "",
		"in/sly/a.yaml": strings.Replace(solved, "20/s", "1/s", 1), "in/张伟.yaml": solved,
	} {
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

func runGrade(args ...string) (code int, out string) {
	var b bytes.Buffer
	code = Main(append([]string{"grade"}, args...), strings.NewReader(""), &b, &b)
	return code, b.String()
}

func TestGradeWritesARowForEachFile(t *testing.T) {
	classroom(t)
	if err := os.Symlink("张伟.yaml", "in/link.yaml"); err != nil {
		t.Skip(err)
	}
	code, out := runGrade("exam.yaml", "gone\x1b\xd5.yaml", "in", "=1+1;@a.yaml", "-o", "grades.csv", "--seed", "7")
	if code != Failed || !strings.Contains(out, "8 files with seed 7: 2 passed, 1 failed, 1 refused, 4 invalid") || strings.Contains(out, "\x1b") {
		t.Errorf("exit code %d: %q", code, out)
	}
	text, marked := strings.CutPrefix(read("grades.csv"), "\ufeff")
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || !marked {
		t.Fatal(err, marked)
	}
	var got []string
	for _, row := range rows {
		got = append(got, strings.ReplaceAll(row[0], "in"+string(os.PathSeparator), "")+" "+row[1])
	}
	want := []string{
		"file status", `"gone\x1b\xd5.yaml" invalid`, "binary.yaml invalid", "lazy.YML.txt failed", "link.yaml invalid", "notes.txt invalid",
		filepath.Join("sly", "a.yaml") + " refused", "张伟.yaml passed", "'=1+1;'@a.yaml passed",
	}
	if !slices.Equal(got, want) || rows[0][7] != "yield(users) = 100%" || rows[7][7] != "met: 100%" || rows[7][4] != "systems.web.errors: 50% → 0%" {
		t.Errorf("%q", rows)
	}
}

func TestGradeExitCodes(t *testing.T) {
	classroom(t)
	for _, c := range []struct {
		code       int
		args, says string
	}{
		{Met, "exam.yaml in/张伟.yaml", "1 passed"},
		{Undecided, "exam.yaml in/张伟.yaml --patience 0s", "took more than 0s"},
		{Misused, "exam.yaml", "needs a challenge"},
		{Misused, "paxos in", "has no challenge"},
		{Misused, "exam.yaml -o in/lazy.YML.txt in", "grades.csv"},
	} {
		if code, out := runGrade(strings.Fields(c.args)...); code != c.code || !strings.Contains(out, c.says) {
			t.Errorf("%s: exit code %d: %s", c.args, code, out)
		}
	}
	var doc struct {
		Grades []struct{ File, Status, Digest string }
	}
	_, out := runGrade("exam.yaml", "exam.yaml", "--json")
	if err := json.Unmarshal([]byte(out), &doc); err != nil || doc.Grades[0].Status != "failed" || len(doc.Grades[0].Digest) != 16 {
		t.Errorf("%v: %s", err, out)
	}
}

func TestGradeTakesOtherSpellingsAndEncodings(t *testing.T) {
	t.Chdir(t.TempDir())
	exam := strings.Replace(gradedScenario, "errors: 50%", "errors: 0%, cancel: true", 1)
	answer := "title:\xa1\xa1\xd1\xa7\xc9\xfa\n" + strings.Replace(exam, "true", "TRUE, parallel: False", 1)
	if err := errors.Join(os.WriteFile("exam.yaml", []byte(exam), 0o666), os.WriteFile("answer.txt", []byte(answer), 0o666)); err != nil {
		t.Fatal(err)
	}
	for range 2 { // the table is no hand-in
		if code, out := runGrade("exam.yaml", ".", "-o", "g.csv"); code != Met || !strings.Contains(out, "2 passed") || !strings.Contains(read("g.csv"), "read as GBK") {
			t.Errorf("exit code %d: %s", code, out)
		}
	}
	if code, _ := runGrade("exam.yaml", ".", "-o", "answer.txt"); code != Misused || read("answer.txt") != answer {
		t.Errorf("exit code %d", code)
	}
}

func TestGradesOutliveTheirTable(t *testing.T) {
	classroom(t)
	var out, said bytes.Buffer
	var doc struct{ Grades []graded }
	code := Main([]string{"grade", "exam.yaml", "exam.yaml", "--json", "-o", strings.Repeat("g", 300)}, nil, &out, &said)
	if err := json.Unmarshal(out.Bytes(), &doc); err != nil || code != Internal || len(doc.Grades) != 1 || !strings.Contains(said.String(), "could not be saved") {
		t.Errorf("exit code %d, %v: %s%s", code, err, &out, &said)
	}
}

func TestAStoppedGradingReplacesNoTable(t *testing.T) {
	g := &grading{app: &app{err: io.Discard}, output: filepath.Join(t.TempDir(), "g.csv")}
	for _, c := range []struct {
		file    string
		stopped bool
		kept    string
	}{{"first", true, "first"}, {"second", false, "second"}, {"third", true, "second"}} {
		if err := g.keep([]graded{{File: c.file}}, c.stopped); err != nil || !strings.Contains(read(g.output), c.kept) {
			t.Errorf("%s: %v, %s", c.file, err, read(g.output))
		}
	}
}

// read returns the text of a file; nothing if there is none.
func read(name string) string {
	text, _ := os.ReadFile(name)
	return string(text)
}
