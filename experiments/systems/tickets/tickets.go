package tickets

import (
	"embed"
	"errors"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/coordination/tickets"
	"nines/nodes/disk"
	"nines/sim"
	"nines/workloads/check"
	"nines/workloads/history"
)

//go:embed lessons references
var files embed.FS

// Kind hands out numbered tickets under a lock.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "tickets",
		Doc: "A teaching example that issues numbered tickets under a distributed lock with a deliberate bug. No two clients may get the " +
			"same ticket. The first machine, the keeper, manages the lock and stores the last ticket number. The other machines, the clerks, take " +
			"the lock to serve clients. Without `fencing`, a clerk whose lease has expired can issue a duplicate ticket.",
		Verbs:  []*ask.Verb{protocol.Take},
		Model:  &model,
		Events: []*nodes.Event{protocol.Expired},
		Measures: []*experiments.Measure{{
			Name: "duplicates", Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: "tickets", Whole: true, Histories: true, Evaluate: duplicates,
			Clause:  "the system SYSTEM handed out VALUE tickets a second time",
			Label:   "tickets that SYSTEM handed out a second time",
			Title:   "tickets handed out a second time",
			Example: "duplicates(office)",
			Doc:     "How many clients got a ticket that another client already had.",
		}, contract.LostMeasure("tickets", "A ticket is lost if the disk of the lock server (`keeper`) no longer records that it was issued.")},
		Exceptions: []experiments.Exception{
			{Law: experiments.Health, Case: "over regions", Reason: "The keeper (the lock server) does not queue lock requests: it rejects a clerk (a ticket server) while " +
				"another clerk holds the lock. A distant clerk holds the lock for a whole round trip, so requests are rejected even under light load."},
			{Law: experiments.Proportion, Case: "at ten times the load", Reason: "When a fault slows the lock down, a higher load makes " +
				"more requests find the lock taken. Each rejected client then retries until its deadline."},
			{Law: experiments.Symmetry, Case: "in three zones", Reason: oneKeeper},
			{Law: experiments.Symmetry, Case: "over regions", Reason: oneKeeper},
		},
		Files: files,
		New:   func() experiments.Options { return new(options) },
	}
}

const oneKeeper = "There is only one keeper (the lock server), to keep the protocol simple enough for a lesson. No tickets are issued while its site is " +
	"down. For a replicated lock, use the kind `workers`."

// model hands out each ticket once. Its state is whether a ticket is taken.
var model = check.Model{
	Part:      func(op *history.Op) uint64 { return uint64(op.Result) },
	Begin:     false,
	Violation: "two clients got the same ticket",
	Step:      func(taken any, op *history.Op) (any, bool) { return true, taken == false || op.Result == ask.Nil },
}

func duplicates(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, taken := experiments.Quantity{Unit: experiments.Count}, make(map[ask.Value]bool)
	for _, op := range o.Asked(args["system"]) {
		if op.Outcome == ask.OK && taken[op.Result] {
			q.Num++
		}
		taken[op.Result] = true
	}
	return q
}

type options struct {
	experiments.Placement
	protocol.Member
}

func (o *options) Params() []param.Param {
	return []param.Param{
		{Name: "keeper", Label: "lock server", Value: param.Place(&o.Replicas), Default: "1", Doc: "the lock server, which is always 1 machine"},
		{Name: "clerks", Value: param.Places(&o.Coordinators), Default: "2", Doc: "machines that serve clients, by site"},
		{Name: "lease", Label: "lease length", Value: param.Duration(&o.Lease, time.Millisecond, param.Day), Default: "200ms", Doc: "how long a clerk may hold the lock"},
		{Name: "fencing", Value: param.Bool(&o.Fencing), Default: "false", Doc: "whether the keeper rejects a clerk whose lock has since " +
			"been granted to another clerk; `true` fixes the bug"},
	}
}

// Check refuses a second keeper.
func (o *options) Check(*experiments.Scenario) (string, error) {
	if o.Machines() != 1 {
		return "keeper", errors.New("there must be exactly 1 keeper")
	}
	return "", nil
}

// Key tells that an operation is just a request.
func (*options) Key() string { return "" }

// Outlook tells when the lease of a failed clerk is over.
func (o *options) Outlook(changed sim.Time) experiments.Outlook {
	return experiments.Outlook{Until: changed.Add(2 * o.Lease)}
}

// Build adds the keeper, then the clerks.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	spec := nodes.Spec{Boot: func() nodes.Protocol { return new(o.Member) }, Disk: new(disk.Options)}
	all := append(w.AddMachines(name, o.Replicas, spec), w.AddMachines(name, o.Coordinators, spec)...)
	w.Cluster.SetMembers(all)
	return watch(experiments.Servers{World: w, All: all, Asked: all[1:], Codec: ask.Plain{}})
}
