package year

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// WorkMin is how much work a first estimate may take although the budget is smaller.
const WorkMin = 2 * WorkPerSecond / 5

// Shortfall is the error of a study whose budget does not buy a few episodes of each risk.
type Shortfall struct {
	Needs int64 // the least work that is enough
}

func (e *Shortfall) Error() string { return e.Unwrap().Error() }

// Unwrap returns a Refusal.
func (e *Shortfall) Unwrap() error {
	return refuse("the budget is too small for this load: a first estimate needs --budget %s. Or lower the load and the capacity alike", sim.FormatDuration(Budget(e.Needs)))
}

// Budget returns a round time that buys at least so much work.
func Budget(work int64) time.Duration {
	d := span(float64(work) / WorkPerSecond)
	unit := time.Millisecond
	for _, next := range []time.Duration{10 * time.Millisecond, 100 * time.Millisecond, time.Second, 10 * time.Second, time.Minute, 10 * time.Minute, time.Hour} {
		if d >= 4*next {
			unit = next
		}
	}
	return (d/unit + 1) * unit
}

const (
	runMax = 12_000_000         // work of one wait: what it leaves in memory takes up to 50 bytes for each event
	never  = math.MaxInt64 >> 8 // work that no budget buys
	pilots = 3                  // episodes of a row that go deeper first
)

// shortEpisode returns about how much work an episode takes that waits only for a first reaction.
func (s *Study) shortEpisode() int64 {
	warmUp := time.Duration(s.stage.Window.From) + s.lag + 4*s.shortest
	return s.opened + s.workOf(warmUp+s.turns+s.scrapes+2*(s.lag+4*s.shortest+max(s.Watch, min(s.reacts, 10*time.Second))))
}

// needs returns the least budget.
func (s *Study) needs() int64 { return int64(2*len(s.risks)+4) * s.shortEpisode() }

func (s *Study) setBudget() error {
	if s.Options.Work == 0 {
		s.Options.Work = max(30*WorkPerSecond, 8*s.needs())
	}
	if s.Options.Work = max(s.Options.Work, WorkMin); s.Options.Work < s.needs() {
		return &Shortfall{s.needs()}
	}
	s.shallow = 2*s.shortEpisode() + s.workOf(s.scrapes)
	if s.horizon > s.reacts { // enough for a wait at a thin load, unless heartbeats make that costly
		samples := s.workOf(min(s.horizon, 2*fastForwardSlices*(s.lag+3*s.shortest)))
		s.shallow += samples + min(2*samples, dist.Saturate(float64(s.idle*s.horizon.Seconds())))
	}
	if s.followed != nil { // a backlog shows its way only after many requests
		s.shallow = max(s.shallow, s.workOf(span(1000/s.rate)))
	}
	s.shallow = max(s.shallow, min(s.Options.Work/256, 400_000))
	return nil
}

func (s *Study) episodeMax() int64 { return s.Options.Work / 3 }

func (s *Study) depthMax() int64 { return min(s.Options.Work/8, runMax) }

// growthWorkMax returns how much work may go into letting one backlog grow. To count losses, a run keeps
// each operation in full, which takes several times the memory.
func (s *Study) growthWorkMax() int64 {
	if len(s.stage.Measures) == 0 {
		return runMax
	}
	return max(600_000, s.Options.Work/128)
}

// deepen simulates some episodes again with more patience, where most is unknown. It begins
// none after limit, and should be done by end. It returns whether any were worth that.
func (s *Study) deepen(end, limit int64) (bool, error) {
	jobs, before := s.nextView().doubtful(end), s.Work()
	err := s.simulateAll(jobs, limit)
	s.deepened += s.Work() - before
	return jobs != nil, cmp.Or(err, s.stopped())
}

// doubtful returns those episodes. They are the study's own, also if it is a view that chooses them.
func (s *Study) doubtful(end int64) (jobs []job) {
	t := s.totals()
	gap := math.Abs(s.budget() - t.value)
	straddlesGoal := t.value-t.less <= s.budget() && t.value+t.more >= s.budget()-t.unseen
	open := s.Goal > 0 && s.aim == forVerdict && straddlesGoal
	small := max(0.01*math.Abs(t.value), 0.3*math.Sqrt(t.variance), min(s.budget()/500, 0.1), 0.01)
	for _, r := range s.rows {
		more, less, largest := s.unknown(r)
		if s.canLinger(r) { // new episodes take that away as well
			more -= float64(0.75 * s.unwitnessed(r))
		}
		rulesOpen := s.leastForRules(r) > 0 && slices.ContainsFunc(r.episodes, func(e episode) bool { return e.unawaited })
		decides := open && more+less > gap/4 || rulesOpen
		// A backlog that has done no harm so far can wait until it is the largest doubt.
		waits := largest.why == backlogWhy && less == 0 && more < math.Sqrt(t.variance)+t.untried
		negligible := waits || more+less <= small
		if !decides && (negligible || 2*s.deepened > s.Work()) {
			continue
		}
		if again := s.deeper(r, end-s.Work()); again != nil && (jobs == nil || more+less > small) {
			jobs, small = again, more+less
		}
	}
	return jobs
}

// deeper chooses episodes of a row to be simulated again. A few pilots go ever deeper. What they
// learn about a backlog often settles the doubts of all. If it does not, the others follow them.
func (s *Study) deeper(r *row, work int64) (jobs []job) {
	known, doubts := r.catchUps(), make([]doubt, len(r.episodes))
	own := s.row(r.sort)
	var depth int64
	for i := range r.episodes {
		depth = max(depth, r.episodes[i].depth)
	}
	brief := len(known.deepest) > 0 && !slices.ContainsFunc(known.deepest, func(b backlog) bool { return !b.brief() })
	var doubtful []int
	for i := range r.episodes {
		e := &r.episodes[i]
		// Of a brief catching up, the pilots tell all that a larger backlog can.
		if brief && e.more+e.less == 0 && (e.depth < depth || depth >= 2*s.growthWorkMax()) {
			continue
		}
		doubts[i] = s.doubtOf(e, known)
		if doubts[i].more+doubts[i].less > 0 && e.depth < s.depthMax() && e.wants < 4*s.depthMax() {
			doubtful = append(doubtful, i)
		}
	}
	slices.SortStableFunc(doubtful, func(a, b int) int { return cmp.Compare(doubts[b].more+doubts[b].less, doubts[a].more+doubts[a].less) })
	behind := slices.DeleteFunc(slices.Clone(doubtful), func(i int) bool { return r.episodes[i].depth == depth })
	ahead := slices.DeleteFunc(doubtful, func(i int) bool { return r.episodes[i].depth < depth })
	chosen := behind
	if len(behind) == 0 || len(ahead) >= 2 {
		chosen = ahead[:min(pilots, len(ahead))]
		for _, i := range chosen {
			depth = min(max(depth, 4*r.episodes[i].depth, s.shallow*(1+3*int64(oneIf(brief))), r.episodes[i].wants/4*5), s.depthMax())
		}
	} else {
		own.depth = depth
	}
	for _, i := range chosen {
		if len(jobs) >= pilots && work <= 0 {
			break
		}
		j := job{row: own, place: i, episode: own.episodes[i], again: true}
		j.depth, work = depth, work-depth
		s.recall(&j, depth)
		jobs = append(jobs, j)
	}
	return jobs
}

// toDecide returns about how much work in all would decide a goal that is undecided, and what
// keeps it open. The work is 0 if no budget helps.
func (s *Study) toDecide(t totals, bad Estimate) (work int64, why cause) {
	gap := max(math.Abs(s.budget()-t.value), 1e-9)
	sampled := (bad.High - bad.Value - t.more) / gap
	if t.value > s.budget() {
		sampled, t.unseen, t.more = (bad.Value-bad.Low-t.less)/gap, 0, t.less
	}
	// Sampling error falls with the root of the work, and what was never seen with the work itself.
	factor := min(max(2, 1.5*sampled*sampled, 1.5*(t.unseen/gap+sampled)), 1e6)
	if work = dist.Saturate(float64(factor * float64(s.Work()))); t.more <= gap/2 {
		return work, nil
	}
	if t.wants/2 > runMax {
		return 0, t.why
	}
	return max(4*s.Work(), 40*t.wants), t.why
}

// Advice says what would decide a goal, from the WorkToDecide of a result and what is unknown.
// It recognizes only the wording of this version. [Result.ScaleWorkToDecide] needs no text.
func Advice(work int64, why string) string {
	if i := slices.Index(causeTexts[:], why); i >= 0 {
		return advice(work, plainCause(i))
	} else if why != "" {
		return advice(work, noEpisodeWhy) // like any cause without a remedy of its own
	}
	return advice(work, nil)
}

// ScaleWorkToDecide makes the WorkToDecide and the Advice of a study's result those of a budget that
// is so many times the study's own, as when variants share it.
func (r *Result) ScaleWorkToDecide(times float64) {
	for _, one := range []*Result{r, r.Fulfilled} {
		if one != nil && one.WorkToDecide > 0 {
			one.WorkToDecide = dist.Saturate(float64(one.WorkToDecide) * times)
			one.Advice = advice(one.WorkToDecide, one.Judged().unknown)
		}
	}
}

func advice(work int64, why cause) string {
	const longest = 24 * 3600 * WorkPerSecond
	switch {
	case why == declinedWhy:
		return "Give the system enough stock, so that those behind it get work."
	case why == soldOutWhy:
		return "Give the system the stock of a whole year, with all that is refilled in it."
	case why == burstWhy:
		return "Add capacity, or let the overload end by itself: a short queue, cancel, or a budget of retries."
	case why == filledWhy:
		return "Make the pools fit connections.max together, or give them an idle time of at most 1m."
	case why == orphanedWhy:
		return "Shorten connections.keepalive, or leave more room below connections.max."
	case why == skewWhy || why == placedWhy:
		return "Give the pool a max-age of at most 30m, or the service balance-per: request."
	case why == unsettledWhy:
		return "A larger --budget waits longer for that. Or say with --watch how long it needs."
	case why == nil && work > longest:
		return "The year is too close to the goal for any budget to decide it."
	case work == 0 || work > longest:
		return "No budget can simulate all of that. Lower the load and the capacity alike, or shorten the timers and the repairs alike."
	}
	return fmt.Sprintf("A --budget of about %s may decide the goal.", sim.FormatDuration(Budget(work)))
}
