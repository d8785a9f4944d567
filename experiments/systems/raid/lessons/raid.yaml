title: What does each RAID level cost, and what does it survive?
conclusion: "A small write took {raid-10: ios(array, writes, before dead)} disk requests on RAID 10, {raid-5: ios(array, writes, before dead)} on RAID 5 and {raid-6: ios(array, writes, before dead)} on RAID 6. Only RAID 0 lost data when a disk failed."
lesson: |
  Here are seven ways to use six disks. For the first five seconds all disks work.
  In that time, the disk requests for each request to the array match the table in
  the textbooks (Patterson, Gibson and Katz 1988; Chen et al. 1994):

  level   for data   read   write   whole stripe   survives
  raid-0     6/6       1      1       6 / 6            0
  raid-1     1/6       1      6       1 / 6            5
  raid-3     5/6       5      6       5 / 6            1
  raid-4     5/6       1      4       5 / 6            1
  raid-5     5/6       1      4       5 / 6            1
  raid-6     4/6       1      6       4 / 6            2
  raid-10    3/6       1      2       1 / 2            1

  "For data" is the share of the disks that users can fill. "Read" and "write" are
  the disk requests for one small request. "Whole stripe" has those for reading a
  stripe, and those for writing it. "Survives" is how many disks can fail without
  a loss, whichever they are.

  A write on RAID 5 takes four disk requests. This is the small-write penalty: the
  array reads the old data and the old parity, and writes both anew. RAID 4 pays
  the same, but all its parity is on one disk. That disk gets half of all writes
  (busiest), and the array waits for it.

  After five seconds a disk fails. RAID 0 loses data. The others go on serving.
  With parity, they compute what was on the failed disk from all other disks,
  which makes reads expensive. A mirror just reads a copy, which costs nothing.
  Meanwhile the array writes the missing data to a spare disk, and may use half of
  its time for this. Clients notice that, and it is the price of a short repair.
  Nobody ever reads a wrong byte.

links: {default: 10us}
systems:
  array: {kind: raid, level: 5, disks: 6, spares: 1, disk: hdd, capacity: 4MiB, rebuild: 50%}
  large: {kind: raid, level: 5, disks: 6, disk: hdd, capacity: 4MiB, chunk: 16KiB, request: stripe}
load:
  users: {calls: array, closed: {clients: 24, think: 10ms}, reads: 70%, keys: uniform(5000), deadline: 5s}
  copies: {calls: large, closed: {clients: 2}, reads: 50%, keys: uniform(50), to: 5s, deadline: 5s}
faults:
  dead: {fail: array.disk2, at: 5s}
measure:
  run: terminating
  to: 15s
  report:
    - capacity(array)
    - tolerates(array)
    - ios(array, reads, before dead)
    - ios(array, writes, before dead)
    - ios(array, reads, during dead)
    - ios(large, reads)
    - ios(large, writes)
    - iops(array, before dead)
    - iops(array, during dead)
    - throughput(large, before dead)
    - busiest(large)
    - busiest(array)
    - yield(users)
    - duration(repair, p50, array)
    - count(loss, array)
    - intact(array)
    - linearizable(array)
study:
  variants:
    raid-0: {systems.array.level: "0", systems.large.level: "0", load.users.keys: uniform(3000)}
    raid-1: {systems.array.level: "1", systems.large.level: "1", load.users.keys: uniform(1000)}
    raid-3: {systems.array.level: "3", systems.large.level: "3", load.users.keys: uniform(4000)}
    raid-4: {systems.array.level: "4", systems.large.level: "4"}
    raid-5: {}
    raid-6: {systems.array.level: "6", systems.large.level: "6", load.users.keys: uniform(4000)}
    raid-10: {systems.array.level: "10", systems.large.level: "10", load.users.keys: uniform(3000)}
  replications: 3
  primary: iops(array, during dead)
expect:
  raid-0:
    - ios(array, writes, before dead) = 1
    - capacity(array) = 100%
    - count(loss, array) = 1
    - intact(array)
  raid-1:
    - ios(array, writes, before dead) = 6
    - count(loss, array) = 0
    - linearizable(array)
  raid-3:
    - ios(array, reads, before dead) = 5
    - ios(array, writes, before dead) = 6
    - count(loss, array) = 0
    - linearizable(array)
  raid-4:
    - ios(array, writes, before dead) = 4
    - count(loss, array) = 0
    - linearizable(array)
  raid-5:
    - ios(array, reads, before dead) = 1
    - ios(array, writes, before dead) = 4
    - ios(large, reads) = 5
    - ios(large, writes) = 6
    - ios(array, reads, during dead) > 1.0
    - count(loss, array) = 0
    - linearizable(array)
  raid-6:
    - ios(array, writes, before dead) = 6
    - ios(large, reads) = 4
    - ios(large, writes) = 6
    - count(loss, array) = 0
    - linearizable(array)
  raid-10:
    - ios(array, writes, before dead) = 2
    - ios(array, reads, during dead) < 1.01
    - count(loss, array) = 0
    - linearizable(array)
reference:
  - {measure: "ios(array, reads, before dead)", formula: "raid-read(systems.array.level, systems.array.disks)", relative: 0.1%}
  - {measure: "ios(array, writes, before dead)", formula: "raid-write(systems.array.level, systems.array.disks)", relative: 0.1%}
figures:
  - {kind: bars, y: "ios(array, writes, before dead)", title: Disk requests for one small write}
  - {kind: timeline, y: iops(array), by: variant, variants: [raid-1, raid-3, raid-5, raid-6, raid-10], bucket: 500ms, title: "Requests a second: a disk fails, a spare is rebuilt"}
  - {kind: timeline, y: "latency(users, p50)", by: variant, variants: [raid-1, raid-3, raid-5, raid-6, raid-10], bucket: 500ms, title: How long a client waits}
  - {kind: bars, y: "iops(array, before dead)", title: "Small requests a second, 70% reads"}
labels:
  variants:
    raid-0: RAID 0
    raid-1: RAID 1
    raid-3: RAID 3
    raid-4: RAID 4
    raid-5: RAID 5
    raid-6: RAID 6
    raid-10: RAID 10
  load: {users: users, copies: bulk transfers}
  faults: {dead: disk failure}
question:
  ask: >-
    A RAID 5 array has six disks. Each stripe has five blocks of data and one block
    of parity, from which a lost block can be computed. A program changes one small
    block. How many requests do the disks get?
  variants:
    raid-5: one block of parity in each stripe
    raid-6: two blocks of parity in each stripe
  choices:
    - One
    - Two
    - Four
    - Six
  answer: 3
  because: >-
    The array reads the old data and the old parity, computes the new parity from
    them, and writes both anew. This is the small-write penalty. A mirror of two
    disks needs two requests, but more space.
tour:
  - {at: start, after: 500ms, point: stripes on the disks,
     say: "Each row is a stripe over six disks. RAID 5 has one block of parity (P) in each stripe, and RAID 6 has two (P and Q)."}
  - {at: start, after: 2s, variant: raid-5, point: disk requests of the last write,
     say: "To change one block, RAID 5 reads the old data and the old parity, and writes both anew. One small write costs four disk requests."}
  - {at: start, after: 3s, variant: raid-6, point: disk requests of the last write,
     say: "RAID 6 reads the three other data blocks, computes P and Q anew, and writes them with the new block: six requests. Reading the old block, P and Q instead would cost the same."}
  - {at: dead, after: 20ms, point: stripes on the disks,
     say: "Disk 2 has failed, and the spare is still empty. No data is lost, because each missing block can be computed from the rest of its stripe."}
  - {at: dead, after: 9s, point: [stripes on the disks, rebuild of],
     say: "The array rebuilds the failed disk on the spare, stripe by stripe, and is about half done. If a second disk failed now, RAID 5 would lose data, and RAID 6 would not."}
challenge:
  task: >-
    In an array of smaller disks, two fail at once, and a third fails 1.7 seconds later.
    There is one spare. Lose no data, and keep at least 60% of the space for data.
    Choose the RAID level, and the share of the time that a rebuild may use.
  variant: raid-5
  may:
    systems.array.level: [0, 1, 3, 4, 5, 6, 10]
    systems.array.rebuild: {from: 1%, to: 100%}
  trials:
    three-die:
      systems.array.capacity: 1MiB
      load.users.keys: uniform(1000)
      load.copies.to: 10ms
      faults.dead: {fail: array.disk1+array.disk2, at: 500ms}
      faults.third: {fail: array.disk3, at: 2200ms}
      measure.to: 2500ms
  goal: ["count(loss, array) = 0", capacity(array) >= 60%]
