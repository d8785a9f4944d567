package experiments

import (
	"time"

	"nines/experiments/internal/scenarios/circles"
	"nines/network"
	"nines/nodes"
	"nines/sim"
)

// Settling says until when the behaviour of a system can still change by itself. The command year
// skips time only on that evidence, and none for a kind that gives none. The method may be that
// of the Instance, of the Options, or of the Protocol on each machine; the first of these counts.
// The Harm of a fault has it if that can come late.
type Settling interface {
	// Outlook describes the present state. changed is when a fault last began or ended. It is
	// called often, and must not act on the world. It errs on the side of waiting.
	Outlook(changed sim.Time) Outlook
}

// Restless are the options of a system that may change by itself for ever, without any fault.
// The command year refuses it, because all time that it skips would count as calm.
type Restless interface {
	// Restless returns what never comes to rest, as in "its devices sleep at night"; empty: nothing.
	Restless() string
}

// Restoring are the options of a system that may get its data back after the loss of all disks.
//
// Deprecated: Nothing asks for it. The command year moves leaders without any loss of data.
type Restoring interface {
	Restores() bool
}

// Outlook is what can still happen to a system while no fault begins or ends. The zero value
// says that nothing can.
type Outlook struct {
	// Until is when it has reacted at the latest: a failure is detected, a leader is elected, a
	// disk is rebuilt. A later call may name a later instant. sim.Never: it cannot tell.
	Until sim.Time

	// Between ExpiresFrom and ExpiresTo something runs out that hides a fault, such as the values
	// of a cache, a window for hints or a delivery limit. That can only do harm.
	ExpiresFrom, ExpiresTo sim.Time

	// Counting tells that further requests can change it, however late they come. The window
	// of a circuit breaker counts calls.
	Counting bool

	Cycle  time.Duration // its behaviour repeats within this time, as that of an open breaker does
	InStep time.Duration // timers that the first requests have started run in step for this long

	Backlog int64 // work to catch up on later, in a unit of its own; that of machines which are down counts
	Queued  int64 // requests that hold or await something scarce; if they grow, it can fail at any time
	Waiting int64 // those of them whose turn has not come; a thinner load would change that

	// Metered tells that it acts on how many requests come, as an autoscaler or a rate limit does. A thinner load
	// would mislead it.
	Metered bool

	// Erratic tells that chance alone may set off a long reaction, as when a liveness probe fails now
	// and then. A short time in that state does not stand for a long one.
	Erratic bool

	Short bool // some of its processes do not serve, although they may come back by themselves

	Cold float64 // the share of the requests that fare worse because it is still warming up
}

// Join returns the outlook of two parts together.
func (o Outlook) Join(other Outlook) Outlook {
	if o.ExpiresTo == 0 || other.ExpiresTo != 0 && other.ExpiresFrom < o.ExpiresFrom {
		o.ExpiresFrom = other.ExpiresFrom
	}
	o.Until, o.ExpiresTo = max(o.Until, other.Until), max(o.ExpiresTo, other.ExpiresTo)
	o.Counting, o.Metered, o.Short = o.Counting || other.Counting, o.Metered || other.Metered, o.Short || other.Short
	o.Erratic = o.Erratic || other.Erratic
	o.Cycle, o.InStep, o.Cold = max(o.Cycle, other.Cycle), max(o.InStep, other.InStep), max(o.Cold, other.Cold)
	o.Backlog, o.Queued, o.Waiting = o.Backlog+other.Backlog, o.Queued+other.Queued, o.Waiting+other.Waiting
	return o
}

// Outlooks returns the outlook of each system, in order. A last one is of what they share:
// the policies of callers, the machines, their supervisors and the network.
func (w *World) Outlooks(changed sim.Time) []Outlook {
	defer w.cacheOutlooks()()
	supervisors, changed := w.supervisorsOutlook(changed)
	all := make([]Outlook, 0, len(w.Systems)+1)
	for _, built := range w.Systems {
		all = append(all, w.outlookOf(built.Name, changed))
	}
	return append(all, w.guardsOutlook(changed).Join(w.hardwareOutlook(changed)).Join(w.connectionsOutlook(changed)).Join(supervisors))
}

// AwaitEvictionsUpTo lets outlooks take a pod with a longer toleration to stay on its silent machine for ever.
func (w *World) AwaitEvictionsUpTo(toleration time.Duration) { w.tolerationMax = toleration }

// AwaitsEviction tells whether an outlook covers the replacement of a pod with some toleration.
func (w *World) AwaitsEviction(toleration time.Duration) bool {
	return w.tolerationMax == 0 || toleration <= w.tolerationMax
}

type outlookKey struct {
	system  string
	changed sim.Time
}

// cacheOutlooks keeps each outlook until the outermost caller is done. A system asks for those of
// all systems below it, so a chain of n would otherwise cost 2^n.
func (w *World) cacheOutlooks() (done func()) {
	if w.outlooks != nil {
		return func() {}
	}
	w.outlooks = make(map[outlookKey]Outlook)
	return func() { w.outlooks = nil }
}

func (w *World) outlookOf(system string, changed sim.Time) Outlook {
	if w.settling != nil { // it differs between the rounds of a circle
		return w.askOutlook(system, changed)
	}
	key := outlookKey{system, changed}
	o, known := w.outlooks[key]
	if !known {
		o = w.askOutlook(system, changed)
		w.outlooks[key] = o
	}
	return o
}

func (w *World) askOutlook(system string, changed sim.Time) (o Outlook) {
	instance := w.System(system)
	if s, ok := instance.(Settling); ok {
		return s.Outlook(changed)
	}
	if s, ok := w.Scenario.System(system).Options.(Settling); ok {
		return s.Outlook(changed)
	}
	if b, ok := instance.(Backlogged); ok {
		o.Backlog = b.Backlog()
	}
	for _, id := range instance.Members() {
		switch p := w.Cluster.Node(id).Protocol().(type) {
		case nil: // it is down
		case Settling:
			o = o.Join(p.Outlook(changed))
		default:
			o.Until = sim.Never
		}
	}
	return o
}

// Settled returns when some systems, and all that these use, have stopped changing by themselves.
// A system that reacts to them counts its own timers from then. Systems that cannot tell are left out.
// So is the expiry of a backlog until it begins: no caller reacts to a retention of a week before then.
func (w *World) Settled(changed sim.Time, systems ...string) sim.Time {
	if w.settling != nil {
		return max(changed, *w.settling)
	}
	defer w.cacheOutlooks()()
	settled := changed
	await := func(system string) {
		if o := w.outlookOf(system, changed); o.Until != sim.Never {
			if settled = max(settled, o.Until); o.Backlog == 0 || o.ExpiresFrom <= w.Engine.Now() {
				settled = max(settled, o.ExpiresTo)
			}
		}
	}
	var circular []string
	for _, system := range circles.Order(systems, w.usedBy) {
		if w.Carried(system) == nil {
			await(system)
		} else {
			circular = append(circular, system)
		}
	}
	// On a circle each system would ask for the others without end. So each first tells what it
	// does by itself, and then they react one after another, which is as long as any chain of them.
	for _, since := range []*sim.Time{&changed, &settled} {
		w.settling = since
		for _, system := range circular {
			await(system)
		}
	}
	w.settling = nil
	return settled
}

// Counting tells whether a count has not reached a number since a change, and still goes up.
// since returns the count from an instant on.
func (w *World) Counting(changed sim.Time, needed int64, since func(sim.Time) int64) bool {
	return since(changed) < needed && since(changed.Add(w.Engine.Now().Sub(changed)/2)) > 0
}

// hardwareOutlook counts what waits at machines, disks and links.
func (w *World) hardwareOutlook(changed sim.Time) Outlook {
	o := Outlook{Backlog: int64(w.Network.InFlight()) + w.Network.Transfers(), Queued: w.Network.Transfers()}
	for id := range nodes.ID(w.Network.Endpoints()) {
		n := w.Cluster.Node(id)
		o.Backlog += n.Waiting()
		for _, d := range n.Disks() {
			o.Backlog += d.Queue()
		}
		if now := w.Engine.Now(); n.Recovering() { // a slow disk may take long to read
			o.Until = now.Add(max(time.Second, now.Sub(changed)))
		}
	}
	// A session waits ever longer before it sends a packet again.
	if last := w.Network.Retransmitted(); last > 0 && last.Add(network.RetransmitMax) >= changed {
		o.Until = max(o.Until, changed.Add(2*network.RetransmitMax))
	}
	return o
}
