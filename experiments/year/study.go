package year

import (
	"cmp"
	"errors"
	"runtime"
	"slices"
	"sync/atomic"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
	"nines/sim/dist"
)

// WorkPerSecond is about how much work two cores do in a second. Work is counted in simulated
// events, so that a result does not depend on the speed of the machine.
const WorkPerSecond = 2_500_000

// Options say what to estimate, and how.
type Options struct {
	Goal  float64  // share of the requests that must succeed, below 1; 0: there is none
	Loads []string // whose requests count; nil: all open loads
	Of    Subject  // what success is for the goal
	Seed  uint64

	// Rules are judged over the year, too. A share, a percentile, a mean latency or a goodput is
	// added up like the yield. Any other rule must hold in each episode.
	Rules []experiments.Expectation

	// Work is the budget: the most that Refine will be asked for. No episode takes more than a
	// third of it, or of WorkMin. 0 means 30 seconds, or as much as the scenario needs.
	Work int64

	// Memory is how many bytes the episodes may take; 0: any amount. It changes no result.
	Memory int64

	// Rescue is how long a collapse that was never seen would last, unless the scenario says
	// who ends it. 0 means 30 minutes.
	Rescue time.Duration
	// Watch is for how long at least each change is followed at the full load. A kind that is
	// not [experiments.Settling] is taken to have settled by then. 0: it never settles during a fault.
	Watch time.Duration

	Workers     int         // episodes at a time; 0: one a core; changes no result
	Progress    func(int64) // hears of the work done so far, from any goroutine; may be nil
	Interrupted func() bool // ends the study with sim.ErrInterrupted; may be nil
}

// stopped returns sim.ErrInterrupted if the work is to end.
func (o *Options) stopped() error {
	if o.Interrupted != nil && o.Interrupted() {
		return sim.ErrInterrupted
	}
	return nil
}

// Study is an estimate of one scenario's year, which gets better with work.
type Study struct {
	Options
	scenario, stage *experiments.Scenario
	remarks         caveat.List

	demands []demand            // one for each load
	surges  []experiments.Fault // that are risks
	rate    float64             // counted requests a second, on average
	lag     time.Duration       // until the outcome of a request is known
	opening time.Duration       // until all loads have begun, and those that do not last are over
	day     time.Duration       // the longest period of a curve; 0 without one
	beat    time.Duration       // the same of those that are brief

	followed  []int                    // the counted loads whose work can end otherwise than their answers say
	retention time.Duration            // the shortest of any system; Endless without one
	ripens    time.Duration            // the same, or the shortest fulfil-within
	losses    []experiments.Expression // that count lost data
	sold      []stockUse               // in the episodes without a fault, by system

	leadership
	faultFree
	onCall

	shallow int64 // work that any wait may take

	risks    []*risk
	calendar calendar
	rows     []*row
	bySort   map[sort]*row

	*account
	points int64  // of its sweep; 1 without any
	cache  *cache // nil without a sweep
	aim    aim
}

// aim is what further work is for.
type aim uint8

const (
	forVerdict  aim = iota // the interval, and what was never seen if that keeps the goal undecided
	forInterval            // the interval alone
	forUnseen              // both alike
)

// account counts the work of a study, or of all points of a sweep.
type account struct {
	done     atomic.Int64
	deepened int64 // the part that has gone into deeper episodes
}

// New makes a first, rough estimate. The error is a Refusal if the scenario has no year, and also
// a *Shortfall if it has none within the budget. After sim.ErrInterrupted there may be a study, too.
func New(scenario *experiments.Scenario, o Options) (*Study, error) {
	return newStudy(scenario, o, forVerdict)
}

func newStudy(scenario *experiments.Scenario, o Options, purpose aim) (*Study, error) {
	s, err := prepare(scenario, o)
	if err == nil {
		s.aim = purpose
		err = s.survey()
	}
	if err != nil {
		return nil, err
	}
	err = s.start(s.Options.Work, max(WorkMin/2, min(s.Options.Work/8, 4*WorkPerSecond)))
	if _, refused := errors.AsType[Refusal](err); refused {
		return nil, err
	}
	return s, err
}

// prepare reads the loads and the risks of a scenario.
func prepare(scenario *experiments.Scenario, o Options) (*Study, error) {
	o.Rescue, o.Workers = cmp.Or(o.Rescue, 30*time.Minute), cmp.Or(o.Workers, runtime.GOMAXPROCS(0))
	s := &Study{Options: o, scenario: scenario, bySort: make(map[sort]*row), account: new(account), points: 1}
	if err := s.setStage(); err != nil {
		return nil, err
	}
	return s, s.findRisks()
}

// survey learns what does not depend on the rates of the risks.
func (s *Study) survey() error {
	for _, step := range []func() error{s.probe, s.weigh, s.setBudget, s.watchNormal, s.tryJump, s.tryBursts} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// start simulates the first episodes of a study that has some budget, until the work reaches a limit.
func (s *Study) start(budget, limit int64) error {
	err := s.pilot(budget)
	s.openCalendar(s.accelerate())
	s.lengthen(min(s.Options.Work/40, s.Options.Work/s.points/4, 20*s.shortEpisode(), 100_000))
	if err != nil {
		return err
	}
	return s.firstRound(limit)
}

func (s *Study) key(purpose, name string) sim.Key {
	return sim.NewKey(s.Seed, 0, purpose, sim.HashString(name))
}

// pilot learns whether requests fail without a fault, and for how long the system remembers each risk.
func (s *Study) pilot(budget int64) error {
	calm, count := s.row(sort{}), 1
	for _, r := range s.risks {
		s.drawAlone(r, 1000)
	}
	if s.places > 1 || s.day > 0 && !s.lags {
		count = 12
	}
	if err := s.extend(map[*row]int{calm: count}, s.Work()+max(1, budget/16)); err != nil {
		return err
	}
	s.fallible = s.fallible || slices.ContainsFunc(calm.episodes, func(e episode) bool {
		return e.bad > 0 || e.lost > 0 || e.undone.bad > 0 || slices.ContainsFunc(e.rulings, func(r ruleEvidence) bool { return r.bad > 0 })
	})
	s.shareAt = calm.shares()
	more := make(map[*row]int)
	for _, r := range s.risks {
		r.memory = (s.reacts + s.leadIn + s.lag + s.shortest).Seconds()
		more[s.row(sort{first: r})] = int(max(3, min(r.sources, 12)))
	}
	err := s.extend(more, s.Work()+max(budget/8, s.needs()/2))
	for _, r := range s.rows {
		for _, e := range r.episodes {
			if k := r.first; k != nil {
				k.memory = max(k.memory, (2*e.tail + s.shortest).Seconds())
				if e.backlog.drained > 2*s.shortest.Seconds() && e.backlog.filled > 0 {
					k.growth = max(k.growth, min(e.backlog.drained/e.backlog.filled, 10))
				}
			}
		}
	}
	return err
}

// Work returns how much work the study has done.
func (s *Study) Work() int64 { return s.done.Load() }

func (s *Study) did(work int64) { s.tell(s.done.Add(work)) }

func (s *Study) tell(done int64) {
	if s.Progress != nil {
		s.Progress(done)
	}
}

// Refine goes on until the study has done about so much work in all. It begins no episode after
// that. After an error the study has what its finished episodes have found.
func (s *Study) Refine(work int64) error {
	s.Options.Work = max(s.Options.Work, work)
	for s.Work() < work-work/20 {
		if err := s.round(min(s.Work(), work-s.Work()), work); err != nil {
			return err
		}
	}
	return nil
}

// firstRound gives each row a few episodes, as far as some work allows.
func (s *Study) firstRound(limit int64) error {
	more := make(map[*row]int)
	for _, r := range s.rows {
		more[r] = max(s.least(r), s.leastForRules(r)) - len(r.episodes)
	}
	if err := s.extend(more, limit); err != nil {
		return err
	}
	if err := s.deepenUntil(limit, limit); err != nil {
		return err
	}
	if t, calm := s.judged().totals(), s.row(sort{}); t.value+t.more < s.budget() && !s.lags && s.aim == forVerdict {
		// So many that rare failures could take only a quarter of the budget.
		enough := dist.Saturate(min(4*3*Minutes/s.budget()/(s.rate*s.baseline().Seconds()), 1000))
		return s.extend(map[*row]int{calm: int(enough) - len(calm.episodes)}, limit)
	}
	return nil
}

// round lengthens the calendar, looks deeper where too much is unknown, and gives about so much
// work to the rows that need it most.
func (s *Study) round(work, limit int64) error {
	end := s.Work() + work
	s.lengthen(s.calendarsPart(work))
	if err := s.stopped(); err != nil { // a round need not have an episode that would ask
		return err
	}
	if err := s.deepenUntil(end, limit); err != nil {
		return err
	}
	more := make(map[*row]int)
	for r, count := range s.nextView().allocate(float64(end - s.Work())) {
		more[s.row(r.sort)] = count
	}
	if r := s.overlooked(); r != nil {
		more[r] = max(more[r], min(forLowerBound-len(r.episodes), int(dist.Saturate(min(float64(work)/4/s.cost(r), forLowerBound)))))
	}
	for _, r := range s.rows {
		more[r] = max(more[r], s.leastForRules(r)-len(r.episodes))
	}
	return s.extend(more, limit)
}

// deepenUntil ends, because below the limit each turn makes an episode deeper, and depths are bounded.
// The end of a round may lie beyond the limit, where no episode begins any more.
func (s *Study) deepenUntil(end, limit int64) (err error) {
	for deeper := true; deeper && err == nil && s.Work() < min(end, limit); {
		deeper, err = s.deepen(end, limit)
	}
	return err
}

// lengthen adds incidents to the calendar. It always counts as some work, so the loops that give
// round after round until their work is done come to an end, even if no row takes another episode.
func (s *Study) lengthen(incidents int64) {
	incidents = max(20_000, min(incidents, 10_000_000))
	s.layOut(incidents)
	for _, r := range s.risks {
		s.drawAlone(r, min(incidents, max(incidents/4, 100_000))/int64(len(s.risks)))
	}
	for _, r := range s.rows {
		r.trim()
	}
	s.did(incidents / 2)
}

// calendarsPart returns how many incidents the calendar gets of some work.
func (s *Study) calendarsPart(work int64) int64 {
	v := s.judged()
	var calendar float64 // variance
	for _, r := range v.rows {
		_, part := s.estimate(r)
		calendar += part
	}
	t := v.totals()
	all := t.variance + float64((t.untried+t.more)*(t.untried+t.more))/4
	return (work/20 + dist.Saturate(float64(work)*calendar/cmp.Or(all, 1))) / s.points
}

// overlooked returns the meetings that could be most of the estimate and have too few episodes
// for a lower bound; nil if there are none. The upper bound may be so far off that no work would go there.
func (s *Study) overlooked() (found *row) {
	most := s.judged().totals().value / 2
	for _, r := range s.rows {
		if r.meeting() && len(r.episodes) < forLowerBound && len(r.waiting) > 0 && s.perYear(r) > 1/yearsMax && s.exposure(r) > most {
			found, most = r, s.exposure(r)
		}
	}
	return found
}

const forLowerBound = 8 // episodes

// least returns how many episodes a row gets if the budget allows. A row that cannot matter for
// the goal waits until its doubt is the largest.
func (s *Study) least(r *row) int {
	switch share := s.exposure(r) / s.budget(); {
	case r.calm():
		return int(max(3, s.variety(r)))
	case r.alone() && r.band == 0:
		return max(12, int(min(r.first.sources, 100)))
	case s.remote(r), (r.many || r.unaccelerated > 0) && s.exposure(r) < s.totals().value/100:
		return 0
	case s.Goal == 0:
	case share > 0.01:
		return 5
	case share < 0.005 && s.Work() > WorkPerSecond/2:
		return 0
	}
	return 3
}
