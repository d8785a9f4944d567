package main

import (
	"os"
	"time"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/replication/register"
)

// primary keeps all values on the first machine; the others pass requests on.
type primary struct{ values map[uint64]uint64 }

func (p *primary) Start(*nodes.Env) { p.values = make(map[uint64]uint64) }

func (p *primary) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	if first := env.Members()[0]; env.ID() != first {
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
		env.Reply(register.Result{Outcome: register.Done, Value: p.values[m.Key]})
	case register.Write:
		p.values[m.Key] = m.Value
		env.Reply(register.Result{Outcome: register.Done})
	}
}

// vocabulary returns everything that comes with nines, and this store.
func vocabulary() *experiments.Registry {
	registry := systems.Builtin()
	registry.Systems = append(registry.Systems, systems.Store("single", "One machine keeps all values, in memory.",
		func() nodes.Protocol { return new(primary) }))
	return registry
}

func main() { os.Exit(cli.Run(vocabulary(), os.Args[1:], os.Stdin, os.Stdout, os.Stderr)) }
