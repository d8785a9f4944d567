package stripes

import "math"

// stratumKey says which histories are about equally likely to end badly. The kinds of their faults are
// part of it, because a rare large outage would otherwise vanish among frequent small ones.
type stratumKey struct {
	hazard                 int32  // or ageing
	widest                 uint32 // the bits of the largest reach among the earlier faults in force
	crowding               int16
	unavailable, destroyed int16
	outages                int16 // if all DataNodes are watched
}

const ageing = -1

// stratum gives its histories one weight, so that a batch has about as many as it wants. That weight
// depends only on the past, so a bad choice costs precision and never causes a bias.
type stratum struct {
	wanted   float64 // histories in a batch
	expected float64 // weight of a batch's branches
	offered  float64 // in this batch

	// Of all batches.
	weight           float64
	seen             tally // by its histories and their descendants
	histories, steps int64
}

// admit notes a branch, and returns the weight of each of its histories.
func (s *stratum) admit(weight float64) float64 {
	s.offered += weight
	return max(s.expected, s.offered) / s.wanted
}

func (s *stratum) credit(t *tally) { s.seen.add(t) }

func (s *stratum) charge(steps int64) { s.histories, s.steps = s.histories+1, s.steps+steps }

// cost returns the mean steps of a history.
func (s *stratum) cost() float64 { return float64(s.steps+1) / float64(s.histories+1) }

// strata are all that have been reached.
type strata struct {
	byKey   map[stratumKey]*stratum
	all     []*stratum
	batches float64
	seen    tally
}

func (s *strata) at(key stratumKey) *stratum {
	const wantedAtFirst = 4
	one := s.byKey[key]
	if one == nil {
		one = &stratum{wanted: wantedAtFirst}
		s.byKey[key], s.all = one, append(s.all, one)
	}
	return one
}

// learn ends a batch, and divides the steps of the next. Most go to the strata through which the
// results have come, as in Neyman's allocation. The rest is spread evenly, to find other ways.
func (s *strata) learn(batch *tally, steps float64) {
	const evenShare = 0.3
	s.batches++
	s.seen.add(batch)
	total := 0.0
	for _, one := range s.all {
		total += s.merit(one)
	}
	for _, one := range s.all {
		one.weight += one.offered
		one.expected, one.offered = one.weight/s.batches, 0
		share := evenShare/float64(len(s.all)) + (1-evenShare)*s.merit(one)/total
		one.wanted = steps * share / one.cost()
		// However long a life is, each batch needs one.
		one.wanted = max(one.wanted, one.seen.time/max(s.seen.time, weightMin))
	}
}

// merit returns how much work a stratum deserves.
func (s *strata) merit(one *stratum) float64 {
	// The rare quantities need the most work.
	priorities := [quantities]float64{unreadable: 1, losses: 1, degraded: 0.2, traffic: 0.3}
	const timePriority = 0.1
	share := timePriority * one.seen.time / max(s.seen.time, weightMin)
	for i, all := range s.seen.of {
		share = max(share, priorities[i]*one.seen.of[i].value/max(all.value, weightMin))
	}
	return float64(share*math.Sqrt(one.cost())) + weightMin
}
