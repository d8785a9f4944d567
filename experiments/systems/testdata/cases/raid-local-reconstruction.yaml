# Huang et al., Erasure Coding in Windows Azure Storage (USENIX ATC 2012).
# LRC(6,2,2) survives any three failed disks. Of the 210 sets of four, 30 lose data.
# Reed–Solomon on the same disks survives them all.
systems:
  array: {kind: raid, fidelity: counters, level: rs, disks: 10, checks: 4}
faults:
  dead: {fail: "random(4, disk)", at: 1s}
measure: {to: 2s, report: [P(loss), tolerates(array), lost(array)]}
study:
  replications: 2000
  variants:
    four-of-lrc: {systems.array.groups: 2}
    three-of-lrc: {systems.array.groups: 2, faults.dead.fail: "random(3, disk)"}
    four-of-rs: {}
expect:
  four-of-lrc: [tolerates(array) = 3, P(loss) = 14.3% ± 4%]
  three-of-lrc: [lost(array) = 0]
  four-of-rs: [tolerates(array) = 4, lost(array) = 0]
