title: One disk, an array or a cluster. What is faster, and what survives?
conclusion: "One disk read {one-disk: throughput(store, before disk)} MB/s, an array {array: throughput(store, before disk)} MB/s and a cluster {cluster: throughput(store, before disk)} MB/s. With one machine down, {array: yield(readers, during machine)} of reads succeeded on the array and {cluster: yield(readers, during machine)} on the cluster."
lesson: |
  The same 60 readers fetch pieces of 16 KiB, as fast as they can. All disks move
  10 MB/s. That is a tenth of a real disk or less, which keeps the run short.
  After 0.3 s a disk fails, and after 0.6 s a whole machine.

  one-disk    One machine with one disk. When the disk fails, the data is gone.
  array       One machine with six disks in RAID 5. This is scaling up. It is
              nearly six times as fast. It survives the failed disk, but must
              compute its data from all others. When the machine fails, nothing is
              served.
  cluster     Six machines with one disk each, in HDFS with three replicas. This
              is scaling out. The same disks give about the same speed. Readers
              switch to another replica, whether a disk or a machine has failed.
  cluster-15  Fifteen machines. They have as much usable capacity as the array.
              They are faster, though 60 readers cannot keep all of them busy.

  So speed comes from the number of disks, wherever they are. A cluster also
  survives the failure of a machine, at a cost in usable capacity: users can fill
  a third of its disks, and five sixths of the array.

  The cluster notices faults much sooner here than HDFS does by default, where a
  reader waits 60 s for an unresponsive machine. It also copies the blocks of the
  failed disk, while the array has no spare. Its NameNode is a further machine
  that does not fail here: see the lesson "namenode".

  Not modelled: seeks, caches, and the limits of the array's controller, bus and
  network card. These limits are why a real array cannot grow forever.
links: {default: 200us}
systems:
  store: {kind: raid, level: 0, disks: 1, transfer: 10MB/s, capacity: 1GiB, chunk: 16KiB, block: 16KiB}
load:
  readers: {calls: store, closed: {clients: 60, think: 3ms}, reads: 100%, keys: uniform(1000), deadline: 250ms}
faults:
  disk: {fail: store.disk1, at: 300ms}
  machine: {crash: store.1, at: 600ms}
measure:
  to: 1s
  report: ["throughput(store, before disk)", "throughput(store, during machine)", "yield(readers, during machine)", count(loss)]
study:
  variants:
    one-disk: {}
    array: {systems.store: {level: 5, disks: 6}}
    cluster:
      systems.store: {kind: hdfs, machines: 6, transfer: 10MB/s, files: 1000, size: 16KiB, fidelity: counters, heartbeat: 30ms, stale: 90ms, timeout: 50ms}
      faults.machine.crash: store.datanode2
    cluster-15:
      systems.store: {kind: hdfs, machines: 15, transfer: 10MB/s, files: 1000, size: 16KiB, fidelity: counters, heartbeat: 30ms, stale: 90ms, timeout: 50ms}
      faults.machine.crash: store.datanode2
  replications: 3
  primary: throughput(store, before disk)
expect:
  one-disk: ["throughput(store, before disk) = 9.5 ± 0.5", "yield(readers, during machine) = 0%", count(loss) = 1]
  array: ["throughput(store, before disk) > 45", "yield(readers, during machine) = 0%", count(loss) = 0]
  cluster: ["throughput(store, before disk) > 45", "yield(readers, during machine) > 99%", count(loss) = 0]
  cluster-15: ["throughput(store, before disk) > 90", "yield(readers, during machine) > 99%", count(loss) = 0]
figures:
  - {kind: timeline, y: throughput(store), by: variant, bucket: 50ms, title: "A disk fails, and then a machine"}
  - {kind: bars, y: "throughput(store, before disk)", by: variant, title: "Read throughput before any failure, MB/s"}
labels:
  variants:
    one-disk: One disk
    array: RAID 5 on six disks
    cluster: HDFS on 6 machines
    cluster-15: HDFS on 15 machines
  load: {readers: readers}
  faults: {disk: disk failure, machine: machine crash}
