// Package cluster hands the shards of a sweep to Slurm or Kubernetes, and waits for them.
// It calls sbatch, squeue and kubectl, and has no server or protocol of its own.
//
// All tasks share a folder beside the results:
//
//	DIR.shards/sweep.json     what was asked for: a [Sweep]
//	DIR.shards/scenario/NAME  the scenario as it was submitted, with settings and files in it
//	DIR.shards/1, 2, …        complete shards
//	DIR.shards/nines, logs/   on Slurm: a copy of the program, and what the tasks printed
//	DIR.shards/user-ID        on Slurm: an empty file for each user whose jobs are looked for
//	DIR                       what the merge makes of the shards
//
// The folder says what is complete, and the scheduler says what is under way. Nothing else
// is remembered: jobs are found by a name that belongs to the sweep. So the process that
// waits may end at any moment, and another can take its place.
//
// A task makes one shard, or the merge. Its command is "nines task", which reads the rest
// from the folder. No setting of the scenario passes through a script or a manifest.
//
// Sources: sbatch(1) and squeue(1) of Slurm 22.05, and the Job API batch/v1.
package cluster
