package log

import (
	"time"

	"nines/experiments/internal/judge"
)

var _ judge.Retaining = (*options)(nil)

// Retention returns the age beyond which consumers get no record.
func (o *options) Retention() time.Duration { return o.log.Retention }
