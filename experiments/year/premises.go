package year

import (
	"slices"

	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/stats"
)

// premises returns what a result takes for granted if it meets the goal: that replicas fail independently,
// and that zones never fail.
func (s *Study) premises(r *Result) (all caveat.List) {
	if !r.Met || r.Goal == 0 {
		return nil
	}
	if s.leftOut == nil {
		s.leftOut = new(rates.PremisesOf(s.stage.Scenario, s.stage.CountedLoads()))
	}
	r = r.Judged()
	var systems []string
	var repair float64
	degree := caveat.Wholly
	for _, one := range s.leftOut.Replicated {
		if slices.ContainsFunc(one.Shared, r.stopsRequests) { // it takes more than the system can spare
			continue
		}
		systems, repair = append(systems, one.System), max(repair, one.Repair)
		if one.Shared != nil {
			degree = caveat.ExceptFew
		}
	}
	if systems != nil {
		all = append(all, caveat.OnReplicas(systems, degree, r.breakEven(repair)))
	}
	if zones := s.leftOut.Zones; len(zones) > 0 {
		all = append(all, caveat.OnZones(zones, r.breakEven(rates.Zone.RepairTime().Seconds())))
	}
	return all
}

// stopsRequests tells whether most requests fail while some occurrences of a fault last.
// Those that meet another by chance do not count.
func (r *Result) stopsRequests(fault string) bool {
	const most = 0.5
	return slices.ContainsFunc(r.Modes, func(m Mode) bool {
		isOfFault := m.Cause.Fault == fault || m.Cause.With == fault
		return isOfFault && !m.Meeting && m.Tried && m.BadMinutes.Value > most*m.PerYear*m.Seconds/60
	})
}

// breakEven returns the outages of some length that would use up what the estimate leaves of the error
// budget. They add nothing where they meet the downtime that there is.
func (r *Result) breakEven(seconds float64) caveat.Outage {
	share := (r.Budget - r.BadMinutes.Value) / (Minutes - r.BadMinutes.Value)
	return caveat.Outage{Seconds: stats.Round(seconds), PerYear: stats.Round(share * Minutes * 60 / seconds)}
}
