package log

import (
	"slices"

	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/param"
)

var _ judge.Retaining = (*options)(nil)

// Retention returns the age beyond which consumers get no record.
func (o *options) Retention() judge.Retention {
	skips := slices.ContainsFunc(o.groups, func(g param.Named[group]) bool { return g.Options.Latest })
	return judge.Retention{Age: o.log.Retention, Forfeit: skips}
}
