package hdfs

import (
	"strings"

	"nines/experiments/internal/scenarios/traits"
)

// Traits implements traits.Described.
func (o *options) Traits() traits.Traits {
	return traits.Traits{
		Promises:        []string{traits.NoLoss, "lost-writes(%s) = 0"},
		ReliesOn:        strings.Fields(o.coordinator),
		IgnoresPatience: true,
		Computed:        o.computes(),
	}
}
