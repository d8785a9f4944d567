package stripes

import (
	"math"

	"nines/sim/dist"
)

// history is a path of a block. Its weight is how often a block takes such a path in its life.
type history struct {
	*block
	weight   float64
	doubt    doubt
	lasting  doubt // the part of that which belongs to its layout
	crowding int   // of the layout that it began with
	measured bool  // it began in the measured window
}

// branch is a number of histories that go on from one state: with a fault, or by ageing.
type branch struct {
	history
	stratum *stratum
	count   int64

	ages bool
	blow blow
	// The state lasts for this length, unless one of the faults with this total rate ends it.
	length, total float64
}

// isCalm tells whether a fault strikes a whole block. Its time is then uniform, and has no total rate.
func (b *branch) isCalm() bool { return b.total == 0 }

// sampler estimates by splitting. A history follows the block without any further fault, and offers
// each fault that might have come as a branch with its exact weight. Strata decide how many
// histories a branch gets, so that five faults at once are seen as often as one.
type sampler struct {
	mover
	layouts layouts
	strata  strata

	branches []branch // a stack: those of a history are followed when it has ended
	comb     float64  // rounds the numbers of histories; see offer
	spare    []*block
	faults   []blow

	batchSteps float64 // that a batch should take
	stepsMax   int64   // it gives up there
	splitSteps int64   // of this batch, without those of ageing
	depth      int
	drifts     bool
}

func (m *model) newSampler() *sampler {
	return &sampler{
		mover: mover{model: m, place: make([]int, m.machines)}, layouts: m.newLayouts(),
		strata: strata{byKey: make(map[stratumKey]*stratum)}, stepsMax: stepsMax,
		batchSteps: float64(stepsPerHazard * min(max(1, len(m.hazards)), hazardsCounted)),
	}
}

// depthMax bounds the faults in a row after which a block has not been whole.
const depthMax = 100_000

func (s *sampler) gaveUp() bool { return s.steps >= s.stepsMax }

// freshLayouts is how many new blocks a batch begins with.
const freshLayouts = 512

// batch returns an unbiased tally of the life of one block.
func (s *sampler) batch() (t tally) {
	s.fills = s.newFills(&s.draws)
	s.comb, s.splitSteps = s.draws.Float64(), 0
	for range freshLayouts {
		b, weight := s.layouts.fresh(&s.mover)
		s.steps++
		s.offerLayout(history{block: b, weight: weight / freshLayouts, doubt: certain, lasting: certain, crowding: s.layouts.least - 1})
	}
	s.descend(0, &t)
	return t
}

// descend follows the branches above a height of the stack, and all that branch off them.
func (s *sampler) descend(height int, t *tally) {
	s.depth++
	if s.depth > depthMax {
		s.stepsMax = 0
	}
	for len(s.branches) > height {
		last := len(s.branches) - 1
		from := s.branches[last]
		s.branches = s.branches[:last]
		for i := int64(0); i < from.count && !s.gaveUp(); i++ {
			seen := s.follow(&from)
			from.stratum.credit(&seen)
			t.add(&seen)
		}
		s.spare = append(s.spare, from.block)
	}
	s.depth--
}

// follow makes one history of a branch, and returns what it and its descendants have seen.
func (s *sampler) follow(from *branch) (t tally) {
	h, height, steps := from.history, len(s.branches), s.steps
	h.block, s.comb = s.clone(from.block), s.draws.Float64()
	if from.ages {
		s.age(h, &t)
	} else {
		h.now += s.arrival(from)
		if from.isCalm() {
			h.measured = h.now >= s.from
		}
		s.strike(h.block, from.blow)
		s.recover(h, &t)
		s.splitSteps += s.steps - steps
	}
	from.stratum.charge(s.steps - steps)
	s.spare = append(s.spare, h.block)
	s.descend(height, &t)
	return t
}

// arrival draws when a fault comes, given that one does while the state of a branch lasts.
func (s *sampler) arrival(from *branch) float64 {
	length, total := from.length, from.total
	if from.isCalm() {
		return float64(s.draws.Float64() * length)
	}
	return min(length, dist.HazardOf(float64(s.draws.Float64()*dist.ChanceOf(float64(total*length))))/total)
}

// recover follows a block until it is whole or lost, with the weight that no further fault comes.
func (s *sampler) recover(h history, t *tally) {
	var seen tally
	for next := h.next(); next != never && !h.lost; next = h.next() {
		var total float64
		s.faults, total = s.blows(h.block, s.faults[:0])
		total = max(total, rateMin)
		length := next - h.now
		struck := dist.ChanceOf(float64(total * length))
		exposure := h.weight * struck / total

		if h.unavailable == 0 { // how long it has waited before no longer matters
			h.doubt = h.lasting
		}
		exposed := h
		exposed.doubt = h.doubt.and(s.doubtOf(h.block))
		seen.spend(exposed, exposure)
		s.offerFaults(exposed, exposure, length, total)

		h.weight, h.now = h.weight*(1-struck), next
		seen.of[traffic].add(float64(h.weight*float64(s.settle(h.block))), h.doubt)
	}
	if h.lost {
		seen.of[losses].add(h.weight, h.doubt)
	} else {
		s.rest(h.block)
		h.doubt = h.doubt.and(driftDoubt)
		h.lasting = h.doubt
		s.drifts = s.offerLayout(h) || s.drifts
	}
	if h.measured {
		t.add(&seen)
	}
}

// rateMin stands for no faults at all.
const rateMin = 1e-30

// age lets a block live at the real rates, and offers its faults while it is whole and has the
// crowding of the history. It ends when the crowding falls below that, because a block that
// returns from there is offered by the history that makes it return. So no time counts twice.
func (s *sampler) age(h history, t *tally) {
	for h.now < s.to && !h.lost && !s.gaveUp() {
		var total float64
		s.faults, total = s.blows(h.block, s.faults[:0])
		arrives, next := never, h.next()
		if s.layouts.ages && total > 0 {
			arrives = h.now - dist.Log(s.draws.Open01())/total
		}
		if next == never {
			s.rest(h.block)
			crowding := s.crowding(h.block)
			if crowding < h.crowding {
				return
			}
			if crowding == h.crowding {
				s.offerCalm(h, min(arrives, s.to), t)
			}
		}
		h.now = min(arrives, next)
		switch {
		case h.now >= s.to:
			s.steps++
		case arrives < next:
			s.strike(h.block, s.drawBlow(total))
		default:
			s.settle(h.block)
		}
	}
}

func (s *sampler) drawBlow(total float64) blow {
	left := float64(s.draws.Float64() * total)
	for _, b := range s.faults {
		left -= b.rate
		if left < 0 {
			return b
		}
	}
	return s.faults[len(s.faults)-1] // by rounding
}

func (s *sampler) crowding(b *block) int { return max(s.layouts.least, s.layouts.crowding(b)) }

// offerCalm offers the faults of a whole block up to some time.
func (s *sampler) offerCalm(h history, until float64, t *tally) {
	t.time += float64(h.weight * max(0, until-max(h.now, s.from)))
	s.offerFaults(h, h.weight*(until-h.now), until-h.now, 0)
}

// offerLayout offers a whole block for ageing, once for each crowding that it has newly reached,
// and tells whether there is any.
func (s *sampler) offerLayout(h history) (isWorse bool) {
	reached := s.crowding(h.block)
	isWorse = reached > h.crowding
	for h.crowding < reached && h.now < s.to {
		h.crowding++
		s.offer(branch{history: h, ages: true}, stratumKey{crowding: int16(h.crowding), hazard: ageing})
	}
	return isWorse
}

// offerFaults offers the faults that may come in some weighted time of a state.
func (s *sampler) offerFaults(h history, exposure, length, total float64) {
	// Once a block is unreadable, more faults tell nothing new.
	worst := s.width - s.data + 1
	widest := 0.0
	for _, o := range h.outages {
		widest = max(widest, s.hazards[o.hazard].reach)
	}
	for _, b := range s.faults {
		key := stratumKey{widest: math.Float32bits(float32(widest)), crowding: int16(h.crowding), hazard: int32(b.hazard), destroyed: int16(h.destroyed)}
		key.unavailable = int16(min(worst, h.unavailable+b.hits))
		if s.hazards[b.hazard].Harm != Silences {
			key.destroyed = int16(min(worst, h.destroyed+b.hits))
		}
		if s.watchesAll {
			key.outages = int16(len(h.outages))
		}
		h.weight = exposure * b.rate
		s.offer(branch{history: h, blow: b, length: length, total: total}, key)
	}
}

// offer gives a branch as many histories as its stratum wants, with the branch's weight on average.
// The branches of one history are rounded together, like the teeth of a comb, so that a history
// with one successor on average has about one.
func (s *sampler) offer(b branch, key stratumKey) {
	if b.weight < weightMin {
		return
	}
	b.stratum = s.strata.at(key)
	each := b.stratum.admit(b.weight) * s.brake()
	s.comb += b.weight / each
	b.count = floor(s.comb)
	s.comb -= float64(b.count)
	if b.count > 0 {
		b.block, b.weight = s.clone(b.block), each
		s.branches = append(s.branches, b)
	}
}

// brake returns by which factor histories are thinned out. Until the strata know their weights, a
// batch would otherwise split without end.
func (s *sampler) brake() float64 {
	const overrunMax = 2
	return max(1, power(float64(s.splitSteps)/(overrunMax*s.batchSteps), 2))
}

// weightMin keeps weights and their squares within floating-point numbers.
const weightMin = 1e-140

func (s *sampler) clone(b *block) *block {
	clone := new(block)
	if len(s.spare) > 0 {
		clone, s.spare = s.spare[len(s.spare)-1], s.spare[:len(s.spare)-1]
	}
	clone.copyFrom(b)
	return clone
}
