package cli_test

import (
	"crypto/sha256"
	"encoding/csv"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/param"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// grown are the options of a kind that has gained a key with a default.
type grown struct {
	experiments.Options
	novelty int64
}

func (g *grown) Params() []param.Param {
	return append(g.Options.Params(), param.Param{Name: "novelty", Value: param.Int(&g.novelty, 0, 9), Default: "1", Doc: "a new key"})
}

// laterVersion gives some kinds a key with a default, and all kinds a usual measure.
func laterVersion(kinds ...string) *experiments.Registry {
	registry := systems.Builtin()
	for _, kind := range registry.Systems {
		kind.Usual = append(slices.Clip(kind.Usual), "messages(%s)")
		if options := kind.New; slices.Contains(kinds, kind.Kind) {
			kind.New = func() experiments.Options { return &grown{Options: options()} }
		}
	}
	return registry
}

func TestFrozenRunsOpenWithNewDefaults(t *testing.T) {
	tier.Middle(t)
	eachFrozenRun(t, func(t *testing.T, _, dir string) { showsWhatIsStored(t, laterVersion("register"), dir) })

	// The same version does run with the new key and measure.
	old, fresh := filepath.Join(thawRuns(t, "e627590"), "register"), filepath.Join(t.TempDir(), "out")
	endsWith(t, cli.Failed, laterVersion("register"), "run", filepath.Join(old, "scenario.yaml"), "-o", fresh)
	if !strings.Contains(textOf(t, fresh, "scenario.yaml"), "novelty: 1") || !strings.Contains(textOf(t, fresh, "runs.csv"), "messages(store)") {
		t.Error("the later version has no new key and measure")
	}
	_, remarks := endsWith(t, cli.Met, laterVersion("register"), "compare", old, fresh)
	namesBothVersions(t, remarks)
	endsWith(t, cli.Met, laterVersion("register"), "replay", old)
	endsWith(t, cli.Met, laterVersion("register"), "run", filepath.Join(old, "scenario.yaml"), "-o", old, "--resume")
	endsWith(t, cli.Misused, laterVersion("register"), "run", filepath.Join(old, "scenario.yaml"), "-o", old, "--resume", "--set", "systems.store.novelty=2")
}

func TestFrozenNumbersNeedNoSimulation(t *testing.T) {
	registry := systems.Builtin()
	scenariotest.Rebuild(registry, "register", func(experiments.Options, *experiments.World, string) experiments.Instance { panic("a run") })
	for release := range frozenRuns {
		dir := filepath.Join(thawRuns(t, release), "register")
		readsAsStored(t, registry, dir)
		endsWith(t, cli.Met, registry, "plot", dir, "--format", "svg", "-o", t.TempDir())
		// A program without the kind opens the folder, too.
		without := scenariotest.Registry(registry.System("service"))
		showsWhatIsStored(t, without, dir)
		for _, command := range []string{"replay", "trace"} {
			if _, remarks := endsWith(t, cli.Diverged, without, command, dir); !strings.Contains(remarks, "rejects the scenario") {
				t.Errorf("%s: %s", command, remarks)
			}
		}
	}
}

func namesBothVersions(t *testing.T, text string) {
	t.Helper()
	namesVersions(t, text, "nines (version unknown)")
}

func namesVersions(t *testing.T, text, recorded string) {
	t.Helper()
	if !strings.Contains(text, recorded) || !strings.Contains(text, tool.Name) {
		t.Errorf("both versions must be named:\n%s", text)
	}
}

// correctedRuns are the folders from before v0.4.0 whose clients guessed the leader: see docs/upgrading.md.
var correctedRuns = []string{"etcd", "primary", "raft"}

// Runs since e627590 keep their digests, unless their results were corrected.
func TestFrozenRunsAreRepeatedOrNamed(t *testing.T) {
	tier.Middle(t)
	eachFrozenRun(t, func(t *testing.T, release, dir string) {
		name, registry := filepath.Base(dir), systems.Builtin()
		if release == "aaf01aa3" || release != "6678434" && !slices.Contains(correctedRuns, name) {
			endsWith(t, cli.Met, registry, "replay", dir)
			endsWith(t, cli.Met, registry, "trace", dir, "--to", "10ms")
			return
		}
		before := snapshot(t, dir)
		recorded := tool.Unknown
		if strings.HasPrefix(release, "v") {
			recorded = "nines " + release
		}
		out, remarks := endsWith(t, cli.Diverged, registry, "replay", dir)
		namesVersions(t, out+remarks, recorded)
		if name != "raid" { // its events are the same, but rare losses are computed now
			_, remarks = endsWith(t, cli.Diverged, registry, "trace", dir)
			namesVersions(t, remarks, recorded)
			out, _ = endsWith(t, cli.Met, registry, "explain", dir)
			namesVersions(t, out, recorded)
		}
		if !maps.Equal(before, snapshot(t, dir)) {
			t.Error("the folder was changed")
		}
	})
}

func TestFrozenSweepsAreResumedOrLeftAlone(t *testing.T) {
	sweep := func(root, into string) []string {
		return []string{"sweep", filepath.Join(root, "cut.partial", "scenario.yaml"), "-o", filepath.Join(root, into), "--resume"}
	}
	refused := func(root string) {
		before := snapshot(t, root)
		_, remarks := endsWith(t, cli.Misused, systems.Builtin(), sweep(root, "cut")...)
		namesBothVersions(t, remarks)
		if !maps.Equal(before, snapshot(t, root)) {
			t.Error("the folder was changed")
		}
	}
	for release := range frozenRuns {
		root := thawRuns(t, release)
		if release == "6678434" {
			refused(root)
			continue
		}
		endsWith(t, cli.Met, laterVersion("service"), sweep(root, "whole")...)
		endsWith(t, cli.Met, laterVersion("service"), sweep(root, "cut")...)
		whole, resumed := snapshot(t, filepath.Join(root, "whole")), snapshot(t, filepath.Join(root, "cut"))
		if resumed["manifest.json"] = whole["manifest.json"]; !maps.Equal(whole, resumed) {
			t.Errorf("%s: the resumed sweep differs from an uninterrupted one", release)
		}
	}
	root := thawRuns(t, "e627590") // a single run in the middle differs
	rewriteTable(t, filepath.Join(root, "cut.partial", "runs.csv"), func(rows [][]string) { rows[3][slices.Index(rows[0], "digest")] = "0123456789abcdef" })
	refused(root)
}

func rewriteTable(t *testing.T, name string, change func(rows [][]string)) {
	rows, err := csv.NewReader(strings.NewReader(textOf(t, name))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	change(rows)
	var b strings.Builder
	if err := csv.NewWriter(&b).WriteAll(rows); err != nil {
		t.Fatal(err)
	}
	replaceIn(t, name, textOf(t, name), b.String())
}

func replaceIn(t *testing.T, name, old, text string) {
	if err := os.WriteFile(name, []byte(strings.Replace(textOf(t, name), old, text, 1)), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestColumnsAreFoundByName(t *testing.T) {
	dir := filepath.Join(thawRuns(t, "e627590"), "primary")
	for _, name := range []string{"runs.csv", "series.csv", "recoveries.csv"} {
		hash := func() string { return fmt.Sprintf("%x", sha256.Sum256([]byte(textOf(t, dir, name)))) }
		before := hash()
		rewriteTable(t, filepath.Join(dir, name), func(rows [][]string) {
			for i := range rows {
				rows[i] = append(rows[i], "note")
				slices.Reverse(rows[i])
			}
		})
		replaceIn(t, filepath.Join(dir, "manifest.json"), before, hash())
	}
	showsWhatIsStored(t, systems.Builtin(), dir)
}

func TestNewerFormatOfRunsIsRefused(t *testing.T) {
	dir := filepath.Join(thawRuns(t, "e627590"), "raft")
	replaceIn(t, filepath.Join(dir, "manifest.json"), `"format": 1,`, `"format": 99, "runs": "elsewhere",`)
	for _, command := range []string{"explain", "plot", "replay", "trace"} {
		if _, remarks := endsWith(t, cli.Misused, systems.Builtin(), command, dir); !strings.Contains(remarks, "format 99") || !strings.Contains(remarks, "newer version") {
			t.Errorf("%s: %s", command, remarks)
		}
	}
}

// What this version has drawn, it draws again to the byte: also a changed lesson, a
// withheld conclusion, and values that it does not compute again.
func TestRedrawingKeepsThePage(t *testing.T) {
	tier.Middle(t)
	rare := filepath.Join(thawRuns(t, "e627590"), "raid", "scenario.yaml")
	for _, c := range []struct {
		code int
		args []string
	}{
		{cli.Failed, []string{"hunt", "--set", "systems.office.lease=2s"}},
		{cli.Met, []string{"hunt", "--set", "expect.paused=[]"}},
		{cli.Met, []string{rare}},
	} {
		dir, other := filepath.Join(t.TempDir(), "out"), t.TempDir()
		endsWith(t, c.code, systems.Builtin(), append([]string{"run", "-o", dir}, c.args...)...)
		if out, _ := endsWith(t, cli.Met, systems.Builtin(), "replay", dir); strings.Contains(out, "drawn differently") {
			t.Errorf("%v: %s", c.args, out)
		}
		endsWith(t, cli.Met, systems.Builtin(), "plot", dir, "-o", other)
		if textOf(t, other, "report.html") != strings.ReplaceAll(textOf(t, dir, "report.html"), "<code>plots/", "<code>") {
			t.Errorf("%v: the page in another folder differs in more than the paths of its data", c.args)
		}
	}
}

// A trail of more than 12,000 events needs several rows.
func TestTheFirstFormatSaysWhereItMisleads(t *testing.T) {
	changed := filepath.Join(thawRuns(t, "e627590"), "changed")
	if err := os.Remove(filepath.Join(changed, "report.html")); err != nil {
		t.Fatal(err)
	}
	for dir, want := range map[string]string{
		changed: `"failed" stands for "different"`,
		filepath.Join(thawRuns(t, "6678434"), "primary"): "may be too narrow",
	} {
		if _, remarks := endsWith(t, cli.Met, systems.Builtin(), "compare", dir, dir); !strings.Contains(remarks, want) {
			t.Errorf("%s: %q, want %q", dir, remarks, want)
		}
	}
}

func TestLongTrailsHaveShortCells(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "out")
	endsWith(t, cli.Met, systems.Builtin(), "run", filepath.Join(thawRuns(t, "e627590"), "raft", "scenario.yaml"), "--set", "load.users.open=500/s", "-o", dir)
	rows, err := csv.NewReader(strings.NewReader(textOf(t, dir, "digests.csv"))).ReadAll()
	if err != nil || len(rows) < 5 || slices.ContainsFunc(rows, func(row []string) bool { return len(row[2]) > 32_000 }) {
		t.Errorf("2 runs have %d rows, or a long one: %v", len(rows)-1, err)
	}
	endsWith(t, cli.Met, systems.Builtin(), "replay", dir)
}

func TestRemarksAreNotSaidOfStoredNumbers(t *testing.T) {
	_, remarks := endsWith(t, cli.Met, systems.Builtin(), "explain", filepath.Join(thawRuns(t, "e627590"), "thousands"))
	if !strings.Contains(remarks, "a new run would say: ") || !strings.Contains(remarks, "10,000") {
		t.Errorf("the remarks are %q", remarks)
	}
}
