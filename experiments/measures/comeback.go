package measures

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/measure"
)

// stepsInRow is how many steps show that the yield is back, or that it is gone again.
const stepsInRow = 3

func timeToYield() *experiments.Measure {
	return &experiments.Measure{
		Name: "time-to-yield", Unit: experiments.Span, Whole: true, Once: true, Check: CheckAfter, Evaluate: timeUntilBack, Gather: gatherComeback,
		Args: []experiments.Arg{loadsArg,
			{Name: "level", Type: experiments.ArgShare, Optional: true, Default: "90%", Doc: "the availability at which the workload counts as recovered"}, Percentile, kindArg,
			{Name: "step", Type: experiments.ArgSpan, Optional: true, Doc: "the length of the steps in which availability is measured; default: 1s"},
			{Name: "when", Type: experiments.ArgWhen, Doc: "after a fault or a surge; if it repeats, after its last occurrence"}},
		Clause:  "the PERCENTILE time WHEN until LEVEL of KIND from LOAD succeeded again was VALUE",
		Label:   "PERCENTILE time WHEN until LEVEL of KIND from LOAD succeed",
		Title:   "PERCENTILE time until LEVEL of KIND succeed",
		Example: "time-to-yield(left, 90%, after cut)",
		Doc: "The time from the end of a fault or traffic surge until availability (`yield`) recovers. The value is the mean over all runs, or a percentile. " +
			"Availability is measured in steps of length `step` (by default 1s), and has recovered at the first of three consecutive steps that reach `level` (by default 90%). A request belongs to the step in which it was sent; steps without requests are skipped. " +
			"A run has not recovered if it has no three such steps, or if its last three steps are below `level` without a new fault or surge. " +
			"Such a run contributes the time observed so far, so the mean is only a lower bound and cannot meet an expectation such as `< 10s`. For a percentile, the run counts as taking longer than was observed (Kaplan and Meier, 1958).",
	}
}

// CheckAfter is the Check of a measure that counts from the end of a fault or a surge.
func CheckAfter(_ *experiments.Scenario, args experiments.Arguments) error {
	if phase, name, given := strings.Cut(args["when"], " "); given && phase != "after" {
		return fmt.Errorf("is measured from the end of a fault or a surge: write after %s", name)
	}
	return nil
}

// comeback follows the yield step by step, from the end of a fault.
type comeback struct {
	from  sim.Time
	step  time.Duration
	level int64

	at        sim.Time      // when the present step began
	yield     measure.Ratio // in that step
	good, bad int           // the latest steps in a row
	since     sim.Time      // when that row began
	back      sim.Time      // sim.Never: not yet
}

// see counts more operations, which are in order. It begins anew if the fault has come again.
func (c *comeback) see(o *experiments.Observation, args experiments.Arguments, ops []ask.Entry) {
	after := o.Windows(args["when"])
	if len(after) == 0 {
		return
	}
	if from := after[0].From; c.step == 0 || from != c.from {
		*c = comeback{from: from, at: from, step: time.Second, level: args.Share("level"), back: sim.Never}
		if args["step"] != "" {
			c.step = args.Span("step")
		}
	}
	isMeant, end := ofKind(args), o.Scenario.Window.To
	for i := range ops {
		if e := &ops[i]; e.Invoke >= c.from && e.Invoke < end && isMeant(e) {
			c.advance(e.Invoke)
			c.yield = c.yield.Add(measure.Ratio{Num: One(e.Succeeded()), Den: 1})
		}
	}
}

// advance judges the present step if it is over.
func (c *comeback) advance(now sim.Time) {
	if now.Sub(c.at) < c.step {
		return
	}
	if c.yield.Den > 0 {
		if c.yield.Num*measure.ShareWhole >= c.level*c.yield.Den {
			c.good, c.bad = c.good+1, 0
		} else {
			c.good, c.bad = 0, c.bad+1
		}
		if c.good+c.bad == 1 {
			c.since = c.at
		}
		if c.good == stepsInRow {
			c.back = min(c.back, c.since)
		}
	}
	c.at, c.yield = c.at.Add(now.Sub(c.at).Truncate(c.step)), measure.Ratio{}
}

// spell returns how long the yield took to come back, or how long at least.
func (c comeback) spell(o *experiments.Observation) experiments.Spell {
	last := c.at.Add(c.step) // nothing is known of the time after the last operation
	if c.yield.Den == 0 {
		last = c.at
	}
	c.advance(min(last, o.Scenario.Window.To))
	// A queue can grow for a while before it costs any yield, so good steps may precede a collapse.
	relapsed := c.bad >= stepsInRow && !disturbed(o, c.back, c.since.Add(c.step))
	switch {
	case c.back != sim.Never && !relapsed:
		return experiments.Spell{Length: c.back.Sub(c.from), Ended: true}
	case c.good > 0:
		return experiments.Spell{Length: c.since.Sub(c.from)}
	}
	return experiments.Spell{Length: c.at.Sub(c.from)}
}

// disturbed tells whether a fault or a surge began between two instants.
func disturbed(o *experiments.Observation, from, to sim.Time) bool {
	for _, name := range o.Scenario.SurgeNames() {
		if slices.ContainsFunc(o.Scenario.Surges(name), func(w measure.Window) bool { return w.From > from && w.From <= to }) {
			return true
		}
	}
	return slices.ContainsFunc(o.Episodes, func(p *experiments.Episode) bool { return !p.Missed && p.From > from && p.From <= to })
}

func comebackOf(args experiments.Arguments) string { return fmt.Sprint("comeback of ", args) } // fmt sorts the keys

func gatherComeback(g *experiments.Gathering, args experiments.Arguments) {
	experiments.Once(g.SoFar, comebackOf(args), func(*experiments.Observation) *comeback {
		c := new(comeback)
		g.Follow(args.Loads(), func(batch []ask.Entry) { c.see(g.SoFar, args, batch) })
		return c
	})
}

func timeUntilBack(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	c, q := new(comeback), experiments.Quantity{Unit: experiments.Span}
	if o.Gathered {
		c = experiments.Gathered[*comeback](o, comebackOf(args))
	} else {
		c.see(o, args, joined(args, func(load string) []ask.Entry { return o.Load(load).Operations }))
	}
	if args["percentile"] != "" {
		q.Unit = experiments.Recovery
	}
	if c.step == 0 { // the fault never struck
		q.Missing = true
		return q
	}
	if c.from >= o.Scenario.Window.To {
		q.Missing, q.Unknown, q.Reason = true, true, "the fault or surge lasts until measure.to"
		return q
	}
	if spell := c.spell(o); q.Unit == experiments.Recovery {
		q.Spells = []experiments.Spell{spell}
	} else {
		q.Num, q.Open = int64(spell.Length), One(!spell.Ended)
	}
	return q
}
