title: Blocks under shocks
lesson: |
  A shock strikes each machine, rack or disk with the probability p. No replica moves
  within the hour that it lasts, and the number j of shocks in force is Poisson with the mean
  1/720. So a unit is down with the chance 1 − (1 − p)^j. RS(6,3) is unreadable if four of
  its nine machines are down, and three replicas if both of their racks are.

  A shock that destroys four of the nine disks loses the block. The loss rate is then the
  rate of shocks times a binomial tail.
sites: {rack: {racks: 5, machines: 4}}
systems:
  fs: {kind: hdfs, fidelity: stripes, files: 10, size: 12MiB, recheck: 1d}
measure: {to: 1y, report: [unreadable(fs)]}
study:
  variants:
    machines:
      systems.fs.erasure: {data: 6, parity: 3}
      faults.shock: {crash: fs.datanode, hits: 1%, every: exponential(30d), for: 1h}
    racks:
      faults.shock: {crash: each-site(fs.datanode), hits: 1%, every: exponential(30d), for: 1h}
    disks:
      systems.fs: {disks: 12, erasure: {data: 6, parity: 3}}
      faults.shock: {fail: disk, hits: 0.1%, every: exponential(10y), for: 2d}
      measure.report: [loss-rate(fs)]
reference:
  - {variants: machines, measure: unreadable(fs), formula: "1.69643e-9", relative: 5%, source: Poisson mixture of binomial tails, origin: closed-form}
  - {variants: racks, measure: unreadable(fs), formula: "1.39078e-7", relative: 5%, source: Poisson mixture of binomial tails, origin: closed-form}
  - {variants: disks, measure: loss-rate(fs), formula: "at-least(4, 9, faults.shock.hits) * 30 / 3650", relative: 5%, source: binomial tail, origin: closed-form}
mutant:
  wider-shock: {faults.shock.hits: 1.1%}
