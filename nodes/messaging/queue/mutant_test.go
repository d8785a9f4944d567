package queue_test

import (
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/hunt"
	"nines/experiments/scenariotest"
	kind "nines/experiments/systems/queue"
	"nines/experiments/systems/service"
	"nines/nodes"
	"nines/nodes/messaging/queue"
	"nines/sim/tier"
)

// buggy are the options of a queue that makes a mistake whenever it starts.
type buggy struct {
	experiments.Options
	bug queue.Bug
}

func (b buggy) Build(w *experiments.World, name string) experiments.Instance {
	w.Cluster.Watch(func(i nodes.Incident) {
		q, ok := i.Node.Protocol().(*queue.Queue)
		if !ok || i.What != nodes.Started {
			return
		}
		strike := q.Plant(b.bug)
		var try func()
		try = func() {
			if i.Node.Protocol() == nodes.Protocol(q) && (i.Node.Paused() || !strike()) {
				w.Engine.At(w.Engine.Now().Add(time.Millisecond), try)
			}
		}
		try()
	})
	return b.Options.Build(w, name)
}

// A hunt finds stranded messages by itself, and does not accuse a sound queue that is overloaded.
func TestHuntFindsStrandedMessages(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {jobs: {kind: queue, visibility: 1s, prefetch: 2, calls: {worker: {}}}, worker: {kind: service, service: 150ms}}
load: {users: {calls: jobs, open: 5/s}}
measure: {to: 10s}
expect: [lost(jobs) = 0]
`
	for name, c := range map[string]struct {
		bug        queue.Bug
		rate, want string
	}{
		"numbers afresh":     {queue.NumbersAfresh, "5/s", "drains(jobs)"},
		"forgets deliveries": {queue.ForgetsDeliveries, "5/s", "drains(jobs)"},
		"overloaded":         {func(*queue.Queue) {}, "10/s", ""},
	} {
		k := kind.Kind()
		sound := k.New
		k.New = func() experiments.Options { return buggy{sound(), c.bug} }
		registry := scenariotest.Registry(k, service.Kind())
		file := scenariotest.Decode(t, registry, text, "load.users.open="+c.rate)
		o := hunt.Options{Registry: registry, Seed: 1, Worlds: 100, Workers: 1}
		if c.want == "" && !scenariotest.Long() {
			o.Worlds = 15
		}
		r, err := hunt.Hunt(file, o)
		switch {
		case err != nil:
			t.Errorf("%s: %v", name, err)
		case r.Found == nil && c.want != "":
			t.Errorf("%s: nothing was found", name)
		case r.Found != nil && r.Rule != c.want:
			t.Errorf("%s: %s: %s\n%s", name, r.Rule, r.Why, r.YAML())
		case r.Found != nil:
			t.Logf("%s, world %d: %s\n%s", name, r.World, r.Why, r.YAML())
		}
	}
}
