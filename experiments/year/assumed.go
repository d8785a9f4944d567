package year

import (
	"slices"

	"nines/experiments/internal/failure/modes"
)

// AssumedFactor returns by how much all assumed rates must be multiplied for the bad minutes to
// equal the budget; 0 if there is no such factor. It can exist where no single risk has a Flip.
func (s *Study) AssumedFactor() float64 { return s.assumedFlip().At }

// AssumedMargin is to AssumedFactor what Flip.Margin is to Flip.At.
func (s *Study) AssumedMargin() float64 { return s.assumedFlip().Margin }

func (s *Study) assumedFlip() Flip {
	assumed := slices.DeleteFunc(slices.Clone(s.stage.Risks), func(r *modes.Risk) bool { return !r.Assumed })
	if len(assumed) == 0 || s.Goal == 0 || !s.canPass() {
		return Flip{}
	}
	return newFlip("", "", 1, s.judged().RateFactor(allowed(s.Goal), assumed...), 1)
}
