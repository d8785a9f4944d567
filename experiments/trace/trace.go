package trace

import (
	"strings"

	"nines/experiments"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads/history"
)

// Trace is what happened in one run, as plain data. Machines, faults and tales
// are named by their index; None is the index of nobody. Where a type has JSON
// names, a file has it as they say.
type Trace struct {
	Run         Run
	Nodes       []Node       // by their network.ID
	Loads       []Load       // whose clients ask
	Sources     []Source     // what the causes come from, by number
	Faults      []Fault      // episodes, in the order in which they began
	Tales       []Tale       // what systems may tell of themselves
	Occurrences []Occurrence // what they told, in the order in which it began
	Operations  []Operation  // what clients asked, by (Invoke, ID)
	Messages    []Message    // by Sent, then in the order in which they set out
	Events      []Event      // all else, in the order in which it happened
	Requests    []Request    // a few operations hop by hop, if Options ask for them; a file has none
	Reigns      []Reign      // by From, if Options ask for them; a file has none
	Left        Left         // what is not in it
}

// None stands for no machine and for no fault.
const None = -1

// Run says which run it was.
type Run struct {
	Variant     string
	Seed        uint64
	Replication uint64
	End         sim.Time
	Digest      uint64
	Events      uint64 // that the engine handled
}

// Node is a machine.
type Node struct {
	Name   string `json:"node"` // A1; of a client machine the name of its load
	Site   string `json:"site"`
	Client bool   `json:"client,omitempty"` // clients sit at it
}

// Load is a group of clients.
type Load struct {
	Name  string `json:"load"`
	Calls string `json:"calls"`         // the system
	Key   string `json:"key,omitempty"` // what the key of an operation names: "key", "block"; empty: nothing
}

// Source is an origin of causes.
type Source struct {
	Number uint32 `json:"source"`
	Name   string `json:"name"`
}

// Fault is one occurrence of a fault.
type Fault struct {
	Name    string    `json:"fault"`   // in the scenario
	Kind    string    `json:"kind"`    // partition, crash …
	Text    string    `json:"text"`    // as the scenario has it
	Targets [][]int64 `json:"targets"` // whom it hit, in groups
	From    sim.Time  `json:"from,string"`
	To      sim.Time  `json:"to,string"`        // sim.Never if it lasted to the end of the run
	Effect  string    `json:"effect,omitempty"` // "stopped 812 messages"
	Held    int64     `json:"-"`                // the first of Messages that it held back, from 1; 0: none

	// What a story needs besides. A file has none of it.
	recorded   *experiments.FaultKind // nil unless a run was recorded
	selector   string                 // its target as the scenario has it
	params     map[string]string      // of its kind, with the defaults
	components []string               // that it hit; Targets has only their machines
	wears      bool                   // it stands for all failures of components with a lifetime
	takesTurns bool                   // it is a network fault that goes through machines or sites
	holdsOne   bool                   // it holds back a single message; all others pass between its groups
}

// Tale is a sort of thing that a system tells of itself.
type Tale struct {
	Event  string `json:"tale"` // promotion, loss
	System string `json:"system"`
	Doc    string `json:"doc"` // what it means
}

// Occurrence is one thing that a system told of itself. It is nobody's message,
// and descends from no cause in particular.
type Occurrence struct {
	Tale    int64    `json:"occurrence"`
	From    sim.Time `json:"from,string"`
	To      sim.Time `json:"to,string"`         // From of an instant; sim.Never if it lasted to the end of the run
	Amount  int64    `json:"amount,string"`     // how much of it, in the event's own unit
	Machine string   `json:"machine,omitempty"` // where it happened, if on one machine
}

// Operation is a client's request.
type Operation struct {
	history.Op
	Desk int64 // the client machine that it was sent from
}

// Message is one message and what became of it.
type Message struct {
	Kind     string
	Text     string // its content: "key 3, value 17"
	From, To int64
	Sent     sim.Time
	Ended    sim.Time // when it arrived or was lost; sim.Never if it was under way
	Fate     Fate
	Fault    int64 // that lost it or, if it arrived, delayed it
	Tries    int64 // attempts of a session beyond the first
	Copy     bool  // a link doubled it
	Cause    sim.Cause
}

func (m *Message) arrived() bool { return m.Fate == Delivered || m.Fate == Late }

// Fate is what became of a message.
type Fate uint8

const (
	UnderWay   Fate = iota // the run ended first
	Delivered              // it was handled
	Late                   // it was handled, but answered a call that had ended
	Lost                   // the link lost it
	Cut                    // a partition or a dead path
	Overflowed             // the link's queue was full
	Corrupted              // the checksum did not fit
	Missed                 // it reached a machine that was down, or another incarnation
	Refused                // it found the machine's queue full
	Discarded              // it was waiting at a machine that crashed
)

var fates = [...]string{
	"under way", "delivered", "late", "lost", "cut", "overflowed", "corrupted", "missed", "refused", "discarded",
}

// String returns the fate in a word or two.
func (f Fate) String() string { return fates[f] }

// Perished tells whether it never will be.
func (f Fate) Perished() bool { return f >= Lost }

// Event is something that is no message: a timer, an access to a disk, a crash,
// a line that a protocol logged.
type Event struct {
	At    sim.Time
	Kind  string
	Node  int64 // None if it is nobody's, or if nobody knows whose
	Cause sim.Cause
	Text  string
}

// Left counts what was seen but is not in the trace.
type Left struct {
	Operations  uint64 `json:"operations,string"`
	Messages    uint64 `json:"messages,string"`
	Events      uint64 `json:"events,string"`
	Occurrences uint64 `json:"occurrences,string"`
}

// String says what is missing; nothing if nothing is.
func (l Left) String() string {
	var parts []string
	for _, p := range []struct {
		n    uint64
		what string
	}{{l.Operations, "operation"}, {l.Messages, "message"}, {l.Events, "other event"}, {l.Occurrences, "occurrence"}} {
		if p.n > 0 {
			parts = append(parts, words.Count(words.Grouped(p.n), p.what))
		}
	}
	if parts == nil {
		return ""
	}
	return "… and " + strings.Join(parts, ", ") + " more were not kept"
}
