title: One link fails. Why does etcd keep electing?
conclusion: "One flapping link made etcd elect a leader {flapping: count(elected)} times a minute, and only {flapping: yield(users)} of the writes succeeded. With pre-vote, the leader stayed and no write failed."
lesson: |
  A network switch has partly failed. Member C cannot reach the leader A, but both
  reach B. A and B are a majority, so nothing needs to happen. But C hears no
  heartbeats, and starts one election after another. Each election raises its
  term.

  The members run etcd's own library with the defaults of etcd 3.4: a timeout of 1
  to 2 s, check-quorum, and no pre-vote. The fault lasts 50 s.

  dead      The link stays down. With check-quorum, B ignores candidates while it
            hears a leader, so users notice nothing. Writes fail only when the
            link returns: A sees C's higher term and steps down. C cannot win,
            because its log is behind. There is no leader until A or B times out
            and wins.
  flapping  The link returns for one second in every five, and each return deposes
            A. The elections would end if B won, because B reaches everybody. But
            B has ignored C, so its term is behind, and A usually wins again.
  pre-vote  The same flapping link. C first asks whether it could win, and changes
            no term. B does not agree, because it hears the leader.

  So a link that sometimes works is worse than a dead one. Pre-vote is the default
  since etcd 3.5.

  Without check-quorum, B passes C's term on, and even the dead link deposes A. But
  B soon wins, and the elections end. To see it, add

    --set systems.store.check-quorum=false

  A partly failed switch kept an etcd cluster at Cloudflare electing in November
  2020. Jensen, Howard and Mortier study that outage in "Examining Raft's
  behaviour during partial network failures" (2021). The timing of the flapping is
  our own choice, and an unfavourable one: with others, such as 3 s down and 3 s
  up, B wins sooner.

sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(2ms, 0.3)"}
systems:
  store: {kind: etcd, first: A, pre-vote: false}
load:
  users: {at: B, calls: store, open: 10/s, users: 1, reads: 0%, keys: uniform(100), deadline: 300ms}
faults:
  switch: {partition: [A, C], at: 5s, for: 50s}
measure:
  from: 1s
  to: 61s
  report: [count(elected), yield(users), terms(store), leaderless(store)]
study:
  variants:
    flapping: {faults.switch: {for: 4s, every: 5s, until: 54s}}
    dead: {}
    pre-vote: {faults.switch: {for: 4s, every: 5s, until: 54s}, systems.store.pre-vote: true}
  replications: 20
  primary: count(elected)
expect:
  flapping: [count(elected) >= 4, yield(users) <= 90%, invariants(store)]
  dead: [count(elected) <= 2, terms(store) >= 20, yield(users) >= 93%]
  pre-vote: [terms(store) = 1, yield(users) = 100%]
figures:
  - {kind: timeline, y: yield(users), by: variant, variants: [flapping, pre-vote], bucket: 1s, title: "Without pre-vote, writes fail each time the link returns"}
  - {kind: bars, y: leaderless(store), title: A flapping link is worse than a dead one}
labels:
  variants:
    flapping: Flapping link
    dead: Dead link
    pre-vote: Flapping, with pre-vote
  load: {users: users}
  faults: {switch: broken link A–C}
