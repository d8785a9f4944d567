title: "A year of partitions: downtime or stale reads?"
conclusion: "With frequent partitions, availability was {quorum: yield(east+west)} at QUORUM and {one: yield(east+west)} at ONE, where {one: stale(east+west)} of reads were stale. For real rates: nines sweep cap-year --year"
lesson: |
  Cassandra keeps three replicas of each key: two in the east, one in the west.
  Each site has half of the clients. During a partition, QUORUM fails all requests
  in the west. ONE serves all clients, but neither site sees the other's writes.
  Once each key has been written again, half of all reads are stale.

  With `nines run`, a partition comes every minute, so that you can watch it. The
  sweep has one a week, which lasts from 1 minute to 8 hours. Draw both curves
  with: nines sweep cap-year --year

  With partitions of 1 hour, QUORUM serves 99.7% of a year's requests, and with 8
  hours 97.6%. No stale read is seen. ONE shows no failed request at any length,
  but with 8 hours about 3% of its reads are stale. About the same share of
  requests fails with QUORUM as is stale with ONE.

  Short partitions do not make ONE consistent. With 1 minute, about 0.5% of its
  reads are still stale, nearly all of them while the network is healthy. A write
  is acknowledged before it has reached the other site.

sites: {E: 2, W: 1}
links: {default: 20ms, local: 500us}
systems:
  db: {kind: cassandra, settings: {consistency: QUORUM}}
load:
  east: {at: E, calls: db, pinned: true, open: 10/s, users: 5, reads: 50%, keys: uniform(20)}
  west: {like: east, at: W}
faults:
  cut: {partition: [E, W], every: 1m, for: 20s}
measure:
  to: 5m
  report: [yield(east+west), stale(east+west)]
study:
  variants:
    quorum: {}
    one: {systems.db.settings.consistency: ONE}
  axes:
    faults.cut.every: [7d]
    faults.cut.for: [1m, 10m, 1h, 8h]
  replications: 6
  primary: yield(east+west)
expect:
  quorum: [stale(east+west) = 0%]
  one: [yield(east+west) = 100%, stale(east+west) > 0%]
figures:
  - {kind: timeline, y: [yield(east), yield(west)], by: variant, title: Who is served during partitions}
  - {kind: timeline, y: stale(east+west), by: variant, title: Stale reads during partitions}
  - {kind: curve, x: faults.cut.for, y: yield(east+west), x-label: length of a partition, title: Availability by the length of partitions}
labels:
  variants: {quorum: Majority quorum, one: Any one replica}
  load: {east: users at E, west: users at W}
  faults: {cut: partition}
question:
  ask: >-
    Two replicas are at site E and one at site W. Each site has half of the users, and
    every request needs a majority. Once a week, a partition separates the sites for
    an hour. What share of a year's requests is served?
  variants:
    quorum: a request waits for two of the three replicas
    one: a request waits for the nearest replica
  choices: [About 50%, About 99.4%, About 99.7%, More than 99.99%]
  answer: 3
  because: >-
    One hour in 168 is 0.6% of the time. Only the users at W fail then, so 0.3% of
    all requests are lost. That equals 26 hours of downtime a year.
tour:
  - {at: cut, after: 8s, variant: quorum, point: W, follow: {load: west, verb: read, outcome: failed},
     say: "A partition leaves the replica at W alone. One of three is not a majority, so this read fails."}
  - {at: cut, after: 14s, variant: one, point: W, follow: {load: west, verb: read, outcome: stale},
     say: "Here the replica at W responds by itself. It has missed the writes at E, so this read is stale."}
  - {at: start, after: 260s, point: [yield(east+west), stale(east+west)],
     say: "Each partition has the same price. Either about half of all requests fail, or about half of all reads are stale."}
  - {at: end, point: year,
     say: "Now suppose one partition a week. If it lasts an hour, the choice is between 26 hours of downtime a year and about 0.7% stale reads."}
challenge:
  task: >-
    The choice can be made for each kind of request. Users at E must always be served,
    and never with stale data. Users at W accept stale data, but all their reads must be
    served. Choose the consistency levels of the reads and the writes at each site.
  variant: quorum
  may:
    load.east.read-level: [one, quorum, all]
    load.east.write-level: [one, quorum, all]
    load.west.read-level: [one, quorum, all]
    load.west.write-level: [one, quorum, all]
  trials:
    cut: {measure.to: 2m}
  replications: 3
  goal: [yield(east) >= 99%, stale(east) = 0%, "yield(west, reads) >= 99%"]
