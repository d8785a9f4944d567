package find

import (
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
)

// This file decides how a Climb, the search for the highest value that meets the goals, runs its
// scenario. A probe is one value of the searched setting. Its shortcuts are settings that start a run
// in its long-term state, such as an exhausted quota. A fault recurs if it has Every (a period) or
// Life (a time to failure); Follows names the fault that triggers it. The drain is the time after the
// measured window in which asynchronous work may finish.

// steady describes how to turn a scenario into one with constant load and no one-off faults. Such a
// scenario can be run for any length of time.
type steady struct {
	changes        []document.Entry // edits to the scenario
	loadStart      time.Duration    // idle time before the workloads start, in which leaders are elected cheaply
	scenarioLength time.Duration    // the run length that the scenario asks for
	recurring      bool             // some faults recur, and a short run could miss them
	disabled       []string         // faults that never occur, but stay declared because an operator may name them
	atPeak         bool             // load curves are held at their peak rate instead of their mean
}

// fullLength returns the run length that confirms a verdict: the scenario's own, capped by a number
// of requests. If that is at most a quarter longer than the current runs, it is not worth repeating
// them, and their length is returned.
func (s *steady) fullLength(p *Probe) time.Duration {
	most := p.lengthForRequests(requestsFull) // the usual cap; requestsMax is higher
	if s.recurring {
		most = p.lengthForRequests(requestsMax)
	}
	if length := min(s.scenarioLength, most); length > p.Length+p.Length/4 {
		return length
	}
	return p.Length
}

// plan chooses between steady-state runs, for which it sets c.steady, and running the scenario as
// written, for which it adds a caveat.
func (c *Climb) plan() {
	v := c.variant
	constantLoad := len(v.Loads) > 0 && !variesOverTime(v)
	needsOwnRuns := c.searchesOneOffFault() || slices.ContainsFunc(c.limit.Goals, func(g Goal) bool { return g.dependsOnRun(v) })
	if constantLoad && !needsOwnRuns {
		c.planSteadyState()
		return
	}
	beyond := "In a longer run, a queue may keep growing."
	if newSteadyLoad(c.options, c.file, v, c.limit.Goals, c.goals) != nil { // a separate check under a constant load applies
		beyond = "At each value, the design must also sustain a constant load at the mean rate."
	}
	c.limit.remark(caveat.New(caveat.ShortRuns, nil, sim.FormatDuration(v.Window.Length()), beyond))
}

// dependsOnRun reports whether a user's goal would change its meaning in runs of another length or
// without the one-off faults. A count would; a latency or a share of the requests would not.
func (g Goal) dependsOnRun(v *experiments.Scenario) bool {
	if g.own { // an invariant of the scenario, which the user did not name as a goal
		return false
	}
	e := g.Expression
	isDistribution := e.Measure.Values != nil
	isRatio := e.Unit().Ratio() && !e.Measure.Whole // Whole: defined only for an entire run
	isPassFail := e.Unit() == experiments.Judgement
	isFaultFreeCheck := isPassFail && len(v.Faults) == 0
	anyLength := isDistribution || isRatio || isFaultFreeCheck
	return !anyLength || g.namesFault()
}

// searchesOneOffFault reports whether the searched setting concerns a one-off fault, which
// steady-state runs would exclude. A product's settings count, because many govern failover.
func (c *Climb) searchesOneOffFault() bool {
	v, path := c.variant, c.limit.Path
	ofProduct := slices.ContainsFunc(v.Systems, func(p experiments.Placed) bool {
		return p.Product != "" && strings.HasPrefix(path, "systems."+p.Name+".settings.")
	})
	return slices.ContainsFunc(v.Faults, func(f experiments.Fault) bool {
		searched := ofProduct || strings.HasPrefix(path, "faults."+f.Name+".")
		oneOff := isOneOff(f, v) && f.Follows == ""
		return searched && oneOff
	})
}

// isOneOff reports whether f is a one-off fault: it neither recurs nor lasts for the whole run.
func isOneOff(f experiments.Fault, s *experiments.Scenario) bool {
	return f.Every == nil && f.Life == nil && !f.IsAlways(s.Window)
}

// planSteadyState sets c.steady. It removes one-off faults and scripts, disables rare faults, and starts
// all workloads together.
func (c *Climb) planSteadyState() {
	const electionTime = 3 * time.Second // heuristic
	v := c.variant
	remove := func(path string) document.Entry { return document.NewEntry(path, &document.Node{Kind: document.Null}) }
	s := &steady{
		changes:        []document.Entry{remove("measure")},
		loadStart:      electionTime,
		scenarioLength: max(v.Window.Length(), warmUpDivisor*time.Duration(v.Window.From)),
	}
	var once []document.Entry
	for _, f := range v.Faults {
		first := &f
		if f.Follows != "" {
			first = v.Fault(f.Follows)
		}
		switch recurs := (first.Every != nil || first.Life != nil) && first.Until == 0; { // Until: when it stops recurring
		case slices.Contains(c.rareFaults, first.Name): // simulated separately, over a year
		case recurs || first.IsAlways(v.Window):
			s.loadStart = max(s.loadStart, time.Duration(first.At))
			s.recurring = s.recurring || recurs
		default:
			once = append(once, remove("faults."+f.Name))
			c.limit.LeftOut = append(c.limit.LeftOut, f.Name)
		}
	}
	// A fault cannot be removed if something else in the scenario refers to it.
	without := design{v.Name, slices.Concat(once, []document.Entry{remove("measure.report")})}
	removable := once == nil || c.options.candidate(c.file, without, c.goals).Err == nil
	if removable {
		s.disabled = c.rareFaults
		s.changes = append(s.changes, once...)
	} else {
		s.disabled = slices.Concat(c.rareFaults, c.limit.LeftOut)
	}
	// A start of 0s decodes in a run of any length. steadyCandidate then moves it past the end.
	for _, name := range s.disabled {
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
		s.changes = append(s.changes, document.NewEntry("load."+l.Name+".from", document.NewText(sim.FormatDuration(s.loadStart))))
	}
	c.steady = s
}

// steadyCandidate returns the steady-state scenario of p, with a measured window that starts at
// from and has the given length.
func (c *Climb) steadyCandidate(p *Probe, from, length time.Duration) *Candidate {
	text := func(path string, d time.Duration) document.Entry {
		return document.NewEntry(path, document.NewText(sim.FormatDuration(d)))
	}
	changes := append(slices.Clip(c.steady.changes), text("measure.from", from), text("measure.to", from+length))
	drain := p.drain
	hasAsyncWork := fates.Defers(c.variant)
	if hasAsyncWork && slices.ContainsFunc(c.limit.Goals, func(g Goal) bool { return g.Expression.Args["load"] == "" }) {
		drain = max(drain, c.variant.Window.Drain) // a system's measure, such as a saga's stuck orders, relies on the scenario's drain time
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
		flattenLoads(s, c.variant, c.steady.atPeak) // gives each workload a constant rate
		for _, name := range c.steady.disabled {
			s.Fault(name).At = s.Window.End().Add(time.Hour)
		}
	}
	return one
}
