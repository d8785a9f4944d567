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
		Doc: "An orchestrator that carries out each order in steps on other systems. If a step fails or says no, the steps before it are undone in reverse order. A step whose outcome is unknown is undone too. " +
			"After a crash it goes on from its log, and repeats the call that was under way. All attempts of one call have the same idempotency key, which a ledger can know again. " +
			"A user's retry finds the same order, and gets its answer. A no counts as an answer, and an order that fails as none. The checks see the true effects where a ledger or a store is behind a step.",
		Differences: []experiments.Difference{
			{Product: "Temporal", Text: "It retries every activity without end by default: say persist: true. It notices a dead worker by the time-out of the activity. Here the orchestrator makes the calls itself, and repeats them as soon as it leads again."},
			{Product: "Temporal", Text: "A workflow is code, with branches, timers and parallel activities. Here the steps are a list. A failed workflow may be started again under its ID; here the retry gets the failure."},
			{Product: "Apache Seata", Text: "Its TCC mode confirms each step and holds no lock of a database in between. A saga with undo: fenced at its ledgers comes closest. Its XA mode is protocol: two-phase."},
			{Product: "Debezium", Text: "Its outbox relay reads the log of the database: say relay: 0s. It is a process of its own; here the relay lives and dies with the orchestrator."},
			{Product: "Eventuate", Text: "It also has choreographed sagas, in which services answer each other's events. Here no call leads back to the orchestrator, so a step through a queue or a log is done when its message is confirmed."},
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
