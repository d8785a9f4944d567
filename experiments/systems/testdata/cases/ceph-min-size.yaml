# Ceph's min_size for erasure-coded pools; see rook/rook#1795.
# An erasure-coded pool of 2 + 1 fragments with a min_size of 3 serves nothing while one disk is
# down, although its data can be decoded. HDFS has no such limit, and keeps serving reads.
systems:
  pool: {kind: hdfs, machines: 3, files: 20, size: 2MiB, timeout: 1s, erasure: {data: 2, parity: 1, write: 3}}
load:
  users: {calls: pool, open: 2/s, keys: uniform(20), deadline: 10s, from: 20s}
faults:
  osd: {kill: pool.datanode2, at: 10s}
measure: {to: 80s}
study:
  replications: 2
  variants:
    min-size: {systems.pool.erasure.read: 3}
    hdfs: {}
expect:
  min-size: ["yield(users, reads) = 0%", "yield(users, writes) = 0%", missing(pool) = 20, lost(pool) = 0]
  hdfs: ["yield(users, reads) = 100%", "yield(users, writes) = 0%", missing(pool) = 0]
