package trial

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
)

// This file reads the world for package steady. Nothing in it changes the world, but for the alerts in observe.

// read asks the systems what can still change, and notes their backlogs and levels.
func (p *phase) read() {
	const stoppedAfter = 8 // windows without a new low; in fewer, a slow catching up may not get beyond chance
	p.seen.NoteTimers(p.outlook.Outlook, p.now())
	p.outlook = p.prospect(p.changed)
	p.seen.NoteTimers(p.outlook.Outlook, p.now())
	p.longestCycle = max(p.longestCycle, p.outlook.Cycle)
	p.readLevels()
	putsOff := len(p.inForce) > 0 && !p.catch.draining
	p.seen.Backlogs.Note(p.seen.Since, p.withServedQueues(p.outlook.Outlooks), p.setting(), putsOff, p.strode)
	stopped := p.seen.Since-p.seen.Backlogs.Shrank > max(stoppedAfter*p.windowMin(), p.seen.Since/2)
	if p.catch.draining && stopped {
		p.catch.draining, p.catch.peaks = false, steady.Sizes(p.outlook.Outlooks)
	}
}

// withServedQueues returns some outlooks in which all that waits for a working disk or core is a queue, and no
// backlog. The longer it gets, the longer each request waits in it, until they miss their deadlines. At a paused
// machine or a stuck disk they have missed these from the start, so that its growth changes nothing.
func (w *watch) withServedQueues(outlooks []experiments.Outlook) []experiments.Outlook {
	var served int64
	for _, n := range w.world.Cluster.All() {
		if n.Paused() {
			continue
		}
		served += n.Waiting()
		for _, d := range n.Disks() {
			if d.Queue() > 0 && d.Speed() > 0 {
				served += d.Queue()
			}
		}
	}
	outlooks = slices.Clone(outlooks)
	shared := &outlooks[len(outlooks)-1]
	shared.Backlog, shared.Queued = shared.Backlog-served, shared.Queued+served
	return outlooks
}

// observe returns the view for the next decision.
func (p *phase) observe() *steady.View {
	p.seen.Queue.Note(p.outlook.Waiting, p.now())
	v := p.view()
	isSteady := steady.Await(v).Why == nil
	p.seen.NoteSteady(isSteady, p.now())
	v.State = p.seen
	if isSteady && v.Alerts.Matter { // only now may the monitor learn how its series go on
		v.Alerts.Known = p.extrapolate(v)
	}
	return v
}

func (p *phase) view() *steady.View {
	s := p.stage
	return &steady.View{
		Setting: p.setting(),
		Budget: steady.Budget{
			Effort: p.effort, Spent: p.events() - p.from, Room: (p.most - p.from) / 2,
			WaitWork: p.waitWork(), TimerWork: s.timerWork(), GrowthWork: s.growthWorkMax(), Busy: s.busy, Idle: s.idle,
		},
		Phase: steady.Phase{
			Changed: p.changed, Began: p.began, Left: p.left, Later: p.later,
			Faulty: len(p.inForce) > 0, UsualLength: p.usualLength(),
			Repairs: p.repairs, Worse: p.worse, Stressed: p.stress != nil, Thinned: p.strode,
		},
		Reading: p.reading(),
		State:   p.seen,
	}
}

// allowance returns how much work the phase may take.
func (p *phase) allowance() int64 { return steady.Allowance(p.view(), steady.Wait{}) }

func (w *watch) setting() steady.Setting {
	s := w.stage
	return steady.Setting{
		Lag: s.lag, WindowMin: w.windowMin(), Beat: s.beat, Turn: w.turn(), LeadIn: w.leadIn, WatchMin: s.Watch, Rescue: s.Rescue,
		Rate: s.rate, Offering: w.offering,
		Baseline: w.baseline(), UsualShare: s.shareAt[w.out.Leaders], UsualCold: w.cold, UsualBacklogs: s.levels,
		Systems: s.systems, Silent: s.silent, StaleReads: s.watchesStaleness(),
	}
}

func (p *phase) reading() steady.Reading {
	duty := p.duty()
	r := steady.Reading{
		Now: p.now(), Outlook: p.outlook.Outlook, Masks: p.masks(),
		Reacting: p.outlook.Pending(judge.Reacting), Expiring: p.outlook.Pending(judge.Expiring),
		LongestCycle: p.longestCycle, Utilisation: slices.Max(p.utilisations()),
		CatchUp: steady.CatchUp{Owed: p.catch.peaks != nil, Draining: p.catch.draining, Harmless: p.out.Backlog.Harmless},
		Work:    p.readWork(),
		Alerts:  steady.Alerts{Matter: p.needsAlerts(), Metered: duty.Metered, Unpaged: duty.Waiting > 0, MayHarm: p.mistakeDrawn || p.awaited},
	}
	if p.last() { // no other phase asks for these
		r.LeadersExplain, r.Pools = p.leadersExplain(), p.readPools()
	}
	return r
}

// masks returns the outlook without what a retention takes. That is computed instead, where work is followed.
func (p *phase) masks() (o experiments.Outlook) {
	if p.stage.followed == nil || p.stage.retention == experiments.Endless {
		return p.outlook.Outlook
	}
	systems := p.stage.staged.Systems
	for i, one := range p.outlook.Outlooks {
		isComputed := i < len(systems) && retention(&systems[i]).Age != experiments.Endless && !retention(&systems[i]).Besides
		if !isComputed {
			o = o.Join(one)
		}
	}
	for _, c := range p.inForce {
		o = o.Join(judge.HarmOutlook(c.Fault, p.changed))
	}
	return o
}

// leadersExplain returns the share of the requests that fail without any fault if the leaders are where
// they have moved to. It is 1 for a place that no trial has had.
func (w *watch) leadersExplain() float64 {
	now := w.leaders()
	sitesMatter := w.stage.distant || w.stage.lopsided
	if !sitesMatter || now == w.out.Leaders || now == "" {
		return 0
	}
	if share, known := w.stage.shareAt[now]; known {
		return share
	}
	return 1
}
