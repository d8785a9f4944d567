package hdfs_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/systems/hdfs"
	protocol "nines/nodes/storage/hdfs"
	"nines/sim"
)

func Example() {
	const text = `
sites: {rack: {racks: 3, machines: 4}}
systems: {fs: {kind: hdfs, files: 20, size: 1GB}}
faults: {rack: {amnesia: rack3, at: 1m}}
measure: {to: 30m, report: [lost(fs), count(datanode-dead), replicated(fs)]}
`
	f, err := decode.File("rack.yaml", []byte(text), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	s := f.Variants[0]
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		panic(err)
	}
	for _, e := range s.Asked {
		fmt.Println(e.Text, e.Evaluate(o))
	}
	// Output:
	// lost(fs) 0
	// count(datanode-dead) 4
	// replicated(fs) no violation found
}

func TestBehaviour(t *testing.T) {
	const coded = "systems.fs={machines: 6, block: 256B, erasure: {data: 4, parity: 2}}"
	const users = "load.users={calls: fs, open: 2/s, reads: 50%, keys: uniform(4), from: 5s, to: 30s}"
	for _, c := range []struct {
		name, scenario, expect string
		settings               []string
	}{
		{"a code survives its parity", single, "yield(users) = 100%; intact(fs); linearizable(fs)", []string{coded, users, "faults.two={kill: fs.datanode1+fs.datanode3, at: 1s}"}},
		{"and no more", single, "yield(users) = 0%; missing(fs) = 20; lost(fs) = 0", []string{coded, users, "faults.three={kill: fs.datanode1+fs.datanode3+fs.datanode6, at: 1s}"}},
		{"a write needs its pieces", single, "yield(users, writes) = 0%; yield(users, reads) = 100%", []string{coded, users, "systems.fs.erasure.write=5", "faults.two={kill: fs.datanode1+fs.datanode3, at: 1s}"}},
		{"and its copies", single, "yield(users, writes) = 0%", []string{users, "systems.fs.minimum=3", "faults.one={kill: fs.datanode1, at: 1s}"}},
		{"a lost piece is made of four others", single, "transferred(cards) = 4; replicated(fs)",
			[]string{"systems.fs={machines: 7, files: 1, size: 4MB, erasure: {data: 4, parity: 2}}", "faults.one={amnesia: rolling(fs.datanode), at: 1s, for: 1s, every: 1h}"}},
		{"a copy is lost with its second holder", single, "replicated(fs); missing(fs) = 0",
			[]string{"systems.fs={machines: 6, files: 100}", "faults.one={amnesia: fs.datanode1, at: 1s}", "faults.two={amnesia: fs.datanode2, at: 100s}"}},
		{"no order is dropped when answers overtake each other", single, "duration(re-replication) < 2m",
			[]string{"systems.fs={machines: 10, files: 1000, fidelity: counters}", "links.default=uniform(1ms, 400ms)", "faults.one={crash: fs.datanode1, at: 1s}"}},
		{"lost messages are sent again", pair, "yield(users) = 100%; count(namenode-abort) = 0", []string{users, "load.users.deadline=15s", "links.default={latency: 1ms, loss: 2%}"}},
		{"a pipeline is as fast as its slowest card", single, "latency(users) = 10s ± 50ms; transferred(cards) = 300",
			[]string{"systems.fs.size=100MB", "links.card=10MB/s", "load.users={calls: fs, deadline: 20s, script: [{at: 1s, write: 0}]}"}},
		{"full disks take no more", single, "yield(users) = 50%",
			[]string{"systems.fs={files: 0, capacity: 1500B}", "load.users={calls: fs, script: [{at: 1s, write: 0}, {at: 9s, write: 1}]}"}},
		{"all is lost with the only edit log", single, "lost(fs) = 20; count(loss) = 1", []string{"faults.f={amnesia: fs.namenode, at: 1s, for: 1s}"}},
		{"a killed NameNode is replaced in seconds", pair, "count(activation, during f) = 1", []string{"systems.fs.fencing=ask", "faults.f={kill: fs.leader, at: 10s, for: 1100ms}"}},
		{"a hung one after its health check and the fence", pair, "count(activation, during a) = 0; count(activation, during f) = 1",
			[]string{"systems.fs={fencing: ask, health: 45s}", "faults.f={pause: fs.leader, at: 10s, for: 52s}", "faults.a={slow: zk, factor: 1, at: 10s, for: 50s}"}},
		{"a silent one after its session and 40 s", pair, "count(activation, during a) = 0; count(activation, during f) = 1",
			[]string{"systems.fs.fencing=ask", "faults.f={crash: fs.leader, at: 10s, for: 54s}", "faults.a={slow: zk, factor: 1, at: 10s, for: 46s}"}},
		{"disks wear out", single, "amount(replica-made) > 0; lost(fs) = 0",
			[]string{"systems.fs={machines: 10, disks: 2}", "faults.wear={fail: each(disk), life: \"uniform(1s, 500s)\", repair: 1h}"}},
	} {
		t.Run(c.name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), c.scenario, c.expect, c.settings...) })
	}
}

// Each of these could pass for a healthy cluster.
func TestMeasuresAreNotFooled(t *testing.T) {
	const writers = "load.users={calls: fs, open: 1/s, reads: 0%, keys: uniform(20), from: 5s, to: 200s}"
	for _, c := range []struct {
		name, scenario, expect string
		settings               []string
	}{
		{"the end of earlier trouble is not that of a silence", single, "replication-time(fs, b) > 627s",
			[]string{"systems.fs={machines: 6, recheck: 5m}", "measure.to=30m", "faults.a={crash: fs.datanode1, at: 1m, for: 1m}", "faults.b={partition: fs.datanode2, at: 2m}"}},
		{"nor that of rot", single, "replication-time(fs, rot) > 3m",
			[]string{"systems.fs={machines: 6, scan: 1000d}", "measure.to=5m", "faults.rot={rot: fs.disk3, sectors: 8, at: 1m}", "faults.a={crash: fs.datanode1, at: 2m, for: 20s}"}},
		{"a block stays lost when its file is replaced", single, "lost(fs) > 0; missing(fs) = 0", []string{"systems.fs.copies=1", writers, "faults.a={amnesia: fs.datanode1, at: 1s, for: 1s}"}},
		{"a full disk takes no replica in the place of another", single, "yield(users) = 0%", []string{writers, "faults.f={full-disk: fs.datanode, at: 0s}"}},
		{"and counts the bytes that are not simulated", single, "yield(users) = 50%",
			[]string{"systems.fs={files: 0, size: 1MB}", "faults.f={full-disk: fs.datanode, after: 1500kB, at: 0s}", "load.users={calls: fs, script: [{at: 1s, write: 0}, {at: 9s, write: 1}]}"}},
		{"a piece on a dead disk is not in the way", single, "replicated(fs)",
			[]string{"systems.fs={machines: 6, disks: 2, block: 256B, erasure: {data: 4, parity: 2}}", "faults.f={dead-disk: fs.disk1+fs.disk3, at: 1s}"}},
		{"a standby has left safe mode long before it takes over", pair, "count(safe-mode) = 0; count(activation) = 1",
			[]string{"systems.fs={files: 20, copies: 1, fencing: ask}", "measure.to=100s", "faults.a={kill: fs.namenode2, at: 1s, for: 5s}", "faults.b={amnesia: fs.datanode1, at: 70s, for: 1s}", "faults.c={kill: fs.namenode1, at: 80s}"}},
		{"a client reads the copy on its machine", single, "transferred(cards) = 0; yield(users) = 100%",
			[]string{"systems.web={kind: service, on: fs.datanode, calls: {fs: {}}}", "load.users={calls: web, open: 1/s, reads: 100%, keys: uniform(20)}"}},
		{"and writes the first one there", single, "transferred(cards) = 0; yield(users) = 100%",
			[]string{"systems.fs.copies=1", "systems.web={kind: service, on: fs.datanode, calls: {fs: {}}}", "load.users={calls: web, open: 1/s, reads: 0%, keys: uniform(20)}"}},
	} {
		t.Run(c.name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), c.scenario, c.expect, c.settings...) })
	}
}

// Where the NameNode can do no more, it has broken no rule, but the blocks are not replicated.
func TestReplicatedNeedsAllCopies(t *testing.T) {
	for _, settings := range [][]string{
		{"faults.f={crash: fs.datanode1, at: 1s}"},
		{"faults.f={crash: fs.datanode1, at: 1s}", "systems.fs={machines: 4, files: 12, size: 1MB, capacity: 9500kB}"},
		{"faults.f={amnesia: fs.datanode1, at: 1s, for: 1s}", "systems.fs.copies=1"},
	} {
		s := scenariotest.Decode(t, systems.Builtin(), single, append(settings, "measure={to: 1h, report: [replicated(fs)]}")...).Variants[0]
		o, err := s.Run(sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		if q := s.Asked[0].Evaluate(o); q.Defined() {
			t.Errorf("%v: got %v, want no verdict", settings, q)
		}
	}
}

// The law of symmetry looks too early for a failover. Later, no site matters more than another.
func TestAPairSurvivesEachSite(t *testing.T) {
	for _, site := range []string{"A", "B", "C"} {
		for _, fault := range []string{"crash", "partition"} {
			other := map[string]string{"A": "B", "B": "C", "C": "A"}[site]
			scenariotest.Expect(t, systems.Builtin(), pair, "yield(users) = 100%; "+safeLog, "sites={A: 2, B: 2, C: 2}", "systems.zk.replicas=3", "systems.fs={fencing: ssh, stale: 30s}",
				"load.users={at: "+other+", calls: fs, open: 2/s, reads: 50%, keys: uniform(4)}", "measure={from: 110s, to: 130s}", fmt.Sprintf("faults.out={%s: %s, at: 5s}", fault, site))
		}
	}
}

func TestScenariosHaveTheDefaultsOfTheLibrary(t *testing.T) {
	s := scenariotest.Decode(t, systems.Builtin(), "systems: {fs: {kind: hdfs, machines: 3, files: 0}}\nmeasure: {to: 1s}").Variants[0]
	got, err := hdfs.Settings(s, "fs")
	if want := protocol.Default(); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

func TestImpossibleSettings(t *testing.T) {
	for setting, want := range map[string]string{
		"copies=4":                               "4 replicas of a block need 4 DataNodes, but there are only 3",
		"minimum=4":                              "a write cannot require 4 of 3 replicas",
		"erasure={}":                             "6 + 3 fragments of a block need 9 DataNodes",
		"namenodes=2":                            "two if `coordinator` is set",
		"journalnodes=3":                         "set `coordinator`",
		"coordinator=fs":                         "expected the name of a system of kind coordinator",
		"capacity=2KiB":                          "the files need",
		"size=0B":                                "the file size must be from 1 B",
		"block=0B":                               "the block size must be from 1 B",
		"block=4194304TiB":                       "the block size must be from 1 B",
		"transfer=0B/s":                          "above 0 B/s",
		"files=200000000":                        "too many to simulate",
		"size=30TB":                              "blocks is too large",
		"erasure={data: 2, parity: 1, read: 4}":  "a read must require from 2 to 3 fragments",
		"erasure={data: 1, parity: 1, local: 2}": "2 local groups need at least 2 data fragments",
		"erasure={data: 2, parity: 1, local: 1}": "2 + 2 fragments of a block need 4 DataNodes",
		"erasure={data: 2, parity: 1, write: 1}": "a write must require from 2 to 3 fragments",
	} {
		_, err := decode.File("fs.yaml", []byte(single), []string{"systems.fs." + setting}, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "--set:1:") {
			t.Errorf("%s: got %v, want a positioned error with %q", setting, err, want)
		}
	}
}
