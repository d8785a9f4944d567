# patroni/quorum.py: in quorum mode any standby may acknowledge a commit, so a silent one stalls
# nothing, and a failover still finds the last commit. In synchronous mode, writes wait for db.2.
systems: {db: {kind: postgres, replicas: 3, settings: {synchronous_mode: quorum}}}
load: {users: {calls: db, open: 10/s, arrivals: constant, reads: 0%}}
faults: {silence: {pause: db.2, at: 10s, for: 90s}}
measure: {to: 90s}
study:
  replications: 5
  variants:
    standby: {}
    primary: {faults.silence.pause: db.1}
    synchronous: {systems.db.settings.synchronous_mode: true}
expect:
  standby: [downtime(users) < 1s]
  primary: [downtime(users) <= 45s, lost(db) = 0]
  synchronous: [downtime(users) >= 15s]
