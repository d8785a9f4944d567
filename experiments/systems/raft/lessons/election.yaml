title: The leader crashes. How long does the election take?
conclusion: 'With election timeouts of 150 to 300 ms ("usual"), the median time without a leader was {usual: recovery(no-leader)}. With nearly equal timeouts, split votes made it {nearly-equal: recovery(no-leader)}.'
lesson: |
  The leader of a Raft group sends heartbeats. A member that hears none until its
  timeout becomes a candidate and requests votes. Each member has one vote in a
  term, and a candidate votes for itself. If too many start at once, nobody gets a
  majority. This is a split vote, and all wait for another timeout. So each member
  draws its timeout at random, and usually one is well ahead of the others.

  Five members run basic Raft, without pre-vote. A message takes about 5 ms. The
  leader crashes after one second. The times in the conclusion are medians.

  nearly-equal  150 to 155 ms. The range is no longer than a message's delay, so
                the votes split again and again.
  usual         150 to 300 ms, as Ongaro and Ousterhout (2014) recommend. The first
                candidate nearly always wins.
  short         50 to 100 ms. This is faster. But a leader that pauses for a tenth
                of a second is now replaced, too.
  long          1 to 2 s, as in etcd. It tolerates pauses and slow networks, and
                each crash costs more than a second.

  Make the range of the timeouts ten times the network latency, or more.

sites: {A: 5}
links: {default: "lognormal(5ms, 0.2)"}
systems:
  store: {kind: raft, election: "uniform(150ms, 300ms)", heartbeat: 30ms, pre-vote: false, check-quorum: false}
load:
  users: {calls: store, open: 20/s, users: 1, reads: 0%, deadline: 150ms}
faults:
  crash: {crash: store.leader, at: 1s}
measure:
  from: 500ms
  to: 6s
  report: [recovery(no-leader), count(split-vote), yield(users)]
study:
  variants:
    nearly-equal: {systems.store.election: "uniform(150ms, 155ms)"}
    usual: {}
    short: {systems.store.election: "uniform(50ms, 100ms)"}
    long: {systems.store.election: "uniform(1s, 2s)"}
  replications: 40
  primary: recovery(no-leader)
expect:
  nearly-equal: [count(split-vote) >= 2, invariants(store)]
  usual: [leaderless(store) <= 300ms, count(split-vote) <= 1]
  short: [leaderless(store) <= 150ms]
  long: [leaderless(store) >= 900ms]
figures:
  - {kind: distribution, y: leaderless(store), by: variant, title: Nearly equal timeouts make elections slow}
  - {kind: bars, y: count(split-vote), title: Split votes after one crash}
labels:
  variants:
    nearly-equal: Timeout 150–155 ms
    usual: Timeout 150–300 ms
    short: Timeout 50–100 ms
    long: Timeout 1–2 s
  load: {users: users}
  faults: {crash: leader crash}
