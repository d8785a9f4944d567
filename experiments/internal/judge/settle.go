package judge

import (
	"cmp"
	"strconv"
	"time"

	"nines/experiments"
	"nines/sim"
)

// This file detects the steady state of a simulation (World). Each system gives an Outlook, a forecast
// of what can still change: its timers run until Until (sim.Never if it cannot tell), state that masks
// a fault expires by ExpiresTo, Counting means that further requests can change it, Cold is the share
// of requests that suffer from its warm-up, and Cycle is the period of any repeating behaviour.
// World.Outlooks has one per system, and a last one for callers' policies, machines and the network.

// Cause is a reason why a simulation has not reached a steady state. The higher the value, the
// less is known about what may still change.
type Cause uint8

// The causes.
const (
	Settled  Cause = iota // steady state: nothing can change
	Warming               // a cache fills, which can only help
	Expiring              // something that masks a fault will expire, which can only hurt
	Reacting              // timers run, whatever the load is
	Counting              // the state depends on request counts, so it must be simulated at full load
	Silent                // unknown, because the kind has no Outlook
)

// Pending is a change that may still come. The zero value says that none can.
type Pending struct {
	Cause  Cause
	System string   // or a fault; empty: the policies of callers, the machines or the network
	Until  sim.Time // of Reacting and Expiring; a later look may name a later instant
}

// String describes the change as a noun phrase, such as: the timers of "db".
func (p Pending) String() string {
	system := QuotedSystem(p.System)
	return [...]string{
		Settled:  "",
		Warming:  "the warm-up of " + system,
		Expiring: "pending expirations in " + system,
		Reacting: "the timers of " + system,
		Counting: "the effect of further requests on " + system,
		Silent:   system + ", which does not report when it reaches a steady state",
	}[p.Cause]
}

// QuotedSystem returns the name of a system for use in a sentence, or "the systems" if it is empty.
func QuotedSystem(name string) string {
	if name == "" {
		return "the systems"
	}
	return strconv.Quote(name)
}

// Prospect is what can still change in a simulation, provided that no fault begins or ends.
type Prospect struct {
	experiments.Outlook                       // of everything together; Until leaves the Silent out
	Outlooks            []experiments.Outlook // as of World.Outlooks
	Silent              []string              // the systems that cannot tell

	pending [Silent + 1]Pending // for each cause, the change that ends last

	// These divide the Counting systems between them; see noteCounting.
	adapting []string
	ageing   Pending
}

// Look asks the systems and the active faults what can still change. changed is when a fault last
// began or ended, or when the workloads started.
func Look(w *experiments.World, changed sim.Time, inForce ...*experiments.Fault) Prospect {
	p, now := Prospect{Outlooks: w.Outlooks(changed)}, w.Engine.Now()
	name := func(i int) string {
		if i == len(w.Systems) {
			return ""
		}
		return w.Systems[i].Name
	}
	for i, o := range p.Outlooks {
		if p.add(name(i), o, now); o.Until == sim.Never {
			p.Silent = append(p.Silent, name(i))
		}
	}
	for _, f := range inForce {
		p.add(f.Name, HarmOutlook(f, changed), now)
	}
	if expired := p.ExpiresTo; expired > 0 && expired <= now { // an expiry is itself a change that starts timers
		for i, o := range w.Outlooks(expired) {
			p.add(name(i), experiments.Outlook{Until: o.Until, Counting: o.Counting, Cycle: o.Cycle, InStep: o.InStep}, now)
		}
	}
	return p
}

// add merges the outlook of one system or fault into p.
func (p *Prospect) add(system string, o experiments.Outlook, now sim.Time) {
	note := func(c Cause, holds bool, until sim.Time) {
		known := &p.pending[c]
		endsLast := known.Cause == Settled || until > known.Until
		if holds && endsLast {
			*known = Pending{c, system, until}
		}
	}
	note(Silent, o.Until == sim.Never, 0)
	if o.Until == sim.Never {
		o.Until = 0
	}
	note(Counting, o.Counting, 0)
	note(Reacting, o.Until > now, o.Until)
	note(Expiring, o.ExpiresTo > now, o.ExpiresTo)
	note(Warming, o.Cold > 0, 0)
	p.noteCounting(system, o)
	p.Outlook = p.Join(o)
}

// Pending returns the change for the first of the given causes that applies. Without arguments it
// tries all causes, from the most uncertain down.
func (p Prospect) Pending(causes ...Cause) Pending {
	if causes == nil {
		causes = []Cause{Silent, Counting, Reacting, Expiring, Warming}
	}
	for _, c := range causes {
		if p.pending[c].Cause != Settled {
			return p.pending[c]
		}
	}
	return Pending{}
}

// HarmOutlook returns what a fault can still do while it lasts. f.Harm implements the fault. If it has
// no forecast of its own, only a fault whose effect builds up (Gradual) can still change anything.
func HarmOutlook(f *experiments.Fault, changed sim.Time) experiments.Outlook {
	if s, ok := f.Harm.(experiments.Settling); ok {
		return s.Outlook(changed)
	}
	return experiments.Outlook{Counting: f.Kind.Gradual}
}

// Wait says what Settle waits for, and for how long.
type Wait struct {
	Changed sim.Time // as for Look
	InForce []*experiments.Fault
	Step    time.Duration // the least time between two looks; 0: a second

	// Settle gives up at this simulated time, or at this total of events. 0 means no limit.
	Latest sim.Time
	Events uint64

	// For chooses the change that still matters to the caller; nil: any.
	For func(Prospect) Pending
	// Advance runs the world to an instant, or beyond it; nil: Engine.Run.
	Advance func(to sim.Time) error
}

// Settle runs w until it reaches a steady state. If a limit of wait is reached first, it returns
// the change that is still pending. To measure the steady state, use only later requests, over a
// whole Cycle.
func Settle(w *experiments.World, wait Wait) (Prospect, Pending, error) {
	if wait.For == nil {
		wait.For = func(p Prospect) Pending { return p.Pending() }
	}
	if wait.Advance == nil {
		wait.Advance = w.Engine.Run
	}
	step, latest := cmp.Or(wait.Step, time.Second), cmp.Or(wait.Latest, sim.Never)
	for {
		p := Look(w, wait.Changed, wait.InForce...)
		pending, now := wait.For(p), w.Engine.Now()
		spent := now >= latest || wait.Events > 0 && w.Engine.Processed() >= wait.Events
		if pending.Cause == Settled || spent {
			return p, pending, nil
		}
		// Until is only an upper bound, so poll before it. Steps of a quarter of the time waited keep
		// the number of polls logarithmic.
		length := now.Sub(wait.Changed) / 4
		if pending.Until > now {
			length = min(length, pending.Until.Sub(now))
		}
		if err := wait.Advance(min(latest, now.Add(max(step, length)))); err != nil {
			return p, pending, err
		}
	}
}
