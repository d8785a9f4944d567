package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/product"
	"nines/sim"
	"nines/workloads/measure"
)

// watch follows the requests of one running world.
type watch struct {
	stage *Stage
	world *experiments.World
	err   error    // that has ended the run
	out   Response // without its ledger
	books

	effort steady.Effort
	brief  bool  // the run is only subtracted, and each of its shares is 0 or 1
	most   int64 // events of the whole run

	hour     float64  // the time of the calendar whose load is offered
	offering float64  // counted requests a second at that time
	inForce  []change // blows
	changed  sim.Time // a blow last began or ended
	draws    sim.Stream

	longestCycle time.Duration // of any Outlook so far

	faulty, faultyWorth float64 // seconds with a fault in force, and the same weighed by the load

	stress    *Stress
	stalledAt []float64 // the utilisation at which each system was last provoked
	stalledTo sim.Time  // the end of the last provocation
	gauges

	usual   steady.Window // how requests go in this run without a fault
	leadIn  time.Duration // of full load, after which a thin one has left no trace
	cold    float64       // as in an Outlook, before the first fault
	warming int64         // the work of the warm-up
	young   ledger.Doubt  // that values in caches are younger than in the year
	catch   catchUp
	data    staleData
	drains  []measure.Window // in which a backlog was worked off
	shift

	next   []int         // for each load, its first request that is not counted yet
	failed map[user]bool // since the last change
	thinTo sim.Time      // the load has been the real one since
	strode bool          // it was thinned in a steady state, since the last change
	probes steady.Window // all that were counted
	probed float64       // the bad seconds for which they stand

	start   sim.Time      // what comes to harm from then on counts
	stop    sim.Time      // requests from then on count for no rule; 0: all do
	lasts   time.Duration // from the start until the last fault is over, with skipped time
	rates   []float64     // requests a second of each load, at the hour
	skipped time.Duration // so far
	counted float64       // requests
	thinned []thinSpan
	gaps    []gap
	rests   []rest // by load

	unrestored bool     // the run has ended while a restore may still have been under way
	mayExpire  bool     // a job may have outlived a retention in skipped time
	expiredIn  []string // the systems in which some have
}

type user struct {
	load   int
	client uint32
}

// tolerationMax is the longest that counts among the timers of a system, unless a fault lasts about
// as long. The day that stands for a StatefulSet would otherwise make all faults of a day meet.
const tolerationMax = 12 * time.Hour

func (s *Stage) newWatch(replication uint64, effort steady.Effort, most int64) *watch {
	world := s.staged.Start(sim.Options{Seed: s.Seed, Replication: replication, Interrupted: s.Interrupted, Limits: sim.Limits{Events: uint64(max(1, most))}})
	world.AwaitEvictionsUpTo(tolerationMax)
	return s.watchOf(world, effort, most)
}

func (s *Stage) watchOf(world *experiments.World, effort steady.Effort, most int64) *watch {
	w := &watch{
		stage: s, world: world, effort: effort, most: most, usual: s.normal,
		rates: make([]float64, len(s.demands)), rests: make([]rest, len(s.demands)),
		next: make([]int, len(s.demands)), failed: make(map[user]bool), draws: world.Engine.Key("year.phase", sim.NoEntity).At(0, 0),
	}
	w.beginShift()
	return w
}

func (w *watch) now() sim.Time { return w.world.Engine.Now() }

func (w *watch) events() int64 { return int64(w.world.Engine.Processed()) }

// work returns the events of the run, and as many as take about as long as building its world.
func (w *watch) work() int64 {
	const perMachine = 100
	return w.events() + perMachine*w.world.Network.Endpoints()
}

// part draws a span that is no longer than d.
func (w *watch) part(d time.Duration) time.Duration {
	return steady.Span(float64(w.draws.Float64() * d.Seconds()))
}

// advance lets time go by.
func (w *watch) advance(d time.Duration) {
	if w.err == nil {
		w.err = w.world.Engine.Run(w.now().Add(d))
		w.sent += float64(w.offering * w.factor * d.Seconds())
		w.assumeTraffic(d, w.factor)
	}
}

// run simulates a span of time at the full load. It returns the requests whose deadline has
// passed in it.
func (w *watch) run(d time.Duration) (seen steady.Window) {
	w.bookAt(w.place(), ledger.Charge{For: d, Basis: ledger.Counted})
	w.follow(d)
	return w.collect()
}

// collect counts the requests whose deadline has passed. It returns those of the real load.
func (w *watch) collect() (seen steady.Window) {
	for i := range w.stage.demands {
		if !w.stage.demands[i].counted {
			continue
		}
		for _, request := range w.world.Groups[i].Journal().Entries[w.next[i]:] {
			if request.Invoke.Add(w.stage.lag) >= w.now() {
				break
			}
			w.next[i]++
			if thin := w.thinAt(request.Invoke); thin != nil {
				w.countProbe(thin, request.Succeeded())
			} else {
				w.count(&seen, user{i, request.Client}, request.Return.Sub(request.Invoke).Seconds(), request.Succeeded())
			}
		}
	}
	w.counted += seen.Offered
	unusual := seen.Bad - float64(w.usual.Share()*seen.Offered)
	w.bookAt(w.place(), ledger.Charge{Basis: ledger.Counted, Seconds: unusual / w.stage.rate})
	return seen
}

func (w *watch) count(seen *steady.Window, who user, took float64, succeeded bool) {
	seen.Offered, seen.Latency, seen.Squares = seen.Offered+1, seen.Latency+took, seen.Squares+float64(took*took)
	again := w.failed[who]
	if again {
		seen.Again++
	}
	if !succeeded {
		seen.Bad, w.failed[who] = seen.Bad+1, true
		if again {
			seen.BadAgain++
		}
	}
}

// waitWork returns how many events a wait may take.
func (w *watch) waitWork() int64 { return max(w.stage.allowance, w.effort.Patience) }

// sumUpCourse completes the response by how the time went.
func (w *watch) sumUpCourse() {
	o := &w.out
	o.Weight = 1
	if w.faulty > 0 {
		o.Weight = w.faultyWorth / w.faulty
	}
	o.Transient = float64(max(1, o.Weight) * w.now().Sub(w.start).Seconds())
	o.Resolution = max(o.Resolution, 1/w.stage.rate)
	w.book(ledger.Charge{Basis: ledger.Computed, Seconds: o.Backlog.Harm(o.Backlog.Unfilled), Why: ledger.WhyBacklog})
	o.misled = o.misled || o.Collapsed > 0 && o.Thinned > 0
}

// worth returns the bad seconds of a span in which all requests fail at the present load.
func (w *watch) worth(d time.Duration) float64 {
	return float64(d.Seconds() * (w.offering / w.stage.rate))
}

// fails tells whether more requests have failed than do without a fault.
func (w *watch) fails(seen steady.Window) bool { return w.baseline().Fails(seen) }

func (w *watch) baseline() steady.Baseline {
	return steady.Baseline{Usual: w.usual, Normal: w.stage.normal}
}

func (w *watch) leftOut() product.Skipped {
	s := product.Skipped{Times: make(map[sim.Time]time.Duration), ExpiredIn: w.expiredIn}
	for _, g := range w.gaps {
		if !g.thin {
			s.Times[g.at] += steady.Span(g.length)
		}
	}
	return s
}

// close ends the run.
func (w *watch) close() (Response, error) {
	defer w.world.Engine.Close()
	w.out.Events = w.work()
	if w.err != nil {
		return w.out, w.err
	}
	w.endCatchUp()
	w.countWitnesses()
	w.sumUpCourse()
	w.out.Main = mainStateOf(w.skips)
	w.out.Undone.Tidal = w.stage.isTidal()
	for _, load := range w.stage.followed {
		w.chargeRun(load)
	}
	o := w.world.Observe()
	w.out.Differences = w.out.Differences.With(w.leftOut().Met(o)...)
	w.out.Lost, w.out.MayLose = oneIf(w.expiredIn != nil), w.mayExpire || w.out.Unawaited
	for _, lost := range w.stage.losses {
		q := lost.Evaluate(o)
		w.out.Lost, w.out.MayLose = max(w.out.Lost, oneIf(q.Defined() && q.Num > 0)), w.out.MayLose || judge.IsUnknown(lost, q)
		if q.Defined() && q.Num > 0 && !w.unrestored {
			w.out.LostIn = append(w.out.LostIn, lost.Args["system"])
		}
	}
	w.out.LostIn = append(w.out.LostIn, w.expiredIn...)
	if w.unrestored {
		w.out.Lost, w.out.MayLose = oneIf(w.expiredIn != nil), true
	}
	for i, x := range w.stage.Rules {
		w.out.Rules = append(w.out.Rules, w.rule(x, ledger.OfRule(i), o))
	}
	w.out.keep(w.ledger)
	if o.Ruined() {
		return w.untilRepair(), nil
	}
	return w.out, nil
}

// untilRepair returns the response of a run that has destroyed data. No repair brings that back, so
// what fails after the last one counts as a loss only.
func (w *watch) untilRepair() Response {
	o := &w.out
	charges := slices.Concat(w.untilChange.Only(ledger.Yield), w.ledger.Without(ledger.Yield))
	answered, work := max(0, w.faultyWorth-charges.Sum(ledger.Yield).Seconds), o.Undone.Harm
	least, most := min(work.Seconds-work.Less, answered), min(work.Seconds+work.More, answered)
	work.Seconds, work.Lasting = min(work.Seconds, answered), min(work.Lasting, answered)
	work.Less, work.More = work.Seconds-least, most-work.Seconds
	r := Response{
		Undone: Undone{Piled: o.Undone.Piled, Ripens: o.Undone.Ripens}, Lost: 1, LostIn: o.LostIn,
		Events: o.Events, Course: o.Course, Main: o.Main, Rules: o.Rules, Differences: o.Differences, Provocation: o.Provocation,
	}
	r.keep(charges.Corrected(ledger.Work, work, ledger.WhyDataLost))
	return r
}
