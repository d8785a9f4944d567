package hdfs

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"nines/nodes/view"
	"nines/sim"
)

const (
	// What a picture has room for.
	blocksShown = 7
	nodesShown  = 24

	// A picture looks for trouble among so many of the first blocks, and a quarter as many of the
	// latest edits. Where bytes may rot, it reads no more than sampledBytes of each copy in all.
	sampled      = 400
	sampledBytes = 256 << 10
)

// recording is the past that a picture needs.
type recording struct {
	lost   []blockID            // the first that were
	wiped  map[[2]int]sim.Time  // by DataNode and disk: when it lost what the image says
	erased map[blockID][]former // replicas that were made during the run

	// By DataNode, a bit for each disk that has had a fault. Only their bytes are worth reading.
	suspect []uint64
}

// former is a replica that was erased.
type former struct {
	holding
	at sim.Time
}

// copying is an order that a DataNode works on.
type copying struct {
	order
	since sim.Time
}

// Record lets the cluster keep where lost replicas were, and which are being made, for DrawBlocks.
func (c *Cluster) Record() {
	c.recording = &recording{wiped: map[[2]int]sim.Time{}, erased: map[blockID][]former{}, suspect: make([]uint64, len(c.stores))}
	for node := 0; c.options.Rots && node < len(c.stores); node++ {
		for i, v := range c.stores[node].volumes {
			wipes, mark := v.Wipes(), func() { c.recording.suspect[node] |= 1 << i }
			v.WatchDamage(mark)
			v.Watch(func() {
				if wipes == v.Wipes() {
					mark()
				}
				wipes = v.Wipes()
			})
		}
	}
}

// lose notes that a block is lost for good.
func (c *Cluster) lose(id blockID) {
	if r := c.recording; r != nil && !c.lost[id] && len(r.lost) < sampled/8 {
		r.lost = append(r.lost, id)
	}
	c.lost[id] = true
}

// recordErasure notes what a disk is about to lose. ids are the changes of its store.
func (s *store) recordErasure(disk int, ids []blockID) {
	r, now := s.cluster.recording, s.cluster.engine.Now()
	if s.volumes[disk].erasures == 0 {
		r.wiped[[2]int{s.index, disk}] = now
	}
	for _, id := range ids {
		if had := s.changes[id]; had.state != gone && int(had.disk) == disk {
			others := slices.DeleteFunc(r.erased[id], func(f former) bool { return f.node == s.index })
			r.erased[id] = append(others, former{holding{s.index, had}, now})
		}
	}
}

// blockRow is the truth about a block.
type blockRow struct {
	block
	good          []holding // that can be read
	bad           []holding // corrupt ones have that state; the others cannot be reached
	lost, missing bool
	hit           bool // a DataNode that has or had it is down
}

// survey is a cheaper examine, which also keeps the replicas that are of no use.
func (c *Cluster) survey(b block) blockRow {
	s := c.schemeOfBlock(b)
	row, holders := blockRow{block: b, good: make([]holding, 0, s.width())}, append(make([]int, 0, 16), c.changedHolders[b.id]...)
	for _, node := range c.holders(b.id) {
		if !slices.Contains(holders, int(node)) {
			holders = append(holders, int(node))
		}
	}
	var away []holding
	for _, node := range holders {
		store, down := &c.stores[node], c.down(node)
		row.hit = row.hit || down
		switch h := (holding{node, store.find(b.id)}); {
		case h.state == gone || h.stamp != b.stamp:
		case h.state == corrupt || c.recording.suspect[node]>>h.disk&1 != 0 && !store.intact(b.id):
			h.state = corrupt
			row.bad = append(row.bad, h)
		case down || store.volumes[h.disk].Dead():
			away = append(away, h)
		default:
			row.good = append(row.good, h)
		}
	}
	row.bad = append(row.bad, away...)
	row.lost, row.missing = c.namespaceLost || !s.decodes(s.tally(row.good, away)), c.namespaceLost || !s.serves(s.tally(row.good))
	return row
}

func (c *Cluster) down(node int) bool { return !c.world.Node(c.machines.DataNodes[node]).Up() }

// sampleRows returns the blocks among which a picture looks for trouble. Some may come twice.
func (c *Cluster) sampleRows() (rows []blockRow) {
	most, ids := int64(sampled), slices.Clone(c.recording.lost)
	if c.options.Rots {
		most = max(blocksShown, min(most, sampledBytes/max(1, c.carried)))
	}
	for file, end := uint64(0), len(ids)+int(most); file < uint64(c.options.Files) && len(ids) < end; file++ {
		for index := range min(c.schemeOf(file).blocks, int64(end-len(ids))) {
			ids = append(ids, c.id(file, index))
		}
	}
	for _, e := range c.edits[max(0, len(c.edits)-int(most/4)):] {
		if e.change == blockSealed {
			ids = append(ids, c.id(e.number, e.index))
		}
	}
	for _, id := range ids {
		if b, status := c.truth.describe(id); status == current {
			rows = append(rows, c.survey(b))
		}
	}
	return rows
}

// underWay returns the orders that DataNodes work on. The oldest come first, so that a picture
// follows them to their end.
func (c *Cluster) underWay() (all []copying) {
	for _, id := range c.machines.DataNodes {
		if d, up := c.world.Node(id).Protocol().(*dataNode); up {
			all = append(all, d.orders...)
		}
	}
	slices.SortStableFunc(all, func(a, b copying) int { return cmp.Compare(a.since, b.since) })
	return all
}

// chooseRows returns blocks that cannot be read, that are being copied, that lack copies and that
// have been repaired, and then the file of a key and others.
func (c *Cluster) chooseRows(sample []blockRow, copies []copying, key uint64) (rows []blockRow) {
	take := func(most int, from []blockRow, such func(*blockRow) bool) {
		for i := 0; i < len(from) && len(rows) < most; i++ {
			if r := &from[i]; such(r) && !slices.ContainsFunc(rows, func(other blockRow) bool { return other.id == r.id }) {
				rows = append(rows, *r)
			}
		}
	}
	var copied, own []blockRow
	for _, o := range copies[:min(len(copies), blocksShown)] {
		if b, status := c.truth.describe(o.id); status == current {
			copied = append(copied, c.survey(b))
		}
	}
	for f, index := c.truth.lookUp(key), int64(0); f != nil && index < min(c.truth.sealed(f), blocksShown); index++ {
		b, _ := c.truth.describe(c.id(f.number, index))
		own = append(own, c.survey(b))
	}
	every := func(*blockRow) bool { return true }
	short := func(r *blockRow) bool {
		return c.schemeOfBlock(r.block).tally(r.good).count < c.schemeOfBlock(r.block).width()
	}
	take(3, sample, func(r *blockRow) bool { return r.lost })
	take(3, sample, func(r *blockRow) bool { return r.missing })
	take(len(rows)+2, copied, every)
	troubled := min(len(rows)+3, blocksShown-1)
	take(troubled, sample, func(r *blockRow) bool { return short(r) && !r.missing })
	take(troubled, sample, func(r *blockRow) bool { return r.hit && !r.missing })
	take(blocksShown, own, every)
	take(blocksShown, sample, func(r *blockRow) bool { return !short(r) })
	take(blocksShown, sample, every)
	return rows
}

// formers returns the erased replicas of a block, the latest first.
func (c *Cluster) formers(b block) []former {
	all := slices.Clone(c.recording.erased[b.id])
	for place, node := range c.holders(b.id) {
		r := c.original(b.id, place, int(node))
		if at, wiped := c.recording.wiped[[2]int{int(node), int(r.disk)}]; wiped {
			all = append(all, former{holding{int(node), r}, at})
		}
	}
	slices.SortStableFunc(all, func(a, b former) int { return cmp.Compare(b.at, a.at) })
	return all
}

// placed is the cell of a DataNode.
type placed struct {
	node int
	view.Cell
}

// cells returns the replicas of a block. An erased one is shown until another has replaced it and
// its machine is back.
func (c *Cluster) cells(r *blockRow, copies []copying) (cells []placed) {
	s := c.schemeOfBlock(r.block)
	have := make([]int, s.pieces)
	put := func(node int, piece uint8, look view.Look, says string) bool {
		if slices.ContainsFunc(cells, func(p placed) bool { return p.node == node }) {
			return false
		}
		cells = append(cells, placed{node, view.Cell{Look: look, Text: s.pieceName(int(piece)), Says: says}})
		return true
	}
	for _, h := range r.good {
		says := "intact replica"
		if have[h.piece]++; s.pieces > 1 {
			says = "intact fragment (D: data, P: parity)"
		}
		put(h.node, h.piece, view.Solid, says)
		if last := &cells[len(cells)-1]; h.serial != 0 && c.holders(r.id) != nil { // only a repair writes to the first files
			last.Look, last.Text, last.Says = view.Striped, cmp.Or(last.Text, "+"), "recreated by a repair"
		}
	}
	for _, o := range copies {
		for i := 0; o.id == r.id && i < len(o.targets); i++ {
			put(o.targets[i].node, o.targets[i].piece, view.Active, "being copied here")
		}
	}
	for _, h := range r.bad {
		says := "on a failed machine or disk"
		if have[h.piece]++; h.state == corrupt {
			says = "corrupt"
		}
		put(h.node, h.piece, view.Bad, says)
	}
	for _, f := range c.formers(r.block) {
		if f.stamp == r.stamp && (have[f.piece] < s.copies || c.down(f.node)) && put(f.node, f.piece, view.Bad, "lost with its machine or disk") {
			have[f.piece]++
		}
	}
	return cells
}

// pieceName is empty for a copy.
func (s *scheme) pieceName(piece int) string {
	switch {
	case s.pieces == 1:
		return ""
	case piece < s.data:
		return "D" + strconv.Itoa((piece+1)%100)
	}
	return "P" + strconv.Itoa((piece-s.data+1)%100)
}

// DrawBlocks adds some blocks as they are on the disks, whatever the NameNodes believe, and counts
// the lost ones. It needs Record. Of a large cluster it shows the blocks whose DataNodes fit. It is
// not called Draw, because every process embeds the cluster and would draw it again.
func (c *Cluster) DrawBlocks(d *view.Drawing) {
	if c.recording == nil {
		return
	}
	g := view.Grid{Title: view.Label{Words: "where some blocks are (file.block)"}}
	sample, copies := c.sampleRows(), c.underWay()
	var rows [][]placed
	var columns []int
	for _, r := range c.chooseRows(sample, copies, d.Key) {
		cells, wider := c.cells(&r, copies), slices.Clone(columns)
		for _, p := range cells {
			if !slices.Contains(wider, p.node) {
				wider = append(wider, p.node)
			}
		}
		if len(wider) > nodesShown && rows != nil {
			continue
		}
		_, index := c.split(r.id)
		h := view.Heading{Label: view.Label{Words: "block", Name: strconv.FormatUint(r.key, 10) + "." + strconv.FormatInt(index+1, 10)}, Bad: r.missing}
		if r.lost {
			h.Words = "lost block"
		}
		g.Rows, rows, columns = append(g.Rows, h), append(rows, cells), wider[:min(len(wider), nodesShown)]
	}
	for node := 0; node < len(c.stores) && len(columns) < nodesShown; node++ {
		if !slices.Contains(columns, node) {
			columns = append(columns, node)
		}
	}
	slices.Sort(columns)
	for _, node := range columns {
		n := c.world.Node(c.machines.DataNodes[node])
		g.Columns = append(g.Columns, view.Heading{Node: n, Bad: !n.Up()})
	}
	for _, cells := range rows {
		line := make([]view.Cell, len(columns))
		for _, p := range cells {
			if i, shown := slices.BinarySearch(columns, p.node); shown {
				line[i] = p.Cell
			}
		}
		g.Cells = append(g.Cells, line)
	}
	if rows != nil {
		d.Grids = append(d.Grids, g)
	}
	if lost := c.countLost(sample); lost > 0 {
		d.Gauges = append(d.Gauges, view.Gauge{Title: view.Label{Words: "blocks permanently lost"}, Value: lost, Most: max(lost, c.truth.blocks), Bad: true})
	}
}

// countLost returns the blocks that the observer knows to be lost, and those of a sample that have
// rotted away unnoticed.
func (c *Cluster) countLost(sample []blockRow) int64 {
	if c.namespaceLost { // all that there are, and those that were lost before their file was replaced
		count := c.truth.blocks
		for _, id := range slices.Sorted(maps.Keys(c.lost)) {
			_, status := c.truth.describe(id)
			count += one(status == garbage)
		}
		return count
	}
	unnoticed := map[blockID]bool{}
	for _, r := range sample {
		if r.lost && !c.lost[r.id] {
			unnoticed[r.id] = true
		}
	}
	return int64(len(c.lost) + len(unnoticed))
}
