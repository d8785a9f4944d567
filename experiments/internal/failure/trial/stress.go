package trial

import (
	"slices"

	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
)

// stress brings about the worst state of a trial's incidents, measures it, and may provoke it.
func (s *Stage) stress(t *Trial) (err error) {
	w, spec := s.newWatch(t.Replication, t.Effort, s.trialMax()), t.Spec
	spec.Hour, w.stress, w.lasts = atPeak, t.Stress, steady.Span(t.Length)
	w.begin(&spec)
	changes := t.changes()
	w.aim(t, changes)
	onsets := deepest(changes)
	for i, c := range onsets {
		w.make(c, true, new(func()))
		p := phase{watch: w, left: w.lasts}
		if i+1 < len(onsets) {
			p.left, p.cancels = onsets[i+1].at-c.at, true
		}
		w.out.Steady, w.ledger, w.gaps = 0, nil, nil
		w.pace(1)
		p.pass()
	}
	w.stop = w.known()
	if t.Stress.Provoke {
		w.provokeLasting()
	}
	t.Response, err = w.close()
	if err == nil && onsets == nil && t.Provocation.Outcome == Collapses && s.queues {
		err = s.tryBursts(t)
	}
	return err
}

// deepest returns the onsets of the faults that are in force when most are.
func deepest(changes []change) (most []change) {
	var inForce []change
	for _, c := range changes {
		switch {
		case modes.IsRescue(c.Fault):
		case c.ends:
			inForce = slices.DeleteFunc(inForce, func(begun change) bool { return begun.number == c.number })
		default:
			inForce = append(inForce, c)
			if len(inForce) >= len(most) {
				most = slices.Clone(inForce)
			}
		}
	}
	return most
}
