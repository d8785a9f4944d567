package main

import (
	"os"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/replication/register"
)

// store is the memory of one machine. A crash empties it.
type store struct{ entries map[uint64]entry }

type entry struct{ Key, Value uint64 }

func (s *store) Start(env *nodes.Env) { s.entries = map[uint64]entry{} }

func (s *store) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	switch m := m.(type) {
	case register.Read:
		env.Reply(done(s.entries[m.Key]))
	case register.Write:
		s.entries[m.Key] = entry{m.Key, m.Value}
		env.Reply(done(s.entries[m.Key]))
	}
}

func done(e entry) register.Result {
	return register.Result{Outcome: register.Done, Value: e.Value}
}

// vocabulary is all that comes with nines, and this store.
func vocabulary() *experiments.Registry {
	registry := systems.Builtin()
	boot := func() nodes.Protocol { return new(store) }
	registry.Systems = append(registry.Systems, systems.Store("mine", "My register.", boot))
	return registry
}

func main() { os.Exit(cli.Run(vocabulary(), os.Args[1:], os.Stdin, os.Stdout, os.Stderr)) }
