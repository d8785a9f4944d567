package experiments

import (
	"fmt"

	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/nodes"
	"nines/sim/dist"
)

// FaultKind is a sort of fault that a scenario may inject.
type FaultKind struct {
	Name    string // the key that says it: partition, crash, pause
	Doc     string
	Example string // the value of an entry under faults
	Target  string // what the value of its key is, in words
	// New returns the parameters of one fault, with zero values. They are a Strikes,
	// a Breaks, or both.
	New func() param.Grouped

	Labels FaultLabels
	// Traits tell the analyses and the traces what a built-in fault does. Their fields may change in
	// any release. A program leaves them zero, or copies them whole from a fault that its own resembles.
	Traits faultkind.Traits

	// What it is aimed at: machines, unless Groups or Path is set. Those that are a
	// Breaks can be aimed at components of systems, too.
	Groups bool // a list of groups of machines, and of the clients at their sites
	Path   bool // a path between sites

	// Of Groups: how many there must be; Most 0 is any number. With Rest one
	// will do, for the second is everybody else.
	Least, Most int64
	Rest        bool

	// Machinewide tells that it hits all processes on a machine, as faults of Groups do.
	Machinewide bool

	Passable   bool // of Groups: all of them still reach each other, if badly
	OneMessage bool // of Groups: it holds back a single message, and leaves all others alone

	Cuts  bool // of Groups: none of them can talk to another
	Whole bool // it hits all of a system or nothing, so no selector may choose among its machines
	Moves bool // it only makes an Elastic system place the processes that it hits anew

	Downs   bool // a machine that it hits counts as failed: it owes nobody an answer
	Gradual bool // its harm grows for as long as it lasts, at first unseen
	Instant bool // it strikes and is over: what it did cannot be undone by an end
}

// FaultLabels are the words from which the axes of a study of a fault get their labels. In the
// Label of one of the fault's parameters, %s stands for the Occurrence.
type FaultLabels struct {
	Occurrence string // as in "partition length" and "time between partitions"; default: "fault"
	Target     string // of the key that names the kind: "crashed machines"; default: "%s target"
	Failure    bool   // something breaks and is repaired, so it has an "MTTF" and a "repair time"
}

// Strikes is what a fault does to machines.
type Strikes interface {
	// Strike lets it happen to the resolved targets: one group of machines, which
	// is not empty, or the Groups, which are disjoint and any of which may be.
	Strike(w *World, f *Fault, targets [][]nodes.ID) Strike
}

// Breaks is what a fault does to components of systems, such as disks.
type Breaks interface {
	// Break lets it happen to components, of which there is one at least.
	Break(w *World, components []Component) Strike
}

// Repaired is a fault that says more of repairs than how long they take.
type Repaired interface {
	Repair() *Repair
}

// Strike is a fault that has begun.
type Strike struct {
	End    func()        // undoes it; nil: there is nothing to undo
	Effect func() string // what it has done so far, such as "stopped 812 messages"; nil: nothing to tell
	Missed bool          // it found nobody to hit

	// Waiting tells whether it still waits for something to hit. If it does when the run is over,
	// it has missed. nil: it never waits.
	Waiting func() bool
}

// Repair is how components are repaired.
type Repair struct {
	Time     dist.Distribution
	Serial   bool              // one at a time, first failed first; otherwise each at once, on its own
	Delivery dist.Distribution // how long a spare is under way that is ordered when one fails; nil: there always is one

	Repairers int64 // of each array; 0: as Serial says
}

// Params returns the parameters of a repair.
func (r *Repair) Params() []param.Param {
	return []param.Param{
		{Name: "time", Label: "repair time", Value: param.Times(&r.Time), Doc: "time from the start of a repair until the replacement works, drawn for each repair; default: an array rebuilds on its spares and on delivered disks, at its own speed"},
		{Name: "discipline", Label: "repair discipline", Value: param.Choice(&r.Serial, "parallel serial", false, true), Default: "parallel",
			Doc: "`parallel`: every repair starts at once; `serial`: each array repairs one disk at a time, in the order of failure. For an array that " +
				"tolerates m failed disks, serial repair makes data loss about m! times as likely if repair times are exponential. With a fixed repair time, it makes little difference"},
		{Name: "repairers", Label: "repairers", Value: param.Int(&r.Repairers, 1, 255), Doc: "how many disks of an array or a DataNode are repaired at a time; 1 is the same as `discipline: serial`; default: all"},
		{Name: "delivery", Label: "spare delivery time", Value: param.Times(&r.Delivery),
			Doc: "how long a new spare takes to arrive after a failure; default: no wait if `time` is set; otherwise no disk is delivered"},
	}
}

// AtOnce returns how many components of an array are repaired at a time; 0 if all are.
func (r *Repair) AtOnce() int64 {
	if r.Serial {
		return 1
	}
	return r.Repairers
}

// String says how components are repaired: it is worth orders of magnitude, and
// so is said in every report.
func (r *Repair) String() string {
	switch {
	case r.Time == nil && r.Delivery != nil:
		return "serial rebuild"
	case r.Time == nil:
		return "no repair"
	case r.Serial:
		return "serial repair"
	case r.Repairers > 1:
		return fmt.Sprintf("%d repairs at a time", r.Repairers)
	}
	return "parallel repair"
}
