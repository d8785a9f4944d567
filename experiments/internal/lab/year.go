package lab

import (
	"errors"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/axes"
	"nines/sim"
)

// Year is what a recurring fault costs the variants on screen in a year. It is arithmetic: the harm
// that short runs measure, times how often and how long the fault strikes. Package year assumes far
// less, but takes too long for a class that waits.
type Year struct {
	Fault     string         `json:"fault"`
	Schedules []YearSchedule `json:"schedules"` // one for each point of the study's axes
	Variants  []YearVariant  `json:"variants"`
}

// YearSchedule is how the fault recurs, on average.
type YearSchedule struct {
	Every Instant `json:"every"`
	For   Instant `json:"for"`
}

// YearVariant is the year of one variant.
type YearVariant struct {
	Name   string `json:"name"`
	Failed *Harm  `json:"failed"` // of the requests of all open loads
	Stale  *Harm  `json:"stale"`  // of their answered reads; nil unless the scenario measures stale reads
}

// YearInterim is what is known before all trials are made. A variant that is not measured yet has only its name.
type YearInterim struct {
	Progress
	Year Year `json:"year"`
}

// Harm is the share of the requests that go wrong in some way.
type Harm struct {
	Healthy float64   `json:"healthy"`
	During  float64   `json:"during"` // the fault
	Yearly  []float64 `json:"yearly"` // for each schedule
}

var (
	errNoSchedule = errors.New("the lab can extrapolate to a year only with one system, constant open workloads, and one fault that recurs on a fixed target: use nines year")
	errTooShort   = errors.New("each user sends too few requests in this short run, so the lab cannot extrapolate to a year: lengthen the run, or use nines year")
	errUnsteady   = errors.New("the impact of this fault varies over time or outlasts the fault, so the lab cannot extrapolate to a year: use nines sweep --year")
)

// A trial is a run with one episode of the fault. It has steps of equal length, in these phases.
const (
	stepsBefore = 16 // many, because harm is rare then; the requests of the last may meet the fault
	stepsDuring = 2
	stepsAfter  = 2 // the first is for recovery
	steps       = stepsBefore + stepsDuring + stepsAfter

	stepsPerRun = 5 // are as long as a run of the scenario
	trials      = 3
)

// AddUpYear measures the harm of a scenario's fault, and adds it up over a year.
func AddUpYear(source Source, reg *experiments.Registry, tell func(YearInterim)) (Year, error) {
	file, err := source.runnable(reg)
	if err != nil {
		return Year{}, err
	}
	shown := source.shown(file)
	y := Year{Schedules: schedules(file, shown[0])}
	for _, variant := range shown {
		sharesSchedules := y.Schedules != nil && slices.Equal(schedules(file, variant), y.Schedules)
		if !sharesSchedules || !isSimple(variant) {
			return Year{}, errNoSchedule
		}
		if !usersLearnInAStep(variant) {
			return Year{}, errTooShort
		}
		y.Fault, y.Variants = variant.Faults[0].Name, append(y.Variants, YearVariant{Name: variant.Name})
	}
	for i, variant := range shown {
		progress := func(done int64) {
			known := Year{y.Fault, y.Schedules, slices.Clone(y.Variants)}
			tell(YearInterim{Progress{int64(i)*trials + done, int64(len(shown)) * trials}, known})
		}
		v, err := y.measure(trialOf(*variant, reg), file.Study.Seed, progress)
		if err != nil {
			return Year{}, err
		}
		y.Variants[i] = v
	}
	return y, nil
}

// schedules returns nil unless the points of a variant differ only in the schedule of their one fault.
func schedules(file *experiments.File, variant *experiments.Scenario) (all []YearSchedule) {
	for _, p := range file.Points {
		if p.Variant != variant.Name {
			continue
		}
		if len(variant.Faults) != 1 || len(p.Scenario.Faults) != 1 {
			return nil
		}
		f := &p.Scenario.Faults[0]
		length, ends := f.Length()
		recurs := f.Every != nil && f.Until == 0 && ends && length < f.Every.Mean() && f.Every.Mean() < float64(sim.Never)
		movesOn := f.Target.Each || f.Target.Rolling || f.Hits != nil || slices.ContainsFunc(f.Target.Groups, experiments.Selector.Draws)
		isOtherAxis := func(s experiments.Setting) bool {
			return s.Path != "faults."+f.Name+".every" && s.Path != "faults."+f.Name+".for"
		}
		if !recurs || movesOn || slices.ContainsFunc(axes.Applied(p.Coordinates), isOtherAxis) {
			return nil
		}
		all = append(all, YearSchedule{instantOf(sim.Time(f.Every.Mean())), instantOf(sim.Time(length))})
	}
	return all
}

// isSimple tells whether short runs can stand for a year. Between systems, pools and queues may
// fill only after hours. A load that varies has hours that the runs do not see.
func isSimple(s *experiments.Scenario) bool {
	varies := func(l experiments.Load) bool { return l.Open != nil && (l.Open.Curve != nil || l.Open.Surges != nil) }
	return len(s.Systems) == 1 && openLoads(s) != "" && !slices.ContainsFunc(s.Loads, varies)
}

// usersLearnInAStep tells whether most users meet a fault in its first step. Each may fail once
// before turning to another machine, and spread over both steps that would look like steady harm.
func usersLearnInAStep(s *experiments.Scenario) bool {
	const requestsPerUserMin = 2
	step := s.Window.Length() / stepsPerRun
	return !slices.ContainsFunc(s.Loads, func(l experiments.Load) bool {
		return l.Open != nil && l.Open.PerSecond*step.Seconds() < float64(requestsPerUserMin*l.Users)
	})
}

// openLoads returns the loads that go on asking whatever they are answered.
func openLoads(s *experiments.Scenario) string {
	var names []string
	for i := range s.Loads {
		if s.Loads[i].Open != nil {
			names = append(names, s.Loads[i].Name)
		}
	}
	return strings.Join(names, "+")
}

// trialOf returns the scenario of a trial. Its measures are the yield and, if it had any, the stale reads.
func trialOf(s experiments.Scenario, reg *experiments.Registry) *experiments.Scenario {
	step, fault := s.Window.Length()/stepsPerRun, s.Faults[0]
	fault.Schedule = experiments.Schedule{At: s.Window.From.Add(stepsBefore * step), For: stepsDuring * step, Lasts: true}
	end := s.Window.From.Add(steps * step)
	s.Loads = slices.Clone(s.Loads)
	for i := range s.Loads {
		if s.Loads[i].To >= s.Window.To {
			s.Loads[i].To = end
		}
	}
	s.Faults, s.Window.To = []experiments.Fault{fault}, end
	names := []string{"yield"}
	if slices.ContainsFunc(s.Measures, func(e experiments.Expression) bool { return e.Measure.Name == "stale" }) {
		names = append(names, "stale")
	}
	s.Measures, s.Series = nil, nil
	for _, name := range names {
		e, _ := overTime(experiments.Expression{Measure: reg.Measure(name, nil), Args: experiments.Arguments{"load": openLoads(&s)}}, reg)
		s.Measures, s.Series = append(s.Measures, e), append(s.Series, experiments.Series{Name: e.Text, Expression: e, Bucket: step})
	}
	return &s
}

// measure makes the trials of a variant.
func (y *Year) measure(trial *experiments.Scenario, seed uint64, progress func(done int64)) (YearVariant, error) {
	var failed, stale tallies
	for i := range int64(trials) {
		progress(i)
		seen, err := y.run(trial, sim.Options{Seed: seed, Replication: uint64(i)})
		if err != nil {
			return YearVariant{}, err
		}
		for step, answered := range talliesOf(trial.Series[0], seen) {
			if answered.all == 0 { // the load has ended
				return YearVariant{}, errNoSchedule
			}
			failed[i][step] = tally{answered.all - answered.some, answered.all}
		}
		if len(trial.Series) > 1 {
			stale[i] = talliesOf(trial.Series[1], seen)
		}
	}
	if !failed.proportional() || !stale.proportional() {
		return YearVariant{}, errUnsteady
	}
	return YearVariant{trial.Name, failed.harm(y.Schedules), stale.harm(y.Schedules)}, nil
}

// run makes one trial. The system must be in a steady state halfway through the fault, because a
// failover or an expiry that is due after the trial would not show in the counts of requests.
func (y *Year) run(trial *experiments.Scenario, o sim.Options) (*experiments.Observation, error) {
	w, fault := trial.Start(o), &trial.Faults[0]
	defer w.Engine.Close()
	if err := w.Engine.Run(fault.At.Add(fault.For / 2)); err != nil {
		return nil, err
	}
	ahead := judge.Look(w, fault.At, fault)
	// The arithmetic has no interval that could take up a doubt, so no change is given up on.
	limits := judge.WarmUp{Silent: judge.Unlimited, Ageing: judge.Unlimited, Timers: judge.Unlimited, Cold: judge.Unlimited}
	isSteady := limits.Await(ahead, w.Engine.Processed()).Cause == judge.Settled
	if !isSteady || !y.canExtrapolate(trial, ahead) {
		return nil, errUnsteady
	}
	if err := w.Engine.Run(trial.Window.End()); err != nil {
		return nil, err
	}
	return w.Observe(), nil
}

// canExtrapolate reports whether the steady state of a trial also holds for faults as long as those
// of the schedules. Such a fault must end after the system has reacted, and before anything expires.
// No warm-up can settle this, because it is about times that the trial never reaches.
func (y *Year) canExtrapolate(trial *experiments.Scenario, ahead judge.Prospect) bool {
	expires := ahead.Pending(judge.Expiring).Cause != judge.Settled
	for _, s := range y.Schedules {
		end := trial.Faults[0].At + s.For.time()
		expiresDuringFault := expires && ahead.ExpiresFrom < end
		if end < ahead.Until || expiresDuringFault {
			return false
		}
	}
	isStore := trial.Store(trial.Systems[0].Name) != "" // its backlog is asynchronous, and delays no response
	pilesUp := ahead.Waiting > 0 || ahead.Backlog > 0 && !isStore
	mayReactLater := ahead.Erratic || ahead.Metered
	return !pilesUp && !mayReactLater
}
