package ledger

import "math"

// Harm is downtime in seconds, with what was not seen of it.
type Harm struct {
	Seconds float64
	Lasting float64 // the part that came in a steady state, and so grows with the length of the fault
	Doubt
}

// Plus returns the sum.
func (h Harm) Plus(other Harm) Harm {
	h.Seconds += other.Seconds
	h.Lasting += other.Lasting
	h.Add(other.Doubt)
	return h
}

// AllLasting returns the harm as that of a steady state.
func (h Harm) AllLasting() Harm {
	h.Lasting = h.Seconds
	return h
}

// Times returns a multiple. A negative one turns what may be more into what may be less.
func (h Harm) Times(factor float64) Harm {
	if factor < 0 {
		h.More, h.Less = h.Less, h.More
	}
	h.Seconds, h.Lasting = float64(h.Seconds*factor), float64(h.Lasting*factor)
	h.More, h.Less = float64(h.More*math.Abs(factor)), float64(h.Less*math.Abs(factor))
	return h
}

// Doubt is by how many seconds time that was not simulated may raise a harm, or lower it.
type Doubt struct {
	More, Less float64
	Why        Cause // of the largest part
	Wants      int64 // about how many events would have shown it
}

// Never is what a Doubt wants that no budget can remove.
const Never = math.MaxInt64 >> 8

// A Doubt that cannot tell what it Wants asks for so many times the work so far. Much less would
// take many repetitions, and much more would look unaffordable.
const (
	MoreWork    = 2 // of a whole run
	FarMoreWork = 4 // of a wait or a warm-up whose end is not in sight
)

// Add adds another. The work that a negligible part wants does not keep the rest from being simulated.
func (d *Doubt) Add(other Doubt) {
	const negligible = 1e-4
	own, added := d.More+d.Less, other.More+other.Less
	if added > own {
		d.Why = other.Why
	}
	if own < negligible*added {
		d.Wants = other.Wants
	} else if added > negligible*own {
		d.Wants = max(d.Wants, other.Wants)
	}
	d.More, d.Less = d.More+other.More, d.Less+other.Less
}
