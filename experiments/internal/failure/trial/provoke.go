package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/nodes"
	"nines/sim"
	"nines/sim/words"
)

// A system can be stable and still be one hiccup away from an overload that feeds itself: requests
// time out, their retries keep the queue full, and so more time out. To wait for that hiccup would
// take hours at the real load. So it is caused: each bottleneck stands still until all its
// requests have timed out, caches lose their contents, and the system must recover by itself.

// Provocation is what came of that.
type Provocation struct {
	Outcome Outcome
	System  string   // whose stall the system did not recover from
	Stalled []string // all that were tried
	Wants   int64    // about how many events would have told whether it Tips, if the work ran out before that
}

// Outcome is how a state has stood a provocation. A later one is worse.
type Outcome uint8

// The outcomes.
const (
	Unprovoked          Outcome = iota // or the work ran out
	Recovers                           // from each stall
	CollapsesWhileShort                // but only until the missing pods are replaced
	Collapses
	Tips // without any fault, a chance burst of requests is enough
)

// Why returns the cause of the doubt that a provocation leaves, unless it Recovers.
func (p Provocation) Why() ledger.Cause {
	switch p.Outcome {
	case Unprovoked:
		return ledger.WhyUnprovoked
	case Tips:
		return ledger.WhyBurst
	}
	return ledger.CollapseOf(p.System)
}

// provokeWhileShort provokes the state in which pods are out of rotation and not yet replaced. It
// must recover without the new ones.
func (p *phase) provokeWhileShort() {
	if v := &p.out.Provocation; p.stress != nil && p.stress.Provoke && !p.cancels && v.Outcome == Unprovoked {
		began, from := p.now(), p.events()
		p.provoke(steady.FailoverMax)
		if v.Outcome == Collapses {
			v.Outcome = CollapsesWhileShort
		}
		p.spend(min(p.left, p.now().Sub(began)))
		p.from += p.events() - from
	}
}

func (w *watch) provokeLasting() {
	if v := &w.out.Provocation; v.Outcome == CollapsesWhileShort {
		v.Stalled, w.stalledAt = nil, nil
	}
	w.provoke(w.stage.reacts)
}

// provoke stalls each bottleneck of the present state, and lets timers help for some time. The
// failures that this causes are no harm.
func (w *watch) provoke(timers time.Duration) {
	charges, v := w.ledger, &w.out.Provocation
	defer func() { w.ledger, w.stalledTo = charges, w.now() }()
	w.run(max(0, max(w.thinTo, w.changed).Add(w.stage.lag).Sub(w.now())))
	before, utilisations := w.run(2*w.windowMin()), w.utilisations()
	v.Outcome = max(v.Outcome, Recovers)
	if before.Share() > steady.Stopped {
		return
	}
	if w.stalledAt == nil {
		w.stalledAt = slices.Clone(w.stage.utilisations)
	}
	o := w.prospect(w.changed)
	expiring := o.ExpiresTo > w.now()
	rollsOut := o.Until > w.now() && slices.ContainsFunc(w.inForce, change.isRelease)
	for _, i := range w.bottlenecks(utilisations) {
		system := w.world.Systems[i]
		v.Stalled, w.stalledAt[i] = words.Once(v.Stalled, system.Name), utilisations[i]
		if w.withstands(system, before, timers) {
			continue
		}
		// Without an overload, further failures may be the fault's own harm: a cache or a timer has
		// hidden them, a bad version has reached more pods, or errors keep a breaker open.
		const nearlyIdle = 0.1 // such machines would bear ten tries of each request
		staysOpen := w.prospect(w.changed).Cycle > 0 && slices.Max(utilisations) < nearlyIdle
		mayBeOwnHarm := len(w.inForce) > 0 && (w.stage.holdsCopies(system.Name) || expiring || rollsOut || staysOpen)
		if !mayBeOwnHarm || w.isOverloaded() {
			v.Outcome, v.System = Collapses, system.Name
		}
		return
	}
}

// isRelease tells whether a fault replaces all processes of a system. Maintenance only moves some.
func (c change) isRelease() bool { return c.Fault.Kind.Moves && c.Fault.Kind.Whole }

// bottlenecks returns the systems to stall. Without a fault these are all. A degraded state adds
// only those that a fault has hit or made busier, and the caches in front of them.
func (w *watch) bottlenecks(utilisations []float64) (systems []int) {
	var names []string
	for i, built := range w.world.Systems {
		untried := !slices.Contains(w.out.Provocation.Stalled, built.Name) && (len(w.inForce) == 0 || w.isHit(built))
		_, watches := w.stage.staged.System(built.Name).Options.(experiments.Watching)
		if !watches && !w.stage.isNodePool(built.Name) && (untried || isBusier(utilisations[i], w.stalledAt[i])) {
			names = append(names, built.Name)
		}
	}
	chosen := func(name string) bool { return slices.Contains(names, name) }
	for i, built := range w.world.Systems {
		if chosen(built.Name) || w.stage.holdsCopies(built.Name) && slices.ContainsFunc(w.stage.behind(built.Name), chosen) {
			systems = append(systems, i)
		}
	}
	return systems
}

func (w *watch) isHit(system experiments.Built) bool {
	own := processes(system.Instance)
	return slices.ContainsFunc(w.world.Episodes, func(e *experiments.Episode) bool {
		targets := slices.Concat(e.Targets...)
		return w.world.InForce(e) && (len(targets) == 0 || slices.ContainsFunc(targets, func(id nodes.ID) bool { return slices.Contains(own, id) }))
	})
}

// withstands tells whether the requests recover from a stall of a system. Health checks may take a
// paused machine out before its queue fills. Such a system is also slowed down, which they may not notice.
func (w *watch) withstands(system experiments.Built, before steady.Window, timers time.Duration) bool {
	const (
		overload       = 4    // times the capacity: the queue then fills nearly as fast as in a pause
		utilisationMin = 0.02 // below that, the cores would bear fifty tries of each request
	)
	sum, squares := w.worked(system.Instance, w.usage)
	cores, transitions := squares/max(1e-9, sum*w.now().Sub(w.usage.at).Seconds()), w.world.Transitions()
	length := w.stall(system)
	noticed := w.world.Transitions() != transitions && !w.stage.holdsCopies(system.Name)
	if recovered := w.recovers(before, length, timers); !recovered || !noticed || cores < utilisationMin {
		return recovered
	}
	var ends []func()
	w.each(w.hostsOf(system.Instance), func(m *experiments.Machine) { ends = append(ends, m.Slow(overload/cores)) })
	w.run(length)
	for _, end := range ends {
		w.during(end)
	}
	return w.recovers(before, length, timers)
}

// hostsOf returns each machine of a system once. Slowness is that of a machine, so it would multiply
// for the pods on a shared node.
func (w *watch) hostsOf(system experiments.Instance) (hosts []nodes.ID) {
	for _, id := range processes(system) {
		if host := w.world.Cluster.Node(id).Host().ID(); !slices.Contains(hosts, host) {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

// stall pauses a system until its callers have timed out, and empties it if it is a cache. It
// returns how long that was.
func (w *watch) stall(system experiments.Built) time.Duration {
	const (
		deadlines  = 2           // so that the queue has more than any caller still waits for
		timeoutMax = time.Minute // a longer stall is an outage, which has its own trials
	)
	length := deadlines * w.stage.lag
	for _, l := range w.leakyLevels() {
		if l.Holds <= timeoutMax {
			length = max(length, l.Holds+w.stage.lag)
		}
	}
	running := slices.DeleteFunc(slices.Clone(processes(system.Instance)), func(id nodes.ID) bool { return !w.world.Cluster.Node(id).Up() })
	w.each(running, (*experiments.Machine).Pause)
	w.run(length)
	w.each(running, (*experiments.Machine).Resume)
	if w.stage.holdsCopies(system.Name) {
		w.each(running, (*experiments.Machine).Kill)
		w.each(running, (*experiments.Machine).Restart)
	}
	return length
}

// recovers runs the real load after a stall, until requests fare as they did before it. It gives
// up when the timers have run out and the queues have not become shorter for long.
func (w *watch) recovers(before steady.Window, stall, timers time.Duration) bool {
	const (
		stallsToHeal = 10   // work a backlog off at a utilisation of 90%
		runaway      = 4    // times the queue that the stall has left: no timer will undo that
		progress     = 0.9  // of the shortest queue so far
		tolerance    = 0.05 // of the requests may still fail, as when clients look for a new leader
	)
	ended, shrank := w.now(), w.now()
	w.run(w.stage.lag)
	first := w.inQueues(ended)
	var cycles time.Duration // a breaker that has just closed no longer tells of them
	for low, good := first, 0; w.err == nil; {
		seen := w.run(w.stage.whole(max(w.windowMin(), w.now().Sub(ended)/closeLookPart)))
		good++
		if seen.Share() > before.Share()+tolerance && seen.Worse(before) {
			good = 0
		}
		queued, o := w.inQueues(ended), w.prospect(ended)
		if good >= 2 && queued <= first+seen.Offered {
			return true
		}
		if queued < progress*low {
			low, shrank = queued, w.now()
		}
		cycles = max(cycles, steady.CyclesWatched*o.Cycle)
		if overloaded := queued > seen.Offered; overloaded { // otherwise requests fail only until a breaker closes
			cycles = min(cycles, max(timers, steady.FailoverMax))
		}
		timersOver := w.now() > min(o.Until, ended.Add(timers)).Add(cycles)
		overrun := queued > runaway*max(first, float64(w.offering*stall.Seconds())) && len(w.leading(w.stage.candidates)) >= len(w.stage.led)
		if w.now().Sub(shrank) > stallsToHeal*max(stall, w.windowMin()) && (timersOver || overrun) {
			return good > 1 // then what piles up does not hold requests back
		}
	}
	return false
}

// inQueues counts the requests in the systems, and what waits for the cores, disks and links that work.
func (w *watch) inQueues(changed sim.Time) float64 {
	o := w.prospect(changed)
	return float64(o.Queued + w.atHardware(o.Outlooks))
}

func (w *watch) atHardware(outlooks []experiments.Outlook) int64 {
	waiting := outlooks[len(outlooks)-1].Backlog
	for _, n := range w.world.Cluster.All() {
		if n.Paused() {
			waiting -= n.Waiting()
		}
	}
	return waiting
}

// isOverloaded tells whether cores are near their capacity, or work piles up at disks or links.
// Threads and connections do not tell, because calls of a dead system hold them too.
func (w *watch) isOverloaded() bool {
	since := w.mark()
	seen := w.run(2 * w.windowMin())
	outlooks := w.world.Outlooks(w.changed)
	return float64(w.atHardware(outlooks)) > seen.Offered || slices.ContainsFunc(w.world.Systems, func(b experiments.Built) bool {
		sum, squares := w.worked(b.Instance, since)
		return squares > steady.NearCapacity*sum*w.now().Sub(since.at).Seconds()
	})
}
