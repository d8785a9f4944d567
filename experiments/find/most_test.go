package find_test

import (
	"fmt"
	"math"
	"testing"

	"nines/experiments"
	"nines/experiments/find"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// queueing is M/M/c, in a run so short that it would flatter.
const queueing = `
links: {default: 0s}
systems: {web: {kind: service, cores: 1, service: exponential(10ms)}}
load: {users: {calls: web, open: 50/s, deadline: 1m}}
measure: {to: 2s}`

func climb(t *testing.T, path, goal string, seed uint64, settings ...string) *find.Limit {
	t.Helper()
	return climbIn(t, queueing, path, goal, seed, settings...)
}

func climbIn(t *testing.T, text, path, goal string, seed uint64, settings ...string) *find.Limit {
	t.Helper()
	registry := systems.Builtin()
	file := scenariotest.Decode(t, registry, text, settings...)
	c, err := find.Most(file, file.Variants[0], path, find.Options{Registry: registry, Goals: []string{goal}, Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	l, err := c.Run()
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// sojourn is the mean time in M/M/c by Erlang C, in service times.
func sojourn(cores int, utilisation float64) float64 {
	c, blocked := float64(cores), 1.0
	for k := 1.0; k <= c; k++ {
		blocked = c * utilisation * blocked / (k + c*utilisation*blocked)
	}
	return 1 + blocked/(1-utilisation*(1-blocked))/(c*(1-utilisation))
}

func TestMostAgreesWithErlangC(t *testing.T) {
	tier.Middle(t)
	type queue struct {
		cores       int
		utilisation float64
	}
	queues := []queue{{2, 0.8}}
	if scenariotest.Long() {
		queues = append(queues, queue{1, 0.5}, queue{1, 0.9}, queue{1, 0.97}, queue{4, 0.6}, queue{8, 0.95}, queue{32, 0.85})
	}
	for i, q := range queues {
		goal, want := fmt.Sprintf("latency(users) < %.4fms", 10*sojourn(q.cores, q.utilisation)), 100*float64(q.cores)*q.utilisation
		l := climb(t, "load.users.open", goal, uint64(1+i), fmt.Sprint("systems.web.cores=", q.cores))
		if l.Status != find.Met || l.Best.Value > want || l.Best.Value < 0.95*want || l.Next.Value < want {
			t.Fatalf("%+v: %s between %v and %v, want %v", q, l.Status, l.Best, l.Next, want)
		}
		b := l.Best.Busy[0]
		if b.System != "web" || b.Kind != "cores" || math.Abs(b.Utilisation-l.Best.Value/100/float64(q.cores)) > 0.02 {
			t.Errorf("%+v: busiest at %v is %+v", q, l.Best, b)
		}
		t.Logf("%+v: %v to %v, want %v", q, l.Best, l.Next, want)
	}
}

// On one machine with three cores, the frontend is M/M/3: a core is free during the calls.
func TestMostOfTheBoutique(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("it takes a minute; set NINES_LONG")
	}
	lesson, _ := systems.Builtin().Open(experiments.Lessons, "boutique")
	goal := fmt.Sprintf("wait(frontend) < %.4fms", 10*(sojourn(3, 0.8)-1))
	l := climbIn(t, string(lesson), "load.users.open", goal, 1, "systems.frontend={machines: {a: 1}, cores: 3}")
	if l.Status != find.Met || l.Best.Value > 240 || l.Best.Value < 0.95*240 || l.Best.Busy[0].System != "frontend" {
		t.Errorf("%s between %+v and %v, want 240/s", l.Status, l.Best, l.Next)
	}
}

// With constant times, n clients wait for n service times.
func TestMostClients(t *testing.T) {
	l := climb(t, "load.users.closed.clients", "latency(users) < 75ms", 1, "systems.web.service=10ms", "load.users={open: ~, closed: {clients: 2}}")
	if l.Status != find.Met || l.Best.Value != 7 || l.Next.Value != 8 {
		t.Errorf("%s between %v and %v", l.Status, l.Best, l.Next)
	}
}

// No request of a short run waits for a minute, but the queue of 101/s grows until all do.
func TestMostSeesAQueueGrow(t *testing.T) {
	tier.Middle(t)
	l := climb(t, "load.users.open", "99%", 1, "systems.web={cores: ~, threads: 1, service: 10ms}", "load.users.arrivals=constant", "faults.cut={crash: web, at: 1s}")
	if l.Status != find.Met || l.Best.Value > 100 || l.Best.Value < 95 || !l.Next.Overloaded || l.Best.Busy[0].Kind != "threads" || len(l.LeftOut) != 1 {
		t.Errorf("%s between %+v and %+v, without %v", l.Status, l.Best, l.Next, l.LeftOut)
	}
}

func TestMostWithoutALimit(t *testing.T) {
	if l := climb(t, "load.users.open", "latency(users) < 5ms", 1); l.Status != find.Missed || l.Best != nil {
		t.Errorf("a goal below the service time: %s at %v", l.Status, l.Best)
	}
	if !scenariotest.Long() {
		return
	}
	l := climb(t, "load.users.open", "latency(users) < 1m", 1, "systems.web={cores: ~, service: ~}", "links.default=exponential(1s)", "load.users.open=4000/s", "measure.to=1ms")
	if l.Status != find.Undecided || l.Best == nil || l.Next == nil || l.Next.Status != find.Refused {
		t.Errorf("no service time: %s between %v and %v", l.Status, l.Best, l.Next)
	}
}

// One worker takes 100 ms for each job, and no client waits for it.
func TestMostSeesABacklogThatNoClientFeels(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("takes a minute: NINES_LONG=1")
	}
	for _, systems := range []string{
		"{web: {kind: queue, prefetch: 1, calls: {worker: {}}}, worker: {kind: service, cores: 4, service: 100ms}}",
		"{web: {kind: service, calls: {worker: {wait: false}}}, worker: {kind: service, service: 100ms}}",
	} {
		l := climbIn(t, "links: {default: 0s}\nload: {users: {calls: web, open: 8/s}}\nmeasure: {to: 30s}\nsystems: "+systems, "load.users.open", "latency(users) < 500ms", 1)
		if l.Best == nil || l.Best.Value > 10.05 || l.Best.Value < 9 || l.Next == nil || !l.Next.Overloaded {
			t.Errorf("%s: %s between %v and %v, want 10", systems, l.Status, l.Best, l.Next)
		}
	}
}

// Near the limit each look is several times as long as the last, and the autoscaler asks for a long warm-up.
func TestMostKeepsToItsBudget(t *testing.T) {
	tier.Middle(t)
	var done int64
	o := find.Options{Registry: systems.Builtin(), Goals: []string{"99%"}, Seed: 1, Work: 2_000_000, Progress: func(work, _ int64) { done = work }}
	file := scenariotest.Decode(t, o.Registry, queueing, "systems.web={service: exponential(2ms), autoscale: {max: 2, target: 60%}}", "measure.to=1m")
	c, err := find.Most(file, file.Variants[0], "load.users.open", o)
	if err != nil {
		t.Fatal(err)
	}
	if l, err := c.Run(); err != nil || l.Best == nil || l.Next == nil || l.Best.Value > 1000 || l.Next.Value < 1000 || done > o.Work*3/2 {
		t.Errorf("between %v and %v (%v) after %d events, want 1000/s after about %d", l.Best, l.Next, err, done, o.Work)
	}
}

func TestMostNamesWhatLimitsTheQueries(t *testing.T) {
	tier.Middle(t)
	const text = `
systems:
  db: {kind: primary, replicas: 1}
  web: {kind: service, threads: 200, calls: {db: {query: 200ms}}}
load: {users: {calls: web, open: 10/s, arrivals: constant}}
measure: {to: 20s}`
	for setting, want := range map[string]string{"systems.web.pools.db=4": "db pool", "systems.db.connections=4": "connections", "systems.db.connections.active=4": "query slots"} {
		l := climbIn(t, text, "load.users.open", "yield(users) >= 99%", 1, setting)
		if b := l.Best; b == nil || b.Value < 18.5 || b.Value > 20 || b.Busy[0].Kind != want {
			t.Errorf("%s: got %+v, want nearly 20/s and the %s", setting, b, want)
		}
	}
}

// A fifth of 100 s may be lost. Without the fault, as in a steady state, any length would do.
func TestMostOfAFaultKeepsTheFault(t *testing.T) {
	tier.Middle(t)
	for _, key := range []string{"duration", "mttr"} {
		registry := systems.Builtin()
		file := scenariotest.Decode(t, registry, queueing, "faults.x={kill: web, at: 1s, "+key+": 5s}", "measure.duration=100s", "load.users={rate: 1/s, deadline: 200ms}")
		c, err := find.Most(file, file.Variants[0], "faults.x."+key, find.Options{Registry: registry, Goals: []string{"availability(users) >= 80%"}, Seed: 1, Zone: 0.1, Work: 5e6})
		if err != nil {
			t.Fatal(err)
		}
		l, err := c.Run()
		if err != nil {
			t.Fatal(err)
		}
		if l.Best == nil || l.Best.Value < 17 || l.Best.Value > 22 { // the zone allows a tenth more
			t.Errorf("%s: %s at %+v, want about 20s", key, l.Status, l.Best)
		}
	}
}

func TestMostOfASettingInASection(t *testing.T) {
	const text = `
systems: {db: {kind: postgres, replicas: 3, settings: {bootstrap: {dcs: {ttl: 10, loop_wait: 2, retry_timeout: 2}}}}}
load: {users: {calls: db, open: 2/s}}
faults: {cut: {crash: db.leader, at: 1s}}
measure: {to: 40s}`
	tier.Middle(t)
	if l := climbIn(t, text, "systems.db.settings.ttl", "downtime(users) < 20s", 1); l.Best == nil || l.Best.Value < 15 || l.Best.Value > 23 {
		t.Errorf("%s at %+v, want nearly 20", l.Status, l.Best)
	}
}

func TestMostSeesTheDisksOfAnArray(t *testing.T) {
	registry := systems.Builtin()
	file := scenariotest.Decode(t, registry, `
systems: {store: {kind: raid, disks: 3, capacity: 256KiB, chunk: 4KiB, disk: hdd}}
load: {users: {calls: store, open: 20/s, keys: uniform(20)}}
measure: {to: 10s}
`)
	c, err := find.Most(file, file.Variants[0], "load.users.open", find.Options{Registry: registry, Goals: []string{"90%"}, Seed: 1, Work: 1})
	if err != nil {
		t.Fatal(err)
	}
	l, err := c.Run()
	if err != nil {
		t.Fatal(err)
	}
	if busy := l.Probes[0].Busy; len(busy) == 0 || busy[0].Kind != "disk" || busy[0].Utilisation == 0 {
		t.Errorf("the busiest are %v", busy)
	}
}
