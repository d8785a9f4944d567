package lab

import (
	"slices"
	"strconv"
	"time"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"
	"nines/experiments/report"
	"nines/sim"
)

// Overview is what is known of the runs on screen. The page shows of it what lies before the
// instant on screen.
type Overview struct {
	Records []Record `json:"records"`
	Charts  []Chart  `json:"charts"`
	Stops   []Stop   `json:"stops"` // one for each moment of the tour, as far as they are known
	Done    float64  `json:"done"`  // the share of their time that the runs have passed, until they are over
}

// Record is what has happened in a run.
type Record struct {
	Faults   []Happening `json:"faults"`
	Events   []Happening `json:"events"`
	Verdicts []Verdict   `json:"verdicts"` // once the run is over
	Totals   []Total     `json:"totals"`   // likewise
	History  *History    `json:"history"`  // likewise; nil: none is drawn
	Digest   uint64      `json:"-"`
}

// Happening is an episode of a fault, or something that a system has told of.
type Happening struct {
	Name  Text    `json:"name"`
	Where string  `json:"where"`
	From  Instant `json:"from"`
	To    Instant `json:"to"`
}

// Total is one of the lesson's own measures that only a whole run has.
type Total struct {
	Title Text    `json:"title"`
	Unit  string  `json:"unit"` // as of a chart
	Value float64 `json:"value"`
}

const happeningsMax = 2000

// survey is the runs on screen, made to their end.
type survey struct {
	file     *experiments.File
	tour     []course.Moment
	measures []experiments.Expression
	runs     []*surveyed // those on screen, and then the others that the tour shows
	panes    int         // how many are on screen
}

// surveyed is a run with the series of its curves.
type surveyed struct {
	world *experiments.World
	wait  time.Duration // until every operation of a bucket has ended
}

// Survey makes the runs that are on screen to their end. On the way it tells what it
// knows so far.
func Survey(source Source, reg *experiments.Registry, tell func(Overview)) (Overview, error) {
	repertoire, err := source.repertoire(reg)
	if err != nil {
		return Overview{}, err
	}
	file, shown := repertoire.file, repertoire.shown(source)
	s := &survey{file: file, measures: candidates(file, shown, reg), panes: len(shown)}
	variants := shown
	if repertoire.isToured(shown) {
		s.tour, variants = repertoire.tour, repertoire.toured(shown)
	}
	for _, variant := range variants {
		r := s.start(*variant, reg)
		defer r.world.Engine.Close()
		s.runs = append(s.runs, r)
	}
	last := end(variants)
	// A look at a run costs as much as it has operations. So the looks get rarer as it grows.
	// The first comes early, because a tour waits for it, and events that move real bytes are slow.
	for now, step, look := Instant(0), newStride(last), uint64(eventsPerCall/8); now < last; {
		now = min(now+step.length, last)
		var before, events uint64
		for _, r := range s.runs {
			before += r.world.Engine.Processed()
			if err := r.world.Engine.Run(min(now.time(), r.world.Scenario.Window.End())); err != nil {
				return Overview{}, err
			}
			events += r.world.Engine.Processed()
		}
		if step.adapt(events - before); events >= look && now < last {
			known := s.overview(false)
			known.Done = float64(now) / float64(last)
			tell(known)
			look = events + events/2 + min(events, 4*eventsPerCall)
		}
	}
	return s.overview(true), nil
}

func (s *survey) start(scenario experiments.Scenario, reg *experiments.Registry) *surveyed {
	r := new(surveyed)
	for i := range scenario.Loads {
		if l := &scenario.Loads[i]; l.Script == nil {
			r.wait = max(r.wait, l.Deadline)
		}
	}
	needsOperations := slices.ContainsFunc(s.tour, func(m course.Moment) bool { return m.Follow != nil || m.Key != nil })
	scenario.Series, scenario.Traced = nil, needsOperations && !scenario.Long()
	for _, e := range s.measures {
		if fits(&scenario, e, reg) {
			scenario.Series = append(scenario.Series, experiments.Series{Name: e.Text, Expression: e, Bucket: scenario.Window.Bucket()})
		}
	}
	r.world = scenario.Start(firstRun(s.file))
	return r
}

// overview looks at the runs. There is no observation in the middle of one that keeps no operations.
func (s *survey) overview(over bool) (o Overview) {
	observe, measures := (*experiments.World).Snapshot, s.measures[:min(len(s.measures), chartsMax)]
	if over {
		observe, measures = (*experiments.World).Observe, s.measures
	}
	var all []*experiments.Observation
	for _, r := range s.runs {
		all = append(all, observe(r.world))
	}
	shown := all[:s.panes]
	for _, seen := range shown {
		o.Records = append(o.Records, s.record(seen, over))
	}
	for _, e := range measures {
		c := Chart{Measure: e.Text, Title: titleOf(s.file, e), Unit: unitOf(e), Lines: make([][]Point, len(shown))}
		for i, r := range s.runs[:s.panes] {
			series := r.world.Scenario.Series
			if j := slices.IndexFunc(series, func(x experiments.Series) bool { return x.Name == e.Text }); j >= 0 && all[i] != nil && (over || isEarly(e)) {
				c.Lines[i] = line(series[j], all[i], r.wait)
			}
		}
		if over {
			c.sum(e, shown)
		}
		o.Charts = append(o.Charts, c)
	}
	if o.Stops = stops(s.tour, all, over); over {
		o.Charts = telling(o.Charts)
	}
	return o
}

func (s *survey) record(seen *experiments.Observation, over bool) (r Record) {
	if seen == nil {
		return r
	}
	r.Digest = seen.Digest
	labels := labelsOf(s.file)
	until := func(t sim.Time) Instant { return instantOf(min(t, seen.End)) }
	for _, p := range seen.Episodes[:min(len(seen.Episodes), happeningsMax)] {
		if !p.Missed && p.To > p.From {
			r.Faults = append(r.Faults, Happening{Name: labelOr(labels.Faults, p.Fault), From: instantOf(p.From), To: until(p.To)})
		}
	}
	for _, c := range seen.Occurrences[:min(len(seen.Occurrences), happeningsMax)] {
		where := c.System
		if c.Local {
			where = seen.Machines[c.Machine]
		}
		r.Events = append(r.Events, Happening{Text{c.Event, language.Chinese.Event(c.Event)}, where, instantOf(c.From), until(c.To)})
	}
	if over {
		r.History = historyOf(s.file, seen)
	}
	for _, e := range seen.Scenario.Measures {
		switch {
		case !over:
		case e.Unit() == experiments.Judgement:
			r.Verdicts = append(r.Verdicts, verdictOf(e.Text, seen.Scenario.Evaluate(e, seen), seen))
		case e.Measure.Whole && unitOf(e) != "" && isAbout(s.file, e):
			if value, err := strconv.ParseFloat(report.Decimal(seen.Scenario.Evaluate(e, seen)), 64); err == nil {
				r.Totals = append(r.Totals, Total{titleOf(s.file, e), unitOf(e), value})
			}
		}
	}
	return r
}
