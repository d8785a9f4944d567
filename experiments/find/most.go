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
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/year"
)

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

	LeftOut []string // faults that no goal is about: those that strike once, and rare risks if all goals are mean times or WithoutRisks is set
	Remarks []string
	Caveats caveat.List // Remarks as values; each probe has its own
	Guesses []string    // the paths of the guessed values of systems, on which the limit rests

	// Doubt says why Best or Next has only the verdict of short runs. The Status is then Undecided.
	Doubt   string
	Why     string   // Next is missed, or a value is undecided, if the numbers do not show it
	Skipped []string // the scenario's own rules that were not judged

	Remedy Remedy // empty unless the Status is Undecided without a Doubt, which names its own
}

// Unmodelled tells that no value was tried, because a setting selects an architecture that the model lacks.
func (l *Limit) Unmodelled() bool { return l.Caveats.Only(caveat.OtherArchitecture) != nil }

// Remedy is what may decide a search.
type Remedy string

// For LongerRuns, the Why of a Limit names the setting.
const (
	LargerBudget Remedy = "budget"
	LongerRuns   Remedy = "longerRuns"
)

// Climb is the search for a Limit. It takes a higher value to be no better than a lower one.
type Climb struct {
	options Options
	file    *experiments.File
	variant *experiments.Scenario
	goals   []*document.Node
	limit   Limit
	start   float64
	whole   bool    // the path takes no fractions
	steady  *steady // nil: the runs are as the scenario says
	done    int64   // work

	risks       []string // the faults that are too rare for runs
	overYears   bool     // a value must also pass a year with them
	misled      bool     // the long run has overturned a verdict, so each end is confirmed at once
	metastable  bool     // runs of some value have collapsed at random
	answersOnly bool     // work that piles up behind the answers is no overload
}

const (
	apartWanted = 1.04 // Next over Best
	apartMax    = 1.05
	apartRough  = 1.15
	apartLeast  = 1.01 // of two probes
	stepsDown   = 10
)

var numberWithUnit = regexp.MustCompile(`^(\d+\.?\d*(?:e\d+)?)(\D*)$`)

// Most prepares the search for the highest value of a path in a variant. It begins at the
// value that the variant has. Of the options, Vary, Variant, Cost and Rescue are not used,
// and a Work of 0 means 48 seconds of two cores. All its errors are the user's.
func Most(file *experiments.File, variant *experiments.Scenario, path string, o Options) (*Climb, error) {
	o.Cost, o.Variant, o.Work = "", variant.Name, cmp.Or(o.Work, 48*year.WorkPerSecond)
	o.AssumeRates = false
	c := &Climb{options: o, file: file, variant: variant, limit: Limit{Variant: variant.Name, Path: path}}
	wanted, wrongGoal := o.goals(file, []*experiments.Scenario{variant}, func(s *experiments.Scenario) bool { return len(rareRisks(s)) == len(s.Faults) })
	if err := cmp.Or(c.readStart(), wrongGoal); err != nil {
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
	for _, x := range wanted.of(first.File, o.Zone) {
		if x.Not || x.Relation == "=" && x.Value != 0 && x.Value != 1 {
			return nil, fmt.Errorf("%q cannot be a goal for --most: want an upper or lower bound, such as 'latency(users, p99) < 200ms'", x.Text)
		}
		c.limit.Goals = append(c.limit.Goals, x)
		if x.lasts() {
			c.risks = rareRisks(variant)
		}
	}
	c.whole = c.limit.Unit == "" && c.start == math.Trunc(c.start) && c.candidate(c.start+0.5, nil).Err != nil && c.candidate(c.start-0.5, nil).Err != nil
	c.plan()
	// A mean time does not add up over a year. If nothing else is asked, the answer names the risks as left out.
	c.overYears = c.risks != nil && !o.WithoutRisks && (c.steady == nil || slices.ContainsFunc(c.limit.Goals, func(g Goal) bool {
		return !g.Expression.Unit().Time() || g.Expression.Args["percentile"] != ""
	}))
	if !c.overYears {
		c.limit.LeftOut = append(c.limit.LeftOut, c.risks...)
	}
	return c, nil
}

// Start returns the value that the variant has, in the Unit of the limit.
func (c *Climb) Start() float64 { return c.start }

// readStart finds the value and the unit of the path.
func (c *Climb) readStart() error {
	n, path := c.variant.Resolved, c.limit.Path
	meant, isMean := c.options.meant(n, path)
	steps := strings.Split(meant, ".")
	if isMean && slices.Contains(rareRisks(c.variant), steps[1]) {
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
		if n = n.Get(step); n == nil && i > 1 && steps[0] == "systems" && steps[2] == "settings" {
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

// startAtSetting is readStart for a setting that the scenario spells in another way, or leaves at its default.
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

// candidate decodes the variant with a value, and further changes. Only the goals are measured.
func (c *Climb) candidate(value float64, more []document.Entry) *Candidate {
	change := document.NewEntry(c.limit.Path, document.NewText(strconv.FormatFloat(value, 'f', -1, 64)+c.limit.Unit))
	changes := slices.Clip(more)
	if c.limit.Path != "" { // see bySteadyLoad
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

// Watch is Run that tells the ends of what is known before each step. They are not confirmed yet, so their Status is Undecided.
func (c *Climb) Watch(tell func(*Limit)) (*Limit, error) {
	if unmodelled := judge.Unmodelled(c.variant); unmodelled != nil {
		c.add(c.start)
		c.limit.remark(unmodelled...)
		c.limit.Status = Undecided
		return &c.limit, nil
	}
	for {
		p, step := c.unconfirmed(), c.confirm
		// A costly search must not use up its work near a limit that holds only until the systems have settled.
		best, next, _ := c.bracket()
		early := c.narrow(best, next, apartRough) && p == best && c.steady != nil && (!p.awaited || p.outdated) && c.done > c.options.Work/4
		if p == nil || !c.misled && !early {
			if open := c.choose(); open != nil && c.steady == nil {
				p, step = open, c.lookAtEpisode
			} else if open != nil {
				p, step = open, c.look
			}
		}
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

// bracket returns the two ends of what is known, and the probes between them.
func (c *Climb) bracket() (best, next *Probe, between []*Probe) {
	for _, p := range c.limit.Probes {
		switch {
		case p.Status == Missed, p.Err != nil && p.Value > c.start:
			return best, p, between
		case p.Status == Met:
			best, between = p, nil
		default:
			between = append(between, p)
		}
	}
	return best, nil, between
}

// narrow tells whether two ends are near enough. It is not worth much to know where exactly
// values can no longer be run.
func (c *Climb) narrow(best, next *Probe, apart float64) bool {
	if best == nil || next == nil {
		return false
	} else if next.Err != nil && strings.HasSuffix(c.limit.Path, ".open") {
		apart = 4
	}
	return next.Value <= apart*best.Value || c.whole && next.Value == best.Value+1
}

// choose returns the probe for the next look. A value at the very limit is never decided, so
// two are open at a time: one of them is always well off the limit.
func (c *Climb) choose() *Probe {
	best, next, between := c.bracket()
	switch {
	case c.limit.Probes == nil:
		return c.add(c.start)
	case c.narrow(best, next, apartWanted), c.done >= c.options.Work:
		return nil
	}
	open := slices.DeleteFunc(slices.Clone(between), func(p *Probe) bool {
		return p.Err != nil || p.stuck || c.done+c.cost(p) > c.options.Work
	})
	if best == nil && len(between) >= 4 && !slices.ContainsFunc(between, func(p *Probe) bool { return !p.stuck }) && between[0].Value < c.start/4 {
		return nil // no run can judge the goal, whatever the value
	}
	if len(open) < 2 {
		if p := c.add(c.another(best, next, between)); p != nil {
			return p
		}
	}
	if len(open) == 0 {
		return nil
	}
	return slices.MinFunc(open, func(a, b *Probe) int { return cmp.Compare(c.toDecide(a), c.toDecide(b)) })
}

// toDecide guesses the work until a verdict. A goal in the middle half of an interval is several
// doublings away from one.
func (c *Climb) toDecide(p *Probe) int64 {
	for i, e := range p.Estimates {
		if math.Abs(c.limit.Goals[i].excess(e.Value)) < (e.High-e.Low)/4 && p.Runs > steadyFirst {
			return 8 * c.cost(p)
		}
	}
	return c.cost(p)
}

// another returns a value that may move an end of the bracket, or 0.
func (c *Climb) another(best, next *Probe, between []*Probe) float64 {
	all := c.limit.Probes
	lowest, highest := all[0], all[len(all)-1]
	idle := len(all) >= 3 && lowest.busiest() < 0.02 // less load cannot help
	atBottom := idle || len(all) >= stepsDown || c.whole && lowest.Value == 1
	switch {
	case best == nil && lowest.stuck && lowest.Status == Undecided && len(all) < 4: // more load would tell no more
		return lowest.Value / 4
	case next == nil && highest.Err == nil && !strings.HasPrefix(c.limit.Path, "load."):
		return 2 * highest.Value
	case next == nil && highest.Err == nil:
		return highest.Value * max(1.3, min(1.05/highest.busiest(), 8))
	case best == nil && lowest.Err == nil && !atBottom:
		return lowest.Value / 4
	}
	from, to := best, next
	if between != nil {
		first, last := between[0], between[len(between)-1]
		if to = first; best == nil || next != nil && next.Value/last.Value > first.Value/best.Value {
			from, to = last, next
		}
	}
	if from == nil || to == nil || to.Value < apartLeast*from.Value {
		return 0
	}
	return math.Sqrt(from.Value * to.Value)
}

// add makes a probe at about a value. It returns nil if that is 0 or has been tried.
func (c *Climb) add(value float64) *Probe {
	if value == 0 {
		return nil
	}
	if c.limit.Probes != nil {
		value, _ = strconv.ParseFloat(strconv.FormatFloat(value, 'g', 3, 64), 64)
	}
	find := func(p *Probe, value float64) int { return cmp.Compare(p.Value, value) }
	if c.whole {
		value = max(1, math.Round(value))
		if _, tried := slices.BinarySearchFunc(c.limit.Probes, value, find); tried {
			value++
		}
	}
	i, tried := slices.BinarySearchFunc(c.limit.Probes, value, find)
	if tried {
		return nil
	}
	p := &Probe{Candidate: c.candidate(value, nil), Value: value}
	p.Status = Untried
	c.limit.Probes = slices.Insert(c.limit.Probes, i, p)
	return p
}

// unconfirmed returns an end of the bracket that has only the verdict of short runs, if its next
// step fits the budget. Where nothing else is missing for an answer, half as much again is allowed.
func (c *Climb) unconfirmed() *Probe {
	best, next, between := c.bracket()
	room := c.options.Work + year.WorkMin - c.done
	if c.narrow(best, next, apartMax) || best == nil && between == nil {
		room += c.options.Work / 2
	}
	for _, p := range []*Probe{best, next} {
		if p != nil && !c.confirmed(p) && room > 0 && (!c.tooShort(p) || c.cost(p) <= room) {
			return p
		}
	}
	return nil
}

// explain gives a limit its reasons, and withdraws a verdict that the long run has not confirmed.
func (c *Climb) explain(l *Limit, between []*Probe) {
	for _, p := range []*Probe{l.Best, l.Next} {
		if p == nil || p.Err != nil {
			continue
		}
		if l.Doubt = cmp.Or(l.Doubt, p.doubt); !c.confirmed(p) {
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
			l.Remedy = cmp.Or(p.found.remedy, l.Remedy)
		}
	}
	if p != nil {
		if l.Why = p.Why(); p.Overloaded && p.piles != "" {
			l.Why = p.overload()
		}
		if l.Why != "" {
			l.Why = "At " + p.Settings[0].Text + ": " + l.Why
		}
	}
	if p = l.Best; p != nil && c.steady == nil && !p.Estimates[0].Computed {
		p.uncounted = joinCaveats(p.uncounted, unfinished(*p.File.Variants[0], l.Goals, c.options))
	}
	if p = cmp.Or(l.Best, l.Next); p != nil {
		l.remark(p.assumed()...)
	}
}

func (c *Climb) result() *Limit {
	l := c.limit
	best, next, between := c.bracket()
	switch l.Best, l.Next, l.Status = best, next, Undecided; {
	case next == nil || next.Err != nil:
	case c.narrow(best, next, apartMax):
		l.Status = Met
	case best == nil && !slices.ContainsFunc(between, func(p *Probe) bool { return p.Err == nil }):
		l.Status = Missed
	}
	c.explain(&l, between)
	if l.Status == Met && judge.NoAllClear(c.variant) != "" {
		l.Status = Undecided
	}
	for _, p := range l.Probes {
		p.gatherCaveats()
	}
	for _, p := range l.Probes {
		if next != nil && p.Status == Met && p.Value > next.Value {
			l.remark(caveat.About(caveat.NotMonotonic, l.Path, p.Settings[0].Text))
			break
		}
	}
	return &l
}
