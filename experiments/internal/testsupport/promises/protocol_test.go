package promises

//lint:file-ignore SA1019 This file also passes with release 6678434.

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"testing"
	"time"

	"nines/experiments/cli"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/replication/register"
)

// snapshot is sent as a pointer, and holds a map and a pointer.
type snapshot struct {
	Values map[uint64]uint64
	Taken  *time.Duration
}

func (*snapshot) Kind() string { return "snapshot" }

// copier serves from its first member, which sends snapshots to the second one
// and gets the last of them back after a crash.
type copier struct {
	members []nodes.ID
	values  map[uint64]uint64
}

func (c *copier) Start(env *nodes.Env) { env.SetTimer(nodes.Tag{}, 100*time.Millisecond) }

func (c *copier) Timer(env *nodes.Env, _ nodes.Tag) {
	for _, other := range c.members {
		if other != env.ID() && len(c.values) > 0 {
			env.Send(other, &snapshot{maps.Clone(c.values), new(time.Duration(env.Now()))})
		}
	}
	c.Start(env)
}

func (c *copier) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	first := c.members[0]
	if s, ok := m.(*snapshot); ok {
		if env.ID() != first || len(c.values) == 0 {
			c.values = maps.Clone(s.Values)
		}
		return
	}
	if env.ID() != first {
		client := env.Request()
		env.Call(first, m, time.Second, func(answer nodes.Message, ok bool) {
			if ok {
				client.Reply(env, answer)
			}
		})
		return
	}
	switch m := m.(type) {
	case register.Read:
		env.Reply(register.Result{Outcome: register.Done, Value: c.values[m.Key]})
	case register.Write:
		c.values[m.Key] = m.Value
		env.Reply(register.Result{Outcome: register.Done})
	}
}

// The store is linearizable only if the snapshots arrive.
const copierScenario = `
sites:   {A: 2}
systems: {store: {kind: copier}}
load:
  writers: {calls: store, open: 50/s, reads: 0%, keys: uniform(20), to: 1s}
  readers: {calls: store, open: 50/s, reads: 100%, keys: uniform(20), from: 4s}
faults:  {bounce: {crash: store.A1, at: 2s, for: 1s}}
measure: {to: 7s}
expect:  [linearizable(store), yield(readers) = 100%]
`

func TestAProtocolWithMapsInItsMessages(t *testing.T) {
	type boot func([]nodes.ID) nodes.Protocol // a type with a name must fit too
	registry := systems.Builtin()
	registry.Systems = append(registry.Systems, systems.Store("copier", "It sends snapshots.",
		boot(func(members []nodes.ID) nodes.Protocol { return &copier{members, map[uint64]uint64{}} })))
	file, out := filepath.Join(t.TempDir(), "copier.yaml"), t.TempDir()+"/out"
	if err := os.WriteFile(file, []byte(copierScenario), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"run", file, "-o", out}, {"replay", out}, {"trace", out}} {
		var said bytes.Buffer
		if code := cli.Run(registry, args, nil, &said, &said); code != cli.Met {
			t.Fatalf("%s: exit code %d\n%s", args[0], code, &said)
		}
	}
}
