package durability

// peers are all arrays but the one that a ShockSampler follows.
type peers struct {
	siege

	// Of a loss in that one: when, and the shocks until then.
	lossAt int64
	shocks []occurrence

	losers    int64 // the peers that have lost data
	lastLoser int64
}

func newPeers(o Options) *peers {
	p := new(peers)
	o.Arrays, o.Renew = o.Arrays-1, false
	o.Observe = func(e Event) {
		if e.Kind == Lost && e.Array != p.lastLoser { // the losses of an array at one instant come in a row
			p.losers, p.lastLoser = p.losers+1, e.Array
		}
	}
	p.Mission = New(o)
	return p
}

// missions returns how many missions of one array cost about as much as one of the peers. A sample
// has so many, so that it is not all spent on the peers.
func (p *peers) missions() uint64 {
	const disksPerMission = 256
	return uint64(1 + len(p.disks)/disksPerMission)
}

// shareOfLoss plays the peers, which have just begun, at the real rates. It returns 0 if one loses
// data before the array that is followed, and otherwise that array's share among all that do so at once.
func (s *ShockSampler) shareOfLoss() float64 {
	const disksPerWork = 8 // a draw of a hit is cheap
	p := s.peers
	p.reset()
	p.losers, p.lastLoser = 0, -1
	s.wear.work += int64(len(p.disks))
	for shocks := p.shocks; ; s.wear.work++ {
		shockAt := int64(never)
		if len(shocks) > 0 {
			shockAt = shocks[0].at
		}
		next := p.next(shockAt)
		// Several shocks at one instant still come one after the other.
		hasLostBefore := int64(p.result.FirstLoss) < p.lossAt || next.disk == striking && p.losers > 0
		switch {
		case hasLostBefore:
			return 0
		case next.disk == nobody || next.at > p.lossAt:
			return 1 / float64(1+p.losers)
		case next.disk == relieving:
			p.relieve()
		case next.disk == striking:
			p.strike(shocks[0], p.draw(&s.shocks[shocks[0].shock].Shock, &s.wear.stream))
			shocks = shocks[1:]
			s.wear.work += int64(len(p.disks)) / disksPerWork
		default:
			p.Step()
		}
	}
}
