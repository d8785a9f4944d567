# https://docs.cloudera.com/runtime/7.1.0/scaling-namespaces/topics/hdfs-ec-best-practices-for-rack-and-node-setup-for-ec.html
# RS(6,3) survives a rack only if there are three. A write needs 6 DataNodes.
sites: {rack: {racks: 3, machines: 3}}
systems:
  fs: {kind: hdfs, erasure: {data: 6, parity: 3}, files: 20, size: 6MiB, stale: 10s, recheck: 10s}
load:
  writers: {calls: fs, open: 6/m, reads: 0%, keys: uniform(20), deadline: 30s, from: 90s}
faults:
  rack: {amnesia: rack2, at: 10s}
measure: {to: 3m, report: [lost(fs), yield(writers)]}
study:
  replications: 2
  variants:
    three-racks: {}
    two-racks: {sites.rack: {racks: 2, machines: 5}}
expect:
  three-racks: [lost(fs) = 0, yield(writers) = 100%]
  two-racks: [lost(fs) > 0, yield(writers) = 0%]
