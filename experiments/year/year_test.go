package year_test

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/param"
	"nines/experiments/scenariotest"
	"nines/experiments/stats"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/tier"
)

func Example() {
	file, _ := decode.File("one.yaml", []byte(single), nil, systems.Builtin())
	study, _ := year.New(file.Variants[0], year.Options{Goal: 0.9995})
	r := study.Result(0.95)
	fmt.Printf("%.2f%%, missed: %t", 100*r.Availability.Value, r.Missed)
	// Output: 99.86%, missed: true
}

const single = `
systems: {web: {kind: service, service: 1ms}}
load: {users: {calls: web, open: 5/s, users: 5}}
faults: {wear: {crash: each(web), life: exponential(719h), repair: exponential(1h)}}
measure: {to: 1m}
`

// ideal is a group that serves if a majority is up and has a leader. The crash of the leader
// and the return of a majority cost an election. So it is a Markov chain.
type ideal struct {
	experiments.Placement
	election dist.Distribution
}

func (o *ideal) Params() []param.Param {
	return []param.Param{
		{Name: "replicas", Value: param.Places(&o.Replicas), Doc: "fail"},
		{Name: "front", Value: param.Places(&o.Coordinators), Doc: "answers"},
		{Name: "election", Value: param.Times(&o.election), Doc: "takes so long"},
	}
}

// Outlook waits for an election. Only the kind's own timer knows when that ends.
func (g group) Outlook(sim.Time) experiments.Outlook {
	if *g.elected == sim.Never {
		return experiments.Outlook{}
	}
	return experiments.Outlook{Until: *g.elected}
}

type group struct {
	experiments.Servers
	elected *sim.Time
}

type front func() bool

func (front) Start(*nodes.Env) {}

func (serves front) Receive(env *nodes.Env, _ nodes.ID, _ nodes.Message) {
	if serves() {
		env.Reply(ask.Answer{Outcome: ask.OK})
	}
}

func (o *ideal) Build(w *experiments.World, name string) experiments.Instance {
	e, elected, elections := w.Engine, sim.Start, uint64(0)
	spec := nodes.Spec{Boot: func() nodes.Protocol { return front(func() bool { return e.Now() >= elected }) }}
	replicas := w.AddMachines(name, o.Replicas, spec)
	up := slices.Clone(replicas) // the first one leads
	w.Cluster.Watch(func(i nodes.Incident) {
		place := slices.Index(up, i.Node.ID())
		if i.What == nodes.Crashed && place >= 0 {
			up = slices.Delete(up, place, place+1)
		} else if i.What == nodes.Started && place < 0 && i.At > 0 {
			up = append(up, i.Node.ID())
		}
		if 2*len(up) <= len(replicas) {
			elected = sim.Never
		} else if elected == sim.Never || place == 0 && i.What == nodes.Crashed {
			elections++
			elected = e.Now().Add(experiments.Draw(o.election, e.Key("election", 0), 0, elections))
		}
	})
	asked := w.AddMachines(name, o.Coordinators, spec)
	return group{experiments.Servers{World: w, All: slices.Concat(replicas, asked), Asked: asked, Codec: ask.Plain{}}, &elected}
}

const majority = `
sites: {A: 0, C: 0}
systems: {group: {kind: ideal, replicas: {A: 3}, front: {C: 1}, election: exponential(15s)}}
load: {users: {calls: group, open: 2/s, users: 5}}
faults: {wear: {crash: each(A), life: exponential(720h), repair: exponential(1h)}}
measure: {to: 1m}
`

const metastable = `
links: {default: 0s}
systems: {server: {kind: service, service: 10ms}}
load: {users: {calls: server, open: 38/s, arrivals: constant, timeout: 3s, retry: {times: 4, backoff: none}, deadline: 20s}}
faults:
  trigger: {slow: server, factor: 5, every: 7d, repair: exponential(3s)}
  restart: {crash: server, follows: trigger, wait: 30m, for: 5s, if: failing}
measure: {to: 1m}
`

func scenario(t *testing.T, text string, settings ...string) *experiments.Scenario {
	t.Helper()
	registry := systems.Builtin()
	registry.Systems = append(registry.Systems, &experiments.System{Kind: "ideal", New: func() experiments.Options { return new(ideal) }})
	s := scenariotest.Decode(t, registry, text, settings...).Variants[0]
	s.Traced = false
	return s
}

func studied(t *testing.T, s *experiments.Scenario, seed uint64, work int64) *year.Study {
	t.Helper()
	study, err := year.New(s, year.Options{Goal: 0.9995, Seed: seed})
	if err == nil {
		err = study.Refine(work)
	}
	if err != nil {
		t.Fatal(err)
	}
	return study
}

func long(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("takes minutes: NINES_LONG=1")
	}
}

func TestExactAnswers(t *testing.T) {
	for _, c := range []struct {
		name, text string
		settings   []string
		work       int64
		want       float64 // bad minutes
		within     float64 // the interval lies within this share of it
	}{
		{"one machine", single, nil, 2e5, 730.5, 0.05},
		{"normal days", single, []string{"systems.web.errors=5%"}, 1e6, 0.05*year.Minutes + 0.95*730.5, 0.05},
		{"majority", majority, nil, 1e6, 6.0888, 0.3},
		{"frequent faults, long", majority, []string{"faults.wear={life: exponential(72h), repair: exponential(24h)}"}, 3e6, 82_220, 0.15},
		{"a common cause", majority, []string{"faults.wear.together=20%"}, 4e5, 36.47*0.2*30.25 + 7, 0.1},
		{"harm that begins late, long", single, []string{"systems.edge={kind: cache, calls: {web: {}}, ttl: 2m}", "systems.web={kind: register, service: ~, replicas: 1}",
			"load.users={calls: edge, reads: 100%, open: 1/s, keys: uniform(1)}", "faults.wear.repair=10m"}, 5e5, 12.19 * 9, 0.05},
		{"a failover that takes 60 timers, long", single, []string{"systems.web={machines: 2, check: {interval: 2s, fall: 60}}", "faults.wear.repair=1h"}, 15e5, 24.35 + 1, 0.05},
		{"majority, long", majority, nil, 1e8, 6.0888, 0.05},
		{"metastable, long", metastable, nil, 2e8, 68.1, 0.2},
	} {
		t.Run(c.name, func(t *testing.T) {
			if strings.HasSuffix(c.name, "long") {
				long(t)
			}
			r := studied(t, scenario(t, c.text, c.settings...), 1, c.work).Result(0.95)
			t.Logf("%v, want %v: %+v", r.BadMinutes, c.want, r.Risks)
			if r.BadMinutes.Low < c.want*(1-c.within) || r.BadMinutes.High > c.want*(1+c.within) {
				t.Fail()
			}
		})
	}
}

func TestIntervalsCover(t *testing.T) {
	long(t)
	s, covered := scenario(t, majority), 0
	var values []float64
	for seed := range uint64(200) {
		bad := studied(t, s, seed, 5e5).Result(0.95).BadMinutes
		if values = append(values, bad.Value); bad.Low <= 6.0888 && 6.0888 <= bad.High {
			covered++
		}
	}
	mean := stats.Mean(values, 0.95)
	if t.Log(covered, "of 200;", mean); covered < 184 || stats.Agree(mean, 6.0888, 0.3) != stats.Agrees {
		t.Fail()
	}
}

// Faults are so frequent here that plain runs can measure the same.
func TestAgainstBruteForce(t *testing.T) {
	long(t)
	for name, text := range map[string]string{
		"failover": `
systems: {db: {kind: primary, replicas: 3, heartbeat: 2s}}
load: {users: {calls: db, open: 1/s, users: 5, reads: 10%, keys: uniform(100)}}
faults: {wear: {crash: each(db), life: exponential(15m), repair: "uniform(4m, 8m)"}}`,
		"releases": `
systems: {web: {kind: service, machines: 2, service: exponential(20ms), check: {interval: 2s}}}
load: {users: {calls: web, open: 2/s, users: 5}}
faults:
  wear: {crash: each(web), life: "weibull(2, 15m)", repair: "uniform(30s, 3m)", together: 10%}
  release: {kill: rolling(web), every: 10m, stagger: 40s, for: 20s}`,
		"cuts": `
sites: {A: 1, B: 1, C: 1}
systems: {store: {kind: register}}
load: {users: {at: A, calls: store, open: 1/s, users: 3, keys: uniform(100)}}
faults:
  cut: {partition: [A, B], every: exponential(8m), for: 2m}
  wear: {pause: each(store), life: exponential(15m), repair: "uniform(3m, 6m)"}`,
	} {
		t.Run(name, func(t *testing.T) {
			s := scenario(t, text+"\nmeasure: {from: 20m, to: 6h, report: [yield(users)]}")
			s.Measures = s.Asked
			var estimated, counted []float64
			for seed := range uint64(20) {
				var good, offered float64
				for replication := range uint64(32) {
					o, err := s.Run(sim.Options{Seed: seed, Replication: replication})
					if err != nil {
						t.Fatal(err)
					}
					num, den := s.Asked[0].Evaluate(o).Parts()
					good, offered = good+num, offered+den
				}
				counted = append(counted, 1-good/offered)
				estimated = append(estimated, 1-studied(t, scenario(t, text+"\nmeasure: {to: 1m}"), seed, 7e6).Result(0.95).Availability.Value)
			}
			ratio := stats.RatioOfSums(estimated, counted, 0.95)
			if t.Log(ratio, stats.Mean(estimated, 0.95), stats.Mean(counted, 0.95)); stats.Between(ratio, 0.95, 1.05) != stats.Agrees {
				t.Fail()
			}
		})
	}
}

func TestAHarmlessRiskCostsNothing(t *testing.T) {
	for _, errors := range []string{"0%", "2%"} {
		s := scenario(t, single, "systems.web.errors="+errors, "faults.idle={slow: web, factor: 1, life: exponential(1d), repair: 1h}")
		rows := 0
		for _, r := range studied(t, s, 1, 0).Result(0.95).Risks {
			if strings.Contains(r.Name, "idle") {
				if rows++; math.Abs(r.BadMinutes.Low)+math.Abs(r.BadMinutes.Value) > 1e-9 {
					t.Errorf("with %s errors: %+v", errors, r)
				}
			}
		}
		if rows < 2 {
			t.Error("it never met the other risk")
		}
	}
}

// The server does 2 of 10 requests a second for ten minutes. Then it needs 4,800 / (20 − 10) s
// for its queue.
func TestARecoveryThatGrowsIsNotSkipped(t *testing.T) {
	s := scenario(t, single, "systems.web.service=50ms", "load.users={open: 10/s, arrivals: constant}", "faults.wear=~", "faults.limp={slow: web, factor: 10, every: 8766h, for: 10m}")
	if got := studied(t, s, 1, 0).Result(0.95).BadMinutes.Value; math.Abs(got-18) > 0.16 {
		t.Errorf("%v bad minutes, want 10 + 8", got)
	}
}

// In each case the first episodes, or the first seconds of each, look harmless.
func TestHarmThatIsEasyToMiss(t *testing.T) {
	tier.Middle(t)
	for name, c := range map[string]struct {
		want, within float64 // bad minutes; how far the value may be off
		settings     []string
	}{
		// The queue grows by 0.05 s a second. It reaches the deadline after 200 s, and needs 40 s to shrink.
		"barely overloaded":  {14, 3, []string{"systems.web.service=exponential(50ms)", "load.users={open: 10.5/s, deadline: 10s}", "faults.it={slow: web, factor: 2, every: 8766h, for: 1000s}"}},
		"a long tail":        {110, 3, []string{`faults.it={crash: web, every: 8766h, repair: "pareto(10m, 1.1)"}`}},
		"a rare long repair": {61, math.Inf(1), []string{`faults.it={crash: web, every: 8766h, repair: "mixture(99.9%: 1m, 0.1%: 1000h)"}`}},
		// The cached value lasts for another 30 s on average.
		"two behind a cache": {29.5, 1, []string{"systems.edge={kind: cache, calls: {web: {}}, ttl: 1m}", "systems.web={kind: register, service: ~, replicas: 3}",
			"load.users={calls: edge, reads: 100%, keys: uniform(1)}", "faults.a={crash: web.1, at: 0s, every: 8766h, for: 1h}", "faults.b={crash: web.2, at: 30m, every: 8766h, for: 1h}"}},
		"few requests fail": {0.12, math.Inf(1), []string{"systems.other={kind: service}", "load.few={calls: other, open: 0.005/s, users: 1}", "faults.it={crash: other, every: 8766h, for: 2h}"}},
		"one of many":       {60, math.Inf(1), []string{"systems.idle={kind: register, replicas: 99}", "faults.it={crash: random(1), every: 8766h, for: 100h}"}},
		"a thin load":       {365.25 / 6, math.Inf(1), []string{"load.users.open=1/h", "faults.it={crash: web, every: 1d, for: 10s}"}},
	} {
		bad := studied(t, scenario(t, single, append(c.settings, "faults.wear=~")...), 1, 0).Result(0.95).BadMinutes
		if t.Log(name, bad); math.Abs(bad.Value-c.want) > c.within || bad.High < 0.95*c.want {
			t.Errorf("%s: want %v", name, c.want)
		}
	}
}

func TestLostDataCountsInEvents(t *testing.T) {
	tier.Middle(t)
	for ack, want := range map[string]float64{"none, lag: 1s": 36.5 / 3, "one": 0} {
		s := scenario(t, single, "systems.web={kind: primary, service: ~, replicas: 3, ack: "+ack+"}", "load.users.reads=0%")
		if got := studied(t, s, 1, 0).Result(0.95).Losses; math.Abs(got-want) > want/20 {
			t.Errorf("ack: %s loses data %v times a year, want %v", ack, got, want)
		}
	}
}

// One outage of 30 hours in ten years meets 99.95% on average, and misses it in 1 − exp(−0.1) of the years.
func TestAMeanHidesRareDisasters(t *testing.T) {
	study := studied(t, scenario(t, single, "faults.wear={life: exponential(10y), repair: 30h}"), 1, 0)
	if r, years := study.Result(0.95), study.Years(); !r.Met || math.Abs(years.Meeting-math.Exp(-0.1)) > 0.003 || years.Median != 0 {
		t.Errorf("%+v, %+v", r, years)
	}
	if flips := study.Flips(); len(flips) != 1 || math.Abs(flips[0].At-262.98/1800) > 1e-3 {
		t.Errorf("%+v", flips)
	}
}

func TestPlansHaveAPhase(t *testing.T) {
	tier.Middle(t)
	for second, want := range map[string]float64{"at: 30m": 30, "at: 2h": 0, "at: 30m, if: calm": 0} {
		s := scenario(t, majority, "systems.group.election=0s", "faults.wear=~", "faults.a={crash: group.A1, at: 0s, every: 7d, for: 1h}", "faults.b={crash: group.A2, every: 7d, for: 1h, "+second+"}")
		if got := studied(t, s, 1, 0).Result(0.95).BadMinutes.Value / 52.18; math.Abs(got-want) > want/100 {
			t.Errorf("%s: %v bad minutes a week, want %v", second, got, want)
		}
	}
}

// The fault does no harm. But with retries a stall makes the server collapse, so some incident still might.
func TestWhatWasNeverSeenKeepsTheGoalOpen(t *testing.T) {
	for _, c := range []struct {
		retries string
		rescue  time.Duration
		met     bool
	}{{"4", 10 * time.Hour, false}, {"4", time.Second, true}, {"0", 10 * time.Hour, true}} {
		s := scenario(t, single, "systems={web: {service: 100ms}, idle: {kind: service}}", "faults.wear={crash: idle, life: exponential(1d), repair: 1s}",
			"load.users={arrivals: constant, timeout: 500ms, deadline: 3s, retry: {backoff: none, times: "+c.retries+"}}")
		study, err := year.New(s, year.Options{Goal: 0.998, Rescue: c.rescue})
		if err == nil {
			err = study.Refine(0) // only the soak
		}
		if err != nil {
			t.Fatal(err)
		}
		if r := study.Result(0.95); r.Met != c.met || r.Missed {
			t.Errorf("%+v: %+v and %v omitted", c, r.BadMinutes, r.Omitted)
		}
	}
}

func TestRefusals(t *testing.T) {
	for want, s := range map[string]*experiments.Scenario{
		"never recovers":               scenario(t, metastable, "faults.restart=~", "faults.trigger.repair=1m", "systems.server.service=100ms", "load.users={open: 4/s, users: 5}"),
		"no fault has a rate":          scenario(t, single, "faults.wear={life: ~, at: 1s}"),
		"never ends":                   scenario(t, single, "faults.wear.repair=~"),
		"go offline at night":          scenario(t, single, "systems.pool={kind: lent, machines: 3, night: 2h}"),
		"uses up the restart attempts": scenario(t, single, "systems.web.supervisor={attempts: 3}", "faults.dies={kill: web, mtbf: 30d, repair: 1h}"),
		"open-loop workload":           scenario(t, single, "load.users={open: ~, users: ~, closed: {clients: 1}}"),
		"comes too late":               scenario(t, single, "faults.leak={leak: web, at: 0s}"),
		"10 years":                     scenario(t, single, "faults.wear.repair=100y"),
		"100 times":                    scenario(t, single, "faults.pile={crash: web, every: 1m, for: 30d}"),
		"stagger":                      scenario(t, single, "faults.release={kill: rolling(web), every: 7d, for: 1s}"),
	} {
		_, err := year.New(s, year.Options{})
		if _, ok := errors.AsType[year.Refusal](err); !ok || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q: %v", want, err)
		}
	}
}

// Operations pile up behind a slow disk of an array, until after minutes most of them are late.
func TestAQueueAtTheDisksOfAnArrayIsNotSkipped(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {array: {kind: raid, level: 5, disks: 5, disk: hdd, capacity: 16MiB}}
load: {users: {calls: array, rate: 20/s, deadline: 10s, reads: 80%, keys: uniform(10000)}}
faults: {limping: {slow-disk: array.disk2, factor: 25, mtbf: 6d, repair: 10m}}
measure: {to: 1m}`
	// In 20 plain runs of 20 minutes with one such fault, 29.0 ± 0.7% of the operations failed.
	const want = 0.29 * 20 * 365.25 / 6
	if got := withLeastWork(t, scenario(t, text), year.Options{}).Result(0.95).BadMinutes; got.High < 0.95*want || got.Low > 1.05*want {
		t.Errorf("%+v minutes, want %.0f", got, want)
	}
}

// Transfers to a crashed device pile up in the network, which is no system.
func TestTransfersThatPileUp(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("it takes seconds; set NINES_LONG=1")
	}
	const pool = `
sites: {A: 3, B: 3}
systems: {pool: {kind: lent}}
load: {users: {calls: pool, open: 2/s, keys: uniform(100)}}
faults: {wear: {crash: each(pool), life: exponential(90d), repair: exponential(1h)}}
measure: {to: 1m}
`
	if _, err := year.New(scenario(t, pool), year.Options{Seed: 1}); err != nil {
		if _, short := errors.AsType[*year.Shortfall](err); !short {
			t.Error(err)
		}
	}
}

func TestWorkersChangeNothing(t *testing.T) {
	var results []*year.Result
	for _, workers := range []int{1, 5} {
		study, _ := year.New(scenario(t, majority), year.Options{Workers: workers})
		if err := study.Refine(2e5); err != nil {
			t.Fatal(err)
		}
		results = append(results, study.Result(0.95))
	}
	if !reflect.DeepEqual(results[0], results[1]) {
		t.Errorf("%+v\n%+v", results[0], results[1])
	}
}

// A fault of ten minutes costs the same whether its middle is skipped or not.
func TestSkippingChangesNothing(t *testing.T) {
	long(t)
	for name, settings := range map[string][]string{
		"register": {"systems.it={kind: register, replicas: 3}"},
		"writes":   {"systems.it={kind: quorum, replicas: 3}", "load.users.reads=0%"},
		"dns":      {"systems.it={kind: primary, replicas: 3, route: dns}"},
		"breaker":  {"systems.it={kind: service, machines: 2}", "load.users={timeout: 100ms, breaker: resilience4j}"},
		"cache":    {"systems.it={kind: register, replicas: 1}", "systems.front={kind: cache, calls: {it: {}}, ttl: 20s}", "load.users.calls=front"},
		"caller":   {"systems.it={kind: register, replicas: 3}", "systems.front={kind: service, calls: {it: {timeout: 200ms}}}", "load.users.calls=front"},
	} {
		t.Run(name, func(t *testing.T) {
			s := scenario(t, `
load: {users: {calls: it, open: 20/s, users: 20, keys: uniform(50)}}
faults: {wear: {crash: each(it), life: exponential(100y), repair: 10m}}
measure: {to: 1m}`, settings...)
			whole, err := year.New(s, year.Options{Seed: 1, Watch: 10 * time.Minute})
			if err != nil {
				t.Fatal(err)
			}
			skipping := studied(t, s, 1, 3e6)
			want, d := whole.Result(0.95).BadMinutes.Value, year.Difference(whole, skipping, 0.95)
			if t.Log(want, d); d.Low > want/50 || d.High < -want/50 {
				t.Fail()
			}
		})
	}
}

// Without its two backups a primary still serves reads, so one double crash in three costs half.
// The first episodes may hardly show that.
func TestEpisodesThatAgreeByChance(t *testing.T) {
	long(t)
	s := scenario(t, single, "systems.web={kind: primary, service: ~, replicas: 3, heartbeat: 1s}", "load.users.keys=uniform(1000)", "faults.wear.together=100%")
	const want = 36.52 * 30 * 5 / 6
	covered := 0
	for seed := range uint64(60) {
		if bad := studied(t, s, seed, 0).Result(0.95).BadMinutes; bad.Low <= want && want <= bad.High {
			covered++
		}
	}
	if t.Log(covered, "of 60"); covered < 54 {
		t.Fail()
	}
}

// brittle panics once it is broken.
type brittle struct {
	experiments.Options
	broken bool
}

func (b *brittle) Build(w *experiments.World, name string) experiments.Instance {
	if b.broken {
		panic("not again")
	}
	return b.Options.Build(w, name)
}

func TestAPanicOfAWorkerIsAnError(t *testing.T) {
	s := scenariotest.Decode(t, systems.Builtin(), single).Variants[0]
	b := &brittle{Options: s.Systems[0].Options}
	s.Systems[0].Options = b
	study, err := year.New(s, year.Options{Workers: 4})
	if err != nil {
		t.Fatal(err)
	}
	b.broken = true
	if err := study.Refine(4 * study.Work()); err == nil || !strings.Contains(err.Error(), "seed 0: panic: not again") {
		t.Errorf("the error is %v", err)
	}
}

func TestShortEpisodesAreInterrupted(t *testing.T) {
	s, stop := scenariotest.Decode(t, systems.Builtin(), single, "load.users={open: 2/s, users: 2}").Variants[0], false
	study, err := year.New(s, year.Options{Interrupted: func() bool { return stop }})
	if err != nil {
		t.Fatal(err)
	}
	before := study.Result(0.95).Episodes
	stop = true
	if err := study.Refine(4 * study.Work()); !errors.Is(err, sim.ErrInterrupted) || study.Result(0.95).Episodes != before {
		t.Errorf("%v, with %d episodes after %d", err, study.Result(0.95).Episodes, before)
	}
}
