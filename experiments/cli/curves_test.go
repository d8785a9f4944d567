//go:build unix

package cli_test

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/cli"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// curvesScenario has no measure.to. Its first point is down for 1 hour in 241.
const curvesScenario = `
systems: {web: {kind: service, machines: 1}}
load: {users: {calls: web, open: 5/s}}
faults: {wear: {crash: each(web), life: exponential(30d), repair: 30m..2h}}
reference: [{measure: yield(users), formula: 1 - 1/241, source: arithmetic, tolerance: 1%}]
study:
  variants: {one: {faults.wear.repair: 1h}, two: {systems.web.machines: 2}, dead: {faults.wear.repair: 20y}}
  axes: {faults.wear.life: [exponential(10d), exponential(100d)]}
`

// inCurvesFolder returns what runs a command beside s.yaml, and demands its exit code and some words.
func inCurvesFolder(t *testing.T) func(code int, command string, said ...string) string {
	t.Chdir(t.TempDir())
	write(t, "s.yaml", curvesScenario)
	return func(code int, command string, said ...string) string {
		t.Helper()
		out, remarks := endsWith(t, code, systems.Builtin(), strings.Fields(command)...)
		for _, words := range said {
			if !strings.Contains(strings.Join(strings.Fields(out+remarks), " "), words) {
				t.Errorf("%s does not say %q:\n%s%s", command, words, out, remarks)
			}
		}
		return out
	}
}

const curvesSweep = "sweep s.yaml --year --goal 99.9% --budget 100ms "

func TestCurvesInParts(t *testing.T) {
	tier.Middle(t)
	nines := inCurvesFolder(t)
	want := outcomeOf(t, "dir-a", strings.Fields(curvesSweep+"-j 1")...)
	for _, i := range []string{"1", "2", "3", "4", "5"} {
		nines(cli.Met, curvesSweep+"-j 3 --shard "+i+"/5 -o p"+i)
	}
	outcomeOf(t, "dir-b", "merge", "p5", "p3", "p1", "p4", "p2").demand(t, want)
	nines(cli.Failed, "merge p1 p2 p3 p4 p5 -o dir-b --resume", "nothing was run")
	nines(cli.Met, curvesSweep+"--shard 1/5 -o p1 --resume", "nothing was run")

	// This is what a killed sweep leaves, with one group intact and one damaged.
	second, _ := filepath.Glob("p2/groups/*")
	write(t, second[0], strings.Replace(textOf(t, second[0]), "false", "true", 1))
	for _, part := range []string{"p1", "p2"} {
		if err := os.CopyFS("dir-c.partial/groups", os.DirFS(part+"/groups")); err != nil {
			t.Fatal(err)
		}
	}
	write(t, "dir-c.partial/plan.json", strings.Replace(want["request.json"], `"nines `, `"nines 0`, 1))
	nines(cli.Misused, curvesSweep+"-o dir-c --resume", "the version is")
	write(t, "dir-c.partial/plan.json", want["request.json"])
	for _, dir := range []string{"dir-a", "dir-c"} {
		for _, other := range []string{"--goal 99%", "--budget 1s", "--seed 2", "--rescue 1m", "--watch 1m", "--set load.users.open=6/s", "--shard 1/2"} {
			nines(cli.Misused, curvesSweep+other+" --resume -o "+dir, "in the folder and")
		}
		nines(cli.Misused, "sweep s.yaml --set measure.to=1m --resume -o "+dir, "without --year in this command")
	}
	nines(cli.Failed, curvesSweep+"-o dir-c --resume", "kept 1 of")
	if !maps.Equal(snapshot(t, "dir-c"), snapshot(t, "dir-a")) {
		t.Error("the resumed sweep has other files")
	}
	write(t, "dir-c/request.json", "")
	nines(cli.Misused, curvesSweep+"-o dir-c --resume", "request.json: unexpected end")

	nines(cli.Met, curvesSweep+"--goal 99% --shard 5/5 -o other")
	nines(cli.Met, "sweep s.yaml --set measure.to=1m --shard 5/5 -o plain")
	nines(cli.Misused, "merge p1 p1 p2 p3 other plain dir-a -o none", "missing: shards 4-5 of 5", "repeated: shard 1/5", "damaged: p2",
		"is with --year --goal 99% --budget 100ms, not", "is without --year, not", "dir-a is the folder of a whole sweep")
	nines(cli.Misused, "explain ./p1", "is shard 1/5")
}

func TestCurvesOpen(t *testing.T) {
	tier.Middle(t)
	nines := inCurvesFolder(t)
	type keys map[string]json.RawMessage
	var made, planned struct{ Points []keys }
	var year keys
	for _, err := range []error{
		json.Unmarshal([]byte(nines(cli.Failed, curvesSweep+"--json --junit j.xml -o out", "is fixed at its middle")), &made),
		json.Unmarshal([]byte(nines(cli.Met, curvesSweep+"--json --dry-run")), &planned),
		json.Unmarshal([]byte(nines(cli.Failed, "year s.yaml --variant one --goal 99.9% --budget 100ms --json -o y", "axesLeftOut")), &year),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	name := func(k keys) string { return string(k["variant"]) + string(k["coordinates"]) }
	if !slices.EqualFunc(made.Points, planned.Points, func(a, b keys) bool { return name(a) == name(b) }) {
		t.Error("the points are not those of the dry run")
	}
	for _, key := range strings.Fields("format tool scenario scenarioHash seed goal availability badMinutes risks omitted met missed years flips ranges") {
		if year[key] == nil || made.Points[0][key] == nil {
			t.Errorf("%s is %s in a year, and %s in a point", key, year[key], made.Points[0][key])
		}
	}
	if junit := textOf(t, "j.xml"); !strings.Contains(junit, "<failure") || strings.Count(junit, "undecided: refused") != 2 {
		t.Error(junit)
	}
	page := textOf(t, "out/report.html")
	for part, want := range map[string]int{
		"The goal is 99.9%": 1, "worst of 2 configurations with this architecture": 2, `href="#variant-`: 4, `id="variant-`: 4,
		"No estimate: ": 1, "failure rates and load": 2, `class="verdict bad"`: 1, "<?xml": 0,
	} {
		if got := strings.Count(page, part); got != want {
			t.Errorf("the page has %q %d times, want %d", part, got, want)
		}
	}
	nines(cli.Met, "explain ./y", "axes of the study are ignored", "sweep --year")
	nines(cli.Met, "explain ./out --point 1", "misses its goal of 99.9%", "Times")
	nines(cli.Met, "explain ./out --point 5", "more than 10 years")
	nines(cli.Misused, "explain ./out --point 7", "6 configurations")
	nines(cli.Misused, "explain ./out --variant twp", "did you mean two")
	nines(cli.Met, "plot out --figure 1 --format pdf -o paper", ".pdf")
	nines(cli.Met, "plot out --title Lifetimes --name one=solo -o paper")
	if svg := textOf(t, "paper/nines.svg"); !strings.Contains(svg, "Lifetimes") || !strings.Contains(svg, "solo") {
		t.Error("the figure lacks the words of the flags")
	}
	nines(cli.Met, "plot out --title none --name reference=binomial --name goal=SLO -o bare")
	if svg := textOf(t, "bare/nines.svg"); strings.Contains(svg, ">none<") || !strings.Contains(svg, "binomial") || !strings.Contains(svg, ">SLO 99.9 %<") {
		t.Error("the figure has a title, or keeps the name of its reference or its goal")
	}
	if _, said := endsWith(t, cli.Met, systems.Builtin(), strings.Fields("plot out --name one=solo --name goal=SLO --name two=n=2 --name twp=2 -o odd")...); said != "nines: figure 1 (nines): nothing that is drawn is called \"twp\", so it is not renamed\n" {
		t.Errorf("of a name that is in no figure it says %q", said)
	}
	if text := nines(cli.Met, "explain ./out --variant two", "two"); strings.Contains(text, "dead") {
		t.Errorf("--variant shows another:\n%s", text)
	}
	nines(cli.Misused, "replay out", "scenario.yaml --year")
	nines(cli.Met, "compare out out", "No significant difference", "refused")
	nines(cli.Met, "compare out:faults.wear.life=exponential(10d) out:faults.wear.life=exponential(100d)", "(B) has fewer minutes of downtime")
	nines(cli.Met, "sweep s.yaml --set measure.to=1s -o runs", "use nines sweep --year")
	nines(cli.Misused, "compare runs out:one", "make both with sweep --year")
}

func TestCurvesRefuse(t *testing.T) {
	nines := inCurvesFolder(t)
	const calm = "--year --set faults.wear.until=30s "
	for flags, said := range map[string]string{
		"--goal 99%": "--goal needs --year", "--budget 1s": "--budget needs --year", "--year --replications 3": "--budget",
		calm: "no fault has a rate", calm + "--dry-run": "no fault has a rate", calm + "--shard 1/2": "no fault has a rate", calm + "--on slurm --shards 2 --dry-run": "no fault has a rate",
		"--year --set study.variants.one=~ --set study.variants.two=~": "more than 10 years",
	} {
		nines(cli.Misused, "sweep s.yaml -o out "+flags, said)
	}
	if left, _ := os.ReadDir("."); len(left) != 1 {
		t.Errorf("%v are left", left)
	}
}

// The budget buys too few trials of crashes that overlap, which cause most of the downtime.
func TestStrictCurvesNeedEstimates(t *testing.T) {
	tier.Middle(t)
	nines := inCurvesFolder(t)
	write(t, "s.yaml", `
systems: {db: {kind: raft, replicas: 9}}
load: {users: {calls: db, open: 300/s}}
faults: {wear: {crash: each(db), life: exponential(30d), repair: exponential(4h)}}
study: {axes: {faults.wear.life: [exponential(3d), exponential(10d)]}}
`)
	const sweep, first = "sweep s.yaml --year --budget 1s ", "2 of 2 configurations have no estimate."
	if out := nines(cli.Met, sweep+"-o lax", "The simulation limit", "Try --budget"); !strings.HasPrefix(out, first) {
		t.Errorf("the output does not begin with %q:\n%s", first, out)
	}
	nines(cli.Undecided, sweep+"-o lax --resume --strict --junit j.xml", first)
	if junit := textOf(t, "j.xml"); strings.Count(junit, "<skipped") != 2 || !strings.Contains(junit, "Try --budget") {
		t.Error(junit)
	}
	nines(cli.Met, sweep+"--shard 1/1 -o part")
	nines(cli.Undecided, "merge part --strict -o merged", first)

	write(t, "s.yaml", strings.Replace(curvesScenario, ", dead: {faults.wear.repair: 20y}", "", 1))
	nines(cli.Met, "sweep s.yaml --year --strict -o whole")
}

// The budget that a refusal names must be enough although the group gets only a share of it.
func TestCurvesNameTheWholeBudget(t *testing.T) {
	tier.Middle(t)
	nines := inCurvesFolder(t)
	const heavy = "sweep s.yaml --year --set load.users.open=30000/s --set systems.web.service=10us --set study.variants.two.systems.web.machines=1 --set study.variants.two.load.users.open=31000/s --budget "
	_, said := endsWith(t, cli.Misused, systems.Builtin(), strings.Fields(heavy+"1ms")...)
	needs := regexp.MustCompile(`one, .* needs --budget (\S+)\. `).FindStringSubmatch(said)
	if needs == nil {
		t.Fatal(said)
	}
	nines(cli.Met, heavy+needs[1]+" --shard 1/9 -o p")
	groups, _ := filepath.Glob("p/groups/*")
	if text := textOf(t, groups[0]); strings.Contains(text, "simulation limit is too low") || !strings.Contains(text, `"one"`) {
		t.Errorf("with --budget %s:\n%.1000s", needs[1], text)
	}
}

func newCurvesLab(t *testing.T) *lab {
	tier.Middle(t)
	t.Parallel()
	l := newLab(t, "--year", "--goal", "99.95%", "--budget", "100ms", "--rescue", "7m")
	l.write(l.sweep[1], strings.Replace(curvesScenario, "two: {systems.web.machines: 2}, ", "", 1))
	return l
}

func TestCurvesOnSlurm(t *testing.T) {
	l := newCurvesLab(t)
	demand := l.unsharded("out")
	l.mock("sbatch", mockSbatch)
	l.mock("squeue", "")
	on := []string{"--on", "slurm", "--shards", "4", "-o", "out", "--program", "nines", "--resume"}
	l.write("skip", "2\n")
	l.start(on...).ends(cli.Internal, "--year --goal 99.95% --budget 100ms --rescue 7m", "nothing to do")
	l.start(append(on, "--goal", "99%")...).ends(cli.Misused, "holds another sweep")
	l.write("skip", "")
	demand(l.start(on...).ends(cli.Failed))
	l.start(append(on, "--goal", "99%")...).ends(cli.Misused, "--goal 99% ")
}

func TestCurvesOnKubernetes(t *testing.T) { onKubernetes(t, newCurvesLab(t)) }
