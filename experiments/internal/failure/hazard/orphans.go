package hazard

import (
	"math"
	"slices"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/sim/dist"
)

const (
	negligibleChance = 1e-10 // of losing a whole year costs some milliseconds
	negligibleTerm   = 1e-18 // of a sum of chances is not followed further, and counts as the worst case
)

// Orphans is the hazard that the connections of several crashed machines fill a server, which keeps them
// until its keep-alive ends. No other fault leaves orphans: a killed process closes its connections, and
// closing crosses partitions. What one incident does alone is left to the trials.
//
// It assumes that a crashed machine had all connections that it can have, that random faults are
// independent, and that all requests fail while the server is full.
type Orphans struct{ rooms []room }

// Under implements Hazard.
func (h Orphans) Under(r Rates) Bound {
	var full float64
	for _, room := range h.rooms {
		full = min(1, full+r.chanceOfOrphans(room))
	}
	return shareOfYear(full, ledger.WhyOrphaned)
}

// crashSource is one schedule of a risk whose incidents leave orphans.
type crashSource struct {
	orphans int64     // of one incident, at most
	atLeast []float64 // see strikesWithin
}

// chanceOfOrphans bounds the share of the time in which the orphans of several incidents fill a server.
func (in Rates) chanceOfOrphans(room room) float64 {
	free := max(1, room.Free)
	var sources []crashSource
	// Plans are not independent, so they are one source: each may always meet all others.
	plans := crashSource{atLeast: []float64{1, 0, 0}}
	for _, r := range in.Risks {
		bySource, window := in.orphansOfIncident(room, r)
		if largest(bySource) == 0 {
			continue
		}
		atLeast := strikesWithin(window, r.Gaps(), r.PerYear/float64(r.Sources))
		for _, orphans := range bySource {
			one := crashSource{min(orphans, free), atLeast} // trials show what one incident does alone
			switch {
			case orphans == 0:
			case r.Planned():
				strikes := dist.Saturate(math.Ceil(window * 1e9 / r.Gaps().Mean()))
				plans.orphans += min(strikes, free+1) * one.orphans
				plans.atLeast[1] = min(1, plans.atLeast[1]+atLeast[1])
			default:
				sources = append(sources, one)
			}
		}
	}
	return chanceToFill(free, append(sources, plans))
}

// orphansOfIncident bounds those of all blows of one incident, for each source of a risk. window is the
// time from the first blow until the last orphans are gone, with each drawn wait at its mean.
func (in Rates) orphansOfIncident(room room, r *modes.Risk) (bySource []int64, window float64) {
	byTurn, bySource := room.orphans[r.Name], make([]int64, r.Sources)
	for turn, orphans := range byTurn {
		bySource[turn%len(bySource)] += orphans // one source makes all turns of a rolling fault, and may do so in a shock
	}
	window = room.Keepalive.Seconds() + float64(float64(r.Turns-1)*r.Stagger.Seconds())
	var ofSecond, ofFollowers int64
	if r.Together > 0 {
		ofSecond = largest(byTurn)
	}
	for _, f := range in.Scenario.Faults {
		if orphans := largest(room.orphans[f.Name]); orphans > 0 && f.Follows == r.Name && !f.Off() {
			ofFollowers += orphans
			if f.Wait != nil {
				window += f.Wait.Mean() / 1e9
			}
		}
	}
	for i, own := range bySource {
		bySource[i] = max(own, min(own+ofSecond, room.Total)) + ofFollowers
	}
	return bySource, min(window, modes.Year)
}

func largest(counts []int64) int64 {
	if len(counts) == 0 {
		return 0
	}
	return slices.Max(counts)
}

// strikesWithin bounds the chance that a schedule has struck at least k times in the window before a random
// instant, for k from 0. The last value holds for all further k.
//
// The k-th latest strike has k-1 gaps behind it that fit into the window. The mean number of such strikes is
// the rate times the mean time that k-1 gaps leave of the window. Gaps are rounded down, and repairs left out.
func strikesWithin(window float64, gaps dist.Distribution, perYear float64) []float64 {
	const steps, strikesMax = 512, 512
	gap := roundedDown(gaps, window/steps, steps)
	mean, atLeast := perYear*window/modes.Year, []float64{1}
	taken := make([]float64, steps) // the chance that k-1 gaps take so many steps
	taken[0] = 1
	for k := 1; k <= strikesMax && atLeast[k-1] > negligibleTerm; k++ {
		left, next := 0.0, make([]float64, steps)
		for i, chance := range taken {
			left += float64(chance * float64(steps-i) / steps)
			for j, ofGap := range gap[:steps-i] {
				next[i+j] += float64(chance * ofGap)
			}
		}
		atLeast, taken = append(atLeast, min(atLeast[k-1], mean*left, mean/float64(k))), next
	}
	return atLeast
}

// roundedDown returns the chance that a time has so many whole steps. One of an unknown law has none.
func roundedDown(times dist.Distribution, step float64, steps int) []float64 {
	chances, hazard := make([]float64, steps), dist.Hazard(times)
	if hazard == nil {
		chances[0] = 1
		return chances
	}
	var shorter float64
	for i := range chances {
		upTo := max(shorter, dist.ChanceOf(hazard(float64(i+1)*step*1e9)))
		chances[i], shorter = upTo-shorter, upTo
	}
	return chances
}

// chanceToFill bounds the chance that independent sources together leave more orphans than are free.
func chanceToFill(free int64, sources []crashSource) (filled float64) {
	chances := []float64{1} // by the orphans of the sources so far
	for _, source := range sources {
		last := int64(len(source.atLeast) - 1)
		next := make([]float64, min(free+1, int64(len(chances))+last*source.orphans))
		for before, chance := range chances {
			k, sum := int64(0), int64(before)
			for ; k < last && sum <= free && chance*source.atLeast[k] > negligibleTerm; k, sum = k+1, sum+source.orphans {
				next[sum] += float64(chance * (source.atLeast[k] - source.atLeast[k+1]))
			}
			filled += float64(chance * source.atLeast[k])
		}
		chances = next
	}
	if filled < negligibleChance {
		return 0
	}
	return min(filled, 1)
}
