package host_test

import (
	"bytes"
	"testing"
	"time"

	"nines/nodes"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/nodes/disk"
	"nines/nodes/nodestest"
	"nines/sim/dist"
)

// Each incarnation saves one update, and crashes before, during or after the write. The next
// one must find the whole update or none of it, and all that was acknowledged.
func TestTornUpdate(t *testing.T) {
	for _, size := range []int{700, disk.RecordMax + 700} {
		var acknowledged, written, dropped uint64
		data := func(index uint64) []byte { return bytes.Repeat([]byte{byte(index)}, size) }
		o := &host.Options{Machine: host.NewMap, Voters: raft.SetOf(1), Election: dist.Constant(time.Hour)}
		o.Core = func(m *host.Member, found raft.Stable) host.Core {
			last := uint64(len(found.Entries))
			if last < acknowledged || found.Term != last {
				t.Errorf("size %d: %d entries in term %d, but %d were acknowledged", size, last, found.Term, acknowledged)
			}
			for _, e := range found.Entries {
				if !bytes.Equal(e.Data, data(e.Index)) {
					t.Errorf("size %d: entry %d is damaged", size, e.Index)
				}
			}
			dropped, written = dropped+written-last, last+1
			entry := raft.Entry{Position: raft.Position{Index: written, Term: written}, Data: data(written)}
			m.Save(raft.Update{HardState: raft.HardState{Term: written}, Entries: []raft.Entry{entry}}, func() { acknowledged = written })
			draws := m.Env.Draw("crash")
			m.Env.After(time.Duration(draws.Below(uint64(30*time.Millisecond))), func() { m.Env.Halt("power cut") })
			return host.Raft(m, found)
		}
		w := nodestest.NewWorld(t, nodestest.Options{
			Nodes: 1, Boot: func() nodes.Protocol { return host.New(o) },
			Disk: &disk.Options{Model: disk.Syncing(dist.Constant(10 * time.Millisecond)), TornSectors: true},
		})
		for i := range time.Duration(30) {
			w.At((i+1)*time.Second, func() { w.Node(0).Restart() })
		}
		w.Run(31 * time.Second)
		if torn := w.Node(0).Disk().Counts().SectorsTorn; torn == 0 || dropped == 0 || acknowledged == 0 {
			t.Errorf("size %d: %d torn sectors, %d dropped and %d acknowledged updates; want some of each", size, torn, dropped, acknowledged)
		}
	}
}
