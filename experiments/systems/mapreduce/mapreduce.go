package mapreduce

import (
	"embed"

	"nines/experiments"
	"nines/nodes/ask"
	protocol "nines/nodes/compute/mapreduce"
)

//go:embed lessons references
var files embed.FS

// Kind runs batch jobs.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "mapreduce",
		Doc: "Batch processing modelled on MapReduce (Dean and Ghemawat, 2004), with Hadoop's defaults. A job " +
			"reads one file from an `hdfs` system, runs one map task per block, shuffles the results, and runs reduce " +
			"tasks. Use it to study data locality, stragglers and recovery from worker failures.\n\n" +
			"With `on: fs.datanode`, the workers run on the DataNodes of the system `fs`, so tasks can read their " +
			"input locally. Otherwise the workers have their own machines, and read over the network. " +
			"If the `hdfs` system holds a real text file (`text`), jobs compute a real result, which `nines trace DIR --output SYSTEM` prints. Otherwise only data sizes are simulated.\n\n" +
			"Each operation of a workload submits a job on the file that its key addresses. The job is stopped at the " +
			"workload's deadline. If nothing calls the system, it runs one job on file 0 at the start of the run. " +
			"Faults can target the roles `worker` and `master`, as in `jobs.worker3`.",
		Differences: differences(),
		Verbs:       []*ask.Verb{protocol.Submit},
		Weak:        true,
		Transfers:   true,
		Usual:       []string{"makespan(%s)", "locality(%s)", "wasted(%s)", "finished(%s)", "correct(%s)"},
		Events:      protocol.Events,
		Measures:    allMeasures(),
		Files:       files,
		New:         func() experiments.Options { return new(options) },
	}
}

func differences() []experiments.Difference {
	all := []experiments.Difference{
		{
			Product: "Hadoop MapReduce", ID: "task-timeout", Direction: "optimistic",
			When: "elapsed > 10m and key(map-time) > 10m or elapsed > 10m and key(reduce-time) > 10m",
			Text: "Hadoop kills a task attempt that reports no progress for 10 minutes (mapreduce.task.timeout), " +
				"and fails the job after the fourth such attempt. In the model every task reports progress.",
		},
		{
			Product: "Hadoop MapReduce", ID: "master-recovery", Direction: "pessimistic",
			When: "hit(crash|kill|amnesia:master) > 0",
			Text: "In Hadoop each job has its own application master, which keeps the finished tasks when it is " +
				"restarted. In the model one master runs all jobs, and starts them from scratch after a restart.",
		},
	}
	for _, text := range []string{
		"Hadoop needs several seconds to start a job and about a second to start a task, and assigns tasks only at heartbeats. " +
			"In the model, jobs and tasks start immediately. Add a task's startup time to `map-time` and `reduce-time`.",
		"YARN allocates containers by memory and cores, for map and reduce tasks alike, from queues that each have a share of the " +
			"cluster. In the model a worker has separate map and reduce slots, as in Hadoop 1, and the oldest job has priority.",
		"In Hadoop's fair scheduler, delay scheduling is off by default, and launching a task does not reset the count of skipped slots. The " +
			"model follows the capacity scheduler, except that a job waits equally long for a rack-local slot and for a node-local slot.",
		"A Hadoop job reads a folder of files. In the model a job reads one file: use small blocks to represent small files.",
		"Hadoop stores a job's output as files. In the model the output takes the same time and network path as a write, " +
			"but is not stored: later jobs cannot read it, it uses no space, and it is not lost when DataNodes fail.",
		"Hadoop tasks sort and merge in several passes, on the DataNode's disks. In the model each worker has one disk of its own, which never fills " +
			"up. A map task writes its output once. A reduce task writes its input to disk and reads it back once if the input exceeds 700 MB.",
		"In Hadoop each reduce task fetches from every worker. The model does the same for jobs on a real text file (`text`), and for jobs in which " +
			"maps × reduces is at most 10,000. In larger jobs, one transfer represents the output of several workers, as long as they are up and " +
			"reachable. Each worker still sends the same number of bytes, but a slow worker delays fewer reduce tasks.",
		"Hadoop tasks can fail because of bad records or lack of memory, and the job then avoids that machine. In " +
			"the model a task fails only if it cannot read its input, or cannot write or deliver its output.",
	} {
		all = append(all, experiments.Difference{Product: "Hadoop MapReduce", Text: text})
	}
	return all
}
