package spof

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/dist"
)

// This file simulates one run of a failure, and decides when it may end. A Loss is the permanent
// failure of one machine, system, site or region. A Fate is its outcome with the evidence; Why is set
// while that is unclear, and Behind names the system in which asynchronous work is stuck. The outcome
// Stops is a lasting outage, and Degrades means that some requests keep failing. The stage is the
// scenario without its faults, under a constant load. The horizon is the window after the crash in
// which lost requests are counted. Watch is the observation time that the user has set, or 0.
//
// A Prospect combines the systems' forecasts (Outlooks) of what can still change, and a Pending is one
// such change. Its cause is Reacting (timers run), Counting (more requests are needed), Expiring
// (something that masks the crash will expire), Silent (a system cannot tell) or Settled (none).
//
// The driver advances the simulation, at times with only a few requests (probes). RealSince is since
// when the load has been full, and Loaded is how long the full load would take to send the requests
// since the crash.

// transientDivisor excludes the first third of the time since the crash from the steady state (a heuristic).
const transientDivisor = 3

// sample is the result of one run of a failure.
type sample struct {
	Fate
	loads         []loadCost
	lostWrites    int64
	differences   caveat.List // from real products
	events        uint64      // cost of the run, including its warm-up
	endedFailing  bool        // it is Undecided, and most requests failed in the end
	reducedLoad   bool        // part of the run had a reduced load
	erratic       bool        // random events could still trigger outages after the run ended
	uncertain     bool        // another seed might give another outcome
	ifSignificant Fate        // replaces Harmless if all runs together show a significant impact

	stressResult *trial.Provocation // result of the stress test; nil if none was needed
}

// pairedRun is a run with a crash while it is in progress, together with the baseline that has the same seed.
// It is used by one goroutine.
type pairedRun struct {
	*Study
	loss          *Loss
	first         *sample // the first run of this failure; nil during that run
	run, baseline *trackedWorld
	err           error    // the first simulation error, which ends the run
	baselineEnd   sim.Time // Study.baselineEnd, or earlier once the load has been reduced
	effort
	loadReduction

	// reacted is the time since which no reaction (such as a failover) has been pending. expired is the
	// time since which no expiry (such as a cache TTL) has been pending either. Both start as sim.Never.
	reacted, expired    sim.Time
	relapses            int          // how often a reaction was pending again
	warmUpEvents        uint64       // events before the loss
	queuesAboveBaseline bool         // clearly more requests are queued than in the baseline
	queue               steady.Queue // the queued requests beyond what is normal in the baseline
	podsWereMissing     bool         // pods were missing at some check
	leak                trial.Leak   // a resource, such as threads, that hung requests may exhaust
	verdict             spanVerdict  // the latest verdict
}

func (p *pairedRun) now() sim.Time         { return p.run.world.Engine.Now() }
func (p *pairedRun) length() time.Duration { return p.now().Sub(sim.Time(p.crashAt)) }

// recentSpan returns the length of the final part of the run that represents its current state: a tenth (a heuristic).
func (p *pairedRun) recentSpan() time.Duration { return p.length() / 10 }

// spentShareOf reports whether the run has used up its share of a study-wide event limit. In rising
// order, these are studyEventsCheap, studyEventsCareful and studyEventsMax.
func (p *pairedRun) spentShareOf(events uint64) bool {
	return p.events() >= p.eventsPerRun(events)
}

// events returns the cost of the run since the crash, or that of its baseline if greater. A run in which
// everything is down is cheap, but its baseline must be simulated equally far.
func (p *pairedRun) events() uint64 {
	baselineLength := max(0, min(p.now(), p.baselineEnd).Sub(sim.Time(p.crashAt)))
	baselineEvents := uint64(dist.Saturate(p.eventRate * baselineLength.Seconds()))
	return max(p.run.world.Engine.Processed()-p.warmUpEvents, baselineEvents)
}

// gracePeriodOver reports whether errors have had enough time to end on their own, or waiting longer is too
// expensive. The systems' Outlooks do not cover clients, each of which may have to fail once before it
// switches machines.
func (p *pairedRun) gracePeriodOver() bool {
	return p.Watch > 0 || p.now().Sub(p.reacted) >= p.gracePeriod || p.spentShareOf(studyEventsCareful)
}

// runFailure performs one run of a failure. If reducing the load proves unsafe, it starts again and keeps the
// full load for longer. first is the failure's first run, or nil.
func (s *Study) runFailure(l *Loss, replication int, first *sample, e effort) (sample, error) {
	const longer = 2 // so that all attempts cost at most about twice the last one
	for {
		t, err := s.attempt(l, replication, first, e)
		if !errors.Is(err, errNeedsFullLoad) {
			return t, err
		}
		e.fullLoadFor = longer * fromSeconds(float64(t.Watched))
	}
}

// stageWithCrash returns the stage with the crash of a loss.
func (s *Study) stageWithCrash(l *Loss) experiments.Scenario {
	stage := *s.stage
	stage.Faults = []experiments.Fault{s.crash(l.Target, s.crashAt)}
	return stage
}

// attempt simulates and evaluates one run. Exceeding an engine limit is not an error: it makes the outcome
// Undecided.
func (s *Study) attempt(l *Loss, replication int, first *sample, e effort) (t sample, err error) {
	stage := s.stageWithCrash(l)
	stage.Traced, stage.Recorded = l.stores != nil, l.stores // record their operations, to count lost writes
	p := &pairedRun{Study: s, loss: l, first: first, baseline: s.baselines[replication], reacted: sim.Never, expired: sim.Never}
	p.run = s.newWorldFrom(l.layout(), stage, replication)
	p.effort, p.baselineEnd = e, s.baselineEnd
	defer p.run.close()
	if t.Fate = p.follow(); p.err == nil {
		p.recordImpact(&t)
		if t.Outcome == Degrades {
			t.Unchecked = routingToDeadMachines(p.run.world) // systems that lack a health check
		}
		t.endedFailing = t.Outcome == Undecided && p.isDown()
		t.reducedLoad = p.reducedFrom > 0
		t.erratic = t.Outcome.avoidsOutage() && p.run.driver.Erratic(p.steadyFrom(p.reacted))
		if l.Sort != System && product.Possible(&stage) { // a known difference from a real product may apply
			t.differences = product.MetInTheEnd(p.run.world.Snapshot())
		}
	}
	t.Watched, t.events = seconds(p.length()), p.warmUpEvents+p.events()
	if limit, ok := errors.AsType[*sim.LimitError](p.err); ok {
		why := fmt.Sprintf("the run exceeds the simulation limit of %d %s", limit.Max, limit.Limit)
		return sample{Fate: Fate{Outcome: Undecided, Why: why, Watched: t.Watched}, events: t.events}, nil
	}
	if p.err == nil {
		p.err = p.finish(&t)
	}
	return t, p.err
}

// finish stress-tests the run if needed (it pauses each bottleneck, to see whether the system recovers), and
// counts its lost writes. Both disturb the simulation, so the outcome must already be in t.
func (p *pairedRun) finish(t *sample) error {
	needsStressTest := p.stressTest && t.Outcome.avoidsOutage() && p.run.driver.MayCollapse()
	if !needsStressTest {
		t.lostWrites, _ = p.lostWrites()
		return nil
	}
	found, err := p.stress()
	t.stressResult = &found
	if err != nil {
		return err
	}
	if lost, inDoubt := p.lostWrites(); lost == 0 && !inDoubt {
		return nil
	}
	// The stress test may itself have caused a failover. Repeat the run without it, to count only the
	// writes lost to the crash.
	unstressed, err := p.attempt(p.loss, firstRun, nil, effort{fullLoadFor: p.fullLoadFor})
	t.lostWrites = unstressed.lostWrites
	return err
}

// follow simulates the crash and continues until the outcome is clear or the simulation limit is reached.
func (p *pairedRun) follow() Fate {
	w, d, changed := p.run.world, p.run.driver, sim.Time(p.crashAt)
	if p.err = cmp.Or(d.Begin(changed), d.Advance(changed.Add(time.Second))); p.err != nil || w.Episodes[0].Missed { // Missed: the crash found no target
		return Fate{Outcome: Undecided, Why: "there was no leader to crash at the time of the failure"}
	}
	p.warmUpEvents = w.Engine.Processed()
	wait := judge.Wait{Changed: changed, Latest: p.latestEnd(), For: p.awaited, Advance: p.advance}
	if p.Watch == 0 {
		wait.Events = p.warmUpEvents + p.eventsPerRun(studyEventsMax)
	}
	_, _, err := judge.Settle(w, wait)
	p.err = cmp.Or(p.err, err)
	if p.verdict.Why != "" {
		p.verdict.Outcome = Undecided
	}
	return p.verdict.Fate
}

// awaited is called by judge.Settle after each step. It updates the verdict in p.verdict and returns what the
// run must still wait for. The zero Pending ends the run.
func (p *pairedRun) awaited(prospect judge.Prospect) judge.Pending {
	reaction, expiry := p.pending(prospect)
	if p.Watch == 0 {
		p.leak = p.openLeak()
	}
	p.podsWereMissing = p.podsWereMissing || prospect.Short // Short: some processes do not serve
	p.noteTimers(prospect, reaction)                        // until when the load may be reduced
	requests := judge.Pending{Cause: judge.Counting}
	open := cmp.Or(reaction, expiry)
	// Give up early on a reaction that cannot finish within the run.
	const giveUpEvents = studyEventsCareful / 4
	hopeless := reaction.Until > p.latestEnd() && p.spentShareOf(giveUpEvents)
	const queueNoise = 5 // requests that may be queued by chance (a heuristic)
	p.queuesAboveBaseline = prospect.Waiting > queueNoise+2*p.usuallyWaiting
	if p.length() < p.horizon+p.deadline && !hopeless {
		p.verdict.Why = "the run reached the simulation limit before the end of the measurement window"
		requests.Until = sim.Time(p.crashAt + p.horizon + p.deadline)
		return cmp.Or(open, requests)
	}
	if p.matchesFirstRun() {
		return judge.Pending{}
	}
	// An expiry can only make things worse, so an outage is final without waiting for it.
	p.verdict = p.assessSince(p.reacted, prospect.Cycle)
	if p.verdict.Outcome == Stops {
		p.verdict.otherClassesUndecided = p.verdict.otherClassesUndecided || expiry.Cause != judge.Settled
		open = reaction
	} else if p.expired != p.reacted {
		p.verdict = p.assessSince(p.expired, prospect.Cycle)
	}
	if open.Cause != judge.Settled {
		p.verdict.Why = "the run ended " + sim.FormatDuration(ceilSeconds(p.length())) + " after the failure, too early to observe " + open.String()
		p.verdict.longerRunIsFutile = hopeless || open.Until > p.latestEnd() && p.spentShareOf(studyEventsCareful)
	}
	seemsToSurvive := p.verdict.Outcome != Stops && p.verdict.Why == ""
	if p.leak.Rising && seemsToSurvive {
		p.verdict.Why = "the " + p.leak.Level + " of " + strconv.Quote(p.leak.System) + " were still filling up" // Level names the resource
	}
	finished := p.err != nil || p.enough(prospect) || p.run.driver.Loaded() >= p.maxLength
	if finished {
		return judge.Pending{}
	}
	if open.Cause == judge.Settled {
		// Only more requests are needed. Step by a third of the time in steady state, not of the whole run.
		steadyFor := p.now().Sub(max(p.expired, p.run.driver.RealSince()))
		requests.Until = p.now().Add(max(p.deadline, steadyFor/3))
	}
	return cmp.Or(open, requests)
}

// enough reports whether the run may end with its latest verdict. The more likely the verdict is to
// change, the longer the run continues as a safety margin.
func (p *pairedRun) enough(prospect judge.Prospect) bool {
	const partialGracePeriods = 4 // extra time to learn which other request classes are down (a heuristic)
	v := &p.verdict
	mayLeak := v.Outcome != Stops && p.leak.System != ""
	othersUnclear := v.otherClassesUndecided && p.length() < partialGracePeriods*p.gracePeriod
	cachesCold := v.Outcome != Harmless && prospect.Cold > 0
	noFailoverTarget := p.loss.isSoleMachine() && v.Failing == 1 && prospect.Silent == nil // Failing: the error rate
	switch {
	case v.Why != "":
		return v.longerRunIsFutile
	case p.Watch > 0:
		return p.length() >= p.Watch
	case v.Outcome != Stops && p.length() < p.soakTime: // the minimum observation time of a soak test
		return false
	case mayLeak && !p.spentShareOf(studyEventsCareful): // a slow leak may not have shown yet
		return false
	case othersUnclear, cachesCold:
		return p.spentShareOf(studyEventsCareful)
	case v.Outcome == Stops && p.loss.Sort == System: // the status does not depend on it
		return true
	case v.Outcome == Stops && noFailoverTarget:
		return true
	case v.Outcome == Degrades && v.Behind != "": // a growing backlog may eventually block other work
		return p.spentShareOf(studyEventsCareful)
	case v.Outcome != Harmless || v.slowerThanBaseline:
		return p.gracePeriodOver()
	}
	// A short span can miss a low error rate, so the whole second half of the run must be healthy.
	return p.gracePeriodOver() || p.spentShareOf(studyEventsCheap) && p.assess(sim.Time(p.crashAt+p.length()/2)).Outcome == Harmless
}

// pending returns the reaction (such as a failover) and the expiry (such as a cache TTL) that the run must
// still wait for. It updates p.reacted and p.expired. This is no warm-up: it dates the steady state after
// the crash, from which the run is compared with its baseline.
func (p *pairedRun) pending(prospect judge.Prospect) (reaction, expiry judge.Pending) {
	w, now := p.run.world, p.now()
	reaction = prospect.Pending(judge.Reacting, judge.Counting)
	const cyclesMax = 10 // a heuristic
	loopsForever := reaction.Cause == judge.Counting && prospect.Cycle > 0 && p.length() > max(time.Hour, cyclesMax*prospect.Cycle)
	if loopsForever && p.assess(sim.Time(p.crashAt+p.length()/transientDivisor)).Outcome == Stops {
		reaction = judge.Pending{} // a crash loop never settles, and the outage has lasted many cycles
	}
	// Timeouts in a draining queue are temporary, so the run waits for it while that is affordable.
	const shortestStep = time.Second // of judge.Settle
	p.queue.Note(max(0, prospect.Waiting-2*p.usuallyWaiting), now)
	awaitsQueue := p.queue.Drains(now, shortestStep) && !p.spentShareOf(studyEventsCareful)
	if awaitsQueue && reaction.Cause == judge.Settled {
		reaction = judge.Pending{Cause: judge.Counting}
	}
	for _, system := range prospect.Silent {
		// Its timers count from when the systems that it calls have settled.
		if until := w.Settled(sim.Time(p.crashAt), system).Add(guessReactionTime(p.stage, system)); until > now {
			reaction = judge.Pending{Cause: judge.Silent, System: system, Until: until}
		}
	}
	for i, system := range w.Systems {
		// Expiry in a queue affects only queued work, which the backlog trend already accounts for.
		if _, holds := system.Instance.(fates.Holder); !holds && prospect.Outlooks[i].ExpiresTo > max(now, expiry.Until) {
			expiry = judge.Pending{Cause: judge.Expiring, System: system.Name, Until: prospect.Outlooks[i].ExpiresTo}
		}
	}
	if p.Watch > 0 { // the last third of the user's observation time counts as the steady state
		reaction, expiry = judge.Pending{}, judge.Pending{}
		if until := sim.Time(p.crashAt + p.Watch - p.Watch/3); now < until {
			reaction = judge.Pending{Cause: judge.Reacting, Until: until}
		}
	}
	// A reaction that keeps coming back is caused by the load, and belongs to the steady state.
	const relapsesMax = 3
	if reaction.Cause == judge.Settled {
		p.reacted = min(p.reacted, now)
	} else if p.reacted != sim.Never && p.relapses < relapsesMax {
		p.reacted, p.relapses = sim.Never, p.relapses+1
	}
	p.expired = max(p.reacted, min(p.expired, now))
	if expiry.Cause != judge.Settled {
		p.expired = sim.Never
	}
	return reaction, expiry
}

// steadyFrom returns when the steady state begins: one deadline after the systems settled, and never
// within the first third of the time since the crash.
func (p *pairedRun) steadyFrom(settled sim.Time) sim.Time {
	return max(min(settled, p.now()).Add(p.deadline), sim.Time(p.crashAt+p.length()/transientDivisor))
}

// assessSince returns the verdict on the steady state. There is none until that state has lasted for several
// jobs and for one whole cycle of any periodic behaviour, such as an open circuit breaker's.
func (p *pairedRun) assessSince(settled sim.Time, cycle time.Duration) spanVerdict {
	if p.Watch > 0 {
		cycle = 0
	}
	from := p.steadyFrom(settled)
	const jobsMin = 4 // a heuristic
	least := max(time.Second, jobsMin*p.jobTime)
	tooSoon := p.now().Sub(from) < max(least, cycle, p.recentSpan())
	// The load was reduced while all requests succeeded.
	if p.reducedFrom > 0 && !p.outage { // probes may cover the cycle, but only the real load shows the state
		tooSoon = p.now().Sub(from) < cycle
		from = max(from, p.run.driver.RealSince().Add(p.deadline))
		tooSoon = tooSoon || p.now().Sub(from) < max(least, p.horizon/2)
	}
	if tooSoon {
		return spanVerdict{Fate: Fate{Why: "the run ended too soon after the systems reached a steady state"}}
	}
	return p.assess(from)
}

// matchesFirstRun reports whether a repeated run has reached the outcome of the first run. It can then end early,
// because the first run has shown that this state lasts. It updates p.verdict.
func (p *pairedRun) matchesFirstRun() bool {
	switch {
	case p.first == nil || p.first.uncertain:
		return false
	case p.first.Outcome == Undecided:
		p.verdict.Fate = p.first.Fate
		return true
	}
	p.verdict = p.assess(sim.Time(p.crashAt + p.length()/2))
	v, first := &p.verdict, p.first.Outcome
	agrees := v.Outcome == first || v.Outcome == Harmless && first == Recovers
	isClear := v.Why == "" && !v.slowerThanBaseline
	isStable := v.Outcome == Stops || !p.leak.Rising
	return isClear && agrees && isStable
}

// tallies counts the requests that the run and its baseline sent between two offsets from the crash.
// Unless the run is very short, it excludes the last deadline, whose requests may still be in flight.
func (p *pairedRun) tallies(from, to time.Duration) (run, baseline tallies) {
	resolved := max(p.length()-p.deadline, min(p.horizon, p.length()/2))
	begin, end := sim.Time(p.crashAt+from), sim.Time(p.crashAt+min(to, resolved))
	run, err := p.run.tally(begin, end, p.now())
	baseline, other := p.baseline.tally(begin, end, min(p.now(), p.baselineEnd))
	p.err = cmp.Or(p.err, err, other)
	return run, baseline
}

// lostWrites ends the simulation and counts the acknowledged writes that are certainly lost. inDoubt
// reports that more may be.
func (p *pairedRun) lostWrites() (n int64, inDoubt bool) {
	if p.loss.stores == nil || p.verdict.Outcome == Stops {
		return 0, false
	}
	o := p.run.world.Observe()
	for _, system := range p.loss.stores {
		loss := contract.LossOf(o, system)
		n, inDoubt = n+int64(len(loss.Writes)), inDoubt || loss.InDoubt
	}
	return n, inDoubt
}

func seconds(d time.Duration) stats.Number {
	return stats.Number(max(0, d).Round(time.Millisecond).Seconds())
}
