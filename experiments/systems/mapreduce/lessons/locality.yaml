title: Moving computation is cheaper than moving data
conclusion: "With the program sent to the data, the job took {to-data: makespan(jobs)}. With the data sent to the program, it took {to-program: makespan(jobs)}."
lesson: |
  Twelve machines in three racks hold a log of 24 GB, in 192 blocks with three
  copies each. A job searches it, and keeps one byte in a hundred. The program has
  300 kB. Each machine reads 200 MB/s from its disks, but a whole rack can send
  only 125 MB/s to the others. The same job runs in three ways.

  to-data     A worker runs on each DataNode, and gets map tasks whose blocks are
              on its own disks. Only the program and the results cross the
              network.
  blind       The same machines, but a worker gets any map task. One block in four
              is on its machine by luck, and many are in its rack.
  to-program  The workers are twelve other machines, in a rack of their own, as
              when storage and computation are provisioned separately. Every byte
              that they read crosses one uplink.

  The disks of a cluster grow with its machines, and its uplinks often do not. To
  see what a network that is as fast as the disks changes, add

    --set links.uplink=5GB/s --set links.card=1250MB/s

  A job that is small, in a cluster that is full, seldom finds a free slot beside
  its data. Then it pays to wait for one: see nines validate delay-scheduling. The
  source is Dean and Ghemawat, "MapReduce" (2004).
sites: {rack: {racks: 3, machines: 4}}
links: {default: "lognormal(200us, 0.3)", card: 125MB/s, uplink: 125MB/s}
systems:
  fs: {kind: hdfs, machines: {rack1: 4, rack2: 4, rack3: 4}, disks: 2, files: 1, size: 24GB, block: 125MB}
  jobs: {kind: mapreduce, reads: fs, "on": fs.datanode, reduces: 2, shuffle: 0.01, output: 0.01, speed: 100MB/s, map-time: "uniform(200ms, 400ms)"}
measure:
  to: 5m
  report: [makespan(jobs), locality(jobs), "moved(jobs, input)", "moved(jobs, program)", finished(jobs)]
study:
  variants:
    to-data: {}
    blind: {systems.jobs.locality: false}
    to-program: {sites.rack4: 12, systems.jobs: {"on": ~, machines: {rack4: 12}}}
  replications: 10
  primary: makespan(jobs)
expect:
  to-data: [finished(jobs), locality(jobs) > 90%, makespan(jobs) < 30s]
  blind: [finished(jobs), locality(jobs) < 50%]
  to-program: [finished(jobs), locality(jobs) = 0%, makespan(jobs) > 192s]
figures:
  - {kind: routes, y: "moved(jobs, input)", title: Where the bytes went}
  - {kind: bars, y: makespan(jobs), title: How long the job took}
labels:
  variants: {to-data: Program to the data, blind: Tasks placed blindly, to-program: Data to the program}
question:
  ask: >-
    Twelve workers search 24 GB in about 20 seconds when they run on the machines that
    store it. Now they move to a rack of their own, whose uplink carries 125 MB/s.
    How long does the job take?
  variants:
    to-data: workers run where the blocks are stored
    to-program: workers have a rack of their own
  choices:
    - About ten times as long
    - About twice as long
    - The same time, because the workers are as fast
    - Less time, because they share no machine with the storage
  answer: 1
  because: >-
    All workers share one uplink, and 24 GB at 125 MB/s take 192 seconds. Beside the
    data, each worker reads its own disks, and the input never crosses the network.
tour:
  - {at: start, after: 500ms, variant: to-data, open: jobs, point: latest tasks and their blocks,
     say: "Each map task searches one block. It is sent to a machine that has a replica of that block, and reads the local disk."}
  - {at: start, after: 1s, variant: to-program, open: jobs, point: latest tasks and their blocks,
     say: "These workers are in a rack that stores nothing. Every task must fetch its block from another rack, through one shared uplink."}
  - {at: start, after: 20s, open: jobs, point: map tasks done,
     say: "After 20 seconds, all 192 tasks beside the data are done. The remote workers are still fetching their first blocks."}
  - {at: start, after: 200s, open: jobs, point: [seconds that the job has taken, "moved(jobs, input)"],
     say: "Moving 24 GB to the program took 194 seconds. With the program moved to the data, the job took 19 seconds."}
challenge:
  task: >-
    A small job shares the cluster with other users, and its blocks have one replica each.
    It may decline some free slots, to wait for one beside its data (delay scheduling). Run 95%
    of its tasks there. In a second trial one rack has no workers, so some tasks wait in vain.
    The median job must end within 20 seconds.
  variant: to-data
  may:
    systems.jobs.delay: {from: 0, to: 1000}
  trials:
    shared: {systems.fs: {size: 375MB, copies: 1}, systems.jobs.others: exponential(2s), measure.to: 30s}
    no-workers: {systems.fs: {size: 375MB, copies: 1}, systems.jobs: {others: exponential(2s), machines: {rack1: 4, rack2: 4}}, measure.to: 30s}
  replications: 200
  goal:
    shared: [finished(jobs), locality(jobs) >= 95%]
    no-workers: [makespan(jobs) <= 20s]
