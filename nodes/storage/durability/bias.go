package durability

import (
	"math"
	"slices"

	"nines/sim"
	"nines/sim/dist"
)

// The constants of this file decide how fast a Sampler's estimate gets narrow. The
// weights make up for them, so they do not change its mean.

// exposure is what a branch knows of a disk that works.
type exposure struct {
	age    int64   // that it has survived, in ns
	hazard float64 // cumulative, at that age
	ahead  float64 // further hazard until the next repair or delivery
	favour float64 // how likely it is to be chosen to fail, relative to the others
}

// nobody is the disk of the end of the mission, which comes after all other events.
const nobody = math.MaxInt32

// advance chooses the next event of the branch, and weighs the choice: a disk fails, or
// all survive until the next repair or delivery.
func (s *Sampler) advance() (next pending, fails bool) {
	return s.advanceTo(s.branch.upcoming(), 1)
}

// upcoming returns the next event, or else the end of the mission.
func (m *Mission) upcoming() pending {
	m.forget()
	if len(m.events) == 0 {
		return pending{at: int64(m.options.Length), disk: nobody}
	}
	return m.events[0]
}

// advanceTo is advance for any next event. No failure before it gets a chance above most, unless that
// is its real one, or nothing else is left to happen.
func (s *Sampler) advanceTo(next pending, most float64) (_ pending, fails bool) {
	b := s.branch
	ahead, favour, needed := s.expose(next)
	if ahead > max(0.7, needed/2) || favour == 0 {
		return s.unbiased(next)
	}
	// Failure and repair swap their chances, so that one of each leaves the weight as it is.
	actual := dist.ChanceOf(ahead)
	given := max(actual, min(1-actual, 0.9, most))
	switch {
	case next.disk == nobody:
		given = 1
	case b.options.Delivery != nil: // the worst may come after the next event
		given = max(actual, min(0.6, most))
	}
	if s.stream.Float64() >= given {
		s.weight *= s.survive(next) / (1 - given)
		return next, false
	}
	disk := s.choose(favour)
	if len(s.waits) > 0 && b.options.Discipline == Parallel { // a later repair may end sooner
		needed = float64((needed + 1) / 2)
	}
	share, density := s.early(needed+ahead, 0.8) // the other failures need time, too
	return s.failBefore(next, disk, share, given*density*s.exposed[disk].favour/favour), true
}

// failBefore makes a disk the first to fail before an event, when a share of its chance to do so is
// used up. given is the density with which all that was chosen.
func (s *Sampler) failBefore(until pending, disk int32, share, given float64) pending {
	e := s.exposed[disk]
	next := pending{at: s.branch.disks[disk].born + s.life.within(e.age, s.ageAt(disk, until), share), disk: disk}
	s.weight *= s.survive(next) * dist.ChanceOf(e.ahead) / given
	return next
}

// expose finds the hazard of each disk until an event, and favours disks that bring a
// loss nearer. It returns the sums of both, and how many more failures lose data.
func (s *Sampler) expose(until pending) (ahead, favour, needed float64) {
	b := s.branch
	least := max(1, b.options.Shape.Tolerates+1-slices.Max(b.missing))
	age, hazard := int64(-1), 0.0
	for disk := range int32(len(b.disks)) {
		e := &s.exposed[disk]
		if e.favour = 0; b.disks[disk].down {
			continue
		}
		if own := s.ageAt(disk, until); own != age { // most disks are equally old
			age, hazard = own, s.life.at(own)
		}
		e.ahead = max(0, hazard-e.hazard)
		if e.favour = e.ahead; s.needed(disk) > least {
			e.favour /= float64(len(b.disks))
		}
		ahead += e.ahead
		favour += e.favour
	}
	if b.options.Delivery != nil {
		least += b.shops[0].stock
	}
	s.work += 16 + int64(len(b.disks))
	return ahead, favour, float64(least)
}

// needed returns how many failures lose data, if that of a disk is the first. With a
// Code it may take more, unless the answer is 1.
func (s *Sampler) needed(disk int32) int64 {
	b, missing := s.branch, int64(0)
	for _, g := range b.groups[disk] {
		if b.loses(0, g, int64(disk)) {
			return 1
		}
		missing = max(missing, b.missing[g])
	}
	return max(2, b.options.Shape.Tolerates+1-missing)
}

// choose draws a disk by its favour.
func (s *Sampler) choose(total float64) (chosen int32) {
	left := float64(total * s.stream.Float64())
	for disk, e := range s.exposed {
		if e.favour > 0 && left >= 0 {
			chosen, left = int32(disk), left-e.favour
		}
	}
	return chosen
}

// unbiased lets disks fail at their real rates, where they need no help.
func (s *Sampler) unbiased(until pending) (next pending, fails bool) {
	next = until
	for i, e := range s.exposed {
		if left, disk := -dist.Log(s.stream.Open01()), int32(i); e.favour > 0 && left < e.ahead {
			age := s.life.reaches(e.hazard+left, e.age, s.ageAt(disk, until))
			if p := (pending{at: s.branch.disks[disk].born + age, disk: disk}); p.before(next) {
				next, fails = p, true
			}
		}
	}
	s.survive(next)
	return next, fails
}

// survive lets all other disks live until an event, and returns the chance of that.
func (s *Sampler) survive(until pending) float64 {
	sum, age, hazard := 0.0, int64(-1), 0.0
	for disk := range int32(len(s.exposed)) {
		if disk == until.disk || s.branch.disks[disk].down {
			continue
		}
		if own := s.ageAt(disk, until); own != age {
			age, hazard = own, s.life.at(own)
		}
		if e := &s.exposed[disk]; age > e.age {
			sum += hazard - e.hazard
			e.age, e.hazard = age, hazard
		}
	}
	return dist.Exp(-sum)
}

// ageAt returns the last age at which a disk fails before an event. Recorded lifetimes
// let several disks fail at one instant, in the order of their numbers.
func (s *Sampler) ageAt(disk int32, p pending) int64 {
	if disk > p.disk {
		p.at--
	}
	return p.at - s.branch.disks[disk].born
}

// stretched is a time to wait that is often long at its first draws in an episode,
// because most losses happen during unusually long repairs.
type stretched struct {
	dist.Distribution
	hazard  hazard
	sampler *Sampler
	draws   int64 // in this episode
}

// stretch returns the distribution for the branch. One that varies little stays as it is.
func (s *Sampler) stretch(d dist.Distribution) dist.Distribution {
	h := dist.Hazard(d)
	if h == nil || dist.Deviation(d) < 0.2*d.Mean() {
		return d
	}
	wait := &stretched{Distribution: d, hazard: h, sampler: s}
	s.waits = append(s.waits, wait)
	return wait
}

// Sample draws the hazard at which the wait ends. Really it is exponential with mean 1.
func (d *stretched) Sample(stream *sim.Stream) float64 {
	const often = 0.8
	o, ends := &d.sampler.branch.options, 0.0
	draw := func() float64 { return -dist.Log(stream.Open01()) }
	switch d.draws++; {
	case d.draws == 1: // all other failures must fit into it
		mean := float64(o.Shape.Tolerates + 1)
		if ends = draw(); stream.Float64() < often {
			ends = float64(ends * mean)
		}
		d.sampler.weight /= 1 - often + float64(often/mean*dist.Exp(ends-ends/mean))
	case d.draws <= o.Shape.Tolerates && o.hasRepairer(d.draws-1): // it must not end at once
		if ends = draw(); stream.Float64() < often {
			ends += draw()
		}
		d.sampler.weight /= 1 - often + float64(often*ends)
	default:
		return dist.Draw(d.Distribution, stream)
	}
	if ends > d.hazard.at(int64(o.Length)) {
		return math.Inf(1)
	}
	return float64(d.hazard.reaches(ends, -1, int64(o.Length)))
}

// hazard is a cumulative hazard, as dist.Hazard returns it.
type hazard func(float64) float64

// at returns the hazard of all times that are rounded to an age, in ns, or less. It is
// finite, so that two can be subtracted.
func (h hazard) at(age int64) float64 {
	x := float64(age)
	switch {
	case age < 0:
		return 0
	case age < 1<<52:
		x += 0.5
	case dist.Saturate(x) > age:
		x = math.Nextafter(x, 0)
	}
	return min(h(x), 1e9)
}

// within returns the age by which a share of the failures between two ages has happened.
func (h hazard) within(low, high int64, share float64) int64 {
	before := h.at(low)
	return h.reaches(before+dist.HazardOf(float64(share*dist.ChanceOf(h.at(high)-before))), low, high)
}

// reaches returns the first age above low, and at most high, that has a hazard, to within
// a millionth of the way. It interpolates, which is fast where the hazard is smooth, and
// halves, which finds its steps.
func (h hazard) reaches(target float64, low, high int64) int64 {
	below, above := h.at(low), h.at(high)
	near := 1e-6 * (target - below)
	for step := 0; low+1 < high; step++ {
		share := 0.5
		if step%3 < 2 && step < 24 && above > below {
			share = min(1, (target-below)/(above-below))
		}
		age := min(high-1, low+max(1, dist.Saturate(share*(float64(high-1-low)+1))))
		switch there := h.at(age); {
		case math.Abs(there-target) < near:
			return age
		case there < target:
			low, below = age, there
		default:
			high, above = age, there
		}
	}
	return high
}
