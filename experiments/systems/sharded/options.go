package sharded

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/schedule"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/sharded"
	"nines/sim/dist"
)

// options are the parameters of a system. Those that the protocol knows go straight into its options.
type options struct {
	experiments.Placement
	protocol.Options
	shared.Lenient

	shards, coordinators          []experiments.Site
	replicas, coordinatorReplicas int64
	layout

	initial         []param.Named[int64]
	lockTimeout     *time.Duration
	election        time.Duration
	service         dist.Distribution
	disk, decisions dist.Distribution

	asked []*ask.Verb // known when the scenario has been checked
}

const (
	keysMax     = 1 << 40
	accountsMax = 100_000 // that an audit reads
	replicasMax = 9
)

func (o *options) Params() []param.Param {
	transacts := param.Unless(func() bool { return slices.ContainsFunc(o.asked, func(v *ask.Verb) bool { return v.Transaction }) },
		"no workload sends transactions: give one asks: {transfer: 100%}, asks: {list-append: 100%} or a schedule")
	spans := param.Unless(func() bool { return len(o.shardGroups) > 1 }, "there is one shard")
	return []param.Param{
		{Name: "shards", Value: param.Places(&o.shards), Doc: "how many shards there are, by site; default: one for each machine of each site"},
		{Name: "replicas", Label: "replicas per shard", Value: param.Int(&o.replicas, 1, replicasMax), Default: "1",
			Doc: "number of replicas per shard. Several replicas form a Raft group. The first replica is at the shard's " +
				"site and is the initial leader; the others are at the following sites, in other zones if there are any"},
		{Name: "coordinators", Value: param.Places(&o.coordinators),
			Doc: "number of transaction coordinators, by site. They run on machines in addition to the " +
				"shards, and each decides its own transactions; default: one per site, up to five"},
		{Name: "coordinator-replicas", Value: param.Int(&o.coordinatorReplicas, 1, replicasMax), Default: "1",
			Doc: "number of replicas per coordinator. Several replicas form a Raft group, in which a new leader resolves the transactions that the previous leader left in doubt"},
		{Name: "by", Label: "sharding scheme", Value: param.Choice(&o.Ranges, "hash range", false, true), Default: "hash", Idle: spans,
			Doc: "how keys are assigned to shards. `hash`: by a hash of the key; `range`: in ranges of equal " +
				"size, so that the most popular keys of a Zipf distribution are all on the first shard"},
		{Name: "keys", Value: param.Int(&o.Keys, 1, keysMax),
			Idle: param.Unless(func() bool { return o.Ranges || o.banks() }, "only ranges, transfers and audits need the number of keys"),
			Doc: "number of keys, numbered from 0. With `by: range` they are divided among the shards, and any higher keys " +
				"go to the last shard. An `audit` transaction reads all of them; default: as many as the workloads use"},
		{Name: "isolation", Label: "isolation level", Value: param.Choice(&o.Isolation, "read-committed snapshot serializable", protocol.ReadCommitted, protocol.Snapshot, protocol.Serializable), Default: "serializable", Idle: transacts,
			Doc: "the isolation level of transactions; standalone reads and writes ignore it. `read-committed`: each statement sees the latest committed data; `snapshot`: all statements see the " +
				"data as of the start of the transaction, which aborts if it writes a key that another transaction has written since; " +
				"`serializable`: a transaction that writes also aborts if data that it read has changed. At every level, a write locks its key until the transaction ends"},
		{Name: "balance", Label: "initial balance", Value: param.Int(&o.Balance, 0, 1e12), Default: "100", Idle: transacts,
			Doc: "the initial value (account balance) of every key. A `transfer` transaction moves 10 between two accounts, and rolls back if it would overdraw one"},
		{Name: "initial", Label: "initial value", Value: param.Ints(&o.initial, -1e12, 1e12), Idle: transacts, Doc: "initial values for individual keys, such as `{x: 10, y: 20}`"},
		{Name: "recovery", Label: "recovery interval", Value: param.Duration(&o.Recovery, time.Millisecond, param.Day), Default: "1s",
			Doc: "how often a coordinator polls the shards for in-doubt transactions (prepared, with unknown outcome) and " +
				"resolves them. After a restart or an election, the first poll comes at a random time within this period"},
		{Name: "timeout", Value: param.Duration(&o.Timeout, time.Millisecond, param.Day), Default: "10s",
			Doc: "how long a coordinator waits for a statement's result or a vote, and how long a shard waits for the " +
				"next statement, unless the deadline comes first. A shard that has voted yes waits indefinitely"},
		{Name: "lock-timeout", Value: param.Maybe(&o.lockTimeout, func(d *time.Duration) param.Value { return param.Duration(d, 0, param.Day) }),
			Doc: "how long a statement waits for a lock before its transaction aborts; 0s: abort without waiting; default: as long as `timeout` and the deadline allow"},
		{Name: "deadlock-timeout", Value: param.Duration(&o.DeadlockTimeout, time.Millisecond, param.Day), Default: "100ms", Idle: transacts,
			Doc: "how often a statement that is waiting for a lock checks for a deadlock across all shards. The youngest transaction in a deadlock is aborted"},
		{Name: "service", Label: "service time", Value: param.Times(&o.service),
			Doc: "CPU time per statement at a shard, which has one core. Reads that are sent together count as one statement; default: no time"},
		{Name: "disk", Label: "disk sync time", Value: param.Times(&o.disk), Default: "100us",
			Doc: "how long a shard takes to sync a log record to disk. Records that are waiting at the same time share one sync (group commit)"},
		{Name: "coordinator-disk", Label: "coordinator sync time", Value: param.Times(&o.decisions), Doc: "how long a coordinator takes to sync a log record to disk; default: the same as `disk`"},
		{Name: "election", Label: "election timeout", Value: param.Duration(&o.election, 3*time.Millisecond, param.Day), Default: "150ms",
			Idle: param.Unless(func() bool { return max(o.replicas, o.coordinatorReplicas) > 1 }, "there is no Raft group: set replicas or coordinator-replicas"),
			Doc:  "the minimum election timeout of the Raft groups. The maximum is twice this value, and the heartbeat interval is a third of it"},
		o.ConnectionsParam(),
	}
}

func (o *options) banks() bool {
	return slices.Contains(o.asked, ask.Transfer) || slices.Contains(o.asked, ask.Audit)
}

// Fanout returns to how many machines an operation on two keys leads.
func (o *options) Fanout() int64 { return 2*o.replicas + o.coordinatorReplicas }

// Usual has the check of the level that was chosen, and that of a bank if there is one.
// A schedule is there to show an anomaly, so it begins with the check that any anomaly fails.
func (o *options) Usual(s *experiments.Scenario, name string) (texts []string) {
	level := [...]string{"serializable", "snapshot-isolation", "read-committed"}[o.Isolation] + "(%s)"
	if slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return l.Pace > 0 && s.Store(l.Calls) == name }) {
		return append(slices.Compact([]string{"serializable(%s)", level}), "aborts(%s)", "lock-waits(%s)")
	}
	if s.Transacts(name) {
		texts = append(texts, level)
	}
	if checkBank(s, experiments.Arguments{"system": name}) == nil {
		texts = append(texts, "bank(%s)")
	}
	if len(o.shardGroups) == 1 || !s.Transacts(name) && !slices.Contains(s.AskedFor(name), ask.WriteMany) {
		return append(texts, "abort-rate(%s)") // no commit has two phases
	}
	return append(texts, s.System(name).Kind.Usual...)
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(*experiments.Scenario) (string, error) {
	if l := o.Listener(); l != nil && l.Active > 0 {
		return "connections.active", fmt.Errorf("this would limit queries at the coordinator, so more " +
			"shards would add no capacity: use the key `service` to set the CPU time at each shard")
	}
	if len(o.coordinatorGroups) == 0 {
		return "coordinators", fmt.Errorf("clients need at least one coordinator")
	}
	_, err := o.initials()
	return "initial", err
}

func (o *options) initials() (map[uint64]int64, error) {
	numbers := make(map[uint64]int64)
	for _, one := range o.initial {
		key, err := schedule.Key(one.Name)
		if err != nil {
			return nil, err
		}
		numbers[key] = one.Options
	}
	return numbers, nil
}

// Weigh checks what depends on the loads.
func (o *options) Weigh(s *experiments.Scenario, p *experiments.Placed) (string, error) {
	o.asked = s.AskedFor(p.Name)
	switch used := usedKeys(s, p.Name); {
	case o.Keys == 0 && used > keysMax && (o.Ranges || o.banks()):
		return "", fmt.Errorf("the workloads use an unbounded range of keys, so set how many keys %q has, as in keys: 1000", p.Name)
	case slices.Contains(o.asked, ask.Audit) && o.keys(s) > accountsMax:
		return "keys", fmt.Errorf("an audit would read %d accounts: at most %d", o.keys(s), accountsMax)
	}
	return "", nil
}

// keys returns the number of keys. A service that names one account of a transfer needs a second.
func (o *options) keys(s *experiments.Scenario) int64 {
	name := s.NameOf(o)
	used := min(usedKeys(s, name), keysMax)
	if slices.Contains(s.AskedFor(name), ask.Transfer) {
		used = max(used, 2)
	}
	return cmp.Or(o.Keys, used)
}

// usedKeys returns one more than the largest key of the loads that may reach a store.
func usedKeys(s *experiments.Scenario, store string) int64 {
	largest := 0.0
	for i := range s.Loads {
		l := &s.Loads[i]
		if other := s.Store(l.Calls); other != store && other == l.Calls {
			continue
		}
		if l.Keys != nil {
			largest = max(largest, dist.Largest(l.Keys))
		}
		for _, step := range l.Script {
			largest = max(largest, float64(slices.Max(append([]uint64{step.Key}, step.More...))))
			if step.Body != nil {
				for _, statement := range step.Body.Statements {
					largest = max(largest, float64(statement.Key))
				}
			}
		}
	}
	return dist.Saturate(math.Floor(largest) + 1)
}
