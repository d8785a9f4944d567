package hdfs

import (
	"cmp"
	"slices"

	"nines/nodes"
	"nines/nodes/storage/erasure"
)

// task moves blocks to and from DataNodes, for a client or for a repair.
type task struct {
	*Cluster
	env     *nodes.Env
	speed   int64 // of each stream; 0 is no limit
	most    int64 // bytes that it reads of a replica; 0 is all
	failed  []int // DataNodes that have let it down
	flows   []*nodes.Flow
	stopped bool
	moved   func(route []nodes.Stop, bytes int64) // is told of each stream that has ended; may be nil
}

func (t *task) stop() {
	t.stopped = true
	for _, f := range t.flows {
		f.Stop()
	}
}

// call asks a DataNode that has so many after it. done gets nil if there is no answer.
func (t *task) call(node int, m nodes.Message, after int, done func(nodes.Message)) {
	t.env.Call(t.machines.DataNodes[node], m, t.patience(after), func(m nodes.Message, _ bool) {
		if !t.stopped {
			done(m)
		}
	})
}

func (t *task) stream(route []nodes.Stop, bytes int64, done func(*nodes.Breach)) {
	var flow *nodes.Flow
	flow = t.env.Stream(nodes.Stream{Route: route, Bytes: bytes, BytesPerSecond: t.speed, Patience: t.options.Timeout}, func(b *nodes.Breach) {
		t.flows = slices.DeleteFunc(t.flows, func(f *nodes.Flow) bool { return f == flow })
		if t.moved != nil {
			t.moved(route, flow.Moved())
		}
		done(b)
	})
	t.flows = append(t.flows, flow)
}

// lane is the pipeline of one piece of a block.
type lane struct {
	piece uint8
	nodes []int
	data  []byte
	left  int64 // bytes to send

	broke, began bool // in the last try; whether it got past the set-up
}

// pipelines tries all lanes at the same time, reading from a disk of this machine unless that
// is 0. A lane that breaks loses the DataNode at fault.
func (t *task) pipelines(b block, lanes []lane, disk int, repair bool, done func()) {
	waiting := 1
	join := func() {
		if waiting--; waiting == 0 {
			done()
		}
	}
	for i := range lanes {
		l := &lanes[i]
		if l.broke, l.began = false, false; len(l.nodes) == 0 {
			continue
		}
		waiting++
		t.pipeline(hop{b, l.piece, repair, slices.Clone(l.nodes[1:])}, l, disk, func(sound int) {
			if l.broke = sound < len(l.nodes); l.broke {
				t.failed = append(t.failed, l.nodes[sound])
				l.nodes = slices.Delete(l.nodes, sound, sound+1)
			}
			join()
		})
	}
	join()
}

// pipeline writes one lane, and tells done how many DataNodes from the front did their part.
func (t *task) pipeline(h hop, l *lane, disk int, done func(sound int)) {
	ask := func(m nodes.Message, then func(disks []int)) {
		t.call(l.nodes[0], m, len(h.rest), func(m nodes.Message) {
			if ack, _ := m.(pipelineAck); len(ack.disks) < len(l.nodes) {
				done(len(ack.disks))
			} else {
				then(ack.disks)
			}
		})
	}
	ask(openBlock{hop: h}, func(disks []int) {
		route := []nodes.Stop{{Node: t.env.ID(), Disk: int64(disk)}}
		for i, node := range l.nodes {
			route = append(route, nodes.Stop{Node: t.machines.DataNodes[node], Disk: int64(disks[i])})
		}
		l.began = true
		t.stream(route, l.left, func(b *nodes.Breach) {
			if b != nil {
				l.left = b.Left
				done(max(0, int(b.Stop)-1))
				return
			}
			l.left = 0
			ask(finishBlock{hop: h, disks: disks, data: l.data, checksum: checksum(l.data)}, func(disks []int) { done(len(disks)) })
		})
	})
}

// gather reads a block for a client.
func (t *task) gather(b located, done func(data []byte, ok bool)) {
	s := t.schemeOfBlock(b.block)
	t.collect(b, s.dataPieces(), s.readMin, func(pieces [][]byte, ok bool) {
		if ok {
			done(slices.Concat(pieces[:s.data]...), true)
		} else {
			done(nil, false)
		}
	})
}

// regenerate computes lost pieces. It reads from the cheapest sources, unless one of them fails.
func (t *task) regenerate(o order, done func(pieces [][]byte, ok bool)) {
	lost, sources := piecesAt(o.targets), slices.Clone(o.sources)
	cheapest := t.schemeOfBlock(o.block).repairSources(lost, piecesAt(sources))
	slices.SortStableFunc(sources, func(x, y location) int {
		return compareBools(!cheapest.Has(int(x.piece)), !cheapest.Has(int(y.piece)))
	})
	t.collect(located{o.block, sources}, lost, 0, done)
}

// collect gets the wanted pieces of a block. It reads, at the same time, the first replicas from
// which they follow, and at least so many. For a replica that fails it takes the next.
func (t *task) collect(b located, wanted erasure.Set, least int, done func(pieces [][]byte, ok bool)) {
	s := t.schemeOfBlock(b.block)
	queue := slices.Clone(b.locations)
	slices.SortStableFunc(queue, func(x, y location) int {
		return compareBools(slices.Contains(t.failed, x.node), slices.Contains(t.failed, y.node))
	})
	pieces := make([][]byte, s.pieces)
	var present, sought erasure.Set // sought includes present
	suffice := func(have erasure.Set) bool { return have.Len() >= least && s.computes(wanted, have) }
	helps := func(l location) bool {
		onlyCountLacks := s.computes(wanted, sought)
		return !sought.Has(int(l.piece)) && (onlyCountLacks || !s.computes(erasure.SetOf(int(l.piece)), sought))
	}
	var more func()
	more = func() {
		for !suffice(sought) {
			i := slices.IndexFunc(queue, helps)
			if i < 0 {
				break
			}
			l := queue[i]
			queue = slices.Delete(queue, i, i+1)
			sought.Add(int(l.piece))
			t.fetch(b.block, l, func(data []byte, ok bool) {
				if ok {
					pieces[l.piece] = data
					present.Add(int(l.piece))
				} else {
					sought = sought.Without(erasure.SetOf(int(l.piece)))
				}
				more()
			})
		}
		if present != sought {
			return
		}
		ok := suffice(present)
		if ok {
			s.complete(pieces, wanted, present)
		}
		done(pieces, ok)
	}
	more()
}

// compareBools sorts false before true.
func compareBools(a, b bool) int { return int(one(a) - one(b)) }

// fetch reads one replica.
func (t *task) fetch(b block, l location, done func(data []byte, ok bool)) {
	node := l.node
	end := func(data []byte, ok bool) {
		if !ok && !slices.Contains(t.failed, node) {
			t.failed = append(t.failed, node)
		}
		done(data, ok)
	}
	t.call(node, readBlock{block: b}, -1, func(m nodes.Message) {
		r, _ := m.(blockData)
		if !r.ok || r.piece != l.piece {
			end(nil, false)
			return
		}
		route := []nodes.Stop{{Node: t.machines.DataNodes[node], Disk: int64(r.disk)}, {Node: t.env.ID()}}
		t.stream(route, min(t.replicaSize(b), cmp.Or(t.most, unlimited)), func(breach *nodes.Breach) { end(r.data, breach == nil) })
	})
}
