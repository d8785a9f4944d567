package trial

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads/measure"
)

// begin brings a new world into a state that the year has at the hour of a trial.
func (w *watch) begin(spec *Spec) {
	w.hour = spec.Hour
	w.arrangePods(spec.Layout)
	w.moveProcesses()
	w.open()
	w.placeLeaders(spec)
	w.awaitProcesses()
	w.scaleToLoad()
	w.warm()
	w.awaitScaling()
	// The first requests have started all timers at once. A fault must not meet them in step.
	// A thin load renews expired values late, which matters where requests are few anyway.
	const fewEvents = 5000 // about what the shortest trials cost anyway
	cheap := w.stage.inStep > w.stage.beat && w.stage.workOf(w.stage.inStep) < fewEvents
	if wait := w.part(w.stage.inStep); wait < w.leadIn+steady.ThinWindowsMin*w.windowMin() || cheap {
		w.run(wait)
	} else if work := dist.Saturate(float64(w.stage.idle * w.stage.inStep.Seconds())); work <= w.waitWork() {
		w.thin(wait)
		w.run(w.stage.lag + max(w.leadIn, w.windowMin()))
	} else {
		w.young = ledger.Doubt{Why: ledger.WhyYoung, Wants: work}
	}
	// Long jobs that began together end in waves, and a trial must meet each part of one.
	if o := w.prospect(0); o.Metered && o.Cycle >= steady.LongCycle && o.Cycle <= w.stage.warmUp {
		w.run(w.part(o.Cycle))
	}
	w.ageData(spec)
	if w.operator != nil {
		w.during(w.operator.Forget)
	}
	if own := w.run(w.part(w.windowMin()) + w.windowMin()); own.Worse(w.stage.normal) || w.stage.normal.Worse(own) {
		w.usual = own
	}
	w.start = w.known()
	w.restartGauges()
	w.openBooks()
	w.out.flawed, w.out.Leaders = w.stage.fallible || w.usual.Bad > 0, w.leaders()
}

// open lets the loads run that end early, and the first elections take place.
func (w *watch) open() {
	if w.stage.opening > 0 {
		w.pace(1)
		w.advance(max(0, sim.Time(w.stage.opening).Sub(w.now())))
	}
	w.pace(0)
	w.advance(1) // the machines start
	w.suspendScaling()
	if w.prospect(0).Metered {
		w.pace(1) // an autoscaler would shrink a service without a load
	}
	w.awaitLeaders(experiments.Endless, nil)
	// A balancer, for example, judges a machine otherwise before its first check.
	if until := w.prospect(0).Until; w.stage.idle > 0 {
		w.advance(max(0, min(until.Sub(w.now()), steady.Span(float64(w.stage.allowance)/2/w.stage.idle))))
	}
}

// warm runs the load until caches are as full as in the survey. A patient trial goes on
// until they are warm.
func (w *watch) warm() {
	began, from := w.now(), w.events()
	w.rampUp(w.stage.ramp)
	w.run(w.stage.warmUp)
	w.leadIn, w.cold = w.stage.leadIn, w.stage.cold
	for w.cold > 0 && w.events()-from < min(w.effort.Patience, w.most/extraPart) && w.err == nil {
		w.run(w.now().Sub(began) / steady.LookPart)
		w.leadIn, w.cold = w.now().Sub(began), w.prospect(began).Cold
	}
	w.warming = w.events() - from
}

// rampUp raises the load to its full level, in steps of some length. The misses of an empty cache
// may overload a store that a warm one protects all year.
func (w *watch) rampUp(step time.Duration) {
	const first = 1.0 / 32 // of the load: a store gets as much behind a cache that hits 97%
	for factor := first; factor < 1 && step > 0; factor *= 2 {
		w.pace(factor)
		w.advance(steady.Span(step.Seconds() / factor))
	}
	w.thinned, w.thinTo = []thinSpan{{Window: measure.Window{To: w.now()}}}, w.now()
	w.pace(1)
}
