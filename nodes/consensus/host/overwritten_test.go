package host_test

import (
	"slices"
	"testing"

	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
)

func TestOverwrittenEntriesCountOnce(t *testing.T) {
	var got []int64
	o := host.Observer{Overwritten: func(entries int64) { got = append(got, entries) }}
	write := func(id raft.ID, term, from, to uint64) {
		for i := from; i <= to; i++ {
			o.Wrote(id, raft.Update{Entries: []raft.Entry{{Position: raft.Position{Index: i, Term: term}}}})
		}
	}
	write(1, 1, 1, 4)
	write(2, 1, 1, 3)
	write(2, 2, 2, 6) // replaces entries 2 and 3
	o.Wrote(1, raft.Update{Snapshot: &raft.Snapshot{Position: raft.Position{Index: 6, Term: 2}}})
	if want := []int64{2, 1}; !slices.Equal(got, want) {
		t.Errorf("overwritten: %v, want %v", got, want)
	}
}
