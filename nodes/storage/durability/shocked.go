package durability

import (
	"slices"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// ShockSampler estimates the rare losses of arrays under shocks, with or without wear.
//
// Like a Sampler, it plays a mission of one array at the real rates, and splits off a branch for each
// episode. An episode begins in one of two ways:
//
//	mission  ─────────────────┬────────⚡▒▒▒▒────────────
//	wear      └─╳─⚡ lost      │              └──╳▒▒▒▒     is forced into each calm interval
//	shock                     └─╳──────⚡ lost             begins with a shock, or shortly before
//
// A shock with exponential gaps is sudden: a branch makes it come during a repair. Any other shock
// looms for some time before it strikes, and that time belongs to its episode. So a branch can make a
// disk fail just before it, which the mission would seldom do.
//
// One shock reaches all arrays, so they do not lose data independently. The chance that any does is the
// sum over the arrays of the chance to be the first. So a loss in a branch is weighed by what the other
// arrays make of the same shocks: it counts nothing after an earlier loss, and is shared with those at
// the same instant (R. Karp and M. Luby, Monte-Carlo algorithms for enumeration and reliability
// problems, FOCS 1983).
type ShockSampler struct {
	wear            *Sampler
	shocks          []biasedShock
	mission, branch siege
	due, foreseen   []arrival // by shock: in the mission, and in the branch
	weight          float64   // of the mission
	sum             Sample

	// crowd is 1 and the mean number of shocks during one outage. The more there are, the less each
	// is biased, or the weights of an episode would multiply without bound.
	crowd float64

	peers   *peers  // nil if there is one array
	exposed []int64 // memory that calls reuse
}

// biasedShock is a Shock with what a branch needs.
type biasedShock struct {
	Shock
	first   hazard
	length  dist.Distribution // stretched
	warning int64             // for how long it looms
	chances [][]float64       // by the number of exposed disks: their dist.BinomialChances, once it is needed
}

// NewShockSampler returns a sampler for all the arrays, whose groups must not share disks. Life may be
// nil. It returns nil if dist.Hazard does not know the lifetimes, the latent errors, or the time to
// the first occurrence of a shock. Options that make no sense panic.
func NewShockSampler(o Options, shocks []Shock) *ShockSampler {
	life := func(float64) float64 { return 0 }
	if o.Life != nil {
		life = dist.Hazard(o.Life)
	}
	wear := newSampler(o, life)
	if wear == nil {
		return nil
	}
	s := &ShockSampler{
		wear: wear, mission: siege{Mission: wear.mission}, branch: siege{Mission: wear.branch},
		due: make([]arrival, len(shocks)), foreseen: make([]arrival, len(shocks)), crowd: 1,
	}
	outage := longestOutage(&wear.mission.options, shocks)
	for _, k := range shocks {
		if k.Until == 0 || k.Until > o.Length {
			k.Until = o.Length
		}
		if k.First == nil {
			k.First = dist.Constant(time.Duration(0))
		}
		biased := biasedShock{
			Shock: k, first: dist.Hazard(k.First), length: wear.stretch(k.Length), warning: warning(k, outage),
			chances: make([][]float64, o.Shape.Disks+1),
		}
		if biased.first == nil {
			return nil
		}
		if k.Gap != nil {
			s.crowd += outage / max(1, k.Gap.Mean())
		}
		s.shocks = append(s.shocks, biased)
	}
	if o.Arrays > 1 {
		s.peers = newPeers(o)
	}
	return s
}

// Sample returns what the missions of that number contribute, for all the arrays together. It depends
// on no earlier one.
func (s *ShockSampler) Sample(seed, number uint64) Sample {
	s.wear.stream, s.wear.work = sim.NewKey(seed, number, "rare loss", sim.NoEntity).At(0, 0), 0
	s.sum = Sample{}
	missions := uint64(1)
	if s.peers != nil {
		missions = s.peers.missions()
	}
	for i := range missions {
		s.play(func(purpose string) sim.Key { return sim.NewKey(seed, number, purpose, i) })
	}
	if s.peers != nil {
		scale := float64(s.peers.options.Arrays+1) / float64(missions)
		s.sum.Losses = float64(s.sum.Losses * scale)
		if s.sum.Chance > 0 {
			s.peers.Begin(func(purpose string) sim.Key { return sim.NewKey(seed, number, purpose, missions) })
			s.sum.Chance = float64(s.sum.Chance * float64(scale*s.shareOfLoss()))
		}
	}
	s.sum.Work = s.wear.work
	return s.sum
}

// play adds what the episodes of one mission contribute.
func (s *ShockSampler) play(key func(purpose string) sim.Key) {
	m := &s.mission
	m.Begin(key)
	m.reset()
	s.wear.work += 16 + int64(len(m.disks))
	s.forceFirstShocks()
	last := pending{disk: -1} // no disk has survived anything
	for last.disk != nobody && (m.options.Renew || m.result.Losses == 0) {
		calmEnds := s.endOfCalm(last)
		s.branchOffWear(last, calmEnds)
		wearComesFirst := m.upcoming().before(calmEnds)
		if !wearComesFirst && calmEnds.disk != nobody {
			s.split(calmEnds, true)
			s.episode(s.advance())
		}
		last = s.playEpisode()
	}
}

// endOfCalm returns when the episode of the next shock begins, unless a disk fails before.
func (s *ShockSampler) endOfCalm(last pending) pending {
	end := pending{at: int64(s.mission.options.Length), disk: nobody}
	for i, a := range s.due {
		if a.at == never {
			continue
		}
		begins := a.at
		if !a.isSudden() {
			begins = max(last.at, a.at-s.shocks[i].warning)
		}
		end = earlier(end, pending{at: begins, disk: striking})
	}
	return end
}

// isCalm tells whether an array is whole, and no shock looms.
func (s *ShockSampler) isCalm(g *siege, arrivals []arrival) bool {
	for i, a := range arrivals {
		if !a.isSudden() && a.at != never && a.at-s.shocks[i].warning <= g.now {
			return false
		}
	}
	return g.whole()
}

// playEpisode plays the mission until it is calm again, or has lost data. It returns the last event.
func (s *ShockSampler) playEpisode() (last pending) {
	m, stream := &s.mission, &s.wear.stream
	for losses := m.result.Losses; ; {
		shock, at := soonest(s.due)
		last = m.next(at)
		s.wear.work++
		switch last.disk {
		case nobody:
			return last
		case relieving:
			m.relieve()
		case striking:
			k, o := &s.shocks[shock], occurrence{shock: shock, at: at}
			o.until, s.due[shock] = k.occur(at, k.Length, stream)
			m.strike(o, m.draw(&k.Shock, stream))
		default:
			m.Step()
		}
		if m.result.Losses > losses || s.isCalm(m, s.due) {
			m.reliefs = m.reliefs[:0] // any that are left are for disks that a renewal has replaced
			return last
		}
	}
}

// split begins a branch after an event of the calm mission. It forgets the sudden shocks, except one
// that is due at this instant if the episode is that of a shock.
func (s *ShockSampler) split(after pending, ofShock bool) {
	s.wear.split(after)
	s.branch.reset()
	s.branch.now = after.at
	copy(s.foreseen, s.due)
	for i := range s.foreseen {
		a := &s.foreseen[i]
		isDue := ofShock && a.at == after.at
		if a.isSudden() && !isDue {
			a.at = never
		}
	}
}

// episode adds the chance that a branch loses data, from its first event on.
func (s *ShockSampler) episode(next pending, fails bool) {
	b := &s.branch
	for ; s.wear.weight > 0 && next.disk != nobody; next, fails = s.advance() {
		b.now = next.at
		switch {
		case fails:
			risk := s.wear.risk(next.disk)
			s.credit(risk, risk, nil)
			b.failed(next.disk)
		case next.disk == relieving:
			b.relieve()
		case next.disk == striking:
			s.strike()
		default:
			s.wear.mend(next)
		}
		if b.result.Losses > 0 || s.isCalm(b, s.foreseen) {
			return
		}
	}
}

// strike lets the next shock of the branch occur.
func (s *ShockSampler) strike() {
	shock, at := soonest(s.foreseen)
	k, o := &s.shocks[shock], occurrence{shock: shock, at: at, until: never}
	chance, losses := s.risk(k)
	s.credit(chance, losses, []occurrence{o})
	struck := s.drawHits(k)
	for _, disk := range struck {
		s.wear.exposed[disk] = exposure{age: -1} // of the disk that takes its place
	}
	next := &s.foreseen[shock]
	o.until, *next = k.occur(at, k.length, &s.wear.stream)
	if next.isSudden() {
		next.at = never
	}
	s.branch.strike(o, struck)
}

// credit counts the chance that the branch loses data now, and the expected number of its groups that
// do. cause has the occurrence that does it, if it is not wear.
func (s *ShockSampler) credit(chance, losses float64, cause []occurrence) {
	weight := float64(s.weight * s.wear.weight)
	s.sum.Losses += float64(weight * losses)
	chance = float64(chance * weight)
	if s.mission.result.Losses > 0 || chance == 0 {
		return
	}
	s.sum.Chance += chance
	// One of a sample's losses stands for all, chosen by its weight.
	if s.peers != nil && s.wear.stream.Float64() < chance/s.sum.Chance {
		s.peers.lossAt, s.peers.shocks = s.branch.now, slices.Concat(s.mission.past, s.branch.past, cause)
	}
}
