title: What do partitions cost in a year, in answers or in stale reads?
conclusion: "With frequent partitions, QUORUM answered {quorum: yield(east+west)}. ONE answered {one: yield(east+west)}, but {one: stale(east+west)} of its reads were stale. For real rates: nines sweep cap-year --year"
lesson: |
  Cassandra keeps three copies of each key: two in the east, one in the west.
  Each site has half of the clients. During a partition, QUORUM fails all requests
  in the west. ONE answers everybody, but neither site sees the other's writes.
  Once each key has been written again, half of all reads are stale.

  In a plain run, a partition comes every minute, so that you can watch it. The
  study has one a week, which lasts from 1 minute to 8 hours. Draw both curves
  with: nines sweep cap-year --year

  With partitions of 1 hour, QUORUM answers 99.7% of a year's requests, and with
  8 hours 97.6%. No stale read is seen. ONE shows no failed request at any
  length, but with 8 hours about 3% of its reads are stale. The share that QUORUM
  loses in answers, ONE loses in fresh reads.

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
  - {kind: timeline, y: [yield(east), yield(west)], by: variant, title: Who is answered during partitions}
  - {kind: timeline, y: stale(east+west), by: variant, title: Stale reads during partitions}
  - {kind: curve, x: faults.cut.for, y: yield(east+west), x-label: length of a partition, title: Availability by the length of partitions}
