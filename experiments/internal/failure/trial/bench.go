package trial

import (
	"errors"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/sim"
)

// Bench is a Stage for faults without rates and repairs. Its caller builds the worlds and judges
// their requests, and gets thin waits, levels and provocations from here.
type Bench struct {
	stage *Stage
	open  bool // some load goes on sending while its requests fail
	thins bool
}

// lasting stands for the length of a fault that is never repaired.
const lasting = 24 * time.Hour

// NewBench takes a scenario without faults, whose loads are constant and never end. With a Watch,
// its runs keep the real load.
func NewBench(scenario *experiments.Scenario, o Options) (*Bench, error) {
	o.Did = func(int64) {}
	s := &Stage{Options: o, Drawer: modes.Drawer{Scenario: scenario}}
	b := &Bench{stage: s, open: s.setStage() == nil}
	s.losses, s.followed = nil, nil
	s.staged.Measures, s.staged.Recorded, s.staged.NewFollower = nil, []string{}, nil
	for _, l := range scenario.Loads {
		s.lag = max(s.lag, l.Deadline)
	}
	if o.Watch > 0 || !s.gainsByProbes() {
		return b, nil
	}
	measured := *s
	if err := measured.measureCosts(); err != nil {
		return b, unlessRefusal(err)
	}
	if measured.silent == "" {
		b.stage, b.thins = &measured, true
	}
	return b, measured.setBudget()
}

// gainsByProbes tells whether probes can stand for the loads, and are far fewer than their requests.
func (s *Stage) gainsByProbes() bool {
	closed := func(d demand) bool { return !d.counted }
	restless := func(p experiments.Placed) bool {
		r, ok := p.Options.(experiments.Restless)
		return ok && r.Restless() != ""
	}
	return s.rate >= probeRate/thinMax && !slices.ContainsFunc(s.demands, closed) && !slices.ContainsFunc(s.staged.Systems, restless)
}

func unlessRefusal(err error) error {
	if _, refused := errors.AsType[Refusal](err); refused {
		return nil
	}
	return err
}

// Scaling returns how long the autoscalers take to find their size at a thin load. It is 0 if there
// are none, or if they need the real load.
func (b *Bench) Scaling() (time.Duration, error) {
	const margin = time.Minute // other replications may take longer
	if b.stage.scalers == nil {
		return 0, nil
	}
	w := b.stage.newWatch(0, steady.Effort{}, 2*steady.WaitMax)
	defer w.world.Engine.Close()
	w.open()
	if !w.scaleToLoad() {
		return 0, w.err
	}
	return time.Duration(w.now()).Truncate(time.Second) + margin, w.err
}

// Drive takes over a new world of the scenario, and runs it for the time that Scaling has returned.
func (b *Bench) Drive(world *experiments.World, scaling time.Duration) (*Driver, error) {
	stage := *b.stage
	w := stage.watchOf(world, steady.Effort{}, ledger.Never)
	if scaling > 0 {
		w.open()
		w.learnCost()
		w.thin(max(0, sim.Time(scaling).Sub(w.now())))
	}
	w.pace(1)
	if !b.open {
		stage.rate, w.offering = 1, 1 // levels are compared by requests, for which seconds stand then
	}
	return &Driver{bench: b, p: phase{watch: w}, onset: w.mark()}, w.err
}
