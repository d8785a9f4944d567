package systems_test

import (
	"math"
	"reflect"
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// troubled has two loads whose operations tie, faults that come again and overlap, and
// every measure that is gathered from operations.
const troubled = `
systems:
  web: {kind: service, machines: 2, threads: 2, queue: 2, cancel: true, errors: 2%, service: exponential(8ms), calls: {cache: {timeout: 80ms, retry: 2}}}
  cache: {kind: cache, machines: 1, calls: {db: {timeout: 60ms}}}
  db: {kind: primary, replicas: 3}
load:
  a: {calls: web, open: 100/s, arrivals: constant, deadline: 300ms, keys: uniform(300)}
  b: {calls: web, open: 50/s, arrivals: constant, deadline: 700ms, keys: uniform(300), users: 7}
  c: {calls: db, closed: {clients: 2, think: 30ms}, deadline: 200ms, keys: uniform(300)}
faults:
  down: {crash: web, at: 3s, every: uniform(2s, 4s), for: 900ms, until: 14s}
  death: {pause: db.leader, at: 8s, for: 2s}
  never: {crash: cache, every: exponential(9000s), for: 1s}
measure:
  from: 1s
  to: 20s
  report: ['yield(a+b)', 'yield(b+a, reads, during down)', 'yield(a, before down)', 'yield(b, after down)', 'yield(c, during death)', 'yield(a, before never)',
    'harvest(a, after death)', 'goodput(a+b, writes, during death)', 'latency(a+b)', 'latency(b, p99, during death)', 'latency(a, p100)', 'uptime(c)', 'worst-uptime(c, 1s)',
    'outages(a+b, 100ms, 3)', 'downtime(a, 20ms, 2)', 'rto(a+b, down)', 'mtbf(b, 200ms, 2)', 'recovery(a, 200ms, 2)', 'time-to-outage(a+b, 200ms, 2)',
    'recovers(a+b, 1s)',
    'amplification(web, during death)', 'succeeded(cache)', 'calls(web, failed, after down)', 'messages(db)', 'hit-rate(cache, before death)',
    'amplification(web, cache, after down)', 'arrivals(web, during down)', 'time-to-yield(a+b, 200ms, after down)', 'time-to-yield(a, 99%, p50, reads, after death)', 'time-to-yield(b, after never)',
    'amount(timed-out, web, during death)', 'count(timed-out, web)', 'amount(rejected, web, after down)',
    'sojourn(web, p90)', 'wait(web, during down)', 'waited(web)', 'number(web, during death)', 'queue(web)', 'utilisation(web, after down)', 'rejected(web)', 'limited(web)']
`

// observe makes the first run of a scenario, and computes its measures and series.
func observe(t *testing.T, s experiments.Scenario) (o *experiments.Observation, one run.Run) {
	t.Helper()
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range s.Measures {
		one.Quantities = append(one.Quantities, s.Evaluate(e, o))
	}
	for _, series := range s.Series {
		one.Series = append(one.Series, series.Evaluate(o))
	}
	return o, one
}

func near(got, want int64) bool {
	return math.Abs(float64(got-want)) <= experiments.Resolution*float64(got)
}

// compareGathered holds a run that gathers against one that keeps its operations.
func compareGathered(t *testing.T, s experiments.Scenario) {
	s.Measures = slices.DeleteFunc(slices.Clone(s.Measures), func(e experiments.Expression) bool { return !e.Gatherable() })
	s.Series = slices.DeleteFunc(slices.Clone(s.Series), func(v experiments.Series) bool { return !v.Expression.Gatherable() })
	kept, want := observe(t, s)
	if s.Cap = 1; !s.Long() {
		return
	}
	o, got := observe(t, s)
	if !o.Gathered || o.Digest != kept.Digest {
		t.Fatalf("gathered: %v, with the digest %x for %x", o.Gathered, o.Digest, kept.Digest)
	}
	for i, e := range s.Measures {
		g, w := got.Quantities[i], want.Quantities[i]
		if s.Approximate(e) && (near(g.Num, w.Num) || s.Window.FindWarmup) { // the warm-up may be found elsewhere
			g.Num = w.Num
		}
		if !reflect.DeepEqual(g, w) {
			t.Errorf("%s is %+v, want %+v", e.Text, g, w)
		}
	}
	for i, series := range s.Series {
		blurred := s.Approximate(series.Expression) && (series.Bucket > 0 || series.Batches > 0 || series.Of != nil)
		same := func(g, w experiments.Sample) bool {
			return g == w || blurred && g.Den == w.Den && (g.X == w.X && near(g.Num, w.Num) || g.Num == w.Num && near(g.X, w.X))
		}
		if !slices.EqualFunc(got.Series[i], want.Series[i], same) && !(blurred && s.Window.FindWarmup) {
			t.Errorf("%s is\n%v, want\n%v", series.Name, got.Series[i], want.Series[i])
		}
	}
	for _, l := range s.Loads {
		if got, want := o.Yields(l.Name, 47), kept.Yields(l.Name, 47); !slices.Equal(got, want) {
			t.Errorf("the yields of %s are %v, want %v", l.Name, got, want)
		}
	}
}

// comparePacked holds a run with packed histories against one with lists.
func comparePacked(t *testing.T, s experiments.Scenario) {
	if !s.KeepsHistories() {
		return
	}
	kept, want := observe(t, s)
	s.Compact = true
	o, got := observe(t, s)
	if !reflect.DeepEqual(got, want) {
		t.Errorf("packed: %+v, want %+v", got.Quantities, want.Quantities)
	}
	for i, l := range o.Loads {
		if len(l.Ops) > 0 || !slices.Equal(l.Operations, kept.Loads[i].Operations) || len(l.Operations) > 0 && !reflect.DeepEqual(o.History(l.Load.Name), kept.Loads[i].Ops) {
			t.Errorf("the history of %s is not packed, or differs", l.Load.Name)
		}
	}
	for _, p := range s.Systems {
		if got, want := o.Asked(p.Name), kept.Asked(p.Name); len(got)+len(want) > 0 && !reflect.DeepEqual(got, want) {
			t.Errorf("%s was asked other things", p.Name)
		}
	}
}

func decoded(t *testing.T, text string, settings ...string) *experiments.File {
	t.Helper()
	f, err := decode.File("test.yaml", []byte(text), settings, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func TestGatheredMeasuresAreTheKeptOnes(t *testing.T) {
	s := *decoded(t, troubled).Variants[0]
	for _, e := range s.Measures {
		if !e.Gatherable() {
			t.Errorf("%s is not gathered", e.Text)
		}
		if !e.Measure.Whole && e.Unit() != experiments.Judgement {
			s.AddSeries(experiments.Series{Name: e.Text + " by time", Expression: e, Bucket: 700e6})
		}
		if e.Measure.Summed != nil {
			s.AddSeries(experiments.Series{Name: "distribution of " + e.Text, Expression: e})
		}
	}
	compareGathered(t, s)
	compareGathered(t, *decoded(t, troubled, "systems.web.pools.cache=1", "systems.db.connections=4", "systems.cache.calls.db.query=5ms",
		"measure.report=['pool-wait(web, cache)', 'pool-wait(web, cache, p99, during death)', 'pool-utilisation(web, cache, after death)', 'connections(db, during down)']").Variants[0])
	compareGathered(t, *decoded(t, `
systems: {web: {kind: service, threads: 1, service: exponential(8ms)}}
load: {a: {calls: web, open: 100/s, deadline: 1s}}
measure: {to: 20s, run: steady, report: ['yield(a)', 'latency(a)', 'latency(a, p90)', 'number(web)', 'downtime(a)']}`).Variants[0])
}

// Where a surge ends depends on whether the part of the run that is asked about ends with it.
func TestSurgesAreGatheredInEachPartOfTheRun(t *testing.T) {
	s := *decoded(t, `
systems: {web: {kind: service, threads: 1, service: exponential(8ms)}}
load: {a: {calls: web, open: 30/s, deadline: 300ms, surge: [{at: 1s, for: 1s, times: 4}, {at: 4s, for: 9s, times: 4}]}}
measure: {to: 6s, report: ['yield(a, during surge)', 'latency(a, after surge)', 'number(web, during surge)']}`).Variants[0]
	for _, e := range s.Measures {
		s.AddSeries(experiments.Series{Name: e.Text + " by time", Expression: e, Bucket: 200e6})
	}
	compareGathered(t, s)
}

// A fault that waits for failing requests looks at the operations while the run goes.
func TestRescueComesInARunThatGathers(t *testing.T) {
	s := *decoded(t, `
systems: {web: {kind: service}}
load: {a: {calls: web, open: 30/s, deadline: 300ms}}
faults: {down: {crash: web, at: 1s, for: 3s}, rescue: {kill: web, follows: down, wait: 2s, for: 2s, if: failing}}
measure: {to: 6s, report: ['yield(a)']}`).Variants[0]
	if o, _ := observe(t, s); len(o.Episodes) != 2 {
		t.Fatalf("%d episodes, want that of the rescue, too", len(o.Episodes))
	}
	compareGathered(t, s)
}

// All lessons are held to it when there is time.
func TestLessonsComeOutAlikeHoweverTheyAreKept(t *testing.T) {
	registry, names := systems.Builtin(), []string{"split-brain", "lost-log"}
	if scenariotest.Long() {
		names = registry.Shipped(experiments.Lessons)
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			raw, _ := registry.Open(experiments.Lessons, name)
			focus.Text(t, string(raw))
			for i, s := range decoded(t, string(raw)).Variants {
				if !s.Computed() && (i == 0 || scenariotest.Long()) {
					compareGathered(t, *s)
					comparePacked(t, *s)
				}
			}
		})
	}
}

// What lies within the resolution of a bound is undecided, even if all runs agree.
func TestResolutionLeavesExpectationsUndecided(t *testing.T) {
	for _, replications := range []int64{1, 3} {
		f := decoded(t, `
links: {default: 0s}
systems: {web: {kind: service, service: 10ms}}
load: {a: {calls: web, open: 10/s, arrivals: constant, deadline: 1s}}
measure: {to: 2s}
expect: ['latency(a, p99) < 10.01ms', 'latency(a, p99) < 10.03ms', 'latency(a, p99) < 9.97ms', 'latency(a) < 10.01ms']`)
		f.Variants[0].Cap = 1
		result, err := run.Execute(f, run.Options{Replications: replications})
		if err != nil {
			t.Fatal(err)
		}
		for i, want := range []run.Status{run.Undecided, run.Met, run.Failed, run.Met} {
			if x := result.Variants[0].Expectations[i]; x.Status != want {
				t.Errorf("%d runs: %s is %v, want %v", replications, x.Text, x.Status, want)
			}
		}
	}
}

func TestALongRunSeesLostWritesWhereFulfilledIsExpected(t *testing.T) {
	const text = `
systems: {db: {kind: redis}}
load: {users: {calls: db, open: 40000/s}}
faults: {out: {kill: db, at: 50s, for: 1s}}
measure: {to: 70s, report: [fulfilled(users)]}
`
	for expect, want := range map[string]bool{"expect: [fulfilled(users) >= 90%]": true, "": false} {
		f, err := decode.File("long.yaml", []byte(text+expect), nil, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		if s := f.Variants[0]; !s.Long() || s.KeepsHistories() != want || (s.LeftOut == nil) != want {
			t.Errorf("with %q it keeps histories: %t; left out: %v", expect, s.KeepsHistories(), s.LeftOut)
		}
	}
}
