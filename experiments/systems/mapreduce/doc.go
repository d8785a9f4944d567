// Package mapreduce is the kind of system that runs batch jobs on the files of an hdfs:
//
//	systems:
//	  fs:   {kind: hdfs, machines: 6, text: book.txt, block: 16KiB}
//	  jobs: {kind: mapreduce, reads: fs, on: fs.datanode, job: word-count, reduces: 2}
//
// The protocol is nines/nodes/compute/mapreduce. This package has its parameters, measures and
// lessons, and the tables that it is held against.
//
// A load with script: [{at: 1m, submit: 0}] submits jobs at fixed times.
//
// The tables delay-scheduling, straggling, backup-pace and shuffle-time are closed forms, and
// google-sort is fitted. With NINES_LONG=1, 1,000 word counts with dying machines and 5,000 jobs
// under faults of all sorts must give the sequential bytes. Each rule is also broken in turn, and
// the harm must show.
package mapreduce
