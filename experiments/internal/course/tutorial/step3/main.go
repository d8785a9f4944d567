package main

import (
	"cmp"
	"encoding/json"
	"os"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/replication/register"
)

// store is the memory of one machine. A crash empties it.
type store struct{ entries map[uint64]entry }

// Counter and Writer are the version.
type entry struct{ Key, Value, Counter, Writer uint64 }

type query struct{ Key uint64 }

func compare(a, b entry) int {
	return cmp.Or(cmp.Compare(a.Counter, b.Counter), cmp.Compare(a.Writer, b.Writer))
}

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
	answer := func(e entry) { request.Reply(env, done(e)) }
	switch m := m.(type) {
	case register.Read:
		read(env, m, answer)
	case register.Write:
		write(env, m, answer)
	case query:
		env.Reply(s.entries[m.Key])
	case entry:
		s.keep(env, m, func() { request.Reply(env, m) })
	}
}

func write(env *nodes.Env, w register.Write, answer func(entry)) {
	majority(env, query{w.Key}, func(newest entry) {
		majority(env, entry{w.Key, w.Value, newest.Counter + 1, w.ID}, answer)
	})
}

func read(env *nodes.Env, r register.Read, answer func(entry)) {
	majority(env, query{r.Key}, answer)
}

// majority sends m to all machines. When most have answered, it
// passes on the newest answer. Otherwise the client times out.
func majority(env *nodes.Env, m nodes.Message, then func(entry)) {
	var answers []entry
	for _, member := range env.Members() {
		env.Call(member, m, time.Second, func(answer nodes.Message, ok bool) {
			if !ok {
				return
			}
			answers = append(answers, answer.(entry))
			if len(answers) == len(env.Members())/2+1 {
				then(slices.MaxFunc(answers, compare))
			}
		})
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

func (s *store) apply(e entry) {
	if compare(e, s.entries[e.Key]) > 0 {
		s.entries[e.Key] = e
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
