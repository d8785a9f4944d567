package trace_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/experiments/trace"
	"nines/nodes"
	"nines/nodes/replication/register"
	"nines/sim/golden"
	"nines/sim/tier"
)

// told prints sentences, one a line.
func told(story []trace.Sentence) string {
	var text strings.Builder
	for _, sentence := range story {
		fmt.Fprintln(&text, trace.Printable(sentence.String()))
	}
	return text.String()
}

// story tells a run.
func story(t *testing.T, s *experiments.Scenario, o trace.Options) []byte {
	t.Helper()
	recorded, seen := record(t, s, o)
	return []byte(told(recorded.Story(trace.Violations(seen)...)))
}

// TestStories tells each variant of cap, and a run with all sorts of faults.
func TestStories(t *testing.T) {
	for _, s := range append(shipped(t), variants(t, "hardship", []byte(hardship))...) {
		name := s.Name
		if name == "" {
			name = "hardship"
		}
		t.Run(name, func(t *testing.T) {
			if name != "one" && name != "hardship" {
				tier.Middle(t)
			}
			golden.Equal(t, "testdata/"+name+".txt", story(t, s, seed(1)))
		})
	}
}

// faults are of every kind that has words of its own.
const faults = `
sites:   {A: 2, B: 3}
links:   {default: 1ms}
systems: {store: {kind: quiet}}
load:    {left: {at: A, calls: store, open: 1/s}}
faults:
  deaf:     {one-way: [A, B1], at: 1s, for: 100ms}
  bridge:   {bridge: [B1, A, B2+B3], at: 2s, for: 100ms}
  ring:     {ring: [A1, A2, B1, B2], at: 3s, for: 100ms}
  grey:     {degrade: [A, B], latency: 10, at: 4s, for: 100ms}
  forget:   {amnesia: B1, at: 5s, for: 100ms}
  jump:     {clock-jump: B1, by: -250ms, at: 6s}
  drift:    {clock-drift: B1, ppm: 200, at: 7s}
  rot:      {rot: B2, sectors: 3, at: 8s}
  bad-disk: {dead-disk: B3, at: 9s, for: 1ms}
  flap:     {pause: A1, at: 10s, for: 10ms, every: 100ms, until: 11s}
measure: {to: 11s}
`

// A story and a chain have the same words for a fault.
func TestFaultsAreToldWithTheirGroupsAndParameters(t *testing.T) {
	for fault, want := range map[string]string{
		"bridge: [db.4, db.2+db.3, db.1]":         "db.2 and db.3 are partitioned from db.1, but db.4 still reaches each side",
		"bridge: [db.4+db.5, db.1, db.2, db.3]":   "[db.1], [db.2], [db.3] are partitioned from each other, but db.4 and db.5 still reach each side",
		"partition: [db.1, db.2+db.3, db.4]":      "[db.1], [db.2 and db.3], [db.4] are partitioned from each other",
		"partition: [db.1, db.2], loss: 7%":       "db.1 is partitioned from db.2: 7% lost",
		"one-way: [db.1+db.2, db.3], hold: true":  "messages from db.1 and db.2 do not reach db.3; messages are held until the partition heals",
		"degrade: [db.1+db.2, db.3], loss: 100%":  "the links from db.1 and db.2 to db.3 degrade in both directions: 100% lost",
		"slow-disk: db.1, factor: 3":              "disk access is slow on db.1: 3 times the latency",
		"full-disk: db.1":                         "disk space runs out on db.1",
		"full-disk: db.1, after: 1KiB":            "disk space runs out on db.1: once 1024B are in use",
		"lost-writes: array.disk2":                "some disk writes are lost on array.disk2: 1% of all writes",
		"leak: db.1, fills: 'uniform(1s, 2s)'":    "memory leaks on db.1: full after uniform(1s, 2s)",
		"fail: array.disk1+array.disk2":           "a failure takes out array.disk1 and array.disk2",
		"fail: each(disk), life: exponential(1y)": "each(disk) fails once its time to failure has elapsed",

		"late-message: [db.1, db.2], message: 'hold: true'": "it waits for a message from db.1 to db.2, to hold it back",
	} {
		recorded, figure := chainOf(t, `
systems: {db: {kind: raft, replicas: 5}, array: {kind: raid}}
faults: {it: {`+fault+`, at: 0s}}
measure: {to: 20ms}`, false)
		if story := told(recorded.Story()); !strings.Contains(story, "fault \"it\" begins: "+want+"\n") {
			t.Errorf("want %q in the story\n%s", want, story)
		}
		if chain, _ := closeUps(figure); !strings.Contains(chain, ": "+want+" (fault \"it\")") {
			t.Errorf("want %q in the chain\n%s", want, chain)
		}
	}
}

func TestOutcomesAreToldInWords(t *testing.T) {
	for kind, want := range map[string][]string{
		"primary, replicas: 3": {"result: refused, not the primary", "result: ok, value [1-9]"},
		"log":                  {"produced: problem fine"},
	} {
		recorded, _ := chainOf(t, `
systems: {db: {kind: `+kind+`}}
load: {users: {calls: db, open: 100/s}}
measure: {to: 1s}`, false)
		var messages strings.Builder
		for _, m := range recorded.Messages {
			fmt.Fprintf(&messages, "%s: %s\n", m.Kind, m.Text)
		}
		wantInOrder(t, messages.String(), want...)
	}
}

// quiet is a store that takes no notice of anything.
type quiet struct{}

func (quiet) Start(*nodes.Env) {}
func (quiet) Receive(env *nodes.Env, _ nodes.ID, _ nodes.Message) {
	env.Reply(register.Result{Outcome: register.Done})
}

// TestEveryFaultHasWords of its own, or the scenario's.
func TestEveryFaultHasWords(t *testing.T) {
	vocabulary := systems.Builtin()
	vocabulary.Systems = append(vocabulary.Systems, systems.Store("quiet", "It takes no notice.",
		func() nodes.Protocol { return quiet{} }))
	file, err := decode.File("faults", []byte(faults), nil, vocabulary)
	if err != nil {
		t.Fatal(err)
	}
	golden.Equal(t, "testdata/faults.txt", story(t, file.Variants[0], seed(1)))
}
