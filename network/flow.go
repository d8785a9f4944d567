package network

import (
	"cmp"
	"container/heap"
	"fmt"
	"slices"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// Transfer is many bytes that go as a stream, not as packets. All transfers share the
// Capacity of the network max-min fairly: none can go faster unless a slower one gives way.
// A transfer has no latency; the messages that begin and end it have.
type Transfer struct {
	// Route is the sender and then the receiver. With more endpoints each passes the bytes on
	// to the next, so that all go as fast as the slowest.
	Route          []ID
	Bytes          int64
	BytesPerSecond int64         // that it never exceeds; 0 is no limit
	Through        []*Pipe       // what else it shares with others, such as disks
	Patience       time.Duration // it is given up when it has stood still so long; 0: never
	// Done is called once, in the cause of the transfer, unless it is stopped. ok is false if
	// its patience ran out.
	Done func(ok bool)
}

// Pipe is something that transfers share.
type Pipe struct {
	capacity int64
	load     int64 // the sum of the rates
	level    int64 // the rate of the flows that it holds back, if it is full
	full     bool
	flows    []crossing
	meters   []*Meter

	// While rates are found.
	round      uint64 // the latest in which it was shared out
	left, open int64  // capacity, and flows, that are not given out yet
	excess     int64  // what the new rates add to the load
}

// crossing is a flow in a pipe, which is the flow's pipe of that index.
type crossing struct {
	flow  *Flow
	index int
}

const (
	unlimited = 1 << 62 // the capacity of a pipe without a limit
	rateMax   = 1 << 40 // of one flow, so that sums of rates fit
)

// NewPipe returns a pipe that carries so many bytes a second.
func NewPipe(bytesPerSecond int64) *Pipe { return &Pipe{capacity: bytesPerSecond} }

// Resize changes what a pipe carries; 0 lets its transfers stand still.
func (n *Network) Resize(p *Pipe, bytesPerSecond int64) {
	if p.capacity != bytesPerSecond {
		p.capacity = bytesPerSecond
		s := n.bulk()
		s.loose = append(s.loose, p)
		s.wake(0)
	}
}

// Flow is a Transfer under way.
type Flow struct {
	transfer Transfer
	flows    *flows
	number   uint64
	cause    sim.Cause
	pipes    []*Pipe
	places   []int // in the flows of each pipe
	held     bool
	severed  int   // the endpoint of the route that cannot be reached; 0: none
	limit    int64 // by its own wish and by faults

	rate  int64
	moved volume // until since
	since sim.Time
	due   sim.Time // when it ends or is given up
	place int      // in flows.byEnd; -1 once it is over

	// While rates are found.
	round  uint64
	next   int64 // its new rate
	frozen bool
}

// flows is all transfers of a network.
type flows struct {
	pipeSet
	sharer
	network *Network
	byEnd   flowHeap
	timer   sim.Timer
	cause   sim.Cause
	begun   uint64
	sharing sim.Time // when rates are found next
	crowded int64    // the mean rate, if the last change reached more than exactMax flows
	stale   bool     // faults have changed
}

// bulk returns the transfers. A network that has none pays nothing for them.
func (n *Network) bulk() *flows {
	if n.flows == nil {
		s := &flows{network: n, sharing: sim.Never, cause: sim.NewCause(n.engine.Source("transfers", sim.NoEntity), 0)}
		s.cards, s.uplinks, s.wires, s.meters = map[ID]*duplex{}, map[string]*duplex{}, map[[2]ID]*Pipe{}, map[string]*Meter{}
		s.core.capacity = cmp.Or(n.topology.Capacity.Core, unlimited)
		s.timer = n.engine.NewTimer(s, sim.Event{Kind: n.engine.Kind("transfer")})
		n.flows = s
	}
	return n.flows
}

// Transfer begins a transfer.
func (n *Network) Transfer(t Transfer) *Flow {
	if len(t.Route) == 0 || min(t.Bytes, t.BytesPerSecond) < 0 || t.Done == nil {
		panic(fmt.Sprintf("network: a transfer needs a route, no negative size or speed, and Done: %+v", t))
	}
	s := n.bulk()
	s.begun++
	f := &Flow{transfer: t, flows: s, number: s.begun, cause: n.engine.Cause(), pipes: slices.Clone(t.Through), since: n.engine.Now()}
	for i, to := range t.Route[1:] {
		f.pipes = s.between(f.pipes, t.Route[i], to)
	}
	f.places = make([]int, len(f.pipes))
	for i, p := range f.pipes {
		f.places[i], p.flows = len(p.flows), append(p.flows, crossing{f, i})
	}
	f.due = f.end()
	heap.Push(&s.byEnd, f)
	f.review()
	return f
}

// Transfers returns how many are under way.
func (n *Network) Transfers() int64 {
	if n.flows == nil {
		return 0
	}
	return int64(len(n.flows.byEnd))
}

// Left returns how many bytes have not arrived.
func (f *Flow) Left() int64 {
	moved := f.moved.plus(f.rate, f.flows.network.engine.Now().Sub(f.since))
	return max(0, f.transfer.Bytes-int64(moved.bytes))
}

// Severed returns the place in the route of the first endpoint that a fault of the network
// cuts off from the one before it; 0 if there is none.
func (f *Flow) Severed() int { return f.severed }

// Hold lets the flow stand still, or go on.
func (f *Flow) Hold(held bool) {
	if f.place >= 0 && f.held != held {
		f.held = held
		f.review()
	}
}

// Stop ends the flow without a call of Done. Stopping twice is harmless.
func (f *Flow) Stop() {
	if f.place < 0 {
		return
	}
	s := f.flows
	f.setRate(0)
	heap.Remove(&s.byEnd, f.place)
	for i, p := range f.pipes {
		last := p.flows[len(p.flows)-1]
		p.flows[f.places[i]], last.flow.places[last.index] = last, f.places[i]
		if p.flows = p.flows[:len(p.flows)-1]; p.full {
			s.loose = append(s.loose, p)
		}
	}
	s.wake(f.transfer.Bytes)
}

// review finds what limits the flow now, besides its pipes.
func (f *Flow) review() {
	s, route := f.flows, f.transfer.Route
	limit := min(cmp.Or(f.transfer.BytesPerSecond, rateMax), rateMax)
	f.severed = 0
	for i := len(route) - 1; i > 0; i-- {
		// A stream needs its acknowledgements, so a cut in one direction stops it too.
		there := s.passes(route[i-1], route[i])
		if limit = min(limit, there); there == 0 || s.passes(route[i], route[i-1]) == 0 {
			limit, f.severed = 0, i
		}
	}
	if f.held {
		limit = 0
	}
	if limit != f.limit || f.round == 0 {
		f.limit = limit
		if s.moving = append(s.moving, f); f.round == 0 {
			s.wake(f.transfer.Bytes)
		} else {
			s.wake(0)
		}
	}
}

// Connected tells whether the faults in force let a transfer between two endpoints move at all.
func (n *Network) Connected(a, b ID) bool {
	return n.epoch == 1 || n.bulk().passes(a, b) > 0 && n.bulk().passes(b, a) > 0
}

// passes returns the rate that faults leave a flow from one endpoint to another, and gives
// their wire the bandwidth of the path that is taken now.
func (s *flows) passes(from, to ID) int64 {
	n := s.network
	machines := [2]ID{n.endpoints[from].machine, n.endpoints[to].machine}
	if machines[0] == machines[1] {
		return rateMax
	}
	c := n.conditions(n.route(n.endpoints[from].site, n.endpoints[to].site), from, to)
	if wire := s.wires[machines]; wire != nil {
		n.Resize(wire, cmp.Or(c.base.BytesPerSecond, unlimited))
	}
	if c.blocked() {
		return 0
	}
	rate := cmp.Or(c.base.BytesPerSecond, rateMax)
	for _, a := range c.changes {
		if factor := a.change.change.Bandwidth; factor != 0 {
			rate = max(1, dist.Saturate(float64(float64(min(rate, s.cardCapacity()))*factor)))
		}
	}
	return rate
}

// setRate changes the rate from now on. Only it may change a rate, because it keeps the load of
// each pipe equal to the sum of its flows' rates, and books the bytes moved at the old rate.
func (f *Flow) setRate(rate int64) {
	now, by := f.flows.network.engine.Now(), rate-f.rate
	f.moved, f.since, f.rate = f.moved.plus(f.rate, now.Sub(f.since)), now, rate
	for _, p := range f.pipes {
		p.load += by
		for _, m := range p.meters {
			m.change(now, by)
		}
	}
}

// end returns when the flow is over if its rate stays as it is.
func (f *Flow) end() sim.Time {
	switch left := f.transfer.Bytes - int64(f.moved.bytes); {
	case left <= 0 && (f.transfer.Bytes > 0 || f.rate > 0): // even an empty one must get through
		return f.since
	case f.rate > 0:
		d := timeFor(uint64(left), uint64(f.rate))
		return f.since.Add(d - time.Duration(f.moved.billionths/uint64(f.rate)))
	case f.transfer.Patience > 0:
		return f.since.Add(f.transfer.Patience)
	}
	return sim.Never
}

// shift notes that the faults in force have changed.
func (n *Network) shift() {
	n.shifted = n.engine.Now()
	n.epoch++
	if n.Transfers() > 0 {
		n.flows.stale = true
		n.flows.wake(0)
	}
}

// exactMax is how many flows may hold each other back and still get new rates at each change.
// With more, that would take minutes. So the beginning or end of a flow is noticed later, together
// with others: by at most one of so many parts of the time that it takes at the mean rate.
const (
	exactMax = 1500
	parts    = 200
)

// wake has rates found anew, once for all that changes at this instant. The change is about a
// flow of so many bytes, or about something else if that is 0.
func (s *flows) wake(bytes int64) {
	at := s.network.engine.Now()
	if s.crowded > 0 {
		at = at.Add(timeFor(uint64(bytes), uint64(s.crowded)) / parts)
	}
	if s.sharing = min(s.sharing, at); !s.timer.Armed() || s.timer.Deadline() > at {
		s.timer.ResetAs(s.cause, at)
	}
}

// Handle ends the flows that are due, and shares the capacity among the others.
func (s *flows) Handle(e *sim.Engine, _ sim.Event) {
	for len(s.byEnd) > 0 && s.byEnd[0].due <= e.Now() {
		f := s.byEnd[0]
		through := f.transfer.Bytes > 0 || f.rate > 0
		f.Stop()
		e.Fold(f.number)
		e.SetCause(f.cause)
		f.transfer.Done(through && f.Left() == 0)
	}
	if s.stale {
		s.stale = false
		for _, f := range s.byEnd {
			f.review()
		}
	}
	if s.sharing <= e.Now() {
		s.reshare()
	}
	next := s.sharing
	if len(s.byEnd) > 0 {
		next = min(next, s.byEnd[0].due)
	}
	if s.timer.Stop(); next != sim.Never {
		s.timer.ResetAs(s.cause, next)
	}
}

func (s *flows) reshare() {
	var sum, moving int64
	for _, f := range s.share() {
		if sum, moving = sum+f.next, moving+min(1, f.next); f.next != f.rate {
			f.setRate(f.next)
			f.due = f.end()
			heap.Fix(&s.byEnd, f.place)
		}
	}
	if s.sharing, s.crowded = sim.Never, 0; moving > exactMax {
		s.crowded = sum / moving
		for _, p := range s.region { // the next change will reach as far, so it need not find that out
			if p.full {
				s.loose = append(s.loose, p)
			}
		}
	}
}

// flowHeap is a heap of flows, by their ends.
type flowHeap []*Flow

func (a flowHeap) Len() int { return len(a) }

func (a flowHeap) Less(i, j int) bool {
	return a[i].due < a[j].due || a[i].due == a[j].due && a[i].number < a[j].number
}

func (a flowHeap) Swap(i, j int) {
	a[i], a[j] = a[j], a[i]
	a[i].place, a[j].place = i, j
}

func (a *flowHeap) Push(f any) {
	f.(*Flow).place = len(*a)
	*a = append(*a, f.(*Flow))
}

func (a *flowHeap) Pop() any {
	last := len(*a) - 1
	f := (*a)[last]
	(*a)[last], *a, f.place = nil, (*a)[:last], -1
	return f
}
