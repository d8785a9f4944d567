package trial

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
)

// watchCalm simulates a trial without any fault. Its outcome is that of a whole year.
func (s *Stage) watchCalm(t *Trial) (err error) {
	w := s.newWatch(t.Replication, t.Effort, s.trialMax())
	w.begin(&t.Spec)
	w.changed = w.now()
	p := &phase{watch: w, left: experiments.Endless, from: w.events()}
	p.read()
	before := p.beforeSample()
	seen, unsettled := p.calm()
	risk, _ := p.awaitTriggers(before)
	whole, flows := w.worth(steady.Span(seconds)), p.calmFlows()
	length := p.seen.Since
	w.out.Erratic = p.outlook.Erratic
	sales := w.countSales()
	work := w.workOfYear(flows)
	undone := w.out.Undone
	if s.lags {
		w.passDay(t.Hour)
		length, whole = s.day, seconds
	}
	p.awaitLateLosses()
	leak := w.leaked(max(p.seen.Since/2, deadlinesToHang*s.lag))
	t.Response, err = w.close()

	// The run stands for the year. Where it went through no whole day, its first sample does for the answers,
	// and its flows for their work.
	var year ledger.Ledger
	if s.lags {
		year, t.Sampled = slices.Concat(work, t.Ledger.Times(seconds/s.day.Seconds())), w.counted
	} else {
		rules := t.Ledger.Without(ledger.Yield).Without(ledger.Work).Times(seconds / w.counting().To.Sub(w.start).Seconds())
		answers := ledger.Ledger{wholeYear(ledger.Yield, ledger.Harm{Seconds: float64(seen.Share() * whole)})}
		year, t.Sampled = slices.Concat(answers, work, rules), seen.Offered
	}
	undone.Tidal = s.isTidal()
	t.Undone, t.Sales, t.Lost = undone, sales, float64(t.Lost*seconds)/length.Seconds()
	t.keep(year)
	t.atStake = whole - t.Yield.Seconds
	t.Doubt(leak)
	t.Doubt(ledger.Doubt{More: float64(risk * t.atStake), Why: ledger.WhyErratic, Wants: ledger.Never})
	w.doubtCalm(t, unsettled)
	return err
}

// wholeYear returns the charge of a sample that stands for all time without faults.
func wholeYear(account ledger.Account, h ledger.Harm) ledger.Charge {
	return ledger.Charge{Account: account, For: steady.Span(seconds), Basis: ledger.Skipped, Harm: h}
}

// workOfYear returns the charges for the work of a year that goes as some flows without a fault.
func (w *watch) workOfYear(flows []*flow) ledger.Ledger {
	w.chargeCalm(flows)
	if w.stage.lags { // the whole day that follows gives the estimate, and only the doubts stay
		for i := range w.ledger {
			w.ledger[i].Seconds = 0
		}
	}
	if w.stage.isTidal() {
		flows = w.peakFlows()
	}
	w.chargeOverload(flows)
	return w.ledger.Only(ledger.Work)
}

// isTidal tells whether work was not seen to keep up at the peak of a daily load.
func (s *Stage) isTidal() bool {
	return s.day > 0 && slices.ContainsFunc(s.routines, func(r routine) bool { return r.strained })
}

// awaitLateLosses lets the timers run out, if that is cheap. What fails now and then may be lost only much
// later, as a message that no worker can handle.
func (p *phase) awaitLateLosses() {
	wait := p.outlook.ExpiresTo.Sub(p.now())
	mayLoseLater := wait > 0 && p.stage.losses != nil && p.outlook.Backlog > 0
	if mayLoseLater && float64(p.stage.idle*wait.Seconds()) < float64(p.stage.allowance) {
		p.stop = cmp.Or(p.stop, p.known())
		p.thin(wait)
	}
}

// doubtCalm allows for a system that was not as it is in the long run. unsettled is that of calm.
func (w *watch) doubtCalm(t *Trial, unsettled bool) {
	s := w.stage
	if w.cold > 0 {
		t.Doubt(ledger.Doubt{Less: t.Yield.Seconds, Why: ledger.WhyCold, Wants: ledger.FarMoreWork * w.warming})
	}
	if unsettled {
		t.Doubt(ledger.Doubt{More: t.atStake, Why: ledger.WhyCalmPileUp, Wants: ledger.FarMoreWork * t.Events})
	}
	if s.unsettled {
		t.Doubt(ledger.Doubt{More: t.atStake, Less: t.Yield.Seconds, Why: ledger.WhyUnsettled, Wants: ledger.Never})
	}
	buildsUp := func(f experiments.Fault) bool { return judge.HarmOutlook(&f, 0).Counting }
	if i := slices.IndexFunc(s.staged.Faults, buildsUp); i >= 0 && s.Watch == 0 {
		t.Doubt(ledger.Doubt{More: t.atStake, Why: ledger.HarmOf(s.staged.Faults[i].Name), Wants: ledger.Never})
	}
}

// calm counts the requests of a system without faults. If many wait for their turn, it may be
// barely overloaded, and is watched for as long as relaxation says. unsettled tells that the
// allowance has ended before.
func (p *phase) calm() (seen steady.Window, unsettled bool) {
	const (
		looks   = 8    // at the queues, because their length at one instant says little
		lossMin = 0.01 // of the requests; fewer may be the first failures of a queue that still grows
	)
	for length := max(p.stage.baseline(), steady.Span(float64(p.effort.Sample)/p.stage.busy)); p.err == nil; length = p.seen.Since {
		before, waiting := seen, 0.0
		seen = steady.Window{}
		for range looks {
			p.look(p.stage.whole(length / looks))
			seen, waiting = seen.Plus(p.seen.Latest), waiting+float64(float64(p.outlook.Waiting)/looks)
		}
		steadyLoss := seen.Share() > lossMin && seen.Like(before) && p.seen.Backlogs.Grows == nil
		full := seen.Share() > steady.NearlyAll || steadyLoss
		if full || p.seen.All.Offered >= float64(steady.RelaxationArrivals*waiting*waiting) {
			break
		}
		if 2*(p.events()-p.from) > p.allowance() {
			return seen, true
		}
	}
	return seen, false
}

// deadlinesToHang tell a request that hangs from one that is slow.
const deadlinesToHang = 4
