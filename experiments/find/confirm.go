package find

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
)

// This file rechecks the verdicts that a Climb, the search for the highest value that meets the goals,
// has drawn from short runs. A probe is one value of the searched setting, such as a request rate. A
// look is one batch of runs of a probe. The bracket is the pair of probes just below and just above
// the limit. Climb.steady is nil if the scenario runs as written, instead of under a constant load.
//
// Work is counted in simulated events, and steadyFirst is the number of runs in a first look. A
// refusal is an error that ends one probe, but not the search. A shortcut's effect is Harms if it can
// only make results worse, and Helps if it can only improve them.

// shortcut is a traits.Shortcut applied to one system: a change to the scenario that starts a run in
// a state which would otherwise take very long to reach, such as an exhausted quota.
type shortcut struct {
	traits.Shortcut
	system string
	change document.Entry
}

// addShortcuts applies to p all shortcuts that have the given effect, and reports whether it added
// any. It never overrides the setting that is being searched.
func (c *Climb) addShortcuts(p *Probe, effect traits.Effect) (taken bool) {
	if p.hasShortcut(effect) {
		return false
	}
	for _, system := range p.File.Variants[0].Systems {
		cannotHelp := effect == traits.Helps && p.bottleneckElsewhere(system.Name)
		if cannotHelp {
			continue
		}
		for _, s := range traits.Of(system.Options).Shortcuts {
			path := "systems." + system.Name + "." + s.Key
			if s.Effect != effect || path == c.limit.Path {
				continue
			}
			if change, err := document.ParseFlag("--most", path+"="+s.Value); err == nil {
				p.shortcuts, taken = append(p.shortcuts, shortcut{s, system.Name, change}), true
			}
		}
	}
	return taken
}

func (p *Probe) hasShortcut(effect traits.Effect) bool {
	return slices.ContainsFunc(p.shortcuts, func(s shortcut) bool { return s.Effect == effect })
}

// hasQuota reports whether some system performs worse after a time that runs may never reach, as
// when a daily quota runs out.
func hasQuota(s *experiments.Scenario) bool {
	for _, system := range s.Systems {
		if slices.ContainsFunc(traits.Of(system.Options).Shortcuts, func(s traits.Shortcut) bool { return s.Effect == traits.Harms }) {
			return true
		}
	}
	return false
}

// bottleneckElsewhere reports whether system has spare capacity while another one is nearly
// saturated, so that scaling system up cannot help. Busy threads prove nothing, because they may be
// waiting for a call to this very system.
func (p *Probe) bottleneckElsewhere(system string) bool {
	const nearlySaturated, lightlyUsed = 0.9, 0.5                                           // utilisations; heuristic
	hasBottleneck := p.topUtilisation() > nearlySaturated && p.allBusy[0].Kind != "threads" // the busiest resource comes first
	isBusy := slices.ContainsFunc(p.allBusy, func(r Resource) bool { return r.System == system && r.Utilisation > lightlyUsed })
	return hasBottleneck && !isBusy
}

// shortcutCaveat returns a caveat that lists the shortcuts of p, or nil if it has none.
func (p *Probe) shortcutCaveat() caveat.List {
	var parts []string
	for _, s := range p.shortcuts {
		parts = append(parts, fmt.Sprintf(s.Says, s.system))
	}
	if parts == nil {
		return nil
	}
	return caveat.List{caveat.New(caveat.Shortcut, nil, strings.Join(parts, ", and "))}
}

// invalidate withdraws the verdict of p after its run settings have changed. The next look discards
// its samples.
func (p *Probe) invalidate() {
	p.Status = Undecided
	p.Overloaded, p.undecidable = false, false
	p.samplesOutdated = true
}

// needsLongerRuns reports whether the warm-up of p is known, but p has not yet had full-length runs
// with that warm-up.
func (c *Climb) needsLongerRuns(p *Probe) bool {
	if !p.warmUpKnown {
		return false
	}
	return p.samplesOutdated || p.Length < c.steady.fullLength(p)
}

// collapseFreeRuns is how many runs must pass once an overload collapse has been seen at any value. By
// the rule of three, 96 runs without a collapse bound its probability at about 3%.
const collapseFreeRuns = 96

// needsMoreRuns reports whether p may have met the goals only because none of its few runs happened
// to collapse. Healthy runs are so alike that their confidence interval does not reflect this risk.
func (c *Climb) needsMoreRuns(p *Probe) bool {
	mayBeLucky := c.metastable && p.Status == Met
	smallSample := p.Runs < collapseFreeRuns && float64(p.Runs)*p.requests < requestsMax/2 // p.requests and its cap are per run
	return mayBeLucky && smallSample
}

// confirmed reports whether confirm has nothing left to do for p.
func (c *Climb) confirmed(p *Probe) bool {
	switch {
	case p.Err != nil:
		return true
	case c.needsMoreRuns(p):
		return false
	case p.yearChecked: // the last step
		return true
	}
	hadFullRuns := c.steady == nil || p.warmUpKnown && !c.needsLongerRuns(p)
	needsYear := p.Status == Met && c.overYears // the goals must also hold over a year with the rare faults
	return hadFullRuns && !needsYear
}

// confirm takes one step toward confirming a verdict that came from short runs. In order, the steps
// are: measure the warm-up, make full-length runs, make more runs if a collapse is possible, and
// simulate a year with the rare faults. They are expensive, so only the two ends of the bracket get
// them.
func (c *Climb) confirm(p *Probe) (err error) {
	before, overloaded := p.Status, p.Overloaded
	switch {
	case c.steady != nil && !p.warmUpKnown:
		err = c.measureWarmUp(p)
		p.wantedLength = max(p.wantedLength, c.steady.fullLength(p))
		p.Status, p.Overloaded = before, overloaded // keep the verdict, in case longer runs are unaffordable
	case p.samplesOutdated:
		err = c.look(p)
	case c.needsLongerRuns(p):
		p.wantedLength = c.steady.fullLength(p)
		return c.look(p)
	case c.needsMoreRuns(p):
		p.yearChecked = false // the look overwrites the year's verdict
		return c.look(p)
	default:
		err = c.overYear(p)
	}
	if p.Status != before && p.Status != Undecided {
		c.overturned = true
	}
	return err
}

// measureWarmUp makes one pilot run to learn how long the systems need to reach a steady state at
// the load of p. If the earlier runs began measuring before that time, it invalidates p. If the
// pilot run never gets there, it sets p.whyUnconfirmed.
func (c *Climb) measureWarmUp(p *Probe) error {
	const (
		shrink      = 4 // factor by which a pilot run that is too long is shortened; heuristic
		pollsPerRun = 8 // most checks for a steady state per run length; heuristic
	)
	p.warmUpKnown = true
	longest, measuredFrom := p.lengthForRequests(requestsMax), p.File.Variants[0].Window.From
	pilot := c.steadyCandidate(p, c.steady.loadStart, longest)
	// The decoder rejects a run with too many steps of a load curve or occurrences of a fault.
	for pilot.Err != nil && longest > shrink*p.Length {
		longest = roundedSeconds(longest.Seconds() / shrink)
		pilot = c.steadyCandidate(p, c.steady.loadStart, longest)
	}
	if pilot.Err != nil {
		return refusal{pilot.Err}
	}
	s := pilot.File.Variants[0]
	w := s.Build(sim.Options{Seed: c.options.Seed, Interrupted: c.options.Interrupted})
	defer w.Engine.Close()
	wait := judge.Wait{
		Changed: sim.Time(c.steady.loadStart),
		Step:    p.Length / pollsPerRun,
		Latest:  s.Window.To,
		Events:  uint64(max(1, c.options.Work/steadyFirst)),
		For:     func(ahead judge.Prospect) judge.Pending { return p.pendingChange(s, ahead, w.Engine) },
	}
	for i := range s.Faults {
		if f := &s.Faults[i]; f.IsAlways(s.Window) { // active for the whole run
			wait.InForce = append(wait.InForce, f)
		}
	}
	if err := w.Engine.Run(measuredFrom); err != nil {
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
		p.whyUnconfirmed = fmt.Sprintf("A run of %s was too short to observe %s. %s", sim.FormatDuration(roundedSeconds(waited.Seconds())), pending, remedy)
	case w.Engine.Now() > measuredFrom:
		p.warmUp = roundedSeconds(waited.Seconds())
		p.wantedLength = max(p.wantedLength, c.steady.fullLength(p), min(ahead.Cycle, longest)) // Cycle: the period of any repeating behaviour
		p.invalidate()
	}
	c.outlastBurst(p)
	return nil
}

// outlastBurst lengthens the warm-up of a probe whose quota starts exhausted, using at most about a
// quarter of the simulation limit. The shortcut leaves the rate limiter a small burst allowance,
// which must drain before a slight excess of load shows.
func (c *Climb) outlastBurst(p *Probe) {
	const requestsToDrain = 10_000 // a burst of 100 hides an excess of 1% for this many requests
	if p.Status == Missed || !p.hasShortcut(traits.Harms) {
		return
	}
	affordable := p.requests * float64(c.options.Work/quotaDivisor) / float64(max(1, p.work))
	if warmUp := p.lengthForRequests(min(requestsToDrain, affordable)); warmUp > max(p.warmUp, p.Length) {
		p.warmUp = warmUp
		p.wantedLength = max(p.wantedLength, warmUp/2)
		p.invalidate()
	}
}

// pendingChange returns a future change in the pilot run that could still overturn the verdict of
// p, or the zero value if there is none. The warm-up waits only for systems that adapt. Caches and
// kinds without an Outlook are left to checkRunLength, which detects them as drift. Timers and expiries
// are judged here, because whether they matter depends on the verdict and on the backlog behind it.
//
// An Outlook is a system's own forecast. Its timers run until Until, and state that masks a fault, such
// as cached values, expires by ExpiresTo. Metered: it reacts to the request rate. Short: some of its
// processes do not serve. InStep: how long the timers that the first requests started, such as TTLs,
// stay synchronised.
func (p *Probe) pendingChange(s *experiments.Scenario, ahead judge.Prospect, e *sim.Engine) judge.Pending {
	const explainsBacklog = 0.95 // at this utilisation a backlog is plain overload; heuristic
	faulty := slices.ContainsFunc(s.Faults, func(f experiments.Fault) bool { return f.IsAlways(s.Window) })
	missedWithoutFault := p.Status == Missed && !faulty
	metDespiteFault := p.Status == Met && faulty
	var warmUp judge.WarmUp
	var timed judge.Pending // the first timer or expiry that matters
	for i, system := range s.Systems {
		if missedWithoutFault && p.coveredByShortcuts(system) {
			warmUp.Presettled = append(warmUp.Presettled, system.Name)
			continue
		}
		o := ahead.Outlooks[i]
		unexplainedBacklog := p.backlogIn == system.Name && p.topUtilisation() < explainsBacklog
		underPressure := faulty || unexplainedBacklog || o.Metered || o.Short
		timersRun := o.Until > e.Now() && o.Until != sim.Never
		backlogMayExpire := unexplainedBacklog && o.ExpiresTo < s.Window.To
		faultMayBeMasked := metDespiteFault && o.InStep > 0
		expiryMatters := backlogMayExpire || faultMayBeMasked
		switch {
		case timersRun && underPressure:
			timed = cmp.Or(timed, judge.Pending{Cause: judge.Reacting, System: system.Name, Until: o.Until})
		case o.ExpiresTo > e.Now() && expiryMatters:
			timed = cmp.Or(timed, judge.Pending{Cause: judge.Expiring, System: system.Name, Until: o.ExpiresTo})
		}
	}
	return cmp.Or(warmUp.Await(ahead, e.Processed()), timed)
}

// coveredByShortcuts reports whether the slow changes of a system are handled by shortcuts. A probe
// that missed has already had those that could help, so waiting longer cannot save it.
func (p *Probe) coveredByShortcuts(system experiments.Placed) bool {
	return traits.Of(system.Options).Shortcuts != nil || slices.ContainsFunc(p.shortcuts, func(s shortcut) bool { return s.system == system.Name })
}

// drainMax is the longest that a run may continue after its measured window to let asynchronous
// work finish. The value is a heuristic.
const drainMax = time.Hour

// longerDrain returns the next drain time to try. It grows geometrically, so drainMax is reached
// within four attempts.
func longerDrain(s *experiments.Scenario) time.Duration {
	const growth = 4
	return min(drainMax, max(time.Minute, growth*s.Window.Drain))
}

// whyOverloaded returns the sentence that explains why p is Overloaded.
func (p *Probe) whyOverloaded() string {
	where := p.backlogIn
	if len(p.allBusy) > 0 {
		where = cmp.Or(where, p.allBusy[0].System)
	}
	return "The backlog grows without bound in " + judge.QuotedSystem(where) + "."
}
