package cli_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present"
	"nines/experiments/report"
	"nines/experiments/systems"
)

// eachAnswer runs a test for each frozen folder of a command. stdout.txt in it is what the
// release printed when it wrote the folder.
func eachAnswer(t *testing.T, command string, test func(t *testing.T, dir string, stored map[string][]byte)) {
	t.Setenv("LC_ALL", "C.UTF-8")
	t.Setenv("COLUMNS", "80")
	t.Setenv("NO_COLOR", "1")
	dirs, _ := filepath.Glob("testdata/_frozen/*/" + command + "-*")
	if len(dirs) < 2 {
		t.Fatalf("the frozen folders of %s are %v", command, dirs)
	}
	for _, dir := range dirs {
		t.Run(filepath.Base(filepath.Dir(dir))+"/"+filepath.Base(dir), func(t *testing.T) { test(t, dir, filesIn(t, dir)) })
	}
}

func filesIn(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	files := make(map[string][]byte)
	names, _ := filepath.Glob(filepath.Join(dir, "*"))
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		files[filepath.Base(name)] = text
	}
	return files
}

// opened runs a command that must succeed.
func opened(t *testing.T, registry *experiments.Registry, args ...string) string {
	t.Helper()
	var out, remarks bytes.Buffer
	if code := cli.Run(registry, args, nil, &out, &remarks); code != cli.Met {
		t.Fatalf("%v: code %d, %s", args, code, &remarks)
	}
	return out.String()
}

var numbersAndVerdicts = regexp.MustCompile(`\d+([.,]\d+)*(e-\d+)?%?|\b(ms|met|missed|[uU]ndecided|invalid|violated|best|No design)\b`)

// shownIn returns the numbers and verdicts of an answer, in order, without the names of files below it.
func shownIn(text string) []string {
	return numbersAndVerdicts.FindAllString(regexp.MustCompile(`\n(figure|kept by|made by|report ) `).Split(text, 2)[0], -1)
}

// holdsColumns tells whether a table has all cells of a stored one. Early releases wrote the
// unavailability of an axis of nines under y.
func holdsColumns(table, stored []byte) bool {
	got, _ := csv.NewReader(bytes.NewReader(table)).ReadAll()
	want, _ := csv.NewReader(bytes.NewReader(stored)).ReadAll()
	if len(got) == 0 || len(got) != len(want) {
		return false
	}
	for i, heading := range want[0] {
		at := slices.Index(got[0], heading)
		if moved := slices.Index(got[0], strings.Replace(heading, "y", "y_unavailability", 1)); moved >= 0 && !slices.Contains(want[0], "y_unavailability") {
			at = moved
		}
		for row := 1; row < len(want); row++ {
			if at < 0 || got[row][at] != want[row][i] {
				return false
			}
		}
	}
	return true
}

// A program that knows no system, fault or measure can neither decode nor simulate, and still shows the same.
func TestFrozenAnswers(t *testing.T) {
	for command, table := range map[string]string{
		"year": "risks.csv", "review": "risks.csv", "find": "frontier.csv", "spof": "losses.csv", "most": "capacity.csv", "curves": "nines.csv",
	} {
		eachAnswer(t, command, func(t *testing.T, dir string, stored map[string][]byte) {
			registry, want := new(experiments.Registry), string(stored["stdout.txt"])
			out := t.TempDir()
			opened(t, registry, "plot", dir, "-o", out)
			if got := filesIn(t, out)[table]; !holdsColumns(got, stored[table]) {
				t.Errorf("the figure has\n%s\nand had\n%s", got, stored[table])
			}
			if command == "find" && strings.Contains(dir, "e627590") { // it recorded neither units nor risks
				registry.Measures = systems.Builtin().Measures
				want = regexp.MustCompile(`The largest risk of .*`).ReplaceAllString(want, "")
			}
			got := opened(t, registry, "explain", dir)
			isSame := slices.Equal(shownIn(got), shownIn(want))
			var lacking []string
			if !isSame && slices.Contains(reworded, command) {
				lacking = lackingIn(got+ofEachVariant(t, dir, stored), want)
				isSame = lacking == nil
			}
			if len(shownIn(want)) == 0 || !isSame {
				t.Errorf("explain lacks %v, and says\n%s\nand the release said\n%s", lacking, got, want)
			}
		})
	}
}

// reworded are the answers whose sentences have another order than in some release, and other digits.
var reworded = []string{"year", "review", "spof", "most"}

// ofEachVariant returns what explain says of each variant of a folder, if it has several.
func ofEachVariant(t *testing.T, dir string, stored map[string][]byte) (text string) {
	var several struct{ Variants []struct{ Variant string } }
	if raw := slices.Concat(stored["year.json"], stored["review.json"], stored["spof.json"]); raw != nil {
		if err := json.Unmarshal(raw, &several); err != nil {
			t.Fatal(err)
		}
	}
	for _, v := range several.Variants {
		text, _, _ = strings.Cut(text+opened(t, new(experiments.Registry), "explain", dir, "--variant", v.Variant), "\nmade by")
	}
	return text
}

// lackingIn returns the numbers and verdicts that a release printed, and that a text does not have. Two numbers
// agree if they can be roundings of the same one.
func lackingIn(text, released string) (lacking []string) {
	text = strings.NewReplacer("meets", "met", "misses", "missed", "\nfigure ", "\n", "\nmade by ", "\n").Replace(text)
	for _, old := range shownIn(released) {
		agrees := func(now string) bool {
			a, aHalf, aOK := printedNumber(old)
			b, bHalf, bOK := printedNumber(now)
			return strings.EqualFold(old, now) || aOK && bOK && math.Abs(a-b) <= max(aHalf, bHalf)
		}
		if !slices.ContainsFunc(shownIn(text), agrees) {
			lacking = append(lacking, old)
		}
	}
	return lacking
}

// printedNumber returns the value of a number, and half a unit of its last digit.
func printedNumber(text string) (value, half float64, ok bool) {
	text = strings.NewReplacer(",", "", "%", "").Replace(text)
	value, err := strconv.ParseFloat(text, 64)
	mantissa, exponent, _ := strings.Cut(text, "e")
	_, decimals, _ := strings.Cut(mantissa, ".")
	power, _ := strconv.Atoi(exponent) // 0 without one
	return value, math.Pow10(power-len(decimals)) / 2, err == nil
}

// rewordedHunt maps the phrases that hunt printed up to 1.0.0 to today's.
var rewordedHunt = strings.NewReplacer(
	"World ", "Fault schedule ",
	"broke the rule", "violated the invariant",
	"It takes", "The smallest counterexample found has",
	"nines chose this rule. To hunt for others instead, list them under expect: checks",
	"nines checks this invariant by default. To check others instead, list them under `expect`: consistency checks",
)

// operationNumber matches what a new run marks with # in its reason.
var operationNumber = regexp.MustCompile(`\b(read|write)\s(\d+)`)

func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestFrozenHunts(t *testing.T) {
	eachAnswer(t, "hunt", func(t *testing.T, dir string, stored map[string][]byte) {
		registry := new(experiments.Registry)
		want, _, _ := strings.Cut(string(stored["stdout.txt"]), "\nrun it")
		if stored["hunt.json"] == nil {
			_, rest, _ := strings.Cut(want, "\n")
			rest = operationNumber.ReplaceAllString(rest, "$1 #$2")
			registry, want = systems.Builtin(), "This scenario was run again, and broke the rule linearizable(store):\n"+rest
		}
		want = rewordedHunt.Replace(unwrapped(want))
		if got := opened(t, registry, "explain", dir); !strings.HasPrefix(unwrapped(got), want) || !strings.Contains(got, "here linearizable(store) is violated") {
			t.Errorf("explain says\n%s\nand the release said\n%s", got, want)
		}
		out := t.TempDir()
		opened(t, registry, "plot", dir, "-o", out)
		at := regexp.MustCompile(`\{at: (\d+)ms`).FindAllStringSubmatch(want, 2)
		if got := filesIn(t, out)["witness.csv"]; !regexp.MustCompile(`operation,.*,` + at[0][1] + `000000,.*\n,operation,.*,` + at[1][1] + `000000,`).Match(got) {
			t.Errorf("the figure lacks the operations of the script:\n%s", got)
		}
	})
}

// An answer that was interrupted calls nothing met, also after it was stored.
func TestInterruptedAnswers(t *testing.T) {
	for _, command := range []string{"year", "find"} {
		eachAnswer(t, command, func(t *testing.T, _ string, stored map[string][]byte) {
			text := interruptedDocument(t, command, func(name string) ([]byte, error) { return stored[name], nil })
			dir := t.TempDir()
			if err := os.WriteFile(filepath.Join(dir, command+".json"), text, 0o666); err != nil {
				t.Fatal(err)
			}
			got := opened(t, new(experiments.Registry), "explain", dir)
			if !strings.HasPrefix(got, "Interrupted: ") || slices.Contains(shownIn(got), "met") || regexp.MustCompile(`"met": true|: "met"`).Match(text) {
				t.Errorf("%s\n%s", got, text)
			}
			if command == "find" && strings.Contains(unwrapped(got), "confidence level") {
				t.Errorf("the interruption is not given as the reason:\n%s", got)
			}
		})
	}
}

func interruptedDocument(t *testing.T, command string, folder answer.Folder) []byte {
	if command == "find" {
		s, err := answer.ReadFind(folder, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		s.Format = answer.Format
		s.Interrupt()
		return report.Encode(s.Document(present.MeasureLabel))
	}
	y, err := answer.ReadYear(folder)
	if err != nil {
		t.Fatal(err)
	}
	y.Interrupt()
	for i := range y.Variants {
		y.Variants[i].Interrupt()
	}
	return report.Encode(y)
}

func TestDamagedAnswers(t *testing.T) {
	t.Setenv("NO_COLOR", "")
	t.Setenv("CLICOLOR_FORCE", "1")
	for _, c := range []struct{ folder, pattern, with, command, says string }{
		{"year-met", `(?s).*`, "", "explain", "year.json is damaged: unexpected end"},
		{"year-met", `"availability"`, `"other"`, "explain", `it lacks "availability"`},
		{"year-met", `"variants": \[`, "$0{},", "plot", "a year has no risks"},
		{"year-met", `"format": 2`, `"format": 99, "risks": 0`, "explain", "has format 99, written by nines v0.3.0"},
		{"year-undecided", `"met": false`, `"met": true`, "explain", "calls a goal met"},
		{"find-none", `"format": 2`, `"format": 99`, "plot", "use a newer nines"},
		{"find-none", `"missed"`, `"met"`, "explain", "does not agree"},
		{"find-year", `"candidates": \[`, "${0}null,", "explain", "a candidate is missing"},
		{"find-year", `"demands"`, `"other"`, "plot", "one value for each goal"},
		{"find-year", `"share"`, `"acre"`, "explain", `no unit "acre"`},
		{"hunt-found", `"format": 2`, `"format": 99`, "explain", "use a newer nines"},
		{"hunt-found", `"Lane": `, "${0}7", "plot", "is damaged: its values cannot be shown"},
		{"year-met", `wear`, `\u001b[2J`, "explain", ""},
		{"find-year", `10h`, `\u001B[2J`, "explain", ""},
		{"hunt-found", `one-way`, "\u009b2J\\u001b[2J", "explain", ""},
	} {
		dir, name := t.TempDir(), c.folder[:4]+".json"
		text := regexp.MustCompile(c.pattern).ReplaceAll(filesIn(t, "testdata/_frozen/v0.3.0/"+c.folder)[name], []byte(c.with))
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o666); err != nil {
			t.Fatal(err)
		}
		var out bytes.Buffer
		code, want := cli.Main([]string{c.command, dir}, nil, &out, &out), cli.Misused
		if c.says == "" {
			want = cli.Met
		}
		if code != want || !strings.Contains(out.String(), c.says) || regexp.MustCompile("\x1b.2J|\u009b").Match(out.Bytes()) {
			t.Errorf("%q: code %d, %q", c, code, &out)
		}
	}
}
