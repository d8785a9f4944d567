title: "Wider erasure codes: more durable at the same cost"
conclusion: "The chance of data loss in a year was {raid-5: P(loss)} with 2 data disks + 1 parity disk per group. At the same cost, it was {raid-6: P(loss)} with 4 + 2, and {rs-6-3: P(loss)} with 6 + 3."
lesson: |
  Twenty-four disks are full of data, and the data must survive a year in which
  disks fail. Their mean time to failure is only 3,000 hours, a hundred times less
  than that of real disks, so that losses can be counted at all. A repair takes a
  day. P(loss) is the share of runs in which any of the data was lost.

  mirror  keeps everything on two disks, and "copies-3" on three. They need 100%
          and 200% more disks.
  raid-5  has twelve groups of 2 + 1 disks, "raid-6" six of 4 + 2, "rs-6-3" four
          of 6 + 3, and "rs-12-6" two of 12 + 6. All four need 50% more disks.

  The last four have the same overhead, but not the same durability. A group that
  survives one loss in three disks is far worse than one that survives six in
  eighteen, because in a larger group many disks must be missing at the same time.
  The price is repair traffic. To replace one lost piece, a mirror reads one disk,
  and "rs-12-6" reads twelve.

  serial  is "raid-6" with one repair at a time, instead of all at once. A group
          that survives two failed disks loses log10(2!) = 0.3 nines of durability
          this way. One that survives four loses log10(4!) = 1.4. Most papers do
          not say which of the two they mean, so always ask.

  With "rs-12-6", no run here loses anything. After n runs without a loss,
  counting only says that the chance is below about 3/n. So where the runs show
  too few losses, nines computes the chance instead: see `nines explain rare`.
  That works for real disks too. Try
  --set 'faults.wear.life=weibull(1.12, 461386h)'.

systems:
  array: {kind: raid, fidelity: counters, capacity: 1TB, chunk: 1MiB, level: 6, disks: 6, arrays: 6}
faults:
  wear: {fail: each(disk), life: exponential(3000h), repair: {time: exponential(24h), discipline: parallel}}
measure:
  run: terminating
  to: 1y
  report: [P(loss), mtbf(loss), count(failure), "duration(repair, p50)", capacity(array)]
study:
  variants:
    mirror: {systems.array.level: "1", systems.array.disks: 2, systems.array.arrays: 24}
    copies-3: {systems.array.level: "1", systems.array.disks: 3, systems.array.arrays: 24}
    raid-5: {systems.array.level: "5", systems.array.disks: 3, systems.array.arrays: 12}
    raid-6: {}
    rs-6-3: {systems.array.level: rs, systems.array.checks: 3, systems.array.disks: 9, systems.array.arrays: 4}
    rs-12-6: {systems.array.level: rs, systems.array.checks: 6, systems.array.disks: 18, systems.array.arrays: 2}
    serial: {faults.wear.repair.discipline: serial}
  axes: {faults.wear.repair.time: [exponential(6h), exponential(24h), exponential(96h)]}
  replications: 4000
  primary: P(loss)
expect:
  mirror:
    - P(loss) > 20%
  copies-3:
    - P(loss) < 20%
    - capacity(array) < 34%
  raid-5:
    - P(loss) > 30%
    - capacity(array) > 66%
  raid-6:
    - P(loss) < 60%
    - capacity(array) > 66%
  rs-6-3:
    - P(loss) < 15%
    - capacity(array) > 66%
  rs-12-6:
    - P(loss) < 0.5%
    - capacity(array) > 66%
  serial:
    - P(loss) > 0.4%
reference:
  - variants: [mirror, copies-3, raid-5, raid-6, rs-6-3, rs-12-6]
    measure: count(failure)
    formula: systems.array.disks * systems.array.arrays * measure.to / (faults.wear.life + faults.wear.repair.time)
    relative: 10%
    source: disks × time / (life + repair)
figures:
  - {kind: nines, y: P(loss), title: "Annual durability in nines, at accelerated failure rates"}
  - {kind: nines, x: faults.wear.repair.time, y: P(loss), title: "What a slow repair costs, at accelerated rates"}
labels:
  variants:
    mirror: Two copies
    copies-3: Three copies
    raid-5: RAID 5 (2 + 1)
    raid-6: RAID 6 (4 + 2)
    rs-6-3: Reed–Solomon (6 + 3)
    rs-12-6: Reed–Solomon (12 + 6)
    serial: RAID 6, serial repair
  faults: {wear: disk failure}
