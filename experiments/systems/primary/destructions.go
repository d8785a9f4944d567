package primary

import (
	"slices"
	"time"

	"nines/experiments/measures"
	"nines/nodes"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
	"nines/workloads/history"
)

// This file tells apart the faults that share one period with missing data. The first one begins the
// period. A later one may destroy more data, or nothing.

// destruction is a deletion, or an erasure that helped to destroy the whole log while data was missing.
type destruction struct {
	at   sim.Time
	done sim.Time               // when the last copy went
	held map[protocol.Part]bool // what the store had until then; nil unless the run keeps histories
}

// noteLossOfLog records that no replica has the log any more. If data was missing already, the erasures
// that led to this have destroyed the rest. Until then an erasure is harmless: another replica has a copy.
func (s *store) noteLossOfLog() {
	if s.damage == nil {
		return
	}
	r, held := &s.repairs[len(s.repairs)-1], s.holdings(s.lastPrimary)
	var done sim.Time
	for _, id := range s.All {
		done = max(done, s.erasures.emptySince[id])
	}
	for _, id := range s.All {
		if at, isEmpty := s.erasures.emptySince[id]; isEmpty && at >= r.struck {
			s.destructions = append(s.destructions, destruction{at: at, done: done, held: held})
			r.slowCauses = append(r.slowCauses, erasure{at, id}.slowCauses(s.World.Episodes)...)
		}
	}
}

func (s *store) areAllReplicasEmpty() bool {
	hasData := func(id nodes.ID) bool { return !s.erasures.isEmpty(id) }
	return !slices.ContainsFunc(s.All, hasData)
}

// destroysMore tells whether a strike during a period with missing data has added to the damage. Erasing a
// backup has done so only if the data never came back.
func (a *account) destroysMore(r *repair, at measures.Strike) bool {
	isOfStrike := func(d destruction) bool { return d.at == at.From }
	preventedRestore := r.to == sim.Never && slices.Contains(a.backupErasures, at.From)
	return preventedRestore || slices.ContainsFunc(a.destructions, isOfStrike)
}

// ownWindow returns the data loss window of the writes that the store still had when a strike destroyed
// data, among those that the restore left out.
func (a *account) ownWindow(r *repair, fault string, at measures.Strike, leftOut history.History) (window time.Duration) {
	for _, d := range a.destructions {
		end, isOwn := r.windowEnd(d, fault, at)
		if !isOwn {
			continue
		}
		for i := range leftOut {
			if write := &leftOut[i]; holds(d.held, write) {
				window = max(window, end.Sub(write.Return))
			}
		}
	}
	return window
}

// windowEnd returns when the data loss window of a strike ends, if the strike has caused a destruction.
// A pause ends it at once, although a supervisor kills the process only later.
func (r *repair) windowEnd(d destruction, fault string, at measures.Strike) (end sim.Time, isOwn bool) {
	for _, c := range r.slowCauses {
		if c.erased != d.at || !c.is(fault, at) {
			continue
		}
		if killsLater(c.Episode) {
			return d.done, true
		}
		return at.From, true
	}
	return d.done, d.at == at.From
}
