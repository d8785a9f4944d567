package durability

import (
	"math"
	"slices"

	"nines/sim"
	"nines/sim/dist"
)

// Sampler estimates losses of one array that are too rare to be counted, by
// importance sampling.
//
// An episode begins when a disk of a whole array fails. It ends when all disks and
// spares are back, or when data is lost. A sample plays one mission at the real rates.
// At the start of each episode it splits off a copy, in which further disks are made
// to fail before the repair is over:
//
//	mission  ──────╳▒▒▒▒▒────────────────╳▒▒▒▒──────
//	copies         └─╳─╳ lost, 3e-9      └──╳▒▒▒▒ repaired, 0
//
// A loss in a copy counts with its weight: the real chance of what was made to happen,
// divided by the chance that it was given. The sum over all copies has no bias. Weights
// are never clipped. They do not multiply from one episode to the next, so that a long
// mission is as easy as a short one.
//
// This is failure biasing with forcing. See V. Nicola, P. Shahabuddin and M. Nakayama,
// Techniques for fast simulation of models of highly dependable systems (IEEE
// Transactions on Reliability 50(3), 2001).
type Sampler struct {
	mission, branch *Mission
	life, latent    hazard
	waits           []*stretched // repairs and deliveries of the branch
	stream          sim.Stream
	weight          float64    // of the branch
	exposed         []exposure // by disk of the branch
	work            int64
}

// Sample is what one mission contributes. Only the mean of many has a meaning.
type Sample struct {
	Chance float64 // of at least one loss
	Losses float64 // failures that lose data, if the array is renewed
	Work   int64   // about proportional to the time that it took, and the same on all machines
}

// NewSampler returns a sampler for one of the arrays. It returns nil if dist.Hazard does
// not know their lifetimes or latent errors. Options that make no sense panic.
func NewSampler(o Options) *Sampler {
	return newSampler(o, dist.Hazard(o.Life))
}

func newSampler(o Options, life hazard) *Sampler {
	s := &Sampler{life: life, latent: dist.Hazard(o.Latent), exposed: make([]exposure, o.Shape.Disks)}
	if s.life == nil || o.Latent != nil && s.latent == nil {
		return nil
	}
	o.Arrays, o.Observe = 1, nil
	s.mission = New(o)
	o.Life, o.Repair, o.Delivery = nil, s.stretch(o.Repair), s.stretch(o.Delivery)
	s.branch = New(o)
	return s
}

// Sample plays the mission of that number. It depends on no earlier one.
func (s *Sampler) Sample(seed, number uint64) (sum Sample) {
	key := sim.NewKey(seed, number, "rare loss", sim.NoEntity)
	s.stream, s.work = key.At(0, 0), int64(len(s.exposed))
	m := s.mission
	m.Begin(func(purpose string) sim.Key { return sim.NewKey(seed, number, purpose, sim.NoEntity) })
	weight := s.force()
	for m.forget(); len(m.events) > 0 && (m.options.Renew || m.result.Losses == 0); m.forget() {
		if m.whole() {
			lost := float64(weight * s.episode(m.events[0]))
			sum.Losses += lost
			if m.result.Losses == 0 {
				sum.Chance += lost
			}
		}
		m.Step()
		s.work++
	}
	sum.Work = s.work
	return sum
}

// whole tells whether the first array has all its disks and spares. Its next event is
// then a failure.
func (m *Mission) whole() bool {
	for _, missing := range m.missing {
		if missing > 0 {
			return false
		}
	}
	return m.shops[0].stock == m.options.Spares
}

// force makes at least one disk fail in the mission, and returns the weight of that.
func (s *Sampler) force() float64 {
	m := s.mission
	length, disks := int64(m.options.Length), float64(len(m.disks))
	one := s.life.at(length)
	some := dist.ChanceOf(float64(disks * one))
	if some == 0 || one > 1 {
		return 1
	}
	// Of the disks that fail, this one has the lowest number.
	first := int32(dist.Saturate(min(disks-1, math.Floor(dist.HazardOf(float64(some*s.stream.Float64()))/one))))
	m.events = m.events[:0]
	for disk := first + 1; int(disk) < len(m.disks); disk++ {
		m.after(disk, m.options.Life, m.life)
	}
	// If young disks fail most, so that all are at risk together, losses come early.
	share, density := s.early(200, 0.1)
	m.events.push(pending{s.life.within(-1, length, share), first, m.disks[first].life})
	return some / density
}

// early draws a number between 0 and 1, and returns its density too. With some chance it
// is the least of k uniform numbers. Otherwise it is uniform, which bounds the weight.
func (s *Sampler) early(k, chance float64) (share, density float64) {
	rest := s.stream.Open01()
	if s.stream.Float64() < chance {
		rest = dist.Exp(dist.Log(rest) / k)
	}
	return 1 - rest, 1 - chance + float64(chance*k*dist.Exp(float64((k-1)*dist.Log(rest))))
}

// episode estimates the chance that the episode which begins with a failure loses data.
func (s *Sampler) episode(next pending) (chance float64) {
	b := s.split(next)
	for fails := true; s.weight > 0 && next.disk != nobody; next, fails = s.advance() {
		if fails {
			b.now = next.at
			chance += float64(s.weight * s.risk(next.disk))
			b.failed(next.disk)
		} else {
			s.mend(next)
		}
		if b.result.Losses > 0 || b.whole() {
			break
		}
	}
	return chance
}

// mend lets the next event of the branch happen: a repair or a delivery.
func (s *Sampler) mend(next pending) {
	s.branch.Step()
	if int(next.disk) < len(s.exposed) {
		s.exposed[next.disk] = exposure{age: -1}
	}
}

// split copies a whole array just before a failure. The copy knows how old the other disks
// are, but not when they will fail.
func (s *Sampler) split(first pending) *Mission {
	m, b := s.mission, s.branch
	copy(b.disks, m.disks)
	copy(b.shops, m.shops)
	clear(b.missing)
	b.events, b.result = b.events[:0], Result{}
	b.repair, b.latent, b.delivery, b.reading = m.repair, m.latent, m.delivery, m.reading
	for _, wait := range s.waits {
		wait.draws = 0
	}
	for i := range s.exposed {
		s.exposed[i] = exposure{age: -1}
	}
	s.survive(first)
	s.weight = 1
	return b
}

// risk estimates the chance that data is lost if a disk fails now. It follows
// Mission.miss, but takes the chances of read errors in place of draws, because these
// may be rare too.
func (s *Sampler) risk(disk int32) (chance float64) {
	b, o := s.branch, &s.branch.options
	if s.needed(disk) == 1 {
		return 1
	}
	if o.Latent == nil && o.Unreadable == 0 {
		return 0
	}
	for other := range int32(len(b.disks)) {
		read := false
		for _, g := range b.groups[other] {
			remains := other != disk && !b.disks[other].down && slices.Contains(b.groups[disk], g)
			if remains && b.loses(0, g, int64(disk), int64(other)) {
				chance += float64((1 - chance) * o.Unreadable)
				read = true
			}
		}
		if read && o.Latent != nil {
			chance += float64((1 - chance) * s.defect(&b.disks[other]))
		}
	}
	return chance
}

// defect estimates the chance that a disk has a latent error now. It plays the errors
// since the disk was last read, and adds the chance of each to be there now.
func (s *Sampler) defect(d *state) (chance float64) {
	now, scrub := s.branch.now, s.branch.options.Scrub
	for age, clean := now-d.mended, d.read-d.mended; age > clean; clean = 0 {
		s.work += 8
		lasts := int64(never)
		if scrub != nil {
			lasts = int64(dist.Delay(scrub, &s.stream))
		}
		before, from, to := s.latent.at(clean), s.latent.at(max(clean, age-lasts)), s.latent.at(age)
		chance += float64(dist.Exp(before-from) * dist.ChanceOf(to-from))
		comes := before - dist.Log(s.stream.Open01())
		if comes >= from {
			break
		}
		age -= s.latent.reaches(comes, clean, age-lasts) + lasts
	}
	return chance
}
