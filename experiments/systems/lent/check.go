package lent

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	protocol "nines/nodes/storage/lent"
	"nines/sim"
	"nines/sim/words"
)

// What fits into a run.
const (
	piecesMax = 3_000_000
	realUsual = 3_000   // pieces that have real bytes by default
	realMax   = 500_000 // and at most
	sizeMax   = 1 << 40
)

// real tells whether pieces have real bytes.
func (o *options) real() bool {
	return o.fidelity == realBytes || o.fidelity == automatic && o.Files*o.Pieces <= realUsual
}

// settings returns the options of the protocol.
func (o *options) settings() protocol.Options {
	s := o.Options
	s.Real, s.Repair, s.Audit = o.real(), protocol.Repair(o.repair), o.audit.Audit
	s.Audit.PerMillion = shared.Millionths(o.audit.score)
	if s.Repair.Below = o.Pieces; o.threshold != nil {
		s.Repair.Below = *o.threshold
	}
	s.Write = cmp.Or(o.Write, max(o.Needed, s.Repair.Below))
	if c := o.cheats; c != nil {
		s.Cheats = protocol.Cheats{PerMillion: shared.Millionths(c.share), LosesPerMillion: shared.Millionths(c.loses), Trick: c.trick}
	}
	if !o.byOwner {
		s.Household = 1
	}
	return s
}

// holders returns how many pieces of one file can be placed.
func (o *options) holders() int64 {
	household := o.settings().Household
	return (o.Machines() + household - 1) / household
}

// Check returns what is wrong with the parameters together. It also places the broker.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	if o.broker == nil {
		o.broker = param.Spread(1, s.Sites, s.Zones)
	}
	o.audit.fails = func() bool {
		return o.cheats != nil || slices.ContainsFunc(s.Faults, func(f experiments.Fault) bool { return f.Kind.Traits.Corrupts() || f.Kind.Traits.Random })
	}
	switch brokers, p := (&experiments.Placement{Replicas: o.broker}).Machines(), o.settings(); {
	case brokers != 1:
		return "broker", fmt.Errorf("%s: there must be exactly one", words.Count(brokers, "broker"))
	case o.Needed > o.Pieces:
		return "needed", fmt.Errorf("a read cannot require %d of %s: raise `pieces`", o.Needed, words.Count(o.Pieces, "fragment"))
	case o.Pieces > o.Machines():
		return "pieces", fmt.Errorf("%d fragments per file need %[1]d devices, not %d: lower `pieces`, or add machines", o.Pieces, o.Machines())
	case o.Pieces > o.holders():
		return "household", fmt.Errorf("%d fragments per file need %[1]d owners, but %d devices in households of %d have only %d", o.Pieces, o.Machines(), o.Household, o.holders())
	case p.Repair.Below > o.Pieces:
		return "threshold", fmt.Errorf("a complete file has %s, so it would always be below a threshold of %d", words.Count(o.Pieces, "fragment"), p.Repair.Below)
	case p.Write < o.Needed || p.Write > o.Pieces:
		return "write", fmt.Errorf("a write must require from %d to %d fragments, not %d", o.Needed, o.Pieces, p.Write)
	case o.FileSize < 1 || o.FileSize > sizeMax:
		return "size", errors.New("the file size must be from 1 B to 1 TiB")
	case o.line < 1:
		return "line", errors.New("a device's bandwidth must be above 0 B/s")
	case o.Files*o.Pieces > piecesMax:
		return "files", fmt.Errorf("%s fragments are too many to simulate: at most %s. Use fewer, larger files", words.Grouped(o.Files*o.Pieces), words.Grouped(piecesMax))
	case o.real() && o.Files*o.Pieces > realMax:
		return "fidelity", fmt.Errorf("%s fragments are too many to simulate with real data: at most %s", words.Grouped(o.Files*o.Pieces), words.Grouped(realMax))
	case o.life != nil && shared.Mean(o.life) < time.Millisecond:
		return "life", errors.New("owners must stay for at least 1ms on average; for owners who never leave, omit `life`")
	case o.night != nil && shared.Mean(o.night.length) >= o.night.every:
		return "night", fmt.Errorf("a night must be shorter than a day of %s", sim.FormatDuration(o.night.every))
	}
	return "", nil
}

// Weigh refuses timers that alone have more events than a run may.
func (o *options) Weigh(s *experiments.Scenario, _ *experiments.Placed) (string, error) {
	type timer struct {
		key    string
		period time.Duration
		events int64
	}
	devices, length := o.Machines(), s.Window.End().Sub(sim.Start)
	timers := []timer{{"check-in", o.CheckIn, 2 * devices}, {"audit", o.audit.Every, 3 * devices}, {"repair.every", o.repair.Every, 1 + o.Files}}
	if o.night != nil {
		timers = append(timers, timer{"night", o.night.every, 5 * devices})
	}
	if o.life != nil {
		timers = append(timers, timer{"life", shared.Mean(o.life), 200 * devices}) // the broker remembers each newcomer
	}
	for _, t := range timers {
		if events := float64(t.events) * float64(length/max(1, t.period)); t.period > 0 && events > experiments.EventsMax {
			return t.key, fmt.Errorf("%s of %s needs about %.2g simulation events in %s, but a run is limited to %.2g: raise this value, or shorten the run",
				t.key, sim.FormatDuration(t.period), events, sim.FormatDuration(length), float64(experiments.EventsMax))
		}
	}
	return "", nil
}
