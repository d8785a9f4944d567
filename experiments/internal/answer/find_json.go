package answer

import (
	"encoding/json"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/find"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/year"
)

// This file defines the JSON of nines find, which searches candidate designs. Best is the cheapest design
// known to meet the goals, Open the cheapest undecided one, and Next the runner-up or the nearest miss.
// Nine is the answer for a goal with one more nine. Zone (--zone) is the margin by which a design too close
// to call may miss a goal and still pass, and Narrow says that Best needed it. Rivals cost about as much as
// Best. Unseen is the allowance for unobserved failures.

// Searched is what find --json prints.
type Searched struct {
	Stamp
	Scenario string      `json:"scenario"`
	Seed     report.Seed `json:"seed"`
	storedAnswer
	Zone       float64       `json:"zone"`
	Next       *Candidate    `json:"next"`
	Difference *Bounded      `json:"difference"` // next minus best
	Nine       *storedAnswer `json:"oneNineMore"`
	Tried      int64         `json:"tried"`
	Work       int64         `json:"work,omitempty"`
	Candidates []*Candidate  `json:"candidates"`
	Results    string        `json:"results,omitempty"`

	Formula     string   `json:"costFormula,omitempty"`
	Paths       []string `json:"paths"` // of the settings, in order
	Narrow      bool     `json:"withinZone"`
	Interrupted bool     `json:"interrupted,omitempty"`
	Skipped     []string `json:"rulesSkipped,omitempty"`

	Assumed       []rates.Assumption `json:"assumedRates,omitempty"`
	RankedCaveats caveat.List        `json:"rankedCaveats,omitempty"`
}

// storedAnswer is the JSON form of a find.Answer.
type storedAnswer struct {
	Goal   string      `json:"goal"`
	Status find.Status `json:"status"`
	Best   *Candidate  `json:"best"`
	Open   *Candidate  `json:"undecided,omitempty"`

	Demands []storedGoal `json:"demands"` // the parts of Goal
}

// storedGoal is the JSON form of a goal. It includes the unit, so that it can be displayed without a
// registry of measures. Times are in seconds.
type storedGoal struct {
	Text      string   `json:"text"`
	Measure   string   `json:"measure"`
	Unit      unitName `json:"unit"`
	Counts    string   `json:"counts,omitempty"`
	Relation  string   `json:"relation,omitempty"`
	Value     float64  `json:"value"`
	Tolerance float64  `json:"tolerance,omitempty"`
	Yearly    bool     `json:"yearly"`
	Label     string   `json:"label,omitempty"` // the measure in words, for figures
}

// unitName is the name under which an experiments.Unit is stored.
type unitName string

var unitNames = []unitName{
	experiments.Share: "share", experiments.Count: "count", experiments.Span: "span", experiments.PerOperation: "perOperation",
	experiments.Judgement: "judgement", experiments.Chance: "chance", experiments.Between: "between",
	experiments.Recovery: "recovery", experiments.Average: "average",
}

func (n unitName) unit() experiments.Unit { return experiments.Unit(slices.Index(unitNames, n)) }

// factor converts a stored value to its internal unit: seconds to nanoseconds.
func (n unitName) factor() float64 {
	if n.unit().Time() {
		return 1e9
	}
	return 1
}

func storedGoals(goals []find.Goal, label MeasureLabel) (all []storedGoal) {
	for _, g := range goals {
		u := unitNames[g.Expression.Unit()]
		all = append(all, storedGoal{g.Text, g.Expression.Text, u, g.Expression.Measure.Counts, g.Relation, g.Value / u.factor(), g.Tolerance / u.factor(), g.Yearly, label(g.Expression)})
	}
	return all
}

// goal rebuilds enough of a goal to display it. The result cannot be evaluated.
func (x storedGoal) goal() find.Goal {
	return find.Goal{Yearly: x.Yearly, Expectation: experiments.Expectation{
		Text: x.Text, Relation: x.Relation, Value: x.Value * x.Unit.factor(), Tolerance: x.Tolerance * x.Unit.factor(),
		Expression: experiments.Expression{Text: x.Measure, Measure: &experiments.Measure{Unit: x.Unit.unit(), Counts: x.Counts, Label: x.Label}},
	}}
}

// isDrawnInNines reports whether g is a lower bound on a share, which figures draw on an axis of nines.
func isDrawnInNines(g find.Goal) bool {
	minimumShare := g.Expression.Unit().Percent() && g.AtLeast()
	finiteNines := g.Value > 0 && g.Value < 1
	return minimumShare && finiteNines
}

// Candidate is the JSON form of a find.Candidate.
type Candidate struct {
	Settings report.Coordinates `json:"settings"`
	Cost     *float64           `json:"cost"`
	Measured *measuredCost      `json:"measuredCost,omitempty"`
	Status   find.Status        `json:"status"`
	*Bounded                    // of the first goal
	Goals    []interval         `json:"goals,omitempty"`
	Why      string             `json:"why,omitempty"`
	Caveat   string             `json:"caveat,omitempty"`
	Collapse string             `json:"collapse,omitempty"` // a sentence on an overload collapse
	Remarks  []string           `json:"remarks,omitempty"`
	Details  []detail           `json:"details,omitempty"` // one for each of Goals

	NamedCollapse string      `json:"namedCollapse,omitempty"` // Collapse with the design's name
	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"` // Caveat and Remarks as values
}

// detail is what an estimate has besides its interval.
type detail struct {
	Failing  *Bounded     `json:"failing,omitempty"` // 1 minus the share, which keeps its precision near 100%
	Unseen   stats.Number `json:"unseen,omitempty"`
	Risk     string       `json:"largestRisk,omitempty"` // the fault that causes most downtime
	Mode     *year.Mode   `json:"largestMode,omitempty"`
	Computed bool         `json:"computed,omitempty"` // more runs would not refine it
	LongRun  find.Status  `json:"longRun,omitempty"`  // the verdict over a year or in steady state
	Why      string       `json:"why,omitempty"`
}

// interval is a stats.Interval that can also be decoded from JSON.
type interval struct{ stats.Interval }

// UnmarshalJSON reads null as infinity. It cannot mean NaN, because a candidate without a value is
// refused and has no interval.
func (i *interval) UnmarshalJSON(text []byte) error {
	type plain stats.Interval
	i.Value, i.Low, i.High = math.Inf(1), math.Inf(-1), math.Inf(1)
	return json.Unmarshal(text, (*plain)(&i.Interval))
}

// Bounded is a value with the ends of its interval.
type Bounded struct {
	Value stats.Number `json:"value"`
	Low   stats.Number `json:"low"`
	High  stats.Number `json:"high"`
}

func boundedOf(i stats.Interval) *Bounded {
	return &Bounded{stats.Number(i.Value), stats.Number(i.Low), stats.Number(i.High)}
}

func candidateOf(c *find.Candidate, goals []find.Goal) *Candidate {
	settings := make(report.Coordinates) // with every path, as readers of the document expect
	for _, s := range c.Settings {
		settings[s.Path] = s.Text
	}
	one := &Candidate{Settings: settings, Status: c.Status, Why: RejectionReason(c), Caveat: c.Caveat, Collapse: c.Collapse, NamedCollapse: c.NamedCollapse, RankedCaveats: c.Caveats}
	for i, e := range c.Estimates {
		one.Goals = append(one.Goals, interval{report.InBaseUnit(e.Interval, goals[i].Expression.Unit())})
		one.Details = append(one.Details, detail{Unseen: stats.Number(e.Unseen), Risk: e.Risk, Mode: e.Mode, Computed: e.Computed, LongRun: e.LongRun, Why: e.Why})
		if isDrawnInNines(goals[i]) {
			one.Details[i].Failing = boundedOf(e.Complement())
		}
		one.Bounded, one.Remarks = boundedOf(one.Goals[0].Interval), append(one.Remarks, e.Remarks...)
	}
	if c.Status != find.Invalid && !c.Unpriced() {
		one.Cost = &c.Cost
	}
	if c.Price != nil { // the cost is measured in simulations
		one.Measured = measuredCostOf(c.Price)
	}
	return one
}

// Document returns the JSON form of the search, for --json and for the results folder.
func (s *Search) Document(label MeasureLabel) Searched {
	r := s.Result
	out := Searched{
		Stamp:         s.Stamp, // the versions of nines and of the format
		Scenario:      s.Scenario,
		Seed:          report.Seed(s.Seed),
		Zone:          s.Zone,
		Formula:       s.Cost,
		Narrow:        r.Narrow,
		Interrupted:   s.Interrupted,
		Work:          r.Work, // simulated events
		Skipped:       r.Skipped,
		Assumed:       s.Assumed,
		RankedCaveats: s.RankedCaveats,
	}
	for _, setting := range r.Candidates[0].Settings {
		out.Paths = append(out.Paths, setting.Path)
	}
	of := make(map[*find.Candidate]*Candidate)
	for _, c := range r.Candidates {
		one := candidateOf(c, r.Goals)
		if c.Status != find.Invalid && c.Status != find.Untried {
			out.Tried++
		}
		of[c], out.Candidates = one, append(out.Candidates, one)
	}
	for _, c := range r.Rivals {
		of[c].Measured.Rival = true
	}
	out.storedAnswer, out.Next = storedAnswer{GoalsText(r.Goals), r.Status, of[r.Best], of[r.Open], storedGoals(r.Goals, label)}, of[r.Next]
	if HasDifference(r) {
		out.Difference = boundedOf(report.InBaseUnit(r.Difference, r.Goals[0].Expression.Unit()))
	}
	if a := r.Nine; a != nil {
		out.Nine = &storedAnswer{GoalsText(a.Goals), a.Status, of[a.Best], of[a.Open], storedGoals(a.Goals, label)}
	}
	return out
}

// measuredCost is the JSON form of a find.Price. If Runs is 0, the cost is unknown.
type measuredCost struct {
	Low     *float64 `json:"low"` // null: no bound
	High    *float64 `json:"high"`
	Runs    int64    `json:"runs"`
	Rival   bool     `json:"mayCostLessThanBest,omitempty"`
	Remarks []string `json:"remarks,omitempty"`
}

func measuredCostOf(p *find.Price) *measuredCost {
	end := func(x float64) *float64 {
		if p.N == 0 || math.IsInf(x, 0) {
			return nil
		}
		return &x
	}
	return &measuredCost{Low: end(p.Low), High: end(p.High), Runs: p.N, Remarks: p.Remarks}
}

func (m *measuredCost) restore(cost float64) *find.Price {
	p := &find.Price{Interval: stats.Interval{Value: cost, Low: math.Inf(-1), High: math.Inf(1), N: m.Runs}, Remarks: m.Remarks}
	if m.Low != nil {
		p.Low = *m.Low
	}
	if m.High != nil {
		p.High = *m.High
	}
	return p
}
