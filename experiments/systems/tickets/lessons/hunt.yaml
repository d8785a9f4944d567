title: The fault that nobody thought of
conclusion: 'When the lock holder crashed ("tested"), {tested: duplicates(office)} tickets were issued twice. When it paused instead, the count was {paused: duplicates(office)}. With a fencing token, it was {fenced: duplicates(office)}.'
lesson: |
  Two clerks hand out numbered tickets. A clerk takes a lock, reads the last
  number, and stores the next one. The lock is a lease: it expires after 200 ms,
  so that a crashed clerk does not stop the other one. No two users may get the
  same ticket. The code is in nodes/coordination/tickets/tickets.go.

  tested  The fault that the author thought of: a clerk crashes while it holds the
          lock. The lease expires, the other clerk goes on, and all is well.
  paused  Three events break the lock. A clerk gets it and pauses. The lease
          expires, and the other clerk hands out the next ticket. The first clerk
          wakes up and hands out the same ticket.
  fenced  One more line fixes it. Each lock comes with an increasing number, the
          fencing token. A clerk with an old token cannot store its number.

  A clerk holds the lock for a few milliseconds only, so a test that injects a
  fault at a fixed time will hardly ever hit that window. Let nines look for the
  fault:

    nines hunt hunt

  It may find a slow link or a stuck disk instead of a pause. Any delay that is
  longer than the lease is enough. Now fix the lock, and look again:

    nines hunt hunt --set systems.office.fencing=true --worlds 1000
links: {default: 2ms}
systems:
  office: {kind: tickets, clerks: 2, lease: 200ms}
load:
  users:
    calls: office
    script:
      - {at: 100ms, user: 1, take: 0, machine: office.2}
      - {at: 400ms, user: 2, take: 0, machine: office.3}
  crowd: {calls: office, open: 20/s, from: 1s}
measure: {to: 10s, report: [duplicates(office), linearizable(office)]}
study:
  variants:
    tested: {faults: {crash: {crash: office.2, at: 105ms, for: 400ms}}}
    paused: {faults: {pause: {pause: office.2, at: 105ms, for: 400ms}}}
    fenced: {faults: {pause: {pause: office.2, at: 105ms, for: 400ms}}, systems.office.fencing: true}
  replications: 1
  primary: duplicates(office)
expect:
  tested: [linearizable(office), duplicates(office) = 0]
  paused: [duplicates(office) = 1, not linearizable(office)]
  fenced: [linearizable(office), duplicates(office) = 0]
figures:
  - {kind: bars, y: duplicates(office), by: variant, title: Tickets that went to two users}
labels:
  variants:
    tested: A clerk crashes
    paused: A clerk pauses
    fenced: Pause, fencing token
  load: {users: first two users, crowd: later users}
  faults: {crash: crash, pause: pause}
