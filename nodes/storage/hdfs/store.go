package hdfs

import (
	"cmp"
	"hash/crc32"
	"maps"
	"slices"

	"nines/nodes"
	"nines/nodes/disk"
)

// store is the directories on the disks of a DataNode, so it outlives the process. The local
// file system is not simulated: a change of a directory is atomic and takes no time.
type store struct {
	cluster     *Cluster
	index, rack int
	volumes     []volume
	changes     map[blockID]replica // how it differs from the image
	extents     map[blockID]extent  // where the real bytes are
	condition   condition
	turn        int // the disk that got the last new replica

	serial  uint64 // numbers replicas, sessions and heartbeats
	follows uint64 // the highest epoch of a NameNode that it has heard of
}

type volume struct {
	*disk.Disk
	erasures uint64 // 0: it has what the image says
	wipes    uint64
	space    int64 // that may be used now
	used     int64
	end      int64   // of the real bytes
	vacant   []int64 // offsets before it
}

// extent is the real bytes of a replica.
type extent struct {
	offset, length int64
	checksum       uint32
	disk           uint8
}

const (
	sector    = 512
	unlimited = 1 << 60
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func checksum(data []byte) uint32 { return crc32.Checksum(data, castagnoli) }

func (s *store) open(c *Cluster, index, rack int, n *nodes.Node) {
	*s = store{cluster: c, index: index, rack: rack, changes: make(map[blockID]replica), extents: make(map[blockID]extent)}
	capacity := cmp.Or(c.options.Capacity, unlimited/int64(len(n.Disks())))
	for i, d := range n.Disks() {
		s.volumes = append(s.volumes, volume{Disk: d, space: capacity})
		d.Watch(func() {
			if s.volumes[i].space = min(capacity, d.Space()); d.Dead() {
				s.volumes[i].space = 0
			}
			if d.Dead() != (s.condition.dead>>i&1 != 0) {
				s.condition = condition{s.condition.dead ^ 1<<i, s.condition.changes + 1}
			}
			if v := &s.volumes[i]; v.wipes != d.Wipes() {
				v.wipes = d.Wipes()
				s.erase(i)
			}
		})
	}
}

func (s *store) next() uint64 {
	s.serial++
	return s.serial
}

// original returns the replica of a block in the image, unless its disk was erased.
func (s *store) original(id blockID) replica {
	if place := slices.Index(s.cluster.holders(id), uint16(s.index)); place >= 0 {
		if r := s.cluster.original(id, place, s.index); s.volumes[r.disk].erasures == 0 {
			file, _ := s.cluster.split(id)
			r.size = s.cluster.replicaSize(block{id: id, key: file})
			return r
		}
	}
	return replica{block: id}
}

// find returns the replica of a block, which may be gone.
func (s *store) find(id blockID) replica {
	if r, changed := s.changes[id]; changed {
		return r
	}
	return s.original(id)
}

// set puts a replica in the place of what there was of its block.
func (s *store) set(r replica) {
	old := s.find(r.block)
	if s.volumes[old.disk].used -= old.size; old.serial != r.serial || r.state == gone {
		if x, real := s.extents[r.block]; real {
			s.volumes[x.disk].vacant = append(s.volumes[x.disk].vacant, x.offset)
			delete(s.extents, r.block)
		}
	}
	s.volumes[r.disk].used += r.size
	if s.changes[r.block] = r; r.state == gone && s.original(r.block).state == gone {
		delete(s.changes, r.block)
	}
	s.cluster.note(r, s.index)
}

// erase loses all that is on a disk.
func (s *store) erase(index int) {
	v, changed := &s.volumes[index], slices.Sorted(maps.Keys(s.changes))
	if s.cluster.recording != nil {
		s.recordErasure(index, changed)
	}
	v.erasures++
	s.condition.changes++
	for _, id := range changed {
		if r := s.changes[id]; r.state != gone && int(r.disk) == index {
			s.set(replica{block: id})
		}
	}
	maps.DeleteFunc(s.extents, func(_ blockID, x extent) bool { return int(x.disk) == index })
	v.used, v.end, v.vacant = 0, 0, nil
	s.cluster.erased()
}

// condition sums up the state of the disks. A disk that dies and returns between two heartbeats
// is a change too, because a report may have missed it.
type condition struct{ dead, changes uint64 }

// report returns the disks that still have what the image says, and all that differs from it.
func (s *store) report() (original uint64, changes []replica) {
	for i := range s.volumes {
		if v := &s.volumes[i]; v.erasures == 0 && !v.Dead() {
			original |= 1 << i
		}
	}
	for _, id := range slices.Sorted(maps.Keys(s.changes)) {
		r := s.changes[id]
		if s.volumes[r.disk].Dead() {
			r = replica{block: id}
		}
		changes = append(changes, r)
	}
	return original, changes
}

// free returns the bytes that the working disks can still take.
func (s *store) free() (bytes int64) {
	for i := range s.volumes {
		bytes += s.room(i)
	}
	return bytes
}

func (s *store) room(index int) int64 {
	return max(0, s.volumes[index].space-s.volumes[index].used)
}

// vacancy returns the next disk in turn that has room for a replica; -1 if there is none.
func (s *store) vacancy(size int64) int {
	for range s.volumes {
		if s.turn = (s.turn + 1) % len(s.volumes); s.room(s.turn) >= size {
			return s.turn
		}
	}
	return -1
}

// allocate finds a place for real bytes. All places have one size.
func (s *store) allocate(index uint8, data []byte) extent {
	v, x := &s.volumes[index], extent{length: int64(len(data)), checksum: checksum(data), disk: index}
	if last := len(v.vacant) - 1; last >= 0 {
		x.offset, v.vacant = v.vacant[last], v.vacant[:last]
	} else {
		x.offset, v.end = v.end, v.end+wholeSectors(s.cluster.carried)
	}
	return x
}

func wholeSectors(bytes int64) int64 { return (bytes + sector - 1) / sector * sector }

// write makes a replica durable, and then enters it in the directory. It fails if the disk was
// erased meanwhile, or a replica with a newer stamp has arrived.
func (s *store) write(r replica, data []byte, checksum uint32, done func(ok bool)) {
	v := &s.volumes[r.disk]
	if len(data) == 0 {
		if !v.Dead() {
			s.set(r)
		}
		done(!v.Dead())
		return
	}
	x, erasures, failed := s.allocate(r.disk, data), v.erasures, false
	x.checksum = checksum
	// Only a write of a whole sector replaces one that is unreadable.
	v.Write(x.offset, append(slices.Clip(data), make([]byte, wholeSectors(x.length)-x.length)...), func(err error) { failed = err != nil })
	v.Sync(func(err error) {
		durable := !failed && err == nil && erasures == v.erasures
		ok := durable && s.find(r.block).stamp <= r.stamp
		if ok {
			s.set(r)
			s.extents[r.block] = x
		} else if erasures == v.erasures {
			v.vacant = append(v.vacant, x.offset)
		}
		done(ok)
	})
}

// read returns the real bytes of a replica. damaged tells that they do not match their checksum,
// or that a sector is unreadable.
func (s *store) read(r replica, done func(data []byte, ok, damaged bool)) {
	x, real := s.extents[r.block]
	v := &s.volumes[r.disk]
	if !real {
		done(nil, !v.Dead(), false)
		return
	}
	v.Read(x.offset, x.length, func(data []byte, err error) {
		ok := err == nil && checksum(data) == x.checksum
		done(slices.Clone(data), ok, !ok && !v.Dead())
	})
}
