package queue_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems/queue"
	"nines/experiments/systems/register"
	"nines/experiments/systems/service"
	"nines/experiments/systems/sharded"
	"nines/sim"
)

func registry() *experiments.Registry {
	return scenariotest.Registry(queue.Kind(), service.Kind(), register.Kind())
}

// measured runs a scenario once and returns its reported measures.
func measured(t *testing.T, text string, settings ...string) map[string]experiments.Quantity {
	t.Helper()
	s := scenariotest.Decode(t, registry(), text, settings...).Variants[0]
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	all := make(map[string]experiments.Quantity)
	for _, m := range s.Measures {
		all[m.Text] = m.Evaluate(o)
	}
	return all
}

const visitors = `
systems: {jobs: {kind: queue, disk: 20ms}}
load:    {users: {calls: jobs, open: 50/s, asks: {publish: 40%, receive: 40%, acknowledge: 20%}}}
faults:  {bounce: {crash: jobs, at: 5s, for: 1s}}
measure: {to: 20s, report: [lost(jobs), repeated(jobs), linearizable(jobs)]}
`

// Clients publish and receive through a crash of the queue. One that confirms before its
// disk has synced loses messages, and delivers others that were acknowledged.
func TestClientsWhoReceive(t *testing.T) {
	sound := measured(t, visitors)
	if sound["lost(jobs)"].Num != 0 || sound["repeated(jobs)"].Num == 0 || sound["linearizable(jobs)"].Verdict != experiments.Holds {
		t.Errorf("a sound queue: %+v", sound)
	}
	broken := measured(t, visitors, "systems.jobs.sync=false", "systems.jobs.disk=500ms")
	if broken["lost(jobs)"].Num == 0 || broken["linearizable(jobs)"].Verdict != experiments.Violated {
		t.Errorf("a queue that does not sync: %+v", broken)
	}
}

const failing = `
systems:
  jobs:    {kind: queue, visibility: 1s, deliveries: 3, calls: {workers: {}}}
  workers: {kind: service, errors: 100%}
load:    {users: {calls: jobs, open: 10/s, arrivals: constant}}
measure: {to: 10s, drain: 10s, report: [lost(jobs), deliveries(jobs), "amount(dead-lettered, jobs)", "amount(dropped, jobs)", "sojourn(jobs)"]}
`

// What no worker can handle is given up: kept for people to look at, or lost.
func TestPoison(t *testing.T) {
	kept, dropped := measured(t, failing), measured(t, failing, "systems.jobs.dead-letters=false")
	for _, c := range []struct {
		name string
		have experiments.Quantity
		want int64
	}{
		{"lost", kept["lost(jobs)"], 0}, {"dead letters", kept["amount(dead-lettered, jobs)"], 99},
		{"lost without dead letters", dropped["lost(jobs)"], 99}, {"dropped", dropped["amount(dropped, jobs)"], 99},
		{"deliveries", kept["deliveries(jobs)"], 3 * 99},
	} {
		if c.have.Num != c.want {
			t.Errorf("%s: %d, want %d", c.name, c.have.Num, c.want)
		}
	}
	if kept["sojourn(jobs)"].Defined() {
		t.Error("no message was handled, and there is a sojourn")
	}
}

// Wrong parameters are refused where they stand.
func TestWrongParameters(t *testing.T) {
	for setting, want := range map[string]string{
		"systems.jobs.machines=64":                                   "at most 63 machines",
		"systems={jobs: {calls: {more: {}}}, more: {kind: service}}": "use a queue for each",
		"systems.jobs.calls.workers.fallback=true":                   "nobody has handled",
		"systems.jobs.poison=101%":                                   "poison",
		"systems.jobs.calls.workers.do=eat":                          "system \"workers\" does not support the operation eat",
		"systems.jobs.calls.workers.budget=10%":                      "also set `retry`",
		"load.users.asks={read: 100%}":                               "known here: publish",
	} {
		_, err := decode.File("test.yaml", []byte(failing), []string{setting}, registry())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", setting, err, want)
		}
	}
}

// A store knows that it is asked for transactions, and is judged by them. Many abort and come again.
func TestOrders(t *testing.T) {
	const text = `
systems: {jobs: {kind: queue, calls: {db: {do: transfer}}}, db: {kind: sharded, shards: 2, keys: 3}}
load: {users: {calls: jobs, open: 50/s, keys: uniform(3)}}
measure: {to: 2s}
`
	scenariotest.Expect(t, scenariotest.Registry(queue.Kind(), sharded.Kind()), text, "bank(db); serializable(db); aborts(db) >= 1")
}

func ExampleKind() {
	for _, verb := range queue.Kind().Verbs {
		fmt.Printf("%v: %s\n", verb, verb.Does)
	}
	// Output:
	// publish: publishes NEW
	// receive: asks for the next message (done: OLD)
	// acknowledge: acknowledges OLD
}
