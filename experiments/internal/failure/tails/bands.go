package tails

import (
	"cmp"
	"math"
	"slices"
	"time"

	"nines/sim/dist"
)

// Band is the draws of one component of a distribution that lie between two lengths.
type Band struct {
	Chance float64       // that one draw of the whole distribution is in the band
	Length time.Duration // their mean: for an estimate, if harm grows about as the length does
	UpTo   time.Duration // the longest of them: for an upper bound, if a longer draw does no less harm
}

const (
	// A longer draw counts as this long: it outlasts the time that is judged.
	longest = 365 * 24 * time.Hour

	rareBelow  = 0.1   // a tail is at most this share of the draws
	negligible = 1e-15 // once a year at 30 million draws a second

	bandsMax = 4   // of one component
	alike    = 1.5 // lengths within this factor are not worth two bands
)

// Bands divides the rare, long draws of a distribution into bands, in the order of their lengths.
//
// The bands begin above longerThan, and above the length that a draw exceeds with mostChance: a run
// shows the shorter ones by itself. Each component of a mixture has its own, so a rare constant is
// exactly one. A component's bands are decades of chance, or four wider ones. They end where less
// than leastChance is left of it, and that rest is in no band.
//
// It panics if dist.Hazard does not know the distribution.
func Bands(d dist.Distribution, longerThan time.Duration, mostChance, leastChance float64) (bands []Band) {
	all := componentsOf(d, 1)
	from := all.exceededWith(mostChance, longerThan)
	for i := range all {
		bands = append(bands, all[i:i+1].bands(from, max(leastChance, negligible))...)
	}
	slices.SortStableFunc(bands, func(a, b Band) int { return cmp.Compare(a.Length, b.Length) })
	return bands
}

// hasRareTail tells whether a distribution can have bands. A constant has none, however long it is.
func hasRareTail(d dist.Distribution, longerThan time.Duration) bool {
	all := componentsOf(d, 1)
	return all.beyond(all.exceededWith(rareBelow, longerThan)) > negligible
}

// component is a distribution that is no mixture, with its share of all draws.
type component struct {
	share  float64
	hazard func(nanoseconds float64) float64
}

// tail is that of some components together.
type tail []component

func componentsOf(d dist.Distribution, share float64) (all tail) {
	hazard := dist.Hazard(d)
	if hazard == nil {
		panic("tails: the tail of " + d.String() + " is not known")
	}
	parts, total := partsOf(d), 0.0
	if parts == nil {
		return tail{{share, hazard}}
	}
	for _, p := range parts {
		total += p.Weight
	}
	for _, p := range parts {
		all = append(all, componentsOf(p.Distribution, share*p.Weight/total)...)
	}
	return all
}

// beyond returns the chance that a draw is longer than a length.
func (t tail) beyond(length time.Duration) (chance float64) {
	if length >= longest {
		return 0
	}
	for _, c := range t {
		chance += float64(c.share * dist.Exp(-c.hazard(float64(max(1, length)))))
	}
	return chance
}

// exceededWith returns the shortest length, from a given one on, that a draw exceeds with at most a chance.
func (t tail) exceededWith(chance float64, from time.Duration) time.Duration {
	if t.beyond(from) <= chance {
		return from
	}
	tooShort, enough := from, longest
	for enough-tooShort > 1 {
		middle := tooShort + (enough-tooShort)/2
		if t.beyond(middle) <= chance {
			enough = middle
		} else {
			tooShort = middle
		}
	}
	return enough
}

// bands divides the draws above a length.
func (t tail) bands(from time.Duration, leastChance float64) (bands []Band) {
	top, last := t.beyond(from), t.exceededWith(leastChance, from)
	if last == from {
		return nil
	}
	span := dist.Log(top / leastChance)
	count := min(bandsMax, math.Ceil(span/math.Ln10))
	for i := 1.0; from < last; i++ {
		to := t.exceededWith(top*dist.Exp(-span*i/count), from)
		if i >= count || float64(last) <= alike*float64(to) {
			to = last
		}
		if to > from { // one recorded value may hold several decades
			bands = append(bands, Band{Chance: t.beyond(from) - t.beyond(to), Length: t.meanBetween(from, to), UpTo: to})
		}
		from = to
	}
	return bands
}

// meanBetween returns the mean of the draws above one length and up to another. It adds up slices whose
// lengths grow by a constant factor, each at the median of its own draws. That is exact for a constant.
func (t tail) meanBetween(from, to time.Duration) time.Duration {
	const steps = 64
	growth := dist.Log(float64(to)/float64(max(1, from))) / steps
	sum, low := 0.0, from
	for left := float64(steps - 1); left >= 0; left-- {
		high := max(low, to-time.Duration(dist.Saturate(float64(to)*(1-dist.Exp(-growth*left)))))
		above, below := t.beyond(low), t.beyond(high)
		sum += float64((above - below) * float64(t.exceededWith((above+below)/2, low)))
		low = high
	}
	return min(to, time.Duration(dist.Saturate(sum/(t.beyond(from)-t.beyond(to)))))
}
