package trial

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/param"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads"
)

// brief is the longest period of a curve or a surge that trials simulate as it is written.
// The study itself sets the level of a slower curve, because skipped time moves it on. A slower
// surge is a risk.
const brief = time.Minute

// demand is how one load of the stage varies over the year.
type demand struct {
	mean    float64 // requests a second over the year, if it is counted
	surging float64 // the part of that which its slow surges add

	counted bool
	lasts   bool             // for the whole year; others keep their times and rates
	rate    float64          // requests a second at the top of the curve, without slow surges
	curve   *workloads.Curve // nil: it has no slow one
}

// surge is the harm of a risk that multiplies a load.
type surge struct {
	load  int
	times float64
}

func (surge) Params() []param.Param { return nil }

// setStage makes the scenario of the trials: it has no faults, and its loads never end.
func (s *Stage) setStage() error {
	stage := *s.Scenario
	stage.Faults, stage.Measures, stage.Series, stage.Traced = nil, nil, nil, false
	stage.Window.To, stage.Window.Drain = sim.Never, 0
	stage.Compact, stage.Cap = !s.watchesStaleness(), math.MaxInt64 // it keeps each entry; packed histories have no snapshots
	stage.Loads, stage.Recorded = slices.Clone(stage.Loads), []string{}
	s.staged, s.demands = &stage, make([]demand, len(stage.Loads))
	for _, p := range stage.Systems {
		s.systems = append(s.systems, p.Name)
	}
	for i := range stage.Loads {
		l, d := &stage.Loads[i], &s.demands[i]
		d.lasts = l.Script == nil && l.To >= s.Scenario.Window.To
		if d.lasts {
			l.To, s.opening = sim.Never, max(s.opening, time.Duration(l.From))
		} else if l.Script == nil {
			s.opening = max(s.opening, time.Duration(l.To))
		}
		var mean float64
		if d.lasts && l.Open != nil {
			mean = s.takeOver(i)
		}
		switch {
		case l.Flood && !d.lasts:
			s.remark(caveat.About(caveat.FloodWithoutRate, l.Name))
		case s.Loads != nil && !slices.Contains(s.Loads, l.Name), s.Loads == nil && l.Flood:
		case mean > 0:
			d.counted, d.mean, s.rate, s.lag = true, mean, s.rate+mean, max(s.lag, l.Deadline)
			s.remarkOnClients(l, mean)
		default:
			s.remark(caveat.About(caveat.LoadNotCounted, l.Name))
		}
	}
	if slices.ContainsFunc(s.Scenario.Measures, func(e experiments.Expression) bool { return e.Measure.Name == "harvest" }) {
		s.remark(caveat.New(caveat.HarvestNotJudged, nil))
	}
	if s.rate == 0 {
		return refuse("a yearly estimate needs an open-loop workload that lasts for the whole run, and there is none; add one with open: 50/s")
	}
	s.remarkOnUnreached()
	s.remarkOnMix()
	s.setMeasures()
	return nil
}

// CountedLoads returns the loads whose requests count.
func (s *Stage) CountedLoads() (counted []experiments.Load) {
	for i, l := range s.Scenario.Loads {
		if s.demands[i].counted {
			counted = append(counted, l)
		}
	}
	return counted
}

// remarkOnUnreached goes by the users who ask all year.
func (s *Stage) remarkOnUnreached() {
	var users []experiments.Load
	for i, l := range s.Scenario.Loads {
		if d := s.demands[i]; d.counted || d.lasts && !l.Flood {
			users = append(users, l)
		}
	}
	s.remark(judge.UnreachedBy(users, s.Scenario)...)
}

// remarkOnMix warns if guessed rates weigh the loads: the requests of one dilute the outages of another.
func (s *Stage) remarkOnMix() {
	var counted []string
	isGuessed := false
	for i, l := range s.Scenario.Loads {
		if s.demands[i].counted {
			counted = append(counted, l.Name)
			isGuessed = isGuessed || slices.Contains(s.Scenario.Guesses, "load."+l.Name+".open")
		}
	}
	if isGuessed && len(counted) > 1 {
		s.remark(caveat.Of(caveat.GuessedMix, counted)...)
	}
}

// setMeasures has the trials count losses, judge the rules, and follow the work where that matters.
func (s *Stage) setMeasures() {
	stage := s.staged
	s.retention, s.ripens, s.routines = experiments.Endless, experiments.Endless, make([]routine, len(s.demands))
	for _, p := range stage.Systems {
		s.retention = min(s.retention, retention(&p).Age)
		if losses := contract.Losses(&p); losses != nil {
			s.losses, stage.Recorded = append(s.losses, losses...), append(stage.Recorded, p.Name)
		} else if p.Kind.Judgeable() {
			s.remark(caveat.About(caveat.NoLossMeasure, p.Name, p.Kind.Kind))
		}
	}
	stage.Measures = slices.Clone(s.losses)
	for _, x := range s.Rules {
		stage.AddMeasure(x.Expression)
		if x.Expression.Measure.Histories && !slices.ContainsFunc(s.losses, func(e experiments.Expression) bool { return e.Text == x.Expression.Text }) {
			stage.Recorded = nil
		}
	}
	for i, l := range stage.Loads {
		if s.demands[i].counted && fates.Differs(stage, l.Name) {
			s.followed, s.ripens = append(s.followed, i), min(s.ripens, s.retention, cmp.Or(l.FulfilWithin, s.ripens))
			fates.Follow(stage)
		}
	}
}

// takeOver takes the slow changes out of an open load, and returns its mean rate over the year.
func (s *Stage) takeOver(load int) (mean float64) {
	l, d := &s.staged.Loads[load], &s.demands[load]
	open, surges := *l.Open, l.Open.Surges
	l.Open, open.Surges, d.rate, mean = &open, nil, open.PerSecond, 1
	if c := open.Curve; c != nil && c.Period > brief {
		d.curve, open.Curve, s.day, mean = c, nil, max(s.day, c.Period), meanLevel(c)
	} else if c != nil {
		d.rate, s.beat = float64(d.rate*meanLevel(c)), max(s.beat, c.Period)
	}
	var slow []workloads.Surge
	for _, one := range surges {
		switch {
		case one.Every == 0:
			s.remark(caveat.About(caveat.SurgeWithoutRate, l.Name))
		case one.Every <= brief:
			open.Surges, d.rate, s.beat = append(open.Surges, one), float64(d.rate*(1+addedBy(one))), max(s.beat, one.Every)
		default:
			slow = append(slow, one)
			s.surges = append(s.surges, experiments.Fault{
				Name: cmp.Or(one.Name, "surge of "+l.Name+" at "+sim.FormatDuration(time.Duration(one.At))),
				Kind: &experiments.FaultKind{Name: "surge"}, Harm: surge{load, one.Times},
				Schedule: experiments.Schedule{At: one.At, For: one.For, Lasts: true, Every: dist.Constant(one.Every)},
			})
		}
	}
	var added float64
	for i, one := range slow {
		added += float64(addedBy(one) * d.levelDuring(one, slow[:i]))
	}
	d.surging = float64(added * d.rate)
	return float64((mean + added) * d.rate)
}

// addedBy returns the share by which a recurring surge raises the mean of a constant load.
func addedBy(s workloads.Surge) float64 {
	return float64((s.Times-1)*s.For.Seconds()) / s.Every.Seconds()
}

// levelDuring returns the mean level that a surge finds under the curve and some other surges. A surge
// at night multiplies few requests, and two that keep their hours may never meet.
func (d *demand) levelDuring(s workloads.Surge, others []workloads.Surge) (mean float64) {
	const moments = 4096 // each in another recurrence, and further into it
	for i := range moments {
		at := time.Duration(s.At).Seconds() + float64(float64(i)*s.Every.Seconds()) + float64((float64(i)+0.5)*s.For.Seconds())/moments
		level := d.level(at)
		for _, other := range others {
			since := at - time.Duration(other.At).Seconds()
			if since >= 0 && math.Mod(since, other.Every.Seconds()) < other.For.Seconds() {
				level = float64(level * other.Times)
			}
		}
		mean += level / moments
	}
	return mean
}

func meanLevel(c *workloads.Curve) (mean float64) {
	for i, l := range c.Levels {
		end := c.Period
		if i+1 < len(c.Levels) {
			end = c.Levels[i+1].At
		}
		mean += float64(l.Share*(end-l.At).Seconds()) / c.Period.Seconds()
	}
	return mean
}

// At these times of the calendar every curve has its highest level, or its lowest.
const atPeak, atTrough = -1, -2

// level returns the share of its rate that a load has at a time of the calendar.
func (d *demand) level(at float64) float64 {
	switch {
	case d.curve == nil:
		return 1
	case at == atPeak:
		return d.curve.Highest(0, sim.Never)
	case at == atTrough:
		return slices.MinFunc(d.curve.Levels, func(a, b workloads.Level) int { return cmp.Compare(a.Share, b.Share) }).Share
	}
	t := sim.Time(steady.Span(math.Mod(at, d.curve.Period.Seconds())))
	return d.curve.Highest(t, t+1)
}

// pace gives the loads their levels, times a factor.
func (w *watch) pace(factor float64) {
	w.offering = 0
	if w.operator != nil {
		w.operator.Pace(factor)
	}
	for i := range w.stage.demands {
		if d := &w.stage.demands[i]; d.lasts {
			level := d.level(w.hour)
			for _, in := range w.inForce {
				if one, ok := in.Fault.Harm.(surge); ok && one.load == i {
					level *= one.times
				}
			}
			w.rates[i] = float64(level * d.rate)
			w.world.Groups[i].Pace(float64(level * factor))
			if d.counted {
				w.offering += w.rates[i]
			}
		}
	}
	w.factor = factor
	w.assumeWork()
}

// troughPart keeps windows and turns finite where a curve falls to nothing: they are timed for
// at least that part of the load.
const troughPart = 20

// windowMin returns the shortest window at the present level of the loads.
func (w *watch) windowMin() time.Duration {
	const (
		fewest     = 20                     // requests, which tell an outage from a stray failure
		plenty     = 250                    // requests, which tell a share to about 3%
		longEnough = 2 * time.Second        // to wait for plenty; longer windows would blur a failover
		shortest   = 250 * time.Millisecond // in less, even many requests show only one instant of a queue
	)
	rate := max(w.offering, w.stage.rate/troughPart)
	return w.stage.whole(max(steady.Span(fewest/rate), min(longEnough, steady.Span(plenty/rate)), shortest))
}

// whole rounds a window up to whole beats of the load.
func (s *Stage) whole(d time.Duration) time.Duration { return steady.WholeBeats(d, s.beat) }

// turn returns the time in which each user asks once, on average.
func (w *watch) turn() (d time.Duration) {
	for i := range w.stage.demands {
		if l := &w.stage.staged.Loads[i]; w.stage.demands[i].counted {
			rate := float64(w.stage.demands[i].rate * max(w.stage.demands[i].level(w.hour), 1.0/troughPart))
			d = max(d, steady.Span(float64(cmp.Or(l.Users, workloads.UsersDefault))/rate))
		}
	}
	return d
}

// remarkOnClients says if clients choose among machines, and ask so seldom that the first request of each
// after a fault may cost more than the failover. A reader would blame the protocol.
func (s *Stage) remarkOnClients(l *experiments.Load, rate float64) {
	const seldom = 5 // seconds between two requests of a client
	if clients := float64(cmp.Or(l.Users, workloads.UsersDefault)); clients > 1 && clients/rate >= seldom && len(s.staged.Askable(l)) > 1 {
		s.remark(caveat.About(caveat.SparseClients, l.Name, fmt.Sprint(clients), fmt.Sprintf("%.0f", clients/rate)))
	}
}
