package log

import (
	"slices"
	"time"

	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/param"
)

var _ contract.Retaining = (*options)(nil)

// Retention returns the age beyond which consumers get no record.
func (o *options) Retention() contract.Retention {
	skips := slices.ContainsFunc(o.groups, func(g param.Named[group]) bool { return g.Options.Latest })
	return contract.Retention{Age: o.log.Retention, Forfeit: skips}
}

var _ contract.Prefetching = (*system)(nil)

// CriticalBacklog implements contract.Prefetching. A group has at most one working consumer for each partition.
func (s *system) CriticalBacklog(takes time.Duration) (records int64) {
	for _, g := range s.log.Groups {
		if takes > g.PollInterval/time.Duration(g.PollRecords) {
			records = max(records, g.PollRecords*int64(len(s.log.Ledger.Books)))
		}
	}
	return records
}
