package modes

import (
	"slices"

	"nines/experiments"
	"nines/sim"
	"nines/sim/dist"
)

// A shock strikes each of its targets with one probability. The occurrence that takes a quorum may be
// one in a billion, so no draw would find it. Instead, the occurrences are divided into patterns whose
// chances are known exactly, and each pattern is drawn by itself (stratified sampling).
//
// One pattern is "a single target". Any other occurrence belongs to the pattern of its least likely
// feature, such as "3 of the 5 machines of db". So whatever else a pattern leaves to chance is more
// likely than that feature, and has a larger share in a pattern of its own.
//
// An occurrence that strikes nothing is no incident. It only delays the next one.

// patternChanceMin is the share of the incidents below which a pattern is left out. Even a shock
// that is always in force spends only 30 ns a year in it.
const patternChanceMin = 1e-15

// shock is the patterns of a risk with Schedule.Hits.
type shock struct {
	parts    []shockPart
	patterns []*pattern
	chance   float64 // that an occurrence strikes something: the sum of those of the patterns
}

// shockPart is the targets of one part, and the binomial distribution of how many are struck.
type shockPart struct {
	Part
	turns   []int64
	exactly []float64 // by count
	atLeast []float64
}

// pattern is the occurrences in which count targets of one part are struck, nothing less likely happens
// to another part, and at least two targets are struck in all. With a count of 0 it is a single target.
type pattern struct {
	part, count int
	chance      float64

	// By part. That of the pattern itself has a limit of 0, and does not enter the chances.
	limit []int     // the most that may be struck
	fits  []float64 // the chance that this part and all later ones keep their limits
	some  []float64 // and that one of them is struck, too
}

// newShock lists the patterns of so many targets. parts is by turn, or nil if all are of one part.
func newShock(hits float64, turns int64, parts []Part, only Part) *shock {
	s := new(shock)
	for turn := range turns {
		part := only
		if parts != nil {
			part = parts[turn]
		}
		i := slices.IndexFunc(s.parts, func(p shockPart) bool { return p.Part == part })
		if i < 0 {
			i = len(s.parts)
			s.parts = append(s.parts, shockPart{Part: part})
		}
		s.parts[i].turns = append(s.parts[i].turns, turn)
	}
	for i := range s.parts {
		s.parts[i].exactly, s.parts[i].atLeast = binomial(len(s.parts[i].turns), hits)
	}
	if turns == 0 {
		return s
	}
	ofAll := dist.BinomialChances(int(turns), hits)
	s.patterns = []*pattern{{chance: ofAll[1]}}
	for i, part := range s.parts {
		for count := 1; count <= len(part.turns); count++ {
			s.patterns = append(s.patterns, s.newPattern(i, count))
		}
	}
	for _, p := range s.patterns {
		s.chance += p.chance
	}
	s.patterns = slices.DeleteFunc(s.patterns, func(p *pattern) bool { return p.chance <= patternChanceMin*s.chance })
	return s
}

// binomial returns the chances that exactly and at least k of n are struck.
func binomial(n int, p float64) (exactly, atLeast []float64) {
	exactly, atLeast = dist.BinomialChances(n, p), make([]float64, n+2)
	for k := n; k >= 0; k-- {
		atLeast[k] = atLeast[k+1] + exactly[k]
	}
	return exactly, atLeast[:n+1]
}

func (s *shock) newPattern(part, count int) *pattern {
	n := len(s.parts)
	p := &pattern{part: part, count: count, limit: make([]int, n), fits: make([]float64, n+1), some: make([]float64, n+1)}
	rarity := s.parts[part].atLeast[count]
	p.fits[n] = 1
	for i, other := range slices.Backward(s.parts) {
		if i == part {
			p.fits[i], p.some[i] = p.fits[i+1], p.some[i+1]
			continue
		}
		var struck float64 // the chance of a count from 1 to the limit
		for k := 1; k < len(other.atLeast); k++ {
			// Of two equally unlikely features, that of the earlier part names the pattern.
			if likelier := other.atLeast[k] > rarity || other.atLeast[k] == rarity && i > part; !likelier {
				break
			}
			p.limit[i], struck = k, struck+other.exactly[k]
		}
		p.fits[i] = float64((other.exactly[0] + struck) * p.fits[i+1])
		p.some[i] = float64(other.exactly[0]*p.some[i+1]) + float64(struck*p.fits[i+1])
	}
	others := p.fits[0]
	if count == 1 {
		others = p.some[0]
	}
	p.chance = float64(s.parts[part].exactly[count] * others)
	return p
}

// drawPattern returns that of a random incident.
func (s *shock) drawPattern(draws *sim.Stream) *pattern {
	at := float64(draws.Float64() * s.chance)
	for _, p := range s.patterns {
		if at < p.chance {
			return p
		}
		at -= p.chance
	}
	return s.patterns[len(s.patterns)-1] // by rounding
}

// drawTurns returns the targets of a random incident of a pattern, in order.
func (s *shock) drawTurns(p *pattern, turns int64, draws *sim.Stream) (struck []int64) {
	if p.count == 0 {
		return []int64{int64(draws.Below(uint64(turns)))}
	}
	lacksSecond := p.count == 1
	for i := range s.parts {
		count := p.count
		if i != p.part {
			count = s.drawCount(p, i, lacksSecond, draws)
			lacksSecond = lacksSecond && count == 0
		}
		struck = append(struck, choose(s.parts[i].turns, count, draws)...)
	}
	slices.Sort(struck)
	return struck
}

// drawCount returns how many targets of another part are struck in a pattern. If needsSome, then this
// part or a later one is struck.
func (s *shock) drawCount(p *pattern, part int, needsSome bool, draws *sim.Stream) int {
	all, later := p.fits[part], p.fits[part+1]
	if needsSome {
		all, later = p.some[part], p.some[part+1]
	}
	exactly, at := s.parts[part].exactly, float64(draws.Float64()*all)
	at -= float64(exactly[0] * later)
	count := 0
	for at >= 0 && count < p.limit[part] {
		count++
		at -= float64(exactly[count] * p.fits[part+1])
	}
	return count
}

// choose returns so many of some turns, all choices being equally likely.
func choose(turns []int64, count int, draws *sim.Stream) []int64 {
	if count == 0 {
		return nil
	}
	turns = slices.Clone(turns)
	for i := range count {
		j := i + int(draws.Below(uint64(len(turns)-i)))
		turns[i], turns[j] = turns[j], turns[i]
	}
	return turns[:count]
}

// blows returns those of an incident of a pattern. They all last as long as the first.
func (s *shock) blows(p *pattern, first experiments.Blow, turns int64, draws *sim.Stream) (all []experiments.Blow) {
	for _, turn := range s.drawTurns(p, turns, draws) {
		all = append(all, experiments.Blow{Fault: first.Fault, Turn: turn, For: first.For})
	}
	return all
}

// StrikeChance returns the chance that an occurrence of the risk strikes some target, and so is an incident.
func (r *Risk) StrikeChance() float64 {
	if r.shock == nil {
		return 1
	}
	return r.shock.chance
}

// IsPoisson tells whether the risk occurs at a constant rate, even while it is in force.
func (r *Risk) IsPoisson() bool { return r.Memoryless && r.Life == nil }

// Spared draws the seconds by which occurrences that strike nothing delay the next incident.
func (r *Risk) Spared(draws *sim.Stream) (seconds float64) {
	if r.shock == nil {
		return 0
	}
	for draws.Float64() >= r.shock.chance {
		gap := max(0, dist.Draw(r.Gaps(), draws)) / 1e9
		if r.IsPoisson() { // the incidents are a Poisson process too, which saves drawing the other occurrences
			return gap / r.shock.chance
		}
		if r.Life != nil {
			gap += r.Blow(0, 0, draws).For.Seconds()
		}
		seconds += gap
	}
	return seconds
}
