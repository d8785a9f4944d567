title: Do users see their own writes?
conclusion: 'A read took {backups: latency(b, reads)} from a nearby standby ("backups") and {primary: latency(b, reads)} from the primary. But standbys lag behind, so read-your-writes was {backups: read-your-writes(store)}.'
lesson: |
  Three sites have one replica each. A read from the nearest replica is fast, but
  it may be out of date. Such a store can still give each user some guarantees.
  The first four are the session guarantees (Terry et al. 1994):

  read-your-writes     I see the comment that I have just posted.
  monotonic-reads      A comment that I have seen does not disappear.
  monotonic-writes     If I see your second comment, I also see your first.
  writes-follow-reads  If I see your reply, I also see the question.
  causal               If I see something, I also see all that led to it.

  Which of them survive depends on where users read and write:

  majority  Every operation waits for two of the three replicas (abd). All five
            hold.
  primary   Every operation goes to the primary at site A. All five hold.
  backups   Writes go to the primary. Reads go to the nearest replica, and the
            standbys are 200 ms behind. Users miss their own writes. But a standby
            applies all writes in one order, so the other three session guarantees
            hold.
  readers   The same, but users at B and C only read. Most of their reads are
            stale, and yet all five hold. Causal does not mean fresh.
  nearest   Users read and write at the nearest replica, and the last writer wins.
            They see their own writes. But writes overtake each other on the way
            to other sites, so a reply can arrive before its question.
  moving    The same, but the replica at B is cut off from the others and then
            crashes. Its users move to another replica after 20 ms, and later come
            back. None of the five holds.

  Only variant "moving" has faults. The guarantees of "backups" and "readers" also
  last only while each user stays with one replica, and those of "primary" only
  until a failover loses writes. A run without a violation is no proof.

sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(20ms, 0.8)", local: 500us}
systems:
  store: {kind: register}
load: # begins when all replicas are ready, so that nobody has to move
  a: {at: A, calls: store, from: 1s, closed: {clients: 3, think: exponential(10ms)}, patience: 900ms, reads: 70%, keys: uniform(10)}
  b: {like: a, at: B}
  c: {like: a, at: C}
measure:
  from: 1s
  to: 5s
  report: ["staleness(b, p99)", versions-behind(b)]
study:
  variants:
    majority: {}
    primary: {systems.store: {kind: primary, ack: none, lag: 200ms, failover: false}}
    backups: {systems.store: {kind: primary, ack: none, lag: 200ms, failover: false, reads: any}}
    readers: {systems.store: {kind: primary, ack: none, lag: 200ms, failover: false, reads: any}, load.b.reads: 100%, load.c.reads: 100%}
    nearest: {systems.store: {protocol: lww}}
    moving: {systems.store: {protocol: lww}, faults.cut: {partition: [B1, [A1, C1]], at: 2s, for: 2s}, faults.crash: {crash: B1, at: 3s, for: 200ms}, load.b.patience: 20ms}
  replications: 10
  primary: latency(b, reads)
expect:
  majority: [read-your-writes(store), monotonic-reads(store), monotonic-writes(store), writes-follow-reads(store), causal(store)]
  primary: [read-your-writes(store), monotonic-reads(store), monotonic-writes(store), writes-follow-reads(store), causal(store)]
  backups: [not read-your-writes(store), monotonic-reads(store), monotonic-writes(store), writes-follow-reads(store), not causal(store)]
  readers: [read-your-writes(store), monotonic-reads(store), monotonic-writes(store), writes-follow-reads(store), causal(store), stale(b) >= 50%]
  nearest: [read-your-writes(store), monotonic-reads(store), not monotonic-writes(store), not writes-follow-reads(store), not causal(store)]
  moving: [not read-your-writes(store), not monotonic-reads(store), not monotonic-writes(store), not writes-follow-reads(store), not causal(store)]
figures:
  - {kind: bars, y: [read-your-writes(store), monotonic-reads(store), monotonic-writes(store), writes-follow-reads(store), causal(store)], by: variant, variants: [backups, nearest, moving], title: Which guarantees break when users read nearby}
  - {kind: bars, y: ["latency(b, reads)", "staleness(b, p99)"], by: variant, title: "How long a read takes (mean), and how stale it is (p99)"}
labels:
  variants:
    majority: Majority quorum
    primary: Read the primary
    backups: Read a nearby standby
    readers: Users at B, C only read
    nearest: Write at any replica
    moving: Users change replicas
  load: {a: users at A, b: users at B, c: users at C}
  faults: {cut: partition, crash: replica crash}
question:
  ask: >-
    All writes go to the primary at A. Users at B read from their local standby, which
    applies the writes in order, 200 ms late. Nothing fails. What can happen to such a
    user?
  variants:
    primary: all reads and writes go to the primary at A
    backups: writes go to A, and reads to the nearest replica
  choices:
    - A comment that she has just posted is missing
    - A comment that she has already seen disappears
    - She sees a reply before its question
    - None of these
  answer: 1
  because: >-
    The primary acknowledges her write before the standby has it, so read-your-writes
    is violated. The standby only moves forward, in the primary's order. So nothing
    disappears, and no reply comes before its question.
tour:
  - {at: start, after: 2s, variant: primary, follow: {load: b, verb: read},
     say: "A user at B reads from the primary at A. The value is fresh, but it takes a round trip between the sites."}
  - {at: start, after: 3s, variant: backups, point: log,
     say: "Here users read from the nearest replica instead. But the standbys' logs lag 200 ms behind the primary's."}
  - {at: start, after: 3275ms, variant: backups, follow: {load: b, verb: write, key: 3},
     say: "A user at B writes 758. The primary acknowledges it before any standby has it."}
  - {at: start, after: 3319ms, variant: backups, follow: {load: b, verb: read, key: 3, outcome: stale},
     say: "The same user reads the key from the standby at B, and her own write is missing. This violates read-your-writes."}
  - {at: end, point: ["latency(b, reads)", "staleness(b, p99)"],
     say: "A read from the standby takes only 1 ms. The price is data that can be more than 200 ms out of date."}
challenge:
  task: >-
    Serve the reads at B within 5 ms on average. Users must still see their own writes,
    and those of each other user in order, although messages often overtake each other.
    The protocol is abd or lww. With lww, you choose the read quorum and the write
    quorum: how many replicas a request waits for.
  variant: majority
  may: [systems.store.protocol, systems.store.read, systems.store.write]
  trials:
    reordering: {links.default: "lognormal(10ms, 1.3)", load.a: {keys: uniform(5), pinned: true}, load.c.reads: 100%, measure.to: 10s}
  replications: 6
  goal: ["latency(b, reads) <= 5ms", read-your-writes(store), monotonic-reads(store), monotonic-writes(store)]
