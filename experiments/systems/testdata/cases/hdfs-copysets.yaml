# Cidon et al., "Copysets: Reducing the Frequency of Data Loss in Cloud Storage" (2013).
# Three of 30 machines lose their disks at once, which can happen in 4,060 ways. 20,000 blocks that
# are placed at random cover 99.3 % of them. Ten disjoint copysets cover 0.25 %.
systems:
  fs: {kind: hdfs, machines: 30, files: 20000, fidelity: counters}
faults:
  power: {amnesia: "random(3, fs.datanode)", at: 1s}
measure: {to: 2s}
study:
  replications: 100
  variants:
    random: {systems.fs.placement: random}
    copysets: {systems.fs.placement: copysets}
expect:
  random: ["P(loss) > 90%"]
  copysets: ["P(loss) < 10%"]
