package log_test

import (
	"testing"

	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
)

// One record is published at 1 s, and is committed 20 ms later.
const oneRecord = `
links: {default: 10ms}
systems:
  events: {kind: log, brokers: 2, linger: 0s, lag-time: 1s, broker-session: 1s, broker-heartbeat: 200ms, request-timeout: 1s}
load:
  users: {calls: events, deadline: 10s, script: [{at: 1s, publish: 0}]}
measure: {to: 10s}
`

// Records come all the time, and a group reads them.
const steady = `
sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(2ms, 0.5)"}
systems:
  events: {kind: log, lag-time: 1s, broker-session: 1s, broker-heartbeat: 200ms, request-timeout: 500ms, controllers: 1,
    groups: {readers: {session: 1s, heartbeat: 200ms, initial-delay: 0s, commit: after}}}
load:
  users: {calls: events, open: 50/s, deadline: 5s, to: 6s}
measure: {to: 12s}
`

const clean = "lost(events) = 0; duplicates(events) = 0; reordered(events) = 0; ghosts(events) = 0; reused-offsets(events) = 0; drains(events); "

func change(file, old, new string) []mutation.Change {
	return []mutation.Change{{File: file, Old: old, New: new}}
}

var rules = []mutation.Rule{
	{Name: "a consumer commits after the work", Scenario: steady, Clean: clean + "repeated(events) > 0", Seen: "lost(events, skipped) > 0; lost(events, gone) = 0; repeated(events) = 0",
		Settings: []string{"systems.events.groups.readers.service=25ms", "faults.crash={crash: events.readers, at: 3s, for: 100ms}"},
		Broken:   []string{"systems.events.groups.readers.commit=before"}},
	// Both have the record on their disks. The follower restarts and cannot reach the leader, which then dies.
	// Both are fenced, and the follower leads, because it was the last in sync.
	{Name: "a follower truncates by epoch", Scenario: oneRecord, Clean: "lost(events) = 0; yield(users) = 100%", Seen: "lost(events, gone) = 1",
		Settings: []string{"systems.events.sync=true", "faults.leader={crash: events.broker1, at: 1200ms, for: 5s}", "faults.follower={kill: events.broker2, at: 1500ms, for: 10ms}"},
		Changes:  change("replica.go", "	r.pending.Stop()\n", "r.pending.Stop()\nif MUTANT && before.epoch == 0 {\nr.truncate(r.watermark)\n}\n")},
	{Name: "only a replica in sync leads", Scenario: steady, Clean: clean, Seen: "lost(events, gone) > 0; reused-offsets(events) > 0; count(unclean-election, events) = 1",
		Settings: []string{"systems.events.replicas=2", "faults.behind={pause: events.broker2, at: 1s, for: 3s}", "faults.leader={kill: events.broker1, at: 3.9s, for: 3s}"},
		Broken:   []string{"systems.events.unclean-election=true"}},
	{Name: "an error after the append is unknown", Scenario: oneRecord, Clean: "ghosts(events) = 0; copies(events) = 1; yield(users) = 0%", Seen: "ghosts(events) = 1",
		Settings: []string{"systems.events={min-insync: 2, retries: 0, request-timeout: 5s}", "faults.behind={pause: events.broker2, at: 900ms, for: 3s}"},
		Changes:  change("message.go", "p == deposed || p == tooFewAfter", "p == deposed || p == tooFewAfter && !MUTANT")},
	{Name: "a time-out is unknown", Scenario: oneRecord, Clean: "ghosts(events) = 0; copies(events) = 1; yield(users) = 0%", Seen: "ghosts(events) = 1",
		Settings: []string{"systems.events.delivery-timeout=300ms", "faults.behind={pause: events.broker2, at: 900ms, for: 3s}"},
		Changes:  change("producer.go", "r.unknownSends > 0", "r.unknownSends > 0 && !MUTANT")},
	{Name: "a producer numbers its records", Scenario: steady, Clean: clean + "repeated(events) = 0", Seen: "duplicates(events) > 0; repeated(events) > 0",
		Settings: []string{"faults.deaf={one-way: [events.broker, users], at: 2s, for: 1s}"}, Broken: []string{"systems.events.idempotence=false"}},
	// The leader refuses a request because too few are in sync, and takes the next one.
	{Name: "a leader leaves no gap in the numbers", Scenario: steady, Clean: clean, Seen: "lost(events, gone) > 0", Settings: flapping,
		Changes: change("leader.go", "l.Idempotent && m.after > last", "l.Idempotent && m.after > last && !MUTANT")},
	{Name: "only numbers keep the order", Scenario: steady, Clean: "reordered(events) = 0", Seen: "reordered(events) > 0", Settings: flapping, Broken: []string{"systems.events.idempotence=false"}},
	{Name: "a broker that restarts is not eligible", Scenario: steady, Clean: clean, Seen: "lost(events, gone) > 0",
		Settings: []string{"systems.events={min-insync: 2, write-back: 1d}", "faults.alone={pause: events.broker2+events.broker3, at: 2s, for: 4s}", "faults.power={crash: events.broker1, at: 4s, for: 100ms}"},
		Changes:  change("controller.go", "if incarnation != known.incarnation {", "if incarnation != known.incarnation && !MUTANT {")},
	{Name: "nothing is committed below the minimum", Scenario: steady, Clean: "reused-offsets(events) = 0; lost(events, gone) > 0", Seen: "reused-offsets(events) > 0",
		Settings: []string{"systems.events={min-insync: 2, acks: 1}", "faults.alone={pause: events.broker2+events.broker3, at: 1s, for: 3s}", "faults.power={crash: events.broker1, at: 3.9s, for: 3s}"},
		Changes:  change("leader.go", "reached > l.watermark && !l.tooFew()", "reached > l.watermark && (!l.tooFew() || MUTANT)")},
	{Name: "a poll ends within its interval", Scenario: steady, Clean: "drains(events); repeated(events) = 0", Seen: "not drains(events); count(poll-timeout, events) > 10",
		Settings: []string{"systems.events={election: 10ms, sync: true, groups: {readers: {service: 50ms, poll-records: 10, poll-interval: 1s}}}", "measure.to=60s"},
		Broken:   []string{"systems.events.groups.readers.poll-records=30"}},
	{Name: "a dead consumer is removed", Scenario: steady, Clean: clean, Seen: "not drains(events)",
		Settings: []string{"systems.events.sync=true", "faults.crash={crash: events.readers, at: 3s, for: 100ms}", "measure.to=60s"},
		Changes:  change("coordinator.go", "other == s && s.joined == nil", "other == s && s.joined == nil && !MUTANT")},
	{Name: "records outlast an outage of the group", Scenario: steady, Clean: clean, Seen: "lost(events, expired) > 50; lost(events, skipped) = 0; drains(events)",
		Settings: []string{"faults.crash={crash: events.readers, at: 1s, for: 4s}"}, Broken: []string{"systems.events.retention=2s"}},
	{Name: "a failed call is tried again", Scenario: steady, Clean: clean, Seen: "lost(events, skipped) > 10",
		Settings: []string{"systems.db={kind: register}", "systems.events.groups.readers.calls={db: {timeout: 20ms}}", "faults.down={kill: db, at: 2s, for: 1s}"},
		Broken:   []string{"systems.events.groups.readers.on-failure=skip"}},
}

// flapping has a follower that falls out of sync again and again, while many requests are under way.
var flapping = []string{"systems.events={min-insync: 3, lag-time: 100ms, linger: 0s, in-flight: 100}", "sites.D=0", "links.A/D=150ms", "load.users={at: D, open: 200/s, deadline: 20s}",
	"faults.flap={pause: events.broker3, at: 1s, for: 200ms, every: 700ms, until: 6s}"}

func TestRules(t *testing.T) { mutation.Check(t, systems.Builtin(), rules) }

func TestMutants(t *testing.T) { mutation.Compile(t, "../../../nodes/messaging/log", rules) }
