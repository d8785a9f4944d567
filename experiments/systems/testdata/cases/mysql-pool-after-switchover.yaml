# Orchestrator only sets read_only. Right: a pool stays with the former source, which still answers its reads.
systems: {db: {kind: mysql, replicas: 2, route: dns}}
load: {users: {calls: db, open: 20/s, reads: 50%, pool: 1}}
faults: {upgrade: {transfer: db.2, at: 10s}}
measure: {from: 2m, to: 3m}
study: {replications: 5}
expect: ["yield(users, reads) = 100%", "yield(users, writes) = 0%"]
