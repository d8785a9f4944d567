package cli_test

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/experiments/systems"
)

// frozenRuns are the SHA-256 of each release's folders of run and sweep. The release
// itself made them; only the host's name and directory were blanked. They are never
// recorded again: if one does not open, the program is wrong.
var frozenRuns = map[string]string{
	"6678434":  "8201c19a762382eaafbe83fe02a2d54c3686668cbb0b4aac88c004edcb1611a1",
	"e627590":  "ebcafc7fc59cd382d32ed4def8292f3b7414ac96ca5329c4d81d941b512e4308",
	"v0.3.0":   "1f26fa8b1a2716896c978865362977be809d06e6885d471262df201a7a801120",
	"aaf01aa3": "b20cbfdf79848675b2500a0b43dcd1d9aa1af7d490c8860b7302e7fc03817b87",
	"v0.17.0":  "b62f5794774bae3a31b9313522f7f3269eae164920d53b8fd6a2b2fa554232c7",
	"084d6dbe": "e5806b907b47fc9eda8113c632624fad83a3844d038ec286426fdf5352929195",
	"v1.1.0":   "205a72c766a77bc00194543533ae6c43c5fd50e5ef68ddb310640e392b570888",
	"1e4bf8d7": "d822ff2b81b9d225f8a33b273ed7690a0fe99a225e513ef47027f054cd4de7da",
	"format-6": "eb963428c277944149a1678cb6f82c31f17280844091582b33258c7a583990d1",
}

// thawRuns unpacks the folders of a release, and returns where they are.
func thawRuns(t *testing.T, release string) string {
	t.Helper()
	raw := []byte(textOf(t, "testdata/_frozen", release, "runs.zip"))
	if sum := fmt.Sprintf("%x", sha256.Sum256(raw)); sum != frozenRuns[release] {
		t.Fatalf("the frozen folders of %s were changed", release)
	}
	archive, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, archive); err != nil {
		t.Fatal(err)
	}
	return dir
}

// eachFrozenRun tests every complete folder of every release.
func eachFrozenRun(t *testing.T, test func(t *testing.T, release, dir string)) {
	for release := range frozenRuns {
		manifests, _ := filepath.Glob(filepath.Join(thawRuns(t, release), "*", "manifest.json"))
		if len(manifests) == 0 {
			t.Fatalf("%s has no folders", release)
		}
		for _, manifest := range manifests {
			dir := filepath.Dir(manifest)
			t.Run(release+"/"+filepath.Base(dir), func(t *testing.T) {
				t.Parallel()
				test(t, release, dir)
			})
		}
	}
}

func textOf(t *testing.T, path ...string) string {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(path...))
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

// snapshot returns the files of a folder by name.
func snapshot(t *testing.T, dir string) map[string]string {
	files := make(map[string]string)
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[name] = textOf(t, dir, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// endsWith runs a command, demands its exit code, and returns what it printed.
func endsWith(t *testing.T, code int, registry *experiments.Registry, args ...string) (stdout, stderr string) {
	t.Helper()
	var out, remarks bytes.Buffer
	if got := cli.Run(registry, args, nil, &out, &remarks); got != code {
		t.Fatalf("%v ends with %d, want %d:\n%s%s", args, got, code, &out, &remarks)
	}
	return out.String(), remarks.String()
}

// storedAnswer has all numbers and verdicts of summary.json, digit for digit.
type storedAnswer struct {
	Variants, Points []struct {
		Metrics  map[string]storedNumber
		Verdicts []struct {
			Check, Status string
			Witness       *report.Witness
			Runs          report.Verdicts
			Share         storedNumber
		}
		Theory       []report.Theory
		Expectations []storedStatus
	}
	Expectations []storedStatus
}

type storedStatus struct{ Variant, Text, Status string }

type storedNumber struct {
	Value, Low, High, N json.Number
	Method              string
}

func fromJSON[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

func TestFrozenRunsOpen(t *testing.T) {
	eachFrozenRun(t, func(t *testing.T, _, dir string) { showsWhatIsStored(t, systems.Builtin(), dir) })
}

// showsWhatIsStored holds the library, compare, explain and plot against a folder's files.
func showsWhatIsStored(t *testing.T, registry *experiments.Registry, dir string) {
	before := snapshot(t, dir)
	want := fromJSON[storedAnswer](t, before["summary.json"])
	readsAsStored(t, registry, dir)
	comparesAsStored(t, registry, dir, want)
	explainsAsStored(t, registry, dir, want)
	plotsAsStored(t, registry, dir, before)
	after := snapshot(t, dir)
	maps.DeleteFunc(after, func(name, _ string) bool { return strings.HasPrefix(name, "redrawn/") })
	if !maps.Equal(before, after) {
		t.Error("stored files were changed")
	}
}

func readsAsStored(t *testing.T, registry *experiments.Registry, dir string) {
	stored, err := results.Read(dir, registry)
	if err != nil {
		t.Fatal(err)
	}
	got := fromJSON[storedAnswer](t, string(report.Encode(report.NewDocument(stored.Result(), ""))))
	if want := fromJSON[storedAnswer](t, textOf(t, dir, "summary.json")); !reflect.DeepEqual(got, want) {
		t.Errorf("read:\n%+v\nstored:\n%+v", got, want)
	}
}

func comparesAsStored(t *testing.T, registry *experiments.Registry, dir string, want storedAnswer) {
	type measure struct {
		Measure string
		A       storedNumber
	}
	out, _ := endsWith(t, cli.Met, registry, "compare", dir, dir, "--json")
	compared := fromJSON[struct {
		Points []struct{ Measures []measure }
	}](t, out)
	for i, p := range slices.Concat(want.Variants, want.Points) {
		for text, number := range p.Metrics {
			if !slices.Contains(compared.Points[i].Measures, measure{text, number}) {
				t.Errorf("compare does not show %s as %v", text, number)
			}
		}
	}
}

func explainsAsStored(t *testing.T, registry *experiments.Registry, dir string, want storedAnswer) {
	out, _ := endsWith(t, cli.Met, registry, "explain", dir, "-v")
	marks := map[string]string{"met": "✓|ok|\\+", "failed": "✗|≠|x|!", "undecided": `\?`}
	for _, x := range want.Expectations {
		if !regexp.MustCompile(`(?m)^(` + marks[x.Status] + `) +` + x.Variant + `.*` + regexp.QuoteMeta(x.Text)).MatchString(out) {
			t.Errorf("explain does not show %v:\n%s", x, out)
		}
	}
	for _, p := range slices.Concat(want.Variants, want.Points) {
		for text, number := range p.Metrics {
			if number.Value != "" && !regexp.MustCompile(regexp.QuoteMeta(text)+` .*`+regexp.QuoteMeta(method.Display(number.Method))).MatchString(out) {
				t.Errorf("explain does not show %s by %q", text, number.Method)
			}
		}
	}
}

var (
	verdictOnPage    = regexp.MustCompile(`<code>[^<]*</code> <span class="status">\w+`)
	conclusionOnPage = regexp.MustCompile(`<p class="conclusion">[^<]*`)
)

// inReleasedWords turns a generated conclusion into the wording that releases up to 1.0.0 stored.
var inReleasedWords = strings.NewReplacer(
	"&#34;", "",
	"requests from", "the operations of",
	"succeeded within the deadline", "were answered in time",
	"in variants", "with",
	"in variant", "with",
	"response time of", "time of a request at",
	"The probability of", "The chance of",
	"configurations meets", "points has",
	"were completed", "were fulfilled",
	"the other runs stayed at", "the rest held",
).Replace

func plotsAsStored(t *testing.T, registry *experiments.Registry, dir string, stored map[string]string) {
	out, _ := endsWith(t, cli.Met, registry, "plot", dir)
	written := strings.Split(strings.TrimSpace(out), "\n")
	drawn := snapshot(t, filepath.Dir(written[len(written)-1]))
	was, is := stored["report.html"], drawn["report.html"]
	if !slices.Equal(verdictOnPage.FindAllString(was, -1), verdictOnPage.FindAllString(is, -1)) {
		t.Errorf("the page has the verdicts %v, and had %v", verdictOnPage.FindAllString(is, -1), verdictOnPage.FindAllString(was, -1))
	}
	concludes, concluded := conclusionOnPage.FindString(is), conclusionOnPage.FindString(was)
	if concludes != concluded && !strings.Contains(inReleasedWords(concludes), concluded) {
		t.Errorf("the page concludes %s, and concluded %s", concludes, concluded)
	}
	// The ninth digit of a stored number is rounded, which shows in another unit.
	same := func(x, y float64) bool { return x == y || math.Abs(x-y) <= 2e-8*math.Abs(x) }
	now := figureNumbers(withColumnsOf(t, stored, drawn))
	for figure, numbers := range figureNumbers(stored) {
		if !slices.EqualFunc(numbers, now[figure], same) {
			t.Errorf("figure %s has the numbers\n%v\nand had\n%v", figure, now[figure], numbers)
		}
	}
}

// withColumnsOf returns the tables of figures without the columns that curves have gained since some were stored.
func withColumnsOf(t *testing.T, stored, drawn map[string]string) map[string]string {
	drawn = maps.Clone(drawn)
	for name, table := range drawn {
		if !strings.HasPrefix(table, "line,x,") {
			continue
		}
		rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		header, _, _ := strings.Cut(stored[name], "\n")
		drawn[name] = ""
		for i, column := range rows[0] {
			isNew := strings.HasPrefix(column, "unavailability") || column == "reference" || column == "runs_with_failure_high"
			for _, row := range rows {
				if !isNew || strings.Contains(header, column) {
					drawn[name] += row[i] + ","
				}
			}
		}
	}
	return drawn
}

// figureNumbers returns the sorted data of each figure. Versions may label a figure
// differently, and divide it into other sheets.
func figureNumbers(files map[string]string) map[string][]float64 {
	numbers := make(map[string][]float64)
	for name, table := range files {
		if !strings.HasPrefix(name, "plots/") || !strings.HasSuffix(name, ".csv") {
			continue
		}
		figure, _, _ := strings.Cut(name, "-")
		for cell := range strings.FieldsFuncSeq(table, func(r rune) bool { return r == ',' || r == '\n' }) {
			if x, err := strconv.ParseFloat(cell, 64); err == nil {
				numbers[figure] = append(numbers[figure], x)
			}
		}
		slices.Sort(numbers[figure])
	}
	return numbers
}
