# Each part of stripes has work here, so that .ci/digests can compare their bits across processors.
sites: {rack: {racks: 5, machines: 4}}
systems:
  fs: {kind: hdfs, fidelity: stripes, disks: 2, files: 2000, size: 64MiB, placement: random, erasure: {data: 2, local: 1, parity: 1}}
faults:
  reboot: {crash: each(fs.datanode), mtbf: 30d, repair: "lognormal(10m, 1)"}
  wear: {fail: each(disk), mtbf: 2y, repair: 3d}
  burst: {crash: "random(2, fs.datanode)", every: exponential(90d), mttr: 1h}
  power: {crash: each-site(fs.datanode), mtbf: 1y, mttr: 2h}
measure: {to: 30d}
