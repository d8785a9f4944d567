package experiments

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
)

// Condition must hold when a fault is due. Otherwise the fault does not strike that time.
type Condition uint8

const (
	Always  Condition = iota
	Calm              // no other fault is waiting for its repair
	Failing           // a tenth or more of the latest 100 requests of a load have failed
)

// Blow is one strike of a fault. An incident is a first blow and those that it brings along:
// a second machine that fails with it, the other machines of a rolling release, and the
// faults that come after it.
type Blow struct {
	Fault *Fault
	Turn  int64         // which of the targets of each(), each-site(), rolling() or a shock it hits, from 0
	After time.Duration // since the first blow of the incident
	For   time.Duration // Endless if nothing ends it
}

// Endless is the length of a blow that is never repaired.
const Endless = time.Duration(sim.Never)

// Blow draws the length of one strike.
func (f *Fault) Blow(turn int64, after time.Duration, draws *sim.Stream) Blow {
	b := Blow{f, turn, after, f.For}
	if f.Mend != nil {
		b.For = dist.Delay(f.Mend, draws)
	} else if !f.Lasts && !f.Kind.Instant {
		b.For = Endless
	}
	return b
}

// Follow appends the blows that a strike of f brings along. f has so many Turns, and has
// struck at one of them.
func (s *Scenario) Follow(blows []Blow, f *Fault, turn, turns int64, draws *sim.Stream) []Blow {
	if f.Together > 0 && turns > 1 && draws.Float64() < f.Together {
		other := (turn + 1 + int64(draws.Below(uint64(turns-1)))) % turns
		blows = append(blows, f.Blow(other, 0, draws))
	}
	for next := int64(1); next < turns && f.Stagger > 0; next++ {
		blows = append(blows, f.Blow(next, time.Duration(next)*f.Stagger, draws))
	}
	for i := range s.Faults {
		g := &s.Faults[i]
		if g.Follows != f.Name || g.Off() || g.Chance != nil && draws.Float64() >= *g.Chance {
			continue
		}
		var delay time.Duration
		if g.Wait != nil {
			delay = dist.Delay(g.Wait, draws)
		}
		blows = append(blows, g.Blow(0, delay, draws))
	}
	return blows
}

// Turns returns how many targets a fault hits one by one: those of each(), each-site(), rolling() or a shock, or else 1.
func (w *World) Turns(f *Fault) int64 {
	switch t := &f.Target; {
	case !f.takesTurns():
		return 1
	case t.Components:
		return int64(len(w.chosen(t.Groups[0], func(Component) uint64 { return 0 })))
	default:
		return int64(len(w.units(f, func(nodes.ID) uint64 { return 0 })))
	}
}

// Strike lets a blow fall now, whatever its times say, until end is called. number addresses
// the choice of random targets. end is nil if the fault's condition does not hold.
func (w *World) Strike(b Blow, number uint64) (end func()) {
	if b.Fault.Follows != "" && !w.holds(b.Fault.If) {
		return nil
	}
	return w.injector(b.Fault, nil).strike(number, uint64(b.Turn))
}

// Targets returns whom a blow would hit if Strike were called now.
func (w *World) Targets(b Blow, number uint64) [][]nodes.ID {
	targets, _ := w.injector(b.Fault, nil).targets(number, uint64(b.Turn))
	return targets
}

// follow schedules the blows that episode n brings along.
func (j *injector) follow(n uint64) {
	w, e, f := j.world, j.world.Engine, j.fault
	turns := int64(1)
	if f.Together > 0 || f.Stagger > 0 {
		turns = w.Turns(f)
	}
	draws := j.draws.follow.At(0, n)
	for _, b := range w.Scenario.Follow(nil, f, j.turn, turns, &draws) {
		number := draws.Uint64()
		e.Schedule(e.Now().Add(b.After), Calling(func() {
			if end := w.Strike(b, number); end != nil && b.For != Endless {
				e.Schedule(e.Now().Add(b.For), Calling(end), sim.Event{Kind: j.end, Arg: n})
			}
		}), sim.Event{Kind: j.begin, Arg: n})
	}
}

func (w *World) holds(c Condition) bool {
	return c == Always || c == Calm && w.unrepaired == 0 || c == Failing && w.failing()
}

func (w *World) failing() bool {
	for _, group := range w.Groups {
		over, failed := 0, 0
		for _, e := range slices.Backward(group.Journal().Entries) {
			if e.Return >= w.Engine.Now() {
				continue
			}
			if !e.Succeeded() {
				failed++
			}
			if over++; over == 100 {
				break
			}
		}
		if failed > 0 && 10*failed >= over {
			return true
		}
	}
	return false
}

// Backlogged is an Instance that can have work to catch up on, which its users do not see.
//
// Deprecated: Implement [Settling], and set Outlook.Backlog.
type Backlogged interface {
	// Backlog returns how much there is now, in a unit of its own, such as entries of a log.
	Backlog() int64
}
