package spof

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/scenarios/product"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/dist"
)

// sample is one run of a loss.
type sample struct {
	Fate
	loads       []loadCost
	lostWrites  int64
	differences caveat.List // from real products
	events      uint64
	down        bool // it is Undecided, and most requests failed in the end
	thinned     bool
	erratic     bool // chance may set off outages after its end
	doubtful    bool // other weather may well give another outcome
	otherwise   Fate // of a Harmless run, if the runs together show harm

	provocation *trial.Provocation // nil unless it has survived, in a state that is worth one
}

// pair is a run and its baseline.
type pair struct {
	*Study
	loss          *Loss
	first         *sample // of the loss; nil if this is it
	run, baseline *watch
	err           error
	baselineEnd   sim.Time // that of the study, or where the load was first thin
	effort
	thinning

	// Since these instants no reaction is pending, and no expiry either; sim.Never while one is.
	reacted, expired sim.Time
	relapses         int    // how often a reaction was pending again
	warmUp           uint64 // events before the loss
	queues           bool   // more requests wait for their turn than without the loss
	waiting          int64  // requests that did so at the last look
	wasShort         bool   // of pods, at some look
	leak             trial.Leak
	seen             view // at the last look
}

func (p *pair) now() sim.Time         { return p.run.world.Engine.Now() }
func (p *pair) length() time.Duration { return p.now().Sub(sim.Time(p.at)) }

// spent tells whether the run has used its share of so many events of the whole study.
func (p *pair) spent(events uint64) bool {
	return p.events() >= p.shareOf(events)
}

// events returns what the time since the loss has cost. A run in which nothing works is cheap, but
// its baseline has to go as far.
func (p *pair) events() uint64 {
	return max(p.run.world.Engine.Processed()-p.warmUp, uint64(dist.Saturate(p.eventRate*max(0, min(p.now(), p.baselineEnd).Sub(sim.Time(p.at))).Seconds())))
}

// patient tells whether harm has had the time to end by itself. No Outlook covers clients, each
// of which may have to fail before it turns elsewhere.
func (p *pair) patient() bool {
	return p.Watch > 0 || p.now().Sub(p.reacted) >= p.patience || p.spent(studyCareful)
}

// try runs a loss once. first is its first run, or nil.
func (s *Study) try(l *Loss, replication int, first *sample, e effort) (sample, error) {
	const longer = 2 // so that all attempts cost at most about twice the last one
	for {
		t, err := s.attempt(l, replication, first, e)
		if !errors.Is(err, errMisled) {
			return t, err
		}
		e.realFor = longer * span(float64(t.Watched))
	}
}

// without returns the stage with the crash of a loss.
func (s *Study) without(l *Loss) experiments.Scenario {
	stage := *s.stage
	stage.Faults = []experiments.Fault{s.crash(l.Target, s.at)}
	return stage
}

func (s *Study) attempt(l *Loss, replication int, first *sample, e effort) (t sample, err error) {
	stage := s.without(l)
	stage.Traced, stage.Recorded = l.stores != nil, l.stores
	p := &pair{Study: s, loss: l, first: first, baseline: s.baselines[replication], reacted: sim.Never, expired: sim.Never}
	p.run, p.effort, p.baselineEnd = s.newWatchFrom(l.layout(), stage, replication), e, s.baselineEnd
	defer p.run.close()
	if t.Fate = p.follow(); p.err == nil {
		p.account(&t)
		if t.Outcome == Degrades {
			t.Unchecked = uncheckedIn(p.run.world)
		}
		t.down = t.Outcome == Undecided && p.isDown()
		t.thinned = p.thinFrom > 0
		t.erratic = t.Outcome.survives() && p.run.driver.Erratic(p.steadyFrom(p.reacted))
		if l.Sort != System && product.Possible(&stage) {
			t.differences = product.MetInTheEnd(p.run.world.Snapshot())
		}
	}
	t.Watched, t.events = seconds(p.length()), p.warmUp+p.events()
	if limit, ok := errors.AsType[*sim.LimitError](p.err); ok {
		why := fmt.Sprintf("the run exceeds the simulation limit of %d %s", limit.Max, limit.Limit)
		return sample{Fate: Fate{Outcome: Undecided, Why: why, Watched: t.Watched}, events: t.events}, nil
	}
	if p.err == nil {
		p.err = p.finish(&t)
	}
	return t, p.err
}

// finish provokes a run that has been judged, and counts its lost writes, which ends it.
func (p *pair) finish(t *sample) error {
	if !p.provokes || !t.Outcome.survives() || !p.run.driver.MayCollapse() {
		t.lostWrites, _ = p.lostWrites()
		return nil
	}
	found, err := p.provoke()
	if t.provocation = &found; err != nil {
		return err
	}
	if lost, inDoubt := p.lostWrites(); lost == 0 && !inDoubt {
		return nil
	}
	// A stall can cause a failover, too. Only the same run without it tells what the loss has cost.
	unprovoked, err := p.attempt(p.loss, 0, nil, effort{realFor: p.realFor})
	t.lostWrites = unprovoked.lostWrites
	return err
}

// follow runs the world until the outcome is clear, or the allowance is used up.
func (p *pair) follow() Fate {
	w, d, changed := p.run.world, p.run.driver, sim.Time(p.at)
	if p.err = cmp.Or(d.Begin(changed), d.Advance(changed.Add(time.Second))); p.err != nil || w.Episodes[0].Missed {
		return Fate{Outcome: Undecided, Why: "there was no leader to crash at the time of the failure"}
	}
	p.warmUp = w.Engine.Processed()
	wait := judge.Wait{Changed: changed, Latest: p.latest(), For: p.awaited, Advance: p.advance}
	if p.Watch == 0 {
		wait.Events = p.warmUp + p.shareOf(studyMax)
	}
	_, _, err := judge.Settle(w, wait)
	if p.err = cmp.Or(p.err, err); p.seen.Why != "" {
		p.seen.Outcome = Undecided
	}
	return p.seen.Fate
}

// awaited looks at the run, and returns what it has to go on for.
func (p *pair) awaited(prospect judge.Prospect) judge.Pending {
	reaction, expiry := p.pending(prospect)
	if p.Watch == 0 {
		p.leak = p.run.driver.Leak()
	}
	p.wasShort = p.wasShort || prospect.Short
	p.noteTimers(prospect, reaction)
	requests := judge.Pending{Cause: judge.Counting}
	open := cmp.Or(reaction, expiry)
	hopeless := reaction.Until > p.latest() && p.spent(studyCareful/4)
	if p.queues = prospect.Waiting > 5+2*p.usuallyWaiting; p.length() < p.horizon+p.lag && !hopeless {
		p.seen.Why, requests.Until = "the run reached the simulation limit before the end of the measurement window", sim.Time(p.at+p.horizon+p.lag)
		return cmp.Or(open, requests)
	}
	if p.repeats() {
		return judge.Pending{}
	}
	// What expires can only do harm, so a load that is stopped need not wait for it.
	if p.seen = p.since(p.reacted, prospect.Cycle); p.seen.Outcome == Stops {
		p.seen.partial, open = p.seen.partial || expiry.Cause != judge.Settled, reaction
	} else if p.expired != p.reacted {
		p.seen = p.since(p.expired, prospect.Cycle)
	}
	if open.Cause != judge.Settled {
		p.seen.Why = "the run ended " + sim.FormatDuration(whole(p.length())) + " after the failure, too early to observe " + open.String()
		p.seen.futile = hopeless || open.Until > p.latest() && p.spent(studyCareful)
	}
	if p.leak.Rising && p.seen.Outcome != Stops && p.seen.Why == "" {
		p.seen.Why = "the " + p.leak.Level + " of " + strconv.Quote(p.leak.System) + " were still filling up"
	}
	if p.err != nil || p.enough(prospect) || p.run.driver.Loaded() >= p.most {
		return judge.Pending{}
	}
	if open.Cause == judge.Settled { // a few requests may be enough now, however long it took to get here
		requests.Until = p.now().Add(max(p.lag, p.now().Sub(max(p.expired, p.run.driver.RealSince()))/3))
	}
	return cmp.Or(open, requests)
}

// enough tells whether the last view ends the run. It gets a margin, the larger the more is in doubt.
func (p *pair) enough(prospect judge.Prospect) bool {
	switch v := &p.seen; {
	case v.Why != "":
		return v.futile
	case p.Watch > 0:
		return p.length() >= p.Watch
	case v.Outcome != Stops && p.length() < p.vigil:
		return false
	case v.Outcome != Stops && p.leak.System != "" && !p.spent(studyCareful): // a slow leak may not have shown yet
		return false
	case v.partial && p.length() < 4*p.patience, v.Outcome != Harmless && prospect.Cold > 0:
		return p.spent(studyCareful)
	case v.Outcome == Stops && p.loss.Sort == System: // the status does not depend on it
		return true
	case v.Outcome == Stops && p.loss.alone() && v.Failing == 1 && prospect.Silent == nil: // clients have nobody to turn to
		return true
	case v.Outcome == Degrades && v.Behind != "": // work that piles up may come to hold up the rest
		return p.spent(studyCareful)
	case v.Outcome != Harmless || v.strained:
		return p.patient()
	}
	// A short view can miss a small share that fails, so the time before it must be quiet too.
	return p.patient() || p.spent(studyCheap) && p.look(sim.Time(p.at+p.length()/2)).Outcome == Harmless
}

// pending returns the reaction and the expiry that are still to come, and notes since when none is.
func (p *pair) pending(prospect judge.Prospect) (reaction, expiry judge.Pending) {
	w, now := p.run.world, p.now()
	reaction = prospect.Pending(judge.Reacting, judge.Counting)
	if reaction.Cause == judge.Counting && prospect.Cycle > 0 && p.length() > max(time.Hour, 10*prospect.Cycle) &&
		p.look(sim.Time(p.at+p.length()/3)).Outcome == Stops {
		reaction = judge.Pending{} // a crash loop never ends, and it has served nobody in many rounds
	}
	if p.catchesUp(prospect.Waiting) && reaction.Cause == judge.Settled {
		reaction = judge.Pending{Cause: judge.Counting}
	}
	for _, system := range prospect.Silent {
		if until := w.Settled(sim.Time(p.at), system).Add(guess(p.stage, system)); until > now {
			reaction = judge.Pending{Cause: judge.Silent, System: system, Until: until}
		}
	}
	for i, system := range w.Systems {
		// What expires in a backlog is work that waits, and that is judged already.
		if _, holds := system.Instance.(judge.Holder); !holds && prospect.Outlooks[i].ExpiresTo > max(now, expiry.Until) {
			expiry = judge.Pending{Cause: judge.Expiring, System: system.Name, Until: prospect.Outlooks[i].ExpiresTo}
		}
	}
	if p.Watch > 0 {
		reaction, expiry = judge.Pending{}, judge.Pending{}
		if until := sim.Time(p.at + p.Watch - p.Watch/3); now < until {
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
	if p.expired = max(p.reacted, min(p.expired, now)); expiry.Cause != judge.Settled {
		p.expired = sim.Never
	}
	return reaction, expiry
}

// catchesUp tells whether a long queue has become shorter since the last look. Requests that miss
// their deadline in it do not fail for good.
func (p *pair) catchesUp(waiting int64) bool {
	const (
		long     = 100 // requests, far beyond the chance queue of a machine that keeps up
		progress = 0.98
	)
	before := p.waiting
	p.waiting = waiting
	return before > long+2*p.usuallyWaiting && float64(waiting) < progress*float64(before) && !p.spent(studyCareful)
}

// steadyFrom returns from when requests show a world that has settled. The first third of a run never counts.
func (p *pair) steadyFrom(settled sim.Time) sim.Time {
	return max(min(settled, p.now()).Add(p.lag), sim.Time(p.at+p.length()/3))
}

// since returns the view of the time after the world has settled. That has to hold a whole cycle,
// and several jobs one after another.
func (p *pair) since(settled sim.Time, cycle time.Duration) view {
	if p.Watch > 0 {
		cycle = 0
	}
	from := p.steadyFrom(settled)
	least := max(time.Second, 4*p.job)
	tooSoon := p.now().Sub(from) < max(least, cycle, p.length()/10)
	if p.thinFrom > 0 && !p.outage { // probes may cover the cycle, but only the real load shows the state
		tooSoon = p.now().Sub(from) < cycle
		from = max(from, p.run.driver.RealSince().Add(p.lag))
		tooSoon = tooSoon || p.now().Sub(from) < max(least, p.horizon/2)
	}
	if tooSoon {
		return view{Fate: Fate{Why: "the run ended too soon after the systems reached a steady state"}}
	}
	return p.look(from)
}

// repeats tells whether a later run has come to where the first one ended. It need not show again
// that this state lasts.
func (p *pair) repeats() bool {
	switch {
	case p.first == nil || p.first.doubtful:
		return false
	case p.first.Outcome == Undecided:
		p.seen.Fate = p.first.Fate
		return true
	}
	p.seen = p.look(sim.Time(p.at + p.length()/2))
	v, first := &p.seen, p.first.Outcome
	agrees := v.Outcome == first || v.Outcome == Harmless && first == Recovers
	return v.Why == "" && !v.strained && agrees && (v.Outcome == Stops || !p.leak.Rising)
}

// tallies counts the requests of both that were sent between two times since the loss.
func (p *pair) tallies(from, to time.Duration) (run, baseline tallies) {
	begin, end := sim.Time(p.at+from), sim.Time(p.at+min(to, max(p.length()-p.lag, min(p.horizon, p.length()/2))))
	run, err := p.run.tally(begin, end, p.now())
	baseline, other := p.baseline.tally(begin, end, min(p.now(), p.baselineEnd))
	p.err = cmp.Or(p.err, err, other)
	return run, baseline
}

// lostWrites ends the run, and counts the confirmed writes that the loss has certainly cost.
func (p *pair) lostWrites() (n int64, inDoubt bool) {
	if p.loss.stores == nil || p.seen.Outcome == Stops {
		return 0, false
	}
	o := p.run.world.Observe()
	for _, system := range p.loss.stores {
		loss := judge.LossOf(o, system)
		n, inDoubt = n+int64(len(loss.Writes)), inDoubt || loss.InDoubt
	}
	return n, inDoubt
}

func seconds(d time.Duration) stats.Number {
	return stats.Number(max(0, d).Round(time.Millisecond).Seconds())
}
