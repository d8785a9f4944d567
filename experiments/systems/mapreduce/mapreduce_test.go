package mapreduce_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

func Example() {
	const text = `
systems:
  fs: {kind: hdfs, machines: 4, text: line.txt, block: 8B}
  jobs: {kind: mapreduce, reads: fs, on: fs.datanode, job: word-count, reduces: 2}
measure: {to: 1s}
files: {line.txt: "to be\nor not\nto be\n"}
`
	f, err := decode.File("count.yaml", []byte(text), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	o, err := f.Variants[0].Run(sim.Options{Seed: 1})
	if err != nil {
		panic(err)
	}
	fmt.Println(o.Account("jobs").(experiments.Producing).Output())
	// Output:
	// be	2
	// not	1
	// or	1
	// to	2
	//  <nil>
}

// sorting moves 100 MB for each of four machines, at 100 MB/s in each step.
const sorting = `
links: {default: 10us}
systems:
  fs: {kind: hdfs, machines: 4, copies: 4, files: 1, size: 400MB, block: 100MB, fidelity: counters}
  jobs: {kind: mapreduce, reads: fs, on: fs.datanode, reduces: 4, slots: 1, copies: 1, speed: 100MB/s, program: 0B, backups: none}
load: {users: {calls: jobs, deadline: 30m, script: [{at: 0s, submit: 0}]}}
measure: {to: 2m}
`

func TestBehaviour(t *testing.T) {
	const slowMaps = "systems.jobs={map-time: 9s, slow-start: 100%}"
	for _, c := range []struct {
		name, expect string
		settings     []string
	}{
		{"map, shuffle and reduce take a second each", done + "; latency(users) = 3s ± 10ms; locality(jobs) = 100%; wasted(jobs) = 0%; moved(jobs) = 300; moved(jobs, shuffle) = 300", nil},
		{"each copy of the output is sent", "moved(jobs, output) = 800", []string{"systems.jobs.copies=3"}},
		{"each worker fetches the program once", "moved(jobs, program) = 4", []string{"systems.jobs.program=1MB"}},
		{"workers of their own read everything over the network", "moved(jobs, input) = 400; locality(jobs) = 0%; rack-locality(jobs) = 100%", []string{"systems.jobs={on: ~, machines: 4}"}},
		{"a coded block is on no machine", done + "; locality(jobs) = 0%", []string{"systems.fs={copies: ~, block: 50MB, erasure: {data: 2, parity: 2}}"}},
		{"a hot key makes one reduce long, and backups do not help", "latency(users) > 4s; wasted(jobs) > 10%", []string{"systems.jobs={skew: 60%, backups: {rule: age, after: 2s}}"}},
		{"a killed worker is known when it is back", done + "; count(worker-lost) = 1; latency(users) < 25s", []string{slowMaps, "faults.f={kill: jobs.worker2, at: 5s, for: 1s}"}},
		{"a silent worker is known after ten minutes", done + "; latency(users) = 620s ± 10s", []string{slowMaps, "faults.f={pause: jobs.worker2, at: 5s}"}},
		{"unless its task gets a backup", done + "; count(worker-lost) = 0; latency(users) < 40s", []string{slowMaps, "systems.jobs.backups=estimate", "faults.f={pause: jobs.worker2, at: 5s, for: 1m}"}},
		{"failed fetches find lost output earlier", done + "; amount(map-lost) = 1; latency(users) < 90s", []string{slowMaps, "systems.jobs.reduces=1", "faults.slow={slow: jobs.worker1, factor: 2, at: 0s}", "faults.f={kill: jobs.worker2, at: 15s}"}},
		{"a worker that has just died keeps no new task", done + "; latency(users) < 15s", []string{"faults.f={kill: jobs.worker2, at: 0s}"}},
		{"a dead disk loses the output of maps", done + "; amount(map-lost) = 1", []string{slowMaps, "faults.slow={slow: jobs.worker1, factor: 2, at: 0s}", "faults.f={dead-disk: jobs.worker2, at: 15s}"}},
		{"a worker that gets no orders keeps no task", done + "; latency(users) < 30s", []string{"faults.f={one-way: [jobs.master, jobs.worker2], at: 0s}"}},
		{"a reduce on a stuck disk blames no map", done + "; amount(map-lost) = 0; amount(attempt-failed) = 1",
			[]string{"systems.jobs={shuffle: 8, slots: 4, reduce-slots: 1, timeout: 5s, slow-start: 100%, backups: none, locality: false}", "measure.to=10m", "systems.fs={size: 100MB}", "systems.jobs={shuffle: 32}", "faults.f={stuck-disk: jobs.worker2, at: 0s}"}},
		{"all work on a job that fails is wasted", "wasted(jobs) = 100%", []string{"load.users.deadline=2500ms"}},
		{"so is that on a job that is lost", "wasted(jobs) = 100%", []string{"faults.f={crash: jobs.master, at: 2500ms}"}},
		{"what a job moves while the run drains counts", "moved(jobs) = 300", []string{"measure.to=500ms"}},
		{"a master that restarts begins anew", done + "; latency(users) = 19s ± 1.5s; wasted(jobs) > 25%", []string{slowMaps, "faults.f={kill: jobs.master, at: 5s, for: 1s}"}},
		{"a master that was paused accuses nobody", done + "; count(worker-lost) = 0", []string{slowMaps, "faults.f={pause: jobs.master, at: 5s, for: 11m}"}},
	} {
		t.Run(c.name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), sorting, c.expect, c.settings...) })
	}
}

// A job of more than 10,000 pairs pools its streams, and must still notice each output that is gone.
func TestPooledShuffle(t *testing.T) {
	large := []string{"systems.fs={machines: 10, copies: 3, size: 3GB, block: 1MB}", "systems.jobs={reduces: 20, slots: 2, output: 0, slow-start: 100%, timeout: 5s}"}
	scenariotest.Expect(t, systems.Builtin(), sorting, done+"; moved(jobs, shuffle) = 2700 ± 30; amount(map-lost) = 0", large...)
	cut := append(large, "faults.f={partition: [jobs.worker2, jobs.worker3+jobs.worker4], at: 0s, for: 1m}")
	scenariotest.Expect(t, systems.Builtin(), sorting, done+"; amount(attempt-failed) > 0", cut...)
}

func TestUnfinishedJobsSayWhy(t *testing.T) {
	const short = "load.users.deadline=1m"
	for _, c := range []struct {
		want     string
		settings []string
	}{
		{"the input, file 7, cannot be opened: there is no such file", []string{"load.users.script=[{at: 0s, submit: 7}]"}},
		{"its input cannot be read: no DataNode could deliver block", []string{"faults.f={kill: fs.datanode, at: 0s}"}},
		{"no NameNode had returned the block locations", []string{short, "faults.f={crash: fs.namenode, at: 0s}"}},
		{"its output cannot be written: too few DataNodes", []string{"systems.fs.capacity=410MB"}},
		{"no worker was alive", []string{"faults.f={crash: jobs.worker, at: 500ms}"}},
		{"3 of 4 maps and 0 of 4 reduces were finished, and map", []string{short, "systems.jobs.map-time=5s", "faults.f={pause: jobs.worker2, at: 2s}"}},
		{"no heartbeat for 58s (a worker is declared lost after 10m)", []string{short, "systems.jobs={map-time: 5s, heartbeat: 100ms}", "faults.f={pause: jobs.worker2, at: 2s}"}},
		{"had done 59% in 1m0s", []string{short, "systems.jobs={map-time: 99s, heartbeat: 100ms}"}},
		{"the job was lost when the master crashed", []string{short, "faults.f={crash: jobs.master, at: 500ms}"}},
		{"the master had not heard of the job", []string{short, "faults.f={kill: jobs.master, at: 0s}"}},
		{"when the run ended, 0 of 4 maps and 0 of 4 reduces were finished, and no worker", []string{"load=~", "measure.to=1h", "faults.f={crash: jobs.worker, at: 0s}"}},
	} {
		o := scenariotest.Observe(t, systems.Builtin(), sorting, append(c.settings, "measure.report=[finished(jobs)]")...)
		if q := o.Scenario.Asked[0].Evaluate(o); q.Verdict != experiments.Violated || !strings.Contains(q.Reason, c.want) {
			t.Errorf("%v: want %q, got %v: %s", c.settings, c.want, q, q.Reason)
		}
	}
}

// A run that is too short shows nothing, or else a hunt would shrink every world to one.
func TestAJobUnderWayIsUndecided(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), sorting, "load=~", "measure={to: 2500ms, drain: 0s, report: [finished(jobs)]}")
	if q := o.Scenario.Asked[0].Evaluate(o); q.Verdict != experiments.Undecided || !strings.HasPrefix(q.Reason, "when the run ended, 4 of 4 maps and 0 of 4 reduces") {
		t.Errorf("%v: %s", q, q.Reason)
	}
}

// A task that runs again is not stuck, even while it is behind its first attempt.
func TestALongSecondAttemptIsUndecided(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), sorting, "load=~", "systems.jobs={reduce-time: 3h, heartbeat: 1m}", "systems.fs.heartbeat=1m",
		"faults.f={kill: jobs.worker, at: 2h, for: 1s}", "measure={to: 3h, report: [finished(jobs)]}")
	if q := o.Scenario.Asked[0].Evaluate(o); q.Verdict != experiments.Undecided {
		t.Errorf("%v: %s", q, q.Reason)
	}
}

const book = `
systems:
  fs: {kind: hdfs, machines: 3, text: book.txt, block: 4B}
  jobs: {kind: mapreduce, reads: fs, machines: 1}
measure: {to: 5s}
`

func TestWrongInput(t *testing.T) {
	for _, c := range []struct{ text, setting, want string }{
		{"a", "systems.fs.text=other.txt", `"other.txt" does not exist in the scenario's folder`},
		{"a", "systems.fs.text=../book.txt", "is not the path of a file in the scenario's folder"},
		{strings.Repeat("a", 4<<20+1), "", "has 4.1 MiB, and a text may have at most 4 MiB"},
		{"", "", `"book.txt" is empty`},
		{"PK\x03\x04\x14\x00\x00\x00", "", "is not plain text"},
		{strings.Repeat("a", 50_000), "", "the text would have more than 10,000 blocks"},
		{"a", "systems.fs.fidelity=counters", "`text` needs real data"},
		{"a", "systems.jobs.reduces=0", "the job word-count needs a reduce"},
		{"a", "systems.jobs.reads=~", "needs the key `reads`"},
		{"a", "systems.fs={kind: register, text: ~, block: ~, machines: ~, replicas: 3}", `"fs" is not a system of kind hdfs`},
		{"a", "systems.jobs.expiry=1s", "`expiry` must be at least 2s"},
		{"a", "measure.report=['moved(jobs, cargo)']", "choose program, input, shuffle or output"},
	} {
		settings := []string{cmp.Or(c.setting, "measure.to=5s")}
		_, err := decode.FileIn(fstest.MapFS{"book.txt": {Data: []byte(c.text)}}, "s.yaml", []byte(book), settings, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: want %q, got %v", c.setting, c.want, err)
		}
	}
}

// However a text was saved, it has the same words, also in the scenario that a results folder keeps.
func TestTextsAsPeopleSaveThem(t *testing.T) {
	for name, text := range map[string]string{
		"plain": "é b\nb\n", "Windows": "\ufeffé b\r\nb\r\n", "old Mac": "é b\rb", "form feed": " é\fb\n\n\tb ",
		"UTF-16": "\xff\xfe\xe9\x00 \x00b\x00\r\x00\n\x00b\x00", "Latin-1": "\xe9 b\nb\n",
	} {
		f, err := decode.FileIn(fstest.MapFS{"book.txt": {Data: []byte(text)}}, "s.yaml", []byte(book), nil, systems.Builtin())
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		want := "b\t2\né\t1\n"
		o := scenariotest.Observe(t, systems.Builtin(), string(document.Print(f.Tree)))
		if got, err := o.Account("jobs").(experiments.Producing).Output(); got != want {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}

func TestDoubtfulTextsAreWarnedOf(t *testing.T) {
	for text, want := range map[string]string{
		"a\nb\u3000c": "line 2 of book.txt contains the space character U+3000", "a\u00a0b": "U+00A0", "\xd1\xa7\xc9\xfa": "book.txt: line 1 is not UTF-8", "学 生": "[]",
	} {
		f, err := decode.FileIn(fstest.MapFS{"book.txt": {Data: []byte(text)}}, "s.yaml", []byte(book), nil, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(f.Warnings); !strings.Contains(got, want) {
			t.Errorf("%q: %s", text, got)
		}
	}
}
