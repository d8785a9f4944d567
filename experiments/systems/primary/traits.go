package primary

import (
	"strings"

	"nines/experiments/internal/scenarios/traits"
)

// Traits implements traits.Described.
func (o *options) Traits() traits.Traits {
	return traits.Traits{
		Promises:         []string{traits.NoLoss, "invariants(%s)"},
		RestoreTime:      o.restoreTime(),
		ReliesOn:         strings.Fields(o.elect),
		IgnoresPatience:  o.ignoresPatience(),
		BindsConnections: o.bindsConnections(),
	}
}
