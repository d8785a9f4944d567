title: What does each level of isolation prevent?
conclusion: 'Read committed allowed a lost update ("counter"). Snapshot isolation prevented that, but allowed write skew ("doctors"). Only serializable prevented both.'
lesson: |
  Two pairs of transactions run step by step, at three levels. r1(x) means that
  transaction 1 reads x, w1 that it writes, and c1 that it commits.

  counter  A lost update. Both read 10, and both write what they read plus 1.
           The counter should end at 12, or one of them should abort.
  doctors  A write skew. x and y are two doctors on call, and one must stay. Each
           transaction sees that both are there, and takes its own doctor off.

  read-committed  The second write of the counter waits for the first to commit, and
                  then overwrites it. Both are told that they have committed.
  snapshot        A transaction aborts if its key was written since it began. That
                  saves the counter. But the doctors write different keys.
  serializable    It also aborts if what it has read has changed.

  Each anomaly is a cycle: each transaction must come before the other, so no
  order of the two explains what they saw. The report draws this cycle. PostgreSQL
  does the same in all six cases; it calls snapshot "repeatable read".

  Try the schedule `w1(x=x+1) w2(x=x+1) c1 c2`, which increments inside the store.
  Or try l1(x) and l2(x) in the place of the reads, which lock as SELECT FOR
  UPDATE does. `nines trace results/latest --kind log` shows each step.

systems:
  db: {kind: sharded, shards: 2, by: range, balance: 10}
load:
  users: {calls: db, schedule: r1(x) r2(x) w1(x=read+1) w2(x=read+1) c1 c2}
measure:
  to: 6s
  report: [serializable(db), aborts(db), "number(db, x)"]
study:
  variants:
    counter-read-committed: {systems.db.isolation: read-committed}
    counter-snapshot: {systems.db.isolation: snapshot}
    counter-serializable: {systems.db.isolation: serializable}
    doctors-read-committed:
      systems.db: {isolation: read-committed, initial: {x: 1, y: 1}}
      load.users.schedule: r1(x) r1(y) r2(x) r2(y) w1(x=0) w2(y=0) c1 c2
    doctors-snapshot:
      systems.db: {isolation: snapshot, initial: {x: 1, y: 1}}
      load.users.schedule: r1(x) r1(y) r2(x) r2(y) w1(x=0) w2(y=0) c1 c2
    doctors-serializable:
      systems.db: {isolation: serializable, initial: {x: 1, y: 1}}
      load.users.schedule: r1(x) r1(y) r2(x) r2(y) w1(x=0) w2(y=0) c1 c2
  replications: 3
  primary: serializable(db)
expect:
  counter-read-committed: [not serializable(db), aborts(db) = 0, "number(db, x) = 11"]
  counter-snapshot: [serializable(db), aborts(db) = 1]
  counter-serializable: [serializable(db), aborts(db) = 1]
  doctors-read-committed: [not serializable(db), aborts(db) = 0]
  doctors-snapshot: [not serializable(db), aborts(db) = 0]
  doctors-serializable: [serializable(db), aborts(db) = 1]
figures:
  - {kind: bars, y: serializable(db), title: Where the anomaly happens}
labels:
  variants:
    counter-read-committed: Counter, read committed
    counter-snapshot: Counter, snapshot
    counter-serializable: Counter, serializable
    doctors-read-committed: Doctors, read committed
    doctors-snapshot: Doctors, snapshot
    doctors-serializable: Doctors, serializable
  load: {users: two transactions}
