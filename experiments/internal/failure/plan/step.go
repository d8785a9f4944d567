package plan

import (
	"slices"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
)

// Action is what a step does.
type Action uint8

// The actions.
const (
	Sample Action = iota // makes a trial of a new incident
	Repeat               // makes that of a sample again, with more effort
	Stress               // makes a trial of the worst case
	Soak                 // holds a lasting state
)

// Step is one trial that is to be made.
type Step struct {
	Action
	Row    *estimate.Row
	Group  int // of a new sample, or of the model of a soak
	Model  int // the sample that is repeated, or whose incidents a stress or a soak has
	Effort steady.Effort
	Stress trial.Stress
	Soak   trial.Soak
}

// Draw returns the trial of a Sample, which is number n of its mode. It takes an incident from the mode.
func (s Step) Draw(n int) trial.Spec {
	spec := trial.Spec{Replication: s.Row.Replication(n), Effort: s.Effort}
	if !s.Row.Calm() {
		spec.Draft = s.Row.Take()
	}
	if c := s.Row.Class; c != nil && c.Cases != nil {
		drawn := c.Cases[s.Group][n%len(c.Cases[s.Group])]
		spec.Draft, spec.Layout = spec.Aimed(drawn.Turn), drawn.Layout
	} else if c != nil {
		turns := c.Groups[s.Group]
		spec.Draft, spec.FromLeader = spec.Aimed(turns[n/len(c.Groups)%len(turns)]), c.Rank != ""
	}
	spec.Hour = s.Row.Hour(n, spec.Draft)
	return spec
}

// Again returns the trial of a Repeat or a Stress.
func (s Step) Again() trial.Spec {
	spec := s.Row.Samples[s.Model].Spec
	spec.Effort = s.Effort
	if s.Action == Stress {
		spec.Stress, spec.Length = &s.Stress, max(spec.Length, s.Row.Frequency().Length)
	}
	return spec
}

// Hold returns the trial of a Soak, which is number n of its mode. It has a world and an hour of its own.
func (s Step) Hold(n int) trial.Spec {
	const firstWorld = 1 << 20 // no mode has so many samples
	spec := s.Row.Samples[s.Model].Spec
	spec.Effort, spec.Soak = s.Effort, &s.Soak
	spec.Replication, spec.Hour = s.Row.Replication(firstWorld+n), s.Row.Hour(n, spec.Draft)
	return spec
}

// Keep adds the trial of the step to its row.
func (s Step) Keep(t trial.Trial) {
	r := s.Row
	r.Erratic = r.Erratic || t.Erratic
	switch {
	case s.Action == Sample:
		r.Samples = append(r.Samples, estimate.Sample{Trial: t, Group: s.Group})
		if r.LeastLoad() == steady.Always && len(r.Samples) > estimate.Enough {
			rest := slices.DeleteFunc(r.Samples[estimate.Enough:], isDispensable)
			r.Samples = r.Samples[:estimate.Enough+len(rest)]
		}
	case s.Action == Stress:
		r.Stresses = append(r.Stresses, t)
	case s.Action == Soak:
		r.Soaks = append(r.Soaks, estimate.Soak{Trial: t, Group: s.Group})
	case t.TooLarge(): // what was known stays
		r.Samples[s.Model].Final = true
	default:
		const enough = 0.1 // of the doubt is left
		first := &r.Samples[s.Model].Trial
		if settles := doubt(&t) < enough*doubt(first) || findsHarm(&t, first); settles && t.Patience > r.Patience {
			// Further trials need that patience too, and stresses that lacked it have missed the lasting state.
			r.Patience, r.Stresses = t.Patience, slices.DeleteFunc(r.Stresses, func(old trial.Trial) bool { return old.Yield.More > 0 })
		}
		// One whole fault with an outage says that the short samples are all too low.
		r.Erratic = r.Erratic || t.Load == steady.Always && t.Steady == 0 && findsHarm(&t, first)
		if confirms(&t, first) {
			t.Settled, t.Linear, t.Horizon = first.Settled, first.Linear, first.Horizon
		}
		*first = t
	}
}

// isDispensable tells whether an erratic mode can do without a sample. Short ones say nothing of its
// downtime, and there may be too many to repeat. But a loss or a broken rule must stay known.
func isDispensable(s estimate.Sample) bool {
	breaksRule := slices.ContainsFunc(s.Rules, func(r trial.RuleEvidence) bool { return r.Broken > 0 })
	return s.Load < steady.Always && s.Lost == 0 && !breaksRule
}

// confirms tells whether a repetition has let a backlog grow through the whole fault, without harm.
// It has skipped nothing, so only the first trial knows that the state lasts.
func confirms(repeated, first *trial.Trial) bool {
	whole := repeated.Load == first.Load && repeated.Steady == 0 && doubt(repeated) == 0 && repeated.Backlog.Share == 0
	onlyFailover := first.Yield.Lasting == 0 && first.Undone.Seconds+first.Undone.Piled == 0 && first.Rules == nil
	return whole && onlyFailover && repeated.Yield.Seconds <= first.Yield.Seconds && repeated.Undone.Seconds == 0
}

// findsHarm tells whether a repetition has found harm in much of the doubt of a sample.
func findsHarm(repeated, first *trial.Trial) bool {
	const much = 0.25 // less may be the chance difference between two runs
	known := first.Yield.Seconds + first.Undone.Seconds
	return doubt(first) > 0 && repeated.Yield.Seconds+repeated.Undone.Seconds-known > much*max(known, doubt(first))
}

// doubt returns the seconds of a trial that are not known.
func doubt(t *trial.Trial) float64 {
	all := t.Yield.More + t.Yield.Less + t.Undone.More + t.Undone.Less + t.Backlog.Harm(t.Backlog.Unfilled)
	for _, r := range t.Rules {
		all += r.More + r.Less
	}
	return all
}
