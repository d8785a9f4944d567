title: One link fails. Why does the group keep electing?
conclusion: "With one broken link to the preferred leader, the group elected {prefer-a: count(elected)} leaders in ten seconds. With pre-vote, it kept the one that it had."
lesson: |
  A switch is half dead. C cannot reach the leader A, but both reach B. A and B are
  a majority, so nothing needs to happen. But C hears no heartbeats. A fault of this
  kind disturbed an etcd cluster at Cloudflare in November 2020.

  basic         C starts an election in a higher term. B adopts the term and
                passes it to A, which steps down. This repeats until B happens to
                win, because B reaches everybody.
  prefer-a      The operator wants the leader at A, so B hands the leadership back.
                Now the elections go on as long as the fault. The next two variants
                also prefer A.
  check-quorum  B ignores candidates while it hears a leader. C holds elections in
                vain, and its term grows. When the link returns, that term deposes
                the leader once.
  pre-vote      C first asks whether it could win, and changes no term. B says no,
                because it hears the leader. Nobody is disturbed.

  Use pre-vote together with check-quorum, as the kind raft does by default.
  Otherwise a leader that can send but not receive blocks all elections.

  etcd's own library also keeps electing. Try
  --set 'systems.store={kind: etcd, election: 150ms, heartbeat: 15ms}'

sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(2ms, 0.3)"}
systems:
  store: {kind: raft, prefer: A, pre-vote: false, check-quorum: false}
load:
  users: {calls: store, open: 50/s, reads: 0%, keys: uniform(100), deadline: 100ms}
faults:
  switch: {partition: [A, C], at: 3s, for: 10s}
measure:
  from: 1s
  to: 16s
  report: [count(elected), leaderless(store), "yield(users, during switch)"]
study:
  variants:
    basic: {systems.store.prefer: A+B+C}
    prefer-a: {}
    check-quorum: {systems.store.check-quorum: true}
    pre-vote: {systems.store: {pre-vote: true, check-quorum: true}}
  replications: 15
  primary: count(elected)
expect:
  basic: [count(elected) > 0]
  prefer-a: [count(elected) >= 10, "yield(users, during switch) <= 90%", invariants(store)]
  check-quorum: ["count(elected, during switch) = 0", "count(elected, after switch) > 0"]
  pre-vote: [count(election) = 0, yield(users) = 100%]
figures:
  - {kind: timeline, y: yield(users), by: variant, bucket: 1s, title: "With pre-vote, users do not notice the broken link"}
