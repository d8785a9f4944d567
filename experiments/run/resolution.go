package run

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/stats"
)

// Holds tells whether the observation of a point's first run is held for Variant.First. That of a
// long run which keeps its operations would take the memory of the next one.
func (p Plan) Holds(point int) bool {
	s := p.Points[point].Scenario
	return point < observedMax && (len(p.Points) == 1 && p.Most() == 1 || !s.Long() || s.Gathers())
}

// addResolutionError notes that the runs know a percentile only within the resolution. Runs that agree may
// differ by less than that, and so the interval is wider by it.
func (m *Metric) addResolutionError(s *experiments.Scenario) {
	if m.Runs == 0 || !s.Approximate(m.Expression) {
		return
	}
	m.Resolution = experiments.Resolution
	if m.Exact && m.Runs > 1 {
		m.Exact, m.Interval.Low, m.Interval.High = false, m.Interval.Value, m.Interval.Value
	}
	m.Interval.Low, m.Interval.High = m.resolutionBounds(m.Interval.Low, m.Interval.High)
	m.Interval = m.Interval.With(m.Interval.How().Noted(fmt.Sprintf("gathered as the runs went, to within %g%%", 100*experiments.Resolution)))
}

// resolutionBounds returns what values between two may really be.
func (m *Metric) resolutionBounds(low, high float64) (float64, float64) {
	if m.Resolution == 0 {
		return low, high
	}
	return stats.Round(low * (1 - m.Resolution)), stats.Round(high * (1 + m.Resolution))
}
