title: A client pauses while it holds a lock. Is the data safe?
conclusion: "A paused worker did not notice that its lock had expired. Its late write erased {no-token: amount(lost-update)} updates on average. With a fencing token, it erased {token: amount(lost-update)}."
lesson: |
  Three workers take turns with a lock from a coordinator, such as ZooKeeper. The
  holder reads a counter, works for about two seconds, and writes the counter plus
  one. Then one holder freezes for 25 s, as in a long garbage collection.

  The coordinator cannot tell a frozen worker from a crashed one. After about 10 s
  it expires the session, and the next worker gets the lock. Now two workers
  believe that they hold it. The first one wakes up and writes. A check before the
  write does not help, because a pause can come between the check and the write.

  no-token      The storage trusts the lock. The late write erases all updates
                that the other workers have made in the meantime.
  token         Each holder gets a higher number than the one before, its fencing
                token. The storage refuses a token below the highest that it has
                seen. Two workers still believe that they hold the lock, but only
                one can write.
  long-session  No token, but a session of 40 s outlasts the pause. Nothing is
                lost, and no worker makes progress during the pause.

  A longer pause also breaks the long session. To see it, add

    --set faults.freeze.for=50s

  The source is Kleppmann, "How to do distributed locking" (2016).
links: {default: "lognormal(500us, 0.3)"}
systems:
  zk: {kind: coordinator, replicas: 3, session: 10s}
  app: {kind: workers, replicas: 3, coordinator: zk, recipe: lock, job: "uniform(1s, 3s)", fencing: false}
load:
  users: {calls: app, open: 10/s, deadline: 1s}
faults:
  freeze: {pause: app.leader, at: 5s, for: 25s}
measure:
  to: 60s
  report: [amount(lost-update), count(two-holders), count(fenced), "yield(users, during freeze)"]
study:
  variants:
    no-token: {}
    token: {systems.app.fencing: true}
    long-session: {systems.zk.session: 40s}
  replications: 10
  primary: amount(lost-update)
expect:
  no-token: [count(two-holders) >= 1, amount(lost-update) >= 1]
  token: [count(two-holders) >= 1, amount(lost-update) = 0]
  long-session: [count(two-holders) = 0, amount(lost-update) = 0]
figures:
  - {kind: bars, y: amount(lost-update), by: variant, title: Updates that the late write erased}
  - {kind: timeline, y: yield(users), by: variant, variants: [token, long-session], title: A long session stops all work during the pause}
labels:
  variants: {no-token: No fencing token, token: Fencing token, long-session: Long session}
  load: {users: users}
  faults: {freeze: lock holder's pause}
