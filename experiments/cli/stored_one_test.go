package cli_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"nines/experiments/cli"
	"nines/experiments/systems"
)

// frozenOne has what release 1.0.0 stored, and frozenOneOne what 1.1.0 stored.
const (
	frozenOne    = "testdata/_frozen/084d6dbe"
	frozenOneOne = "testdata/_frozen/1e4bf8d7"
)

// mentions fails the test unless a text has each fact, wherever its lines are broken.
func mentions(t *testing.T, where, text string, facts []string) {
	t.Helper()
	unbroken := strings.Join(strings.Fields(text), " ")
	for _, fact := range facts {
		if !strings.Contains(unbroken, fact) {
			t.Errorf("%s does not mention %q:\n%.3000s", where, fact, text)
		}
	}
}

// The facts are a few words of each caveat, so that the sentences around them may change.
func TestFrozenRunsKeepTheirCaveats(t *testing.T) {
	root := thawRuns(t, "084d6dbe")
	for name, c := range map[string]struct{ ofRuns, ofScenario []string }{
		"collapsed": {ofRuns: []string{"tipping point", "4 of 10"}},
		"products": {
			ofRuns:     []string{"Redis", "SIGKILL", "PostgreSQL", "WAL"},
			ofScenario: []string{"synchronous_standby_names", "sessions: {do: write}"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir, drawn := filepath.Join(root, name), t.TempDir()
			out, remarks := endsWith(t, cli.Met, systems.Builtin(), "explain", dir)
			mentions(t, "explain", out+remarks, slices.Concat(c.ofRuns, c.ofScenario))
			opened(t, systems.Builtin(), "plot", dir, "-o", drawn)
			mentions(t, "the page", textOf(t, drawn, "report.html"), c.ofRuns)
		})
	}
}

func TestFrozenAnswersKeepTheirCaveats(t *testing.T) {
	for name, facts := range map[string][]string{
		"year-doubts":  {"PostgreSQL", "WAL", "web and spare", "at most 26"},
		"find-doubts":  {"web and spare", "up to 68", "--budget"},
		"spof-doubts":  {"restarts"}, // the scenario's own fault, which is left out
		"most-tipping": {"tipping point", "1 of 96", "shorter runs"},
		"curves-whole": {"db", "up to 380"},
	} {
		out, remarks := endsWith(t, cli.Met, systems.Builtin(), "explain", filepath.Join(frozenOne, name))
		mentions(t, name, out+remarks, facts)
	}
}

func TestFrozenReviewKeepsItsRemedyAndCaveats(t *testing.T) {
	const dir = "testdata/_frozen/v1.1.0/review-remedy"
	facts := []string{"3 hosts", "health check", "automatic failover", "No workload reaches", "restart policy", "no failure rate"}
	mentions(t, "explain", opened(t, systems.Builtin(), "explain", dir), facts)
}

func TestFrozenAnswersOfComposeKeepTheirCaveats(t *testing.T) {
	for name, facts := range map[string][]string{
		"review-compose": {"3 hosts", "automatic failover", "restart policy", "assumed failure rates", "proxy.service"},
		"year-compose":   {"assumed failure rates", "loses acknowledged data", "restart policy", "WAL", "proxy.service"},
		"spof-compose":   {"host.1", "crash with their host", "proxy.service"},
	} {
		out, remarks := endsWith(t, cli.Met, systems.Builtin(), "explain", filepath.Join(frozenOneOne, name))
		mentions(t, name, out+remarks, facts)
	}
}

func TestFrozenShardsOfYearsMerge(t *testing.T) {
	for _, c := range []struct{ shards, withoutRate string }{
		{frozenOne + "/shards", "db"},
		{frozenOneOne + "/shards-of-years", "web"},
	} {
		whole, merged := filepath.Join(c.shards, "../curves-whole"), filepath.Join(t.TempDir(), "out")
		out, _ := endsWith(t, cli.Failed, systems.Builtin(), "merge", c.shards+"/2", c.shards+"/1", "-o", merged)
		if got, want := textOf(t, merged, "nines.csv"), textOf(t, whole, "nines.csv"); !holdsColumns([]byte(got), []byte(want)) {
			t.Errorf("nines.csv is\n%s\nand that of the whole sweep was\n%s", got, want)
		}
		if want := textOf(t, whole, "stdout.txt"); !slices.Equal(shownIn(out), shownIn(want)) {
			t.Errorf("merge says\n%s\nand the whole sweep said\n%s", out, want)
		}
		mentions(t, "merge", out, []string{c.withoutRate})
	}
}

// Unlike a stored scenario, the file that import wrote depends on today's defaults and products.
func TestFrozenImportKeepsItsDigest(t *testing.T) {
	type result struct{ Digest string }
	for _, frozen := range []string{frozenOne, frozenOneOne} {
		want := fromJSON[result](t, textOf(t, thawRuns(t, filepath.Base(frozen)), "imported", "manifest.json"))
		out := opened(t, systems.Builtin(), "run", frozen+"/imported.yaml", "--replications", "1", "--set", "measure.to=5s",
			"--json", "-o", filepath.Join(t.TempDir(), "out"))
		if got := fromJSON[result](t, out); got != want || want.Digest == "" {
			t.Errorf("the scenario of %s has the digest %q, and had %q", frozen, got.Digest, want.Digest)
		}
	}
}

// Users keep the files from which they imported, and the design that a review gave them.
func TestFrozenComposeApplicationStillWorks(t *testing.T) {
	imported := filepath.Join(t.TempDir(), "imported.yaml")
	opened(t, systems.Builtin(), "import", frozenOneOne+"/compose/compose.yaml", "--with", frozenOneOne+"/compose/known.yaml", "-o", imported)
	mentions(t, "the scenario", textOf(t, imported), []string{"proxy:", "web:", "worker:", "kind: redis", "kind: postgres", "kind: rabbitmq", "exponential(20ms)"})
	opened(t, systems.Builtin(), "run", frozenOneOne+"/review-compose/improved.yaml", "--replications", "1", "--set", "measure.to=5s",
		"-o", filepath.Join(t.TempDir(), "out"))
}
