package year

import (
	"slices"

	"nines/experiments/internal/failure/modes"
	"nines/experiments/stats"
)

// AssumedFactor returns by how much all assumed rates must be multiplied for the bad minutes to
// equal the budget; 0 if there is no such factor. It can exist where no single risk has a Flip.
func (s *Study) AssumedFactor() float64 {
	assumed := slices.DeleteFunc(slices.Clone(s.stage.Risks), func(r *modes.Risk) bool { return !r.Assumed })
	if len(assumed) == 0 || s.Goal == 0 || !s.canPass() {
		return 0
	}
	return stats.Round(s.judged().CommonFactor(assumed, allowed(s.Goal)))
}
