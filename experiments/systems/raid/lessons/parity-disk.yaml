title: Does a parity disk wear out first?
conclusion: "On RAID 4, the parity disk did {raid-4: busiest(twin)} of the work of five disks, and wore out. On RAID 5, no disk did over {raid-5: busiest(twin)}. \"twin\" is an identical array without faults."
lesson: |
  An SSD can write only a limited number of bytes before it wears out. Here each
  of five disks is worn out after 2 MiB. Clients write about 1,000 blocks of 4 KiB
  in ten seconds. Then a data disk fails, and clients read. A second array,
  "twin", gets the same load and has no faults. It shows how the work is spread.

  raid-3  Each block is striped over all four data disks, and the parity has a
          disk of its own. A write puts 1 KiB on each of the five. They wear
          alike, and would last for 2,048 writes. The price is that every request
          needs all data disks.
  raid-4  Each block is whole on one disk, and the parity has a disk of its own. A
          write puts 4 KiB on one data disk and 4 KiB on the parity disk. That
          disk gets half of all bytes, and is worn out after 512 writes.
  raid-5  The same, but the parity rotates. Each disk gets a fifth of all bytes,
          and would last for about 1,280 writes.

  Many books say that RAID 3 wears out its parity disk. They mean whole blocks with a
  parity disk, which Patterson, Gibson and Katz (1988) and nines call level 4.

  The writers in variant "raid-4" notice nothing. The array goes on without
  parity, so a write takes one disk request instead of four. The damage shows when
  the data disk fails. What was on it can no longer be computed.

  Uniform wear has a danger, too. All disks in variant "raid-5" wear out at nearly
  the same time. To see it, add

    --set load.writers.open=200/s

  Not modelled: a real SSD writes more than it is asked to, and does not fail at
  an exact count. A hard disk hardly wears by writing. There the parity disk is
  only a bottleneck.
links: {default: 10us}
systems:
  array: {kind: raid, level: 5, disks: 5, capacity: 1MiB}
  twin: {kind: raid, level: 5, disks: 5, capacity: 1MiB}
load:
  writers: {calls: array, open: 100/s, reads: 0%, keys: uniform(960), to: 10s}
  same: {like: writers, calls: twin}
  readers: {calls: array, open: 100/s, reads: 100%, keys: uniform(960), from: 10.1s}
faults:
  wear: {worn-disk: array.disk, after: 2MiB, at: 0s}
  dead: {fail: array.disk1, at: 10.1s}
measure:
  to: 14s
  report: [busiest(twin), "ios(array, writes)", yield(writers), yield(readers), "count(loss, array)", intact(array)]
study:
  variants:
    raid-3: {systems.array.level: "3", systems.twin.level: "3"}
    raid-4: {systems.array.level: "4", systems.twin.level: "4"}
    raid-5: {}
  replications: 6
  primary: busiest(twin)
expect:
  raid-3: [busiest(twin) = 20% ± 1%, yield(writers) = 100%, yield(readers) = 100%, intact(array)]
  raid-4: [busiest(twin) = 50% ± 1%, yield(writers) = 100%, yield(readers) < 90%, intact(array)]
  raid-5: [busiest(twin) = 21% ± 2%, yield(writers) = 100%, yield(readers) = 100%, intact(array)]
figures:
  - {kind: bars, y: busiest(twin), by: variant, title: The share of the work that the busiest of five disks gets}
  - {kind: timeline, y: "ios(array, writes)", by: variant, bucket: 500ms, title: "Disk requests for a write: RAID 4 stops writing parity"}
  - {kind: bars, y: yield(readers), by: variant, title: Reads that succeed after a data disk has failed}
labels:
  variants:
    raid-3: RAID 3, split blocks
    raid-4: RAID 4, one parity disk
    raid-5: RAID 5, rotating parity
  load: {writers: writers, same: writers to the twin, readers: readers}
  faults: {wear: SSD wear, dead: disk failure}
