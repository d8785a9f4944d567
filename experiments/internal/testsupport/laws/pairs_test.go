package laws_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
)

// The laws Need and Equals hold for each pair of a caller and a kind. They are about the verdicts,
// which a program's own kind cannot change, so they are not part of a Suite.

// pairCaller is a way to call the system last.
type pairCaller struct {
	name, front string
	waits       bool // the work of an outage is done afterwards
}

var pairCallers = []pairCaller{
	{name: "load"},
	{name: "service", front: "service, calls: {last: {}}"},
	{name: "fallback", front: "service, calls: {last: {timeout: 4s, fallback: true}}"},
	{name: "detached", front: "service, calls: {last: {wait: false, timeout: 4s}}"},
	{name: "cache", front: "cache, calls: {last: {}}"},
	{name: "queue", front: "queue, prefetch: 50, calls: {last: {timeout: 4s}}", waits: true},
	{name: "dead letters", front: "queue, prefetch: 50, deliveries: 2, visibility: 5s, count-refusals: true, calls: {last: {timeout: 4s}}"},
	{name: "log", front: "log, brokers: 1, partitions: 1, groups: {g: {calls: {last: {timeout: 4s}}}}", waits: true},
	{name: "saga", front: "saga, wait: false, steps: {last: {timeout: 4s}}"},
	{name: "outbox", front: "saga, outbox: true, publish: {last: {timeout: 4s}}", waits: true},
}

// smallest has what some kinds need besides their name, and the systems beside them.
var smallest = map[string]string{
	"cache":     "{kind: cache, calls: {db: {}}}, db: {kind: primary, replicas: 1}",
	"hdfs":      "{kind: hdfs, copies: 1, size: 1MB}",
	"sqs":       "{kind: sqs, managed: false}", // spof takes a managed service out only as a whole
	"kafka":     "{kind: kafka, delivery-timeout: 40s}",
	"lent":      "{kind: lent, machines: 3}",
	"log":       "{kind: log, delivery-timeout: 40s}", // a producer saves the records of that time
	"mapreduce": "{kind: mapreduce, reads: fs, reduces: 0, heartbeat: 100ms}, fs: {kind: hdfs, copies: 1, files: 10, size: 10kB}",
	"monitor":   "{kind: monitor, alerts: {gone: {of: web, signal: down}}}, web: {kind: service}",
	"node-pool": "{kind: node-pool, machines: 1}",
	"tickets":   "{kind: tickets, clerks: 1}",
	"workers":   "{kind: workers, coordinator: zk, recipe: election}, zk: {kind: coordinator}",
}

func (c pairCaller) scenario(kind *experiments.System) string {
	all, first, writes := "last: "+cmp.Or(smallest[kind.Kind], "{kind: "+kind.Kind+"}"), "last", ""
	if c.front != "" {
		all, first = all+", front: {kind: "+c.front+"}", "front"
	}
	if kind.Verbs == nil || slices.Contains(kind.Verbs, ask.Write) {
		writes = ", reads: 0%"
	}
	return fmt.Sprintf("systems: {%s}\nload: {users: {calls: %s, open: 2/s, users: 2, keys: uniform(10), deadline: 5s%s}}\nmeasure: {to: 20s}\n", all, first, writes)
}

func readPair(text string, settings ...string) (*experiments.File, error) {
	return decode.File("pair.yaml", []byte(text), settings, systems.Builtin())
}

// eachPair tries all pairs in the long tier. Otherwise it tries each caller with a service and a ledger in turn.
func eachPair(t *testing.T, try func(t *testing.T, c pairCaller, kind *experiments.System)) {
	tier.Middle(t)
	kinds := systems.Builtin().Systems
	for _, p := range product.All(systems.Builtin()) {
		named := *p.Kind
		named.Kind, kinds = p.Name, append(kinds, &named)
	}
	for _, kind := range kinds {
		for j, c := range pairCallers {
			if !scenariotest.Long() && kind.Kind != [...]string{"ledger", "service"}[j%2] {
				continue
			}
			t.Run(kind.Kind+"/"+c.name, func(t *testing.T) {
				t.Parallel()
				if f, err := readPair(c.scenario(kind)); err == nil {
					focus.Scenarios(t, f.Variants...)
					try(t, c, kind)
				} else if c.name != "cache" { // only a cache needs certain operations behind it
					t.Fatal(err)
				} else if focus.Limited() {
					t.Skip("there is no such pair, so it must not count as a case that passed")
				}
				if t.Failed() {
					t.Log("\n" + c.scenario(kind))
				}
			})
		}
	}
}

func studyPair(t *testing.T, f *experiments.File, each bool) *spof.Result {
	study, err := spof.New(f, f.Variants[0], spof.Options{Registry: systems.Builtin(), Seed: 1, Workers: 1, Replications: 1, Each: each})
	if err != nil {
		t.Fatal(err)
	}
	r, err := study.Run()
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// entrance returns the only machine of last that can be asked, and whether a call changes data.
func entrance(t *testing.T, s *experiments.Scenario) (selector string, keeps bool) {
	w := s.Build(sim.Options{Seed: 1})
	defer w.Engine.Close()
	asked := w.Port("last").Machines
	if len(asked) != 1 {
		t.Fatalf("%d machines can be asked: give the kind its smallest size", len(asked))
	}
	return w.SelectorOf(w.Cluster.Node(asked[0].ID).Host().ID()), s.Store("last") != "" && s.UsualVerb("last").Mutates
}

// TestNeed: where work depends on one machine, spof names it, and year charges its outages.
func TestNeed(t *testing.T) {
	eachPair(t, func(t *testing.T, c pairCaller, kind *experiments.System) {
		f, _ := readPair(c.scenario(kind))
		machine, keeps := entrance(t, f.Variants[0])
		needed := keeps || c.name != "fallback"
		r := studyPair(t, f, false)
		if named := slices.ContainsFunc(r.Singles(spof.Stops), func(l *spof.Loss) bool { return cmp.Or(l.Machine, l.Target) == machine }); named != needed {
			t.Errorf("%s is needed: %v, and the single points are %v (%s)", machine, needed, r.Points, r.Why)
		}
		chargesOutage(t, c, kind, machine, needed)
	})
}

// chargesOutage lets a machine be down for an hour in ten. Waiting for up to a minute is allowed,
// so at least 59 of those minutes are bad.
func chargesOutage(t *testing.T, c pairCaller, kind *experiments.System, machine string, needed bool) {
	const most = 1 - 59.0/600
	settings := []string{"faults.wear={crash: " + machine + ", life: exponential(9h), repair: 1h}"}
	if c.waits {
		settings = append(settings, "load.users.fulfil-within=1m")
	}
	f, err := readPair(c.scenario(kind), settings...)
	if err != nil {
		t.Fatal(err)
	}
	const budget = 16 * year.WorkPerSecond
	study, err := year.New(f.Variants[0], year.Options{Goal: 0.97, Seed: 1, Workers: 1, Work: budget})
	if err != nil {
		t.Fatal(err)
	}
	r := new(year.Result)
	for work := int64(budget / 256); work <= budget && !r.Met && !r.Missed; work *= 2 {
		if err := study.Refine(work); err != nil {
			t.Fatal(err)
		}
		r = study.Result(0.999)
	}
	if share := r.Judged().Availability; r.Missed != needed || needed && share.Low > most {
		t.Errorf("%s is needed: %v, and of a year %+v is fulfilled; missed: %v (%s)", machine, needed, share, r.Missed, r.Judged().Unknown.What)
	}
}

// TestEquals: machines that spof takes for equal have the same outcome if each is tried.
func TestEquals(t *testing.T) {
	eachPair(t, func(t *testing.T, c pairCaller, kind *experiments.System) {
		settings := []string{"sites={A: 3}"}
		for _, setting := range []string{"systems.last.machines=3", "systems.front.machines=3", "systems.last.check=1s"} {
			if _, err := readPair(c.scenario(kind), append(settings, setting)...); err == nil {
				settings = append(settings, setting)
			}
		}
		f, err := readPair(c.scenario(kind), settings...)
		if err != nil {
			t.Fatal(err)
		}
		grouped := slices.DeleteFunc(studyPair(t, f, false).Losses, func(l *spof.Loss) bool { return l.Equals == nil })
		if len(grouped) == 0 {
			if strings.Contains(c.scenario(kind), "last: {kind: service") {
				t.Error("the machines of a service are not taken for equal, so the law is not tried")
			}
			return
		}
		// Whether a request meets the machine before it is missed is chance.
		lasting := func(o spof.Outcome) spof.Outcome {
			if o == spof.Recovers {
				return spof.Harmless
			}
			return o
		}
		alone := make(map[string]spof.Outcome)
		for _, l := range studyPair(t, f, true).Losses {
			alone[cmp.Or(l.Machine, l.Target)] = l.Outcome
		}
		for _, l := range grouped {
			for _, equal := range l.Equals {
				if lasting(alone[equal]) != lasting(l.Outcome) {
					t.Errorf("%s stands for %s with %q, which by itself is %q (%v)", l.Target, equal, l.Outcome, alone[equal], settings)
				}
			}
		}
	})
}
