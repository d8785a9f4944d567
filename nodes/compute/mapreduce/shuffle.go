package mapreduce

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/sim"
	"nines/sim/words"
)

const (
	// reduceMemory is how much input a reduce keeps off its disk: 70 % of a heap of 1 GB, as in Hadoop.
	reduceMemory = 700_000_000

	// A large job has too many pairs of a map and a reduce for a stream each. So there a reduce
	// fetches a pool of outputs in one stream, from the worker of one of them. The reduces take turns
	// over these, so that each worker and rack sends as many bytes as it would.
	streamsMax = 10_000
	poolsMin   = 8

	penaltyFirst, penaltyMax = 10 * time.Second, time.Minute // before a worker is asked again
)

// shuffle fetches the input of a reduce.
type shuffle struct {
	*run
	pool    int32 // outputs in one stream; 1: each comes from its own worker
	seen    int32 // places on the board that are in batches
	have    bitset
	missing int64
	ready   []*batch
	batches map[int32]*batch // by worker, while they are not being fetched
	flows   []*nodes.Flow
	active  int64
	records []record
	bytes   int64
	spills  bool

	began, advanced sim.Time // when it began, and last got an output
	failures        int64    // of single outputs
	unfetched       []int32  // maps whose output has failed, and is still missing
}

// batch has outputs that are fetched together.
type batch struct {
	worker   int32   // -1: they are a pool
	places   []int32 // on the board
	from, to int32   // the places of a pool
	penalty  time.Duration
}

// Pools returns in how many streams a reduce fetches its input at most, if bytes are only counted.
func (o *Options) Pools() int64 { return max(poolsMin, streamsMax/max(1, o.Reduces)) }

func newShuffle(r *run) *shuffle {
	s := &shuffle{run: r, pool: 1, missing: r.maps, batches: make(map[int32]*batch), began: r.env.Monotonic(), advanced: r.env.Monotonic()}
	if r.options.Program == nil {
		pools := r.options.Pools()
		s.pool, s.spills = int32((r.maps+pools-1)/pools), r.share(scaled(r.input, r.options.Shuffle)) > reduceMemory
	}
	return s
}

// hear takes the latest board.
func (r *run) hear(b board) {
	if s := r.local; b.news() > s.news() {
		for _, place := range b.void[len(s.void):] {
			s.lost.add(place)
		}
		s.board = b
	}
	if r.shuffle != nil && r.stage == shuffling {
		r.shuffle.proceed()
	}
}

func (s *shuffle) stop() {
	for _, f := range s.flows {
		f.Stop()
	}
	s.flows, s.ready, s.batches, s.records = nil, nil, nil, nil
}

func (s *shuffle) over() bool { return s.stopped || s.stage != shuffling }

// proceed makes batches of new outputs, and fetches some at random, so that not all reduces ask one worker.
func (s *shuffle) proceed() {
	if s.over() {
		return
	}
	b := s.local.board
	known, complete := int32(len(b.outputs)), int64(len(b.outputs)-len(b.void)) == s.maps
	for ; s.seen < known && (complete || known-s.seen >= s.pool); s.seen = min(s.seen+s.pool, known) {
		if s.pool == 1 {
			s.enter(s.seen, 0)
		} else {
			s.ready = append(s.ready, &batch{worker: -1, from: s.seen, to: min(s.seen+s.pool, known)})
		}
	}
	for s.active < s.options.Fetches && len(s.ready) > 0 {
		draws := s.env.Draw("next fetch")
		i, last := draws.Below(uint64(len(s.ready))), len(s.ready)-1
		l := s.ready[i]
		s.ready[i], s.ready = s.ready[last], s.ready[:last]
		s.fetch(l)
	}
}

// enter puts an output into the batch of its worker. A new batch waits for a penalty first.
func (s *shuffle) enter(place int32, penalty time.Duration) {
	worker := s.local.board.outputs[place].worker
	l := s.batches[worker]
	if l == nil {
		l = &batch{worker: worker, penalty: penalty}
		if s.batches[worker] = l; penalty == 0 {
			s.ready = append(s.ready, l)
		} else {
			s.postpone(l, penalty)
		}
	}
	l.places = append(l.places, place)
}

func (s *shuffle) postpone(l *batch, by time.Duration) {
	s.env.After(by, func() {
		s.ready = append(s.ready, l)
		s.proceed()
	})
}

func (s *shuffle) needs(place int32) bool {
	return !s.local.lost.has(place) && !s.have.has(s.local.board.outputs[place].task)
}

// serves tells whether an output could be fetched now. Only then may another worker stand in for
// its own. This is knowledge of the simulator, in the place of a fetch that is not simulated.
func (s *shuffle) serves(o output) bool {
	id, seen := s.workers[o.worker], &s.workerChecks[o.worker]
	if now := s.engine.Now(); seen.incarnation != o.incarnation || now.Sub(seen.at) > time.Second {
		*seen = workerCheck{at: now}
		if n := s.world.Node(id); n.Up() && !n.Paused() && n.Disks()[0].Speed() > 0 {
			seen.incarnation = n.Starts()
		}
	}
	return seen.incarnation == o.incarnation && s.world.Network().Connected(id, s.env.ID())
}

// workerCheck is when a worker was last looked at. A large job asks about each one thousands of times a second.
type workerCheck struct {
	at          sim.Time
	incarnation uint64 // 0: it could not serve
}

// gather returns the outputs of a batch that are still needed, and those for which it asks a worker.
func (s *shuffle) gather(l *batch) (all, asked []int32) {
	if l.worker >= 0 {
		delete(s.batches, l.worker)
		all = slices.DeleteFunc(l.places, func(place int32) bool { return !s.needs(place) })
		return all, all
	}
	all = make([]int32, 0, l.to-l.from)
	for place := l.from; place < l.to; place++ {
		switch {
		case !s.needs(place):
		case s.serves(s.local.board.outputs[place]):
			all = append(all, place)
		default:
			s.enter(place, 0)
		}
	}
	if len(all) == 0 {
		return nil, nil
	}
	turn := (s.task + int64(l.from/s.pool)*s.options.Reduces) % int64(len(all))
	return all, all[turn:][:1]
}

func (s *shuffle) fetch(l *batch) {
	all, asked := s.gather(l)
	if len(all) == 0 {
		return
	}
	outputs := s.local.board.outputs
	request, from, bytes := fetch{job: s.job, reduce: s.task}, s.workers[outputs[asked[0]].worker], int64(0)
	for _, place := range asked {
		request.outputs = append(request.outputs, outputs[place].id)
	}
	s.active++
	s.env.Call(from, request, s.options.Timeout, func(m nodes.Message, _ bool) {
		d, _ := m.(delivery)
		if s.over() || !d.found {
			s.failed(l, asked)
			return
		}
		for i, place := range all {
			if d.records != nil {
				bytes += size(d.records[i])
			} else {
				bytes += outputs[place].bytes
			}
		}
		if d.records == nil {
			bytes = s.share(bytes)
		}
		s.stream(from, bytes, func(ok bool) {
			if ok {
				s.arrived(all, d.records, bytes)
			} else {
				s.failed(l, asked)
			}
		})
	})
}

func (s *shuffle) stream(from nodes.ID, bytes int64, done func(ok bool)) {
	route := []nodes.Stop{{Node: from, Disk: 1}, {Node: s.env.ID()}}
	if s.spills && from != s.env.ID() {
		route[1].Disk = 1
	}
	var flow *nodes.Flow
	flow = s.env.Stream(nodes.Stream{Route: route, Bytes: bytes, Patience: s.options.Timeout}, func(b *nodes.Breach) {
		s.flows = slices.DeleteFunc(s.flows, func(f *nodes.Flow) bool { return f == flow })
		s.hauled(from, s.env.ID(), flow.Moved(), ShuffleBytes)
		if b != nil && b.Stop == 1 && s.env.Disks()[0].Speed() == 0 {
			s.fail(noDisk)
		}
		done(b == nil)
	})
	s.flows = append(s.flows, flow)
}

// arrived keeps the first output of each map that it gets, because two attempts may both deliver.
// The reduce begins only when it has exactly one output of every map.
func (s *shuffle) arrived(places []int32, records [][]record, bytes int64) {
	s.active, s.bytes, s.advanced = s.active-1, s.bytes+bytes, s.env.Monotonic()
	for i, place := range places {
		if task := s.local.board.outputs[place].task; !s.have.has(task) {
			s.have.add(task)
			if s.missing--; records != nil {
				s.records = append(s.records, records[i]...)
			}
		}
	}
	if s.missing > 0 {
		s.proceed()
		return
	}
	all := s.records
	s.stop()
	s.runReduce(all, s.bytes)
}

// failed tells the master, and asks that worker again later. The rest of a pool is not at fault.
func (s *shuffle) failed(l *batch, asked []int32) {
	if s.active--; s.over() {
		return
	}
	s.env.Send(s.master, complaint{job: s.job, places: asked})
	if s.isUnhealthy(asked) {
		s.fail("too many of its fetches have failed")
		return
	}
	for _, place := range asked {
		s.enter(place, min(max(penaltyFirst, l.penalty*13/10), penaltyMax))
	}
	if l.worker < 0 {
		s.postpone(l, penaltyFirst)
	}
	s.proceed()
}

// isUnhealthy notes a failed fetch, and tells whether the reduce itself may be what is cut off. The
// rule is Hadoop's checkReducerHealth: five maps or all that are missing have failed, so have half
// of the fetches before, and it has less than half of its input or has stalled.
func (s *shuffle) isUnhealthy(places []int32) bool {
	for _, place := range places {
		s.unfetched = words.Once(s.unfetched, s.local.board.outputs[place].task)
	}
	s.unfetched, s.failures = slices.DeleteFunc(s.unfetched, s.have.has), s.failures+int64(len(places))
	fetched, stalled := s.maps-s.missing, 2*s.env.Monotonic().Sub(s.advanced) >= s.advanced.Sub(s.began)
	oftenFails := int64(len(s.unfetched)) >= min(5, s.missing) && s.failures > max(1, fetched)
	return oftenFails && (fetched < s.missing || stalled)
}
