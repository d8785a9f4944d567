package year

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/product"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
	"nines/workloads/measure"
)

// watch follows the requests of one running world.
type watch struct {
	*Study
	world *experiments.World
	err   error // that has ended the run
	outcome

	depth, most int64 // work: for one wait, as in episode, and for the whole run

	hour     float64  // the time of the calendar whose load is offered
	offering float64  // counted requests a second at that time
	inForce  []change // blows
	changed  sim.Time // a blow last began or ended
	draws    sim.Stream

	phaseLength time.Duration
	lingers     bool // the next sample without failures is a long one

	usual   window        // how requests go in this run without a fault
	leadIn  time.Duration // of full load, after which a thin one has left no trace
	cold    float64       // as in an Outlook, before the first fault
	warming int64         // the work of the warm-up
	young   doubt         // that values in caches are younger than in the year
	catch   catchUp
	drains  []measure.Window // in which a backlog was worked off
	shift

	next             []int         // for each load, its first request that is not counted yet
	failed           map[user]bool // since the last change
	thinFrom, thinTo sim.Time      // requests in between are not counted

	start   sim.Time      // what comes to harm from then on counts
	stop    sim.Time      // requests from then on count for no rule; 0: all do
	lasts   time.Duration // from the start until the last fault is over, with skipped time
	rates   []float64     // requests a second of each load, at the hour
	counted float64       // requests
	thinned []measure.Window
	gaps    []gap
	rests   []rest // by load

	mayExpire bool     // a job may have outlived a retention in skipped time
	expiredIn []string // the systems in which some have
}

type user struct {
	load   int
	client uint32
}

// outcome is what one run showed, or all runs of an episode. Times are bad seconds.
type outcome struct {
	tally            // beyond that of a normal day
	guess    float64 // the part of bad that is expected of that time
	backlog  backlog
	extended float64 // the part of bad that is due to the backlog of skipped time
	lost     float64 // 1 if data was lost
	work     int64

	undone    undone
	rulings   []ruleEvidence // by Options.Rules
	unawaited bool           // something was about to expire when the allowance ended
	mayLose   bool           // it is unknown whether data was lost

	differences caveat.List // from real products

	skipped float64 // seconds that were not simulated at the full load
	sampled float64 // requests that stand for them
	settled bool    // a fault was skipped after nothing could change any more
	flawed  bool    // requests failed before the first fault

	controlVariate float64  // see controlVariateOf
	lingered       int64    // the work of a long sample
	partial        bool     // time was skipped in which some requests fail, and others do not
	elastic        bool     // the timings tell all that other lengths of the phases would change
	timings        []timing // of all phases that have an end

	collapsed time.Duration // for so long requests still failed after all faults; 0: they did not
	rescued   bool          // somebody had to step in
	tail      time.Duration // the longest time from the end of all faults until the system was quiet

	began, stranded string // the sites of the leaders: at first, and at the end if requests fail there
	strandedShare   float64
}

// doubt is what was not seen.
type doubt struct {
	more, less float64
	why        cause
	wants      int64 // about how much work would have shown it
}

func (d *doubt) add(other doubt) {
	if other.more+other.less > d.more+d.less {
		d.why = other.why
	}
	d.more, d.less, d.wants = d.more+other.more, d.less+other.less, max(d.wants, other.wants)
}

func (s *Study) newWatch(replication uint64, depth, most int64) *watch {
	world := s.stage.Start(sim.Options{Seed: s.Seed, Replication: replication, Interrupted: s.Interrupted, Limits: sim.Limits{Events: uint64(max(1, most))}})
	w := &watch{
		Study: s, world: world, depth: depth, most: most, usual: s.normal,
		rates: make([]float64, len(s.demands)), rests: make([]rest, len(s.demands)),
		next: make([]int, len(s.demands)), failed: make(map[user]bool), draws: world.Engine.Key("year.phase", sim.NoEntity).At(0, 0),
	}
	w.beginShift()
	return w
}

func (w *watch) now() sim.Time { return w.world.Engine.Now() }

func (w *watch) events() int64 { return int64(w.world.Engine.Processed()) }

// part draws a span that is no longer than d.
func (w *watch) part(d time.Duration) time.Duration {
	return span(float64(w.draws.Float64() * d.Seconds()))
}

// advance lets time go by.
func (w *watch) advance(d time.Duration) {
	if w.err == nil {
		w.err = w.world.Engine.Run(w.now().Add(d))
	}
}

// run simulates a span of time at the full load. It returns the requests whose deadline has
// passed in it.
func (w *watch) run(d time.Duration) (seen window) {
	w.follow(d)
	for i := range w.demands {
		if !w.demands[i].counted {
			continue
		}
		for _, request := range w.world.Groups[i].Journal().Entries[w.next[i]:] {
			if request.Invoke.Add(w.lag) >= w.now() {
				break
			}
			if w.next[i]++; request.Invoke < w.thinFrom || request.Invoke >= w.thinTo {
				w.count(&seen, user{i, request.Client}, request.Return.Sub(request.Invoke).Seconds(), request.Succeeded())
			}
		}
	}
	w.counted += seen.offered
	w.bad += (seen.bad - float64(w.usual.share()*seen.offered)) / w.rate
	return seen
}

func (w *watch) count(seen *window, who user, took float64, succeeded bool) {
	seen.offered, seen.latency, seen.squares = seen.offered+1, seen.latency+took, seen.squares+float64(took*took)
	again := w.failed[who]
	if again {
		seen.again++
	}
	if !succeeded {
		if seen.bad, w.failed[who] = seen.bad+1, true; again {
			seen.badAgain++
		}
	}
}

// thin lets time go by at a load that only keeps the timers of the systems going. Its requests
// do not count, because a thin load fares otherwise than the real one.
func (w *watch) thin(d time.Duration) {
	if w.thinTo != w.now() {
		w.thinFrom = w.now()
	}
	w.thinned = append(w.thinned, measure.Window{From: w.now(), To: w.now().Add(d)})
	w.pace(w.thinness())
	w.advance(d)
	w.pace(1)
	w.thinTo = w.now()
}

// thinness returns the share of the load that is left of it then.
func (s *Study) thinness() float64 {
	const perSecond = 0.5
	return min(0.1, perSecond/s.rate)
}

// assume counts time that was not simulated at the full load, as if such a share of its
// requests had failed.
func (w *watch) assume(share float64, d time.Duration) {
	w.bad += float64((share - w.usual.share()) * w.worth(d))
	w.skipped, w.partial = w.skipped+d.Seconds(), w.partial || share > 0 && share < 1
}

// worth returns the bad seconds of a span in which all requests fail at the present load.
func (w *watch) worth(d time.Duration) float64 { return float64(d.Seconds() * (w.offering / w.rate)) }

// fails tells whether more requests have failed than do without a fault.
func (w *watch) fails(seen window) bool { return seen.worse(w.usual) && seen.worse(w.normal) }

func (w *watch) leftOut() product.Skipped {
	s := product.Skipped{Times: make(map[sim.Time]time.Duration), ExpiredIn: w.expiredIn}
	for _, g := range w.gaps {
		if !g.thin {
			s.Times[g.at] += span(g.length)
		}
	}
	return s
}

// close ends the run.
func (w *watch) close() (outcome, error) {
	const workPerMachine = 100 // of building it
	defer w.world.Engine.Close()
	w.work = w.events() + workPerMachine*w.world.Network.Endpoints()
	if w.err != nil {
		return w.outcome, w.err
	}
	w.endCatchUp()
	w.countWitnesses()
	w.outcome.extend([]backlog{w.backlog})
	for _, load := range w.followed {
		w.chargeRun(load)
	}
	o := w.world.Observe()
	w.differences = w.leftOut().Met(o)
	w.lost, w.mayLose = oneIf(w.expiredIn != nil), w.mayExpire || w.unawaited
	for _, lost := range w.losses {
		q := lost.Evaluate(o)
		w.lost, w.mayLose = max(w.lost, oneIf(q.Defined() && q.Num > 0)), w.mayLose || judge.IsUnknown(lost, q)
	}
	for _, x := range w.Rules {
		w.rulings = append(w.rulings, w.rule(x, o))
	}
	if o.Ruined() { // lost data counts in events, not in minutes
		return outcome{lost: 1, work: w.work, rulings: w.rulings, differences: w.differences}, nil
	}
	return w.outcome, nil
}
