package trial

import (
	"slices"

	"nines/experiments/internal/failure/modes"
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
	Effort

	Stress *Stress // nil: it is a fair sample of its mode
}

// Effort is how closely a trial looks.
type Effort struct {
	Load    Load
	Fragile string // the system that can collapse, if that is why the load is real Throughout

	// Patience is how many events each wait may take, if that is more than Costs.Allowance. With
	// any, a trial also lets a backlog grow for as long as it can.
	Patience int64

	Sample int64 // events for the share that fails in a lasting state, if that is more than usual
}

// Load is how much of a trial has the real load. Each costs more than the one before.
type Load int8

// The loads.
const (
	Thin       Load = iota - 1 // only the lasting states; until the timers end, all counts as unknown
	Windows                    // also while requests fail or a system changes, and in windows between
	Transients                 // also until all timers have ended
	Throughout                 // also for as long as a fault lasts, unless all requests fail
	Always                     // even then, because an outage of an Erratic state ends by itself
)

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
	inDoubt := t.MayLose || t.Undone.Piled > 0 || slices.ContainsFunc(t.harms(), func(h *Harm) bool { return h.More+h.Less > 0 })
	if !t.Linear || !t.Covers(d.Length) || t.Weight != 1 || inDoubt || len(d.Incidents[0].Blows) > 1 || min(t.Steady, t.Steady+longer) <= 0 {
		return t, false
	}
	t.Draft, t.Rules = d.Aimed(t.Incidents[0].Blows[0].Turn), slices.Clone(t.Rules)
	for _, h := range t.harms() {
		more := h.Lasting * longer / t.Steady
		h.Seconds, h.Lasting = h.Seconds+more, h.Lasting+more
	}
	for i := range t.Rules {
		r := &t.Rules[i]
		r.All, r.Length = r.All+float64(r.Rate*longer), r.Length+longer
	}
	if t.Steady += longer; t.Backlog.Unfilled > 0 {
		t.Backlog.Unfilled = max(0, t.Backlog.Unfilled+longer)
	}
	return t, true
}
