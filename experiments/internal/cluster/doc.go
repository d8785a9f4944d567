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
// from the folder. No setting of the scenario passes through a script or a manifest. Unless
// --program names another, tasks call the copy of the program on Slurm, and nines in the image
// on Kubernetes. The image needs no shell, and tasks use no network.
//
// Sources: sbatch(1) and squeue(1) of Slurm 22.05, and the Job API batch/v1.
//
// # Slurm
//
// Task I of an array makes shard I, with as many runs at a time as it has cores. The merge is an
// array of one task, number 0, because a federation keeps arrays on the cluster that they were
// submitted to. The options --array, --job-name, --output, --error, --wrap, --wait and --test-only
// are refused. The pause between two polls doubles from 3 s up to 30 s.
//
// If the queue has no room for the merge, it is submitted when the shards are complete, and tried
// for two more minutes. No task can start if it is held by an administrator, or breaks a limit for
// one job. A limit of a user, account or group is awaited, because Slurm gives the same reason
// whether the task alone exceeds it or other jobs use it up.
//
// # Kubernetes
//
// The Job uses backoffLimitPerIndex and podReplacementPolicy, which are stable in 1.34. A pod on a
// node that is cut off is replaced only when Kubernetes has declared it failed. Rarely, Kubernetes
// starts two pods for one index; a lock on the folder keeps them apart. No task can start if its
// image cannot be pulled, its claim is missing, or its pod is refused. The claim must be
// ReadWriteMany, unless there is only one node.
//
// An injected container keeps a pod running after its task, unless it is a native sidecar. So the
// state of a task is that of the container nines, and such Jobs are deleted when their work is done.
// If finished pods keep other shards from starting, these move to a new Job. A task that fails in
// such a pod is tried again only by --resume.
//
// # Tests
//
// ".ci/long slurm" runs two clusters of one node with accounting. It requeues a task in mid-run, edits
// the scenario meanwhile, and tries Ctrl-C, cancelled tasks, refused jobs, the limits of a QOS and a
// federation. ".ci/long kubernetes" runs the API server, the Job controller and etcd, with the Role
// of the manual, and shows that each of its verbs is needed. It kills a pod, deletes a Job, and tries
// a failed index, patches, sidecars and a volume that is not mounted. There is no kubelet: the command
// of each pod, and of each exec that was authorized, is a local process. Each sweep must have the
// bytes of the unsharded one, except for manifest.json.
package cluster
