//go:build !wasm

package cli_test

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"nines/experiments/cli"
	"nines/experiments/results"
	"nines/experiments/systems"
)

// outcome is all that a command has left, without the name of its folder and the facts of its host.
type outcome map[string]string

var (
	hostFacts     = regexp.MustCompile(`(?s)"host": \{.*?\n  \}`)
	progressLines = regexp.MustCompile(`(?m)^nines: .*( to go|under way|the last trials and any soak test)\n`)
)

func outcomeOf(t *testing.T, out string, args ...string) outcome {
	t.Helper()
	var stdout, stderr bytes.Buffer
	code := cli.Main(append(args, "-o", out, "--junit", out+".xml"), nil, &stdout, &stderr)
	if !slices.Contains([]int{cli.Met, cli.Failed, cli.Undecided}, code) {
		t.Fatalf("%v ends with %d:\n%s%s", args, code, &stdout, &stderr)
	}
	o := outcome(snapshot(t, out))
	o["manifest.json"] = hostFacts.ReplaceAllString(o["manifest.json"], "")
	o["exit code"], o["stderr"] = fmt.Sprint(code), progressLines.ReplaceAllString(stderr.String(), "")
	o["stdout"], o["junit"] = strings.ReplaceAll(stdout.String(), out, ""), strings.ReplaceAll(textOf(t, out+".xml"), out, "")
	return o
}

func (o outcome) demand(t *testing.T, want outcome) {
	t.Helper()
	for name := range want {
		if o[name] != want[name] {
			t.Errorf("%s is\n%.2000s\nwant\n%.2000s", name, o[name], want[name])
		}
	}
	if len(o) != len(want) {
		t.Errorf("there are %v", slices.Sorted(maps.Keys(o)))
	}
}

// makeShards returns the folders of all shards of a sweep, in a random order.
func makeShards(t *testing.T, count int, sweep ...string) (dirs []string) {
	t.Helper()
	root := t.TempDir()
	for _, i := range rand.New(rand.NewSource(1)).Perm(count) {
		dirs = append(dirs, filepath.Join(root, fmt.Sprint(i+1)))
		endsWith(t, cli.Met, systems.Builtin(), slices.Concat(sweep, []string{"--shard", fmt.Sprintf("%d/%d", i+1, count), "-o", dirs[len(dirs)-1]})...)
	}
	return dirs
}

const measuredLinks = `
systems: {store: {kind: register}}
links: {default: 'empirical("rtt.csv")'}
load: {users: {calls: store, open: 40/s, deadline: 8ms}}
measure: {to: 300ms}
study: {axes: {load.users.open: [40/s, 80/s]}, replications: 3, primary: yield(users)}
expect: [yield(users) = 100%]
`

func TestMergeNeedsOnlyTheShardsAndSparesThem(t *testing.T) {
	source, dir, registry := t.TempDir(), t.TempDir(), systems.Builtin()
	write(t, filepath.Join(source, "rtt.csv"), "rtt (ms)\n1.2\n0.9\n9\n")
	write(t, filepath.Join(source, "mine.yaml"), measuredLinks)
	sweep := []string{"sweep", filepath.Join(source, "mine.yaml"), "--seed", "5", "--set", "measure.to=400ms"}
	want := outcomeOf(t, filepath.Join(dir, "whole"), sweep...)
	dirs := makeShards(t, 2, sweep...)
	if err := os.RemoveAll(source); err != nil {
		t.Fatal(err)
	}
	before, merge, out := snapshot(t, filepath.Dir(dirs[0])), append([]string{"merge"}, dirs...), filepath.Join(dir, "out")
	outcomeOf(t, out, merge...).demand(t, want)
	endsWith(t, cli.Failed, registry, append(merge, out, "-o", out, "--resume")...)
	endsWith(t, cli.Met, registry, "replay", out)

	inside := [][]string{{"-o", dirs[0]}, {"-o", dirs[0], "--resume"}, {"-o", filepath.Join(dirs[1], "a", "b")}, {"-o", out, "--junit", filepath.Join(dirs[0], "runs.csv")}}
	if link := filepath.Join(dir, "link"); os.Symlink(dirs[0], link) == nil {
		inside = append(inside, []string{"-o", filepath.Join(link, "out")})
	}
	for _, flags := range inside {
		if _, said := endsWith(t, cli.Misused, registry, slices.Concat(merge, flags)...); !strings.Contains(said, "never changed") {
			t.Errorf("%v: %s", flags, said)
		}
	}
	for _, command := range []string{"explain", "plot", "replay", "trace", "check", "run"} {
		if _, said := endsWith(t, cli.Misused, registry, command, dirs[0]); !strings.Contains(said, "is shard") || !strings.Contains(said, "nines merge") {
			t.Errorf("%s: %s", command, said)
		}
	}
	if !maps.Equal(before, snapshot(t, filepath.Dir(dirs[0]))) {
		t.Error("the shards were changed")
	}
}

// The order of the sites changes the runs, and not the hash of the scenario.
func TestReorderedScenarioIsAnotherSweep(t *testing.T) {
	dir, registry := t.TempDir(), systems.Builtin()
	sweep := func(sites string, more ...string) []string {
		name := filepath.Join(dir, "mine.yaml")
		write(t, name, "sites: {"+sites+"}\n"+strings.Replace(measuredLinks, `'empirical("rtt.csv")'`, "1ms", 1))
		return append([]string{"sweep", name, "--replications", "2"}, more...)
	}
	const one, other = "A: 1, B: 2", "B: 2, A: 1"
	odd, dirs := makeShards(t, 3, sweep(other)...), makeShards(t, 3, sweep(one)...)
	slices.Sort(odd)
	slices.Sort(dirs)
	_, said := endsWith(t, cli.Misused, registry, "merge", odd[0], dirs[1], dirs[2], "-o", filepath.Join(dir, "out"))
	if !strings.Contains(said, odd[0]+" belongs to a different sweep than "+dirs[1]+": the scenario has its keys in another order") {
		t.Errorf("merge: %s", said)
	}
	if err := os.Rename(odd[1], odd[1]+".partial"); err != nil {
		t.Fatal(err)
	}
	for i, shard := range []string{"1/3", "2/3"} {
		if _, said := endsWith(t, cli.Misused, registry, sweep(one, "--shard", shard, "-o", odd[i], "--resume")...); !strings.Contains(said, "another order") {
			t.Errorf("going on with %s: %s", shard, said)
		}
	}
	script := func(sites string) string {
		out, _ := endsWith(t, cli.Met, registry, sweep(sites, "--on", "slurm", "--shards", "2", "-o", filepath.Join(dir, "out"), "--dry-run")...)
		return out
	}
	if script(one) == script(other) {
		t.Error("both have the same jobs, and the same folder on a volume")
	}
}

// The default of safe-mode is a text, and a variant changes a key below it.
func TestMergeOfAVariantBelowADefault(t *testing.T) {
	dir := t.TempDir()
	write(t, filepath.Join(dir, "mine.yaml"), `
systems: {fs: {kind: hdfs, machines: 3, files: 10, size: 1KiB, fidelity: counters}}
load: {users: {calls: fs, open: 5/s}}
measure: {to: 1s}
study: {variants: {usual: {}, forced: {systems.fs.safe-mode.longest: 40s}}, replications: 1}`)
	dirs := makeShards(t, 1, "sweep", filepath.Join(dir, "mine.yaml"))
	endsWith(t, cli.Met, systems.Builtin(), "merge", dirs[0], "-o", filepath.Join(dir, "out"))
}

func TestShardIsRefused(t *testing.T) {
	out := filepath.Join(t.TempDir(), "out")
	for want, flags := range map[string][]string{
		"depends on all earlier runs": {"--shard", "1/2", "-o", out, "--set", "study.precision={half-width: 1%, at-most: 50}"},
		"I from 1 to 2":               {"--shard", "0/2", "-o", out},
		"such as 2/7":                 {"--shard", "2", "-o", out},
		"-o DIR":                      {"--shard", "1/2"},
		"cannot be stored":            {"--shard", "1/2", "-o", out, "--set", `lesson="` + strings.Repeat(`a\n`, 1_100_000) + `"`},
		"give --junit to nines merge": {"--shard", "1/2", "-o", out, "--junit", out + ".xml"},
	} {
		if _, said := endsWith(t, cli.Misused, systems.Builtin(), append([]string{"sweep", "testdata/tiny.yaml"}, flags...)...); !strings.Contains(said, want) {
			t.Errorf("%v: %s", flags, said)
		}
	}
	if left, _ := os.ReadDir(filepath.Dir(out)); len(left) > 0 {
		t.Errorf("%v was left", left)
	}
}

// TestFrozenShardsMerge merges the shards of earlier releases, which are never recorded again.
func TestFrozenShardsMerge(t *testing.T) {
	mergesAsFrozen(t, "testdata/_frozen/shards-1")
	mergesAsFrozen(t, "testdata/_frozen/aaf01aa3/shards")
	mergesAsFrozen(t, "testdata/_frozen/1e4bf8d7/shards")
}

func mergesAsFrozen(t *testing.T, frozen string) {
	out := filepath.Join(t.TempDir(), "out")
	endsWith(t, cli.Met, systems.Builtin(), "merge", frozen+"/3", frozen+"/1", frozen+"/2", "-o", out)
	if got, want := textOf(t, out, "runs.csv"), textOf(t, frozen, "runs.csv"); got != want {
		t.Errorf("runs.csv is\n%s\nand that of the whole sweep was\n%s", got, want)
	}
	stored, err := results.Read(out, systems.Builtin())
	if err == nil {
		_, err = stored.Trails()
	}
	if err != nil {
		t.Error(err)
	}
}

func onlyLong(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("takes minutes: NINES_LONG=1")
	}
}

// TestMergedLessons has figures of every kind, steady runs, sampled and computed rare events,
// recoveries, witnesses of transactions, and a lesson with changes.
func TestMergedLessons(t *testing.T) {
	onlyLong(t)
	for _, lesson := range [][]string{
		{"cap"}, {"balancers"}, {"durability"}, {"locality"}, {"stragglers"}, {"pacelc"}, {"election"}, {"isolation"},
		{"durability", "--set", "study.axes={faults.wear.repair.time: [1d, 7d]}"},
		{"cap", "--set", "study.axes={}", "--set", "sites={A: 3, B: 2}", "--set", "figures=[{kind: differences, y: yield(left), baseline: abd}]"},
	} {
		t.Run(lesson[0], func(t *testing.T) {
			sweep := slices.Concat([]string{"sweep", "--replications", "2"}, lesson)
			want := outcomeOf(t, filepath.Join(t.TempDir(), "out"), sweep...)
			for _, count := range []int{1, 3, 7} {
				outcomeOf(t, filepath.Join(t.TempDir(), "out"), append([]string{"merge"}, makeShards(t, count, sweep...)...)...).demand(t, want)
			}
		})
	}
}

// TestShardsAndMergeAreKilled ends each shard and the merge at random moments, until they are through.
func TestShardsAndMergeAreKilled(t *testing.T) {
	onlyLong(t)
	dir, r := t.TempDir(), rand.New(rand.NewSource(1))
	persist := func(out string, args ...string) string {
		out = filepath.Join(dir, out)
		for patience := 10; ; patience += 1 + patience/4 {
			c := exec.Command("nines", append(args, "-o", out, "--resume")...)
			var said bytes.Buffer
			if c.Stderr = &said; c.Start() != nil {
				t.Fatal("nines does not start")
			}
			signal := []os.Signal{os.Kill, syscall.SIGTERM}[r.Intn(2)]
			timer := time.AfterFunc(time.Duration(patience)*time.Millisecond, func() { _ = c.Process.Signal(signal) })
			err := c.Wait()
			if timer.Stop(); err == nil {
				return out
			}
			if code := c.ProcessState.ExitCode(); code != -1 && code != cli.Interrupted {
				t.Fatalf("%v: %v\n%s", args, err, &said)
			}
		}
	}
	sweep, merge := []string{"sweep", "testdata/tiny.yaml", "--replications", "120"}, []string{"merge"}
	for i := range 3 {
		merge = append(merge, persist(fmt.Sprint(i+1), append(sweep, "--shard", fmt.Sprintf("%d/3", i+1))...))
	}
	got, want := snapshot(t, persist("out", merge...)), snapshot(t, persist("whole", sweep...))
	delete(got, "manifest.json")
	delete(want, "manifest.json")
	outcome(got).demand(t, want)
}
