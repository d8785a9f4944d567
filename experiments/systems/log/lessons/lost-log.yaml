title: Can Kafka lose acknowledged records?
conclusion: "With acks: all, an isolated leader lost {all: lost(events)} acknowledged records. With min-insync: 2 it lost {min-insync: lost(events)}, but accepted only {min-insync: yield(users, during cut)} of writes during the partition."
lesson: |
  A Kafka topic partition has three replicas. At 10 s a network partition
  separates its leader from both followers for 15 s. They leave the in-sync set
  after 2 s, and the leader goes on alone. At 20 s it loses power, and with it its
  page cache. It is back 5 s later.

  leader       With `acks: 1` the leader acknowledges records that no follower
               has. It leads again after its restart, and all that the page cache
               held is gone.
  all          `acks: all` waits for all replicas that are in sync. That is now
               the leader alone, so it helps little. Kafka has `min-insync: 1` by
               default.
  min-insync   With `min-insync: 2` the lone leader refuses records. The followers
               are still eligible to lead, and one takes over. Nothing is lost,
               but nothing is acknowledged until then.
  no-eligible  Like "min-insync", but as before Kafka 4. The last replica in sync
               must lead, although it has lost records. The followers had them,
               and delete them to match it.
  killed       Like "all", but only the process crashes. The page cache belongs to
               the machine, so nothing is lost. A test with kill -9 does not show
               the danger.
  unclean      Like "killed", but a follower may take over. The records are safe
               on the old leader, until it returns as a follower and deletes them.

  The page cache is flushed to disk every 30 s, so the loss depends on when that
  last happened.

sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(1ms, 0.3)"}
systems:
  events: {kind: log, lag-time: 2s, broker-session: 3s, broker-heartbeat: 500ms, request-timeout: 2s, delivery-timeout: 4s}
load:
  users: {calls: events, open: 50/s}
faults:
  cut: {partition: [events.broker1, events.broker2+events.broker3], at: 10s, for: 15s}
  power: {crash: events.broker1, at: 20s, for: 5s}
measure:
  to: 35s
  report: [lost(events), "yield(users, during cut)", reused-offsets(events), "latency(users, p50, before cut)"]
study:
  variants:
    leader: {systems.events.acks: 1}
    all: {}
    min-insync: {systems.events.min-insync: 2}
    no-eligible: {systems.events.min-insync: 2, systems.events.eligible-leaders: false}
    killed: {faults.power: null, faults.kill: {kill: events.broker1, at: 20s, for: 5s}}
    unclean: {systems.events.unclean-election: true, faults.power: null, faults.kill: {kill: events.broker1, at: 20s, for: 5s}}
  replications: 20
  primary: lost(events)
expect:
  leader: ["lost(events) > 100"]
  all: ["lost(events) > 100"]
  min-insync: ["lost(events) = 0", "reused-offsets(events) = 0", "yield(users, during cut) < 30%"]
  no-eligible: ["lost(events) > 0"]
  killed: ["lost(events) = 0"]
  unclean: ["lost(events) > 300", "reused-offsets(events) > 0"]
figures:
  - {kind: bars, y: lost(events), title: Acknowledged records that were lost}
  - {kind: timeline, y: yield(users), by: variant, bucket: 1s, title: "With min-insync: 2, a lone leader acknowledges nothing"}
labels:
  variants:
    leader: Leader alone acks
    all: In-sync replicas ack
    min-insync: At least two in sync
    no-eligible: Two in sync, old Kafka
    killed: Only the process crashes
    unclean: Unclean election
  load: {users: producers}
  faults: {cut: partition, power: power cut, kill: process crash}
