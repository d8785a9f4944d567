package find

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
)

// This file implements nines find --most. A path names a setting of the scenario, such as
// load.users.open, and a probe is one value tried for it. A risk is a fault with a failure rate. A
// refusal is an error that ends one probe, but not the search. A probe's uncounted caveats are about
// impact that no goal measures, such as lost data.

// Limit is the highest value of a path that meets some goals, such as the rate of a load.
type Limit struct {
	Variant, Path string
	Unit          string // of the values, as the scenario writes it: "/s"
	Goals         []Goal

	// Status is Met if Best and Next are at most 5% apart or neighbouring whole numbers, and
	// Missed if all values that were tried miss the goals.
	Status Status
	Best   *Probe   // the highest that meets the goals; may be nil
	Next   *Probe   // the lowest that misses them or cannot be run; may be nil
	Probes []*Probe // by value

	// LeftOut names the faults that the search excluded: one-off faults, and also rare faults if
	// WithoutRisks is set or all goals are on mean times.
	LeftOut []string
	Remarks []string    // the caveats of the whole search, as sentences
	Caveats caveat.List // Remarks as values; each probe has its own
	Guesses []string    // paths of the systems' settings that are marked as guesses

	// Doubt says why the verdict of Best or Next could not be confirmed for the long term. If it is
	// set, Status is Undecided.
	Doubt   string
	Why     string   // why Next is missed or a value is undecided, if the estimates do not show it
	Skipped []string // the scenario's expectations that were not checked

	Remedy Remedy // set if Status is Undecided and Doubt is empty; a Doubt includes its own advice
}

// Unmodelled tells that no value was tried, because a setting selects an architecture that the model lacks.
func (l *Limit) Unmodelled() bool { return l.Caveats.Only(caveat.OtherArchitecture) != nil }

// Remedy is what the user can change to get a verdict from an undecided search.
type Remedy string

// For LongerRuns, the Why of a Limit names the setting.
const (
	LargerBudget Remedy = "budget"
	LongerRuns   Remedy = "longerRuns"
)

// Climb is the search for a Limit: a bisection in which each comparison is a statistical test. It
// assumes that a higher value never performs better than a lower one.
//
// The search keeps a bracket: the lowest value that misses the goals, and the highest value below
// it that meets them. It narrows the bracket with short, cheap runs (see choose), and then confirms
// both ends with expensive ones (see confirm). If that overturns a verdict, the bisection resumes.
type Climb struct {
	options Options
	file    *experiments.File
	variant *experiments.Scenario
	goals   []*document.Node // limit.Goals as text, in the same order
	limit   Limit            // the result so far
	start   float64          // the first value to try
	integer bool             // the path accepts only whole numbers
	steady  *steady          // nil if the scenario is run as written
	done    int64            // simulated events so far, counted against options.Work

	rareFaults  []string // the faults that are too rare to occur in ordinary runs
	overYears   bool     // a value must also meet the goals over a year with those faults
	overturned  bool     // confirm has reversed a verdict, so each new end is confirmed at once
	metastable  bool     // at some value, some runs collapsed and others did not
	ignoreAsync bool     // a growing backlog of asynchronous work does not count as overload
}

var numberWithUnit = regexp.MustCompile(`^(\d+\.?\d*(?:e\d+)?)(\D*)$`)

// Most prepares the search for the highest value of a path in a variant. It begins at the
// value that the variant has. Of the options, Vary, Variant, Cost and Rescue are not used,
// and a Work (the simulation limit) of 0 means about 48 seconds on two cores. Any error is a usage error.
func Most(file *experiments.File, variant *experiments.Scenario, path string, o Options) (*Climb, error) {
	const defaultWork = 48 * year.WorkPerSecond // the least that New allows a search by default
	o.Cost, o.Variant = "", variant.Name
	o.Work = cmp.Or(o.Work, defaultWork)
	o.AssumeRates = false
	c := &Climb{options: o, file: file, variant: variant, limit: Limit{Variant: variant.Name, Path: path}}
	allFaultsRare := func(s *experiments.Scenario) bool { return len(rareFaultsOf(s)) == len(s.Faults) }
	wanted, wrongGoal := o.goals(file, []*experiments.Scenario{variant}, allFaultsRare)
	if err := cmp.Or(faultrate.CheckReplays(variant), c.readStart(), wrongGoal); err != nil {
		return nil, err
	}
	c.goals, c.limit.Skipped = wanted.written, wanted.skipped
	c.limit.Guesses = slices.DeleteFunc(slices.Clone(variant.Guesses), func(guess string) bool {
		return guess == c.limit.Path || !strings.HasPrefix(guess, "systems.")
	})
	first := c.candidate(c.start, nil)
	if first.Err != nil {
		return nil, first.Err
	}
	for _, x := range wanted.of(first.File, o.Zone) { // Zone: the tolerance by which a value may miss a goal
		twoSided := x.Relation == "=" && x.Value != 0 && x.Value != 1 // "= 0" and "= 100%" act as bounds
		if x.Not || twoSided {
			return nil, fmt.Errorf("%q cannot be a goal for --most: want an upper or lower bound, such as 'latency(users, p99) < 200ms'", x.Text)
		}
		c.limit.Goals = append(c.limit.Goals, x)
		if x.mustHoldIndefinitely() {
			c.rareFaults = rareFaultsOf(variant)
		}
	}
	c.integer = c.rejectsFractions()
	c.plan() // sets c.steady, if runs can have a constant load
	// A steady-state search whose goals are all on mean times skips the year, and reports the rare
	// faults as excluded.
	onlyMeanTimes := c.steady != nil && !slices.ContainsFunc(c.limit.Goals, func(g Goal) bool {
		return !g.Expression.Unit().Time() || g.Expression.Args["percentile"] != ""
	})
	c.overYears = c.rareFaults != nil && !o.WithoutRisks && !onlyMeanTimes
	if !c.overYears {
		c.limit.LeftOut = append(c.limit.LeftOut, c.rareFaults...)
	}
	return c, nil
}

// Start returns the value that the variant has, in the Unit of the limit.
func (c *Climb) Start() float64 { return c.start }

// rejectsFractions reports whether the path takes only whole numbers. It asks the decoder, on both
// sides of the starting value, because one side may be out of range.
func (c *Climb) rejectsFractions() bool {
	if c.limit.Unit != "" || c.start != math.Trunc(c.start) {
		return false
	}
	return c.candidate(c.start+0.5, nil).Err != nil && c.candidate(c.start-0.5, nil).Err != nil
}

// readStart sets the starting value and its unit from the scenario, and resolves synonyms in the
// path. A value of 0 becomes 1, because the search moves by multiplying.
func (c *Climb) readStart() error {
	n, path := c.variant.Resolved, c.limit.Path // Resolved: the scenario's YAML, with defaults filled in
	// meant is the path without synonyms. isMean: it names the mean of a distribution, as mttr does.
	meant, isMean := c.options.meant(n, path)
	steps := strings.Split(meant, ".")
	if isMean && slices.Contains(rareFaultsOf(c.variant), steps[1]) {
		return fmt.Errorf("--most %s: the fault is too rare to occur in the short runs of this search\nmake this path an axis of nines sweep --year, which reports where the goal is crossed", path)
	}
	for i, step := range steps {
		if setting := n.Get(strings.Join(steps[i:], ".")); setting != nil { // its name may have dots
			n = setting
			break
		}
		var known []string
		for _, e := range n.Entries {
			known = append(known, e.Key.Text)
		}
		inProductSettings := i > 1 && steps[0] == "systems" && steps[2] == "settings"
		if n = n.Get(step); n == nil && inProductSettings {
			return c.startAtSetting()
		} else if n == nil {
			return fmt.Errorf("--most %s: %s\nthe search begins at the value in the scenario; provide one with --set", path, document.MissingText("key", step, known))
		}
	}
	if mean, ok := strings.CutPrefix(n.Text, "exponential("); ok && isMean {
		n = document.NewText(strings.TrimSuffix(mean, ")"))
	} else if !isMean {
		c.limit.Path = meant
	}
	parts := numberWithUnit.FindStringSubmatch(strings.NewReplacer("_", "", " ", "").Replace(n.Text))
	if parts == nil {
		return fmt.Errorf("--most %s: want the path of one number, such as load.users.open or load.users.closed.clients, and found %s", path, n)
	}
	c.start, _ = strconv.ParseFloat(parts[1], 64)
	c.start, c.limit.Unit = cmp.Or(c.start, 1), parts[2]
	return nil
}

// startAtSetting is readStart for a product's setting that the scenario spells differently or
// leaves at its default.
func (c *Climb) startAtSetting() error {
	design, err := decode.Design(c.file, c.variant.Name, nil, nil, c.options.Registry)
	if err == nil {
		c.start, err = decode.Number(design, document.NewText(c.limit.Path), c.options.Registry)
	}
	if c.start = cmp.Or(c.start, 1); err != nil || c.start < 0 {
		return fmt.Errorf("--most %s: the product has no such setting, or it has no numeric value to start from; provide one with --set", c.limit.Path)
	}
	return nil
}

// candidate decodes the variant with the path set to value, and with more changes applied. To save
// time, it measures only what the goals need.
func (c *Climb) candidate(value float64, more []document.Entry) *Candidate {
	change := document.NewEntry(c.limit.Path, document.NewText(strconv.FormatFloat(value, 'f', -1, 64)+c.limit.Unit))
	changes := slices.Clip(more)
	if c.limit.Path != "" { // empty if the Climb only checks one design under a constant load
		changes = append(changes, change)
	}
	changes = append(changes, document.NewEntry("measure.report", document.NewList()))
	one := c.options.candidate(c.file, design{c.variant.Name, changes}, c.goals)
	if one.Settings = []experiments.Setting{{Path: c.limit.Path, Text: change.Value.Text}}; one.Err != nil {
		one.Status = Invalid
	}
	return one
}

// Run searches until the limit is known or the work is done. After an error, such as
// sim.ErrInterrupted, the result has what was known before.
func (c *Climb) Run() (*Limit, error) { return c.Watch(func(*Limit) {}) }

// Watch is like Run, but calls tell with the current bracket before each step. The ends are not
// confirmed yet, so the Limit passed to tell is always Undecided.
func (c *Climb) Watch(tell func(*Limit)) (*Limit, error) {
	if unmodelled := judge.Unmodelled(c.variant); unmodelled != nil {
		c.add(c.start)
		c.limit.remark(unmodelled...)
		c.limit.Status = Undecided
		return &c.limit, nil
	}
	for {
		best, next, _ := c.bracket()
		p, step := c.nextStep()
		if p == nil {
			return c.result(), c.options.stopped()
		}
		known := c.limit
		known.Best, known.Next, known.Status = best, next, Undecided
		tell(&known)
		err := step(p)
		if refused, ok := errors.AsType[refusal](err); ok {
			p.Err, p.Status = refused.error, Refused
		} else if err != nil {
			return c.result(), err
		}
	}
}

// explain fills in the Doubt, Remedy, Why and caveats of l. It makes l Undecided if an end of the
// bracket is unconfirmed. between holds the probes inside the bracket.
func (c *Climb) explain(l *Limit, between []*Probe) {
	for _, p := range []*Probe{l.Best, l.Next} {
		if p == nil || p.Err != nil {
			continue
		}
		if l.Doubt = cmp.Or(l.Doubt, p.whyUnconfirmed); !c.confirmed(p) {
			l.Doubt = cmp.Or(l.Doubt, "The search ended before longer runs could confirm the result. A larger --budget may decide it.")
		}
	}
	if l.Doubt != "" {
		l.Status = Undecided
	}
	p := l.Next
	if l.Status == Undecided && between != nil {
		p = between[0]
	}
	if l.Status == Undecided && l.Doubt == "" {
		l.Remedy = LargerBudget
		if p != nil {
			l.Remedy = cmp.Or(p.steadyFinding.remedy, l.Remedy) // from the separate check under a constant load
		}
	}
	if p != nil {
		if l.Why = p.Why(); p.Overloaded && p.backlogIn != "" {
			l.Why = p.whyOverloaded()
		}
		if l.Why != "" {
			l.Why = "At " + p.Settings[0].Text + ": " + l.Why
		}
	}
	bestRanAsWritten := l.Best != nil && c.steady == nil && !l.Best.Estimates[0].Computed // Computed: calculated, not sampled
	if bestRanAsWritten {
		// unfinished warns if a run ends too early to show the outcome.
		l.Best.uncounted = joinCaveats(l.Best.uncounted, unfinished(*l.Best.File.Variants[0], l.Goals, c.options))
	}
	if p = cmp.Or(l.Best, l.Next); p != nil {
		l.remark(p.shortcutCaveat()...) // lists settings that started runs in a long-term state, such as an exhausted quota
	}
}

// result turns the current bracket into a Limit with its verdict and caveats.
func (c *Climb) result() *Limit {
	l := c.limit
	best, next, between := c.bracket()
	l.Best, l.Next, l.Status = best, next, Undecided
	switch {
	case next == nil || next.Err != nil: // no value is known to miss the goals
	case c.isNarrow(best, next, ratioMax):
		l.Status = Met
	case best == nil && !slices.ContainsFunc(between, func(p *Probe) bool { return p.Err == nil }):
		l.Status = Missed
	}
	c.explain(&l, between)
	if l.Status == Met && judge.NoAllClear(c.variant) != "" { // an imported scenario that may lack calls cannot pass
		l.Status = Undecided
	}
	for _, p := range l.Probes {
		p.gatherCaveats()
	}
	for _, p := range l.Probes {
		aboveLimit := next != nil && p.Value > next.Value
		if aboveLimit && p.Status == Met {
			l.remark(caveat.About(caveat.NotMonotonic, l.Path, p.Settings[0].Text))
			break
		}
	}
	return &l
}
