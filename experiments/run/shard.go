package run

import (
	"errors"
	"fmt"

	"nines/experiments"
)

// Shard is one of several parts of a plan, which different machines can make. The zero
// value is the whole plan, not sharded.
type Shard struct {
	Index int64 `json:"index"` // from 1 to Count
	Count int64 `json:"count"`
}

// String prints "2/7".
func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, s.Count) }

// Check returns an error if a plan has no such shard.
func (s Shard) Check(p Plan) error {
	switch {
	case s.Index < 1 || s.Index > s.Count:
		return fmt.Errorf("there is no shard %v: shards are numbered from 1 to the number of shards", s)
	case p.Precision.Wanted():
		return errors.New("a study with a precision cannot be split into shards: whether more runs are needed depends on all earlier runs, and a shard has only its own")
	}
	return nil
}

// Has tells whether a run of a plan belongs to the shard. Stored shards depend on the rule.
//
// The runs are dealt out in order, so shards differ by at most one run, in all and at each
// point. Whenever a point and a round of dealing end together, one shard is skipped.
// Otherwise, with few replications, a shard could get the dearest value of an axis every time.
func (s Shard) Has(p Plan, point int, replication int64) bool {
	if s.Count == 0 {
		return true
	}
	divisor, rest := s.Count, p.Replications
	for rest != 0 {
		divisor, rest = rest, divisor%rest
	}
	skipped := int64(point) / (s.Count / divisor)
	return (int64(point)*p.Replications+replication+skipped)%s.Count == s.Index-1
}

// Runs returns how many runs of a plan belong to the shard.
func (s Shard) Runs(p Plan) int64 {
	all := int64(len(p.Points)) * p.Replications
	if s.Count == 0 {
		return all
	}
	runs := all / s.Count
	for n := runs * s.Count; n < all; n++ { // the last round of dealing
		if s.Has(p, int(n/p.Replications), n%p.Replications) {
			return runs + 1
		}
	}
	return runs
}

// ExecuteShard makes the runs of one shard and gives each to Options.Finished. It sums up
// nothing: Execute does that when it gets the runs of all shards as Options.Kept.
func ExecuteShard(f *experiments.File, o Options, s Shard) error {
	x := newExecution(f, o)
	if err := s.Check(x.Plan); err != nil {
		return err
	}
	x.shard, x.rows, x.first = s, nil, nil
	return x.round(x.Plan.Replications)
}
