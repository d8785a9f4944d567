package mapreduce_test

import (
	"testing"

	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
)

// tiny has two maps and real bytes. Each DataNode has all blocks.
const tiny = `
links: {default: 1ms}
systems:
  fs: {kind: hdfs, machines: 2, copies: 2, text: t, block: 16B, timeout: 1s}
  jobs: {kind: mapreduce, reads: fs, machines: 2, slots: 1, reduce-slots: 1, map-time: 1s, backups: none, expiry: 5s, timeout: 1s}
measure: {to: 30m}
files: {t: "a\nb\nc\nd\ne\nf\ng\nh\ni\nj\nk\nl\nm\nn\no\np\n"}
`

// counted has only maps, of 10 s.
const counted = `
links: {default: 1ms}
systems:
  fs: {kind: hdfs, machines: 4, files: 1, size: 4kB, block: 1kB, fidelity: counters}
  jobs: {kind: mapreduce, reads: fs, on: fs.datanode, reduces: 0, output: 0, map-time: 10s}
measure: {to: 5m}
`

// shared is the cluster of the table delay-scheduling.
const shared = `
links: {default: 10us}
systems:
  fs: {kind: hdfs, machines: 100, files: 200, size: 20kB, block: 1kB, placement: random, fidelity: counters, heartbeat: 1h}
  jobs: {kind: mapreduce, reads: fs, on: fs.datanode, slots: 1, reduces: 0, output: 0, program: 0B, map-time: exponential(1s), others: exponential(1s), delay: 23,
    backups: none, heartbeat: 1h, expiry: 1d}
load: {users: {calls: jobs, closed: {clients: 1}, keys: uniform(200), deadline: 1m}}
measure: {to: 400s}
`

const done = "finished(jobs); correct(jobs)"

var rules = []mutation.Rule{
	{Name: "lost map output is computed again", Scenario: tiny, Clean: done + "; amount(map-lost) = 1", Seen: "not finished(jobs)",
		Settings: []string{"systems.jobs={slow-start: 100%}", "faults.slow={slow: jobs.worker2, factor: 3, at: 0s}", "faults.die={crash: jobs.worker1, at: 2s}"},
		Changes:  []mutation.Change{{File: "job.go", Old: "t.done && t.place == place {\n\t\tt.done,", New: "t.done && t.place == place && !MUTANT {\n\t\tt.done,"}}},
	{Name: "only one attempt commits", Scenario: tiny, Clean: done + "; amount(backup) = 4", Seen: "finished(jobs); not correct(jobs)",
		Settings: []string{"systems.jobs={reduces: 2, slots: 2, reduce-slots: 2, reduce-time: 1s, backups: {rule: age, after: 0s}}"},
		Changes: []mutation.Change{{File: "job.go", Old: "for len(t.attempts) > 0 {\n\t\tm.abandon", New: "for len(t.attempts) > 0 && (!MUTANT || t.phase == mapping) {\n\t\tm.abandon"},
			{File: "job.go", Old: "siblings.done == int64(len(siblings.all))", New: "!slices.ContainsFunc(siblings.all, func(t task) bool { return !t.done || MUTANT && len(t.attempts) > 0 })"}}},
	// The second reduce waits for the slot of the first, so it fetches after the death.
	{Name: "a map that runs again draws the same", Scenario: tiny, Clean: done + "; amount(map-lost) = 1", Seen: "finished(jobs); not correct(jobs)",
		Settings: []string{"systems.jobs={job: deal, reduces: 3, reduce-time: 10s}", "faults.die={crash: jobs.worker1, at: 5s}"},
		Changes:  []mutation.Change{{File: "run.go", Old: "uint64(r.task))\n\tr.parts", New: "uint64(r.task))\n\tif MUTANT {\nfor range r.try {\ndraws.Uint64()\n}\n}\n\tr.parts"}}},
	{Name: "without a death, such a map does no harm", Scenario: tiny, Clean: done, Seen: done,
		Settings: []string{"systems.jobs={job: deal, reduces: 3, reduce-time: 10s}"},
		Changes:  []mutation.Change{{File: "run.go", Old: "\tr.parts = r.options", New: "\tif MUTANT {\nfor range 1 + r.try {\ndraws.Uint64()\n}\n}\n\tr.parts = r.options"}}},
	{Name: "a job stops waiting for locality", Scenario: counted, Clean: "finished(jobs); locality(jobs) < 100%", Seen: "not finished(jobs)",
		Settings: []string{"systems.fs={copies: 1, size: 20kB}", "systems.jobs.expiry=5s", "measure.to=30m", "faults.dead={kill: jobs.worker1, at: 0s}"},
		Changes:  []mutation.Change{{File: "schedule.go", Old: "\tj.declined++\n", New: "\tif !MUTANT {\nj.declined++\n}\n"}}},
	// The fair scheduler of Hadoop 3.3 counts anew only when the level changes.
	{Name: "a launch resets the count of declined offers", Scenario: shared, Clean: "locality(jobs) = 95.3% ± 2%", Seen: "locality(jobs) = 67.7% ± 4%",
		Changes: []mutation.Change{{File: "schedule.go", Old: "t != nil {\n\t\tj.declined = 0", New: "t != nil {\n\t\tif !MUTANT || j.declined >= j.levels[InRack] {\nj.declined = 0\n}"},
			{File: "schedule.go", Old: "j.levels[InRack] {\n\t\tj.declined = 0", New: "j.levels[InRack] {\n\t\tif !MUTANT {\nj.declined = 0\n}"}}},
	{Name: "a backup runs on another machine", Scenario: counted, Clean: "latency(users) < 25s; amount(backup) = 1", Seen: "latency(users) > 99s; amount(backup) = 1",
		Settings: []string{"systems.jobs={locality: false}", "faults.slow={slow: jobs.worker1, factor: 10, at: 0s}", "load.users={calls: jobs, deadline: 3m, script: [{at: 0s, submit: 0}]}"},
		Changes:  []mutation.Change{{File: "backup.go", Old: "&& !here &&", New: "&& here == MUTANT &&"}}},
	{Name: "backups are capped", Scenario: counted, Clean: "amount(backup) = 10", Seen: "amount(backup) = 60",
		Settings: []string{"sites={rack: {racks: 2, machines: 30}}", "systems.fs={machines: 60, size: 120kB}", "systems.jobs={locality: false, backups: {rule: age, after: 11s}}",
			"faults.slow={slow: rack2, factor: 100, at: 0s}", "measure={to: 20s, drain: 0s}"},
		Broken: []string{"systems.jobs.backups.most=1000"}},
}

func TestRules(t *testing.T) { mutation.Check(t, systems.Builtin(), rules) }

func TestMutants(t *testing.T) { mutation.Compile(t, "../../../nodes/compute/mapreduce", rules) }
