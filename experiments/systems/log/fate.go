package log

import (
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/log"
	"nines/sim"
)

var (
	_ fates.Deferring = (*options)(nil)
	_ fates.Holder    = (*system)(nil)
)

// Defers tells that each operation leaves a record.
func (o *options) Defers(*ask.Verb) bool { return true }

// Jobs returns how many records the producers were given.
func (s *system) Jobs() int { return len(s.log.Ledger.Entries) }

// Job returns the identity of a record.
func (s *system) Job(number int) ask.ID { return ask.ID(s.log.Ledger.Entries[number].Value) }

// Fate tells whether all groups have handled a record. A log without a group is the end of its way.
func (s *system) Fate(number int) fates.Result {
	e := s.log.Ledger.Entries[number]
	if len(e.Fates) == 0 && e.Copies == 0 {
		return fates.Result{Fate: fates.Lost, At: e.Removed}
	}
	r := fates.Result{Fate: fates.Done, At: e.Appended, Stored: len(e.Fates) == 0}
	for i := range e.Fates {
		r = r.And(s.fateInGroup(e, &e.Fates[i]))
	}
	return r
}

func (s *system) fateInGroup(e *protocol.Entry, f *protocol.Fate) fates.Result {
	switch expires := max(e.Committed, e.Appended.Add(s.log.Retention)); {
	case f.Handled != sim.Never:
		return fates.Result{Fate: fates.Done, At: f.Handled}
	case f.Open > 0:
	case f.Left != sim.Never || !s.log.Ledger.Waits(e):
		return fates.Result{Fate: fates.Lost, At: min(f.Left, e.Removed)}
	case expires < s.world.Engine.Now(): // there may be no consumer to notice that
		return fates.Result{Fate: fates.Lost, At: expires}
	}
	return fates.Waits()
}
