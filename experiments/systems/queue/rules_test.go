package queue_test

import (
	"testing"

	"nines/experiments/internal/testsupport/mutation"
)

// Ten messages a second go to a worker that keeps up. Machine 1 leads at the start.
const group = `
links: {default: 1ms}
systems:
  jobs: {kind: queue, machines: 3, prefetch: 4, visibility: 1s, calls: {worker: {}}}
  worker: {kind: service, cores: 4, service: 50ms}
load:
  users: {calls: jobs, open: 10/s, arrivals: constant, users: 1, deadline: 3s, to: 5s}
measure: {to: 20s}
`

const (
	sound  = "lost(jobs) = 0; drains(jobs); "
	replay = "		q.replay(r.records[serial])\n"
	crash  = "faults.crash={crash: jobs.leader, at: 6s, for: 3s}"
)

// The clients still reach the leader, and its followers do not.
var cutOff = []string{"faults.cut={partition: [jobs.1, jobs.2+jobs.3], at: 2s, for: 5s}", "faults.away={kill: worker, at: 1s, for: 7s}"}

// Machine 3 is cut off with a backlog, needs a snapshot when it is back, and then leads.
var behind = []string{
	"load.users.open=1000/s", "systems.jobs.prefetch=100", "systems.worker={cores: 100, service: 1ms}", "faults.away={kill: worker, at: 0s, for: 1s}",
	"faults.cut={partition: jobs.3, at: 500ms, for: 9s}", "load.users.to=8s", "faults.crash={crash: jobs.1, at: 12s, for: 3s}",
}

func change(file, old, new string) []mutation.Change {
	return []mutation.Change{{File: file, Old: old, New: new}}
}

// onReplay changes each message that a new leader finds.
func onReplay(statement string) []mutation.Change {
	return change("replica.go", replay, replay+"if m := q.messages[decode(r.records[serial]).content]; m != nil && MUTANT {\n"+statement+"\n}\n")
}

var rules = []mutation.Rule{
	{Name: "a confirm waits for the majority", Scenario: group, Settings: cutOff, Clean: sound, Seen: "lost(jobs) >= 5", Broken: []string{"systems.jobs.sync=false"},
		Changes: change("replica.go", "	r.Propose(0, q.record,", "if MUTANT {\ndefer done()\ndone, request = func() {}, nobody\n}\n	r.Propose(0, q.record,")},
	{Name: "a deposed leader confirms nothing", Scenario: group, Settings: cutOff, Clean: sound, Seen: "lost(jobs) >= 5",
		Changes: change("replica.go", "		if a.Outcome != ask.OK {\n", "if MUTANT && request.Called() {\ndone()\nreturn\n}\nif a.Outcome != ask.OK {\n")},
	{Name: "a new leader keeps what was under way", Scenario: group, Settings: []string{crash, "systems.jobs.visibility=1m", "systems.worker.service=600ms"},
		Clean: sound + "repeated(jobs) = 4", Seen: "lost(jobs) = 4", Changes: onReplay("if m.deliveries > 0 {\nq.remove(m)\n}")},
	{Name: "a new leader delivers what was under way", Scenario: group, Settings: []string{crash, "systems.worker.service=600ms"},
		Clean: sound, Seen: "lost(jobs) = 0; not drains(jobs)", Changes: onReplay("if m.deliveries > 0 {\nq.ready.Delete(m)\n}")},
	{Name: "a new leader knows the counts", Scenario: group, Settings: []string{crash, "systems.worker.errors=100%", "systems.jobs.deliveries=8"},
		Clean: sound + "deliveries(jobs) <= 8", Seen: "deliveries(jobs) > 9", Changes: onReplay("m.deliveries = 0")},
	{Name: "a new leader keeps the dead letters", Scenario: group, Settings: []string{crash, "systems.worker.errors=100%", "systems.jobs.deliveries=1"},
		Clean: sound + "amount(dead-lettered) = 49", Seen: "lost(jobs) >= 40", Changes: onReplay("if m.state == dead {\nq.remove(m)\n}")},
	{Name: "a new leader goes on with the serial numbers", Scenario: group, Settings: []string{crash, "load.users.to=10s", "faults.away={kill: worker, at: 0s, for: 11s}"},
		Clean: sound, Seen: "not drains(jobs)", Changes: onReplay("q.last = 0")},
	{Name: "followers apply acknowledgements", Scenario: group, Settings: []string{crash}, Clean: sound + "repeated(jobs) = 0", Seen: "repeated(jobs) = 49",
		Changes: change("machine.go", "	q.keep(m, request, done)\n", "if MUTANT {\ndone()\nreturn\n}\nq.keep(m, request, done)\n")},
	{Name: "a snapshot replaces all records", Scenario: group, Settings: behind, Clean: sound + "repeated(jobs) = 0; count(snapshot-installed) >= 1", Seen: "repeated(jobs) >= 100",
		Changes: change("records.go", "	clear(all)\n", "if !MUTANT {\nclear(all)\n}\n")},
	// The leader steps down, and is elected again while the jobs of its first term still run.
	{Name: "the queue of an earlier term rests", Scenario: group, Clean: sound + "repeated(jobs) = 4", Seen: "repeated(jobs) >= 10",
		Settings: []string{"systems.jobs.visibility=1m", "systems.worker={cores: 8, service: 4s}", "measure.to=200s", "faults.cut={partition: [jobs.1, jobs.2, jobs.3], at: 2s, for: 1500ms}"},
		Changes:  change("replica.go", "q.deposed, r.queue = true, nil", "q.deposed, r.queue = !MUTANT, nil")},
	{Name: "replicas agree on poison", Scenario: group, Settings: []string{crash, "systems.jobs={poison: 50%, deliveries: 10}"},
		Clean: sound + `sojourn(jobs, p100) < 1s`, Seen: "sojourn(jobs, p100) > 2s", Changes: change("machine.go", "	if q.replica != nil {\n		key =", "if q.replica != nil && !MUTANT {\nkey =")},
}

func TestRules(t *testing.T) { mutation.Check(t, registry(), rules) }

func TestMutants(t *testing.T) { mutation.Compile(t, "../../../nodes/messaging/queue", rules) }
