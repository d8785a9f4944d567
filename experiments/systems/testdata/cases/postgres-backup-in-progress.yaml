# https://github.com/fly-apps/postgres-flex/pull/232 : can a base backup restore to a time at which it was still running?
# Right (model-labelled): no, the one before must be used. Here one is always running, so more than 10 s of writes are lost.
systems:
  db: {kind: primary, replicas: 1, archive: {every: 10s, takes: 10s, size: 1MB}, restore: 12s}
load: {users: {calls: db, open: 20/s, reads: 0%, keys: uniform(100)}}
faults: {drop: {delete: db, at: 25s}}
measure: {to: 40s}
study: {replications: 1}
expect: [restored(db), "rpo(db, drop) = 15s ± 5200ms"]
