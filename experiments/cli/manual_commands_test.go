package cli_test

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"nines/experiments/scenariotest"
	"nines/sim/golden"
	"nines/sim/tier"
)

var (
	fileComment = regexp.MustCompile(`^# (\S+\.yaml)\n`)
	exitComment = regexp.MustCompile(`exit code (\d+)`)
)

// fileName returns the name that a scenario has in its first line, if any.
func (b codeBlock) fileName() string {
	if m := fileComment.FindStringSubmatch(b.text); m != nil && b.language == "yaml" {
		return m[1]
	}
	return ""
}

// desk is the folder of somebody who follows the manual. It has all named scenarios.
type desk struct {
	testing.TB
	dir string
}

func newDesk(t testing.TB) desk {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("no shell for the commands of the manual")
	}
	d := desk{t, t.TempDir()}
	const sample = "docs/shop-traces.jsonl.gz"
	if err := os.Mkdir(filepath.Join(d.dir, "docs"), 0o777); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(d.dir, sample), projectFile(t, sample))
	pageOf := map[string]string{}
	for _, page := range manualPages(t) {
		for _, b := range codeBlocks(projectFile(t, page)) {
			if name := b.fileName(); name != "" {
				if pageOf[name] != "" {
					t.Fatalf("%s and %s both have a file %s", pageOf[name], page, name)
				}
				pageOf[name] = page
				write(t, filepath.Join(d.dir, name), b.text)
			}
		}
	}
	return d
}

func write(t testing.TB, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// shell runs a line, and returns what it printed and how it ended.
func (d desk) shell(line string) (string, *os.ProcessState) {
	command := exec.Command("sh", "-c", line)
	command.Dir, command.Env = d.dir, append(os.Environ(), "LC_ALL=C.UTF-8", "COLUMNS=80", "NO_COLOR=1")
	out, err := command.CombinedOutput()
	if command.ProcessState == nil {
		d.Fatalf("%s: %v", line, err)
	}
	return string(out), command.ProcessState
}

// enter runs a line, which must succeed unless its comment names an exit code.
func (d desk) enter(line string) string {
	want := "0"
	if m := exitComment.FindStringSubmatch(line); m != nil {
		want = m[1]
	}
	out, state := d.shell(line)
	if strconv.Itoa(state.ExitCode()) != want {
		d.Errorf("%s: %v, want exit code %s\n%s", line, state, want, out)
	}
	return out
}

// steps finds the blocks of a page and, between them, its figures. A figure stands below a
// comment that names the file which the commands before it wrote.
var steps = regexp.MustCompile(fenced.String() + `|^<!-- figure: (\S+) -->\n!\[[^\n]*\]\((\S+)\)$`)

// follow enters each line of the sh blocks of a page. A text block must be a part of what the
// sh block before it printed, and a figure must be what it wrote. With -rewrite, figures are copied.
func (d desk) follow(page string, enter func(line string) string) {
	printed := ""
	for _, m := range steps.FindAllStringSubmatch(testedElsewhere.ReplaceAllString(projectFile(d, page), ""), -1) {
		switch language, text, written, shown := m[1], m[2], m[3], m[4]; {
		case language == "sh":
			printed = ""
			for line := range strings.Lines(strings.ReplaceAll(text, "\\\n", "")) {
				printed += enter(strings.TrimSpace(line))
			}
		case language == "text" && !strings.Contains(oneLine(printed), oneLine(text)):
			d.Errorf("%s shows\n%s\nbut the commands print\n%s", page, text, printed)
		case written != "":
			d.drew(written, path.Join(path.Dir(page), shown))
		}
	}
}

// drew checks that a figure which the commands wrote is the picture that the manual shows.
func (d desk) drew(figure, picture string) {
	drawn, err := os.ReadFile(filepath.Join(d.dir, figure))
	if err != nil {
		d.Fatalf("%s: %v", picture, err)
	}
	golden.Equal(d, filepath.Join("../..", picture), drawn)
}

// testedElsewhere finds the comment before a block that cannot run on a desk, because it needs
// a clone, a cluster or a browser. It names the file, and the test or part in it, that does the same.
var testedElsewhere = regexp.MustCompile(`(?ms)^<!-- tested by: (\S+) (\S+) -->\n` + "```sh\n.*?^```\n(\n```text\n.*?^```$)?")

// slowPage marks a page whose commands take more than about ten seconds.
const slowPage = "<!-- slow -->"

func TestManualCommands(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	for _, page := range manualPages(t) {
		text := projectFile(t, page)
		if page == "README.md" || !strings.Contains(testedElsewhere.ReplaceAllString(text, ""), "```sh\n") {
			continue
		}
		// Pages in different folders may have the same name.
		name := path.Base(path.Dir(page)) + "-" + strings.TrimSuffix(path.Base(page), ".md")
		t.Run(name, func(t *testing.T) {
			if strings.Contains(text, slowPage) && !scenariotest.Long() {
				t.Skip("takes minutes: NINES_LONG=1")
			}
			t.Parallel()
			d := newDesk(t)
			d.follow(page, d.enter)
		})
	}
}
