package hdfs_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
	"nines/experiments/systems/hdfs"
	"nines/nodes/ask"
	"nines/sim/tier"
)

// smallWorld has fast timers, so that a minute of trouble has deaths, repairs and failovers. What
// forgets data hits only DataNodes. After healing, the load "proof" reads each file once.
const smallWorld = `
sites: {rack: {racks: <2|3|3|4>, machines: <3|3|4>}}
links: {default: "lognormal(1ms, 0.8)", card: <40kB/s|1MB/s>, uplink: <60kB/s|1MB/s>}
systems:
  <PAIR>
  fs: {kind: hdfs, files: 8, size: <700B|1500B|3KiB>, block: 1KiB, disks: <1|2>, copies: <2|3|3|4>, placement: <two-racks|two-racks|spread|copysets>, fidelity: bytes,
    heartbeat: 1s, recheck: 1s, timeout: 2s, copy-timeout: 4s, scan: 20s, safe-mode: {extension: 2s, longest: 10s}
    <|, stale: 3s><||, erasure: {data: 2, parity: 2, share: 50%}|, erasure: {data: 3, parity: 2, write: 4}|, erasure: {data: 3, local: 2, parity: 1}|, erasure: {data: 2, parity: 2, read: 3}><FAILOVER>}
load:
  users: {calls: fs, open: 2/s, asks: {read: 55%, write: 40%, delete: 5%}, keys: uniform(<2|5|8>), deadline: 6s, to: 60s}
  proof: {calls: fs, deadline: 1s, script: [PROOF]}
faults:
  trouble: {monkey: all, ambush: true, until: 60s}
  damage: {monkey: fs.datanode, kinds: [rot, latent-error, amnesia, lost-writes, misdirected-writes, lying-sync, fail], at-once: 2, until: 60s}
  disk: {fail: "random(1, disk)", at: <10s|30s|55s>, for: 4s}
  away: {crash: <fs.datanode1|rack2>, at: <5s|25s>, for: <0s|20s|30s>}
  leave: {decommission: "random(1, fs.datanode)", at: 15s, for: <0s|25s>}
measure: {to: 200s, report: [intact(fs), invariants(fs), replicated(fs)]}
`

func randomWorld(n uint64) string {
	pair, failover := "", ""
	if n%2 == 1 {
		pair = `zk: {kind: coordinator, replicas: 3, session: 4s, tick: 1s, heartbeat: 500ms, election: "uniform(1500ms, 3s)"}`
		failover = ", coordinator: zk, roll: 7s, restart: 2s, health: 2s, fencing: <ask|ssh|none>"
	}
	var proof []string
	for key := range 8 {
		proof = append(proof, fmt.Sprintf("{at: %ds, read: %d}", 190+key, key))
	}
	text := strings.NewReplacer("<PAIR>", pair, "<FAILOVER>", failover, "PROOF", strings.Join(proof, ", ")).Replace(smallWorld)
	return mutation.Choose(text, n)
}

// No read returns wrong bytes, and no acknowledged write is lost. After healing, each block of
// which a good replica survived is read, and has all its replicas on enough racks.
func TestRandomWorlds(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	c := mutation.Explore(t, 150, 10_000, func(w *mutation.World) string {
		s := w.Decode(registry, randomWorld(w.Number))[0]
		o := w.Run(s)
		w.CountEvents(o, "")
		return judge(s, o)
	})
	for _, e := range registry.System("hdfs").Events {
		if c.Worlds > 1 && e.Name != "decommissioned" {
			c.Require(1, e.Name)
		}
	}
}

func judge(s *experiments.Scenario, o *experiments.Observation) string {
	a := hdfs.AuditOf(o, "fs")
	for _, e := range s.Asked {
		q := e.Evaluate(o)
		if q.Unit == experiments.Judgement && (q.Verdict != experiments.Holds || !q.Defined()) && (e.Measure.Name != "replicated" || a.Missing == 0) {
			return fmt.Sprintf("%s is %v: %s", e.Text, q, q.Reason)
		}
	}
	var unread int64
	for _, e := range o.Load("proof").Operations {
		if e.Outcome != ask.OK {
			unread++
		}
	}
	switch {
	case a.LostWrites+a.Short+a.Thin > 0 || a.Missing != a.Lost || a.Corrupt > a.Lost:
		return fmt.Sprintf("after healing: %+v", a)
	case unread > a.Lost: // each lost block spoils at most one file
		return fmt.Sprintf("%d files cannot be read, but %d blocks are lost", unread, a.Lost)
	}
	return ""
}
