package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/sim"
)

// Index is a trace with what is needed to follow a cause through it.
type Index struct {
	*Trace
	operations map[sim.Cause]int
	first      map[sim.Cause]int // message of a cause, from 1
	next       []int32           // for each message: the next of its cause, from 1
	faults     []string          // names
	keys       map[string]string // what keys name, by load
}

// Index returns an index of the trace as it is now.
func (t *Trace) Index() *Index {
	x := &Index{t, make(map[sim.Cause]int, len(t.Operations)), make(map[sim.Cause]int, len(t.Operations)), make([]int32, len(t.Messages)), faultNames(t.Faults), make(map[string]string)}
	for _, l := range t.Loads {
		x.keys[l.Name] = l.Key
	}
	for i := range t.Operations {
		x.operations[t.Operations[i].Cause] = i
	}
	for i := len(t.Messages) - 1; i >= 0; i-- {
		c := t.Messages[i].Cause
		x.next[i], x.first[c] = int32(x.first[c]), i+1
	}
	return x
}

// Operation returns the client's operation of a cause, or nil.
func (x *Index) Operation(c sim.Cause) *Operation {
	if i, known := x.operations[c]; known {
		return &x.Operations[i]
	}
	return nil
}

// Following returns the messages that descend from a cause, by Sent.
func (x *Index) Following(c sim.Cause) []*Message {
	messages := []*Message{}
	for i := x.first[c]; i > 0; i = int(x.next[i-1]) {
		messages = append(messages, &x.Messages[i-1])
	}
	return messages
}

// NodeName returns the name of a machine.
func (t *Trace) NodeName(i int64) string {
	if i == None {
		return "nobody"
	}
	return t.Nodes[i].Name
}

// CauseName prints what a cause is: a client's operation, if it is one's.
func (x *Index) CauseName(c sim.Cause) string {
	if c == 0 {
		return "the run"
	}
	if op := x.Operation(c); op != nil {
		return fmt.Sprintf("%s operation %d", possessive(op.Group), op.ID)
	}
	i, found := slices.BinarySearchFunc(x.Sources, c.Source(), func(s Source, n uint32) int { return cmp.Compare(s.Number, n) })
	if !found {
		return fmt.Sprintf("source %d #%d", c.Source(), c.Count())
	}
	return fmt.Sprintf("%s #%d", x.Sources[i].Name, c.Count())
}

// FaultName prints which fault it is: of several episodes, which one.
func (x *Index) FaultName(i int64) string { return x.faults[i] }

// quotedFault is FaultName for use in a sentence: fault "flap" (2 of 10).
func (x *Index) quotedFault(i int64) string {
	name := x.Faults[i].Name
	return fmt.Sprintf("fault %q%s", name, strings.TrimPrefix(x.FaultName(i), name))
}

func faultNames(faults []Fault) []string {
	of, episode := make(map[string]int), make(map[string]int)
	for i := range faults {
		of[faults[i].Name]++
	}
	names := make([]string, len(faults))
	for i := range faults {
		name := faults[i].Name
		names[i] = name
		if episode[name]++; of[name] > 1 {
			names[i] = fmt.Sprintf("%s (%d of %d)", name, episode[name], of[name])
		}
	}
	return names
}
