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
		Doc: "Batch jobs after MapReduce (Dean and Ghemawat, 2004), with the defaults of Hadoop. A job has a map for each block of a file of an hdfs, then a shuffle, and reduces. " +
			"With on: fs.datanode the workers share the machines of the DataNodes, and the program goes to the data. Without it they have their own, and the data goes to the program. " +
			"If the hdfs has a text, jobs really compute, and nines trace DIR --output SYSTEM prints the result. Otherwise bytes are counted. " +
			"Each operation of a load is a job on the file of its key, which is stopped at the deadline. If nobody calls the system, it runs one job on file 0 when the run begins. " +
			"Selectors know the roles worker and master, as in jobs.worker3.",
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
			Text: "It kills an attempt that reports no progress for 10 minutes (mapreduce.task.timeout), and the job fails with the fourth. Here every task reports progress.",
		},
		{
			Product: "Hadoop MapReduce", ID: "master-recovery", Direction: "pessimistic",
			When: "hit(crash|kill|amnesia:master) > 0",
			Text: "Each job has an application master, and a new one keeps the finished tasks. Here one master runs all jobs. After a restart it begins them anew.",
		},
	}
	for _, text := range []string{
		"It needs seconds to start a job and about one to start a task, and hands out tasks only at heartbeats. Here a job and a task begin at once. Put the start of a task into map-time and reduce-time.",
		"YARN hands out containers by memory and cores, to maps and reduces alike, from queues with shares. Here a worker has slots for maps and slots for reduces, as in Hadoop 1, and the oldest job comes first.",
		"Its fair scheduler has delay scheduling off by default, and a launch does not reset its count. Here the rule is that of the capacity scheduler, but a job waits as long for a rack as for a machine.",
		"Its input is a folder of files. Here it is one file: let small blocks stand for small files.",
		"The output becomes files. Here it takes the time and the way of a write, but no later job can read it, it takes no space, and it is not lost with its DataNodes.",
		"Its tasks sort and merge in several passes, on the disks of the DataNode. Here a worker has one disk of its own. A map writes its output once. A reduce writes and reads its input once if that is above 700 MB. That disk is never full.",
		"A reduce fetches from each worker. Here it does so for a real job, and for up to 10,000 pairs of a map and a reduce. In a larger job one stream stands for the outputs of several workers, as long as these are up and can be reached. Each worker sends as many bytes, but fewer reduces wait for a slow one.",
		"Its tasks fail by themselves, of bad records or lack of memory, and a job then avoids the machine. Here they fail only if they cannot read, write or hand over their output.",
	} {
		all = append(all, experiments.Difference{Product: "Hadoop MapReduce", Text: text})
	}
	return all
}
