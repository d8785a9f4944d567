package etcd

import (
	"testing"
	"time"

	"nines/experiments/scenariotest"
	"nines/sim"
	"nines/sim/tier"
)

// A sole member leads again when it has read its disk and timed out. The disk is slow, so that
// reading takes much longer than the time-out.
func TestSnapshotsBoundRestartAndSpace(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {store: {kind: etcd, replicas: 1, heartbeat: 10ms, election: 20ms, disk: 0s}}
load: {users: {calls: store, open: 300/s, asks: {write-many: 100%}, touches: 100, keys: uniform(200)}}
faults:
  cut: {crash: store, at: 1s, for: 10ms}
  slow: {slow-disk: store, factor: 200, at: 1s}
measure: {to: 9s, report: [leaderless(store)]}`
	for _, kind := range []string{"raft", "etcd"} {
		down := func(snapshots, age string, more ...string) time.Duration {
			more = append(more, "systems.store.kind="+kind, "systems.store.snapshots="+snapshots, "faults.cut.at="+age, "faults.slow.at="+age)
			s := scenariotest.Decode(t, registry(), text, more...).Variants[0]
			o, err := s.Run(sim.Options{Seed: 1})
			if err != nil {
				t.Fatal(err)
			}
			return time.Duration(s.Measures[0].Evaluate(o).Num)
		}
		const chunk = 47 * time.Millisecond // to read 64 KiB
		const full = "faults.full={full-disk: store, after: 64KiB, at: 0s}"
		young, old := down("20", "1s", full), down("20", "8s", full)
		if t.Logf("%s with snapshots: down for %v after 1s, %v after 8s", kind, young, old); (old-young).Abs() > chunk || old > time.Second {
			t.Error("want equal times, and room on the disk")
		}
		young, old = down("0", "1s"), down("0", "8s")
		if t.Logf("%s without: %v, %v", kind, young, old); old < young+5*chunk {
			t.Error("want a time that grows")
		}
		if down("0", "8s", full) < 5*time.Second {
			t.Error("the disk does not fill up without snapshots")
		}
	}
}
