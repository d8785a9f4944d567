title: Replicas or erasure codes?
conclusion: "On 20 racks, a block is unreadable for {copies: unreadable(fs)} of the time with three replicas, and {rs-10-4: unreadable(fs)} with RS(10,4). On 4 racks, RS(10,4) is worse: {few-racks: unreadable(fs)}."
lesson: |
  A fleet of 40 machines in 20 racks stores files for a year. Machines reboot,
  disks fail, and racks lose power. There are four ways to store a block.

  copies   Three replicas on two racks. They take 3 times the size of the
           data. A repair reads one replica.
  rs-6-3   A Reed–Solomon code with 6 fragments of data and 3 of parity. Any 6
           give the block. They take 1.5 times its size, and a repair reads 6.
  rs-10-4  The same with 10 and 4. They take 1.4 times its size, and a repair
           reads 10.
  lrc      The local reconstruction code LRC(12,2,2): two groups of 6 data
           fragments, one parity for each group, and 2 for all data. They take
           1.33 times its size. Most repairs read only the 6 others of a group.
           It survives any 3 losses, but not every set of 4.

  With a rack for each fragment, every code is unreadable far less often than
  replicas, in half the space or less. The price is repair traffic. A block with
  more fragments is also degraded more often, and its reads may then be slow.

  few-racks  is "rs-10-4" with the same machines in 4 racks. A rack now holds up
             to 4 fragments of a block, and more after some repairs. So a power
             cut leaves nothing to spare. That is worse than three replicas.

  Such outages are too rare to count, so these five variants compute them with
  "fidelity: stripes". The variants "watch-rs" and "watch-lrc" simulate every
  message of a small cluster for two minutes, and the lab's tour shows them.

  The first command below prints every measure. The second plots the unreadable
  time against the time between a machine's reboots.

    nines run erasure -v
    nines sweep erasure

  LRC is from Huang et al., "Erasure Coding in Windows Azure Storage" (2012).
sites: {rack: {racks: 20, machines: 2}}
systems:
  fs: {kind: hdfs, fidelity: stripes, disks: 4, files: 1000, size: 7680MiB} # whole stripes of 6, 10 and 12 fragments
faults:
  reboot: {crash: each(fs.datanode), life: exponential(30d), repair: exponential(3m)}
  disk: {fail: each(disk), life: exponential(25y), repair: 3d}
  power: {crash: each-site(fs.datanode), life: exponential(2y), repair: exponential(2h)}
measure:
  to: 1y
  report: [unreadable(fs), repair-traffic(fs), capacity(fs), loss-rate(fs)]
study:
  variants:
    copies: {}
    rs-6-3: {systems.fs.erasure: {data: 6, parity: 3}}
    rs-10-4: {systems.fs.erasure: {data: 10, parity: 4}}
    lrc: {systems.fs.erasure: {data: 12, local: 2, parity: 2}}
    few-racks: {systems.fs.erasure: {data: 10, parity: 4}, sites.rack: {racks: 4, machines: 10}}
    watch-rs:
      systems.fs: {erasure: {data: 10, parity: 4}, fidelity: counters, disks: 1, files: 8}
      sites.rack: {racks: 4, machines: 5}
      faults:
        disk: {fail: fs.disk6, at: 10s, life: ~, repair: ~}
        power: {crash: rack4, at: 90s, life: ~, repair: ~}
        reboot: {crash: rack3.1, at: 105s, life: ~, repair: ~}
      measure: {to: 2m, report: [transferred(uplinks), missing(fs), capacity(fs)]}
    watch-lrc:
      systems.fs: {erasure: {data: 12, local: 2, parity: 2}, fidelity: counters, disks: 1, files: 8}
      sites.rack: {racks: 4, machines: 5}
      faults:
        disk: {fail: fs.disk6, at: 10s, life: ~, repair: ~}
        power: {crash: rack4, at: 90s, life: ~, repair: ~}
        reboot: {crash: rack3.1, at: 105s, life: ~, repair: ~}
      measure: {to: 2m, report: [transferred(uplinks), missing(fs), capacity(fs)]}
  axes: {faults.reboot.life: [exponential(10d), exponential(30d), exponential(100d), exponential(1y)]}
  skip: [{variant: watch-rs}, {variant: watch-lrc}]
  replications: 8
expect:
  copies: [unreadable(fs) > 3e-10, unreadable(fs) < 3e-8, capacity(fs) < 34%]
  rs-6-3: [unreadable(fs) < 1e-10, capacity(fs) > 66%]
  rs-10-4: [unreadable(fs) < 1e-10, capacity(fs) > 71%]
  lrc: [unreadable(fs) < 1e-10, capacity(fs) = 75%]
  few-racks: [unreadable(fs) > 3e-8]
  watch-rs: [transferred(uplinks) > 27500, missing(fs) > 0]
  watch-lrc: [transferred(uplinks) < 27500, missing(fs) > 0]
figures:
  - {x: faults.reboot.life, y: unreadable(fs), variants: [copies, rs-6-3, rs-10-4, lrc, few-racks], x-label: MTTF of a machine, title: Codes beat replicas if there are enough racks}
  - {kind: bars, y: unreadable(fs), variants: [copies, rs-6-3, rs-10-4, lrc, few-racks], title: Unreadable time of each code}
  - {kind: bars, y: repair-traffic(fs), variants: [copies, rs-6-3, rs-10-4, lrc], title: Repair traffic of each code}
  - {kind: bars, y: capacity(fs), variants: [copies, rs-6-3, rs-10-4, lrc], title: Usable space of each code}
labels:
  variants:
    copies: Three replicas
    rs-6-3: RS(6,3)
    rs-10-4: RS(10,4)
    lrc: LRC(12,2,2)
    few-racks: RS(10,4) on 4 racks
    watch-rs: RS(10,4), small cluster
    watch-lrc: LRC, small cluster
  faults: {reboot: reboot, disk: disk failure, power: power cut}
question:
  ask: >-
    A disk fails. The code RS(10,4) rebuilds each lost fragment from 10 others. The
    code LRC(12,2,2) splits a block into 12 data fragments, and also adds 4 of parity.
    How much repair traffic does it need for the same files?
  variants:
    watch-rs: any 10 of 14 fragments give the block
    watch-lrc: two groups of 6, each with its own parity
  choices:
    - More, because a block has more fragments
    - The same, because both have 4 parity fragments
    - About a third less
    - None, because the repair is local
  answer: 3
  because: >-
    Each group of 6 data fragments has its own parity, so most repairs read 6
    fragments instead of 10. They still come from other machines. In return, LRC
    does not survive every loss of 4 fragments, and RS(10,4) does.
tour:
  - {at: start, after: 5s, point: where some blocks are (file.block),
     say: "Each row is a block, with fragments of data (D) and parity (P) on different machines. RS(10,4) takes 1.4 times the size of the data, and LRC 1.33 times. Three replicas would take 3 times."}
  - {at: disk, after: 8s, point: where some blocks are (file.block),
     say: "A disk has failed, and other machines rebuild its fragments. RS(10,4) reads 10 fragments for each. LRC usually reads only the 6 others of the same group."}
  - {at: power, before: 2s, point: transferred(uplinks),
     say: "The curves show the repair traffic between racks. In all, LRC has moved 35% less data. With replicas, a repair would read only one copy for each that was lost."}
  - {at: power, after: 5s, point: where some blocks are (file.block),
     say: "One of the four racks has lost power, with up to 4 fragments of each block. Both codes can still read every block, but a block that lacks 4 has nothing to spare."}
  - {at: reboot, after: 5s, point: where some blocks are (file.block),
     say: "One more machine reboots, and blocks that lack 5 fragments are unreadable (×). Over a year, RS(10,4) on so few racks is worse than three replicas. With a rack for each fragment, it is far better."}
challenge:
  task: >-
    The fleet has only 4 racks. Choose a code that takes at most twice the size of the
    data, and keeps a block unreadable for less than 3e-10 of the time. Give it a number
    of data fragments and of parity fragments, such as 6 and 3.
  may: [systems.fs.erasure.data, systems.fs.erasure.parity]
  trials:
    four-racks: {sites.rack: {racks: 4, machines: 10}}
  goal: [unreadable(fs) < 3e-10, capacity(fs) >= 50%]
