package spof_test

import (
	"errors"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/param"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
)

const (
	spare = "kind: service, machines: 2, balancer: caller, check: 1s"
	// One of the two workers does 10 of 15 messages a second.
	twoWorkers = "s: {kind: queue, calls: {w: {timeout: 5s}}, prefetch: 4}, w: {" + spare + ", service: 100ms}"
)

func TestWorkIsJudgedToItsEnd(t *testing.T) {
	tier.Middle(t)
	for name, c := range map[string]struct {
		systems, load, target string
		outcome               spof.Outcome
		behind                string
	}{
		"the only worker":      {"s: {kind: queue, calls: {w: {}}}, w: {kind: service}", "open: 5/s", "w.1", spof.Stops, "s"},
		"long jobs":            {"s: {kind: queue, visibility: 10m, prefetch: 500, calls: {w: {timeout: 5m}}}, w: {kind: service, cores: 500, service: 2m}", "open: 1/s", "w.1", spof.Stops, "s"},
		"a log behind pods":    {"s: {kind: service, deploy: {}, calls: {l: {}}}, l: {kind: log, brokers: 1, groups: {g: {consumers: 1}}}", "open: 5/s", "l.g1", spof.Stops, "l"},
		"an accepted order":    {"s: {kind: saga, wait: false, steps: {pay: {do: charge}}}, pay: {kind: ledger}", "open: 5/s", "pay.1", spof.Stops, "s"},
		"an endless undo":      {"s: {kind: saga, wait: false, steps: {pay: {do: charge, undo: refund}}}, pay: {kind: ledger}", "open: 5/s", "pay.1", spof.Stops, "s"},
		"nobody waits":         {"s: {kind: service, calls: {db: {wait: false}}}, db: {kind: primary, replicas: 1}", "open: 5/s, reads: 0%", "db.1", spof.Stops, "db"},
		"a discarded write":    {"s: {kind: service, calls: {db: {timeout: 99ms, fallback: true}}}, db: {kind: primary, replicas: 1}", "open: 5/s", "db.1", spof.Stops, "db"},
		"a spare worker":       {twoWorkers, "open: 5/s", "w.1", spof.Harmless, ""},
		"too few workers":      {twoWorkers, "open: 15/s", "w.1", spof.Degrades, "s"},
		"late in the end":      {twoWorkers, "open: 15/s, fulfil-within: 10m", "w.1", spof.Stops, "s"},
		"a slight overload":    {twoWorkers, "open: 10.2/s, fulfil-within: 1m", "w.1", spof.Stops, "s"},
		"a busy survivor":      {twoWorkers, "open: 9/s, fulfil-within: 1m", "w.1", spof.Harmless, ""},
		"a quota runs out":     {"s: {kind: service, calls: {a: {timeout: 99ms, fallback: b}}}, a: {kind: service}, b: {kind: service, rate-limit: {rate: 0.1/s, burst: 9000}}", "open: 10/s", "a.1", spof.Stops, ""},
		"a crash loop":         {"s: {kind: service, machines: 2, deploy: {liveness: {probe: deep}}, calls: {db: {}}}, db: {kind: service}", "open: 5/s", "db.1", spof.Stops, ""},
		"an hour for failures": {"s: {kind: service, service: 1ms}", "closed: {clients: 1}, deadline: 1h", "s.1", spof.Stops, ""},
	} {
		t.Run(name, func(t *testing.T) {
			_, r := examine(t, spof.Options{}, strings.Replace(alone(c.systems, c.load), "users: 5, closed", "closed", 1))
			l := loss(t, r, c.target)
			if l.Outcome != c.outcome || l.Behind != c.behind || r.Why != "" {
				t.Errorf("%+v %s; want %s, behind %q", l.Fate, r.Why, c.outcome, c.behind)
			}
			if c.outcome == spof.Degrades && math.Abs(float64(l.Failing)-1./3) > 0.02 {
				t.Errorf("%v is not done, want a third", l.Failing)
			}
			if c.behind != "" && l.Harm.Value > 0 {
				t.Errorf("the harm is %v, although all requests are answered", l.Harm.Value)
			}
		})
	}
}

func TestABaselineThatTestsNothing(t *testing.T) {
	tier.Middle(t)
	for why, text := range map[string]string{
		"keeps growing": alone(twoWorkers, "open: 25/s"),
		"are declined":  alone("s: {kind: saga, steps: {items: {do: reserve, undo: release}}}, items: {kind: ledger, stock: 1}", "open: 10/s"),
	} {
		if _, r := examine(t, spof.Options{}, text); r.Status != spof.Unknown || !strings.Contains(r.Why, why) {
			t.Errorf("%s: %s, %s", why, r.Status, r.Why)
		}
	}
}

func TestWhatIsShownAndMakesNoSinglePoint(t *testing.T) {
	text := alone("s: {"+spare+", calls: {db: {}, ads: {timeout: 99ms, optional: true}}}, ads: {kind: service}, db: {kind: primary, replicas: 3, ack: none, lag: 1s}", "open: 10/s, reads: 0%, keys: uniform(1000)")
	_, r := examine(t, spof.Options{}, text, "expect=[lost(db) = 0]")
	if r.Status != spof.None || !slices.Equal(r.Skipped, []string{"lost(db) = 0"}) {
		t.Errorf("%s %s, skipped %v", r.Status, r.Why, r.Skipped)
	}
	for _, l := range r.Losses {
		if (l.LostWrites > 0) != (l.Target == "db.leader") || (l.Degraded == 1) != (l.Target == "ads.1") {
			t.Errorf("%+v", l)
		}
	}
}

func TestMachinesAreEqualOnlyWhereTheirKindSaysSo(t *testing.T) {
	for name, text := range map[string]string{
		"a named backup":      "sites: {A: 4}\n" + alone("s: {kind: primary, ack: {A3: 1}}", "at: A, open: 5/s"),
		"a hash of one user":  strings.Replace(alone("s: {kind: service, machines: 3, balancer: caller, balance: ip-hash}", "open: 5/s"), "users: 5", "users: 1", 1),
		"a guest on one host": alone("s: {"+spare+", calls: {h: {}, db: {}}}, h: {"+spare+"}, db: {kind: service, on: h.2}", "open: 5/s"),
	} {
		_, r := examine(t, spof.Options{}, text)
		if _, each := examine(t, spof.Options{Each: true}, text); r.Status != spof.Found || !slices.Equal(r.Points, each.Points) {
			t.Errorf("%s: found %v, and with each machine %v", name, r.Points, each.Points)
		}
	}
}

func TestWorkersDoNotChangeTheFateOfWork(t *testing.T) {
	text := alone("s: {kind: queue, visibility: 5s, calls: {w: {}}}, w: {"+spare+", errors: 20%}", "open: 5/s")
	_, r := examine(t, spof.Options{Replications: 2, Workers: 6}, text)
	if _, again := examine(t, spof.Options{Replications: 2, Workers: 1}, text); !reflect.DeepEqual(r, again) {
		t.Error("the number of workers changes the result")
	}
}

func TestAnInterruptedStudyKeepsWhatItKnows(t *testing.T) {
	file, done := scenariotest.Decode(t, systems.Builtin(), shop, "systems.web.machines=3"), false
	study, err := spof.New(file, file.Variants[0], spof.Options{
		Registry: systems.Builtin(), Workers: 1, Progress: func(_, _ int64) { done = true }, Interrupted: func() bool { return done },
	})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := study.Run(); !errors.Is(err, sim.ErrInterrupted) || !slices.Equal(r.Points, []string{"db.b1"}) || !slices.Contains(r.Untried, "web.a1") {
		t.Errorf("%+v, %v", r, err)
	}
}

// licensed is a kind without an Outlook. It serves until a grace period after any crash.
type licensed struct {
	experiments.Placement
	grace time.Duration
}

func (l *licensed) Params() []param.Param {
	return []param.Param{
		{Name: "replicas", Value: param.Places(&l.Replicas), Doc: "machines"},
		{Name: "grace", Value: param.Duration(&l.grace, 0, param.Day), Doc: "for which it goes on"},
	}
}

func (l *licensed) Build(w *experiments.World, name string) experiments.Instance {
	server := &licensee{w, sim.Never}
	w.Cluster.Watch(func(i nodes.Incident) {
		if i.What == nodes.Crashed {
			server.until = w.Engine.Now().Add(l.grace)
		}
	})
	all := w.AddMachines(name, l.Replicas, nodes.Spec{Boot: func() nodes.Protocol { return server }})
	return &experiments.Servers{World: w, Codec: ask.Plain{}, All: all}
}

type licensee struct {
	world *experiments.World
	until sim.Time
}

func (*licensee) Start(*nodes.Env) {}

func (l *licensee) Receive(env *nodes.Env, _ nodes.ID, _ nodes.Message) {
	if l.world.Engine.Now() < l.until {
		env.Reply(ask.Answer{Outcome: ask.OK})
	}
}

func TestAKindWithoutAnOutlookGoesByItsParameters(t *testing.T) {
	registry := systems.Builtin()
	registry.Systems = append(registry.Systems, &experiments.System{Kind: "licensed", New: func() experiments.Options { return new(licensed) }})
	file := scenariotest.Decode(t, registry, alone("s: {kind: licensed, replicas: 2, grace: 20m}", "open: 2/s"))
	study, err := spof.New(file, file.Variants[0], spof.Options{Registry: registry, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := study.Run(); err != nil || len(r.Points) != 2 {
		t.Errorf("%+v, %v", r, err)
	}
}

// A user looks for the holder of a lock among all workers, the dead one included. The lock has moved
// since its last request (1/2), it tries the dead worker first (1/2), the lock moves back during that
// half second (1/4), and it spends the rest of its deadline on the dead worker again (1/2).
func TestAMovingLockCostsOneRequestIn32(t *testing.T) {
	tier.Middle(t)
	lesson, _ := systems.Builtin().Open(experiments.Lessons, "lock")
	_, r := examine(t, spof.Options{Watch: 30 * time.Minute}, string(lesson))
	if l := loss(t, r, "app.leader"); l.Outcome != spof.Degrades || math.Abs(float64(l.Failing)-1./32) > 0.01 {
		t.Errorf("%+v", l.Fate)
	}
	for _, remedy := range []string{"systems.app.recipe=election", "load.users.patience=100ms"} {
		if _, r := examine(t, spof.Options{}, string(lesson), remedy); loss(t, r, "app.leader").Outcome != spof.Recovers {
			t.Errorf("with %s: %+v", remedy, loss(t, r, "app.leader").Fate)
		}
	}
}
