package answer

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/find"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
)

// This file holds the answer of find --most, which searches for the highest value of a setting (Path) that meets the
// goals (Demands). A probe is one value that was tried. Best is the highest value that meets the goals, and
// Next the lowest that misses them or cannot be run. Busy lists resources, the most utilised first. Yield
// is availability. Doubt says why a verdict from short runs could not be confirmed for the long term.

// Capacity is the answer of find --most, and what it prints with --json.
type Capacity struct {
	Stamp
	Scenario    string      `json:"scenario"`
	Seed        report.Seed `json:"seed"`
	Zone        float64     `json:"zone"` // the tolerance for values too close to a goal to decide
	Limit                   // of the variant with the highest capacity
	Variants    []Limit     `json:"variants,omitempty"` // if there are several
	Interrupted bool        `json:"interrupted,omitempty"`
	Results     string      `json:"results,omitempty"`
	Label       string      `json:"label,omitempty"` // the path in words, for the figure

	Assumed       []rates.Assumption `json:"assumedRates,omitempty"`
	RankedCaveats caveat.List        `json:"rankedCaveats,omitempty"`
}

// Limit is the JSON form of a find.Limit. Text is always made from this form, so that a stored
// result prints like a fresh one.
type Limit struct {
	Variant    string         `json:"variant,omitempty"`
	Goal       string         `json:"goal"`
	Status     find.Status    `json:"status"`
	Path       string         `json:"path"`
	Unit       string         `json:"unit"`
	Most       *float64       `json:"most"` // of Best, in the unit
	Bottleneck *find.Resource `json:"bottleneck"`
	Best       *Probe         `json:"best"`
	Next       *Probe         `json:"next"`
	Tried      int            `json:"tried"`
	Candidates []*Probe       `json:"candidates"`
	Demands    []storedGoal   `json:"demands"`
	LeftOut    []string       `json:"faultsLeftOut,omitempty"`
	Remarks    []string       `json:"remarks,omitempty"`
	Guesses    []string       `json:"guesses,omitempty"`
	Doubt      string         `json:"doubt,omitempty"`
	Why        string         `json:"why,omitempty"`
	Remedy     find.Remedy    `json:"remedy,omitempty"`
	Skipped    []string       `json:"rulesSkipped,omitempty"`

	remarks caveat.List // Remarks as values
}

// Probe is the JSON form of a find.Probe.
type Probe struct {
	Candidate
	At         float64         `json:"at"`
	Busy       []find.Resource `json:"busy,omitempty"`
	Yield      stats.Number    `json:"yield"`
	Overloaded bool            `json:"overloaded,omitempty"`
	BacklogIn  string          `json:"backlogIn,omitempty"`
	Runs       int64           `json:"runs"`
	Seconds    stats.Number    `json:"seconds"`
}

// Utilisations that decide how a resource is described. Both are heuristics.
const (
	NotableUtilisation    = 0.05 // below this, it is not mentioned
	bottleneckUtilisation = 0.5  // from this on, it is called a bottleneck
)

// Take stores the limits of all variants, and returns the highest. If c is Interrupted, it first
// marks them, and every value that met the goals, as undecided.
func (c *Capacity) Take(all []*find.Limit, label MeasureLabel) *find.Limit {
	height := func(l *find.Limit) float64 { return cmp.Or(l.Best, new(find.Probe)).Value }
	highest := slices.MaxFunc(all, func(a, b *find.Limit) int { return cmp.Compare(height(a), height(b)) })
	for _, l := range all {
		if c.Interrupted {
			l.Status = find.Undecided
			for _, p := range l.Probes {
				withdrawMet(p.Candidate)
			}
		}
		if len(all) > 1 {
			c.Variants = append(c.Variants, limitOf(l, label))
		}
	}
	c.Limit = limitOf(highest, label)
	return highest
}

// limitOf converts the result of a search to its JSON form, and picks its bottleneck.
func limitOf(l *find.Limit, label MeasureLabel) Limit {
	out := Limit{
		Variant: l.Variant, Goal: GoalsText(l.Goals), Status: l.Status, Path: l.Path, Unit: l.Unit,
		Tried: len(l.Probes), Demands: storedGoals(l.Goals, label), LeftOut: l.LeftOut, Remarks: l.Remarks,
		Doubt: l.Doubt, Why: l.Why, Remedy: l.Remedy, Skipped: l.Skipped, Guesses: l.Guesses, remarks: l.Caveats,
	}
	for _, p := range l.Probes {
		one := &Probe{*candidateOf(p.Candidate, l.Goals), p.Value, p.Busy, stats.Number(p.Yield), p.Overloaded, p.BacklogIn(), p.Runs, stats.Number(p.Length.Seconds())}
		out.Candidates = append(out.Candidates, one)
		if p == l.Next {
			out.Next = one
		} else if p == l.Best {
			out.Best, out.Most = one, &one.At
		}
	}
	b := out.Best
	hasResources := b != nil && len(b.Busy) > 0
	if hasResources && b.Busy[0].Utilisation >= NotableUtilisation {
		out.Bottleneck = &b.Busy[0]
	}
	return out
}

// ReadMost reads the folder of find --most.
func ReadMost(folder Folder) (*Capacity, error) {
	c, err := parse[Capacity](folder, MostFile, "seed", "goal", "status", "path", "candidates", "demands")
	if err != nil {
		return nil, err
	}
	for _, l := range append(c.Variants, c.Limit) {
		wrong := func(p *Probe) bool { return p == nil || !p.fitsGoals(len(l.Demands)) }
		bestNotMet := l.Best != nil && l.Best.Status != find.Met && !c.Interrupted
		lacksBest := l.Status == find.Met && l.Best == nil
		lacksNext := l.Status != find.Undecided && l.Next == nil
		switch {
		case len(l.Demands) == 0 || slices.ContainsFunc(l.Demands, func(x storedGoal) bool { return !slices.Contains(unitNames, x.Unit) }):
			return nil, damaged(MostFile, "a goal has no unit")
		case len(l.Candidates) == 0 || slices.ContainsFunc(l.Candidates, wrong):
			return nil, damaged(MostFile, "a candidate does not have one value for each goal")
		case bestNotMet, lacksBest, lacksNext:
			return nil, damaged(MostFile, "its verdict does not agree with its candidates")
		}
	}
	c.upgradeOldFormat()
	if c.RankedCaveats == nil {
		c.Qualify(new(experiments.File)) // rebuilds them from the result
	}
	return c, nil
}

// Restored returns as much of the limit as its table and its figure need.
func (l *Limit) Restored() *find.Limit {
	out, reader := &find.Limit{Variant: l.Variant, Path: l.Path, Unit: l.Unit, Status: l.Status}, Searched{storedAnswer: storedAnswer{Demands: l.Demands}}
	for _, x := range l.Demands {
		out.Goals = append(out.Goals, x.goal())
	}
	for _, p := range l.Candidates {
		one := &find.Probe{Candidate: reader.restore(&p.Candidate), Value: p.At}
		out.Probes = append(out.Probes, one)
		if l.Best != nil && l.Best.At == p.At {
			out.Best = one
		}
		if l.Next != nil && l.Next.At == p.At {
			out.Next = one
		}
	}
	return out
}

// ShownGoals returns the goals to display, and their indexes. It omits a goal on completed asynchronous
// work (fulfilled) that has the same results as the goal on yield.
func (l *Limit) ShownGoals() ([]find.Goal, []int) {
	restored, tried := l.Restored(), []*find.Candidate(nil)
	for _, p := range restored.Probes {
		tried = append(tried, p.Candidate)
	}
	return ShownGoals(restored.Goals, tried)
}

// ValueLabel returns the value of a probe as the scenario writes it.
func (l *Limit) ValueLabel(p *Probe) string { return p.Settings[l.Path] }

// HasUnmeasuredBottleneck reports whether the design is overloaded just above a value at which no measured
// resource is near saturation. The real bottleneck is then probably one that is not measured.
func (l *Limit) HasUnmeasuredBottleneck() bool {
	// Heuristic: 20% more load takes a utilisation of 70% only to 84%, which is no overload.
	const justAbove, spareCapacity = 1.2, 0.7
	if l.Best == nil || l.Next == nil || l.IsLimitedByBacklog() {
		return false
	}
	overloadIsNear := l.Next.Overloaded && l.Next.At < justAbove*l.Best.At
	nothingSaturated := l.Bottleneck == nil || l.Bottleneck.Utilisation < spareCapacity
	return overloadIsNear && nothingSaturated
}

// Verdict is Undecided if any variant is, because it could have the highest capacity.
func (c *Capacity) Verdict() Status {
	if slices.ContainsFunc(c.Variants, func(l Limit) bool { return l.Status == find.Undecided }) {
		return Undecided
	}
	return StatusOf(c.Status == find.Met, c.Status == find.Missed)
}

// HasMeasured reports whether a search could run any of the values that it tried.
func HasMeasured(l *find.Limit) bool {
	return slices.ContainsFunc(l.Probes, func(p *find.Probe) bool { return p.Err == nil && p.Runs > 0 })
}

// HasCeiling reports whether a value is known to miss the goals. It is then Next.
func (l *Limit) HasCeiling() bool { return l.Next != nil && l.Next.Status == find.Missed }

// IsLimitedByBacklog reports whether a growing backlog of asynchronous work is a likelier limit than the
// busiest resource.
func (l *Limit) IsLimitedByBacklog() bool {
	const saturated = 0.8 // the utilisation from which a resource is the likelier one (a heuristic)
	backlogGrows := l.Best != nil && l.Next != nil && l.Next.BacklogIn != ""
	return backlogGrows && (l.Bottleneck == nil || l.Bottleneck.Utilisation < saturated)
}

// LimitingSystem returns the system that has the bottleneck. It is empty if nothing is near its limit.
func (l *Limit) LimitingSystem() string {
	switch {
	case l.IsLimitedByBacklog():
		return l.Next.BacklogIn
	case l.Bottleneck != nil && l.Bottleneck.Utilisation >= bottleneckUtilisation:
		return l.Bottleneck.System
	}
	return ""
}

// NoAllClear says why a value that met the goals gets no verdict: its imported scenario may lack calls. It
// returns "" in every other case.
func (l *Limit) NoAllClear() string {
	if l.Best == nil {
		return ""
	}
	return judge.NoAllClearWith(l.Best.caveats())
}
