package main

import (
	"encoding/json"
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

func (s *store) Start(env *nodes.Env) {
	s.entries = map[uint64]entry{}
	env.Recover(func(record []byte) {
		var e entry
		if err := json.Unmarshal(record, &e); err != nil {
			panic(err)
		}
		s.apply(e)
	}, nil)
}

func (s *store) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	request := env.Request() // to answer later
	switch m := m.(type) {
	case register.Read:
		env.Reply(done(s.entries[m.Key]))
	case register.Write:
		e := entry{m.Key, m.Value}
		for peer := range env.Peers() {
			env.Send(peer, e)
		}
		s.keep(env, e, func() { request.Reply(env, done(e)) })
	case entry:
		s.keep(env, m, func() {})
	}
}

// keep calls then when e is on the disk.
func (s *store) keep(env *nodes.Env, e entry, then func()) {
	record, _ := json.Marshal(e) // numbers cannot fail
	env.Keep(record, func() {
		s.apply(e)
		then()
	})
}

func (s *store) apply(e entry) { s.entries[e.Key] = e }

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
