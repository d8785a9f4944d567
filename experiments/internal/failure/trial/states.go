package trial

import (
	"slices"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/platform/grouping"
)

// An incident of several faults goes through several lasting states: two machines are down, and then one. A soak
// holds the one that could hide most, and speaks for no other.

// MainState is the lasting state of a run in which most requests were taken to succeed without being simulated.
// Phases with equally many faults count as one state, as those of a rolling restart.
type MainState struct {
	Phases []int   // as in the ledger; nil: there is no such state
	Steady float64 // seconds that were skipped in these, as in the Course

	// The longest of the phases: the place of the change with which it began, and how much of it was skipped.
	Change  int
	Longest time.Duration
}

// skippedPhase is what was skipped of one.
type skippedPhase struct {
	phase, change, faults int
	length                time.Duration
	steady, good          float64 // seconds, by the load: all, and those of the requests that succeed
}

// noteSkipped notes some time of the present phase in which a share of the requests fails.
func (w *watch) noteSkipped(length time.Duration, share float64) {
	// No soak could bring about what an operator has done.
	if len(w.inForce) == 0 || w.acts > 0 || share >= steady.NearlyAll {
		return
	}
	if n := len(w.skips); n == 0 || w.skips[n-1].phase != w.changes {
		w.skips = append(w.skips, skippedPhase{phase: w.changes, change: w.change, faults: len(w.inForce)})
	}
	p := &w.skips[len(w.skips)-1]
	p.length, p.steady, p.good = p.length+length, p.steady+w.worth(length), p.good+float64((1-share)*w.worth(length))
}

func mainStateOf(skips []skippedPhase) (main MainState) {
	var most float64
	for _, phases := range grouping.By(skips, func(p skippedPhase) int { return p.faults }) {
		var state MainState
		var good float64
		for _, p := range phases {
			state.Phases, state.Steady, good = append(state.Phases, p.phase), state.Steady+p.steady, good+p.good
			if p.length > state.Longest {
				state.Change, state.Longest = p.change, p.length
			}
		}
		if good > most {
			main, most = state, good
		}
	}
	return main
}

// MainCharges returns those of the time that was skipped in the main state. In a meeting they are those of all
// faults together, without what the other runs subtract.
func (t *Trial) MainCharges() ledger.Ledger {
	return slices.DeleteFunc(slices.Clone(t.Ledger), func(c ledger.Charge) bool {
		isSubtracted := len(t.Incidents) > 1 && c.Run != ledger.AllFaults
		return c.Basis != ledger.Skipped || isSubtracted || !slices.Contains(t.Main.Phases, c.Phase)
	})
}
