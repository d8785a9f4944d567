title: Why are random reads slow on a hard disk?
conclusion: "A hard disk delivered {random: throughput(drive)} MB per second with small random reads, and {sequential: throughput(drive)} MB per second with sequential reads."
lesson: |
  A disk has an arm and a platter. Before it can read, the arm must move to the
  track (5.5 ms from one random place to another), and the platter must turn until
  the sector arrives (half a turn, 4.2 ms at 7200 rpm). Then the disk reads
  150 MB/s. A block of 4 KiB takes 9.7 ms, and only 0.03 ms of that is reading.

  random        4 KiB from random positions: a hundred blocks a second, 0.4 MB/s.
  random-64KiB  Sixteen times as much data in nearly the same time.
  random-1MiB   The larger a request, the less the arm matters.
  sequential    64 KiB at a time, each where the last one ended. The arm never
                moves. The disk reads 150 MB/s, about 355 times as much as at
                random.
  ssd           4 KiB from random positions without an arm, for comparison.

  This factor is why databases write logs, and why file systems keep files
  together. It is why a full copy of a disk takes hours, and a repair in random
  order would take weeks. And if two programs read from the same disk, each
  sequentially, the arm must jump between them, and both become slow.

links: {default: 10us}
systems:
  drive: {kind: raid, level: 0, disks: 1, disk: hdd, capacity: 1TB, chunk: 1MiB, block: 4KiB}
load:
  reader: {calls: drive, closed: {clients: 1}, reads: 100%, keys: uniform(244140000), deadline: 10s}
measure:
  run: terminating
  to: 5s
  report: [throughput(drive), iops(drive), "latency(reader, p50)", "latency(reader, p99)"]
study:
  variants:
    random: {}
    random-64KiB: {systems.drive.block: 64KiB, load.reader.keys: uniform(15258000)}
    random-1MiB: {systems.drive.block: 1MiB, load.reader.keys: uniform(953000)}
    sequential: {systems.drive.order: sequential, systems.drive.block: 64KiB, load.reader.keys: uniform(15258000), load.reader.closed.clients: 4}
    ssd: {systems.drive.disk: ssd}
  replications: 6
  primary: throughput(drive)
expect:
  random:
    - iops(drive) = 103 ± 4
    - throughput(drive) = 0.42 ± 0.02
  random-64KiB:
    - throughput(drive) = 6.5 ± 0.5
  random-1MiB:
    - throughput(drive) = 63 ± 4
  sequential:
    - throughput(drive) = 150 ± 1
  ssd:
    - throughput(drive) > 20
reference:
  - {variants: [random, random-64KiB, random-1MiB], measure: throughput(drive), formula: systems.drive.block / 1MB / (5.5ms + 0.5 / 120/s + systems.drive.block / 150MB/s + 2 * links.default.latency), relative: 2%, source: "mean seek + half a turn + transfer, of a 7200 rpm disk"}
  - {variants: [random, random-64KiB, random-1MiB], measure: iops(drive), formula: 1 / (5.5ms + 0.5 / 120/s + systems.drive.block / 150MB/s + 2 * links.default.latency), relative: 2%, source: "mean seek + half a turn + transfer, of a 7200 rpm disk"}
figures:
  - {kind: bars, y: throughput(drive), by: variant, title: "Read throughput of one disk, MB/s"}
  - {kind: distribution, y: latency(reader), by: variant, variants: [random, random-64KiB, random-1MiB, ssd], title: How long a read takes}
labels:
  variants:
    random: Random, 4 KiB
    random-64KiB: Random, 64 KiB
    random-1MiB: Random, 1 MiB
    sequential: Sequential, 64 KiB
    ssd: SSD, random, 4 KiB
  load: {reader: readers}
