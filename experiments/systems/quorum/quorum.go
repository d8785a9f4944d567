package quorum

import (
	"cmp"
	"embed"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/convergence"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
	protocol "nines/nodes/replication/quorum"
	"nines/sim/dist"
)

//go:embed lessons products references remedies.yaml
var files embed.FS

// Kind is a key–value store in the style of Dynamo and Cassandra.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "quorum",
		Doc: "A leaderless key–value store with tunable consistency, like Dynamo or Cassandra. Each key is stored on several replicas, " +
			"and you choose how many must respond to a read and to a write. Use it to weigh availability and latency against stale reads and lost " +
			"writes. The machine that receives a request is its coordinator. The coordinator timestamps each write with its own clock, and the " +
			"latest timestamp wins. Hinted handoff, read repair and anti-entropy bring stale replicas up to date. A delete writes a tombstone, a " +
			"marker that overrides older values.",
		Differences: differences(),
		Exceptions: []experiments.Exception{{
			Law: experiments.Healing, Case: "amnesia of A",
			Reason: "A replica that has lost its disk gets a key back only when the key is read or written, as in Cassandra until an " +
				"operator runs a repair. Set `anti-entropy` to restore the remaining keys.",
		}},
		Verbs:    []*ask.Verb{ask.Read, ask.Write, ask.Delete},
		Keeps:    100,
		Usual:    []string{"divergent(%s)", "lost(%s)", "discarded(%s)"},
		Events:   protocol.Events,
		Measures: append(convergence.Measures(), zombies(), invariants()),
		Files:    files,
		New:      func() experiments.Options { return new(options) },
	}
}

type options struct {
	experiments.Placement
	protocol.Options
	copies, tokens int64
	bySite         []param.Site
	read, write    string
	speculation    string
	disk           dist.Distribution
	reconnect      shared.Reconnect
	hintsSuffice   bool // somebody writes at the level any; Level finds that out
}

func (o *options) Params() []param.Param {
	return []param.Param{
		{Name: "replicas", Value: param.Places(&o.Replicas), Doc: "machines that hold data, by site; default: all machines of all sites"},
		{Name: "coordinators", Value: param.Places(&o.Coordinators), Doc: "machines that serve clients but own no keys, by site; if there are any, only these serve clients"},
		{Name: "copies", Label: "replication factor", Value: param.Int(&o.copies, 1), Doc: "the replication factor (N): how many replicas hold each key, spread " +
			"evenly over the sites; default: 3, or all if there are fewer"},
		{Name: "copies-at", Label: "copies", Value: param.Places(&o.bySite), Doc: "the replication factor for each site, such as `{east: 3, west: 3}`; use it instead of `copies`"},
		{Name: "tokens", Label: "virtual nodes", Value: param.Int(&o.tokens, 1, 256), Default: "16", Idle: o.withoutChoice, Doc: "virtual nodes: how many positions each " +
			"replica has on the hash ring; more tokens spread the keys more evenly"},
		{Name: "read", Label: "read quorum", Value: levelParam(&o.read, levelNames), Default: "quorum",
			Doc: "how many replicas a read waits for (R), unless the caller sets `read-level`; `quorum`: a majority; `local-one`: one at " +
				"the coordinator's site; `local-quorum`: a majority at the coordinator's site; `each-quorum`: a majority at each site"},
		{Name: "write", Label: "write quorum", Value: levelParam(&o.write, "any, "+levelNames), Default: "quorum", Doc: "how many replicas a write waits for (W), " +
			"unless the caller sets `write-level`; the levels are those of `read`, plus `any`, for which a stored hint is enough"},
		{Name: "hints", Label: "hinted handoff", Value: param.Choice(&o.Hints, "off coordinator sloppy", protocol.HintsOff, protocol.HintsCoordinator, protocol.HintsSloppy), Default: "coordinator", Idle: o.alone,
			Doc: "where writes for an unreachable replica are kept until it returns (hinted handoff); `coordinator`: on the coordinator, " +
				"as in Cassandra, and the hint counts as an acknowledgement only with `write: any`; `sloppy`: on a substitute replica that counts " +
				"towards the quorum, as in Dynamo, so a read can miss an acknowledged write. That needs more machines than `copies`"},
		{Name: "hint-window", Value: param.Duration(&o.HintWindow, 0, 365*param.Day), Default: "3h", Idle: o.withoutHints,
			Doc: "a coordinator stops storing hints for a replica that it has considered down for this long (Cassandra's " +
				"max_hint_window); the substitute replicas of `hints: sloppy` have no such limit"},
		{Name: "tombstone-grace", Label: "tombstone grace period", Value: param.Duration(&o.Grace, 0, 365*param.Day), Default: "10d",
			Doc: "how long tombstones and hints are kept (Cassandra's gc_grace_seconds). A replica that has not learned of a delete by " +
				"then brings the deleted value back: see the measure `zombies`"},
		{Name: "repair", Label: "read repair", Value: param.Choice(&o.Repair, "off async blocking blocking-all", protocol.RepairOff, protocol.RepairAsync, protocol.RepairBlocking, protocol.RepairBlockingAll), Default: "async", Idle: o.alone,
			Doc: "read repair; `async`: a read compares all replicas (at a `local-` level, those at its site) in the background and updates the stale ones; `blocking`: as in " +
				"Cassandra 4, a read queries only as many replicas as its consistency level needs, nearest first, and updates them before it responds, " +
				"so a read at level `one` repairs nothing; `blocking-all`: like `async`, but the replicas that counted towards the level are updated " +
				"before the read responds"},
		{Name: "speculative-retry", Value: levelParam(&o.speculation, speculationForms), Idle: o.withoutSpeculation,
			Doc: "with `repair: blocking`; how long a read waits before it queries one more replica: a percentile of the coordinator's " +
				"recent read latencies, or a fixed time. With `off`, reads that go to a failed replica fail until the coordinator marks it as down. " +
				"Default: p99, as in Cassandra"},
		{Name: "anti-entropy", Label: "anti-entropy interval", Value: param.Duration(&o.AntiEntropy, 0, 365*param.Day), Default: "0s", Idle: o.alone, Doc: "how often each replica compares its Merkle tree with one other replica, each in turn; 0s: never"},
		{Name: "replica-timeout", Value: param.Duration(&o.Timeout, time.Millisecond, param.Day), Default: "400ms", Doc: "how long a coordinator waits for a replica. " +
			"A request fails if too few respond in time, and a replica that sent nothing meanwhile is marked as down; keep it above the round-trip time"},
		{Name: "probe", Label: "probe interval", Value: param.Duration(&o.Probe, time.Millisecond, param.Day), Default: "1s", Doc: "how often a machine probes the replicas that " +
			"it has marked as down, delivers its hints and purges expired tombstones"},
		{Name: "ties", Label: "tie-breaker", Value: param.Choice(&o.TiesByArrival, "value arrival", false, true), Default: "value",
			Doc: "which of two writes with the same timestamp wins; `value`: a delete, or else the greater value; `arrival`: the first " +
				"to arrive, which is a deliberate bug"},
		{Name: "disk", Label: "disk sync time", Value: param.Times(&o.disk), Default: "100us", Doc: "how long one disk sync (fsync) takes; a disk write takes " +
			"another 20us, unless this is 0s"},
		o.ConnectionsParam(),
		o.reconnect.Param(),
	}
}

const levelNames = "one, quorum, local-one, local-quorum, each-quorum, all, or a number"

var levels = map[string]protocol.Level{
	"any": protocol.Any, "one": protocol.One, "quorum": protocol.Quorum, "local-one": protocol.LocalOne,
	"local-quorum": protocol.LocalQuorum, "each-quorum": protocol.EachQuorum, "all": protocol.All,
}

func levelParam(into *string, says string) param.Value {
	v := param.Text(into)
	v.Says = says
	return v
}

// Level reads a level, and refuses one that cannot be met.
func (o *options) Level(text string, write bool) (int64, error) {
	l, named := levels[text]
	names := levelNames
	if write {
		names = "any, " + names
	} else if l == protocol.Any {
		return 0, errors.New("the consistency level \"any\" is only for writes: use \"one\"")
	}
	if l == protocol.Any && !o.hintsSuffice { // runs share the options, so only the first call may write
		o.hintsSuffice = true
	}
	if !named {
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil || n < 1 || n > o.Fanout() {
			return 0, fmt.Errorf("expected %s from 1 to %d, found %q", names, o.Fanout(), text)
		}
		return n, nil
	}
	for _, site := range o.Asked() {
		if (l == protocol.LocalQuorum || l == protocol.LocalOne) && site.Machines > 0 && !o.hasAllKeys(site.Name) {
			return 0, fmt.Errorf("%s needs a replica of each key at site %q: set copies-at", text, site.Name)
		}
	}
	return int64(l), nil
}

func (o *options) hasAllKeys(site string) bool {
	if o.bySite != nil {
		return counts(o.bySite)[site] > 0
	}
	replicas := counts(o.Replicas)
	return replicas[site] > 0 && o.Fanout() >= int64(len(replicas))
}

// counts returns the machines of the sites that have any.
func counts(sites []param.Site) map[string]int64 {
	all := make(map[string]int64)
	for _, site := range sites {
		if site.Machines > 0 {
			all[site.Name] = site.Machines
		}
	}
	return all
}

// machinesMax bounds the memory, because each machine has a Merkle tree for each other.
const machinesMax = 200

// Check returns what is wrong with the copies and the levels.
func (o *options) Check(*experiments.Scenario) (string, error) {
	for _, site := range o.bySite {
		if have := counts(o.Replicas)[site.Name]; site.Machines > have {
			return "copies-at", fmt.Errorf("site %q has more copies of each key (%d) than machines to hold them (%d)", site.Name, site.Machines, have)
		}
	}
	switch {
	case o.Machines()+total(o.Coordinators) > machinesMax:
		return "replicas", fmt.Errorf("a quorum store has at most %d machines", machinesMax)
	case o.bySite != nil && o.copies != 0:
		return "copies-at", errors.New("set either copies or copies-at")
	case o.bySite != nil && total(o.bySite) == 0:
		return "copies-at", errors.New("a key needs at least 1 copy")
	case o.copies > o.Machines():
		return "copies", fmt.Errorf("there are more copies of each key (%d) than machines to hold them (%d)", o.copies, o.Machines())
	}
	if _, err := speculation(o.speculation); err != nil {
		return "speculative-retry", err
	}
	if _, err := o.Level(o.read, false); err != nil {
		return "read", err
	}
	_, err := o.Level(o.write, true)
	return "write", err
}

func total(sites []param.Site) int64 { return (&experiments.Placement{Replicas: sites}).Machines() }

// Fanout returns how many copies a key has.
func (o *options) Fanout() int64 { return cmp.Or(total(o.bySite), o.copies, min(3, o.Machines())) }

// Deduplicates tells that a retry of a write is a write of its own.
func (*options) Deduplicates() bool { return false }

// Build adds the replicas, and then the coordinators.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	b := &built{writes: newWrites(), options: o, latest: make(map[nodes.ID]*protocol.Member)}
	replicas := o.add(w, name, b, o.Replicas, nil)
	w.Cluster.SetMembers(replicas)
	coordinators := o.add(w, name, b, o.Coordinators, replicas)
	b.Servers = experiments.Servers{World: w, All: slices.Concat(replicas, coordinators), Asked: coordinators, Codec: ask.Plain{}}
	if w.Scenario.KeepsHistories() {
		b.versions = &shared.Versions[protocol.Entry]{Beats: protocol.Entry.Beats, Survey: b.survey}
		b.versions.Watch(w.Cluster, b.All)
	}

	var machines []protocol.Machine
	for _, id := range replicas {
		n := w.Cluster.Node(id)
		machines = append(machines, protocol.Machine{ID: id, Name: n.Name(), Site: n.Site()})
	}
	layout := protocol.Layout{Tokens: o.tokens, Copies: o.Fanout(), RoundTrip: w.Scenario.RoundTrip}
	if o.bySite != nil {
		layout.BySite = counts(o.bySite)
	}
	b.ring = protocol.NewRing(machines, layout)
	b.ledger = convergence.NewLedger(w.Cluster, b.ring.Owners)
	if shared.Audits(w.Scenario, name) {
		b.audit = protocol.Audit(w.Cluster, b.All, b.ring, o.settings())
	}
	return b
}

// settings are the protocol's, as far as all machines share them.
func (o *options) settings() protocol.Options {
	read, _ := o.Level(o.read, false) // Check has seen the errors
	write, _ := o.Level(o.write, true)
	settings := o.Options
	settings.Speculation, _ = speculation(o.speculation)
	// To the protocol, zero means the default.
	settings.HintWindow, settings.Grace = max(o.HintWindow, 1), max(o.Grace, 1)
	settings.Read, settings.Write = protocol.Level(read), protocol.Level(write)
	return settings
}

// add adds machines. They boot when the run starts, and the ring is there by then.
func (o *options) add(w *experiments.World, name string, b *built, sites []param.Site, members []nodes.ID) (added []nodes.ID) {
	for _, site := range sites {
		settings := o.settings()
		settings.Site, settings.Observer = site.Name, b
		added = append(added, w.AddMachines(name, []param.Site{site}, nodes.Spec{
			Boot: func() nodes.Protocol { return protocol.New(b.ring, settings) },
			Disk: &disk.Options{Model: disk.Syncing(o.disk)}, Members: members,
		})...)
	}
	return added
}

// Port returns the machines that serve clients.
func (b *built) Port() ask.Port {
	port := b.Servers.Port()
	port.GivesUp = b.options.reconnect.GivesUp()
	return port
}
