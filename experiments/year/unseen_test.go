package year_test

import (
	"errors"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/tier"
)

const (
	cached = `
links: {default: 1ms}
systems: {c: {kind: cache, ttl: 10s, stale-if-error: 1h, calls: {db: {timeout: 200ms}}}, db: {kind: service}}
load: {users: {calls: c, open: 10/s, users: 5, reads: 100%, keys: uniform(2)}}
faults: {out: {crash: db, life: exponential(90d), repair: 4h}}
measure: {to: 1m}`
	hinted = `
sites: {data: 1, front: 1}
systems: {db: {kind: quorum, replicas: {data: 1}, coordinators: {front: 1}, write: any}}
load: {users: {calls: db, open: 2/s, users: 5, reads: 0%}}
faults: {out: {crash: data, life: exponential(60d), repair: 8h}}
measure: {to: 1m}`
	queued = `
links: {default: 1ms}
systems:
  jobs: {kind: queue, prefetch: 100, deliveries: 1000, calls: {worker: {}}}
  worker: {kind: service, calls: {db: {}}}
  db: {kind: service, service: 50ms}
load:
  users: {calls: db, open: 5/s, users: 5}
  orders: {calls: jobs, open: 1/s, users: 5}
faults: {out: {kill: worker, life: exponential(10d), repair: 2h}}
measure: {to: 1m}`
	regions = `
sites: {eu: 0, us: 0, ap: 0}
links: {matrix: cloud-regions}
systems:
  web: {kind: service, machines: {eu: 1}, cores: 100, service: exponential(100ms), calls: {db: {}}}
  db: {kind: etcd, replicas: 3}
load: {users: {at: eu, calls: web, open: 20/s, users: 5}}
faults: {wear: {crash: each(db), life: exponential(90d), repair: 1m}}
measure: {to: 1m}`
)

// In each case the first seconds of a new world give a wrong answer.
var deceptive = []struct {
	name, text string
	settings   []string
	want       float64 // bad minutes
	within     float64 // how well that is known
}{
	// 4.051 outages, each bad after its first hour.
	{"stale values expire", cached, nil, 729, 0.02},
	{"hints stop after the default window", hinted, nil, 6.054 * 300, 0.02},
	{"one repair in a hundred takes a day", cached, []string{`faults.out={life: exponential(60d), repair: "mixture(0.99: exponential(10m), 0.01: 24h)"}`}, 84, 0.02},
	// The checks need up to 4 s, and remove the machine after 3.5 s on average. A third of the requests fail until then.
	{"checks take longer than a window", single, []string{"systems.web={machines: 3, check: 1s}", "load.users={open: 600/s, users: 100}"}, 36.52 * 3.5 / 3 / 60, 0.15},
	// For 2 minutes a day, 20 of 40 requests a second are rejected.
	{"a daily surge", single, []string{"systems.web={service: 50ms, queue: 5}", "faults.wear={life: exponential(1y), repair: 1s}",
		"load.users={open: 10/s, arrivals: constant, surge: {at: 1h, for: 2m, times: 4, every: 1d}}"}, 365.25 * 2395 / 60 / 10.04, 0.02},
	{"two caches in a row, long", cached, []string{"systems.edge={kind: cache, ttl: 10s, stale-if-error: 30m, calls: {c: {timeout: 400ms}}}", "load.users.calls=edge"}, 4.051 * 150, 0.02},
	{"the level is that of the load, long", hinted, []string{"systems.db.write=one", "load.users.write-level=any", "faults.out.repair=exponential(4h)"}, 6.07 * 240 * 0.4724, 0.02},
	// A key is asked for every 200 s, so few have not been within half an hour.
	{"a cache fills slowly, long", cached, []string{"systems.c={ttl: 1m, stale-if-error: 30m}", "load.users={open: 5/s, keys: uniform(1000)}", "faults.out={life: exponential(7d), repair: 5m}"}, 0.06, 0.5},
	// Each outage leaves 7,200 jobs, which take the database from the users for nine minutes.
	{"a backlog crowds users out, long", queued, nil, 260, 0.1},
	{"a backlog shares nothing with users, long", queued, []string{"systems.other={kind: service, service: 50ms}", "load.users.calls=other"}, 0, 0},
	// With the leader in eu, us and ap, exp(-(1000 - 89, 174, 327)/100) of the requests are late.
	{"the leader moves away, long", regions, nil, 270, 0.1},
	{"the leader leaves a bad place for good, long", single, []string{"sites={A: 1, B: 2}", "systems.web={kind: primary, service: ~, heartbeat: 5s}",
		"faults.wear={crash: A, life: exponential(10d), repair: 10m}"}, 0, 0},
	// Half the time to live for each outage, and 8 minutes in which two overlap.
	{"names are remembered for an hour, long", single, []string{"systems.web={kind: primary, service: ~, replicas: 3, heartbeat: 1s, route: {kind: dns, ttl: 1h}}",
		"load.users.users=50", "faults.wear={crash: web.leader, life: ~, repair: ~, every: exponential(30d), for: 4h}"}, 12.175*30.1 + 8, 0.02},
	{"overloaded without any fault", single, []string{"systems.web.service=100ms", "load.users={open: 10.5/s, deadline: 5s}"}, year.Minutes, 0.02},
	// A pause of 20 minutes leaves requests for another 20.
	{"a paused machine catches up, long", single, []string{"systems.web.service=100ms", "faults.wear=~", "faults.out={pause: web, life: exponential(30d), repair: 20m}"}, 12.17 * 40, 0.02},
	// Half a day has 30 requests a second, of which one machine serves 20. The other half has 3.
	{"one machine is too little at the peak, long", single, []string{"systems.web={machines: 2, service: 50ms, queue: 5, check: {interval: 1s, probe: connect}}",
		"load.users={open: 3/s, arrivals: constant, surge: {at: 0s, for: 12h, times: 10, every: 1d}}"}, 24.35*60*0.5*10/16.5 + 1.6, 0.03},
	// The machine is down for one hour in 720, whatever the load does.
	{"a surge at the trough of a daily curve", single, []string{
		`load.users={open: {peak: 5/s, trough: 0.2/s, peak-at: "14:00"}, surge: {at: 0s, for: 4h, times: 10, every: 1d}}`}, year.Minutes / 720, 0.02},
	{"a lull in a daily curve", single, []string{
		"load.users={open: {peak: 5/s, trough: 1/s}, surge: {at: 0s, for: 12h, times: 0.2, every: 1d}}"}, year.Minutes / 720, 0.02},
	{"two surges that never meet", single, []string{
		"load.users.surge=[{at: 0s, for: 6h, times: 5, every: 1d}, {at: 12h, for: 6h, times: 5, every: 1d}]"}, year.Minutes / 720, 0.02},
}

func TestWhatTheFirstSecondsHide(t *testing.T) {
	tier.Middle(t)
	for _, c := range deceptive {
		t.Run(c.name, func(t *testing.T) {
			budget := int64(year.WorkMin)
			if strings.HasSuffix(c.name, "long") {
				long(t)
				budget = 3 * year.WorkPerSecond
			}
			t.Parallel()
			// One interval in twenty misses, so after a miss two more seeds must hold the value.
			holds := func(seed uint64) bool {
				r := within(t, scenario(t, c.text, c.settings...), seed, budget)
				bad, missed := r.BadMinutes, c.want > r.Budget
				if t.Logf("%+v, want %.4g; %s", bad, c.want, r.Advice); r.Missed != missed || r.Met && missed || r.Work > budget*3/2 {
					t.Errorf("met: %t, missed: %t, work: %d", r.Met, r.Missed, r.Work)
				}
				return bad.Low <= c.want*(1+c.within) && bad.High >= c.want*(1-c.within) && math.Abs(bad.Value-c.want) <= 0.25*c.want+0.1
			}
			if !holds(1) && (!holds(2) || !holds(3)) {
				t.Error("the intervals do not hold the right value, or are far from it")
			}
		})
	}
}

// within returns what a budget shows of the goal 99.99%.
func within(t *testing.T, s *experiments.Scenario, seed uint64, budget int64) *year.Result {
	study, err := year.New(s, year.Options{Goal: 0.9999, Seed: seed, Work: budget})
	if err == nil {
		err = study.Refine(budget)
	}
	if err != nil {
		t.Fatal(err)
	}
	return study.Result(0.95)
}

// A machine that serves 20 requests a second is too little only in the busy hours.
func TestEpisodesMeetEveryHour(t *testing.T) {
	long(t)
	s := scenario(t, single, "systems.web={machines: 2, service: 50ms, queue: 5, check: {interval: 1s, probe: connect}}", "load.users={open: {peak: 30/s, trough: 2/s}, arrivals: constant}")
	var offered, rejected float64
	for _, level := range s.Loads[0].Open.Curve.Levels {
		offered, rejected = offered+30*level.Share, rejected+max(0, 30*level.Share-20)
	}
	want, bad := 24.35*60*rejected/offered+1.6, studied(t, s, 1, 3*year.WorkPerSecond).Result(0.95).BadMinutes
	if t.Log(want, bad); bad.Low > 1.02*want || bad.High < 0.98*want || bad.High > 1.5*want {
		t.Fail()
	}
	// The soaks must meet every hour too, and half the usual work tells the truth from a goal 11% above it.
	for seed := range uint64(3) {
		study, err := year.New(s, year.Options{Goal: 0.9995, Seed: seed + 1, Work: 15 * year.WorkPerSecond})
		if err == nil {
			err = study.Conclude(nil)
		}
		if err != nil {
			t.Fatal(err)
		}
		if r := study.Result(0.95); !r.Met || r.BadMinutes.Low > want || r.BadMinutes.High < want {
			t.Errorf("seed %d: %+v, want %.0f; met: %t", seed+1, r.BadMinutes, want, r.Met)
		}
	}
}

// The twentieth delivery of a message fails after ten minutes.
func TestLossesThatComeLate(t *testing.T) {
	tier.Middle(t)
	for repair, want := range map[string]float64{"1h": 12.16, "5m": 0} {
		s := scenario(t, single, "systems.jobs={kind: queue, dead-letters: false, calls: {web: {}}}", "load.users.calls=jobs", "faults.wear={life: exponential(30d), repair: "+repair+"}")
		study, err := year.New(s, year.Options{Work: year.WorkPerSecond})
		if err != nil {
			t.Fatal(err)
		}
		if got := study.Result(0.95).Losses; math.Abs(got-want) > 0.05 {
			t.Errorf("repairs of %s lose messages %v times a year, want %v", repair, got, want)
		}
	}
}

// Heartbeats make a wait of 100 days too costly. Nothing fails in the days that can be simulated.
func TestWhatCannotBeAwaitedIsUnknown(t *testing.T) {
	tier.Middle(t)
	s := scenario(t, hinted, "systems.db={hint-window: 100d, tombstone-grace: 300d}", "faults.out={life: exponential(10y), repair: 200d}")
	study, err := year.New(s, year.Options{Goal: 0.999, Work: year.WorkPerSecond / 2})
	if err == nil {
		err = study.Refine(year.WorkPerSecond / 2)
	}
	if err != nil {
		t.Fatal(err)
	}
	const want = 100 * 1440 / 10.55
	if r := study.Result(0.95); r.Met || r.Missed || r.BadMinutes.High < 0.98*want || r.Unknown.What != `pending expirations in "db"` || r.Advice == "" {
		t.Errorf("%+v", r)
	}
}

// silent hides the outlook of a system.
type silent struct{ experiments.Options }

func (s silent) Build(w *experiments.World, name string) experiments.Instance {
	return struct{ experiments.Instance }{s.Options.Build(w, name)}
}

func TestAKindWithoutAnOutlook(t *testing.T) {
	for watch, met := range map[time.Duration]bool{0: false, time.Minute: true} {
		s := scenario(t, single, "systems.idle={kind: service}", "faults.wear={crash: idle, repair: 30h}")
		s.Systems[0].Options = silent{s.Systems[0].Options}
		study, err := year.New(s, year.Options{Goal: 0.999, Watch: watch, Work: year.WorkPerSecond})
		if err == nil {
			err = study.Refine(0) // only the soak
		}
		if err != nil {
			t.Fatal(err)
		}
		r := study.Result(0.95)
		if r.Met != met || r.Missed || !slices.ContainsFunc(r.Remarks, func(remark string) bool { return strings.Contains(remark, `"web" (kind service)`) }) {
			t.Errorf("with a watch of %v: %+v", watch, r)
		}
		if said := strings.Join(r.Remarks, " "); strings.Contains(said, "set --watch") != (watch == 0) {
			t.Errorf("with a watch of %v it advises: %s", watch, said)
		}
	}
}

func TestEveryShippedKindHasAnOutlook(t *testing.T) {
	registry := systems.Builtin()
	left := slices.Clone(registry.Systems)
	for n := range uint64(len(designs)) {
		_, text := randomScenario(n, designs)
		s := scenariotest.Decode(t, registry, text+"measure: {to: 1m}").Variants[0]
		w := s.Build(sim.Options{})
		if err := w.Engine.Run(sim.Time(time.Second)); err != nil {
			t.Fatal(err)
		}
		for i, o := range w.Outlooks(0)[:len(s.Systems)] {
			if o.Until != sim.Never {
				left = slices.DeleteFunc(left, func(k *experiments.System) bool { return k.Kind == s.Systems[i].Kind.Kind })
			}
		}
		w.Engine.Close()
	}
	for _, kind := range left {
		t.Errorf("the kind %s has no outlook: implement experiments.Settling", kind.Kind)
	}
}

func TestTooSmallABudgetIsRefusedAtOnce(t *testing.T) {
	tier.Middle(t)
	s := scenario(t, single, "load.users.open=15000/s", "systems.web.service=~")
	var work atomic.Int64
	_, err := year.New(s, year.Options{Work: year.WorkMin, Progress: work.Store})
	short, ok := errors.AsType[*year.Shortfall](err)
	if _, refused := errors.AsType[year.Refusal](err); !ok || !refused || work.Load() > 100_000 {
		t.Fatalf("%v, after %d of work", err, work.Load())
	}
	study, err := year.New(s, year.Options{Work: short.Needs})
	if err == nil {
		err = study.Refine(short.Needs)
	}
	if err != nil || study.Work() > short.Needs*3/2 {
		t.Errorf("%v, with the budget of %d that it has asked for", err, short.Needs)
	}
}

func TestAnInterruptedBeginningKnowsSomething(t *testing.T) {
	var work atomic.Int64
	study, err := year.New(scenario(t, single), year.Options{Goal: 0.9, Workers: 1, Progress: work.Store, Interrupted: func() bool { return work.Load() > 5000 }})
	if !errors.Is(err, sim.ErrInterrupted) || study == nil {
		t.Fatal(study, err)
	}
	if r := study.Result(0.95); r.Episodes == 0 || r.BadMinutes.Low > 730.5 || r.BadMinutes.High < 730.5 {
		t.Errorf("%+v", r)
	}
}
