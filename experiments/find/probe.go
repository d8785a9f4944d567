package find

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/platform/parallel"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/dist"
)

// Probe is one value that a Climb has tried.
type Probe struct {
	*Candidate
	Value      float64
	Busy       []Resource // the busiest first, one of a system at most
	Yield      float64    // of all loads
	Overloaded bool       // a queue grows without end, so it is missed whatever a short run shows
	Runs       int64
	Length     time.Duration // that is measured of each

	samples  []sample
	requests float64       // in each run
	wanted   time.Duration // the length of the next runs, if they must be longer
	stuck    bool          // no further look can help
	work     int64         // of the samples
	growing  bool          // the work that waits, as far as the runs tell
	piles    string        // the system in which it does; empty: requests wait for their answers

	shortcuts     []shortcut
	warmUp, drain time.Duration // beyond the usual ones
	outdated      bool          // the samples lack some of these

	besides *bySteadyLoad // nil unless the runs are the scenario's own
	inRuns  Status        // the verdict without it
	found   finding       // by it

	awaited, yearly bool   // the steps of confirm that it has had
	doubt           string // why they have not confirmed its Status
}

// BacklogIn returns the system in which work piles up behind the answers. It is empty if there is none.
func (p *Probe) BacklogIn() string { return p.piles }

func (p *Probe) busiest() float64 {
	if len(p.Busy) == 0 {
		return 0
	}
	return p.Busy[0].Utilisation
}

// lengthFor returns how long a run with so many requests is.
func (p *Probe) lengthFor(requests float64) time.Duration {
	return seconds(p.Length.Seconds() * requests / max(1, p.requests))
}

// seconds rounds a length up to three digits, so that a kept scenario is easy to read.
func seconds(s float64) time.Duration {
	d, unit := time.Duration(dist.Saturate(min(s, 1e8)*1e9)), time.Microsecond
	for d > 1000*unit {
		unit *= 10
	}
	return max(unit, (d + unit - 1).Truncate(unit))
}

// The requests of one steady run.
const (
	requestsFirst    = 1_000
	requestsThorough = 30_000
	requestsMax      = 400_000
)

// probeConfidence is that of a verdict. A wrong one is likely only near the limit, where it
// does little harm.
const probeConfidence = 0.995

// steady says how to make runs of any length of a scenario in which any time is like any other.
type steady struct {
	changes   []document.Entry
	lead      time.Duration // before the loads begin, in which leaders are elected at little cost
	own       time.Duration // the length that the scenario asks for
	recurring bool          // faults strike again and again, and a short run would miss them
	putOff    []string      // faults that stay in the scenario, because an operator may name them, but never strike
	atPeak    bool          // curves stay at their highest rate, not at their mean
}

func (s *steady) thorough(p *Probe) time.Duration {
	most := p.lengthFor(requestsThorough)
	if s.recurring {
		most = p.lengthFor(requestsMax)
	}
	if length := min(s.own, most); length > p.Length+p.Length/4 {
		return length
	}
	return p.Length
}

// episodic tells whether a goal means something else in runs of another length.
func (g Goal) episodic(v *experiments.Scenario) bool {
	e := g.Expression
	lasts := e.Measure.Values != nil || e.Unit().Ratio() && !e.Measure.Whole || e.Unit() == experiments.Judgement && len(v.Faults) == 0
	return !g.own && (!lasts || g.ofFault())
}

// plan decides whether the goals are about a steady state, or about the scenario's episode.
func (c *Climb) plan() {
	v := c.variant
	ofEpisode := slices.ContainsFunc(v.Faults, func(f experiments.Fault) bool { // a steady state would leave out what is searched
		// The settings of a product are about failures, too.
		searched := strings.HasPrefix(c.limit.Path, "faults."+f.Name+".") || slices.ContainsFunc(v.Systems, func(p experiments.Placed) bool {
			return p.Product != "" && strings.HasPrefix(c.limit.Path, "systems."+p.Name+".settings.")
		})
		return searched && isOnce(f, v) && f.Follows == ""
	})
	if len(v.Loads) > 0 && !uneven(v) && !ofEpisode && !slices.ContainsFunc(c.limit.Goals, func(g Goal) bool { return g.episodic(v) }) {
		c.planSteady()
		return
	}
	beyond := "In a longer run, a queue may keep growing."
	if newSteadyLoad(c.options, c.file, v, c.limit.Goals, c.goals) != nil {
		beyond = "At each value, the design must also sustain a constant load at the mean rate."
	}
	c.limit.remark(caveat.New(caveat.ShortRuns, nil, sim.FormatDuration(v.Window.Length()), beyond))
}

// isOnce tells whether a fault strikes once, and not for the whole run.
func isOnce(f experiments.Fault, s *experiments.Scenario) bool {
	return f.Every == nil && f.Life == nil && !f.IsAlways(s.Window)
}

// planSteady leaves out what happens only once.
func (c *Climb) planSteady() {
	v, remove := c.variant, func(path string) document.Entry { return document.NewEntry(path, &document.Node{Kind: document.Null}) }
	s := &steady{changes: []document.Entry{remove("measure")}, lead: 3 * time.Second, own: max(v.Window.Length(), 4*time.Duration(v.Window.From))}
	var once []document.Entry
	for _, f := range v.Faults {
		first := &f
		if f.Follows != "" {
			first = v.Fault(f.Follows)
		}
		switch recurs := (first.Every != nil || first.Life != nil) && first.Until == 0; {
		case slices.Contains(c.risks, first.Name): // they count over a year
		case recurs || first.IsAlways(v.Window):
			s.lead, s.recurring = max(s.lead, time.Duration(first.At)), s.recurring || recurs
		default:
			once, c.limit.LeftOut = append(once, remove("faults."+f.Name)), append(c.limit.LeftOut, f.Name)
		}
	}
	if s.putOff = c.risks; once == nil || c.options.candidate(c.file, design{v.Name, slices.Concat(once, []document.Entry{remove("measure.report")})}, c.goals).Err == nil {
		s.changes = append(s.changes, once...)
	} else {
		s.putOff = slices.Concat(c.risks, c.limit.LeftOut)
	}
	for _, name := range s.putOff { // see timed
		if f := v.Fault(name); f.Follows == "" && f.At > 0 {
			s.changes = append(s.changes, document.NewEntry("faults."+name+".at", document.NewText("0s")))
		}
	}
	for _, l := range v.Loads {
		if l.Script != nil {
			s.changes = append(s.changes, remove("load."+l.Name))
			continue
		}
		if v.Resolved.Get("load").Get(l.Name).Get("to") != nil {
			s.changes = append(s.changes, remove("load."+l.Name+".to"))
		}
		s.changes = append(s.changes, document.NewEntry("load."+l.Name+".from", document.NewText(sim.FormatDuration(s.lead))))
	}
	c.steady = s
}

// timed returns the scenario of a probe that is measured from an instant on, for some time.
func (c *Climb) timed(p *Probe, from, length time.Duration) *Candidate {
	text := func(path string, d time.Duration) document.Entry {
		return document.NewEntry(path, document.NewText(sim.FormatDuration(d)))
	}
	changes := append(slices.Clip(c.steady.changes), text("measure.from", from), text("measure.to", from+length))
	drain := p.drain
	if judge.Defers(c.variant) && slices.ContainsFunc(c.limit.Goals, func(g Goal) bool { return g.Expression.Args["load"] == "" }) {
		drain = max(drain, c.variant.Window.Drain) // a measure such as stuck counts on the time that the scenario gives
	}
	if drain > 0 {
		changes = append(changes, text("measure.drain", drain))
	}
	for _, s := range p.shortcuts {
		changes = append(changes, s.change)
	}
	one := c.candidate(p.Value, changes)
	if one.Err == nil {
		s := one.File.Variants[0]
		level(s, c.variant, c.steady.atPeak)
		for _, name := range c.steady.putOff {
			s.Fault(name).At = s.Window.End().Add(time.Hour)
		}
	}
	return one
}

// lengthen gives a probe runs of a length, after a warm-up of at least a quarter of it.
func (c *Climb) lengthen(p *Probe, length time.Duration) error {
	longer := c.timed(p, c.steady.lead+max(p.warmUp, length/4), length)
	if longer.Err != nil {
		return refusal{longer.Err}
	}
	p.File, p.Err, p.samples, p.work, p.outdated = longer.File, nil, nil, 0, false
	return nil
}

// nextLength returns how long the runs of the next look are.
func (c *Climb) nextLength(p *Probe) time.Duration {
	if p.outdated {
		return max(p.wanted, p.Length)
	} else if p.samples != nil {
		return max(p.wanted, min(4*p.Length, c.steady.thorough(p)))
	}
	// The value may be too high for a run as long as the scenario's, so a short one tells the rate.
	if c.lengthen(p, time.Microsecond) != nil {
		return time.Microsecond
	}
	if c.limit.Path != "" {
		c.take(p, judge.Reveals)
	}
	rate := 0.0
	for _, l := range p.File.Variants[0].Loads {
		if l.Open != nil && !ends(*c.variant.Load(l.Name), c.variant) {
			rate += l.Open.PerSecond
		}
	}
	if rate == 0 {
		return 100 * time.Millisecond
	} else if c.steady.recurring {
		return seconds(max(requestsFirst/rate, min(c.steady.own.Seconds(), requestsThorough/rate)))
	}
	return seconds(requestsFirst / rate)
}

// cost returns about how much work the next look at a probe takes.
func (c *Climb) cost(p *Probe) int64 {
	if c.steady == nil || p.samples == nil {
		return p.work
	}
	length := c.nextLength(p)
	if length <= p.Length && !p.outdated {
		return p.work
	}
	before := time.Duration(p.File.Variants[0].Window.To) - c.steady.lead
	return dist.Saturate(float64(p.work/p.Runs*steadyFirst) * float64(max(p.warmUp, length/4)+length) / float64(before))
}

// look makes the runs of a probe longer, or twice as many.
func (c *Climb) look(p *Probe) error {
	if c.steady != nil {
		if length := c.nextLength(p); length > p.Length || p.outdated {
			if err := c.lengthen(p, length); err != nil {
				return err
			}
		}
	} else if p.Err != nil {
		return refusal{p.Err}
	}
	s, had := p.File.Variants[0], len(p.samples)
	s.Series, s.Window.Steady = nil, false // the intervals are over runs, never over batches
	judge.Follow(s)
	more := make([]sample, max(steadyFirst, had))
	err := parallel.Each(len(more), c.options.Workers, func(i int) (err error) {
		if c.options.Interrupted != nil && c.options.Interrupted() { // a short run ends before its engine asks
			return sim.ErrInterrupted
		}
		o := sim.Options{Seed: c.options.Seed, Replication: uint64(had + i), Interrupted: c.options.Interrupted}
		more[i], err = parallel.Unless(o.Interrupted, func() (sample, error) { return takeSample(s, o) })
		return err
	})
	if err != nil {
		return refusing(err)
	}
	for _, one := range more {
		p.work, c.done = p.work+int64(one.Events)+runWork, c.done+int64(one.Events)+runWork
	}
	if p.samples = append(p.samples, more...); c.options.Progress != nil {
		c.options.Progress(c.done, c.options.Work)
	}
	p.Runs, p.Length, p.Busy = int64(len(p.samples)), s.Window.Length(), busiestOf(p.samples)
	if err := c.judge(p); err != nil || !p.outdated {
		return err
	}
	return c.look(p)
}

// judge gives a probe its estimates and its status.
func (c *Climb) judge(p *Probe) error {
	var runs []run.Run
	var all requests
	for _, one := range p.samples {
		runs, all = append(runs, one.Run), all.plus(one.all)
	}
	p.requests, p.Yield, p.Estimates = all.offered/float64(p.Runs), 1-all.failing(), nil
	o := run.Options{Seed: c.options.Seed, Replications: p.Runs}
	r := run.NewPlan(p.File, o).SumUp(runs)
	p.uncounted = unfulfilled(c.limit.Goals, p.File.Variants[0], runs, p.Yield).With(run.Caveats(runs...)...)
	collapse := r.Variants[0].Collapse
	metastable := collapse != nil && collapse.Tipping
	p.setCollapse(collapse, p.Settings[0].Text)
	c.metastable = c.metastable || metastable
	p.stuck = p.Runs >= steadyFirst<<looksMax
	var lacking error
	for _, g := range c.limit.Goals {
		t := &byRuns{file: p.File, drains: c.steady != nil || p.besides != nil}
		early := !g.own && p.Runs < 2*steadyFirst && (c.steady == nil || g.Expression.Unit() != experiments.Share)
		e, err := t.estimate(g, r, o, early, probeConfidence)
		if c.steady != nil && e.Unseen > 0 { // the bound is by requests, so a remark on runs would mislead
			e.forgetRemarks()
		}
		if err == nil && refutes(g, t.values) {
			e.bounds.High = min(e.bounds.High, e.Value)
		}
		p.Estimates, lacking = append(p.Estimates, e), cmp.Or(lacking, err)
		p.stuck = p.stuck || e.status(g) == Undecided && (e.Computed || e.final)
	}
	switch {
	case len(c.limit.Goals) == 0: // only the backlog is in question
		p.Status = Met
	case lacking == nil:
		p.Status = p.Candidate.judge(c.limit.Goals)
	case all.offered > 0 && p.Yield == 0: // no latency is short enough if nobody is answered
		p.Status, p.Estimates = Missed, nil
	case c.steady != nil && p.requests < requestsFirst/2:
		p.Status, p.Estimates = Undecided, nil
	default:
		p.Estimates = nil
		return lacking
	}
	if c.steady == nil {
		return nil
	}
	err := c.settle(p, all)
	if metastable && p.Status == Undecided && !c.steady.recurring { // under a steady load, each run collapses sooner or later
		p.Status, p.wanted = Missed, 0
	}
	waits := !p.growing && slices.ContainsFunc(p.Estimates, func(e Estimate) bool { return e.waits })
	switch s := p.File.Variants[0]; {
	case p.Status == Met && c.take(p, judge.Harms), p.Status == Missed && c.take(p, judge.Helps):
		p.again()
	case p.Status == Undecided && waits && p.wanted <= p.Length && s.Window.Drain < drainMax && c.done+p.work < c.options.Work:
		p.drain = longerDrain(s)
		p.again()
	}
	return err
}

// refutes tells whether some runs have lost far more of a share than a goal allows. Runs that
// collapse at random times differ too much for an interval to show that. If the goal holds, each
// factor has a mean of at most 1, so by Markov's inequality their product is seldom large.
func refutes(g Goal, runs []experiments.Quantity) bool {
	if g.Expression.Unit() != experiments.Share || !g.AtLeast() || g.Value >= 1 {
		return false
	}
	product := 1.0
	for _, q := range runs {
		product *= (1 + float64(q.Den-q.Num-q.Open)/float64(max(1, q.Den))/(1-g.Value)) / 2
	}
	return product > 2/(1-probeConfidence)
}

// settle withdraws a verdict if the runs were too short for it. They begin with empty queues,
// which flatters, and with cold caches, which does the opposite.
func (c *Climb) settle(p *Probe, all requests) error {
	open := slices.ContainsFunc(p.File.Variants[0].Loads, func(l experiments.Load) bool { return l.Open != nil })
	slower, failing := drift(p.samples, requests.latency), drift(p.samples, requests.failing)
	backlog := c.backlog(p)
	slowsDown := slower > 3 && p.Length > 2*seconds(all.latency())
	if p.Overloaded = open && p.busiest() > 0.99 && slowsDown; p.Overloaded {
		p.Status = Missed
		return nil
	}
	least := 0.8 * requestsFirst
	for _, g := range c.limit.Goals {
		least = max(least, min(10/(1-g.Expression.Quantile()), requestsMax/2))
	}
	needed := p.lengthFor(least)
	recovers := failing < -2 || slower < -2 && all.failing() < 0.1 // in a collapse, requests fail ever faster
	mayPass := p.Status == Missed && recovers && p.requests < requestsThorough
	mayFail := p.Status != Missed && max(slower, failing) > 2
	if mayPass || mayFail {
		needed = max(needed, 2*p.Length)
	}
	if idle := 1 - p.busiest(); p.Status != Missed && open { // a queue relaxes in about 2/idle² arrivals
		needed = max(needed, p.lengthFor(min(25/(idle*idle), requestsThorough)*0.8))
	}
	if p.Status != Missed {
		needed = max(needed, seconds(20*all.latency()))
	}
	// Clients that wait for their answers do not wait for the work behind these.
	unbounded := open || p.piles != "" && p.requests >= requestsFirst/2
	if p.Status != Missed && unbounded && p.growing { // in a short run, a queue may only be finding its level
		plain := p.piles != "" && (p.busiest() > 0.99 || backlog.Undone() > 0.1 && backlog.Undone() < 0.9)
		if p.Overloaded = backlog.Trend() >= judge.PilesUp && (p.requests >= 0.8*requestsThorough || plain); p.Overloaded {
			p.Status = Missed
			return nil
		}
		needed = max(needed, 3*p.Length)
	}
	most := p.lengthFor(requestsMax)
	switch {
	case needed <= p.Length:
	case p.requests >= 10 && seconds(20*all.latency()) > most && p.Status != Missed:
		return refusal{errors.New("a run would need more than 400,000 requests")}
	case most >= 2*p.Length && p.Length < seconds(math.Inf(1))/8:
		p.Status, p.wanted = Undecided, min(max(2*p.Length, needed+needed/4), 8*p.Length, most)
	case p.Status != Missed:
		p.Status, p.stuck = Undecided, true
	}
	return nil
}

// backlog notes where the work that waits is heading in all runs of a probe together.
func (c *Climb) backlog(p *Probe) *judge.Backlog {
	window := p.File.Variants[0].Window
	all := judge.NewBacklog(window.From, window.To)
	for _, s := range p.samples {
		all.Merge(s.backlog)
	}
	if p.growing, p.piles = all.Trend() >= judge.Unclear && (all.System == "" || !c.answersOnly), ""; p.growing {
		p.piles = all.System
	}
	return all
}

// drift returns by how many standard errors the last thirds of the runs are above their first
// thirds; 0 if they differ by less than 15%.
func drift(samples []sample, of func(requests) float64) float64 {
	var changes []float64
	level := 0.0
	for _, s := range samples {
		changes, level = append(changes, of(s.late)-of(s.early)), level+min(of(s.early), of(s.late))/float64(len(samples))
	}
	i := stats.Mean(changes, 0.68)
	if math.Abs(i.Value) <= 0.15*level {
		return 0
	}
	return i.Value / max(i.High-i.Value, 1e-12)
}
