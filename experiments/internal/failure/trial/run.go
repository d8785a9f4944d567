package trial

import (
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"nines/experiments/internal/failure/hazard"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/sim"
)

// Run makes a trial. If it takes too much work, all of its harm is unknown. A panic is its error,
// because no caller can recover that of a worker.
func (s *Stage) Run(spec Spec) (t Trial, err error) {
	defer func() {
		if thrown := recover(); thrown != nil {
			err = fmt.Errorf("seed %d: panic: %v\n%s", s.Seed, thrown, debug.Stack())
		}
	}()
	if s.Interrupted != nil && s.Interrupted() { // a short trial ends before its engine asks
		return t, sim.ErrInterrupted
	}
	t.Spec = spec
	if s.watchesStaleness() { // a thin load writes fewer keys
		t.Load = max(t.Load, steady.Transients)
	}
	err = s.simulate(&t)
	if err == nil && t.misled && t.Load < steady.Transients {
		wasted := t.Events
		t.Load = steady.Transients
		err = s.simulate(&t)
		t.Events += wasted
	}
	if s.overloaded && t.Collapsed > 0 { // requests may fail in the end whether there was a fault or not
		t.Doubt(ledger.Doubt{More: seconds, Why: ledger.WhyCalmPileUp, Wants: ledger.Never})
		t.Collapsed = 0
	}
	if _, large := errors.AsType[*sim.LimitError](err); large {
		t.Response, err = s.unknown(&t), nil
	}
	return t, err
}

func (s *Stage) simulate(t *Trial) error {
	switch {
	case t.Soak != nil:
		return s.soak(t)
	case t.Stress != nil:
		return s.stress(t)
	case len(t.Incidents) == 0:
		return s.watchCalm(t)
	}
	return s.strike(t)
}

// unknown returns the response of a trial that has reached a limit of runs.
func (s *Stage) unknown(t *Trial) Response {
	d := ledger.Doubt{More: seconds, Why: ledger.WhyTooLong, Wants: ledger.MoreWork * t.Events}
	if n := len(t.Incidents); n > 0 {
		last := &t.Incidents[n-1]
		d.More = float64(last.Risk.Load*(last.To-last.From)) + s.Rescue.Seconds() + last.Risk.Restore
	}
	r := Response{Events: t.Events, MayLose: true}
	r.Doubt(d)
	return r
}

// strike finds what the last incident f of a trial adds to the others, E. If x is the harm of a
// run, that is x(f) − x() for a single one, and x(E, f) − x(E) − x(f) + x() for a meeting.
func (s *Stage) strike(t *Trial) (err error) {
	type term struct {
		from, to int // the incidents that strike
		sign     float64
		run      ledger.Run
	}
	n := len(t.Incidents)
	terms := []term{{0, 0, -1, ledger.NoFault}}
	if n > 1 {
		terms = []term{{0, n - 1, -1, ledger.EarlierFaults}, {n - 1, n, -1, ledger.LastFault}, {0, 0, +1, ledger.NoFault}}
	}
	// The other runs are shorter than the first, but some of the work is theirs.
	t.Response, err = s.play(t, 0, n, s.trialMax()/int64(min(n, 2)))
	if n > 1 && t.Load == steady.Thin && t.onlyTransient() {
		// The other runs could only move the harm within the doubt about the transients.
		terms = nil
		for account, h := range t.Harms() {
			within := ledger.Doubt{More: h.More + max(0, h.Seconds), Less: max(0, h.Seconds)}
			t.keep(t.Ledger.Corrected(ledger.Account(account), ledger.Harm{Doubt: within}, ledger.WhyThin))
		}
	}
	if n > 1 && t.harmless() { // then neither does harm alone, or the estimate errs on the safe side
		terms = nil
	}
	for _, one := range terms {
		if err == nil && (one.from < one.to || t.flawed) {
			var other Response
			other, err = s.play(t, one.from, one.to, s.trialMax()-t.Events)
			t.include(other, one.run, one.sign)
		}
	}
	return err
}

func (r *Response) harmless() bool {
	return r.onlyTransient() && !r.flawed && !slices.ContainsFunc(r.Harms(), func(h ledger.Harm) bool { return h.Seconds != 0 })
}

func (r *Response) onlyTransient() bool {
	return r.Lost == 0 && r.Undone.Piled == 0 && !slices.ContainsFunc(r.Harms(), func(h ledger.Harm) bool { return h.Lasting != 0 })
}

// include adds another run of the trial, or subtracts it.
func (r *Response) include(other Response, run ledger.Run, sign float64) {
	r.keep(slices.Concat(r.Ledger, other.Ledger.As(run, sign)))
	for i, seen := range other.Rules {
		rule := &r.Rules[i]
		rule.Moving = rule.Moving || seen.Moving
		rule.All, rule.Length = rule.All+float64(sign*seen.All), rule.Length+float64(sign*seen.Length)
		if seen.Broken > 0 {
			rule.Evidence = seen.Evidence
		}
	}
	r.Lost, r.Events = r.Lost+float64(sign*other.Lost), r.Events+other.Events
	r.LostIn = slices.Concat(r.LostIn, other.LostIn)
	r.Collapsed, r.misled = max(r.Collapsed, other.Collapsed), r.misled || other.misled
}

// WithHazards returns a sample with the doubts about what it cannot see. These depend on the rates, so
// stages that share a trial must each add their own.
func (s *Stage) WithHazards(t Trial) Trial {
	if t.Stress == nil && t.Soak == nil && !t.TooLarge() {
		t.keep(t.Ledger.With(s.bounds.Charges(hazard.Trial{Draft: t.Draft, Harms: t.Harms(), Steady: t.Steady, AtStake: t.atStake})...))
	}
	return t
}

// NeverHeals returns the Refusal of a trial that has Collapsed.
func (s *Stage) NeverHeals(mode string, e *Trial) error {
	if s.unsettled {
		return refuse("requests began to fail long after the warm-up, which was too short to show %s. Set --watch to the time needed to reach a steady state, or inspect it with nines run", ledger.WhyUnsettled)
	}
	counted := slices.IndexFunc(s.demands, func(d demand) bool { return d.counted })
	return refuse("a trial of %q never recovers: requests still failed %s after the fault was over. A yearly estimate needs every outage to end. "+
		"Model a manual restart with a fault such as {crash: %s, follows: %s, wait: 30m, for: 5s, if: failing}",
		mode, sim.FormatDuration(e.Collapsed.Round(time.Second)), s.staged.Loads[counted].Calls, e.Incidents[len(e.Incidents)-1].Risk.Name)
}
