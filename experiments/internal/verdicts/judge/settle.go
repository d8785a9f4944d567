package judge

import (
	"cmp"
	"strconv"
	"time"

	"nines/experiments"
	"nines/sim"
)

// Cause is why a world can still change by itself. A later one leaves more open.
type Cause uint8

// The causes.
const (
	Settled  Cause = iota // nothing can
	Warming               // a cache fills, which can only help
	Expiring              // something runs out that hides a fault, which can only do harm
	Reacting              // timers run, whatever the load is
	Counting              // further requests can change it, so only time at the full load tells
	Silent                // its kind has no Outlook
)

// Pending is a change that may still come. The zero value says that none can.
type Pending struct {
	Cause  Cause
	System string   // or a fault; empty: the policies of callers, the machines or the network
	Until  sim.Time // of Reacting and Expiring; a later look may name a later instant
}

// String returns what has to be awaited, as in "the timers of db".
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

// Prospect is what can still happen to a world while no fault begins or ends.
type Prospect struct {
	experiments.Outlook                       // of everything together; Until leaves the Silent out
	Outlooks            []experiments.Outlook // as of World.Outlooks
	Silent              []string              // the systems that cannot tell

	pending [Silent + 1]Pending // the slowest of each cause
}

// Look asks the systems, and the faults in force, what can still change. changed is when a fault
// last began or ended, or when the loads began.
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
	if expired := p.ExpiresTo; expired > 0 && expired <= now { // others react to that
		for i, o := range w.Outlooks(expired) {
			p.add(name(i), experiments.Outlook{Until: o.Until, Counting: o.Counting, Cycle: o.Cycle}, now)
		}
	}
	return p
}

func (p *Prospect) add(system string, o experiments.Outlook, now sim.Time) {
	note := func(c Cause, holds bool, until sim.Time) {
		if known := &p.pending[c]; holds && (known.Cause == Settled || until > known.Until) {
			*known = Pending{c, system, until}
		}
	}
	if note(Silent, o.Until == sim.Never, 0); o.Until == sim.Never {
		o.Until = 0
	}
	note(Counting, o.Counting, 0)
	note(Reacting, o.Until > now, o.Until)
	note(Expiring, o.ExpiresTo > now, o.ExpiresTo)
	note(Warming, o.Cold > 0, 0)
	p.Outlook = p.Join(o)
}

// Pending returns the change of the first of some causes that holds. Without causes it returns
// the one that leaves most open.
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

// HarmOutlook returns what a fault can still do while it lasts.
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

	// The allowance is an instant, and a count of the engine's events. 0 sets no limit.
	Latest sim.Time
	Events uint64

	// For chooses the change that still matters to the caller; nil: any.
	For func(Prospect) Pending
	// Advance runs the world to an instant, or beyond it; nil: Engine.Run.
	Advance func(to sim.Time) error
}

// Settle runs a world until nothing can change by itself. If the allowance ends before, it returns
// what is still pending. Only requests from then on show the steady state, over a whole Cycle.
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
		// A system may be done long before its latest instant. Steps that grow keep the looks few.
		length := now.Sub(wait.Changed) / 4
		if pending.Until > now {
			length = min(length, pending.Until.Sub(now))
		}
		if err := wait.Advance(min(latest, now.Add(max(step, length)))); err != nil {
			return p, pending, err
		}
	}
}
