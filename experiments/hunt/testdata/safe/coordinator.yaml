# Sessions are short, so that faults make them expire. Two workers may believe that they
# hold the lock, but the fencing token keeps their writes apart.
systems:
  zk: {kind: coordinator, replicas: 3, session: 900ms, tick: 300ms, heartbeat: 100ms, election: "uniform(250ms, 500ms)", snapshots: 10}
  app: {kind: workers, replicas: 2, coordinator: zk, job: 500ms}
  group: {kind: workers, replicas: 2, coordinator: zk, recipe: membership, job: 250ms}
load:
  users: {calls: zk, open: 5/s, users: 2, keys: uniform(2)}
  jobs: {calls: app, open: 3/s}
measure: {to: 5s}
expect: [invariants(zk), lost(zk) = 0, monotonic-reads(zk), read-your-writes(zk), "count(lost-update, app) = 0", "count(missed-change, group) = 0"]
