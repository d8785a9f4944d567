package year_test

import (
	"math"
	"reflect"
	"slices"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/estimate"
	"nines/experiments/year"
	"nines/sim/tier"
)

// One request in a million takes the only core for ten minutes. The queue that it leaves is gone at once.
const longRequest = `
systems: {web: {kind: service, cores: 1, service: "mixture(0.999999: 1ms, 0.000001: 10m)", queue: 5}}
load: {users: {calls: web, open: 5/s, deadline: 2s}}
faults: {wear: {crash: web, mtbf: 365.25d, repair: 10m}}
measure: {to: 1m}`

// Nothing fails but the one machine, and a second fault makes it a little slower for a tenth of the year.
const sound = `
systems: {web: {kind: service, cores: 8, service: exponential(5ms)}}
load: {users: {calls: web, open: 5/s, deadline: 2s}}
faults:
  wear: {crash: web, mtbf: 365.25d, repair: 10m}
  noisy: {slow: web, factor: 2, mtbf: 10h, repair: 1h}
measure: {to: 1m}`

func withLeastWork(t *testing.T, s *experiments.Scenario, o year.Options) *year.Study {
	t.Helper()
	o.Seed, o.Work = 1, year.WorkMin
	study, err := year.New(s, o)
	if err == nil {
		err = study.Conclude(nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	return study
}

func TestASoakPrecedesMet(t *testing.T) {
	tier.Middle(t)
	study, err := year.New(scenario(t, sound), year.Options{Goal: 0.99, Seed: 1, Work: year.WorkMin})
	if err != nil {
		t.Fatal(err)
	}
	if r := study.Result(0.95); r.Met || r.BadMinutes.High > r.Budget || r.BadMinutes.High+r.Omitted.BadMinutes <= r.Budget {
		t.Errorf("before the soak, met is %t, with %+v and %v omitted", r.Met, r.BadMinutes, r.Omitted.BadMinutes)
	}
	if err := study.Refine(0); err != nil {
		t.Fatal(err)
	}
	r := study.Result(0.95)
	if !r.Met || r.Soak == nil || r.Soak.Seconds < 3600 || r.Soak.Work == 0 {
		t.Fatalf("after the soak, met is %t: %+v", r.Met, r.Soak)
	}
	for _, m := range r.Modes {
		// Only these two last long enough to exhaust the error budget.
		if want := m.Name == "noisy" || m.PerYear == 0 && !m.Meeting; m.Soaked > 0 != want {
			t.Errorf("%s is soaked for %v s", m.Name, m.Soaked)
		}
	}
}

func TestWhoPaysForASoak(t *testing.T) {
	tier.Middle(t)
	const asked = 20 * time.Hour
	for name, c := range map[string]struct {
		year.Options
		least float64 // seconds; 0: there is no soak
	}{
		"a missed goal":            {year.Options{Goal: 0.999999}, 0},
		"a missed goal, asked for": {year.Options{Goal: 0.999999, Soak: asked}, 0},
		"no goal":                  {year.Options{}, 0},
		"no goal, asked for":       {year.Options{Soak: asked}, asked.Seconds()},
		"a met goal, asked for":    {year.Options{Goal: 0.99, Soak: asked}, asked.Seconds()},
	} {
		got := withLeastWork(t, scenario(t, sound), c.Options).Result(0.95).Soak
		if got == nil != (c.least == 0) || got != nil && min(got.Seconds, got.LeastSeconds) < c.least {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

// The work is too little to meet so close a goal. Without a soak, the answer would be undecided with about
// 10 minutes, for a design that has 1,588.
func TestAnEstimateWithinTheGoalHasHadASoak(t *testing.T) {
	tier.Middle(t)
	r := withLeastWork(t, scenario(t, longRequest), year.Options{Goal: 1 - 12.0/year.Minutes}).Result(0.95)
	if r.Soak == nil || !r.Missed {
		t.Errorf("missed is %t after %+v, with %+v minutes and %v omitted", r.Missed, r.Soak, r.BadMinutes, r.Omitted.BadMinutes)
	}
}

// 158 such requests come in a year, and each fails all others for ten minutes. No soak of this budget would meet one.
func TestARareDrawCountsAtItsRate(t *testing.T) {
	tier.Middle(t)
	const want = 5*60*year.Minutes*1e-6*10 + 10
	r := withLeastWork(t, scenario(t, longRequest), year.Options{Goal: 0.999}).Result(0.95)
	if !r.Missed || math.Abs(r.BadMinutes.Value-want) > 0.03*want {
		t.Errorf("missed is %t, with %+v minutes, want %.0f", r.Missed, r.BadMinutes, want)
	}
	// With many cores, such a request is the only one to fail.
	if r := withLeastWork(t, scenario(t, longRequest, "systems.web.cores=16"), year.Options{Goal: 0.999}).Result(0.95); !r.Met || r.BadMinutes.Value > 11 {
		t.Errorf("with 16 cores, met is %t, with %+v minutes", r.Met, r.BadMinutes)
	}
}

// While both machines are down all requests fail, and after the first repair none. A soak of the one
// state must not speak for the other.
func TestASoakReplacesOnlyItsOwnState(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {web: {kind: service, machines: 2, check: 1s}}
load: {users: {calls: web, open: 5/s, deadline: 2s}}
faults:
  first: {crash: web.1, mtbf: 10d, repair: 5h}
  second: {crash: web.2, follows: first, wait: 1m, for: 10m}
measure: {to: 1m}`
	const want = 365.25 / 10 * 10
	r := withLeastWork(t, scenario(t, text), year.Options{Goal: 0.99}).Result(0.95)
	if !r.Met || r.Soak.Modes != 1 || math.Abs(r.BadMinutes.Value-want) > 0.05*want {
		t.Errorf("met is %t after %+v, with %+v minutes; want %.0f", r.Met, r.Soak, r.BadMinutes, want)
	}
}

func TestTheSoakDoesNotDependOnTheWorkers(t *testing.T) {
	tier.Middle(t)
	one := withLeastWork(t, scenario(t, longRequest), year.Options{Goal: 0.99, Workers: 1}).Result(0.95)
	three := withLeastWork(t, scenario(t, longRequest), year.Options{Goal: 0.99, Workers: 3}).Result(0.95)
	if one.Soak == nil || !reflect.DeepEqual(one, three) {
		t.Errorf("one worker gives\n%+v\nand three\n%+v", one, three)
	}
}

func TestThePointsOfACurveShareTheirSoaks(t *testing.T) {
	tier.Middle(t)
	var scenarios []*experiments.Scenario
	for _, life := range []string{"365d", "300d", "250d", "200d"} {
		scenarios = append(scenarios, scenario(t, sound, "faults.wear.mtbf="+life))
	}
	points, err := year.Sweep(scenarios, year.Options{Goal: 0.99, Seed: 1, Work: 4 * year.WorkMin}, false)
	if err != nil {
		t.Fatal(err)
	}
	var payers int
	for i, p := range points {
		r := p.Study.Result(0.95)
		if !r.Met || r.Soak == nil {
			t.Fatalf("at point %d, met is %t after %+v", i, r.Met, r.Soak)
		}
		payers += count(r.Soak.Work > 0)
	}
	if payers != 1 {
		t.Errorf("%d points have made soaks", payers)
	}
}

// A mode's downtime follows from the ledgers of its trials, and each of these is the sum of its charges.
func TestALedgerAddsUp(t *testing.T) {
	tier.Middle(t)
	audits := withLeastWork(t, scenario(t, sound), year.Options{Goal: 0.99}).Audit(func(mode string) bool { return mode == "wear" })
	if len(audits) != 1 || len(audits[0].Trials) < estimate.Enough {
		t.Fatalf("%+v", audits)
	}
	a, all := audits[0], 0.0
	for _, trial := range a.Trials {
		var downtime, covered float64
		for _, e := range trial.Entries {
			downtime, covered = downtime+e.Downtime, covered+e.For
		}
		endsWithRepair := slices.ContainsFunc(trial.Entries, func(e estimate.Entry) bool { return math.Abs(e.At+e.For-trial.Seconds) < 1e-3 })
		if math.Abs(downtime-trial.Downtime) > 1e-4 || covered < trial.Seconds || !endsWithRepair {
			t.Errorf("the charges have %v s of downtime in %v s: %+v", downtime, covered, trial)
		}
		all += downtime
	}
	if want := a.PerYear * all / float64(len(a.Trials)) / 60; math.Abs(a.Minutes-want) > 1e-4 {
		t.Errorf("the mode has %v minutes, and its trials give %v", a.Minutes, want)
	}
}
