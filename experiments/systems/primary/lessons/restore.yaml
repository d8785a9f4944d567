title: Replicas are not backups
conclusion: "A deletion reached every replica. Restoring a daily snapshot lost {snapshots: rpo(db, oops)} of writes (RPO). A restore that replayed the log lost {log: lost(db)} writes and took {log: restore-time(db, oops)}."
lesson: |
  A store has a primary and two more replicas. On the second day somebody drops
  its table. The primary obeys, and a few milliseconds later both replicas have
  done the same. Replication protects against machines that fail, and not against
  commands that are wrong. Only a backup helps:

      snapshot         snapshot           deletion  noticed         serves again
      ─┬──────┬────────┬──────┬──────────────✗─────────┬────────┬──────┬─►
       └ 2 h ─┘        └ 2 h ─┘                        download  replay
                       ├─────── RPO ─────────┤├────────── RTO ─────────┤

  The recovery point (RPO) says how much work is lost, and the recovery time
  (RTO) how long the store is out of service. Here people need 30 minutes to
  understand what has happened, and the download of 720 GB takes an hour.

  replicas    has no backup. The data is gone permanently.
  snapshots   takes a snapshot each day, which can be used 2 hours after it began.
              On average the last one is 12 + 2 hours old, and at worst 26.
  unreadable  has the same snapshots, but nobody has ever tested a restore, and
              none can be read. After seven downloads the operator gives up.
  log         also ships the log to the archive every 5 minutes. The restore
              replays it up to the point just before the deletion, so nothing is
              lost. The replay makes the restore take longer.
  delayed     has a replica that applies the log 2 hours late. It has not yet
              applied the deletion, and needs no download. If the deletion is
              noticed after 3 hours (`restore.after`), this replica is of no use.
  part        is like "log", but only a third of the keys are deleted. Users go on
              writing to the others. The restore takes the whole store back in
              time, and so it destroys these writes.
  merge       is like "part", but only the deleted keys are copied back.
  fire        is like "log", but site A burns down with all replicas. New machines
              are there after an hour, and wait four heartbeats for a primary. The
              log of the last minutes had not been shipped.
  same-site   is like "fire", but the archive and a delayed replica are at site A
              too.

  The request rate is low and heartbeats are infrequent, so that days take little
  time to simulate.

sites: {A: 3, B: 1}
links: {default: 2ms}
systems:
  db:
    kind: primary
    replicas: {A: 3}
    heartbeat: 10m
    patience: 10s
    archive: {at: B, every: 24h, takes: 2h, size: 720GB, bandwidth: 200MB/s}
    restore: {after: 30m}
load:
  users: {calls: db, open: 20/h, users: 1, reads: 20%, keys: uniform(100), deadline: 2s}
faults:
  oops: {delete: db, at: 28h}
measure:
  to: 38h
  report:
    - rpo(db, oops)
    - restore-time(db, oops)
    - lost(db)
    - restored(db)
study:
  variants:
    replicas: {systems.db.archive: ~, systems.db.restore: ~}
    snapshots: {}
    unreadable: {systems.db.archive.unreadable: 100%}
    log: {systems.db.archive.log: 5m}
    delayed: {systems.db.delayed: {by: 2h}}
    part: {systems.db.archive.log: 5m, faults.oops.share: 33%}
    merge: {systems.db.archive.log: 5m, faults.oops.share: 33%, systems.db.restore.keys: deleted}
    fire: {systems.db.archive.log: 5m, faults.oops: {delete: ~, amnesia: A, for: 1h}}
    same-site: {systems.db: {archive: {at: A, log: 5m}, delayed: {at: A}}, faults.oops: {delete: ~, amnesia: A, for: 1h}}
  replications: 8
  primary: rpo(db, oops)
expect:
  replicas: [not restored(db)]
  snapshots: [restored(db), "rpo(db, oops) >= 2h", "rpo(db, oops) <= 26h", "restore-time(db, oops) >= 90m"]
  unreadable: [not restored(db)]
  log: [restored(db), "lost(db) = 0", "restore-time(db, oops) >= 91m"]
  delayed: [restored(db), "lost(db) = 0", "restore-time(db, oops) <= 35m"]
  part: [restored(db), "lost(db) >= 10"]
  merge: [restored(db), "lost(db) = 0"]
  same-site: [not restored(db)]
  fire: [restored(db), "rpo(db, oops) <= 5m"]
figures:
  - {kind: bars, y: "rpo(db, oops)", by: variant, variants: [snapshots, log, delayed, part, merge, fire], title: How much work is lost}
  - {kind: bars, y: "restore-time(db, oops)", by: variant, variants: [snapshots, log, delayed, fire], title: How long the data is unavailable}
  - {kind: timeline, y: yield(users), by: variant, variants: [replicas, snapshots, delayed], bucket: 30m, title: Availability for users}
labels:
  variants:
    replicas: Replicas only
    snapshots: Daily snapshots
    unreadable: Unreadable snapshots
    log: Snapshots and log
    delayed: Delayed replica
    part: Part lost, all restored
    merge: Part lost, part restored
    fire: Fire, archive off site
    same-site: Fire, archive on site
  load: {users: users}
  faults: {oops: data loss}
