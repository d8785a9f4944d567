package hdfs

import (
	"maps"
	"slices"
	"time"

	"nines/nodes"
)

// dataNode keeps replicas, tells the NameNodes of them, and does what the active one orders.
type dataNode struct {
	*Cluster
	env      *nodes.Env
	store    *store
	links    []link
	seen     condition
	copying  int64
	orders   []copying // that it works on, if somebody watches
	scanning bool
}

// link is what a DataNode knows of one NameNode.
type link struct {
	to       nodes.ID
	session  uint64
	changes  []replica // not confirmed yet
	trimmed  int       // changes before these
	answered uint64    // the serial of the newest heartbeat that was
	silent   bool
}

// changesMax is how many changes wait for a NameNode. With more, a full report is shorter.
const changesMax = 5000

func (d *dataNode) Start(env *nodes.Env) {
	index, _ := slices.BinarySearch(d.machines.DataNodes, env.ID())
	d.env, d.store = env, &d.stores[index]
	for _, id := range d.machines.NameNodes {
		d.links = append(d.links, link{to: id})
	}
	if !d.firstStart(env) {
		d.renew()
		d.beat()
	}
	env.Every("heartbeat", d.options.Heartbeat, d.beat)
	if d.carried > 0 {
		env.Every("block scan", d.options.Scan, func() {
			if !d.scanning {
				d.scan(slices.Sorted(maps.Keys(d.store.extents)))
			}
		})
	}
}

// renew begins new sessions, for which the NameNodes will ask for full reports.
func (d *dataNode) renew() {
	d.seen = d.store.condition
	for i := range d.links {
		d.links[i].renew(d.store.next())
	}
}

func (l *link) renew(session uint64) {
	l.session, l.changes, l.trimmed = session, nil, l.trimmed+len(l.changes)
}

func (d *dataNode) beat() {
	if d.seen != d.store.condition {
		d.renew()
	}
	for i := range d.links {
		h := d.heartbeat(&d.links[i])
		d.send(&d.links[i], h, h.serial, false)
	}
}

func (d *dataNode) heartbeat(l *link) heartbeat {
	s := d.store
	return heartbeat{s.index, l.session, s.next(), s.follows, d.copying, d.env.Streams(), s.free(), slices.Clip(l.changes)}
}

func (d *dataNode) report(l *link, full bool) {
	r := blockReport{heartbeat: d.heartbeat(l), full: full}
	if full {
		r.original, r.changes = d.store.report()
	}
	d.send(l, r, r.serial, full)
}

func (d *dataNode) send(l *link, m nodes.Message, serial uint64, full bool) {
	upTo := l.trimmed + len(l.changes)
	d.env.Call(l.to, m, max(d.options.Heartbeat, 10*time.Second), func(m nodes.Message, ok bool) {
		c, _ := m.(commands)
		if serial < l.answered { // orders come only once, but the rest may be out of date
			c.deletions, c.register = nil, false
		} else if l.silent = !ok; ok {
			l.answered = serial
		}
		if ok && upTo > l.trimmed {
			l.changes, l.trimmed = l.changes[upTo-l.trimmed:], upTo
		}
		if c.epoch >= d.store.follows { // a deposed NameNode may not know that it is
			d.obey(c)
		}
		if c.register && !full {
			d.report(l, true)
		}
	})
}

// obey carries out commands. The caller must have checked that their epoch is not below the one
// that the DataNode follows. A deletion names the serial of a replica, so a late one cannot remove
// a newer replica of the same block.
func (d *dataNode) obey(c commands) {
	d.store.follows = max(d.store.follows, c.epoch)
	for _, deletion := range c.deletions {
		if r := d.store.find(deletion.block); r.serial == deletion.serial {
			d.store.set(replica{block: r.block})
		}
		d.changed(deletion.block)
	}
	if c.deletions != nil {
		d.announce()
	}
	for _, o := range c.orders {
		d.repair(o)
	}
}

// changed notes a block for the next heartbeat or report.
func (d *dataNode) changed(id blockID) {
	for i := range d.links {
		if l := &d.links[i]; len(l.changes) < changesMax {
			l.changes = append(l.changes, d.store.find(id))
		} else {
			l.renew(d.store.next())
		}
	}
}

// announce reports the changes at once.
func (d *dataNode) announce() {
	for i := range d.links {
		if !d.links[i].silent {
			d.report(&d.links[i], false)
		}
	}
}

func (d *dataNode) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	request := env.Request()
	acknowledge := func(disks []int) { request.Reply(env, pipelineAck{disks: disks}) }
	switch m := m.(type) {
	case openBlock:
		d.open(m, acknowledge)
	case finishBlock:
		d.finish(m, acknowledge)
	case readBlock:
		d.read(m.block, func(data blockData) { request.Reply(env, data) })
	}
}

// read reads a replica, and reports it if it is corrupt.
func (d *dataNode) read(b block, done func(blockData)) {
	r := d.store.find(b.id)
	if r.state != sound || r.stamp != b.stamp {
		done(blockData{})
		return
	}
	d.store.read(r, func(data []byte, ok, damaged bool) {
		if damaged && d.store.find(b.id) == r {
			r.state = corrupt
			d.store.set(r)
			d.env.Tell(Corrupt, 0)
			d.changed(b.id)
			d.announce()
		}
		done(blockData{ok: ok, piece: r.piece, disk: int(r.disk) + 1, data: data})
	})
}

// scan reads some replicas one after the other, to find those that have rotted.
func (d *dataNode) scan(ids []blockID) {
	if d.scanning = len(ids) > 0; d.scanning {
		d.read(block{id: ids[0], stamp: d.store.find(ids[0]).stamp}, func(blockData) { d.scan(ids[1:]) })
	}
}

// open takes part in a pipeline, and passes the request on. It never replaces a replica by one with
// an older generation stamp.
func (d *dataNode) open(m openBlock, done func(disks []int)) {
	size, old := d.replicaSize(m.block), d.store.find(m.id)
	disk := int(old.disk)
	if old.state == gone || m.repair || d.store.volumes[disk].Dead() {
		disk = d.store.vacancy(size)
	}
	hasGood := old.state == sound && old.stamp == m.stamp && !d.store.volumes[old.disk].Dead()
	displacesPiece := m.repair && hasGood && old.piece != m.piece
	if disk < 0 || old.stamp > m.stamp || displacesPiece {
		done(nil)
		return
	}
	if !m.repair { // what a broken pipeline leaves behind, with a stamp that will be out of date
		d.store.set(replica{block: m.id, serial: d.store.next(), stamp: m.stamp, piece: m.piece, disk: uint8(disk), state: sound})
	}
	next := m
	d.pass(&next.hop, func() nodes.Message { return next }, func(disks []int) { done(append([]int{disk + 1}, disks...)) })
}

// pass sends a message to the next DataNode of a pipeline, if there is one.
func (d *dataNode) pass(h *hop, message func() nodes.Message, done func(disks []int)) {
	if len(h.rest) == 0 {
		done(nil)
		return
	}
	to := h.rest[0]
	h.rest = h.rest[1:]
	d.env.Call(d.machines.DataNodes[to], message(), d.patience(len(h.rest)), func(m nodes.Message, _ bool) {
		ack, _ := m.(pipelineAck)
		done(ack.disks)
	})
}

// patience is the time-out for a DataNode with so many after it. It shrinks along the pipeline,
// so that the neighbour of a silent one accuses it first.
func (c *Cluster) patience(after int) time.Duration {
	return c.options.Timeout + time.Duration(after+1)*c.options.Timeout/12
}

// finish stores a replica while the rest of the pipeline does.
func (d *dataNode) finish(m finishBlock, done func(disks []int)) {
	var own, rest []int
	waiting := 2
	join := func() {
		if waiting--; waiting == 0 && own == nil {
			done(nil)
		} else if waiting == 0 {
			done(append(own, rest...))
		}
	}
	r := replica{block: m.id, serial: d.store.next(), size: d.replicaSize(m.block), stamp: m.stamp, piece: m.piece, disk: uint8(m.disks[0] - 1), state: sound}
	if old := d.store.find(m.id); old.stamp > m.stamp || !m.repair && old.state == gone {
		done(nil)
		return
	}
	d.store.write(r, m.data, m.checksum, func(ok bool) {
		if ok {
			if own = m.disks[:1:1]; m.repair {
				d.env.Tell(Copied, 1)
			}
			d.changed(m.id)
			d.announce()
		}
		join()
	})
	next := m
	next.disks = m.disks[1:]
	d.pass(&next.hop, func() nodes.Message { return next }, func(disks []int) {
		rest = disks
		join()
	})
}

// repair makes the replicas of an order. It says nothing if it fails: the NameNode will
// order them again.
func (d *dataNode) repair(o order) {
	if d.copying++; d.recording != nil {
		d.orders = append(d.orders, copying{o, d.engine.Now()})
	}
	t := &task{Cluster: d.Cluster, env: d.env, speed: d.options.CopySpeed}
	write := func(lanes []lane, disk int) {
		t.pipelines(o.block, lanes, disk, true, func() { d.repaired(o.id) })
	}
	if o.sources == nil {
		d.read(o.block, func(own blockData) {
			l := lane{piece: o.targets[0].piece, data: own.data, left: d.replicaSize(o.block)}
			for _, target := range o.targets {
				l.nodes = append(l.nodes, target.node)
			}
			if own.ok && own.piece == l.piece {
				write([]lane{l}, own.disk)
			} else {
				d.repaired(o.id)
			}
		})
		return
	}
	t.regenerate(o, func(pieces [][]byte, ok bool) {
		if !ok {
			d.repaired(o.id)
			return
		}
		var lanes []lane
		for _, target := range o.targets {
			lanes = append(lanes, lane{piece: target.piece, nodes: []int{target.node}, data: pieces[target.piece], left: d.replicaSize(o.block)})
		}
		write(lanes, 0)
	})
}

// repaired ends the work on an order, well or not.
func (d *dataNode) repaired(id blockID) {
	d.copying--
	if i := slices.IndexFunc(d.orders, func(o copying) bool { return o.id == id }); i >= 0 {
		d.orders = slices.Delete(d.orders, i, i+1)
	}
}
