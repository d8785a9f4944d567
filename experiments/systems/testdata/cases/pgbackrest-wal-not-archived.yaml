# https://github.com/pgbackrest/pgbackrest/issues/1934 : a point-in-time recovery does not reach its target.
# Right (model-labelled): the last WAL was not archived yet. A shorter archive_timeout helps.
systems:
  db: {kind: primary, replicas: 1, heartbeat: 1s, archive: {log: 1m, size: 1MB}, restore: {after: 0s, replay: 0%}}
load: {users: {calls: db, open: 5/s, reads: 0%, keys: uniform(100)}}
faults: {drop: {delete: db, at: 70s}}
measure: {to: 80s}
study: {replications: 1}
expect: [restored(db), "lost(db) > 0", "rpo(db, drop) <= 1m"]
