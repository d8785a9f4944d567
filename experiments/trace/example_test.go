package trace_test

import (
	"bytes"
	"fmt"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/experiments/trace"
	"nines/plots"
	"nines/sim"
)

// recorded is one write and one read, of which a cut lets only the first be
// answered.
func recorded() (*trace.Trace, *experiments.Observation) {
	const text = `
sites:   {A: 1, B: 2}
links:   {default: 5ms}
systems: {store: {kind: register, quorum-timeout: 100ms}}
load:
  probe: {calls: store, script: [{at: 1s, site: B, write: 7}, {at: 2s, site: A, read: 7}]}
faults:  {cut: {partition: [A, B], at: 1500ms, for: 1s}}
measure: {to: 3s, report: [cap-available(cut)]}
`
	file, err := decode.File("example", []byte(text), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	t, seen, err := trace.Record(file.Variants[0], trace.Options{Options: sim.Options{Seed: 1}})
	if err != nil {
		panic(err)
	}
	return t, seen
}

// A run is told in sentences.
func ExampleRecord() {
	t, seen := recorded()
	for _, sentence := range t.Story(trace.Violations(seen)...) {
		fmt.Println(sentence)
	}
	// Output:
	// 0.000 s: the run begins; at "A": A1, and clients of "probe"; at "B": B1 and B2, and clients of "probe"
	// 1.500 s: fault "cut" begins: A1 is partitioned from site "B" (B1 and B2)
	// 2.000 s: the read of key 7 by "probe" at A1 is refused at 2.110 s (no quorum: 1 report missing): query to B1 and B2 was dropped by fault "cut"
	// 2.110 s: here cap-available(cut) is violated: the machine was up, the partition was not healed, and there was no answer: no quorum: 1 report missing
	// 2.500 s: fault "cut" ends after 1 s; it dropped 2 network messages
	// 5.000 s: the run ends: of 2 requests, 1 was served within the deadline, 1 was refused
}

// The event log of one operation, messages that a machine sends itself
// included.
func ExampleTrace_Log() {
	t, _ := recorded()
	last := t.Operations[len(t.Operations)-1]
	lines, _ := t.Log(trace.Filter{Operation: uint64(last.ID), Kinds: []string{"read", "query"}})
	for _, line := range lines {
		fmt.Println(line)
	}
	// Output:
	// 2.000000 s  probe at A: read of key 7 at A1: refused (no quorum: 1 report missing) 2.110000 s  ← probe's operation 2
	// 2.000000 s  probe at A → A1: read (key 7): arrives 2.005000 s  ← probe's operation 2
	// 2.005000 s  A1 → A1: query (operation 4616790604640531877, key 7): arrives 2.005000 s  ← probe's operation 2
	// 2.005000 s  A1 → B1: query (operation 4616790604640531877, key 7): cut by cut  ← probe's operation 2
	// 2.005000 s  A1 → B2: query (operation 4616790604640531877, key 7): cut by cut  ← probe's operation 2
}

// A trace becomes a file of JSON lines, from which checkers take what clients
// saw.
func ExampleHistories() {
	t, _ := recorded()
	var file bytes.Buffer
	if err := t.Encode(&file); err != nil {
		fmt.Println(err)
	}
	seen, err := trace.Histories(&file)
	fmt.Println(seen[0].System, err)
	fmt.Print(seen[0].History)
	// Output:
	// store <nil>
	// 1  probe/0  1s..1.030121024s  write k7 1  -> ok node=2 cause=65434103:0
	// 2  probe/1  2s..2.11s         read k7     -> fail node=0 cause=65434103:1 "no quorum: 1 report missing"
}

// Whom does a request that failed have to thank?
func ExampleIndex_Blame() {
	t, _ := recorded()
	index := t.Index()
	fault, lost := index.Blame(&t.Operations[1])
	fmt.Println(index.FaultName(fault), "took", len(lost), "of", len(index.Following(t.Operations[1].Cause)), "messages")
	// Output:
	// cut took 2 of 6 messages
}

// The second operation and all that it set off, as a figure.
func ExampleSpaceTime() {
	t, _ := recorded()
	read := t.Operations[1].Cause
	figure := trace.SpaceTime(trace.Part{Trace: t, Slice: trace.Slice{
		From: sim.Time(1990e6), To: sim.Time(2050e6), Operations: []sim.Cause{read}, Only: true,
	}})
	for _, lane := range figure.Lanes {
		fmt.Println(lane.Site, lane.Name)
	}
	var drawn bytes.Buffer
	fmt.Println(plots.WriteSVG(&drawn, figure))
	// Output:
	// A probe at A
	// A A1
	// B B1
	// B B2
	// <nil>
}
