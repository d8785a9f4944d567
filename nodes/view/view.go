package view

import (
	"strconv"
	"strings"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/breaker"
)

// Shower is a protocol or a system that can fill a view.
type Shower interface {
	// Show sets what it knows of v.Node and v.Key, and leaves the rest. It is called between
	// events and often. It must change nothing else: no draw, no timer, no counter.
	Show(v *View)
}

// View is one machine at one instant.
type View struct {
	Node  *nodes.Node // that is looked at
	Key   uint64      // whose value is wanted
	First nodes.ID    // of the machines of its system; set only for the options of a kind

	Role  string // in a word, as the machine believes: leader, backup, DataNode
	Leads bool   // it believes that it leads
	Copy  bool   // the key is kept here, or should be
	Value string // under the key; "" if there is none
	Note  string // about 14 characters: "term 3"
	Parts []Part
	Hints []Hint // of the key

	// Version orders the copies of the key within one system, by its first element that differs.
	// A copy is stale if another one has a later version and another value. Where all versions
	// are equal, copies can only differ.
	Version [3]int64
}

// Part is a component of a machine, such as a disk of an array.
type Part struct {
	Name  string // disk3
	State string // ok, dead, rebuilding or spare
}

// Hint is a write that a machine keeps for a replica which it could not reach.
type Hint struct {
	For   nodes.ID
	Value string // as in View; "" is a delete
}

// Ask lets a part of a protocol fill the view, if it is a Shower.
func (v *View) Ask(part any) {
	if s, ok := part.(Shower); ok {
		s.Show(v)
	}
}

// listMax is how many values of a list are shown, the last ones.
const listMax = 3

// Hold sets Value as a history prints what a read returned: the list if there is one, or
// else the value. Of a long list it shows the end.
func (v *View) Hold(value ask.Value, list ...ask.Value) {
	var words []string
	if len(list) > listMax {
		words, list = []string{"…"}, list[len(list)-listMax:]
	}
	for _, one := range list {
		words = append(words, one.String())
	}
	switch {
	case words != nil:
		v.Value = "[" + strings.Join(words, ",") + "]"
	case value != ask.Nil:
		v.Value = value.String()
	default:
		v.Value = ""
	}
}

// HoldFile is Hold for a machine that has a part of a file. A file that was there at the start has no
// value, and is shown as a check mark.
func (v *View) HoldFile(value ask.Value) {
	if v.Hold(value); value == ask.Nil {
		v.Value = "✓"
	}
}

// Number sets Note to a pattern with a number in the place of {}: "term {}".
func (v *View) Number(pattern string, n int64) {
	v.Note = strings.Replace(pattern, "{}", strconv.FormatInt(n, 10), 1)
}

// Count is Number with the pattern that agrees with n. It leaves Note alone if n is 0.
func (v *View) Count(n int64, one, many string) {
	if n == 1 {
		v.Number(one, n)
	} else if n > 1 {
		v.Number(many, n)
	}
}

// Breakers sets Note if the circuit breaker of a caller is not closed. A caller may be nil.
func (v *View) Breakers(callers ...*ask.Caller) {
	for _, c := range callers {
		switch c.BreakerState() {
		case breaker.Open:
			v.Note = "breaker open"
			return
		case breaker.HalfOpen:
			v.Note = "half-open"
		}
	}
}

// Disk adds a disk to Parts, with the number that selects it.
func (v *View) Disk(number int64, state string) {
	v.Parts = append(v.Parts, Part{"disk" + strconv.FormatInt(number, 10), state})
}

// Spare adds a disk that waits for a place, and so has no number.
func (v *View) Spare() { v.Parts = append(v.Parts, Part{"spare", "spare"}) }
