package durability

import (
	"slices"

	"nines/sim/dist"
)

// As in bias.go, the constants of this file change only how fast an estimate gets narrow.

// longestOutage returns the longest of the mean times for which a failure leaves a disk missing.
func longestOutage(o *Options, shocks []Shock) (mean float64) {
	length := float64(o.Length)
	meanOf := func(d dist.Distribution, without float64) float64 {
		if d == nil {
			return without
		}
		return d.Mean()
	}
	if o.Life != nil {
		mean = meanOf(o.Repair, length) + meanOf(o.Delivery, 0)
	}
	for _, k := range shocks {
		mean = max(mean, meanOf(k.Length, length))
	}
	return min(mean, length)
}

// warning returns for how long a shock looms: for some outages, but so that most of a gap is calm.
func warning(k Shock, outage float64) int64 {
	const outages, shareOfGap = 5, 0.25
	long := outages * outage
	if k.Gap != nil {
		long = min(long, shareOfGap*k.Gap.Mean())
	}
	return dist.Saturate(long)
}

// forceFirstShocks draws the first occurrences of a mission, so that even a rare one is in most.
func (s *ShockSampler) forceFirstShocks() {
	const often = 0.8
	stream := &s.wear.stream
	s.weight = 1
	for i := range s.shocks {
		k := &s.shocks[i]
		room := int64(k.Until-k.Start) - 1
		actual := dist.ChanceOf(k.first.at(room))
		given := max(actual, often/float64(len(s.shocks)))
		s.due[i] = k.expect(int64(k.Start), k.First, never)
		switch {
		case actual == 0:
		case stream.Float64() < given:
			s.due[i].at = int64(k.Start) + k.first.within(-1, room, stream.Open01())
			s.weight *= actual / given
		default:
			s.weight *= (1 - actual) / (1 - given)
		}
	}
}

// branchOffWear follows an episode that a worn disk begins, after one event and before another.
func (s *ShockSampler) branchOffWear(after, until pending) {
	w := s.wear
	if s.mission.options.Life == nil {
		return
	}
	s.split(after, false)
	ahead, favour, _ := w.expose(until)
	switch {
	case favour == 0:
	case ahead > 1: // it needs no help
		next, fails := w.unbiased(until)
		if fails {
			s.episode(next, true)
		}
	default:
		disk := w.choose(favour)
		share, density := w.early(200, 0.1) // as in force
		s.episode(w.failBefore(until, disk, share, density*w.exposed[disk].favour/favour), true)
	}
}

// advance chooses the next event of the branch, and weighs the choice.
func (s *ShockSampler) advance() (next pending, fails bool) {
	_, at := soonest(s.foreseen)
	s.reveal(s.branch.next(at).at)
	_, at = soonest(s.foreseen)
	next, most := s.branch.next(at), 1.0
	if next.disk == striking { // it may do without another failure
		most = 0.5 / s.crowd
	}
	return s.wear.advanceTo(next, most)
}

// reveal decides which sudden shocks come before a time, and when.
func (s *ShockSampler) reveal(until int64) {
	const often = 0.3
	w := s.wear
	for i := range s.foreseen {
		a := &s.foreseen[i]
		from, to := max(a.from, s.branch.now), min(until, int64(s.shocks[i].Until))
		if !a.isSudden() || a.at != never || from >= to {
			continue
		}
		actual := dist.ChanceOf(float64(to-from) / a.mean)
		given := max(actual, often/float64(len(s.shocks))/s.crowd)
		if w.stream.Float64() < given {
			a.at = min(to-1, from+dist.Saturate(a.mean*dist.HazardOf(float64(actual*w.stream.Float64()))))
			w.weight *= actual / given
		} else {
			a.from = to
			w.weight *= (1 - actual) / (1 - given)
		}
	}
}

// exposedOf returns the working disks of a group of the branch that a shock can strike, in random
// order, and the chances that it strikes 0, 1, ... of them. The disks are valid until the next call.
func (s *ShockSampler) exposedOf(k *biasedShock, g int) (disks []int64, chances []float64) {
	b := &s.branch
	disks = s.exposed[:0]
	for _, disk := range b.options.Shape.Groups[g] {
		_, isTarget := slices.BinarySearch(k.Places, disk)
		if isTarget && !b.disks[disk].down {
			disks = append(disks, disk)
			other := s.wear.stream.Below(uint64(len(disks)))
			disks[len(disks)-1], disks[other] = disks[other], disk
		}
	}
	s.wear.work += 4 + int64(len(disks))
	if k.chances[len(disks)] == nil {
		k.chances[len(disks)] = dist.BinomialChances(len(disks), k.Hits)
	}
	s.exposed = disks
	return disks, k.chances[len(disks)]
}

// risk estimates the chance that a shock loses data if it strikes the branch now, and the number of
// groups that do. It takes the exact chance of each number of hits, and draws only which disks these
// are. So it has no error where that does not matter.
func (s *ShockSampler) risk(k *biasedShock) (chance, losses float64) {
	b := &s.branch
	for g := range b.missing {
		disks, chances := s.exposedOf(k, g)
		ofGroup, ofHits, taken := 0.0, 0.0, 0
		for hits := 1; hits <= len(disks); hits++ {
			if !b.loses(0, int64(g)) { // from then on the risk stays 1
				b.disks[disks[taken]].down = true
				b.missing[g]++
				taken++
				ofHits = s.riskOfGroup(int64(g))
			}
			ofGroup += float64(chances[hits] * ofHits)
		}
		for _, disk := range disks[:taken] {
			b.disks[disk].down = false
		}
		b.missing[g] -= int64(taken)
		chance, losses = chance+float64((1-chance)*ofGroup), losses+ofGroup
	}
	return chance, losses
}

// riskOfGroup estimates the chance that a group of the branch loses data, if its missing disks have
// just failed. It follows Mission.inspect.
func (s *ShockSampler) riskOfGroup(g int64) (chance float64) {
	b, o := &s.branch, &s.branch.options
	if b.loses(0, g) {
		return 1
	}
	if o.Latent == nil && o.Unreadable == 0 {
		return 0
	}
	if o.Code != nil && b.missing[g] >= o.Shape.Tolerates {
		const perDecoding = 16
		s.wear.work += perDecoding * int64(len(o.Shape.Groups[g]))
	}
	for _, disk := range o.Shape.Groups[g] {
		if b.disks[disk].down || !b.loses(0, g, disk) {
			continue
		}
		chance += float64((1 - chance) * o.Unreadable)
		if o.Latent != nil {
			chance += float64((1 - chance) * s.wear.defect(&b.disks[disk]))
		}
	}
	return chance
}

// drawHits chooses the disks that a shock strikes in the branch, and weighs the choice. In one of the
// weakest groups, it often takes any number of hits that is survived as readily as any other.
func (s *ShockSampler) drawHits(k *biasedShock) []int64 {
	const often = 0.7
	b, stream := &s.branch, &s.wear.stream
	share := often
	if !b.whole() {
		share /= s.crowd
	}
	most, weakest := slices.Max(b.missing), uint64(0)
	for _, missing := range b.missing {
		if missing == most {
			weakest++
		}
	}
	isTilted, tilted := stream.Float64() < share, stream.Below(weakest)
	given, rank := 1-share, uint64(0) // given is the chance of the choice over its real chance
	b.struck = b.struck[:0]
	for g, missing := range b.missing {
		disks, chances := s.exposedOf(k, g)
		hits, survived := drawCount(chances, stream.Float64()), min(len(disks), int(max(1, b.options.Shape.Tolerates-missing)))
		if missing == most {
			if isTilted && rank == tilted && survived > 0 {
				hits = 1 + int(stream.Below(uint64(survived)))
			}
			given += float64(share / float64(weakest) * tilt(hits, survived, chances))
			rank++
		}
		b.struck = append(b.struck, disks[:hits]...)
	}
	s.wear.weight /= given
	slices.Sort(b.struck)
	return b.struck
}

// tilt returns how much likelier some hits are if they are drawn evenly from 1 to survived.
func tilt(hits, survived int, chances []float64) float64 {
	switch {
	case survived == 0: // the real chances apply
		return 1
	case hits < 1 || hits > survived:
		return 0
	}
	return 1 / (float64(survived) * chances[hits])
}

// drawCount returns the count at which the sum of the chances passes a uniform number.
func drawCount(chances []float64, uniform float64) (count int) {
	for count < len(chances)-1 && uniform >= chances[count] {
		uniform -= chances[count]
		count++
	}
	return count
}
