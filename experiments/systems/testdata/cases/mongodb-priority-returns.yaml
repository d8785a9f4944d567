# DBA Stack Exchange 209068. The member with the highest priority is restarted.
# Right: it catches up and leads again, so there are two elections, and reads are local again.
sites: {A: 1, B: 2}
links: {A/B: 30ms}
systems: {db: {kind: mongodb, prefer: A}}
load: {users: {calls: db, at: A, open: 10/s, keys: uniform(1000)}}
faults: {upgrade: {kill: db.A1, at: 20s, for: 30s}}
measure: {to: 4m}
study: {replications: 4}
expect: ["count(takeover) = 2", "latency(users, p50, reads, after upgrade) < 10ms"]
