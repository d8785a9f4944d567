package year

import (
	"cmp"
	"errors"
	"runtime"
	"slices"
	"sync/atomic"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/plan"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/stats"
	"nines/sim/dist"
)

// Study is an estimate of one scenario's year, which gets better with work.
type Study struct {
	Options
	stage    *trial.Stage
	modes    *modes.Table
	evidence estimate.Table
	drawn    int64 // incidents by which modes was extended
	ofShares bool  // its Rules are to be estimated, and not judged

	done     *atomic.Int64 // work, of all points of a sweep
	soaked   int64         // work on top of that
	budgeted bool          // the caller has set Options.Work
	asked    int64         // if not, the most work that Refine was asked for, which then limits the soaks
	points   int64         // of its sweep; 1 without any
	trials   *archive
	taken    map[lawOf]int // from the archive

	leftOut *rates.Premises // nil until a goal is met
}

// New makes a first, rough estimate, which has had no soak and so meets no goal yet. The error is a
// Refusal if the scenario has no year, and also a *Shortfall if it has none within the budget. After
// sim.ErrInterrupted there may be a study, too.
func New(scenario *experiments.Scenario, o Options) (*Study, error) {
	s, err := prepare(scenario, o, new(atomic.Int64))
	if err == nil {
		err = public(s.stage.Survey())
	}
	if err != nil {
		return nil, err
	}
	// Where trials are cheap, even a first estimate has a dozen of each mode.
	const cheapTrials = 12
	err = s.start(newArchive(false))
	for work := min(WorkMin/2, cheapTrials*s.Work()); s.Work() < nearly(work) && err == nil; {
		err = s.round(s.goal(), work)
	}
	s.Preview = nil // the studies of its ranges inherit the options
	if _, refused := errors.AsType[Refusal](err); refused {
		return nil, err
	}
	return s, err
}

// prepare reads the loads and the risks of a scenario.
func prepare(scenario *experiments.Scenario, o Options, done *atomic.Int64) (s *Study, err error) {
	o.Rescue, o.Workers = cmp.Or(o.Rescue, 30*time.Minute), cmp.Or(o.Workers, runtime.GOMAXPROCS(0))
	s = &Study{Options: o, done: done, budgeted: o.Work > 0, points: 1, taken: make(map[lawOf]int)}
	s.stage, err = trial.NewStage(scenario, trial.Options{
		Loads: o.Loads, Rules: o.Rules, Seed: o.Seed, Rescue: o.Rescue, Watch: o.Watch,
		Work: o.Work, Memory: o.Memory, Workers: o.Workers, Did: s.did, Interrupted: func() bool { return s.stopped() != nil },
	})
	return s, public(err)
}

// start makes the first trials after the survey. These tell for how long the system remembers a
// fault, and so which faults meet. Modes that they do not reach come first in the next round.
func (s *Study) start(trials *archive) error {
	const partOfBudget = 32
	s.Options.Work, s.Workers, s.trials = s.stage.Work, s.stage.Workers, trials
	s.modes, s.evidence = s.stage.Modes(), estimate.Table{Facts: s.stage.Facts(), Rescue: s.Rescue}
	s.evidence.Update(s.modes.Modes)
	limit := s.Work() + max(WorkMin/2, s.Options.Work/partOfBudget)
	steps := s.planner(s.judged(), s.goal()).First()
	calm := slices.Repeat(steps[:1], s.evidence.CalmNeeded())
	err := s.execute(calm, limit)
	s.learn()
	steps, limit = steps[1:], max(limit, s.Work()+1)
	// Single machines come first, and usually have most of the downtime.
	isRedundant := func(step plan.Step) bool { return step.Row.Class == nil || step.Row.Class.Size != 1 }
	if single := slices.IndexFunc(steps, isRedundant); single > 0 && err == nil {
		err, steps = s.execute(steps[:single], limit), steps[single:]
		if s.Preview != nil && err == nil {
			s.Preview(s.Result(stats.Confidence))
		}
	}
	if err == nil {
		err = s.execute(steps, limit)
	}
	s.learn()
	s.extend(plan.IncidentsMin)
	return err
}

func (s *Study) learn() {
	for _, r := range s.evidence.Rows {
		for i := range r.Samples {
			s.stage.Learn(&r.Samples[i].Trial)
		}
	}
}

func (s *Study) extend(incidents int64) {
	s.modes.Extend(incidents)
	s.evidence.Update(s.modes.Modes)
	s.drawn += incidents
	s.did(incidents * plan.EventsPerIncident)
}

// Work returns how much work the study has done.
func (s *Study) Work() int64 { return s.done.Load() }

// Utilisation returns how busy the scarcest resource of a system is at the peak load, without any fault.
func (s *Study) Utilisation(system string) float64 { return s.stage.Utilisation(system) }

func (s *Study) did(work int64) { s.tell(s.done.Add(work)) }

func (s *Study) tell(done int64) {
	if s.Progress != nil {
		s.Progress(done)
	}
}

// Refine goes on until the study has done about so much work in all. It begins no trial after
// that. The soaks that a "met" needs come on top; see Options.Soak. After an error the study has what
// its finished trials have found.
func (s *Study) Refine(work int64) error {
	s.Options.Work = max(s.Options.Work, work)
	s.stage.Work = s.Options.Work
	if !s.budgeted {
		s.asked = max(s.asked, work, 1)
	}
	err := s.soak()
	for s.Work() < nearly(work) && err == nil {
		err = s.roundAndSoak(s.goal(), work)
	}
	return err
}

// roundAndSoak is a round, and the soaks that are due after it.
func (s *Study) roundAndSoak(goal plan.Goal, limit int64) error {
	if err := s.round(goal, limit); err != nil {
		return err
	}
	return s.soak()
}

// roundsPerDoubling of the work keep the choice of trials up to date, and the workers busy.
const roundsPerDoubling = 4

// nearly returns the work from which a limit counts as reached.
func nearly(limit int64) int64 { return limit - limit/20 }

// Conclude refines the study until its verdicts are safe and its estimate is useful, or until it
// has done its Options.Work. Useful is an interval within 25% of the estimate, or one narrower than a
// fifth of the downtime that the goal allows. interim is called before each step, and may be nil.
func (s *Study) Conclude(interim func()) (err error) {
	budget := s.Options.Work
	// A second or two cost nobody anything, and give a small system a far better estimate.
	const cheap, cheapWidth = 3 * WorkMin, 0.1
	nextLook, looks := min(budget, WorkMin), plan.Looks
	s.budgeted, s.asked = true, 0
	err = s.soak()
	for s.Work() < nearly(budget) && err == nil && s.judges() && !s.givesUp(0) {
		wanted := s.goal()
		if s.Work() < cheap {
			wanted.Width = min(wanted.Width, cheapWidth)
		}
		if e, goal := s.attainable(wanted); s.Work() >= nextLook && goal.Ready(e) {
			if goal.Decided(e) {
				break
			}
			// The looks that are left divide the rest of the budget in equal ratios.
			ratio := dist.Exp(dist.Log(float64(budget)/float64(s.Work())) / float64(looks))
			nextLook, looks = dist.Saturate(ratio*float64(s.Work())), looks-1
		}
		if interim != nil {
			interim()
		}
		err = s.roundAndSoak(wanted, budget)
	}
	return err
}

// attainable is focus without the verdict and the doubt that no budget can settle.
func (s *Study) attainable(goal plan.Goal) (*estimate.Estimate, plan.Goal) {
	e, goal := s.focus(goal)
	var hopeless, rest ledger.Doubt
	for _, l := range e.Lines {
		if l.Unknown.Wants >= ledger.Never {
			hopeless.Add(l.Unknown)
		} else {
			rest.Add(l.Unknown)
		}
	}
	if goal.Decided(e) {
		e.Unknown = rest
	} else if hopeless.More > goal.Allowed && e.Minutes < goal.Allowed {
		e.Unknown, goal.Allowed = rest, 0
	}
	return e, goal
}

// round does some of the work that matters most, and begins none beyond a limit. It
// always does some, or takes a trial from the archive, so a loop over rounds ends.
func (s *Study) round(goal plan.Goal, limit int64) error {
	if err := s.stopped(); err != nil {
		return err
	}
	next := s.planner(s.focus(goal)).Next(min(s.Work()/roundsPerDoubling, limit-s.Work()))
	err := s.execute(next.Steps, limit)
	if next.Incidents > 0 && err == nil {
		s.extend(next.Incidents)
	}
	return err
}

func (s *Study) planner(e *estimate.Estimate, goal plan.Goal) plan.Planner {
	return plan.Planner{Estimate: e, Goal: goal, Costs: s.stage.Costs(), Soaking: s.soaking(), Drawn: s.drawn}
}

// allowed returns the downtime that a goal allows in a year; 0 without one.
func allowed(goal float64) float64 {
	if goal == 0 {
		return 0
	}
	return stats.Round((1 - goal) * Minutes)
}

// fourNines stand in for a goal where there is none.
const fourNines = 0.9999

// goalOf returns what is wanted of a share. The rates are guesses, so more precision would be idle.
func goalOf(share float64) plan.Goal {
	const (
		precision = 0.25
		width     = 0.2 // of the allowed downtime
	)
	return plan.Goal{Allowed: allowed(share), Precision: precision, Width: float64(width * allowed(cmp.Or(share, fourNines)))}
}

func (s *Study) goal() plan.Goal { return goalOf(s.Goal) }

// judged returns the estimate that decides the goal.
func (s *Study) judged() *estimate.Estimate {
	if !s.evidence.Facts.Follows || s.Of == Yield {
		return s.evidence.Estimate(estimate.Yield)
	}
	return s.evidence.Estimate(s.evidence.Fulfilled())
}

// focus returns what further work should serve: the goal until it is decided, then the first rule
// that is not, and then the estimate of the goal.
func (s *Study) focus(goal plan.Goal) (*estimate.Estimate, plan.Goal) {
	if s.ofShares {
		return s.widestShare(goal)
	}
	judged := s.judged()
	if goal.HalfNine {
		_, inVain := staysWide(judged)
		goal.HalfNine = !inVain
	}
	for i, pool := range s.evidence.Facts.Pools {
		if pool.Goal == 0 {
			rule := s.verdictOfTrials(i, judged)
			goal.EachTrial = goal.EachTrial || !rule.Met && !rule.Missed && !rule.Final
		}
	}
	if goal = s.pursued(goal, judged); !goal.Decided(judged) {
		return judged, goal
	}
	// The goal needs the yield, too, whose interval may be the wider one by chance.
	if s.evidence.Facts.Follows && judged.Minutes < goal.Allowed {
		if yield := s.evidence.Estimate(estimate.Yield); !goal.Decided(yield) {
			return yield, goal
		}
	}
	for i, pool := range s.evidence.Facts.Pools {
		if e, own := s.pooled(i), goalOf(pool.Goal); e != nil && !s.pursued(own, e).Decided(e) {
			own.EachTrial = goal.EachTrial
			return e, own
		}
	}
	return judged, goal
}
