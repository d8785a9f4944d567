package year_test

import (
	"fmt"
	"math"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/stats"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/tier"

	"gonum.org/v1/gonum/stat/distuv"
)

func pointsOf(t *testing.T, text string, settings ...string) []experiments.Point {
	t.Helper()
	return scenariotest.Decode(t, systems.Builtin(), text, settings...).Points
}

func swept(t *testing.T, points []experiments.Point, o year.Options) []*year.Result {
	t.Helper()
	results := make([]*year.Result, len(points))
	for _, g := range year.Groups(points) {
		var scenarios []*experiments.Scenario
		for _, i := range g.Points {
			scenarios = append(scenarios, points[i].Scenario)
		}
		own := o
		own.Work = int64(g.Share * float64(o.Work))
		all, err := year.Sweep(scenarios, own, false)
		if err != nil {
			t.Fatal(err)
		}
		for n, p := range all {
			if p.Refused != nil {
				t.Fatal(p.Refused)
			}
			results[g.Points[n]] = p.Study.Result(0.95)
		}
	}
	return results
}

func TestOnlyRatesAndRepairsLeavePointsInOneGroup(t *testing.T) {
	for axis, want := range map[string]int{
		"faults.wear.life: [exponential(3d), 9d]":   1,
		"faults.wear.repair: [exponential(1h), 2h]": 1,
		"faults.wear.together: [0%, 5%]":            1,
		"faults.limp.every: [1d, exponential(2d)]":  1,
		"faults.limp.for: [0s, 1m, 2m]":             2,
		"faults.limp.factor: [2, 3]":                2,
		"faults.limp.slow: [web.1, web.2]":          2,
		"systems.web.machines: [2, 3]":              2,
		"load.users.open: [1/s, 2/s]":               2,
	} {
		points := pointsOf(t, single, "systems.web.machines=2", "faults.limp={slow: web, factor: 2, every: 1d, for: 1m}", "study.axes={"+axis+"}")
		if got := year.Groups(points); len(got) != want {
			t.Errorf("%s: %v, want %d groups", axis, got, want)
		}
	}
}

const replicas = `
systems: {db: {kind: raft, replicas: 3}}
load: {users: {calls: db, open: 20/s, keys: uniform(100)}}
faults: {wear: {crash: each(db), life: exponential(30d), repair: exponential(4h)}}
measure: {to: 60s}
study:
  variants: {one: {systems.db.replicas: 1}, three: {}, five: {systems.db.replicas: 5}}
  axes: {faults.wear.life: [exponential(3d), exponential(10d), exponential(30d), exponential(100d), exponential(1y)]}
`

// againstBinomial holds each point against the minutes without a majority, to which a crash may
// add a second. It returns how many intervals reach that range.
func againstBinomial(t *testing.T, points []experiments.Point, results []*year.Result) (overlap int) {
	t.Helper()
	for i, p := range points {
		f, n := p.Scenario.Faults[0], float64(p.Scenario.Systems[0].Options.Places().At(""))
		cycle := f.Life.Mean() + f.Mend.Mean()
		exact, crashes := year.Minutes*distuv.Binomial{N: n, P: f.Mend.Mean() / cycle}.Survival(n/2), n*year.Minutes*60e9/cycle
		bad := results[i].BadMinutes
		t.Logf("%v: %.4g, exact %.4g", p, bad, exact)
		if bad.Low <= 0 || exact > 20 && (bad.Low < 0.85*bad.Value || bad.High > 1.15*bad.Value) {
			t.Errorf("%v: %v is too wide", p, bad)
		}
		overlap += count(bad.High >= 0.97*exact && bad.Low <= 1.03*exact+crashes/60)
	}
	return overlap
}

func TestCurvesOfReplicas(t *testing.T) {
	long(t)
	points, overlap := pointsOf(t, replicas), 0
	for seed := range uint64(5) {
		overlap += againstBinomial(t, points, swept(t, points, year.Options{Seed: seed + 1, Goal: 0.9999 * float64(seed%2), Work: 30 * year.WorkPerSecond}))
	}
	if t.Log(overlap, "overlap"); 10*overlap < 9*5*len(points) {
		t.Fail()
	}
}

func TestManyPointsCostLittleMoreThanOne(t *testing.T) {
	tier.Middle(t)
	text, _, _ := strings.Cut(replicas, "study:")
	var works []int64
	for _, axes := range []string{
		"faults.wear.life: [exponential(5d)]",
		`faults.wear.life: [exponential(5d), exponential(7d), "weibull(2, 20d)", exponential(1y)], faults.wear.repair: [exponential(4h), exponential(6h), exponential(8h)]`,
	} {
		points := pointsOf(t, text, "systems.db={kind: register, replicas: 5}", "load.users={open: 5/s, users: 5}", "study.axes={"+axes+"}")
		results := swept(t, points, year.Options{Seed: 1, Work: 4 * year.WorkPerSecond})
		if overlap := againstBinomial(t, points, results); overlap < len(points) {
			t.Errorf("%d of %d intervals overlap", overlap, len(points))
		}
		works = append(works, results[0].Work)
	}
	if works[1] > 4*works[0] {
		t.Errorf("one point takes %d of work, and twelve take %d", works[0], works[1])
	}
}

func TestWorkersChangeNoSweep(t *testing.T) {
	points := pointsOf(t, single, "systems.web.machines=2", "study.axes={faults.wear.life: [exponential(1d), exponential(9d)], faults.wear.repair: [exponential(2m), exponential(1h)]}")
	one, many := swept(t, points, year.Options{Goal: 0.999, Work: year.WorkMin, Workers: 1}), swept(t, points, year.Options{Goal: 0.999, Work: year.WorkMin, Workers: 5})
	if !reflect.DeepEqual(one, many) {
		t.Error("the results differ")
	}
}

// Each random scenario gets real rates and an axis. Its points are estimated together, and each
// alone with another seed.
func TestSharedEpisodesAgreeWithSeparateStudies(t *testing.T) {
	tier.Middle(t)
	numbers := []uint64{2}
	if scenariotest.Long() {
		numbers = upTo(30)
	}
	axes := []string{
		`faults.out.life: [exponential(1d), "<exponential(10d)|weibull(2, 10d)|weibull(0.7, 10d)>", exponential(90d)]`,
		`faults.out.repair: [exponential(2m), exponential(20m), "<exponential(3h)|lognormal(2h, 0.7)>"]`,
		`faults.out.repair: [<2h|30s>, 4m, 25m]`,
	}
	var overlap int
	var ratios []float64
	for _, n := range numbers {
		kind, text := randomScenario(n, append(designs[:24:24], deferring...))
		c := &chooser{sim.NewKey(n, 0, "axis", 0).At(0, 0)}
		axis := c.fill(c.of(axes...))
		text = regexp.MustCompile(`life: "[^"]*"`).ReplaceAllString(text, "life: exponential(5d)")
		points := pointsOf(t, text+"measure: {to: 1m}\nstudy: {axes: {"+axis+"}}")
		o := year.Options{Seed: n, Loads: []string{"users"}, Work: 2 * year.WorkPerSecond}
		shared := swept(t, points, o)
		for i, p := range points {
			o.Seed, o.Work = n+1000*uint64(i+1), year.WorkPerSecond
			alone, err := year.New(p.Scenario, o)
			if err == nil {
				err = alone.Refine(o.Work)
			}
			if err != nil {
				t.Fatal(err, text)
			}
			a, b := shared[i].Judged().BadMinutes, alone.Result(0.95).Judged().BadMinutes
			overlaps := a.Low <= b.High && b.Low <= a.High
			overlap, ratios = overlap+count(overlaps), append(ratios, math.Log(a.Value/b.Value))
			t.Logf("%d-%s, %v: shared %.4g, alone %.4g, overlap %t", n, kind, p, a, b, overlaps)
		}
	}
	bias := stats.Mean(ratios, 0.95)
	summary := fmt.Sprintf("%d of %d overlap; shared / alone is %.3f [%.3f, %.3f]", overlap, len(ratios), math.Exp(bias.Value), math.Exp(bias.Low), math.Exp(bias.High))
	if t.Log(summary); 100*overlap < 95*len(ratios) || len(numbers) > 1 && !(math.Exp(bias.Low) > 0.95 && math.Exp(bias.High) < 1.05) {
		t.Fail()
	}
}

// The follower never overlaps its cause, and the first round does not reach its row at every point.
func TestAFollowerCountsWithoutEpisodes(t *testing.T) {
	tier.Middle(t)
	points := pointsOf(t, `
systems: {web: {kind: service, calls: {db: {}}}, db: {kind: service}}
load: {users: {calls: web, open: 5/s, deadline: 1s}}
faults:
  rel: {kill: web, every: 7d, for: 5m}
  wear: {crash: db, life: exponential(100d), repair: 10m}
  oops: {crash: web, follows: wear, wait: 30m, chance: 10%, for: 1h}
measure: {to: 1m}
study:
  axes: {faults.rel.for: [0s, 1m, 20m], faults.rel.every: [1d, 30d], faults.oops.chance: [0%, 10%, 100%]}
reference: [{measure: yield(users), formula: "(1 - faults.rel.for / faults.rel.every) * (1 - (10m + faults.oops.chance * 1h) / 100d)", source: arithmetic, tolerance: 1%}]
`)
	for i, r := range swept(t, points, year.Options{Goal: 0.9999, Seed: 1, Work: year.WorkPerSecond}) {
		if want := year.Minutes * (1 - points[i].Scenario.References[0].Expected); r.BadMinutes.High < 0.99*want {
			t.Errorf("%v: %v, want %v", points[i].Coordinates, r.BadMinutes, want)
		}
	}
}
