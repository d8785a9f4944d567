package saga

import (
	"cmp"
	"embed"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/retry"
	"nines/nodes/transactions/ledger"
	protocol "nines/nodes/transactions/saga"
	"nines/sim"
)

//go:embed lessons references
var files embed.FS

// Kind is an orchestrator of sagas.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "saga",
		Doc: "A saga orchestrator, which runs each request as a sequence of calls to other systems. A request is called an order, and each call a step. If a step fails " +
			"or is declined, the earlier steps are undone by compensating calls, last step first. Use it to find out whether failures leave " +
			"orders half done, such as paid but never shipped.\n\n" +
			"A step whose outcome is unknown is compensated too. " +
			"After a crash, the orchestrator resumes from its log and repeats the call that was in progress. All " +
			"attempts of a call carry the same idempotency key, so a `ledger` can deduplicate them. " +
			"A user's retry joins the existing order, and receives its response.\n\n" +
			"For availability, a declined order counts as a successful response, and a failed order does not. If a step reaches a ledger or a store, the " +
			"checks inspect its actual effects there.",
		Differences: []experiments.Difference{
			{Product: "Temporal", Text: "Temporal retries every activity indefinitely by default: set " +
				"`persist: true` on each step to match. It detects a failed worker through the activity's timeout. In the model the " +
				"orchestrator makes the calls itself, and repeats them as soon as it has a leader again."},
			{Product: "Temporal", Text: "A Temporal workflow is code, with branches, timers and parallel activities. In the model the steps " +
				"are a list. Temporal can restart a failed workflow under the same ID; in the model a retry receives the original failure."},
			{Product: "Apache Seata", Text: "Seata's TCC mode confirms each step, and holds no database lock between try and confirm. The " +
				"closest model is a saga whose ledgers have `undo: fenced`, which rejects a request that arrives after its undo. Seata's XA mode corresponds to `protocol: two-phase`."},
			{Product: "Debezium", Text: "Debezium's outbox relay tails the database log: set the outbox polling interval `relay: 0s` to match. " +
				"Debezium is a separate process; in the model the relay crashes and restarts with the orchestrator."},
			{Product: "Eventuate", Text: "Eventuate also supports choreographed sagas, in which services react to each other's events. In the model " +
				"nothing calls back to the orchestrator, so a step that goes through a queue or a log is complete once its message is acknowledged."},
		},
		Verbs:    []*ask.Verb{protocol.Place},
		Usual:    []string{"all-or-nothing(%s)", "stuck(%s)", "completed(%s)"},
		Events:   []*nodes.Event{protocol.Resumed},
		Measures: measuresOfSagas(),
		Files:    files,
		New:      func() experiments.Options { return new(options) },
	}
}

// instance is an orchestrator that has been built.
type instance struct {
	account
	world    *experiments.World
	name     string
	machines []nodes.ID
	seen     int               // how many orders Waiting has looked at
	open     []*protocol.Order // those of them that were unfinished

	names     []string // of the steps, and then of the publications
	recording recording
}

// account is what a run leaves for the measures.
type account struct {
	*protocol.Options
	targets map[*protocol.Call]target
	ways    uint64        // identities that an order takes
	spacing uint64        // of the operations of loads
	pause   time.Duration // the longest time in which nothing happens to an unfinished order, without a fault

	logs      shared.Replicas[ask.ID] // only beside histories
	forgotten map[ask.ID]bool         // orders that no machine has any more
	wiped     map[string]bool         // systems behind it that have lost a disk
	unsettled map[string]bool         // systems behind one that still has messages or requests
}

// target is where a call goes.
type target struct {
	system, asked string
	ways          uint64 // identities that it takes
}

// Build adds the machines.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	s := o.Options
	b := &instance{account: account{Options: &s, targets: make(map[*protocol.Call]target), spacing: w.Spacing()}, world: w, name: name}
	s.Backoff.Shape, s.Group, s.Journal = retry.Equal, shared.Group(o.Election), &protocol.Journal{Now: w.Engine.Now}
	for i := range o.steps {
		t := &o.steps[i].Options
		b.names = append(b.names, o.steps[i].Name)
		s.Steps = append(s.Steps, protocol.Step{Do: b.call(t.callee(o.steps[i].Name), t.verb, t.byClient, t.Settings()), Persistent: t.persistent})
	}
	for i := range o.publish {
		c := &o.publish[i].Options
		b.names = append(b.names, o.publish[i].Name)
		s.Publish = append(s.Publish, b.call(c.callee(o.publish[i].Name), c.verb, c.byClient, c.Settings()))
	}
	for i := range o.steps { // last, so that the other calls have the same identities with and without them
		b.addEnd(&s.Steps[i], &o.steps[i].Options)
	}
	if b.pause += o.Settling(); o.repeats() {
		b.pause += o.Backoff.Max + o.Poll
	}
	b.machines = o.Add(w, name, func() nodes.Protocol { return protocol.New(&s) })
	return b
}

// addEnd adds the calls that end a step. They have one attempt each, because the orchestrator repeats them.
func (b *instance) addEnd(made *protocol.Step, t *step) {
	system := b.targets[made.Do].system
	once := ask.Policies{Timeout: t.Settings().Timeout}
	switch {
	case b.TwoPhase:
		made.Undo = b.call(system, t.verb, t.byClient, once)
		commit := *made.Undo // an order has only one of the two, so they can share their identities
		made.Commit = &commit
		made.Do.Verb, made.Undo.Verb, made.Commit.Verb = ledger.Prepare, ledger.Abort, ledger.Commit
		b.targets[made.Commit] = b.targets[made.Undo]
	case t.undo != nil:
		if t.undo.to == "" {
			once.WriteLevel, once.Query = t.Settings().WriteLevel, t.Settings().Query
		}
		made.Undo, made.Attempts = b.call(cmp.Or(t.undo.to, system), t.undo.verb, t.byClient, once), t.undo.attempts
	}
}

func (b *instance) call(system, asked string, byClient bool, p ask.Policies) *protocol.Call {
	w := b.world
	c := &protocol.Call{ByClient: byClient, Beside: b.ways, Limit: limit(p), Dial: func(env *nodes.Env) *ask.Caller { return w.Caller(env, b.name, system, p) }}
	c.Verb, c.Endpoint, _ = resolve(w.Scenario, system, asked) // it was checked
	b.targets[c] = target{system, cmp.Or(asked, c.Verb.Name), w.Ways(system)}
	b.ways += w.Ways(system)
	b.pause = max(b.pause, c.Limit)
	return c
}

// Members returns the machines.
func (b *instance) Members() []nodes.ID { return b.machines }

// Port returns them for those who ask.
func (b *instance) Port() ask.Port { return protocol.Port(b.world.Cluster, b.machines) }

// forgets returns what tells whether an order is gone for good. While nobody leads, the log may
// still have it.
func (b *instance) forgets() func(ask.ID) bool {
	var memories []func(ask.ID) bool
	up := false
	for _, id := range b.machines {
		n := b.world.Cluster.Node(id)
		if m := protocol.Memory(n.Protocol()); m != nil && (!n.Paused() || b.Volatile) {
			memories = append(memories, m)
		}
		up = up || n.Up()
	}
	return func(id ask.ID) bool {
		canTell := memories != nil || b.Volatile && !up
		return canTell && !slices.ContainsFunc(memories, func(has func(ask.ID) bool) bool { return has(id) })
	}
}

// Outlook waits for the orders that have met a failure, and go on after their backoff.
func (b *instance) Outlook(changed sim.Time) experiments.Outlook {
	return experiments.Outlook{Until: changed.Add(b.pause), Backlog: b.Waiting()}
}

// Waiting returns how many orders are unfinished.
func (b *instance) Waiting() (count int64) {
	b.open, b.seen = append(b.open, b.Journal.Orders[b.seen:]...), len(b.Journal.Orders)
	b.open = slices.DeleteFunc(b.open, func(o *protocol.Order) bool { return !b.unfinished(o) })
	forgotten := b.forgets()
	for _, o := range b.open {
		if !forgotten(o.ID) {
			count++
		}
	}
	return count
}

// Account returns the journal, with what only the end of the run can tell.
func (b *instance) Account() any {
	a, forgotten := b.account, b.forgets()
	a.logs = shared.OfGroup(b.world, b.machines, protocol.Logged)
	a.forgotten, a.unsettled, a.wiped = make(map[ask.ID]bool), make(map[string]bool), make(map[string]bool)
	for _, o := range a.Journal.Orders {
		if forgotten(o.ID) {
			a.forgotten[o.ID] = true
		}
	}
	for _, system := range behind(b.world.Scenario, b.name) {
		a.wiped[system] = slices.ContainsFunc(b.world.System(system).Members(), func(id nodes.ID) bool {
			d := b.world.Cluster.Node(id).Disk()
			return d != nil && d.Wipes() > 0
		})
		if busy(b.world.System(system)) {
			for _, fed := range behind(b.world.Scenario, system) {
				a.unsettled[fed] = true
			}
		}
	}
	return a
}

// busy tells whether a queue, a log, a saga or a service may still make calls for what it has got.
func busy(system experiments.Instance) bool {
	switch s := system.(type) {
	case interface{ Waiting() int64 }:
		return s.Waiting() > 0
	case interface{ Present() int64 }:
		return s.Present() > 0
	}
	return false
}

// behind returns all systems that one uses, by way of others too.
func behind(s *experiments.Scenario, system string) []string {
	all := []string{system}
	for i := 0; i < len(all); i++ {
		for _, used := range s.System(all[i]).Uses() {
			if s.System(used) != nil && !slices.Contains(all, used) { // the decoder asks before it has refused a wrong name
				all = append(all, used)
			}
		}
	}
	return all[1:]
}
