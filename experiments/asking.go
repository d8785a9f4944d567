package experiments

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Asking is what a load or a system has asked of a system.
type Asking struct {
	From, To string
	Journal  *ask.Journal
}

// Servers are a system that has been built of machines each of which may be asked.
// What one of them cannot do another one may.
type Servers struct {
	World *World
	All   []nodes.ID
	Asked []nodes.ID // those that clients may ask; nil: all
	Codec ask.Codec
}

// Members returns all machines.
func (s Servers) Members() []nodes.ID { return s.All }

// Port returns the machines that clients may ask.
func (s Servers) Port() ask.Port {
	asked := s.Asked
	if asked == nil {
		asked = s.All
	}
	return ask.Port{Machines: ask.Machines(s.World.Cluster, asked), Codec: s.Codec, Alike: true}
}

// The events that everybody tells of who asks with policies.
var (
	opened   = &nodes.Event{Name: "opened", Noun: "breaker trip", Doc: "a circuit breaker opened, or opened again after its probes failed"}
	open     = &nodes.Event{Name: "open", Noun: "period with an open breaker", Doc: "a circuit breaker was open or half-open"}
	timedOut = &nodes.Event{Name: "timed-out", Unit: "timeouts", Frequent: true, Doc: "attempts timed out"}
	refused  = &nodes.Event{Name: "refused", Unit: "refused calls", Frequent: true, Doc: "a circuit breaker refused calls"}
	fallback = &nodes.Event{Name: "fallback", Unit: "fallbacks", Frequent: true, Doc: "fallbacks replaced calls that had failed"}

	// CallerEvents lists them.
	CallerEvents = []*nodes.Event{opened, open, timedOut, refused, fallback}
)

// Port returns what a system offers to whoever asks it.
func (w *World) Port(system string) ask.Port {
	port := w.System(system).Port()
	port.Name = system
	return port
}

// Caller returns what a machine of one system asks another one with.
func (w *World) Caller(env *nodes.Env, from, to string, p ask.Policies) *ask.Caller {
	return w.callerAt(w.PortFor(from, to, w.pooled(env, to, p)), env, from, to, p)
}

// MachineCaller is Caller for one machine of the other system, past its balancers.
func (w *World) MachineCaller(env *nodes.Env, from, to string, machine nodes.ID, p ask.Policies) *ask.Caller {
	all := w.PortFor(from, to, p)
	one := ask.Port{Name: to, Machines: ask.Machines(w.Cluster, []nodes.ID{machine}), Codec: all.Codec, Connect: all.Connect}
	return w.callerAt(one, env, from, to, p)
}

func (w *World) callerAt(port ask.Port, env *nodes.Env, from, to string, p ask.Policies) *ask.Caller {
	habits := ask.Habits{Site: w.Cluster.Node(env.ID()).Site()}
	client, journal := port.Dial(env, habits), w.journal(from, to, false)
	w.noteGuard(journal, p, from)
	var backup *ask.Backup
	if dial := w.backup(from, to, p); dial != nil {
		backup = dial(env, habits)
	}
	return ask.NewCaller(env, ask.Options{
		Name: to, Client: client, Backup: backup, Follower: w.followCalls(from, to, false, p),
		Policies: p, Journal: journal, Told: w.teller(from), Translate: w.Scenario.translation(from, to),
		Draw: func(purpose string) sim.Stream { return w.Engine.Draw(w.Engine.Key(purpose, sim.HashString(from))) },
	})
}

// journal returns where a system writes down what it asks of another one, or what it or a load
// asks of a fallback.
func (w *World) journal(from, to string, ofBackup bool) *ask.Journal {
	for _, a := range w.asked {
		if a.From == from && a.To == to && a.Journal.OfBackup == ofBackup {
			return a.Journal
		}
	}
	journal := ask.NewJournal(w.Engine)
	recorded := w.Scenario.Recorded == nil || slices.Contains(w.Scenario.Recorded, to)
	journal.Brief, journal.OfBackup = !w.Scenario.KeepsHistories() || !recorded, ofBackup
	expected := 0.0
	if !ofBackup {
		expected = w.Scenario.Expected(from)
	}
	w.prepare(Asking{from, to, journal}, false, expected)
	w.asked = append(w.asked, Asking{from, to, journal})
	return journal
}

// masses are the events of callers that come in masses.
var masses = map[ask.Event]*nodes.Event{ask.TimedOut: timedOut, ask.ShortCircuited: refused, ask.FellBack: fallback}

// teller returns what tells the world of what happens to those who ask for a load
// or a system.
func (w *World) teller(from string) func(*ask.Caller, ask.Event) {
	return func(c *ask.Caller, event ask.Event) {
		if mass := masses[event]; mass != nil {
			w.Occur(from, mass, 1)
			return
		}
		if event == ask.Closed {
			w.Over(w.open[c])
			delete(w.open, c)
			return
		}
		w.opened = w.Engine.Now()
		w.Occur(from, opened, 1)
		if w.open[c] == nil {
			w.open[c] = w.Begin(from, open)
			w.open[c].Amount = 1
		}
	}
}
