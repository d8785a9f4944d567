title: One slow machine holds up the whole job
conclusion: "With one slow machine, the job took {waiting: makespan(jobs)} instead of {healthy: makespan(jobs)}. Backup tasks (speculative execution) reduced that to {backups: makespan(jobs)}, but wasted {backups: wasted(jobs)} of the work."
lesson: |
  Eight machines sort 6 GB, in 48 map tasks and 8 reduce tasks. One machine
  computes six times more slowly than the others. It has not crashed: its
  heartbeats come on time. No reduce can finish before the last map, and the job
  not before the last reduce. So seven idle machines wait for the slow one, twice.

  healthy  No machine is slow.
  waiting  The master waits for each task.
  backups  The master estimates from the progress of each task when it will end.
           If a new attempt would end earlier, it starts one on another machine.
           The first result counts, and the other attempt is stopped. Hadoop calls
           this speculative execution.

  Backup tasks help against a slow machine. They do not help against a task that
  has more to do than the others, because a second attempt has just as much. To
  give one reduce task a hot key, on machines that are all healthy, add

    --set systems.jobs.skew=40% --set faults.limp.factor=1

  Google's sort of a terabyte took 44% longer without backup tasks (Dean and
  Ghemawat, "MapReduce", 2004). `nines validate google-sort` simulates that job.
sites: {rack: {racks: 2, machines: 4}}
links: {default: "lognormal(200us, 0.3)", card: 125MB/s}
systems:
  fs: {kind: hdfs, disks: 2, files: 1, size: 6GB, block: 125MB}
  jobs: {kind: mapreduce, reads: fs, "on": fs.datanode, reduces: 8, slots: 1, reduce-slots: 1, speed: 12MB/s, map-time: "uniform(1s, 3s)", reduce-time: "uniform(1s, 10s)", backups: none}
faults:
  limp: {slow: jobs.worker3, factor: 6, at: 0s}
measure:
  to: 15m
  report: [makespan(jobs), wasted(jobs), amount(backup), finished(jobs), correct(jobs)]
study:
  variants:
    healthy: {faults.limp.factor: 1}
    waiting: {}
    backups: {systems.jobs.backups: estimate}
  replications: 10
  primary: makespan(jobs)
expect:
  healthy: [finished(jobs), makespan(jobs) < 200s]
  waiting: [finished(jobs), makespan(jobs) > 400s, wasted(jobs) = 0%]
  backups: [finished(jobs), correct(jobs), makespan(jobs) < 330s]
figures:
  - {kind: tasks, y: makespan(jobs), variants: [waiting, backups], title: The tasks of each machine}
  - {kind: bars, y: makespan(jobs), title: How long the job took}
labels:
  variants: {healthy: No slow machine, waiting: Wait for the straggler, backups: Backup tasks}
  faults: {limp: slowdown}
