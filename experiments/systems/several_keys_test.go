package systems_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/replication/primary"
)

// gapped keeps values on one machine. It brings a write to several keys to one after the
// other, with a gap between them.
type gapped struct {
	gap    time.Duration
	values map[uint64]ask.Value
}

func (g *gapped) Start(*nodes.Env) { g.values = make(map[uint64]ask.Value) }

func (g *gapped) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	asked, request, answer := m.(ask.Request), env.Request(), ask.Answer{Outcome: ask.OK}
	keys := append([]uint64{asked.Key}, asked.More...)
	if !asked.Verb.Mutates {
		answer.Result = g.values[asked.Key]
		for _, key := range keys {
			answer.List = append(answer.List, g.values[key])
		}
		if asked.Verb == ask.Read {
			answer.List = nil
		}
		env.Reply(answer)
		return
	}
	var next func()
	next = func() {
		for len(keys) > 0 {
			g.values[keys[0]] = asked.Arg
			if keys = keys[1:]; g.gap > 0 {
				env.After(g.gap, next)
				return
			}
		}
		request.Reply(env, answer)
	}
	next()
}

// plainly are the options of a store that is asked with ask.Plain.
type plainly struct{ experiments.Options }

func (p plainly) Build(w *experiments.World, name string) experiments.Instance {
	built := p.Options.Build(w, name).(experiments.Servers)
	built.Codec = ask.Plain{}
	return built
}

// several returns a registry with stores that write to several keys at one instant, and
// with a gap.
func several() *experiments.Registry {
	registry := systems.Builtin()
	for _, gap := range []time.Duration{0, 2 * time.Millisecond} {
		store := systems.Store("gap-"+gap.String(), "Values on one machine.", func() nodes.Protocol { return &gapped{gap: gap} })
		options := store.New
		store.Verbs, store.New = protocol.Verbs, func() experiments.Options { return plainly{options()} }
		registry.Systems = append(registry.Systems, store)
	}
	return registry
}

// Who writes to several keys with a gap between them is caught by those who read several
// of them, also through a service. Each key by itself is right.
func TestOperationsOnSeveralKeysTakeEffectAtOneInstant(t *testing.T) {
	for _, row := range []struct {
		db, faults string
		want       experiments.Verdict
	}{
		{"{kind: primary, replicas: 3, lease: 300ms}", "stop: {crash: db.leader, at: 4s, for: 1s}", experiments.Holds},
		{"{kind: gap-0s, replicas: 1}", "", experiments.Holds},
		{"{kind: gap-2ms, replicas: 1}", "", experiments.Violated},
	} {
		told, o := judgements(t, several(), `
links: {default: exponential(2ms)}
systems: {web: {kind: service, machines: 2, calls: {db: {timeout: 300ms, retry: 2}}}, db: `+row.db+`}
load:
  users: {calls: web, open: 100/s, keys: uniform(10), touches: 3, asks: {read-many: 40%, write-many: 40%, read: 10%, write: 10%}}
  proof: {calls: db, script: [{at: 1s, write-many: [13, 15]}, {at: 2s, compare-and-set: 15}, {at: 3s, read-many: [15, 13, 14]}]}
faults: {`+row.faults+`}
measure: {to: 10s, report: [linearizable(db), linearizable(users), read-your-writes(db)]}
`)
		for _, measure := range []string{"linearizable(db)", "linearizable(users)"} {
			q := told[measure]
			if q.Verdict != row.want {
				t.Errorf("%s of %s is %v: %s\n%s", measure, row.db, q.Verdict, q.Reason, q.Witness)
			}
		}
		wrote, set, read := o.Load("proof").Ops[0], o.Load("proof").Ops[1], o.Load("proof").Ops[2]
		if set.Mismatch || !slices.Equal(read.List, []ask.Value{set.Arg, wrote.Arg, ask.Nil}) {
			t.Errorf("%s: one after another\n%s", row.db, o.Load("proof").Ops)
		}
		if q := told["read-your-writes(db)"]; q.Verdict == experiments.Violated { // beside a compare-and-set it is undecided
			t.Errorf("%s: %s\n%s", row.db, q.Reason, q.Witness)
		}
	}
}

// Who cannot do an operation on several keys refuses it before the run.
func TestWhoRefusesOperationsOnSeveralKeys(t *testing.T) {
	for load, want := range map[string]string{
		"calls: db, keys: uniform(2)":             "",
		"calls: db, keys: uniform(2), touches: 3": "a multi-key operation touches 3 keys, but the workload has fewer",
		"calls: db":                                  "a multi-key operation touches 2 keys, but the workload has fewer",
		"calls: registers, keys: uniform(9)":         "read-many",
		"calls: cache, keys: uniform(9)":             "read-many",
		"calls: web, keys: uniform(9), touches: 200": "read-many",
	} {
		_, err := decode.File("db.yaml", []byte(`
systems:
  web: {kind: service, calls: {cache: {}}}
  cache: {kind: cache, calls: {db: {}}}
  db: {kind: primary, replicas: 3}
  registers: {kind: register, replicas: 3}
load: {users: {`+load+`, open: 10/s, asks: {read-many: 100%}}}
measure: {to: 5s}
`), nil, systems.Builtin())
		if (err == nil) != (want == "") || err != nil && (!strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "errors in")) {
			t.Errorf("%s: %v, want %q", load, err, want)
		}
	}
}
