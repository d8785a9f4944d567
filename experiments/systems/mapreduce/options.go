package mapreduce

import (
	"time"

	"nines/experiments"
	"nines/experiments/param"
	protocol "nines/nodes/compute/mapreduce"
	"nines/nodes/storage/hdfs"
)

// options are the parameters of a cluster. Those that the protocol knows go straight into its options.
type options struct {
	experiments.Placement
	protocol.Options

	master                           []experiments.Site
	reads, job                       string
	shuffle, output, skew, slowStart float64
	delay                            *int64
	transfer                         int64
	backups                          backups

	input   hdfs.Options // of the system that it reads; Check finds them
	entries float64      // that its books will have; Weigh estimates them
}

const (
	slotsMax   = 1000
	reducesMax = 100_000
)

func (o *options) Params() []param.Param {
	return append(append([]param.Param{
		{Name: "machines", Label: "workers", Synonyms: []param.Synonym{{Name: "workers"}}, Value: param.Places(&o.Replicas),
			Doc: "workers, by site or region; default: one on each machine that `on` selects, or else all machines of all sites"},
		{Name: "master", Value: param.Place(&o.master), Doc: "the site of the master, which runs on a machine in addition to the workers; default: the first site"},
		{Name: "reads", Label: "file system", Value: param.System(&o.reads), Doc: "the `hdfs` system from which jobs read their input and to which they write their output; required"},
	}, o.jobParams()...), o.clusterParams()...)
}

func (o *options) jobParams() []param.Param {
	counted := param.Unless(func() bool { return o.input.Text == "" }, "the job processes a real text, which determines the data sizes")
	shuffled := func() string {
		if why := o.reduced(); why != "" {
			return why
		}
		return counted()
	}
	return []param.Param{
		{Name: "job", Value: param.Word(&o.job, "word-count", "sort", "deal"), Default: "word-count",
			Idle: param.Unless(func() bool { return o.input.Text != "" }, "the hdfs system has no "+
				"`text`, so only data sizes are simulated: describe the job with `shuffle` and `output`"),
			Doc: "what a job computes from the `text` of the `hdfs` system. `word-count`: how often each word occurs; words " +
				"are split at white space, and keep their case and punctuation. `sort`: sort the lines in byte order. " +
				"`deal`: distribute the lines randomly among the reduce tasks"},
		{Name: "program", Label: "program size", Value: param.Size(&o.ProgramSize), Default: "300kB",
			Doc: "size of the job's program, which each worker downloads once per job. The first " +
				"ten workers download it from the master, and the rest from those workers"},
		{Name: "reduces", Label: "reduce tasks", Value: param.Int(&o.Reduces, 0, reducesMax), Default: "1",
			Doc: "number of reduce tasks per job (mapreduce.job.reduces); 0: the map tasks write the output directly"},
		{Name: "shuffle", Label: "shuffle ratio", Value: param.Number(&o.shuffle, 0, 1000), Default: "1", Idle: shuffled,
			Doc: "bytes that map tasks send to reduce tasks per byte of input: 1 for a sort, nearly 0 for a search"},
		{Name: "output", Label: "output ratio", Value: param.Number(&o.output, 0, 1000), Default: "1", Idle: counted, Doc: "bytes of job output per byte of input"},
		{Name: "skew", Label: "share of the hot key", Value: param.Share(&o.skew), Default: "0%", Idle: func() string {
			if o.Reduces == 1 {
				return "there is only one reduce task: raise `reduces`"
			}
			return shuffled()
		}, Doc: "share of the shuffled data and of the output that belongs to one hot key. The first reduce task receives it in addition to its share of the rest"},
		{Name: "copies", Label: "replication factor", Value: param.Int(&o.Copies, 1, 512), Doc: "replication factor of the job's output; default: the same as in the `hdfs` system"},
		{Name: "speed", Label: "processing speed", Value: param.Bandwidth(&o.Speed), Default: "50MB/s",
			Doc: "how fast a task processes its input. Reading and writing overlap with processing. The fault `slow` divides this speed by its factor"},
		{Name: "map-time", Label: "map compute time", Value: param.Times(&o.MapTime), Default: "0s", Doc: "extra compute time per map task, independent of its input size; sampled again for each attempt"},
		{Name: "reduce-time", Label: "reduce compute time", Value: param.Times(&o.ReduceTime), Default: "0s", Idle: o.reduced,
			Doc: "extra compute time per reduce task, independent of its input size; sampled again for each attempt"},
	}
}

func (o *options) reduced() string {
	return param.Unless(func() bool { return o.Reduces > 0 }, "a job has no reduce tasks")()
}

func (o *options) clusterParams() []param.Param {
	return []param.Param{
		{Name: "slots", Label: "map slots", Value: param.Int(&o.Slots, 1, slotsMax), Default: "2", Doc: "how many map tasks a worker runs concurrently, each on its own core"},
		{Name: "reduce-slots", Value: param.Int(&o.ReduceSlots, 1, slotsMax), Idle: o.reduced,
			Doc: "how many reduce tasks a worker runs concurrently, in addition to its map tasks; default: the same as `slots`"},
		{Name: "others", Label: "slot time of other users", Value: param.Times(&o.Others),
			Doc: "simulates a shared cluster: other users occupy every free map slot that no job takes immediately, and " +
				"hold it for this long (at least 1ms). They use no disk or network bandwidth; default: no other users"},
		{Name: "transfer", Label: "disk speed", Value: param.Bandwidth(&o.transfer), Default: "100MB/s", Idle: o.reduced, Doc: "speed of the local disk on which a worker stores its map output"},
		{Name: "locality", Label: "data locality", Value: param.Bool(&o.Locality), Default: "true",
			Doc: "prefer to give a worker a map task whose input block is on its machine, or failing that in its rack; `false`: ignore data locality"},
		{Name: "delay", Label: "skipped slots", Value: param.Maybe(&o.delay, func(d *int64) param.Value { return param.Int(d, 0, 1_000_000) }),
			Idle: param.Unless(func() bool { return o.Locality }, "locality is false"),
			Doc: "delay scheduling: how many free slots a job skips while it waits for a machine that holds a task's " +
				"input block. It then accepts a slot in the same rack, and after skipping that many again, any slot " +
				"(yarn.scheduler.capacity.node-locality-delay); by default 40, or the number of workers if that is less"},
		{Name: "slow-start", Label: "slow-start threshold", Value: param.Share(&o.slowStart), Default: "5%", Idle: o.reduced,
			Doc: "share of the map tasks that must finish before reduce tasks begin to fetch their output (mapreduce.job.reduce.slowstart.completedmaps)"},
		{Name: "fetches", Label: "parallel fetches", Value: param.Int(&o.Fetches, 1, 1000), Default: "5", Idle: o.reduced,
			Doc: "how many workers a reduce task fetches map output from concurrently (mapreduce.reduce.shuffle.parallelcopies)"},
		{Name: "backups", Label: "speculative execution", Value: param.Group(&o.backups, "rule"), Default: "estimate",
			Doc: "speculative execution: when a slow task (a straggler) gets an extra attempt on another " +
				"worker. This happens only while no task of the same job and phase is waiting for a slot"},
		{Name: "heartbeat", Label: "heartbeat interval", Value: param.Duration(&o.Heartbeat, time.Millisecond, param.Day), Default: "1s",
			Doc: "time between a worker's heartbeats, which report task progress and free slots. A finished task is reported immediately"},
		{Name: "expiry", Label: "worker timeout", Value: param.Duration(&o.Expiry, time.Millisecond, 365*param.Day), Default: "10m",
			Doc: "the master declares a worker lost after this long without a heartbeat. It then reruns the " +
				"worker's running tasks and its finished map tasks (yarn.nm.liveness-monitor.expiry-interval-ms)"},
		{Name: "timeout", Value: param.Duration(&o.Timeout, time.Millisecond, param.Day), Default: "3m", Idle: o.reduced,
			Doc: "how long a task waits for an unresponsive worker or disk (mapreduce.reduce.shuffle.read.timeout). A " +
				"reduce task retries a failed fetch after 10s or more. A map task is rerun once the failed fetches of its output " +
				"number at least 3, and at least half the number of reduce tasks that are fetching"},
		{Name: "attempts", Label: "attempts per task", Value: param.Int(&o.Attempts, 1, 1000), Default: "4",
			Doc: "a job fails when one task has failed this many times (mapreduce.map.maxattempts). Attempts on lost workers do not count"},
	}
}

type backups protocol.Backups

func (b *backups) Params() []param.Param {
	some := param.Unless(func() bool { return b.Rule != protocol.NoBackups }, "the rule is none")
	return []param.Param{
		{Name: "rule", Label: "speculation rule", Value: param.Choice(&b.Rule, "estimate age none", protocol.Estimate, protocol.Age, protocol.NoBackups), Default: "estimate",
			Doc: "which tasks get a speculative attempt. `estimate`: every second, the task for which a new attempt " +
				"would save the most time, estimated from its progress and from finished tasks, as in Hadoop, once 5% of the phase's tasks have finished; `age`: all tasks " +
				"that are still running, as in Google's MapReduce; `none`: no speculative execution"},
		{Name: "after", Label: "speculation delay", Value: param.Duration(&b.After, 0, param.Day), Default: "3s", Idle: some,
			Doc: "how long a task must have run before it can get a speculative attempt. With `rule: age`, a reduce " +
				"task's time counts from the end of the last map task, and 0s starts the extra attempts immediately"},
		{Name: "copies", Label: "speculative attempts", Value: param.Int(&b.Copies, 1, 100), Default: "1", Idle: some, Doc: "maximum number of speculative attempts per task"},
		{Name: "most", Label: "speculative task limit", Value: param.Int(&b.Most, 1, 1_000_000), Idle: some,
			Doc: "how many map tasks of a job may have speculative attempts at the same time. The same limit applies " +
				"separately to reduce tasks; by default the largest of 10, 1% of all tasks and 10% of the running tasks"},
		{Name: "pause", Label: "speculation pause", Value: param.Duration(&b.Pause, 0, param.Day), Default: "15s", Idle: param.Unless(func() bool { return b.Rule == protocol.Estimate }, "the rule is not estimate"),
			Doc: "with `rule: estimate`; how long the master waits after scheduling a speculative attempt before it schedules " +
				"another in the same job and phase (mapreduce.job.speculative.retry-after-speculate)"},
	}
}

// The roles of the machines.
const (
	workerRole = "worker"
	masterRole = "master"
)

// Roles returns the sorts of machines.
func (o *options) Roles() []experiments.Role {
	return []experiments.Role{{Name: workerRole}, {Name: masterRole, Places: append([]experiments.Site{}, o.master...), Asked: true}}
}

// Autonomous says that a job runs without a load, and that nobody should miss it if one fails.
func (o *options) Autonomous() string { return "finished" }

// Key returns what the key of an operation names.
func (o *options) Key() string { return "file" }
