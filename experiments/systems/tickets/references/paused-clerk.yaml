title: How often a paused clerk hands out a ticket twice
lesson: |
  A clerk pauses at 105 ms, just after it was given the lock. The lease runs out, and the other
  clerk asks the keeper for the lock at 404 ms. Both get the same number unless the first clerk has
  stored its own by then. A message takes 2 ms, so the pause must last longer than 297 ms.

  With a fencing token the keeper refuses the first clerk, however long the pause is.
links: {default: 2ms}
systems:
  office: {kind: tickets, clerks: 2, lease: 200ms}
load:
  users:
    calls: office
    deadline: 30s
    script:
      - {at: 100ms, user: 1, take: 0, machine: office.2}
      - {at: 400ms, user: 2, take: 0, machine: office.3}
faults:
  pause: {pause: office.2, at: 105ms, repair: exponential(1s)}
measure: {to: 30s, report: [duplicates(office)]}
study:
  variants:
    short: {faults.pause.repair: exponential(200ms)}
    long: {}
    fenced: {systems.office.fencing: true}
  replications: 4000
reference:
  - {variants: [short, long], measure: duplicates(office), formula: 1 / exp(297ms / faults.pause.repair), tolerance: 0.03, source: "P(pause > 297 ms)", origin: closed-form}
  - {variants: fenced, measure: duplicates(office), expected: 0, tolerance: 0, source: "a clerk with an old token stores nothing", origin: closed-form}
mutant:
  long-lease: {systems.office.lease: 1m}
  no-fencing: {systems.office.fencing: false}
