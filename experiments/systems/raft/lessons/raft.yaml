title: A leader is cut off. What becomes of its writes?
conclusion: "The isolated leader appended {basic: amount(overwrite)} writes that it could not commit. The new leader overwrote them all, but no acknowledged write was lost."
lesson: |
  A Raft leader appends each write to its log and sends it to the followers. When
  a majority has the entry, it is committed. Only then does the client get a
  response.

  The leader and one follower are at site A, and three followers are at B. For
  three seconds, the sites cannot reach each other. The table shows how the logs
  change. Each digit is an entry, and shows the term in which it was written.

                    at A           at B
    at first        1 1 1          1 1 1        all entries are committed
    A goes on       1 1 1 1 1      1 1 1        two of five are not a majority
    B elects        1 1 1 1 1 1    1 1 1 2 2    three of five commit in term 2
    reconnected     1 1 1 2 2 2    1 1 1 2 2 2  A takes the log of term 2

  For a while, two members believe that they lead. This is safe, because only one
  can commit. The overwritten entries were never acknowledged. Their clients timed
  out, and cannot know whether the writes happened.

  basic         The old leader accepts writes until it hears of the new term.
  check-quorum  It steps down when it has not heard from a majority for an
                election timeout. It refuses later writes, so few entries are
                overwritten.

  The lesson "split-brain" shows a store that does not wait for a majority.

sites: {A: 2, B: 3}
links: {default: "lognormal(5ms, 0.2)", local: "lognormal(500us, 0.2)"}
systems:
  store: {kind: raft, first: A1, check-quorum: false}
load:
  minority: {at: A, calls: store, open: 40/s, reads: 0%, keys: uniform(10), deadline: 300ms}
  majority: {like: minority, at: B, reads: 50%, users: 1}
faults:
  cut: {partition: [A, B], at: 2s, for: 3s}
measure:
  to: 7s
  report: [amount(overwrite), "yield(minority, during cut)", "yield(majority, during cut)", lost(store)]
study:
  variants:
    basic: {}
    check-quorum: {systems.store.check-quorum: true}
  replications: 20
  primary: amount(overwrite)
expect:
  basic: [amount(overwrite) >= 30, lost(store) = 0, linearizable(store), invariants(store), "yield(majority, during cut) >= 60%"]
  check-quorum: [amount(overwrite) <= 20, lost(store) = 0, linearizable(store), invariants(store)]
figures:
  - {kind: timeline, y: yield, by: load, variants: basic, bucket: 250ms, title: Only the majority commits}
  - {kind: bars, y: amount(overwrite), title: Entries that the new leader overwrote}
labels:
  variants: {basic: Basic Raft, check-quorum: With a quorum check}
  load: {minority: users at A, majority: users at B}
  faults: {cut: partition}
question:
  ask: >-
    A Raft group has five members. A partition separates the leader and one follower
    from the other three. The leader does not notice, and clients go on sending it
    writes. What becomes of these writes?
  variants:
    basic: the leader does not notice the partition
    check-quorum: a leader without a majority steps down
  choices:
    - They are acknowledged, and merged with the others when the partition ends
    - They are acknowledged, and lost when the partition ends
    - They wait in its log, and are committed when the partition ends
    - They are never acknowledged, and a new leader overwrites them
  answer: 4
  because: >-
    A write is acknowledged only when a majority has it, and two of five are not a
    majority. The other three elect a new leader, whose log wins when the partition
    ends. No client was told that an overwritten write was done.
tour:
  - {at: cut, before: 200ms, point: log,
     say: "Each cell is an entry of the log, with the term in which it was written. An entry is committed when the leader knows that a majority has it."}
  - {at: elected, before: 30ms, point: [B, election timeout],
     say: "A partition separates the sites. The three followers at B no longer hear the leader, so their election timeouts run down."}
  - {at: elected, after: 2320ms, variant: basic, point: [A1, B2, log],
     say: "There are two leaders now. The old one takes more writes in term 1, which two of five cannot commit, while the new one commits in term 2."}
  - {at: end of cut, before: 100ms, variant: check-quorum, point: [A1, log],
     say: "Here the old leader has stepped down, because it heard no majority. So it has taken only a few such writes."}
  - {at: overwrite, after: 400ms, variant: basic, point: [log, amount(overwrite)],
     say: "The partition is over, and the entries of term 2 have overwritten the uncommitted ones. No client was told that those were done."}
challenge:
  task: >-
    In a partition of three seconds, site B must elect one new leader, and at most 60
    writes may be overwritten. In a second trial the partition lasts half a second, and
    must cause no election. The goals also count the election of the first leader.
    Change the range of the election timeout, and set the quorum check to true or false.
  variant: basic
  may: [systems.store.election, systems.store.check-quorum]
  trials:
    long: {}
    short: {faults.cut.for: 500ms, measure.to: 4s}
  goal:
    long: [count(elected) = 2, amount(overwrite) <= 60]
    short: [count(elected) = 1] # the first leader is elected, too
