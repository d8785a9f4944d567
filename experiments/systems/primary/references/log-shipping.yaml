title: What a restore with the log loses, and how long it takes
lesson: |
  The log is shipped every L. When all replicas burn, the writes since the last
  shipment are lost: λ·L/2 on average. The oldest of them is L/2 − 1/λ +
  (1 − e^(−λL))/(λ²L) old on average, which counts 0 if there is none.

  The restore takes the detection time, the download, and the replay of the log
  from the beginning of the newest complete snapshot, which is T/2 + B ago, to
  the last shipment. After a deletion the log is complete, if it is shipped
  before the restore begins. A delayed replica replays what it has held back.
links: {default: 100us}
systems:
  db:
    kind: primary
    replicas: 1
    heartbeat: 10m
    detector: {timeout: 1s}
    disk: 0s
    archive: {every: 2h, takes: 30m, keep: 4h, log: 10m, size: 60GB, bandwidth: 100MB/s}
    restore: {after: 15m, replay: 20%}
load:
  users: {calls: db, open: 1/m, users: 1, reads: 0%, keys: uniform(10), deadline: 1s, from: 150m}
faults:
  oops: {delete: db, at: 3h}
measure: {to: 4h, report: ["rpo(db, oops)", lost(db), duration(damage)]}
study:
  variants:
    deletion: {}
    fire: {faults.oops: {delete: ~, amnesia: db.replica, for: 1s}}
    delayed: {systems.db.delayed.by: 1h}
  replications: 1500
reference:
  - {measure: lost(db), variants: fire, formula: load.users.open * systems.db.archive.log / 2, relative: 8%, source: "λ·L/2", origin: closed-form}
  - measure: rpo(db, oops)
    variants: fire
    formula: systems.db.archive.log / 2 - 1 / load.users.open + (1 - exp(-load.users.open * systems.db.archive.log)) / (load.users.open * load.users.open * systems.db.archive.log)
    relative: 8%
    source: "the age of the first write since the last shipment"
    origin: closed-form
  - measure: duration(damage)
    variants: deletion
    formula: systems.db.restore.after + systems.db.archive.size / systems.db.archive.bandwidth + systems.db.restore.replay * (systems.db.archive.every / 2 + systems.db.archive.takes)
    relative: 2%
    source: "detection + size/bandwidth + replay of T/2 + B"
    origin: closed-form
  - measure: duration(damage)
    variants: fire
    formula: systems.db.restore.after + systems.db.archive.size / systems.db.archive.bandwidth + systems.db.restore.replay * (systems.db.archive.every / 2 + systems.db.archive.takes - systems.db.archive.log / 2)
    relative: 2%
    source: "detection + size/bandwidth + replay of T/2 + B − L/2"
    origin: closed-form
  - measure: duration(damage)
    variants: delayed
    formula: systems.db.restore.after + systems.db.restore.replay * (systems.db.delayed.by - systems.db.restore.after)
    relative: 1%
    source: "detection + replay of the rest of the delay"
    origin: closed-form
mutant:
  slower-replay: {systems.db.restore.replay: 30%}
  shipped-more-often: {systems.db.archive.log: 5m}
