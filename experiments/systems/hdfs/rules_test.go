package hdfs_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
)

const pair = `
sites: {A: 1, B: 1, C: 1}
links: {default: 1ms}
systems:
  zk: {kind: coordinator, replicas: {C: 1}}
  fs: {kind: hdfs, coordinator: zk, files: 4, size: 1KiB, health: 2s, fencing: none, roll: 1h}
measure: {to: 100s}
`

const single = `
links: {default: 1ms}
systems: {fs: {kind: hdfs, machines: 3, files: 20, size: 1KiB, recheck: 1s}}
measure: {to: 200s}
`

// The clients at A ask the first NameNode, and those at B the second.
func script(site, steps string) string {
	return "load.at-" + site + "={calls: fs, deadline: 10s, script: [" + strings.ReplaceAll(steps, "{", "{site: "+site+", ") + "]}"
}

// surplus leaves two copies of blocks that need one. The first NameNode dooms those on A1, which
// it has not heard for a while. The second would choose the fuller B1.
func surplus(more ...string) []string {
	return append([]string{"systems.fs={machines: {A: 1, B: 1}, copies: 1, files: 10}", "faults.leave={decommission: fs.A1, at: 1s, for: 40s}"}, more...)
}

const safeLog = "invariants(fs); lost-writes(fs) = 0"

var pairRules = []mutation.Rule{
	{Name: "journals compare epochs", Scenario: pair, Clean: safeLog + "; count(namenode-abort) = 1", Seen: "not invariants(fs); lost-writes(fs) = 1",
		Settings: []string{"faults.f={pause: fs.namenode1, at: 10s, for: 20s}", script("B", "{at: 20s, delete: 1}"), script("A", "{at: 29s, delete: 2}")},
		Broken:   []string{"systems.fs.epochs=false"}},
	{Name: "the promise is on disk", Scenario: pair, Clean: safeLog, Seen: "not invariants(fs); lost-writes(fs) = 1",
		Settings: []string{"systems.fs.roll=7s", "faults.cut={partition: [fs.namenode1, zk], at: 25s}", "faults.f={pause: fs.namenode1, at: 10s, for: 20s}", "faults.g={kill: fs.journalnode1+fs.journalnode2, at: 29.8s, for: 50ms}",
			script("B", "{at: 20s, delete: 1}"), script("A", "{at: 29s, delete: 2}")},
		Changes: []mutation.Change{{File: "journal.go", Old: "if j.promised = max(j.promised, s.epoch); from == 0 {", New: "if !MUTANT {\nj.promised = max(j.promised, s.epoch)\n}\nif from == 0 {"}}},
	{Name: "recovery prefers the higher epoch", Scenario: pair, Clean: safeLog + "; count(activation) = 2", Seen: "not invariants(fs); lost-writes(fs) = 1",
		Settings: []string{"faults.cut={partition: [fs.namenode1, fs.journalnode2+fs.journalnode3], at: 10s, for: 9s}", "faults.j1={kill: fs.journalnode1, at: 11.5s, for: 9s}",
			"faults.n1={kill: fs.namenode1, at: 12s, for: 18s}", "faults.j3={kill: fs.journalnode3, at: 35s}", "faults.n2={kill: fs.namenode2, at: 36s}",
			script("A", "{at: 11s, delete: 1}"), script("B", "{at: 16s, delete: 2}")},
		Changes: []mutation.Change{{File: "journal.go", Old: "cmp.Compare(s.epoch, old.epoch)", New: "cmp.Compare(s.epoch, old.epoch)*int(one(!MUTANT))"}}},
	{Name: "a journal that missed edits is benched", Scenario: pair, Clean: safeLog + "; count(activation) = 1", Seen: "not invariants(fs); lost-writes(fs) = 1",
		Settings: []string{"faults.j1={kill: fs.journalnode1, at: 10s, for: 1s}", "faults.j2={kill: fs.journalnode2, at: 13s}", "faults.n1={kill: fs.namenode1, at: 14s}",
			script("A", "{at: 10.5s, delete: 1}, {at: 12s, delete: 2}")},
		Changes: []mutation.Change{{File: "editlog.go", Old: "c.outOfSync && !r.resyncs", New: "c.outOfSync && !r.resyncs && !MUTANT"}, {File: "journal.go", Old: "j.segments[i].end() != s.edits[0].txid", New: "j.segments[i].end() != s.edits[0].txid && !MUTANT"}}},
	{Name: "the old NameNode is fenced", Scenario: pair, Clean: safeLog + "; linearizable(fs)", Seen: safeLog + "; not linearizable(fs)",
		Settings: []string{"systems.fs.fencing=ask", "faults.cut={partition: [fs.namenode1, zk], at: 10s}", script("B", "{at: 30s, write: 1}"), script("A", "{at: 31s, read: 1}")},
		Broken:   []string{"systems.fs.fencing=none"}},
	{Name: "DataNodes follow the highest epoch", Scenario: pair, Clean: "lost(fs) = 0; amount(surplus) > 0", Seen: "lost(fs) > 0",
		Settings: surplus("faults.a={partition: [fs.namenode1, fs.A1], at: 25s, for: 35s}", "faults.b={partition: [fs.namenode1, fs.B1], at: 45s}", "faults.p={pause: fs.namenode1, at: 45s, for: 25s}"),
		Changes:  []mutation.Change{{File: "datanode.go", Old: "c.epoch >= d.store.follows", New: "c.epoch >= d.store.follows || MUTANT"}}},
	{Name: "surplus waits for full reports", Scenario: pair, Clean: "lost(fs) = 0; amount(surplus) > 0", Seen: "lost(fs) > 0",
		Settings: surplus("faults.a={partition: [fs.namenode1, fs.A1], at: 25s, for: 20s}", "faults.b={partition: [fs.namenode2, fs.A1], at: 45s, for: 30s}", "faults.k={kill: fs.namenode1, at: 48.1s}"),
		Changes:  []mutation.Change{{File: "needs.go", Old: "return !t.peers[h.node].fresh", New: "return !t.peers[h.node].fresh && !MUTANT"}}},
	{Name: "a failover does not depend on ssh", Scenario: pair, Clean: "yield(at-B) = 100%", Seen: "yield(at-B) = 0%; count(activation) = 0",
		Settings: []string{"systems.fs.fencing=ssh", "measure.to=1000s", "faults.off={crash: fs.namenode1, at: 10s}", script("B", "{at: 100s, write: 1}, {at: 900s, read: 1}")},
		Broken:   []string{"systems.fs.fencing=ssh-only"}},
}

var blockRules = []mutation.Rule{
	{Name: "repairs mind the racks", Scenario: single, Clean: "missing(fs) = 0", Seen: "missing(fs) > 0",
		Settings: []string{"sites={A: 3, B: 3}", "systems.fs.machines=6", "faults.one={crash: fs.A2, at: 1s}", "faults.rack={crash: B, at: 199s}"},
		Changes: []mutation.Change{{File: "placement.go", Old: "case p.rule == Random || p.open <= 1", New: "case MUTANT && !w.fresh || p.rule == Random || p.open <= 1"},
			{File: "placement.go", Old: "case p.rule == Random:", New: "case p.rule == Random || MUTANT:"}}},
	{Name: "copies are limited", Scenario: single, Clean: "latency(users, p99) < 3s", Seen: "latency(users, p99) > 10s",
		Settings: []string{"systems.fs={machines: 20, files: 3000, size: 50MB, stale: 5s, fidelity: counters}", "links.card=125MB/s", "faults.one={kill: fs.datanode1, at: 1s}",
			"load.users={calls: fs, open: 2/s, reads: 100%, keys: uniform(3000), deadline: 100s}"},
		Broken: []string{"systems.fs={streams: 1000, work: 1000}"}},
	{Name: "the last copy comes first", Scenario: single, Clean: "lost(fs) = 0", Seen: "lost(fs) > 0",
		Settings: []string{"systems.fs={machines: 20, files: 4000, size: 10MB, copy-speed: 1MB/s, fidelity: counters}", "faults.two={amnesia: fs.datanode1+fs.datanode2, at: 1s}", "faults.third={amnesia: fs.datanode3, at: 95s}"},
		Changes:  []mutation.Change{{File: "needs.go", Old: "t.queues[level].ahead.Push", New: "t.queues[max(level, tooFew*urgency(one(MUTANT)))].ahead.Push"}}},
	{Name: "an order expires", Scenario: single, Clean: "replicated(fs)", Seen: "not replicated(fs)",
		Settings: []string{"systems.fs={machines: 5, files: 4, copy-speed: 50B/s, copy-timeout: 30s}", "measure.to=900s", "faults.one={crash: fs.datanode1, at: 1s}", "faults.target={crash: fs.datanode2, at: 45s}"},
		Changes:  []mutation.Change{{File: "repair.go", Old: "since) > t.options.CopyTimeout", New: "since) > t.options.CopyTimeout && !MUTANT"}}},
	{Name: "the NameNode knows its own pause", Scenario: single, Clean: "count(datanode-dead) = 0", Seen: "count(datanode-dead) >= 15",
		Settings: []string{"systems.fs.machines=20", "measure.to=15m", "faults.pause={pause: fs.namenode, at: 10s, for: 11m}"},
		Changes:  []mutation.Change{{File: "blockmap.go", Old: "now.Sub(last) > 2*n.options.scanEvery()", New: "now.Sub(last) > 2*n.options.scanEvery() && !MUTANT"}}},
	{Name: "safe mode orders no copies", Scenario: single, Clean: "amount(replica-made) = 0; count(safe-mode) = 1", Seen: "amount(replica-made) > 0",
		Settings: []string{"systems.fs={machines: 30, files: 300}", "faults.restart={kill: fs.namenode, at: 10s, for: 5s}"},
		Changes:  []mutation.Change{{File: "safemode.go", Old: "if t.names.blocks > 0 &&", New: "if !MUTANT && t.names.blocks > 0 &&"}}},
	{Name: "generation stamps are checked", Scenario: single, Clean: "intact(fs); replicated(fs); amount(pipeline-recovery) = 1; yield(readers) = 100%", Seen: "not intact(fs)",
		Settings: []string{"systems.fs={files: 1, size: 60kB, transfer: 1MB/s}", "measure.to=600s", "links.card=10kB/s", "faults.half={kill: fs.datanode2, at: 4s, for: 10s}", "load.writer={calls: fs, deadline: 60s, script: [{at: 1s, write: 0}]}",
			"load.readers={calls: fs, from: 20s, to: 200s, closed: {clients: 1}, reads: 100%, deadline: 60s}"},
		Changes: []mutation.Change{{File: "blockmap.go", Old: "|| h.stamp != b.stamp", New: "|| h.stamp != b.stamp && !MUTANT"}, {File: "datanode.go", Old: "|| r.stamp != b.stamp", New: "|| r.stamp != b.stamp && !MUTANT"}}},
	{Name: "reads check the checksum", Scenario: single, Clean: "intact(fs); count(corrupt-replica) = 1; corrupt(fs) = 0; yield(users) = 100%", Seen: "not intact(fs)",
		Settings: []string{"systems.fs.files=1", "faults.rot={rot: fs.datanode1, sectors: 8, at: 1s}", "load.users={calls: fs, open: 1/s, reads: 100%}"},
		Changes:  []mutation.Change{{File: "store.go", Old: "ok := err == nil && checksum(data) == x.checksum", New: "ok := err == nil && (checksum(data) == x.checksum || MUTANT)"}}},
	{Name: "a corrupt replica stays until there are enough good ones", Scenario: single, Clean: "lost(fs) = 1; corrupt(fs) = 1", Seen: "lost(fs) = 1; corrupt(fs) = 0",
		Settings: []string{"systems.fs={machines: 2, copies: 2, files: 1, scan: 1s, copy-speed: 10B/s}", "faults.rot={rot: fs.datanode1, sectors: 8, at: 1s}", "faults.good={amnesia: fs.datanode2, at: 20s}"},
		Changes:  []mutation.Change{{File: "needs.go", Old: "if !enough {", New: "if !enough && !MUTANT {"}}},
	{Name: "the copies of a leaving DataNode do not count", Scenario: single, Clean: "count(decommissioned) = 1; lost(fs) = 0", Seen: "count(decommissioned) = 1; lost(fs) > 0",
		Settings: []string{"systems.fs.copies=1", "faults.leave={decommission: fs.datanode1, at: 1s}", "faults.off={amnesia: fs.datanode1, at: 100s}"},
		Changes:  []mutation.Change{{File: "blockmap.go", Old: "case p.leaving:", New: "case p.leaving && !MUTANT:"}}},
}

func TestRules(t *testing.T) {
	mutation.Check(t, systems.Builtin(), slices.Concat(pairRules, blockRules))
}

func TestMutants(t *testing.T) {
	mutation.Compile(t, "../../../nodes/storage/hdfs", slices.Concat(pairRules, blockRules))
}
