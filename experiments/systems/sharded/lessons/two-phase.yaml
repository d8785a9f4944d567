title: Two-phase commit blocks when its coordinator crashes
conclusion: "When its single coordinator crashed, a transfer kept an account locked and unreadable for {single: in-doubt(db, p100)}. A replicated coordinator released the lock after {replicated: in-doubt(db, p100)}."
lesson: |
  A transfer writes one account on each of two shards. Its coordinator asks both to
  prepare. They force that to disk and vote yes. Then the coordinator crashes for 10 s.

  The shards are now in doubt. They cannot abort, because the coordinator may have
  decided to commit. They cannot commit, because it may not have. So they keep the
  locks. Workload "waiters" reads one of the accounts and times out, although its
  own coordinator and both shards are up. Workload "others" uses other accounts,
  and is not affected.

  single       The shards stay in doubt until the coordinator is back and has
               queried the shards. Its log has no decision, so it presumes an
               abort.
  replicated   The coordinator is a Raft group. Its next leader has the same log,
               and does the same after an election.
  before-vote  The crash comes 30 ms earlier. No shard has voted, so the locks do
               not block readers, and the shards drop them at the transfer's
               deadline.

  Two-phase commit stays atomic in all three. What it gives up is availability. The
  window is only one round trip long, but a busy coordinator always has transactions
  in it: their number is the rate times the round trip.

sites: {A: 1, B: 1, C: 1, D: 1}
links: {default: 10ms, local: 500us}
systems:
  db: {kind: sharded, shards: {B: 1, C: 1}, coordinators: {A: 1, D: 1}, by: range}
load:
  payer: {at: A, calls: db, script: [{at: 2s, user: 1, machine: db.coordinator1, transfer: [0, 99999]}]}
  waiters: {at: D, pinned: true, calls: db, open: 20/s, reads: 100%, deadline: 200ms}
  others: {at: D, calls: db, open: 20/s, asks: {transfer: 100%}, keys: "uniform(1, 99999)"}
faults:
  crash: {crash: db.coordinator1.leader, at: 2075ms, for: 10s}
measure:
  from: 500ms
  to: 16s
  report: ["in-doubt(db, p100)", "yield(waiters, during crash)", "yield(others, during crash)", atomic-commit(db), bank(db)]
study:
  variants:
    single: {}
    replicated: {systems.db.coordinator-replicas: 3, load.payer.script: [{at: 2s, user: 1, machine: db.coordinator1.1, transfer: [0, 99999]}]}
    before-vote: {faults.crash.at: 2045ms}
  replications: 10
  primary: in-doubt(db, p100)
expect:
  single: [atomic-commit(db), bank(db), "in-doubt(db, p100) >= 10s", "yield(waiters, during crash) <= 10%", "yield(others, during crash) >= 98%"]
  replicated: [atomic-commit(db), bank(db), "in-doubt(db, p100) <= 1.5s", "in-doubt(db, p100) >= 150ms"]
  before-vote: [atomic-commit(db), bank(db), "yield(waiters, during crash) = 100%"]
figures:
  - {kind: timeline, y: yield(waiters), by: variant, bucket: 500ms, title: Nobody can read an account that is in doubt}
  - {kind: bars, y: "in-doubt(db, p100)", title: How long the shards are in doubt}
labels:
  variants: {single: Single coordinator, replicated: Replicated coordinator, before-vote: Crash before the vote}
  load: {payer: payer, waiters: readers, others: other payers}
  faults: {crash: coordinator crash}
question:
  ask: >-
    A transfer locks an account on each of two shards, and both vote yes. Then its only
    coordinator crashes for ten seconds. What do the shards do?
  variants:
    single: nobody else has its log
    replicated: three replicas share its log
  choices:
    - They commit, because both voted yes
    - They abort after a short timeout
    - They stop serving all accounts
    - They keep the two accounts locked until it is back
  answer: 4
  because: >-
    A shard that has voted yes does not know what the coordinator decided. A guess
    could leave half a transfer, so it must wait. Other accounts are not affected.
tour:
  - {at: start, after: 1s, variant: single, follow: {load: others, outcome: ok, then: 30ms},
     say: "A transfer changes accounts on two shards. Its coordinator asks both to prepare, collects their votes, and then tells them to commit."}
  - {at: crash, before: 12ms, point: [shards in the transaction on key, its locks],
     say: "Another transfer has locked one account on each shard. Neither shard has voted yet."}
  - {at: crash, after: 10ms, point: [shards in the transaction on key, its locks],
     say: "Both shards have voted yes, and the coordinator crashes. They are in doubt: they may neither commit nor abort alone."}
  - {at: crash, after: 1s, variant: replicated, point: [coordinator1.2, shards in the transaction on key],
     say: "Another replica of the coordinator takes over, and finds no decision in the log. It aborts the transfer, which frees the locks."}
  - {at: crash, after: 5s, variant: single, point: [its locks, yield(waiters)],
     say: "With a single coordinator, the locks are still held five seconds later. Every read of the account blocks and times out, although its shard is up."}
  - {at: end of crash, after: 2s, variant: single, point: [shards in the transaction on key, yield(waiters)],
     say: "The coordinator is back and has aborted the transfer, so reads succeed again. Two-phase commit stayed atomic, but blocked for ten seconds."}
challenge:
  task: >-
    The replicated coordinator is busy with transfers when its leader crashes. Keep the
    longest time that a transaction is in doubt within 500 ms on average. In a second
    trial nothing crashes, but messages take 25 ms, and 95% of the transfers must
    succeed. Change the election timeout, and the recovery interval at which a leader
    polls the shards for in-doubt transactions.
  variant: replicated
  may:
    systems.db.election: {from: 20ms, to: 500ms}
    systems.db.recovery: {from: 50ms, to: 2s}
  trials:
    busy:
      systems.db.coordinators.D: ~
      load.waiters: ~
      load.others.open: 100/s
      measure: {to: 2500ms, drain: 3s}
    far: {faults.crash.for: 0s, links.default: 25ms, measure: {from: 2s, to: 3s}}
  replications: 30
  goal:
    busy: [atomic-commit(db), "in-doubt(db, p100) <= 500ms"]
    far: [yield(others) >= 95%]
