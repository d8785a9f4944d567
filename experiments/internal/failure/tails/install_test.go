package tails_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/failure/tails"
	"nines/experiments/param"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/dist"
)

func decoded(t *testing.T, text string, settings ...string) *experiments.Scenario {
	t.Helper()
	file, err := decode.File("test.yaml", []byte(text), settings, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	return file.Variants[0]
}

func pathsOf(tapped tails.Tapped) (paths []string) {
	for _, tap := range tapped.Taps {
		paths = append(paths, tap.Path)
	}
	return paths
}

func drawsOf(tapped tails.Tapped) (draws int64) {
	for _, tap := range tapped.Taps {
		draws += tap.Draws()
	}
	return draws
}

// digestOf returns that of the first events of a run.
func digestOf(t *testing.T, s *experiments.Scenario) uint64 {
	t.Helper()
	const roundsMax = 5 // of 4,096 events
	rounds := 0
	w := s.Start(sim.Options{Seed: 1, Interrupted: func() bool { rounds++; return rounds > roundsMax }})
	defer w.Engine.Close()
	if err := w.Engine.Run(s.Window.End()); err != nil && !errors.Is(err, sim.ErrInterrupted) {
		t.Fatal(err)
	}
	return w.Engine.Digest()
}

// checkUnchanged holds a tapped world against the original, which must not draw through the taps.
func checkUnchanged(t *testing.T, s *experiments.Scenario, tapped tails.Tapped) {
	t.Helper()
	got := digestOf(t, tapped.Scenario)
	draws := drawsOf(tapped)
	if want := digestOf(t, s); got != want {
		t.Errorf("the digest is %x with taps, and %x without", got, want)
	}
	if drawsOf(tapped) != draws {
		t.Error("the original draws through the taps")
	}
}

func TestUnarmedTapsChangeNoLesson(t *testing.T) {
	registry := systems.Builtin()
	for _, name := range registry.Shipped(experiments.Lessons) {
		t.Run(name, func(t *testing.T) {
			raw, _ := registry.Open(experiments.Lessons, name)
			s := decoded(t, string(raw))
			checkUnchanged(t, s, tails.Install(s, 0))
		})
	}
}

func TestEachKindDrawsThroughItsTaps(t *testing.T) {
	const tail = `"mixture(1: exponential(1ms), 1e-7: 40m)"`
	checked := 0
	for _, kind := range systems.Builtin().Systems {
		for _, p := range param.Only(kind.New().Params(), "disk", "service") {
			if p.Value.Says != param.Times(nil).Says {
				continue
			}
			checked++
			t.Run(kind.Kind+"."+p.Name, func(t *testing.T) {
				s := decoded(t, fmt.Sprintf("systems: {x: {kind: %s, %s: %s}}\nload: {users: {calls: x, rate: 50/s}}\nmeasure: {to: 5s}", kind.Kind, p.Name, tail))
				tapped := tails.Install(s, time.Second)
				checkUnchanged(t, s, tapped)
				if got := pathsOf(tapped); !slices.Equal(got, []string{"systems.x." + p.Name}) || drawsOf(tapped) == 0 {
					t.Errorf("%d draws through %q", drawsOf(tapped), got)
				}
			})
		}
	}
	if checked == 0 {
		t.Error("no kind has a disk or a service time")
	}
}

func TestNestedTimesAreTappedUnderTheirKeys(t *testing.T) {
	s := decoded(t, `
x-tail: &tail "mixture(1: 1ms, 1e-7: 40m)"
sites: {A: 1, B: 1}
links: {default: {latency: *tail}, A/B: {latency: 2ms, jitter: *tail}}
systems:
  db: {kind: primary, disk: *tail}
  api:
    kind: service
    service-after: *tail
    endpoints: {buy: {service: *tail, calls: {db: {do: write, query: *tail}}}}
load:
  users: {calls: api, rate: 50/s, slow: *tail}
  reports: {calls: db, closed: {clients: 1, think: *tail}, query: *tail}
faults:
  lag: {degrade: db, delay: *tail, at: 1s, for: 1s}
  crash: {crash: api, life: pareto(1d, 2), repair: *tail}
measure: {to: 3s}`)
	tapped := tails.Install(s, time.Second)
	checkUnchanged(t, s, tapped)
	want := []string{
		"faults.lag.delay", "links.A/B.jitter", "links.default.latency", "load.reports.query.time", "load.users.slow",
		"systems.api.endpoints.buy.calls.db.query.time", "systems.api.endpoints.buy.service", "systems.api.service-after", "systems.db.disk",
	}
	if got := slices.Sorted(slices.Values(pathsOf(tapped))); !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
	for _, tap := range tapped.Taps {
		if tap.Draws() == 0 {
			t.Errorf("nothing draws through %s", tap.Path)
		}
	}
}

func TestATapIsNamedAfterItsOwnerAndNotItsCaller(t *testing.T) {
	s := decoded(t, `
systems:
  web: {kind: service, calls: {db: {timeout: 1s, retry: 1}}}
  db: {kind: service, service: "mixture(1: 1ms, 1e-7: 40m)"}
load: {users: {calls: web, rate: 50/s}}
measure: {to: 3s}`)
	if got := pathsOf(tails.Install(s, time.Second)); !slices.Equal(got, []string{"systems.db.service"}) {
		t.Errorf("the paths are %q", got)
	}
}

const longRecord = `
systems:
  events:
    kind: kafka
    brokers: 3
    partitions: 3
    groups: {export: {consumers: 3, service: "mixture(0.9999999: 20ms, 0.0000001: 40m)"}}
load: {users: {calls: events, rate: 20/s, deadline: 5s, fulfil-within: 1m, keys: uniform(1000)}}
measure: {to: 5m, report: [fulfilled(users)]}`

const stalledSync = `
systems:
  db: {kind: postgres, replicas: 1, disk: "mixture(0.9999998: 1ms, 0.0000002: 15s)"}
  api: {kind: service, machines: 2, cores: 4, service: exponential(5ms), pools: {db: 10}, calls: {db: {timeout: 1s}}}
load: {users: {calls: api, rate: 300/s, deadline: 2s, reads: 50%, keys: uniform(10000)}}
measure: {to: 60s, report: [availability(users)]}`

func TestAForcedDrawDoesItsHarm(t *testing.T) {
	for _, c := range []struct {
		text, path  string
		least, most float64 // of the requests
	}{
		{longRecord, "systems.events.groups.export.service", 0.2, 0.4}, // one partition of three is held up
		{stalledSync, "systems.db.disk", 0.1, 0.13},                    // half are writes, which time out for 14 s of 60
	} {
		s := decoded(t, c.text)
		for _, isArmed := range []bool{true, false} {
			tapped := tails.Install(s, time.Second)
			if got := pathsOf(tapped); !slices.Equal(got, []string{c.path}) {
				t.Fatalf("%q, want %s", got, c.path)
			}
			tap, least, most := tapped.Taps[0], 0.0, 0.0
			if isArmed {
				tap.ArmAfter(100, tap.Withhold(1e-5, 1e-10)[0].Length)
				least, most = c.least, c.most
			}
			o, err := tapped.Scenario.Run(sim.Options{Seed: 1})
			if err != nil {
				t.Fatal(err)
			}
			good, all := s.Asked[0].Measure.Evaluate(o, s.Asked[0].Args).Parts()
			t.Logf("%s, armed %t: %v of %v", c.path, isArmed, good, all)
			share := 1 - good/all
			if !(share >= least && share <= most) || tap.Armed() {
				t.Errorf("%s: %v are harmed, want %v to %v; still armed: %t", c.path, share, least, most, tap.Armed())
			}
		}
	}
}

func TestOnlyTheArmedDrawChanges(t *testing.T) {
	tap := tails.Install(decoded(t, stalledSync), time.Second).Taps[0]
	tap.ArmAfter(2, time.Hour)
	own, plain := sim.Key(1).At(0, 0), sim.Key(1).At(0, 0)
	for i := range 5 {
		want := dist.Duration(tap.Unwrap(), &plain)
		if i == 2 {
			want = time.Hour
		}
		if got := dist.Duration(tap, &own); got != want || own != plain || tap.Armed() != (i < 2) {
			t.Errorf("draw %d is %v, want %v; armed: %t", i, got, want, tap.Armed())
		}
	}
}

func TestAScenarioWithoutRareTailsIsNotCopied(t *testing.T) {
	s := decoded(t, stalledSync, "systems.db.disk=5s")
	if tapped := tails.Install(s, time.Second); tapped.Scenario != s || tapped.Taps != nil {
		t.Errorf("%+v", tapped)
	}
}

type ownLaw struct{ dist.Distribution }

type ring struct {
	time dist.Distribution
	next *ring
}

// ownOptions keep their times in ways that no shipped kind does.
type ownOptions struct {
	experiments.Options
	byName  map[string]dist.Distribution
	unknown dist.Distribution
	typed   ownLaw
	ring    *ring
}

func TestOwnOptionsAreTapped(t *testing.T) {
	s, tail := decoded(t, stalledSync, "systems.db.disk=1ms"), dist.Pareto(time.Millisecond, 1)
	o := &ownOptions{
		Options: s.Systems[0].Options, byName: map[string]dist.Distribution{"get": tail}, unknown: ownLaw{tail}, typed: ownLaw{tail},
		ring: &ring{time: tail},
	}
	o.ring.next, s.Systems[0].Options = o.ring, o
	tapped := tails.Install(s, time.Second)
	if paths := pathsOf(tapped); slices.Contains(paths, "systems.db.unknown") || slices.Contains(paths, "systems.db.typed") {
		t.Errorf("a distribution whose tail is not known has a tap: %q", paths)
	}
	if !slices.Contains(pathsOf(tapped), "systems.db.get") || o.byName["get"] != tail {
		t.Errorf("the taps are %q, and the original has a %T", pathsOf(tapped), o.byName["get"])
	}
	own := tapped.Scenario.Systems[0].Options.(*ownOptions).ring
	isTap := func(tap *tails.Tap) bool { return own.time == tap }
	if own.next != own || !slices.ContainsFunc(tapped.Taps, isTap) || o.ring.next != o.ring || o.ring.time != tail {
		t.Errorf("the ring %p is %+v, and its copy %p is %+v", o.ring, o.ring, own, own)
	}
}
