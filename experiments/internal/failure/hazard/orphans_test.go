package hazard

import (
	"math"
	"slices"
	"testing"
	"time"

	"nines/experiments/decode"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/dist"

	"gonum.org/v1/gonum/stat/distuv"
)

// pooled returns a scenario in which six machines in three sites have ten connections each, and 40 are free.
func pooled(t *testing.T, settings ...string) (Rates, room) {
	t.Helper()
	const text = `
sites: {a: 1, b: 1, c: 1}
systems:
  nodes: {kind: node-pool, machines: 6}
  db: {kind: primary, replicas: 3, connections: {max: 100, keepalive: 1h}}
  other: {kind: service, machines: 6}
  web: {kind: service, machines: 6, pools: {db: 10}, calls: [db]}
load: {users: {calls: web, open: 50/s}}
faults: {f: {crash: a, life: exponential(10h), repair: 1s}}
measure: {to: 1m}`
	file, err := decode.File("one.yaml", []byte(text), settings, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	r, calm := Rates{Scenario: file.Variants[0]}, *file.Variants[0]
	calm.Faults = nil
	w := calm.Start(sim.Options{})
	defer w.Engine.Close()
	if err := w.Engine.Run(sim.Start.Add(time.Second)); err != nil {
		t.Fatal(err)
	}
	for i := range r.Scenario.Faults {
		if f := &r.Scenario.Faults[i]; f.Follows == "" {
			r.Risks = append(r.Risks, modes.NewRisk(f, w.Turns(f)))
		}
	}
	return r, roomsIn(w, r.Scenario.Faults)[0]
}

func TestOrphansOfAnIncident(t *testing.T) {
	const pods = "systems.web.deploy={}"
	for _, c := range []struct {
		target   string
		settings []string
		want     int64
	}{
		{"db.leader", nil, 0},
		{"other", nil, 0},
		{"a", nil, 20},
		{"web.a+b", nil, 40},
		{"web.a1", nil, 10},
		{"all", nil, 60},
		{"random(3)", nil, 30},
		{"each(all)", nil, 10},
		{"each(all)", []string{"faults.f.together=1%"}, 20},
		{"rolling(web)", []string{"faults.f={life: ~, repair: ~, every: 1d, for: 1s, stagger: 1m}"}, 60},
		{"db", []string{"faults.g={crash: b, follows: f, for: 1s}"}, 20},
		{"other.a", []string{"systems.web.on=other"}, 20},
		{"db.leader", []string{"systems.web={on: db, machines: 3}"}, 30}, // a former leader may still think that it leads
		{"each(other)", []string{"systems.web.on=other", "systems.other.calls={db: {pool: 3}}"}, 13},
		{"a", []string{pods}, 60}, // earlier faults may have driven all pods there
		{"each(web)", []string{pods}, 10},
		{"each(nodes)", []string{pods, "systems.web.on=nodes"}, 60},
		{"each(nodes)", []string{"systems.web.deploy={anti-affinity: node}", "systems.web.on=nodes"}, 10},
		{"other.a1", []string{pods, "systems.web.on=nodes", "systems.other={on: nodes, deploy: {}}"}, 60},
	} {
		s, room := pooled(t, slices.Concat(c.settings, []string{"faults.f.crash=" + c.target})...)
		if got, _ := s.orphansOfIncident(room, s.Risks[0]); largest(got) != c.want {
			t.Errorf("%s with %q leaves %d, want at most %d", c.target, c.settings, got, c.want)
		}
	}
}

func TestChanceOfOrphans(t *testing.T) {
	moreThan := func(strikes, mean float64) float64 { return distuv.Poisson{Lambda: mean}.Survival(strikes) }
	const daily = "faults.f={crash: web, life: ~, repair: ~, at: 1h, every: 1d, for: 1s}"
	for _, c := range []struct {
		settings     []string
		exact, slack float64
	}{
		{nil, moreThan(2, 0.1), 1.05},
		{[]string{"faults.f.crash=each(all)"}, moreThan(4, 0.6), 1.3},
		{[]string{"faults.f.crash=web"}, moreThan(1, 0.1), 1.05}, // the first is left to trials
		{[]string{"faults.f.life=uniform(31m, 40m)"}, 0, 1},
		{[]string{daily}, 0, 1},
		{[]string{daily, "faults.g={crash: a, at: 80m, every: 1d, for: 1s}"}, 40.0 / 1440, 3.01},
	} {
		s, room := pooled(t, c.settings...)
		if got := s.chanceOfOrphans(room); got < c.exact || got > c.slack*c.exact {
			t.Errorf("%q: %g, want %g or up to %g times that", c.settings, got, c.exact, c.slack)
		}
	}
}

// The bound holds for regular strikes and for bursts, of which a Poisson count has far too few.
func TestStrikesWithinAgainstDraws(t *testing.T) {
	const window, windows = 3600.0, 100_000
	for _, gaps := range []dist.Distribution{
		dist.Constant(25 * time.Minute), dist.Uniform(10*time.Minute, time.Hour), dist.Exponential(time.Hour), dist.Weibull(0.4, 3*time.Hour),
	} {
		draws, counts := sim.NewKey(1, 0, "strikes", 0).At(0, 0), make([]int, windows)
		for at := 0.0; at < window*windows; at += dist.Draw(gaps, &draws) / 1e9 {
			counts[int(at/window)]++
		}
		slices.Sort(counts)
		for k, bound := range strikesWithin(window, gaps, modes.Year/(gaps.Mean()/1e9)) {
			fewer, _ := slices.BinarySearch(counts, k)
			if seen := float64(windows - fewer); seen-4*math.Sqrt(seen) > bound*windows {
				t.Errorf("%v: %.0f windows have %d strikes or more, and the bound is %.0f", gaps, seen, k, bound*windows)
			}
		}
	}
}
