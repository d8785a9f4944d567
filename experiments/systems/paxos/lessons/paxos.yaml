title: Two proposers compete. Who gets a write through?
conclusion: 'With two proposers that kept preempting each other ("duel"), {duel: yield(east+west)} of writes succeeded. With a single leader, {leader: yield(east+west)} did.'
lesson: |
  Paxos chooses a value in two phases. In phase 1 a proposer picks a ballot, and a
  majority promises to accept nothing from a lower one. In phase 2 it asks them to
  accept its value. A higher ballot that arrives between the two undoes phase 1.

      east   prepare 1 ──── accept 1: no     prepare 3 ──── accept 3: no
      west          prepare 2 ──── accept 2: no     prepare 4 ──── ...

  This can go on forever. It never makes two members disagree, but nothing is
  chosen. There are three members, 10 ms apart. Two of them have users, who write
  100 times a second. So each nearly always has a reason to propose.

  duel      Each member proposes for its own users. When it is preempted, it tries
            again at once with a higher ballot.
  back-off  It first waits for a random time of up to 100 ms. Often the other one
            finishes meanwhile. A write that is in phase 2 when its proposer is
            preempted has an unknown outcome.
  leader    One member proposes for all, and the others send users to it. It runs
            phase 1 once for all slots of the log. Each write then needs only
            phase 2. This is Multi-Paxos.

  Paxos is safe with any number of proposers. It needs a leader to make progress
  (Lamport 2001, section 2.4). The lesson "election" shows what happens when the
  leader crashes.

sites: {E: 1, W: 1, N: 1}
links: {default: "lognormal(10ms, 0.1)", local: 200us}
systems:
  store: {kind: paxos, disk: 1ms}
load:
  east: {at: E, calls: store, open: 100/s, reads: 0%, keys: uniform(10), deadline: 500ms}
  west: {like: east, at: W}
measure:
  from: 1s
  to: 5s
  report: [yield(east+west), count(preemption), "latency(east+west, p50)"]
study:
  variants:
    duel: {systems.store: {proposers: any, back-off: 0s}}
    back-off: {systems.store: {proposers: any}}
    leader: {}
  replications: 10
  primary: yield(east+west)
expect:
  duel: [yield(east+west) <= 15%, count(preemption) >= 100, invariants(store), linearizable(store)]
  back-off: [yield(east+west) >= 30%, invariants(store), linearizable(store)]
  leader: [yield(east+west) >= 99%, count(preemption) = 0, invariants(store), linearizable(store)]
figures:
  - {kind: bars, y: yield(east+west), title: Writes that succeeded in time}
  - {kind: bars, y: count(preemption), title: How often a proposer was preempted}
labels:
  variants: {duel: Duelling proposers, back-off: Random backoff, leader: One leader (Multi-Paxos)}
  load: {east: users in the east, west: users in the west}
