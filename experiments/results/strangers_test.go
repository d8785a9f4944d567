package results_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"nines/experiments/results"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

// traps are what a stranger may have put where a file is going to be written,
// so that the write ends at something outside of the folder.
var traps = map[string]func(outside, name string) error{
	"link":          func(outside, name string) error { return os.Symlink(filepath.Join(outside, "precious"), name) },
	"dangling link": func(outside, name string) error { return os.Symlink(filepath.Join(outside, "new"), name) },
	"hard link":     func(outside, name string) error { return os.Link(filepath.Join(outside, "precious"), name) },
	"folder's link": func(outside, name string) error { return os.Symlink(outside, name) },
}

// precious makes a folder that nobody may write to, and a check that nobody did.
func precious(t *testing.T) (outside string, check func(what string)) {
	outside = t.TempDir()
	write(t, filepath.Join(outside, "precious"), "the teacher's own file")
	return outside, func(what string) {
		t.Helper()
		entries, err := os.ReadDir(outside)
		if err != nil || len(entries) != 1 || string(read(t, outside, "precious")) != "the teacher's own file" {
			t.Errorf("%s: what is outside was written to: %v, %v", what, entries, err)
		}
	}
}

// Whatever lies where Write puts a file, the file takes its place.
func TestWriteStaysInTheFolder(t *testing.T) {
	for what, lay := range traps {
		outside, check := precious(t)
		dir := t.TempDir()
		for _, name := range []string{"a.csv", "a.csv.new", "b.csv.new"} {
			if err := lay(outside, filepath.Join(dir, name)); err != nil {
				t.Skip(err) // not every system has links
			}
		}
		for _, name := range []string{"a.csv", "b.csv"} {
			if err := results.Write(dir, name, []byte("1")); err != nil || string(read(t, dir, name)) != "1" {
				t.Errorf("%s: %s is not written: %v", what, name, err)
			}
		}
		if err := lay(outside, filepath.Join(dir, "plots")); err != nil {
			t.Fatal(err)
		}
		if err := results.Write(dir, "plots/a.csv", nil); err == nil || !strings.Contains(err.Error(), filepath.Join(dir, "plots")+" is a link or a file, not a folder") {
			t.Errorf("%s in the place of a folder: %v", what, err)
		}
		check(what)
	}
}

// An unfinished folder is gone on with, whatever lies where its files will be,
// and comes to the same bytes.
func TestResumeStaysInTheFolder(t *testing.T) {
	tier.Middle(t)
	root := t.TempDir()
	whole := filepath.Join(root, "whole")
	if _, _, err := carry(t, whole, run.Options{}, all); err != nil {
		t.Fatal(err)
	}
	want := contents(t, whole)
	for what, lay := range traps {
		outside, check := precious(t)
		dir := filepath.Join(root, strings.ReplaceAll(what, " ", "-"))
		if _, _, err := carry(t, dir, run.Options{}, 3); !errors.Is(err, sim.ErrInterrupted) {
			t.Fatal(err)
		}
		for _, name := range []string{"plan.json.new", "runs.csv.new", "summary.json", "report.html", "report.html.new", "manifest.json", "plots"} {
			if err := lay(outside, filepath.Join(dir+".partial", name)); err != nil {
				t.Skip(err)
			}
		}
		if _, _, err := carry(t, dir, run.Options{}, all); err != nil {
			t.Errorf("%s: %v", what, err)
			continue
		}
		same(t, what, contents(t, dir), want)
		check(what)
	}
}

// An unfinished folder that is a link is another one, and not gone on with.
func TestResumeFollowsNoLink(t *testing.T) {
	root := t.TempDir()
	if _, _, err := carry(t, filepath.Join(root, "theirs"), run.Options{}, 3); !errors.Is(err, sim.ErrInterrupted) {
		t.Fatal(err)
	}
	if err := os.Symlink("theirs.partial", filepath.Join(root, "out.partial")); err != nil {
		t.Skip(err)
	}
	if _, _, err := carry(t, filepath.Join(root, "out"), run.Options{}, all); err == nil || !strings.Contains(err.Error(), "out.partial is not the folder that was opened") {
		t.Errorf("a link is gone on with: %v", err)
	}
}

// A run whose folder was moved away notices it with the next run, and does not end
// in the folder of another, which has begun under the same name.
func TestRunsDoNotMix(t *testing.T) {
	o := results.Options{Dir: filepath.Join(t.TempDir(), "out"), Plan: plan(t, 1)}
	first, err := results.Create(o)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(first.Partial(), first.Path()+".moved"); err != nil {
		t.Skip(err) // not every system renames a folder that is open
	}
	second, err := results.Create(o)
	if err != nil {
		t.Fatal(err)
	}
	result, err := run.Execute(o.Plan.File, run.Options{Seed: 1, Finished: func(r run.Run) {
		if first.Append(r) == nil {
			t.Error("the first run does not notice that its folder is another's")
		}
		if err := second.Append(r); err != nil {
			t.Error(err)
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	if first.Finish(result) == nil {
		t.Error("the first run ends in the folder of the second")
	}
	if err := second.Finish(result); err != nil {
		t.Error(err)
	}
	if n := bytes.Count(read(t, second.Path(), "runs.csv"), []byte("\n")); n != 1+len(result.Runs) {
		t.Errorf("%d lines tell of %d runs", n, len(result.Runs))
	}
}

// What a folder says of itself is printed, and must not reach the terminal as a
// command.
func TestNothingSteersTheTerminal(t *testing.T) {
	tier.Middle(t)
	for _, escape := range []string{`\u001b`, `\u001B`, `\u009b`, "\u009b", `\b`, `\r`, `\u0007`, `\u007f`, "\x7f", "\u202e", `\u202E`} {
		folder, err := keep(results.Options{Dir: filepath.Join(t.TempDir(), "out"), Plan: plan(t, 1), Tool: "test"})
		if err != nil {
			t.Fatal(err)
		}
		name := filepath.Join(folder.Path(), "manifest.json")
		write(t, name, strings.Replace(string(read(t, name)), `"test"`, `"\\u001b \n`+escape+`[2J"`, 1))
		if m, err := results.ReadManifest(folder.Path()); err != nil || m.Tool != "\\u001b \n\ufffd[2J" {
			t.Errorf("%q is read as %q: %v", escape, m.Tool, err)
		}
	}
	dir := filepath.Join(t.TempDir(), "out")
	if _, _, err := carry(t, dir, run.Options{}, all); err != nil {
		t.Fatal(err)
	}
	// A stranger who changes a table leaves it out of the manifest.
	rows, manifest := string(read(t, dir, "witnesses.csv")), string(read(t, dir, "manifest.json"))
	write(t, filepath.Join(dir, "witnesses.csv"), strings.ReplaceAll(rows, `"read`, "\"\x1b[2Jread"))
	write(t, filepath.Join(dir, "manifest.json"), strings.Replace(manifest, `"witnesses.csv"`, `"other.csv"`, 1))
	stored, err := results.Read(dir, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	if remarks := strings.Join(stored.Plan.File.Remarks, "\n"); !strings.Contains(remarks, "witnesses.csv has a row that cannot be read") {
		t.Errorf("rows are left out in silence: %s", remarks)
	}
	for _, r := range stored.Runs {
		for _, q := range r.Quantities {
			if strings.Contains(q.Reason, "\x1b") {
				t.Fatalf("a reason is %q", q.Reason)
			}
		}
	}
}

// Whatever lies in the place of a file is refused by whoever reads it, at once
// and by name.
func TestReadersTakeRegularFiles(t *testing.T) {
	tier.Middle(t)
	whole := filepath.Join(t.TempDir(), "whole")
	if _, _, err := carry(t, whole, run.Options{}, all); err != nil {
		t.Fatal(err)
	}
	lay := map[string]func(name string) error{
		"a folder":           func(name string) error { return os.Mkdir(name, 0o777) },
		"a link":             func(name string) error { return os.Symlink("/dev/zero", name) },
		"20 GB without data": func(name string) error { return errors.Join(os.WriteFile(name, nil, 0o666), os.Truncate(name, 20<<30)) },
	}
	for name := range contents(t, whole) {
		for what, lay := range lay {
			dir := filepath.Join(t.TempDir(), "out")
			if err := os.CopyFS(dir, os.DirFS(whole)); err != nil {
				t.Fatal(err)
			}
			path := filepath.Join(dir, filepath.FromSlash(name))
			if err := errors.Join(os.Remove(path), lay(path)); err != nil {
				t.Logf("there is no testing %s: %v", what, err)
				continue
			}
			stored, err := results.Read(dir, systems.Builtin())
			if err == nil {
				err = stored.Verify()
			}
			if err == nil || !strings.HasPrefix(err.Error(), path+" ") {
				t.Errorf("%s in the place of %s: %v", what, name, err)
			}
		}
	}
}
