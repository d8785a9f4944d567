# patroni/patroni#178 and #2151. The standby misses about 30,000 commits, and returns just after the primary has died.
# Right: that is more than maximum_lag_on_failover (1 MB by default), so nobody is promoted.
systems: {db: {kind: postgres, replicas: 2}}
load: {users: {calls: db, open: 50/s, reads: 0%, keys: uniform(1000)}}
faults:
  standby: {kill: db.2, at: 10s, for: 10m}
  death:   {crash: db.1, at: 10m}
measure: {to: 13m, report: [lost(db)]}
study: {replications: 3}
expect: ["count(takeover) = 0", "yield(users, during death) < 1%"]
