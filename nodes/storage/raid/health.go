package raid

// Rows returns how many of its first rows each disk of the array has, for
// Layout.Unreadable: 0 if it is missing, some if it is being rebuilt.
func (a *Array) Rows() []int64 {
	rows := make([]int64, len(a.members))
	for i, m := range a.members {
		rows[i] = m.frontier
	}
	return rows
}

// damaged tells of a sector of each piece from which the data cannot be had,
// though enough disks are there.
func (op *operation) damaged() {
	a := op.array
	absent := a.absent(op.stripe)
	if a.options.Damaged == nil || !a.code.Decodable(a.all().Without(absent)) {
		return
	}
	gone := op.data()
	if a.layout.Level != Level3 { // of which a read takes a sector of each disk
		gone = gone.And(absent.Or(op.bad))
	}
	if a.layout.local() { // another group may still repair its own loss
		gone = gone.And(a.layout.irreparable(absent.Or(op.bad)))
	}
	a.options.Damaged(op.stripe, op.from, int64(max(1, gone.Len()))*a.sector)
}
