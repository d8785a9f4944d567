package trial

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/judge"
)

// watchCalm simulates a trial without any fault. Its outcome is that of a whole year.
func (s *Stage) watchCalm(e *Trial) (err error) {
	w := s.newWatch(e.Replication, e.Effort, s.trialMax())
	w.begin(&e.Spec)
	w.changed = w.now()
	p := &phase{watch: w, left: experiments.Endless, from: w.events()}
	p.read()
	before := p.beforeSample()
	seen, unsettled := p.calm()
	utilisation := max(slices.Max(p.utilisations()), slices.Max(s.utilisations))
	risk, _ := p.awaitTriggers(before)
	whole, flows := w.worth(span(seconds)), p.calmFlows()
	length := p.since
	w.out.Erratic = p.outlook.Erratic
	sales := w.countSales()
	w.chargeCalm(flows)
	steady := w.out.Undone.Seconds
	if s.day > 0 && slices.ContainsFunc(s.routines, func(r routine) bool { return r.strained }) {
		flows = w.peakFlows()
	}
	w.chargeOverload(flows)
	work := w.out.Undone
	if s.lags {
		w.passDay(e.Hour)
		length = s.day
	}
	// What fails now and then may be lost only much later, as a message that no worker can handle.
	wait := p.outlook.ExpiresTo.Sub(w.now())
	mayLoseLater := wait > 0 && s.losses != nil && p.outlook.Backlog > 0
	if mayLoseLater && float64(s.idle*wait.Seconds()) < float64(s.allowance) {
		w.stop = cmp.Or(w.stop, w.known())
		w.thin(wait)
	}
	leak := w.leaked(max(p.since/2, deadlinesToHang*s.lag))
	e.Response, err = w.close()
	times := seconds / w.counting().To.Sub(w.start).Seconds()
	if s.lags {
		times, whole, work.Seconds = seconds/s.day.Seconds(), seconds, work.Seconds-steady
		work.Include(e.Undone.Times(times), 1)
		e.Yield, e.Sampled = e.Yield.Times(times), w.counted
	} else {
		e.Yield, e.Sampled = Harm{Seconds: float64(seen.share() * whole)}, seen.offered
	}
	if failsInBursts := utilisation > queueing && seen.plus(s.normal).mayReach(s.lag); failsInBursts {
		e.Sampled /= correlation(utilisation, queueing)
	}
	for i := range e.Rules {
		e.Rules[i].Harm = e.Rules[i].Times(times)
	}
	e.Yield.Add(leak)
	e.Yield.Add(Doubt{More: float64(risk * (whole - e.Yield.Seconds)), Why: WhyErratic, Wants: Never})
	e.Undone, e.Sales = work, sales
	e.Lost = float64(e.Lost*seconds) / length.Seconds()
	if w.cold > 0 {
		e.Yield.Doubt.Add(Doubt{Less: e.Yield.Seconds, Why: coldWhy, Wants: farMoreWork * w.warming})
	}
	if unsettled {
		e.Yield.Doubt.Add(Doubt{More: whole - e.Yield.Seconds, Why: calmPileUpWhy, Wants: farMoreWork * e.Events})
	}
	if s.unsettled {
		e.Yield.Doubt.Add(Doubt{More: whole - e.Yield.Seconds, Less: e.Yield.Seconds, Why: unsettledWhy, Wants: Never})
	}
	e.atStake = whole - e.Yield.Seconds
	s.doubtLasting(e)
	if i := slices.IndexFunc(s.staged.Faults, func(f experiments.Fault) bool { return judge.HarmOutlook(&f, 0).Counting }); i >= 0 && s.Watch == 0 {
		e.Yield.Doubt.Add(Doubt{More: whole - e.Yield.Seconds, Why: harmOf(s.staged.Faults[i].Name), Wants: Never})
	}
	return err
}

// queueing is the utilisation from which time-outs come in runs, and not independently.
const queueing = 0.4

// calm counts the requests of a system without faults. If many wait for their turn, it may be
// barely overloaded, and is watched for as long as relaxation says. unsettled tells that the
// allowance has ended before.
func (p *phase) calm() (seen window, unsettled bool) {
	const (
		looks   = 8    // at the queues, because their length at one instant says little
		lossMin = 0.01 // of the requests; fewer may be the first failures of a queue that still grows
	)
	for length := max(p.stage.baseline(), span(float64(p.effort.Sample)/p.stage.busy)); p.err == nil; length = p.since {
		before, waiting := seen, 0.0
		seen = window{}
		for range looks {
			p.look(p.stage.whole(length / looks))
			seen, waiting = seen.plus(p.latest), waiting+float64(float64(p.outlook.Waiting)/looks)
		}
		steadyLoss := seen.share() > lossMin && seen.like(before) && p.grows == nil
		full := seen.share() > nearlyAll || steadyLoss
		if full || p.all.offered >= float64(relaxationArrivals*waiting*waiting) {
			break
		}
		if 2*(p.events()-p.from) > p.allowance(reason{}) {
			return seen, true
		}
	}
	return seen, false
}

// deadlinesToHang tell a request that hangs from one that is slow.
const deadlinesToHang = 4
