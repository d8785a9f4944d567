# https://about.gitlab.com/blog/2019/02/13/delayed-replication-for-disaster-recovery-with-postgresql/ : some rows are
# deleted by mistake. Can a delayed replica bring them back while the store goes on?
# Right (model-labelled): yes, if the deletion is noticed within the delay. Later writes stay.
systems:
  db: {kind: primary, replicas: 3, heartbeat: 5m, delayed: 8h, restore: {after: 1h, keys: deleted}}
load: {users: {calls: db, open: 1/m, users: 1, keys: uniform(100)}}
faults: {label: {delete: db, share: 10%, silent: true, at: 9h}}
measure: {to: 11h}
study: {replications: 1}
expect: [restored(db), "lost(db) = 0", "yield(users) = 100%", "duration(damage) = 81m ± 1m"]
