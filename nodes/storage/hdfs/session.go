package hdfs

import (
	"fmt"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
)

// Session is a client that works on single blocks, as the tasks of MapReduce do. Each of its calls
// ends with a reason why it has failed, which is empty if it has not.
type Session struct {
	// Moved is told of the bytes of each stream that has ended; it may be nil.
	Moved func(from, to nodes.ID, bytes int64, write bool)

	client *client
}

// Session makes one for a process.
func (c *Cluster) Session(env *nodes.Env, p ask.Port) *Session {
	return &Session{client: c.Dial(env, p, ask.Habits{Site: c.world.Node(env.ID()).Site()}).(*client)}
}

// Access is a call of a Session that is under way.
type Access struct {
	operation
	ended int64 // bytes of the streams that are over
}

func (s *Session) access(key uint64, write bool, fail func(reason string)) *Access {
	c, a := s.client, new(Access)
	a.operation = operation{task: task{Cluster: c.Cluster, env: c.env}, client: c, asked: ask.Operation{Key: key}, at: c.current}
	a.done = func(answer ask.Answer) { fail(answer.Reason) }
	a.moved = func(route []nodes.Stop, bytes int64) {
		a.ended += bytes
		for i := 1; i < len(route) && s.Moved != nil; i++ {
			s.Moved(route[i-1].Node, route[i].Node, bytes, write)
		}
	}
	return a
}

// Stop ends the call without a word.
func (a *Access) Stop() { a.stop() }

// Moved returns how many bytes have arrived so far.
func (a *Access) Moved() int64 {
	moved := a.ended
	for _, f := range a.flows {
		moved += f.Moved()
	}
	return moved
}

// Location says where a block of a file is.
type Location struct {
	Length  int64
	Holders []nodes.ID // the DataNodes that have all of it, so none if it is erasure-coded
}

const noFile = "there is no such file"

// Locate asks the NameNode for all blocks of a file.
func (s *Session) Locate(key uint64, done func(blocks []Location, reason string)) *Access {
	a := s.access(key, false, func(reason string) { done(nil, reason) })
	a.extra.count = a.schemeOf(key).blocks
	a.ask(request{step: locating}, 0, func(r response) {
		if !r.exists {
			a.fail(noFile)
			return
		}
		blocks := make([]Location, len(r.blocks))
		for i, b := range r.blocks {
			blocks[i].Length = a.length(b.block)
			for _, l := range b.locations {
				if a.schemeOf(key).data == 1 {
					blocks[i].Holders = append(blocks[i].Holders, a.machines.DataNodes[l.node])
				}
			}
		}
		done(blocks, "")
	})
	return a
}

// Read reads a block from the nearest DataNode that has it. If most is not 0, only so many bytes
// take time. data is the real bytes, as far as there are any.
func (s *Session) Read(key uint64, index, most int64, done func(data []byte, reason string)) *Access {
	a := s.access(key, false, func(reason string) { done(nil, reason) })
	a.most, a.extra.count = most, 1
	var try func()
	try = func() {
		a.ask(request{step: locating, index: index}, 0, func(r response) {
			if !r.exists {
				a.fail(noFile)
				return
			}
			b := r.blocks[0]
			a.gather(b, func(data []byte, ok bool) {
				if !ok {
					a.ended = 0
					a.retry(fmt.Sprintf("no DataNode could deliver block %d", index), try)
					return
				}
				if most == 0 {
					a.delivered(b.block, r.value, data)
				}
				done(data[:min(int64(len(data)), a.length(b.block))], "")
			})
		})
	}
	try()
	return a
}

// Write sends bytes through pipelines of DataNodes that the NameNode chooses, block by block. That
// takes the time of a write, but makes no file, because all files have one size.
func (s *Session) Write(bytes, copies int64, done func(reason string)) *Access {
	a := s.access(0, true, done)
	a.place(bytes, copies)
	return a
}

// place asks for the DataNodes of the next block.
func (a *Access) place(bytes, copies int64) {
	size := min(bytes-a.ended, a.options.BlockSize)
	if size <= 0 {
		a.done(ask.Answer{Outcome: ask.OK})
		return
	}
	a.extra = extra{copies, size}
	a.ask(request{step: placing}, 0, func(r response) {
		if int64(len(r.targets)) < min(copies, a.options.Minimum) {
			a.failed = nil
			a.retry("too few DataNodes", func() { a.place(bytes, copies) })
			return
		}
		route, draws := []nodes.Stop{{Node: a.env.ID()}}, a.env.Draw("disk")
		for _, node := range r.targets {
			route = append(route, nodes.Stop{Node: a.machines.DataNodes[node], Disk: a.stores[node].anyDisk(draws.Uint64())})
		}
		a.stream(route, size, func(b *nodes.Breach) {
			if b != nil {
				a.failed = append(a.failed, r.targets[max(0, b.Stop-1)])
			} else {
				a.Moves = append(a.Moves, Move{a.engine.Now(), size, true})
			}
			a.place(bytes, copies)
		})
	})
}

// anyDisk returns a disk that works, counted from 1, or else a dead one.
func (s *store) anyDisk(draw uint64) int64 {
	first := int(draw % uint64(len(s.volumes)))
	ahead := slices.IndexFunc(slices.Concat(s.volumes[first:], s.volumes[:first]), func(v volume) bool { return !v.Dead() })
	return int64((first+max(0, ahead))%len(s.volumes) + 1)
}
