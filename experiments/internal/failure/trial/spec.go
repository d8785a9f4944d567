package trial

import (
	"slices"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
)

// Trial is one simulation of a failure mode, and what it has shown.
type Trial struct {
	Spec
	Response
}

// Spec says what to simulate. Without incidents, that is the time without any fault.
type Spec struct {
	modes.Draft
	Hour        float64 // the time of the calendar at which the first incident begins
	Replication uint64
	FromLeader  bool         // the turn of its target is counted from the leader of its part
	Layout      modes.Layout // of the pods on shared nodes; nil: that of a random instant
	steady.Effort

	// With neither of these it is a sample: a fair draw of its mode's incidents.
	Stress *Stress
	Soak   *Soak
}

// Stress makes a trial the worst case of its mode. It has the peak load, and ends in the state in
// which most faults are in force. That lasts for the Length of the draft.
type Stress struct {
	modes.Placement
	Provoke bool // try to make the system collapse in that state
}

// Lengthened returns the trial as it would have gone with an incident of another length, if that
// would have changed only the time that was skipped.
func (t Trial) Lengthened(d modes.Draft) (_ Trial, ok bool) {
	longer := d.Length - t.Length
	inDoubt := t.MayLose || t.Undone.Piled > 0 || slices.ContainsFunc(t.Harms(), func(h ledger.Harm) bool { return h.More+h.Less > 0 })
	if !t.Linear || !t.Covers(d.Length) || t.Weight != 1 || inDoubt || len(d.Incidents[0].Blows) > 1 || min(t.Steady, t.Steady+longer) <= 0 {
		return t, false
	}
	t.Draft, t.Rules = d.Aimed(t.Incidents[0].Blows[0].Turn), slices.Clone(t.Rules)
	t.keep(t.Ledger.Stretched(longer/t.Steady, steady.Span(longer)))
	for i := range t.Rules {
		r := &t.Rules[i]
		r.All, r.Length = r.All+float64(r.Rate*longer), r.Length+longer
	}
	t.Steady += longer
	if t.Main.Phases != nil {
		t.Main.Steady, t.Main.Longest = t.Main.Steady+longer, steady.Span(t.Main.Longest.Seconds()+longer)
	}
	if t.Backlog.Unfilled > 0 {
		t.Backlog.Unfilled = max(0, t.Backlog.Unfilled+longer)
	}
	return t, true
}
