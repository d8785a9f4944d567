package fleet

import (
	"math"
	"slices"
	"time"

	"nines/experiments/internal/scenarios/outages"
)

// This file tells where a fit should not be trusted.

const (
	// factorMax is how far apart two downtimes may be without a word: 0.2 nines.
	factorMax = 1.585
	// downtimeMin is ten nines, or 3 ms a year. No goal depends on less.
	downtimeMin = 1e-10
)

// Misfit is the downtime of a quorum, in the log and in the model.
type Misfit struct {
	Quorum
	Log, Model float64
}

// IsOptimistic tells whether the model has less downtime than the log.
func (m Misfit) IsOptimistic() bool { return m.Model < m.Log }

func (m Misfit) factor() float64 { return max(m.Log/m.Model, m.Model/m.Log) }

// isWorse puts an optimistic misfit before any other, because it could make a goal seem met.
func (m Misfit) isWorse(other Misfit) bool {
	if m.IsOptimistic() != other.IsOptimistic() {
		return m.IsOptimistic()
	}
	return m.factor() > other.factor()
}

// Misfit returns the worst quorum that matters to groups of some sizes, if the model misses it by
// more than 0.2 nines. These are two machines, three, and each further number up to a majority.
func (f *Fit) Misfit(groups ...int64) (worst Misfit, found bool) {
	sizes := slices.DeleteFunc(slices.Clone(groups), func(group int64) bool { return group > groupMax })
	if len(sizes) < len(groups) {
		sizes = append(sizes, 3, 5, 9) // a large system keeps each item on a few of its machines
	}
	for _, group := range sizes {
		size := int(min(group, int64(f.overlap.size())))
		for down := 2; down <= min(size, max(3, (size+1)/2)); down++ {
			q := Quorum{down, size}
			m := Misfit{q, f.overlap.downtime(q), f.Whole.Downtime(q)}
			// That a log has never seen a quorum only shows that it is short.
			isFar := m.Log > 0 && max(m.Log, m.Model) > downtimeMin && m.factor() > factorMax
			if isFar && (!found || m.isWorse(worst)) {
				worst, found = m, true
			}
		}
	}
	return worst, found
}

// LostMajority returns the downtime of a majority of a group, in the log and in the model. It is not
// known for a group that the log cannot fill, or never shows without a majority.
func (f *Fit) LostMajority(group int64) (_ Misfit, known bool) {
	const groupMin = 3 // in a smaller one, any failure takes the majority
	if group < groupMin || group > int64(f.overlap.size()) {
		return Misfit{}, false
	}
	q := Quorum{Down: int(group+1) / 2, Of: int(group)}
	m := Misfit{q, f.overlap.downtime(q), f.Whole.Downtime(q)}
	return m, m.Log > downtimeMin
}

// IsTooSmallFor tells whether the fleet has fewer machines than a group, and so few that it matters.
func (f *Fit) IsTooSmallFor(group int64) bool {
	return f.overlap != nil && f.Machines < min(group, groupMax)
}

// shockMatters tells whether the shock adds more than 0.2 nines to a majority of five.
func (f *Fit) shockMatters() bool {
	independent := state{alone: f.Whole.Downtime(single)}
	return f.Whole.HasShock() && f.Whole.Downtime(threeOfFive) > factorMax*independent.downtime(threeOfFive)
}

// beatsChance tells whether outages overlapped for much longer than if each had come at a random time.
//
// Two outages of lengths x and y, placed at random in a log of length 1, overlap with a variance of at
// most (xy)^1.5. The variances of all pairs add up. The sum is skewed where overlaps are few, so the
// excess must be more standard deviations than usual.
func (f *Fit) beatsChance(log *outages.Log, longest time.Duration) bool {
	const deviationsMin = 4
	var sum, variance float64
	for _, o := range log.Outages {
		x := float64(lengthOf(o, longest)) / float64(log.Length)
		term := float64(x * math.Sqrt(x))
		variance += float64(term * sum)
		sum += term
	}
	down, pairs := f.overlap.downtime(single), float64(f.Machines)*float64(f.Machines-1)/2
	excess := pairs * (f.overlap.downtime(pair) - float64(down*down))
	return excess > deviationsMin*math.Sqrt(variance)
}
