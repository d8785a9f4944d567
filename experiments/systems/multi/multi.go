package multi

import (
	"embed"
	"errors"
	"fmt"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/convergence"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
	protocol "nines/nodes/replication/multi"
	"nines/sim/dist"
	"nines/sim/words"
)

//go:embed lessons references
var files embed.FS

// Kind is a store with several primaries.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "multi",
		Doc: "A store with several primaries (active-active). Each primary holds all keys, acknowledges an update once it is on its own " +
			"disk, and replicates it asynchronously. The store therefore stays available during a network partition, but updates can conflict. The " +
			"key `data` sets which operations clients can use and how conflicts are resolved: the last writer wins, all concurrent values are kept " +
			"as siblings, or a conflict-free replicated data type (CRDT) merges them.",
		Verbs: []*ask.Verb{ask.Read, ask.Write, ask.Delete, protocol.Get, protocol.Put, protocol.Increment, protocol.Decrement, protocol.Total,
			protocol.Add, protocol.Remove, protocol.Contains, protocol.Buy},
		Weak:     true,
		Keeps:    80,
		Usual:    []string{"divergent(%s)", "lost(%s)", "strong-convergence(%s)"},
		Measures: append(convergence.Measures(), ownMeasures()...),
		Differences: []experiments.Difference{
			{Product: "Riak", Text: "Riak spreads keys over a hash ring, and a request waits for a quorum of the key's replicas. In the " +
				"model each primary holds all keys and responds without waiting for the others. For quorums, use the kind `quorum`."},
		},
		Files: files,
		New:   func() experiments.Options { return new(options) },
	}
}

type options struct {
	experiments.Placement
	protocol.Options
	disk dist.Distribution
}

// The names of the constants of protocol.Data and protocol.Bug, in their order.
const (
	dataNames = "lww siblings g-counter pn-counter or-set stock"
	bugNames  = "none old-identity ties-by-arrival server-vectors no-dots client-vectors pruned-vectors merge-by-sum one-vector remove-unseen bare-operations"
)

func enumerated[T ~uint8](into *T, names string) param.Value {
	var values []T
	for i := range strings.Fields(names) {
		values = append(values, T(i))
	}
	return param.Choice(into, names, values...)
}

func (o *options) Params() []param.Param {
	return []param.Param{
		{Name: "replicas", Value: param.Places(&o.Replicas), Doc: "the primaries, by site; default: all machines of all sites"},
		{Name: "data", Label: "data type", Value: enumerated(&o.Data, dataNames), Default: "lww",
			Doc: "the data type; each is listed with its operations. `lww` (write, read, delete): a map in which the last writer of a " +
				"key wins, according to the primaries' clocks. `siblings` (put, get): a put replaces the values that its client last received and keeps " +
				"concurrent ones, using dotted version vectors; it is rejected if more than 100 values would remain. `g-counter` (increment, total) and " +
				"`pn-counter` (also decrement): a counter for each key. `or-set` (add, remove, contains): a set of keys in which an add wins over a " +
				"concurrent remove. `stock` (buy): an inventory, from which a primary sells until it knows that all items of the key are sold"},
		{Name: "send", Label: "replication mode", Value: param.Choice(&o.FullState, "delta state", false, true), Default: "delta",
			Doc: "what a primary sends to the other primaries; `delta`: each change at once, and its full state after a restart; " +
				"`state`: its full state in each round of anti-entropy"},
		{Name: "anti-entropy", Label: "anti-entropy interval", Value: param.Duration(&o.Interval, time.Millisecond, 365*param.Day), Default: "1s",
			Doc: "how often a primary synchronizes with the others. With `send: state` it sends its full state. With `send: delta` it " +
				"resends unacknowledged changes and forwards those of other primaries"},
		{Name: "replica-timeout", Value: param.Duration(&o.Timeout, time.Millisecond, param.Day), Default: "1s",
			Idle: param.Unless(func() bool { return !o.FullState }, "send is state, and only deltas are acknowledged"),
			Doc:  "how long a primary waits for the acknowledgement of a delta; keep it above the round trip"},
		{Name: "deduplicate", Label: "deduplication", Value: param.Bool(&o.Deduplicate), Default: "false",
			Doc: "whether a counter remembers every operation, so that a retry counts only once, even at another primary. The counter's " +
				"state then grows with each operation, and thousands of operations on one key slow the simulation down"},
		{Name: "stock", Value: param.Int(&o.Stock, 0), Default: "0", Doc: "with `data: stock`; how many items of each key are for sale"},
		{Name: "escrow", Value: param.Bool(&o.Escrow), Default: "false",
			Doc: "whether the stock is divided evenly among the primaries in advance, so that each sells only its own share. Shares are " +
				"never rebalanced, and a primary that loses its disk loses the rest of its share"},
		{Name: "defect", Value: enumerated(&o.Bug, bugNames), Default: "none",
			Doc: "a deliberate bug; `old-identity`: a primary that lost its disk numbers its updates from 0 again under its old replica " +
				"ID; `ties-by-arrival`: of two writes with the same timestamp, the first to arrive wins; `server-vectors`: a put replaces all earlier " +
				"puts at its primary; `no-dots`: a put replaces all siblings or none; `client-vectors`: clients derive the version of a put from the " +
				"last response they received; `pruned-vectors`: a client's version vector keeps only one entry; `merge-by-sum`: replicas of a counter " +
				"are merged by adding them up; `one-vector`: increments and decrements are sent as one number; `remove-unseen`: a remove also cancels " +
				"adds that it never observed; `bare-operations`: operations are sent once and applied as they arrive"},
		{Name: "disk", Label: "disk sync time", Value: param.Times(&o.disk), Default: "100us", Doc: "how long one disk sync (fsync) takes; a disk write takes " +
			"another 20us, unless this is 0s"},
		o.ConnectionsParam(),
	}
}

// primariesMax bounds the work, because each primary passes each update on to all others.
const primariesMax = 50

// Check refuses parameters that do not fit the type of data.
func (o *options) Check(*experiments.Scenario) (string, error) {
	switch {
	case o.Machines() > primariesMax:
		return "replicas", fmt.Errorf("a store has at most %d primaries", primariesMax)
	case o.Data == protocol.Stock && o.Stock == 0:
		return "data", errors.New("say how many items are for sale, as in \"stock: 100\"")
	case o.Data != protocol.Stock && o.Stock > 0:
		return "stock", o.needs(isStock)
	case o.Data != protocol.Stock && o.Escrow:
		return "escrow", o.needs(isStock)
	case o.Deduplicate && !isCounter(o.Data):
		return "deduplicate", o.needs(isCounter)
	case o.FullState && (o.Bug == protocol.OneVector || o.Bug == protocol.BareOperations):
		return "defect", errors.New("this bug needs \"send: delta\"")
	}
	return "defect", o.needs(o.Bug.Fits)
}

func isStock(d protocol.Data) bool    { return d == protocol.Stock }
func isCounter(d protocol.Data) bool  { return d.Counts() && !isStock(d) }
func isSet(d protocol.Data) bool      { return d == protocol.ORSet }
func isSiblings(d protocol.Data) bool { return d == protocol.Siblings }
func isValues(d protocol.Data) bool   { return d == protocol.LWW || isSiblings(d) }

// needs returns an error if the type of data does not fit.
func (o *options) needs(fits func(protocol.Data) bool) error {
	if fits(o.Data) {
		return nil
	}
	var fitting []string
	names := strings.Fields(dataNames)
	for i, name := range names {
		if fits(protocol.Data(i)) {
			fitting = append(fitting, name)
		}
	}
	return fmt.Errorf("this needs a store whose data is %s, not %s", words.List(fitting, "or"), names[o.Data])
}

// Specialize returns the kind for the type of data.
func (o *options) Specialize(kind experiments.System) *experiments.System {
	kind.Verbs, kind.Model = o.Data.Verbs(), o.model()
	own := []string{"discarded(%s)"}
	switch {
	case isSiblings(o.Data):
		own = []string{"siblings(%s)", "exact-siblings(%s)"}
	case isCounter(o.Data):
		own = []string{"exact-counts(%s)"}
	case isSet(o.Data):
		own = []string{"add-wins(%s)"}
	case isStock(o.Data):
		own = []string{"oversold(%s)", "turned-away(%s)"}
	}
	kind.Usual = append(own, kind.Usual...)
	return &kind
}

// Deduplicates tells whether all attempts of an operation are one to the store.
func (o *options) Deduplicates() bool { return o.Deduplicate }

// Build adds the primaries.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	b := &built{Servers: experiments.Servers{World: w}, audit: newAudit(o.Data), stock: o.Stock, audited: w.Scenario.KeepsHistories(), started: make(map[nodes.ID]bool)}
	for _, site := range o.Replicas {
		for range site.Machines {
			i := int64(len(b.All))
			b.All = append(b.All, w.AddMachine(name, site.Name, nodes.Spec{
				Boot: func() nodes.Protocol { return protocol.New(o.settings(b, i)) },
				Disk: &disk.Options{Model: disk.Syncing(o.disk)},
			}))
		}
	}
	w.Cluster.SetMembers(b.All)
	if b.deduplicates = o.Deduplicate; b.audited && o.Data == protocol.LWW {
		b.watchVersions()
	}
	b.ledger = convergence.NewLedger(w.Cluster, func(uint64) []nodes.ID { return b.All })
	return b
}

// settings returns those of the ith primary. It gets its share of the stock only once.
func (o *options) settings(b *built, i int64) protocol.Options {
	s := o.Options
	s.Observer = b
	if o.Escrow {
		if s.Stock /= o.Machines(); i < o.Stock%o.Machines() {
			s.Stock++
		}
		if i < int64(len(b.All)) && b.started[b.All[i]] {
			s.Stock = 0
		}
	}
	return s
}
