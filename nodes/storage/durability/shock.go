package durability

import (
	"slices"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// Shock is a recurring event that strikes each disk with one probability, in all arrays at once. The
// disks of one occurrence are a Batch, and are relieved together.
type Shock struct {
	Hits   float64
	Places []int64 // the disks of an array that it can strike, in ascending order

	// It first occurs at Start, or First later. Gap is the time to each further occurrence; nil is none.
	// If occurrences can overlap, a gap begins with the one before. Otherwise it begins with its end.
	Start      time.Duration
	First, Gap dist.Distribution
	Overlaps   bool
	Until      time.Duration // none begins from here on; 0 is the end of the mission

	Length dist.Distribution // of an occurrence; nil is for ever
}

// occurrence is one of a shock.
type occurrence struct {
	shock     int
	at, until int64
}

// relief is the end of a batch.
type relief struct {
	at    int64
	batch Batch
}

// siege is a mission under shocks.
type siege struct {
	*Mission
	reliefs []relief     // in order
	past    []occurrence // likewise
	struck  []int64      // memory that calls reuse
}

// At one instant, reliefs come after the events of single disks, and shocks after reliefs. These
// numbers stand for them as the disk of a pending event.
const (
	relieving = nobody - 2
	striking  = nobody - 1
)

// reset forgets all shocks.
func (g *siege) reset() { g.reliefs, g.past = g.reliefs[:0], g.past[:0] }

// next returns the next event, if the next shock comes at a time.
func (g *siege) next(shockAt int64) pending {
	next := g.upcoming()
	if len(g.reliefs) > 0 {
		next = earlier(next, pending{at: g.reliefs[0].at, disk: relieving})
	}
	return earlier(next, pending{at: shockAt, disk: striking})
}

func earlier(p, q pending) pending {
	if q.before(p) {
		return q
	}
	return p
}

// draw returns the disks that a shock strikes by chance. The result is valid until the next call.
func (g *siege) draw(shock *Shock, stream *sim.Stream) []int64 {
	g.struck = g.struck[:0]
	for array := range g.options.Arrays {
		for _, place := range shock.Places {
			if stream.Float64() < shock.Hits {
				g.struck = append(g.struck, array*g.options.Shape.Disks+place)
			}
		}
	}
	return g.struck
}

// strike lets an occurrence take some disks out.
func (g *siege) strike(o occurrence, disks []int64) {
	g.past = append(g.past, o)
	batch := g.Strike(time.Duration(o.at), disks)
	if len(batch.disks) == 0 {
		return
	}
	place := len(g.reliefs)
	for place > 0 && g.reliefs[place-1].at > o.until {
		place--
	}
	g.reliefs = slices.Insert(g.reliefs, place, relief{o.until, batch})
}

// relieve ends the next batch.
func (g *siege) relieve() {
	g.Relieve(time.Duration(g.reliefs[0].at), g.reliefs[0].batch)
	g.reliefs = slices.Delete(g.reliefs, 0, 1)
}

// arrival is what is known of the next occurrence of a shock.
type arrival struct {
	at int64 // never: there is none, or it is not drawn yet

	// A sudden occurrence comes after an exponential time, which began at from. So a branch may forget
	// it, and draw it anew. Any other is known to the branch.
	mean float64 // of that time; 0 if it is not sudden
	from int64
}

func (a arrival) isSudden() bool { return a.mean > 0 }

// soonest returns the shock that comes next.
func soonest(arrivals []arrival) (shock int, at int64) {
	at = never
	for i, a := range arrivals {
		if a.at < at {
			shock, at = i, a.at
		}
	}
	return shock, at
}

// expect returns an arrival some delay after a time. wait is the distribution of that delay.
func (k *Shock) expect(from int64, wait dist.Distribution, delay time.Duration) arrival {
	a := arrival{at: int64(sim.Time(from).Add(delay)), from: from}
	if a.at >= int64(k.Until) {
		a.at = never
	}
	if dist.IsExponential(wait) {
		a.mean = wait.Mean()
	}
	return a
}

// occur draws the length of an occurrence, and the arrival of the next.
func (k *Shock) occur(at int64, length dist.Distribution, stream *sim.Stream) (until int64, next arrival) {
	until = never
	if length != nil {
		until = int64(sim.Time(at).Add(dist.Delay(length, stream)))
	}
	switch {
	case k.Gap == nil:
		return until, arrival{at: never}
	case k.Overlaps:
		return until, k.expect(at, k.Gap, max(1, dist.Delay(k.Gap, stream)))
	}
	return until, k.expect(until, k.Gap, dist.Delay(k.Gap, stream))
}
