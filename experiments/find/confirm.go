package find

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
)

// shortcut is the judge.Shortcut of a system.
type shortcut struct {
	judge.Shortcut
	system string
	change document.Entry
}

// take gives a probe the shortcuts with an effect, and tells whether one is new. The path of the
// search is left alone.
func (c *Climb) take(p *Probe, effect judge.Effect) (taken bool) {
	if slices.ContainsFunc(p.shortcuts, func(s shortcut) bool { return s.Effect == effect }) {
		return false
	}
	for _, system := range p.File.Variants[0].Systems {
		slow, ok := system.Options.(judge.Slow)
		if !ok || effect == judge.Helps && p.limitedBeside(system.Name) {
			continue
		}
		for _, s := range slow.Shortcuts() {
			path := "systems." + system.Name + "." + s.Key
			if change, err := document.ParseFlag("--most", path+"="+s.Value); err == nil && s.Effect == effect && path != c.limit.Path {
				p.shortcuts, taken = append(p.shortcuts, shortcut{s, system.Name, change}), true
			}
		}
	}
	return taken
}

// hasQuota tells whether a system does worse after a time that may be out of reach.
func hasQuota(s *experiments.Scenario) bool {
	for _, system := range s.Systems {
		if slow, ok := system.Options.(judge.Slow); ok && slices.ContainsFunc(slow.Shortcuts(), func(s judge.Shortcut) bool { return s.Effect == judge.Harms }) {
			return true
		}
	}
	return false
}

// limitedBeside tells whether a system has room while the cores or disks of another are full.
func (p *Probe) limitedBeside(system string) bool {
	return p.busiest() > 0.9 && p.Busy[0].Kind != "threads" &&
		!slices.ContainsFunc(p.Busy, func(r Resource) bool { return r.System == system && r.Utilisation > 0.5 })
}

// assumed says what the shortcuts of a probe take for granted.
func (p *Probe) assumed() caveat.List {
	var parts []string
	for _, s := range p.shortcuts {
		parts = append(parts, fmt.Sprintf(s.Says, judge.QuotedSystem(s.system)))
	}
	if parts == nil {
		return nil
	}
	return caveat.List{caveat.New(caveat.Shortcut, nil, strings.Join(parts, ", and "))}
}

// again withdraws the verdict of a probe whose scenario has changed.
func (p *Probe) again() { p.Status, p.Overloaded, p.stuck, p.outdated = Undecided, false, false, true }

// tooShort tells whether a probe has been awaited, and still lacks the longer runs.
func (c *Climb) tooShort(p *Probe) bool {
	return p.awaited && (p.outdated || p.Length < c.steady.thorough(p))
}

// tippingRuns without a collapse show that at most about 3% of all runs have one.
const tippingRuns = 96

// tooFew tells whether a probe may meet the goals only because none of its runs happened to
// collapse. Runs that hold are so alike that their interval leaves no room for that.
func (c *Climb) tooFew(p *Probe) bool {
	return c.metastable && p.Status == Met && p.Runs < tippingRuns && float64(p.Runs)*p.requests < requestsMax/2
}

// confirmed tells whether confirm has nothing left to do.
func (c *Climb) confirmed(p *Probe) bool {
	steady := c.steady == nil || p.awaited && !c.tooShort(p)
	yearDone := p.yearly || steady && (p.Status != Met || !c.overYears)
	return p.Err != nil || !c.tooFew(p) && yearDone
}

// confirm takes the next step from the verdict of short runs to that of the long run. These steps
// are costly, so only the ends of the bracket get them.
func (c *Climb) confirm(p *Probe) (err error) {
	before, overloaded := p.Status, p.Overloaded
	switch {
	case c.steady != nil && !p.awaited:
		err = c.await(p)
		p.wanted = max(p.wanted, c.steady.thorough(p))
		p.Status, p.Overloaded = before, overloaded // they stand until the budget buys longer runs
	case p.outdated:
		err = c.look(p)
	case c.tooShort(p):
		p.wanted = c.steady.thorough(p)
		return c.look(p)
	case c.tooFew(p):
		p.yearly = false // a look replaces its verdict
		return c.look(p)
	default:
		err = c.overYear(p)
	}
	c.misled = c.misled || p.Status != before && p.Status != Undecided
	return err
}

// await learns in one run how long the systems need to settle under the load. If the runs of the
// probe were measured before that, they are outdated.
func (c *Climb) await(p *Probe) error {
	p.awaited = true
	longest, measured := p.lengthFor(requestsMax), p.File.Variants[0].Window.From
	pilot := c.timed(p, c.steady.lead, longest)
	for pilot.Err != nil && longest > 4*p.Length { // a run has only so many steps of a curve, or episodes of a fault
		longest = seconds(longest.Seconds() / 4)
		pilot = c.timed(p, c.steady.lead, longest)
	}
	if pilot.Err != nil {
		return refusal{pilot.Err}
	}
	s := pilot.File.Variants[0]
	w := s.Build(sim.Options{Seed: c.options.Seed, Interrupted: c.options.Interrupted})
	defer w.Engine.Close()
	wait := judge.Wait{
		Changed: sim.Time(c.steady.lead), Step: p.Length / 8, Latest: s.Window.To, Events: uint64(max(1, c.options.Work/steadyFirst)),
		For: func(ahead judge.Prospect) judge.Pending { return p.awaits(s, ahead, w.Engine.Now()) },
	}
	for i := range s.Faults {
		if f := &s.Faults[i]; f.IsAlways(s.Window) {
			wait.InForce = append(wait.InForce, f)
		}
	}
	if err := w.Engine.Run(measured); err != nil {
		return refusing(err)
	}
	ahead, pending, err := judge.Settle(w, wait)
	c.done += int64(w.Engine.Processed())
	switch waited := w.Engine.Now().Sub(wait.Changed); {
	case err != nil:
		return refusing(err)
	case pending.Cause != judge.Settled:
		remedy := "A larger --budget may decide it."
		if waited >= longest {
			remedy = "To see the effect, use nines run with a larger measure.to."
		}
		p.doubt = fmt.Sprintf("A run of %s was too short to observe %s. %s", sim.FormatDuration(seconds(waited.Seconds())), pending, remedy)
	case w.Engine.Now() > measured:
		p.warmUp, p.wanted = seconds(waited.Seconds()), max(p.wanted, c.steady.thorough(p), min(ahead.Cycle, longest))
		p.again()
	}
	c.outlastBurst(p)
	return nil
}

// outlastBurst lengthens the warm-up as far as the budget allows. A quota that is used up keeps a
// burst of 100, which hides an excess of 1% for 10,000 requests.
func (c *Climb) outlastBurst(p *Probe) {
	if p.Status == Missed || !slices.ContainsFunc(p.shortcuts, func(s shortcut) bool { return s.Effect == judge.Harms }) {
		return
	}
	affordable := p.requests * float64(c.options.Work/4) / float64(max(1, p.work))
	if warmUp := p.lengthFor(min(10_000, affordable)); warmUp > max(p.warmUp, p.Length) {
		p.warmUp, p.wanted = warmUp, max(p.wanted, warmUp/2)
		p.again()
	}
}

// awaits returns a change that can still overturn the verdict of a probe. Timers matter only where
// they have something to react to. Caches, and kinds without an outlook, are left to the drift of the runs.
func (p *Probe) awaits(s *experiments.Scenario, ahead judge.Prospect, now sim.Time) judge.Pending {
	faulty := slices.ContainsFunc(s.Faults, func(f experiments.Fault) bool { return f.IsAlways(s.Window) })
	for i, system := range s.Systems {
		o, piles := ahead.Outlooks[i], p.piles == system.Name && p.busiest() < 0.95
		// With all its shortcuts, or without any, a system can only do worse later.
		if slow, ok := system.Options.(judge.Slow); ok && p.Status == Missed && !faulty &&
			(slow.Shortcuts() != nil || slices.ContainsFunc(p.shortcuts, func(s shortcut) bool { return s.system == system.Name })) {
			continue
		}
		provoked := faulty || piles || o.Metered || o.Short
		expiryMatters := piles && o.ExpiresTo < s.Window.To || faulty && p.Status == Met && o.InStep > 0
		switch {
		case o.Counting && o.InStep == 0:
			return judge.Pending{Cause: judge.Counting, System: system.Name}
		case o.Until > now && o.Until != sim.Never && provoked:
			return judge.Pending{Cause: judge.Reacting, System: system.Name, Until: o.Until}
		case o.ExpiresTo > now && expiryMatters:
			return judge.Pending{Cause: judge.Expiring, System: system.Name, Until: o.ExpiresTo}
		}
	}
	if pending := ahead.Pending(judge.Counting); s.System(pending.System) == nil { // a fault, or a policy of a caller
		return pending
	}
	return judge.Pending{}
}

// drainMax is how long a run may go on for the sake of work that waits.
const drainMax = time.Hour

// longerDrain returns the next time to try.
func longerDrain(s *experiments.Scenario) time.Duration {
	return min(drainMax, max(time.Minute, 4*s.Window.Drain))
}

// overload says why a probe is Overloaded.
func (p *Probe) overload() string {
	where := p.piles
	if len(p.Busy) > 0 {
		where = cmp.Or(where, p.Busy[0].System)
	}
	return "The backlog grows without bound in " + judge.QuotedSystem(where) + "."
}
