title: MapReduce counts words while machines fail
conclusion: "Two machines failed, so {count: amount(map-lost)} finished map tasks had to run again. The output was still the same as that of a sequential program."
lesson: |
  This job processes real data. A text is stored on six DataNodes in blocks of 64
  bytes. Each map task counts the words of the lines that begin in its block. Each
  reduce task fetches the counts of some words from all maps, and adds them up.

  Two machines lose their disks during the job. Their blocks have other replicas,
  but the output of their map tasks has none. So these tasks run again.

  count     Counts the words.
  sort      Sorts the lines. Each reduce task gets a range of them.
  one-copy  Each block has one replica, so the input is lost too. A map task fails
            twice, and then the job does. It gives no output rather than a wrong
            one.

  To see the result of a run:

    nines trace results/latest --variant count --output jobs

  To use your own text file from the current folder, choose a block size of about
  a fortieth of the file, and add

    --set systems.fs.text=book.txt --set systems.fs.block=32KiB
sites: {rack: {racks: 2, machines: 3}}
systems:
  fs: {kind: hdfs, text: rhyme.txt, block: 64B, timeout: 2s}
  jobs: {kind: mapreduce, reads: fs, "on": fs.datanode, job: word-count, reduces: 3, slots: 1, slow-start: 100%, map-time: "uniform(2s, 4s)", reduce-time: 2s, expiry: 10s, timeout: 2s}
faults:
  first: {amnesia: rack1.2, at: 5s}
  second: {amnesia: rack2.1, at: 8s}
measure:
  to: 5m
  report: [correct(jobs), finished(jobs), amount(map-lost), wasted(jobs), makespan(jobs)]
study:
  variants:
    count: {}
    sort: {systems.jobs.job: sort}
    one-copy: {systems.fs.copies: 1, systems.jobs.attempts: 2}
  replications: 10
expect:
  count: [correct(jobs), finished(jobs), amount(map-lost) > 0]
  sort: [correct(jobs), finished(jobs)]
  one-copy: [not finished(jobs)]
figures:
  - {kind: tasks, y: makespan(jobs), variants: count, title: The tasks of each machine}
files:
  rhyme.txt: |
    this is the rack that we built
    this is the disk that spins in the rack that we built
    this is the block that lies on the disk that spins in the rack that we built
    this is the map that reads the block that lies on the disk
    that spins in the rack that we built
    this is the word that is found by the map that reads the block
    that lies on the disk that spins in the rack that we built
    this is the shuffle that carries the word that is found by the map
    that reads the block that lies on the disk that spins in the rack that we built
    this is the reduce that waits for the shuffle that carries the word
    that is found by the map that reads the block that lies on the disk
    that spins in the rack that we built
    this is the fault that came in the night and stopped the reduce
    that waits for the shuffle that carries the word that is found by the map
    that reads the block that lies on the disk that spins in the rack that we built
    and this is the master that ran it again
labels:
  variants: {count: Word count, sort: Sort, one-copy: One copy of the input}
  faults: {first: first machine loss, second: second machine loss}
