title: HDFS loses a block, a disk, a machine and a rack
conclusion: "A rack failure lost {two-racks: lost(fs)} blocks with replicas on two racks, and {random: lost(fs)} with random placement. With two racks, all blocks were fully replicated again after {two-racks: replication-time(fs, rack)}."
lesson: |
  Twenty machines in four racks hold 150 files of 256 MB. Each file is split into
  two blocks. This is the idea of RAID, over machines: any part may fail, because
  other parts have the same data. Four things go wrong, one after the other.

  rot      Bits flip on a disk. A reader or the scanner finds that the checksum
           does not match. The reader takes another replica, and the bad one is
           replaced.
  disk     A disk fails. Its DataNode says so in its next heartbeat, and all other
           machines share the copying. It is over in seconds.
  machine  A machine fails silently. The NameNode waits for 10.5 minutes, because
           it may only be restarting. Nearly all of the time is waiting.
  rack     A quarter of the cluster is gone at once.

  two-racks  One replica is in one rack, and two are in another. No rack has all.
  random     The three replicas are placed at random. Some blocks have all three
             in one rack.
  erasure    A block is 4 pieces of data and 2 of parity, spread over the racks.
             It takes half the space of three replicas, and survives the rack too.
             But a lost piece is computed from four others, so more traffic
             crosses the uplinks for each byte that was lost.

  Here a read from an unresponsive DataNode times out after 10 s, and the NameNode
  sends readers elsewhere after 30 s. HDFS waits longer by default. To see what
  that costs, add

    --set systems.fs.stale=~ --set systems.fs.timeout=60s

  The source is Shvachko et al., "The Hadoop Distributed File System" (2010).
sites: {rack: {racks: 4, machines: 5}}
links: {default: "lognormal(200us, 0.3)", card: 125MB/s, uplink: 250MB/s}
systems:
  fs: {kind: hdfs, disks: 2, files: 150, size: 256MB, block: 128MB, stale: 30s, timeout: 10s, scan: 3m}
load:
  users: {calls: fs, open: 4/m, reads: 100%, keys: uniform(150), deadline: 60s}
faults:
  rot: {rot: fs.disk3, sectors: 8, at: 1m}
  disk: {fail: fs.disk14, at: 5m, for: 2m}
  machine: {amnesia: rack3.1, at: 8m, for: 14m}
  rack: {amnesia: rack4, at: 24m}
measure:
  to: 46m
  report:
    - yield(users)
    - lost(fs)
    - replication-time(fs, disk)
    - replication-time(fs, machine)
    - replication-time(fs, rack)
    - count(corrupt-replica)
    - intact(fs)
study:
  variants:
    two-racks: {}
    random: {systems.fs.placement: random}
    erasure: {systems.fs.erasure: {data: 4, parity: 2}, systems.fs.block: 32MB}
  replications: 10
  primary: lost(fs)
expect:
  two-racks: [lost(fs) = 0, intact(fs), replicated(fs), count(corrupt-replica) >= 1, corrupt(fs) = 0, yield(users) > 99%, "replication-time(fs, disk) < 1m", "replication-time(fs, machine) > 627s"]
  random: [lost(fs) > 0, intact(fs)]
  erasure: [lost(fs) = 0, intact(fs), replicated(fs)]
figures:
  - {kind: timeline, y: under-replicated(fs), by: variant, bucket: 10s, title: "Repairs begin at once for a disk, and after ten minutes for a machine"}
  - {kind: bars, y: lost(fs), by: variant, title: Blocks lost with the rack}
  - {kind: timeline, y: transferred(uplinks), by: variant, variants: [two-racks, erasure], bucket: 30s, title: "Traffic between racks, per 30 s"}
labels:
  variants: {two-racks: Rack-aware placement, random: Random placement, erasure: Erasure coding}
  load: {users: users}
  faults: {rot: bit rot, disk: disk failure, machine: machine failure, rack: rack failure}
question:
  ask: >-
    A file system keeps its blocks on twenty machines in four racks. A whole rack
    fails at once. Which way to store the blocks loses some of them?
  variants:
    two-racks: three replicas on two racks
    random: three replicas on any three machines
  choices:
    - Three replicas, on any three machines
    - Three replicas, on two racks only
    - Four pieces of data and two of parity, spread over the racks, in half the space
    - None of these
  answer: 1
  because: >-
    Among many blocks, some have all three replicas in the same rack by chance. The
    other two ways never put more of a block into one rack than it can lose. Where the
    replicas are placed matters as much as how many there are.
tour:
  - {at: start, after: 30s, point: where some blocks are (file.block),
     say: "Each row is a block, and each column a machine. Rack-aware placement always puts the three replicas in two racks, and random placement puts them anywhere."}
  - {at: disk, after: 4s, point: where some blocks are (file.block),
     say: "A disk has failed. Its machine has told the NameNode, and the blocks that lack a replica are being copied to other machines."}
  - {at: rack, after: 30s, variant: random, point: [rack4, where some blocks are (file.block)],
     say: "A whole rack has failed. By chance, a few blocks had all three replicas in it, and these are lost."}
  - {at: datanode-dead, after: 10s, point: where some blocks are (file.block),
     say: "After more than ten minutes of silence, the NameNode declares the machines dead. It copies every block that still has a replica."}
  - {at: end, point: [totals, where some blocks are (file.block)],
     say: "With replicas on two racks, nothing is lost. Where the replicas are placed matters as much as how many there are."}
challenge:
  task: >-
    A rack fails, and a second one eight minutes later. Lose no block. In a second trial
    a machine restarts, which takes 90 s, and the NameNode must not declare it dead. It
    does so after a silence of twice the recheck interval plus 30 s. Change that
    interval.
  variant: two-racks
  may:
    systems.fs.recheck: {from: 1s, to: 1h}
  trials:
    racks-die:
      faults: {rot: ~, disk: ~, machine: ~, rack: {at: 10s}, second: {amnesia: rack3, at: 490s}}
      systems.fs.copy-timeout: 1m # a copy may be ordered from a machine that is not known to be dead yet
      measure.to: 500s
    restart:
      faults: {rot: ~, disk: ~, machine: ~, rack: ~, restart: {crash: rack3.1, at: 10s, for: 90s}}
      measure.to: 2m
  replications: 3
  goal:
    racks-die: [lost(fs) = 0]
    restart: [count(datanode-dead) = 0]
