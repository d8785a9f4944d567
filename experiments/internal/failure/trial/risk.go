package trial

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
)

// Refusal is an error that says why a scenario has no number for a year.
type Refusal string

func (r Refusal) Error() string { return string(r) }

func refuse(format string, args ...any) error { return Refusal(fmt.Sprintf(format, args...)) }

// findRisks sorts the faults into risks, lasting conditions and those that are left out.
func (s *Stage) findRisks() error {
	const yearsMax = 10 // of a mean repair, so that long draws still fit into the 292 years of a run
	if err := faultrate.CheckReplays(s.Scenario); err != nil {
		return Refusal(err.Error())
	}
	for _, p := range s.Scenario.Systems {
		if r, ok := p.Options.(experiments.Restless); ok && r.Restless() != "" {
			return refuse("no time can be skipped in system %q, because %s. Simulate the whole year: use nines run, with measure: {to: 1y} and a reduced load or none", p.Name, r.Restless())
		}
	}
	if !slices.ContainsFunc(s.Scenario.Faults, faultrate.Has) {
		if i := slices.IndexFunc(s.Scenario.Faults, func(f experiments.Fault) bool { return f.Off() && (f.Life != nil || f.Every != nil) }); i >= 0 {
			return refuse("the fault %q is switched off, and no other has a rate, so yearly downtime cannot be estimated", s.Scenario.Faults[i].Name)
		}
		return refuse("no fault has a rate, so yearly downtime cannot be estimated. Add --assume-rates for typical failure rates. " +
			"Or give a fault the keys life (MTTF) and repair (MTTR), or every (period) and for (duration): {crash: each(db), life: exponential(90d), repair: exponential(1h)}")
	}
	w := s.staged.Build(sim.Options{})
	defer w.Engine.Close()
	s.findOperator(w)
	for i := range s.Scenario.Faults {
		f := &s.Scenario.Faults[i]
		length, ends := f.Length()
		counts := s.counts(f)
		repaired, detailed := f.Harm.(experiments.Repaired)
		switch {
		case f.Off() || faultrate.SparesAll(*f):
		case !counts && f.IsAlways(s.Scenario.Window) && f.Kind.Gradual && f.Kind.Downs:
			return refuse("the fault %q never ends, and its impact comes too late for a trial to observe. You can approximate it by another model, "+
				"which keeps the restarts but not the gradual harm before them: {kill: each(web), life: exponential(1d), repair: 5s}", f.Name)
		case !counts && f.IsAlways(s.Scenario.Window):
			if judge.HarmOutlook(f, 0).Counting {
				s.remark(caveat.About(caveat.FaultRestarts, f.Name))
			}
			s.staged.Faults = append(s.staged.Faults, *f)
		case !counts && f.Until != 0:
			s.remark(caveat.About(caveat.FaultThatEnds, f.Name))
		case !counts:
			s.remark(caveat.About(caveat.FaultWithoutRate, f.Name))
		case !ends && !f.Kind.Instant || math.IsInf(length, 1):
			return refuse("the fault %q never ends, or its mean duration is infinite; a yearly estimate needs a repair time, such as repair: exponential(1h)", f.Name)
		case length/1e9 > yearsMax*seconds:
			return refuse("the fault %q lasts for more than 10 years, which is too long for a trial", f.Name)
		case detailed && (repaired.Repair().AtOnce() > 0 || repaired.Repair().Delivery != nil):
			return refuse("the repairs of fault %q wait for each other or for spares, which nines year cannot model; nines run computes P(loss) for it", f.Name)
		case f.Repairers > 0:
			return refuse("the repairs of fault %q wait for each other, which nines year cannot model. Simulate the whole year: use nines run, with measure: {to: 1y} and a reduced load", f.Name)
		case f.Target.Rolling && f.Stagger == 0:
			return refuse("the fault %q rolls over its machines only once; for a weekly release write every: 7d, stagger: 1m", f.Name)
		case f.Follows == "":
			s.Risks = append(s.Risks, newRisk(f, w))
		}
	}
	for i := range s.surges {
		s.Risks = append(s.Risks, newRisk(&s.surges[i], w))
	}
	s.remarkOnSpared(w)
	s.remarkOnRestartPolicies(w)
	s.remark(rates.Caveats(rates.Assumed(s.Scenario))...)
	return cmp.Or(s.checkSupervisors(w), s.checkRisks())
}

// counts tells whether a fault is a risk, or follows one.
func (s *Stage) counts(f *experiments.Fault) bool {
	return faultrate.Has(*f) || f.Follows != "" && !f.Off() && faultrate.Has(*s.Scenario.Fault(f.Follows))
}

// remarkOnSpared names the systems that no fault with a rate may target, because a reader takes the answer
// for that of the whole design. Of the other systems, it names a lone load balancer that never crashes.
func (s *Stage) remarkOnSpared(w *experiments.World) {
	var spared []string
	loneBalancers := rates.Missing(s.Scenario).LoneBalancers
	for _, p := range s.Scenario.Systems {
		if !slices.ContainsFunc(s.Scenario.Faults, func(f experiments.Fault) bool {
			return s.counts(&f) && !modes.IsRescue(&f) && rates.MayAim(w, f, p.Name)
		}) {
			spared = append(spared, p.Name)
		} else if balancer := p.Name + "." + judge.BalancerRole; slices.Contains(loneBalancers, balancer) {
			spared = append(spared, balancer)
		}
	}
	if spared != nil {
		s.remark(caveat.New(caveat.NoFailureRate, spared))
	}
}

// isPlace tells whether a selector names a site or a zone.
func (s *Stage) isPlace(one experiments.Selector) bool { return rates.IsPlace(s.Scenario, one.Name) }

// checkRisks refuses rates that a calendar cannot hold, and says what is only roughly known.
func (s *Stage) checkRisks() error {
	const (
		overlapMax      = 100  // strikes of one schedule
		strikeChanceMin = 1e-3 // of a shock whose harmless occurrences must all be drawn
	)
	for _, r := range s.Risks {
		if length, _ := r.Length(); r.Every != nil && length > overlapMax*r.Every.Mean() {
			return refuse("the fault %q occurs more than %d times before its first occurrence is over; make it shorter or rarer", r.Name, overlapMax)
		}
		if r.Target.EachMachine() && s.isOfPlaces(r.Target.Groups[r.Target.Side]) {
			s.remark(caveat.About(caveat.IndependentFailures, r.Name))
		}
		if r.LongTail {
			s.remark(caveat.About(caveat.LongRepairs, r.Name))
		}
		if _, disks := r.Harm.(experiments.Repaired); disks {
			s.remark(caveat.About(caveat.RareLosses, r.Name))
		}
		if r.Kind.Instant {
			s.remark(caveat.About(caveat.LatentDamage, r.Name))
		}
		if !(r.PerYear > 0 && r.PerYear < math.Inf(1)) {
			return refuse("the fault %q has no rate: it targets no machine, or the mean time between its occurrences is zero or infinite", r.Name)
		}
		if r.StrikeChance() < strikeChanceMin && !r.IsPoisson() {
			return refuse("fewer than one in 1,000 occurrences of the fault %q strike anything; schedule it with every: exponential(...)", r.Name)
		}
	}
	return nil
}

// isOfPlaces tells whether a selector names several sites or zones, and nothing else.
func (s *Stage) isOfPlaces(selector experiments.Selector) bool {
	return selector.Any != nil && !slices.ContainsFunc(selector.Any, func(one experiments.Selector) bool { return !s.isPlace(one) })
}

func newRisk(f *experiments.Fault, w *experiments.World) *modes.Risk {
	r := modes.NewRisk(f, w.Turns(f))
	for _, p := range w.Scenario.Systems {
		if f.Kind.Instant || f.Kind.Traits.Disk == faultkind.DiskErased {
			r.Restore = max(r.Restore, traits.Of(p.Options).RestoreTime.Seconds())
		}
	}
	return r
}

func (s *Stage) remark(some ...caveat.Caveat) { s.Caveats = s.Caveats.With(some...) }

// restores tells whether a system gets data back that some risk destroys.
func (s *Stage) restores() bool {
	return slices.ContainsFunc(s.Risks, func(r *modes.Risk) bool { return r.Restore > 0 })
}
