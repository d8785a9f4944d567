package trial

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
	"nines/sim"
)

// phase is the time from one change to the next. It is watched until nothing can change any
// more, and the rest is skipped. Package steady makes the decisions, and this file carries them out.
type phase struct {
	*watch
	left  time.Duration // until the next change; Endless after the last one
	later time.Duration // from then until the last fault of the trial is over
	worse bool          // a further fault begins later

	repairs    bool        // it begins with the end of a fault
	uneventful bool        // the timers of the systems have nothing to react to
	cancels    bool        // it is the same in the run that is subtracted
	awaited    bool        // a fault begins later that the operator can end
	pending    func() bool // a later change still matters

	from    int64    // events before it
	began   sim.Time // it was first watched
	seen    steady.State
	outlook judge.Prospect // the latest
	probing
}

func (p *phase) last() bool { return p.left == experiments.Endless }

func (p *phase) spend(d time.Duration) {
	if !p.last() {
		p.left -= d
	}
}

// pass lets the phase go by. The last one ends when the system is quiet. pass returns whether it is.
func (p *phase) pass() (quiet bool) {
	p.from = p.events()
	p.awaitThinly()
	p.began, p.transitions = p.now(), p.world.Transitions()
	p.read()
	p.look(p.stage.lag)
	p.seen.All, p.seen.Latest = steady.Window{}, steady.Window{} // these were sent before the change
	for p.left > 0 && p.err == nil && !p.acted() {
		v := p.observe()
		step := steady.Decide(v)
		switch step.Action {
		case steady.Watch:
			p.look(step.Length)
		case steady.Stride:
			p.stride(step.Length)
		case steady.Slice:
			p.fastForward(step.Length, step.Wait.Until)
		case steady.StopGrowing:
			p.seen.Backlogs.GrewEnough = true
		case steady.Skip:
			if quiet, over := p.finish(); over {
				return quiet
			}
		case steady.GiveUp:
			p.giveUp(v, step)
			return false
		default:
			return p.end(step.Action)
		}
	}
	p.pile(0)
	p.noteOutageLength()
	return false
}

// end ends the last phase, and tells whether the system is quiet.
func (p *phase) end(how steady.Action) (quiet bool) {
	switch how {
	case steady.NoRecovery:
		p.noteNoRecovery()
	case steady.Strand:
		p.out.Stranded, p.out.StrandedShare = p.leaders(), p.seen.Latest.Share()
	}
	p.awaitWork()
	return how == steady.End
}

// look watches one more window at the real load.
func (p *phase) look(length time.Duration) {
	p.resume()
	length = min(length, p.left)
	wasDraining := p.catch.draining
	seen := p.run(length)
	p.spend(length)
	p.seen.NoteWindow(seen, length, p.setting(), p.last())
	failing := p.fails(seen)
	p.noteWindow(failing)
	if len(p.inForce) == 0 && (p.catch.draining || failing && p.last()) {
		p.out.Tail = max(p.out.Tail, p.now().Sub(p.changed))
	}
	p.read()
	if wasDraining && p.catch.draining {
		p.noteCatchUp(failing)
	}
}

// noteCatchUp notes how requests have fared in a window in which a backlog was worked off.
func (p *phase) noteCatchUp(failing bool) {
	b := &p.out.Backlog
	if b.Share == 0 && failing && len(p.inForce) == 0 {
		b.Share = p.seen.Latest.Share()
	}
	watched := p.now().Sub(p.changed) - p.catch.began - p.catch.stalled
	b.Harmless = b.Share == 0 && steady.DrainsHarmlessly(p.view(), watched)
}

// prospect returns what the systems and the faults in force can still do.
func (w *watch) prospect(changed sim.Time) judge.Prospect {
	faults := make([]*experiments.Fault, len(w.inForce))
	for i, c := range w.inForce {
		faults[i] = c.Fault
	}
	return judge.Look(w.world, changed, faults...)
}

// settle runs the full load until no change is pending that matters, or until the run has taken
// some work. It returns the requests of that time.
func (w *watch) settle(work int64, matters func(judge.Prospect) judge.Pending) (seen steady.Window, settled bool) {
	_, pending, err := judge.Settle(w.world, judge.Wait{
		Changed: w.changed, Step: w.windowMin(), Events: uint64(work), For: matters,
		Advance: func(to sim.Time) error {
			seen = seen.Plus(w.run(to.Sub(w.now())))
			return w.err
		},
	})
	return seen, err == nil && pending.Cause == judge.Settled
}
