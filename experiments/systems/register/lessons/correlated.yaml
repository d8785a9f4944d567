title: What are the fourth and fifth replica worth?
conclusion: "With a real cluster's shocks, three replicas served {three: yield(users)} of the requests, four {four: yield(users)} and five {five: yield(users)}. Without shocks, even three served {three-independent: yield(users)}."
lesson: |
  A store is available while a majority of its replicas is up. Here its machines
  fail like those of a cluster at Los Alamos: every 22 days, for 2.3 hours. A
  request every 4 hours checks the store, for 2 years in each run.

  If machines fail independently, the binomial formula gives the downtime: about
  30 minutes a year for three replicas, 60 for four, and half a minute for five.
  A fourth replica only adds a machine that can fail. A fifth seems to buy almost
  two nines.

  But in that cluster, a quarter of the failures came in shocks. Every 67 days,
  four machines in five went down at once. Such a shock takes a majority of any
  group. In the cluster's records, three replicas are down for 689 minutes a year,
  and five for 602. The fitted model gives about 700 for both, which is 99.87%.

  This was the most correlated of 16 fleets. In the median one, the formula
  promised 0.9 nines too many for five replicas. So first keep replicas apart, and
  then add more. `nines explain records` shows how to use your own log of outages.

systems:
  db: {kind: register, protocol: abd, replicas: 3}
load:
  users: {calls: db, open: 6/d, users: 1, reads: 100%, patience: 200ms}
faults:
  wear: {crash: each(db), records: lanl-2}
measure:
  to: 2y
  report: [yield(users)]
study:
  variants:
    three: {}
    four: {systems.db.replicas: 4}
    five: {systems.db.replicas: 5}
    three-independent:
      faults.wear: &independent {records: ~, life: exponential(21.8d), repair: exponential(2.28h)}
    four-independent: {systems.db.replicas: 4, faults.wear: *independent}
    five-independent: {systems.db.replicas: 5, faults.wear: *independent}
  replications: 12
  primary: yield(users)
expect:
  three: [yield(users) < 99.95%, yield(users) > 99.7%]
  four: [yield(users) < 99.95%, yield(users) > 99.7%]
  five: [yield(users) < 99.95%, yield(users) > 99.7%]
  three-independent: [yield(users) > 99.95%]
  four-independent: [yield(users) > 99.95%]
  five-independent: [yield(users) > 99.95%]
reference:
  - variants: [three-independent, four-independent, five-independent]
    measure: yield(users)
    formula: majority(systems.db.replicas, faults.wear.life / (faults.wear.life + faults.wear.repair))
    tolerance: 0.05%
figures:
  - {kind: nines, y: yield(users), title: Failures with and without shocks}
labels:
  variants:
    three: Three, with shocks
    four: Four, with shocks
    five: Five, with shocks
    three-independent: Three, independent
    four-independent: Four, independent
    five-independent: Five, independent
  load: {users: users}
  faults: {wear: machine crash, wear-shock: shock}
question:
  ask: >-
    In a real cluster, a majority of three replicas is down for about 700 minutes a
    year. By the formula for independent failures, five replicas have a fiftieth of
    the downtime of three. How long are five down in that cluster?
  choices: [Less than a minute, About 14 minutes, About 100 minutes, Nearly as long as three]
  answer: 4
  because: >-
    Nearly all of the downtime comes from shocks that take most machines down at once.
    They take a majority of five about as often as a majority of three.
