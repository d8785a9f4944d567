package cli_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"nines/sim/tier"
)

// TestReadme does what README.md says, with the program that it builds. The answers, the
// curve and the numbers in its prose must come out.
func TestReadme(t *testing.T) {
	tier.Middle(t)
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("no go command to build nines with")
	}
	t.Parallel()
	d := newDesk(t)
	d.follow("README.md", d.enterInClone)
	d.enter("test -s results/latest/report.html")

	for _, found := range unchecked(projectFile(t, "README.md"),
		append(headlineFigures(t), "Go "+captured(t, `\ngo (\d+\.\d+)`, projectFile(t, "go.mod"))+" or later")...,
	) {
		t.Errorf("README.md has %q, which is wrong or which no test checks", found)
	}
}

// headlineFigures returns the phrases in which README.md repeats a figure of the evidence pages.
func headlineFigures(t *testing.T) []string {
	performance := projectFile(t, "docs/evidence/performance.md")
	validation := projectFile(t, "docs/evidence/validation.md")
	rows := func(origin string) int {
		n, err := strconv.Atoi(captured(t, "\\| `"+origin+"` \\| (\\d+) ", validation))
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	independent := rows("closed-form") + rows("measured") + rows("published") + rows("own-model")
	return []string{
		"takes " + captured(t, "\\| `nines run three-tier` \\| (\\S+) ", performance) + " CPU seconds",
		captured(t, `pending \| (\d+),`, performance) + " to " + captured(t, `pending \| .*, (\d+ ns)`, performance),
		fmt.Sprintf("%d results agree", independent),
		fmt.Sprintf("Another %d were fitted", rows("fitted")),
		captured(t, `(within \d+ percentage points) of the real availability`, oneLine(validation)),
	}
}

// enterInClone also knows the commands that need the source.
func (d desk) enterInClone(line string) string {
	if first, second, isPair := strings.Cut(line, " && "); isPair {
		return d.enterInClone(first) + d.enterInClone(second)
	}
	switch command, _, _ := strings.Cut(line, "#"); strings.TrimSpace(command) {
	case "go build -o nines .":
		if out, err := exec.Command("go", "build", "-C", "../..", "-o", filepath.Join(d.dir, "nines"), ".").CombinedOutput(); err != nil {
			d.Fatalf("%s: %v\n%s", line, err, out)
		}
	case "go test ./...": // it would run this test again, so CI must run it
		captured(d, `(?m)^\t(go test (-\S+ )*\./\.\.\.)`, projectFile(d, ".ci/run"))
	case "./nines lab cap": // it does not end, so CI must open it in a browser
		captured(d, `(?m)^\t(\.ci/lab )`, projectFile(d, ".ci/run"))
	case "./nines sweep erasure -o codes": // it is slow, so the long tier runs it in the manual, which has the same picture
		captured(d, `(?m)^(nines sweep erasure -o codes)$`, projectFile(d, "docs/manual/erasure.md"))
		return d.enter(command + " --set 'study.only=[{variant: copies}]' --set 'expect=~' --set 'figures=~'")
	default:
		return d.enter(line)
	}
	return ""
}

// captured returns the first group of a pattern that must match.
func captured(t testing.TB, pattern, text string) string {
	t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("%s is not in:\n%s", pattern, text)
	}
	return m[1]
}

var (
	anyNumber  = regexp.MustCompile(`(?i)\S*\d\S*|\b(zero|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen|(twen|thir|for|fif|six|seven|eigh|nine)ty|twice|half|(third|quarter|dozen|hundred|thousand|[mb]illion)s?)\b`)
	anyComment = regexp.MustCompile(`#.*`)
	otherCode  = regexp.MustCompile("(?m)`[^`]+`|^(    |\t|~~~).*")
	plainName  = regexp.MustCompile("^`\\w[\\w./-]*`$")
)

// unchecked returns the commands and numbers of a page that follow does not check, and that
// stand in none of the phrases that are known to be true.
func unchecked(page string, known ...string) (found []string) {
	prose := linkTarget.ReplaceAllString(steps.ReplaceAllStringFunc(page, func(step string) string {
		_, picture, _ := strings.Cut(step, "-->\n") // of a figure, the description stays
		return picture
	}), "]")
	for _, code := range otherCode.FindAllString(prose, -1) {
		if !plainName.MatchString(code) {
			found = append(found, code)
		}
	}
	for _, b := range codeBlocks(page) {
		isRun := b.fileName() != "" && strings.Contains(page, "\n./nines run "+b.fileName())
		if b.language == "sh" || isRun {
			prose += "\n" + exitComment.ReplaceAllString(strings.Join(anyComment.FindAllString(b.text, -1), " "), "")
		} else if b.language != "text" {
			found = append(found, b.text)
		}
	}
	prose = oneLine(prose)
	for _, phrase := range known {
		prose = strings.Replace(prose, phrase, "", 1)
	}
	return append(found, anyNumber.FindAllString(prose, -1)...)
}

func TestReadmeNoticesWhatIsUnchecked(t *testing.T) {
	for _, page := range []string{
		"It serves 98%.", "It serves 99%. Others get 99%.", "Three are enough.", "![With 3 replicas](a.svg)",
		"Try `./nines run cap`.", "Try `.ci/release`.", "    nines run cap", "```bash\nnines run cap\n```",
		"```sh\n./nines list # takes 2 s\n```", "```yaml\n# unused.yaml\nsites: {A: 1}\n```",
	} {
		if unchecked(page, "It serves 99%") == nil {
			t.Errorf("%q passes", page)
		}
	}
}

func TestReadmeIsShort(t *testing.T) {
	const linesMax, screen = 130, 24
	for _, name := range []string{"README.md", "README.zh-CN.md"} {
		if n := strings.Count(projectFile(t, name), "\n"); n > linesMax {
			t.Errorf("%s has %d lines, want at most %d", name, n, linesMax)
		}
	}
	readme := projectFile(t, "README.md")
	if n := strings.Count(readme, "!["); n != 3 {
		t.Errorf("%d pictures, want 3", n)
	}
	for _, command := range []string{"./nines run ", "go test ./..."} {
		if before, _, _ := strings.Cut(readme, command); strings.Count(before, "\n") >= screen {
			t.Errorf("%q is not on the first screen", command)
		}
	}
}
