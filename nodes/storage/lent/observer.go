package lent

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Step is the value of a quantity from an instant on.
type Step struct {
	At    sim.Time
	Value int64
}

// Series is a quantity over time. It is 0 before its first step.
type Series []Step

// Last returns the value at the end.
func (s Series) Last() int64 {
	if len(s) == 0 {
		return 0
	}
	return s[len(s)-1].Value
}

// History is the truth about a run, which no machine knows. A piece is good if the broker
// lists it, and its device has the right bytes.
type History struct {
	Stored   Series // files that clients expect to be there
	Kept     Series // those with enough good pieces
	Lost     Series // the others, and those that were lost before they were replaced
	Readable Series // files with enough good pieces on devices that are running, while the broker is

	Good    Series // pieces
	Paid    Series // pieces that count for the broker
	Futile  Series // those of them whose file is lost
	Cheated Series // those of them that are with a cheat, and are not good

	Read, Written Series // pieces that repairs have moved so far

	Reads      int64 // of files by clients
	WrongReads int64 // those in which a client got other bytes than were written
}

// observer follows the catalog and the stores, and writes the History.
type observer struct {
	History
	cluster       *Cluster
	promised      map[uint64]bool  // by key
	listed        map[uint64]int64 // by ticket: how many listed pieces have it; only with real bytes
	running       []bool           // by device
	brokerRuns    bool
	readableFiles int64 // files that would be readable if the broker ran
	bad           int64 // pieces that count and are not good
}

// fileTruth and pieceTruth are for the observer alone.
type fileTruth struct {
	good, reachable, paid int64 // pieces
	futile                int64 // of these, as they are counted in History.Futile
	open                  bool  // it is the file of its key
	held, lost, readable  bool  // held: a repair may have it in memory, so it is not lost yet
}

type pieceTruth struct {
	sound, cheat                                 bool // the device has the right bytes; it is a cheat
	listed, good, reachable, paid, bad, unearned bool // as they are counted
}

func (l *observer) open(c *Cluster) {
	l.cluster, l.running, l.brokerRuns = c, make([]bool, len(c.devices)), true
	l.promised, l.listed = make(map[uint64]bool), make(map[uint64]int64)
	for i := range l.running {
		l.running[i] = true
	}
	c.world.Node(c.broker).Disk().Watch(l.publish)
	c.world.Watch(func(i nodes.Incident) {
		runs := i.What == nodes.Started || i.What == nodes.Resumed
		if !runs && i.What != nodes.Crashed && i.What != nodes.Paused {
			return
		}
		if i.Node.ID() == c.broker {
			l.brokerRuns = runs
			l.publish()
		} else if s := c.storeOf(i.Node.ID()); s != nil {
			l.running[s.device] = runs
			l.switched(s)
		}
	})
}

// switched is a short form of note for all pieces of a device that has come or gone. With
// nights, it is most of the observer's work.
func (l *observer) switched(s *store) {
	there := l.canServe(s.device)
	for _, p := range l.piecesOf(s.who) {
		t := &p.file.truth
		if t.reachable += setFlag(&p.truth.reachable, p.truth.good && there); t.readable != (t.reachable >= l.cluster.options.Needed) {
			l.judge(p.file)
		}
	}
}

// canServe tells whether a device could serve a piece.
func (l *observer) canServe(device int) bool {
	return l.running[device] && !l.cluster.stores[device].halted
}

func (l *observer) piecesOf(w who) []*piece {
	if m := l.cluster.catalog.members[w]; m != nil {
		return m.pieces
	}
	return nil
}

func (l *observer) add(s *Series, change int64) {
	now, last := l.cluster.world.Engine().Now(), len(*s)-1
	switch {
	case change == 0:
	case last >= 0 && (*s)[last].At == now:
		(*s)[last].Value += change
	default:
		*s = append(*s, Step{now, s.Last() + change})
	}
}

// setFlag sets a flag, and returns by how much a count of such flags changes.
func setFlag(flag *bool, to bool) int64 {
	if *flag == to {
		return 0
	}
	if *flag = to; to {
		return 1
	}
	return -1
}

// survey looks at all that a member is believed to have.
func (l *observer) survey(w who) {
	for _, p := range l.piecesOf(w) {
		l.inspect(p)
	}
}

// inspect looks at the bytes of a piece. The hashes are true, because clients are honest.
func (l *observer) inspect(p *piece) {
	p.truth.sound = false
	if s := &l.cluster.stores[p.holder.device]; s.who == p.holder.who {
		c, has := s.peek(p.ticket)
		p.truth.sound, p.truth.cheat = has && p.file.hashes.fit(p.index, c), s.cheats
	}
	l.note(p)
}

// note counts a piece anew.
func (l *observer) note(p *piece) {
	t, f := &p.truth, p.file
	listed := f.pieces[p.index] == p
	if l.cluster.options.Real {
		l.listed[p.ticket] += setFlag(&t.listed, listed)
		if l.listed[p.ticket] == 0 {
			delete(l.listed, p.ticket)
		}
	}
	good, paid := setFlag(&t.good, listed && t.sound), setFlag(&t.paid, listed && !p.holder.writtenOff)
	f.truth.good, f.truth.paid = f.truth.good+good, f.truth.paid+paid
	f.truth.reachable += setFlag(&t.reachable, t.good && l.canServe(p.holder.device))
	l.add(&l.Good, good)
	l.add(&l.Paid, paid)
	l.bad += setFlag(&t.bad, t.paid && !t.good)
	l.add(&l.Cheated, setFlag(&t.unearned, t.bad && t.cheat))
	l.judge(f)
}

func (l *observer) judge(f *file) {
	t, needed := &f.truth, l.cluster.options.Needed
	if change := setFlag(&t.readable, t.open && t.reachable >= needed); change != 0 {
		l.readableFiles += change
		l.publish()
	}
	if t.open && !t.held && t.lost != (t.good < needed) {
		change := setFlag(&t.lost, !t.lost)
		l.add(&l.Lost, change)
		if l.add(&l.Kept, -change); t.lost && l.cluster.options.Lost != nil {
			l.cluster.options.Lost()
		}
	}
	var futile int64
	if t.lost {
		futile = t.paid
	}
	l.add(&l.Futile, futile-t.futile)
	t.futile = futile
}

func (l *observer) publish() {
	var readable int64
	if l.brokerRuns && !l.cluster.world.Node(l.cluster.broker).Disk().Dead() {
		readable = l.readableFiles
	}
	l.add(&l.Readable, readable-l.Readable.Last())
}

func (l *observer) admit(f *file) {
	f.truth.open = true
	l.add(&l.Kept, 1)
	l.judge(f)
}

// promise notes whether a key is to have a file. That outlasts the broker's database.
func (l *observer) promise(key uint64, exists bool) {
	had := l.promised[key]
	l.add(&l.Stored, setFlag(&had, exists))
	l.promised[key] = exists
}

func (l *observer) retire(f *file) {
	if l.hold(f, false); !f.truth.lost {
		l.add(&l.Kept, -1)
	}
	f.truth.open = false
	l.judge(f)
}

func (l *observer) hold(f *file, held bool) {
	f.truth.held = held
	l.judge(f)
}

func (l *observer) moved(up bool) {
	if up {
		l.add(&l.Written, 1)
	} else {
		l.add(&l.Read, 1)
	}
}

func (l *observer) delivered(key uint64, value ask.Value, got content) {
	if l.Reads++; !got.equal(l.cluster.code.original(key, value)) {
		l.WrongReads++
	}
}

// History returns what has happened so far.
func (c *Cluster) History() History { return c.observer.History }

// State is the truth about a system at one instant.
type State struct {
	Short   int64 // files that are not lost, of which fewer pieces count than Repair.Below
	Doomed  int64 // files that have too few good pieces, but whose repair is not over
	Repairs int64 // that wait or run, unless no device can take their pieces
	Bad     int64 // pieces that count and are not good
	Misled  bool  // the broker takes a device for absent that runs, or the pieces of one that does not still count
}

// State looks at all files and devices.
func (c *Cluster) State() State {
	s := State{Bad: c.observer.bad}
	for _, f := range c.catalog.all() {
		if !f.truth.lost && f.truth.good < c.options.Needed {
			s.Doomed++
		} else if !f.truth.lost && f.counted < c.options.Repair.Below {
			s.Short++
		}
	}
	b, runs := c.world.Node(c.broker).Protocol().(*broker)
	if !runs || b.env == nil {
		return s
	}
	s.Repairs = b.pending
	for i := range c.stores {
		m, there := c.catalog.members[c.stores[i].who], c.observer.canServe(i)
		seemsAbsent := there && (m == nil || !b.present(m))
		stillCounts := !there && m != nil && !m.writtenOff
		s.Misled = s.Misled || seemsAbsent || stillCounts
	}
	return s
}
