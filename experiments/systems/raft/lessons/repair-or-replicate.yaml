title: Halve the repair time, or add a replica?
conclusion: "Availability was {three: yield(users)} with three replicas, {faster: yield(users)} with half the repair time, and {four: yield(users)} with four. For real rates: nines sweep repair-or-replicate --year"
lesson: |
  Three Raft replicas stop when a second one fails during the repair of the first.
  With half the repair time, that happens half as often and lasts half as long.
  So the downtime falls to a quarter.

  A fourth replica doubles the downtime. A majority of four is three, so two
  failures still stop the group, and there are six pairs of machines instead of
  three. Only a fifth replica lets the group survive two failures.

  With `nines run`, a machine's mean time to failure (MTTF) is 2 minutes, so that
  you can watch it fail. In the sweep, the MTTF is 30 days, and a repair takes 1
  to 16 hours. Draw its curves with:
  nines sweep repair-or-replicate --year --goal 99.99%

  With repairs of 4 hours, three replicas are down for about 50 minutes a year,
  four for about 100, and five for about 1. With 2 hours, three are down for about
  12. So halve the repair time rather than add one replica. Two more beat both,
  as long as machines fail independently.

systems:
  db: {kind: raft, replicas: 3, election: "uniform(1s, 2s)", heartbeat: 250ms}
load:
  users: {calls: db, open: 5/s, users: 1, patience: 200ms, keys: uniform(100)}
faults:
  wear: {crash: each(db), life: exponential(2m), repair: exponential(30s)}
measure:
  to: 10m
  report: [yield(users)]
study:
  variants:
    three: {}
    faster: {faults.wear.repair: exponential(15s)}
    four: {systems.db.replicas: 4}
    five: {systems.db.replicas: 5}
  axes:
    faults.wear.repair: [exponential(1h), exponential(2h), exponential(4h), exponential(8h), exponential(16h)]
    faults.wear.life: [exponential(30d)]
  skip: [{variant: faster}] # the sweep sets the repair time, so this variant would equal "three"
  replications: 12
  primary: yield(users)
expect: [invariants(db)]
reference:
  - measure: yield(users)
    formula: majority(systems.db.replicas, faults.wear.life / (faults.wear.life + faults.wear.repair))
    tolerance: 1%
figures:
  - {kind: bars, y: yield(users), title: Faster repairs against more replicas}
  - {kind: timeline, y: yield, by: variant, title: Outages and elections}
labels:
  variants:
    three: Three replicas
    faster: Three, faster repair
    four: Four replicas
    five: Five replicas
  load: {users: users}
  faults: {wear: machine crash}
