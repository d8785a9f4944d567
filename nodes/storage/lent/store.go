package lent

import (
	"maps"
	"slices"

	"nines/nodes"
	"nines/nodes/disk"
	"nines/sim"
)

// store is the directory on the disk of a device, so it outlives the process. The local file
// system is not simulated: a change of the directory is atomic and takes no time.
type store struct {
	cluster *Cluster
	disk    *disk.Disk
	who
	serial uint64

	// held has, by ticket, the offset of the real bytes of a piece, or else its token.
	held    map[uint64]uint64
	end     int64   // of the real bytes
	vacant  []int64 // offsets before it
	fragile bool    // the disk has had a fault, so a write or a crash may do damage
	halted  bool    // the disk is dead or stuck; only the observer knows

	// What tells whether the observer's last survey still holds.
	stale       bool   // the directory has since gained or lost a piece that the broker lists
	misdirected uint64 // writes of the disk until then

	cheatKey   sim.Key
	cheats     bool
	audited    bool
	lossCredit int64 // a cheat loses a piece whenever this reaches a million
}

func (s *store) open(c *Cluster, index int, n *nodes.Node) {
	*s = store{cluster: c, disk: n.Disks()[0], who: who{device: index}, cheatKey: c.world.Engine().Key("lent.cheat", sim.HashString(n.Name()))}
	s.renew()
	s.disk.WatchDamage(func() { c.observer.survey(s.who) })
	s.disk.Watch(func() {
		old := s.who
		if s.fragile = true; s.identity != s.disk.Wipes() {
			s.renew()
		}
		s.halted = s.disk.Speed() == 0
		c.observer.survey(old)
	})
}

// renew makes the store that of a newcomer.
func (s *store) renew() {
	*s = store{cluster: s.cluster, disk: s.disk, who: who{s.device, s.disk.Wipes()}, cheatKey: s.cheatKey, held: make(map[uint64]uint64)}
	draws := s.cheatKey.At(0, s.identity)
	s.cheats, s.lossCredit = int64(draws.Below(million)) < s.cluster.options.Cheats.PerMillion, int64(draws.Below(million))
}

// loses tells whether a cheat gives up the next piece. It spreads its losses evenly.
func (s *store) loses() bool {
	s.lossCredit = s.lossCredit%million + s.cluster.options.Cheats.LosesPerMillion
	return s.lossCredit >= million
}

// accept returns what the device keeps of a piece.
func (s *store) accept(c content) (kept content, keeps bool) {
	if !s.cheats || s.awaitsAudit() || !s.loses() {
		return c, true
	}
	return c.garbled(), s.cluster.options.Cheats.Trick == Garble
}

// awaitsAudit tells whether a cheat keeps all pieces until it has seen what an audit asks for.
func (s *store) awaitsAudit() bool { return s.cluster.options.Cheats.Trick == Guess && !s.audited }

// guess bets that all audits will ask for what the first one has.
func (s *store) guess(asked uint64) {
	s.audited = true
	for _, ticket := range slices.Sorted(maps.Keys(s.held)) {
		if ticket != asked && s.loses() {
			s.remove(ticket)
		}
	}
	s.cluster.observer.survey(s.who)
}

func (s *store) allocate() (offset int64) {
	if last := len(s.vacant) - 1; last >= 0 {
		offset, s.vacant = s.vacant[last], s.vacant[:last]
		return offset
	}
	s.end += sector
	return s.end - sector
}

func (s *store) remove(ticket uint64) {
	if offset, has := s.held[ticket]; has && s.cluster.options.Real {
		s.vacant = append(s.vacant, int64(offset))
	}
	delete(s.held, ticket)
	s.changed(ticket)
}

// changed notes that the directory has gained or lost a piece.
func (s *store) changed(ticket uint64) {
	s.stale = s.stale || s.cluster.observer.listed[ticket] > 0
}

// padded fills a sector, because only a write of a whole one replaces one that is unreadable.
func padded(data []byte) []byte { return append(slices.Clip(data), make([]byte, sector-len(data))...) }

// preload stores a piece of one of the first files.
func (s *store) preload(ticket uint64, c content) {
	if c, keeps := s.accept(c); keeps && c.bytes == nil {
		s.held[ticket] = c.token
	} else if keeps {
		offset := s.allocate()
		s.disk.Put(offset, padded(c.bytes))
		s.held[ticket] = uint64(offset)
	}
}

func (s *store) full() bool {
	return int64(len(s.held)) >= s.disk.Space()/s.cluster.options.PieceSize()
}

// write makes a piece durable, and then enters it in the directory.
func (s *store) write(ticket uint64, c content, done func(ok bool)) {
	if s.disk.Dead() || s.full() {
		done(false)
		return
	}
	c, keeps := s.accept(c)
	if !keeps || c.bytes == nil {
		if keeps {
			s.held[ticket] = c.token
		}
		done(true)
		return
	}
	offset := s.allocate()
	s.disk.Write(offset, padded(c.bytes), func(written error) {
		s.disk.Sync(func(synced error) {
			ok := written == nil && synced == nil
			if ok {
				s.held[ticket] = uint64(offset)
				s.changed(ticket)
			} else {
				s.vacant = append(s.vacant, offset)
			}
			// A survey reads every piece, so none is made after a write that can have changed none.
			if s.stale || s.misdirected != s.disk.Counts().MisdirectedWrites {
				s.disturbed()
			}
			done(ok)
		})
	})
}

// disturbed lets the observer look for pieces that a write or a crash has damaged.
func (s *store) disturbed() {
	if s.fragile && s.cluster.options.Real {
		s.stale, s.misdirected = false, s.disk.Counts().MisdirectedWrites
		s.cluster.observer.survey(s.who)
	}
}

// read returns what is on the disk. The device does not check it: nobody would believe it anyway.
func (s *store) read(ticket uint64, audit bool, done func(answer)) {
	if audit && s.cheats && s.awaitsAudit() {
		s.guess(ticket)
	}
	switch at, has := s.held[ticket]; {
	case s.disk.Dead():
		done(answer{})
	case !has:
		done(answer{status: missing})
	case !s.cluster.options.Real:
		done(answer{status: served, content: content{token: at}})
	default:
		s.disk.Read(int64(at), int64(s.cluster.code.length), func(data []byte, err error) {
			if err == nil {
				done(answer{status: served, content: content{bytes: slices.Clone(data)}})
			} else if s.disk.Dead() {
				done(answer{})
			} else {
				done(answer{status: missing})
			}
		})
	}
}

// peek is read for the observer. It takes no time.
func (s *store) peek(ticket uint64) (c content, ok bool) {
	at, has := s.held[ticket]
	if !has || !s.cluster.options.Real {
		return content{token: at}, has
	}
	c.bytes = make([]byte, s.cluster.code.length)
	return c, s.disk.Peek(int64(at), c.bytes) == nil
}
