title: What a restore from snapshots loses
lesson: |
  A snapshot begins every T and can be used B later. A share b of them cannot be
  read. At a random time, the newest complete one is T/2 + B old on average, and
  each unreadable one adds T. So the mean loss is T/2 + B + T·b/(1−b).

  rpo is the age of the oldest lost write, which came a mean gap between two
  writes after the snapshot. Without unreadable snapshots the age is uniform
  between B and T + B, so 99 % of the restores lose at most B + 0.99·T. The
  restore takes the detection time and one download for each snapshot that is
  tried, of which there are 1/(1−b).
links: {default: 100us}
systems:
  db:
    kind: primary
    replicas: 1
    heartbeat: 6h
    disk: 0s
    archive: {every: 24h, takes: 2h, keep: 30d, size: 360GB, bandwidth: 100MB/s}
    restore: {after: 30m}
load:
  users: {calls: db, open: 2/h, users: 1, reads: 0%, keys: uniform(10), deadline: 1s}
faults:
  oops: {delete: db, at: 27h}
measure: {to: 40h, report: ["rpo(db, oops)", "rpo(db, oops, p99)", duration(damage)]}
study:
  variants:
    daily: {load.users.open: 6/h}
    unreadable: {systems.db.archive.unreadable: 10%, faults.oops.at: 100h, measure.to: 108h}
    often-unreadable: {systems.db.archive: {every: 6h, takes: 5h, unreadable: 40%}, faults.oops.at: 70h, measure.to: 95h}
    fire: {faults.oops: {delete: ~, amnesia: db.replica, for: 1s}, systems.db.detector.timeout: 1s}
  replications: 2000
reference:
  - measure: rpo(db, oops)
    formula: systems.db.archive.every / 2 + systems.db.archive.takes + systems.db.archive.every * systems.db.archive.unreadable / (1 - systems.db.archive.unreadable) - 1 / load.users.open
    relative: 6%
    source: "T/2 + B + T·b/(1−b), less the mean gap between two writes"
    origin: closed-form
  - measure: rpo(db, oops, p99)
    variants: daily
    formula: 0.99 * systems.db.archive.every + systems.db.archive.takes - 1 / load.users.open
    relative: 2%
    source: "uniform between B and T + B"
    origin: closed-form
  - measure: duration(damage)
    variants: [daily, unreadable, often-unreadable]
    formula: systems.db.restore.after + systems.db.archive.size / systems.db.archive.bandwidth / (1 - systems.db.archive.unreadable)
    relative: 5%
    source: "detection + size/bandwidth for each try"
    origin: closed-form
mutant:
  half-the-bandwidth: {systems.db.archive.bandwidth: 50MB/s}
  usable-at-once: {systems.db.archive.takes: 0s}
