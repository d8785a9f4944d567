package service

import (
	"fmt"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/internal/grow"
	"nines/sim"
)

// Ledger is what the machines of a service have done in all their incarnations, in
// true time. Make one with NewLedger and give it to all of them.
type Ledger struct {
	Visits []Visit // in order of arrival
	Limits []Limit // one for each request that met an adaptive limit, in that order

	// Strained is when a limit last turned a request away, or a call was left out. Drained is
	// when a request last left a rate limit with much of its burst used up.
	Strained, Drained sim.Time
	// Overdrawn is when requests had last been ahead of the rate of a limit for long, and it still allowed them.
	Overdrawn sim.Time

	engine  *sim.Engine
	at      sim.Time // up to which area is made
	present uint64   // requests on the machines
	waiting int64    // those of them whose turn has not come
	over    int      // visits before this one have left
	area    uint64   // present, integrated over time; modulo 2^64, as any sum of sojourns is

	watchers []func(nodes.ID, ask.ID, *ask.Answer)

	// After Pass, Visits has those that are present, and places that are free.
	pass      func(*Visit)
	passLimit func(Limit)
	free      []int
	passed    uint64 // the sum of their sojourns
}

// Visit is one request on a machine.
type Visit struct {
	Arrived sim.Time
	Began   sim.Time // its turn came; sim.Never: it did not
	Freed   sim.Time // its thread or core was free again; sim.Never: it is not yet
	Left    sim.Time // it was answered; sim.Never: it is still there
	Machine uint32   // its nodes.ID
	Outcome Outcome

	Endpoint uint16 // its place among Options.Endpoints
}

// Limit is the adaptive limit of a machine at an instant.
type Limit struct {
	At       sim.Time
	Requests int64
}

// NewLedger returns an empty ledger.
func NewLedger(e *sim.Engine) *Ledger {
	return &Ledger{engine: e, at: e.Now()}
}

// Pass has the ledger hand over each visit when it is over or the ledger is closed, and each limit,
// instead of keeping them. Call it before any request arrives.
func (l *Ledger) Pass(visit func(*Visit), limit func(Limit)) { l.pass, l.passLimit = visit, limit }

// WatchJobs tells a function of each operation that a machine takes, with a nil answer, and of each that
// it answers. The function must not act on the world.
func (l *Ledger) WatchJobs(watch func(machine nodes.ID, job ask.ID, answer *ask.Answer)) {
	l.watchers = append(l.watchers, watch)
}

// report tells the watchers of a job; its response is nil when it arrives.
func (l *Ledger) report(machine nodes.ID, job ask.ID, response nodes.Message) {
	if l == nil || l.watchers == nil {
		return
	}
	var answer *ask.Answer
	if response != nil {
		a := Codec{}.Answer(nil, response)
		answer = &a
	}
	for _, watch := range l.watchers {
		watch(machine, job, answer)
	}
}

// retire passes a visit on if nothing can happen to it any more.
func (l *Ledger) retire(visit int) {
	if v := &l.Visits[visit]; l.pass != nil && v.Left != sim.Never && (v.Began == sim.Never || v.Freed != sim.Never) {
		l.pass(v)
		l.passed += uint64(v.Left.Sub(v.Arrived))
		*v, l.free = Visit{Began: sim.Never}, append(l.free, visit)
	}
}

// Present returns how many requests are on the machines now.
func (l *Ledger) Present() int64 { return int64(l.present) }

// Waiting returns how many of them wait for their turn.
func (l *Ledger) Waiting() int64 { return l.waiting }

// The machine writes through these; without a ledger they do nothing.

// arrived opens the entry of a request and returns its number.
func (l *Ledger) arrived(machine nodes.ID, endpoint int) int {
	if l == nil {
		return 0
	}
	l.advance()
	l.present++
	l.waiting++
	v := Visit{l.at, sim.Never, sim.Never, sim.Never, uint32(machine), Present, uint16(endpoint)}
	if last := len(l.free) - 1; last >= 0 {
		visit := l.free[last]
		l.Visits[visit], l.free, l.over = v, l.free[:last], 0
		return visit
	}
	l.Visits = append(grow.Doubled(l.Visits), v)
	return len(l.Visits) - 1
}

func (l *Ledger) began(visit int) {
	if l != nil {
		l.stopWaiting(visit)
		l.Visits[visit].Began = l.engine.Now()
	}
}

func (l *Ledger) stopWaiting(visit int) {
	if v := &l.Visits[visit]; v.Began == sim.Never && v.Left == sim.Never {
		l.waiting--
	}
}

func (l *Ledger) freed(visit int) {
	if l == nil {
		return
	}
	v := &l.Visits[visit]
	if v.Freed = l.engine.Now(); v.Began != sim.Never { // otherwise it was retired when it left
		l.retire(visit)
	}
}

// worked corrects when a core was free again, as if all work of a visit had been in one piece.
func (l *Ledger) worked(visit int, busy time.Duration) {
	if l != nil && l.Visits[visit].Freed != sim.Never {
		v := &l.Visits[visit]
		v.Freed = min(v.Began.Add(busy), l.engine.Now())
	}
}

// left closes the entry of a request.
func (l *Ledger) left(visit int, outcome Outcome) {
	if l == nil {
		return
	}
	l.advance()
	l.present--
	l.stopWaiting(visit)
	l.Visits[visit].Left, l.Visits[visit].Outcome = l.at, outcome
	if outcome.TurnedAway() {
		l.Strained = l.at
	}
	l.retire(visit)
}

func (l *Ledger) met(limit int64) {
	if l != nil && l.passLimit != nil {
		l.passLimit(Limit{l.engine.Now(), limit})
	} else if l != nil {
		l.Limits = append(l.Limits, Limit{l.engine.Now(), limit})
	}
}

func (l *Ledger) strained() {
	if l != nil {
		l.Strained = l.engine.Now()
	}
}

func (l *Ledger) drained() {
	if l != nil {
		l.Drained = l.engine.Now()
	}
}

// crashed closes the entries of all who are on the machine.
func (l *Ledger) crashed(machine nodes.ID) {
	if l == nil {
		return
	}
	for l.over < len(l.Visits) && l.Visits[l.over].Left != sim.Never {
		l.over++
	}
	for i := l.over; i < len(l.Visits); i++ {
		v := &l.Visits[i]
		if v.Left != sim.Never || v.Machine != uint32(machine) {
			continue
		}
		if v.Began != sim.Never {
			v.Freed = min(v.Freed, l.engine.Now())
		}
		l.left(i, Lost)
	}
}

// advance extends the integral to now.
func (l *Ledger) advance() {
	now := l.engine.Now()
	l.area += uint64(now.Sub(l.at)) * l.present
	l.at = now
}

// Close ends the book-keeping, when the run is over, and holds Little's law: it
// panics if the number of requests present, integrated over time, is not the sum
// of the sojourns, of which some may not be over.
func (l *Ledger) Close() {
	l.advance()
	sojourns := l.passed
	for i := range l.Visits {
		sojourns += uint64(min(l.Visits[i].Left, l.at).Sub(l.Visits[i].Arrived))
	}
	if sojourns != l.area {
		panic(fmt.Sprintf("service: Little's law is broken: the number present integrates to %d ns, the sojourns sum up to %d ns", l.area, sojourns))
	}
	if l.pass == nil {
		return
	}
	for i := range l.Visits {
		if v := &l.Visits[i]; v.Left == sim.Never {
			l.pass(v)
		}
	}
	l.Visits, l.free = nil, nil
}
