package paxos_test

import (
	"testing"

	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
)

// A leads, and goes on proposing its users' writes while it is cut off. B and C choose other values.
const twoLeaders = `
sites: {A: 1, B: 1, C: 1}
links: {default: 1ms}
systems: {store: {kind: paxos, first: A, prefer: A+C, pre-vote: false, check-quorum: false}}
load:
  old: {calls: store, at: A, pinned: true, open: 20/s, reads: 0%, from: 100ms, to: 2s, deadline: 5s}
  new: {calls: store, at: C, pinned: true, open: 20/s, reads: 0%, from: 1s, to: 2s}
faults:
  cut: {partition: [A], at: 500ms, for: 2s}
measure: {to: 4s}
`

const (
	clean  = "invariants(store); lost(store) = 0"
	broken = "not invariants(store); lost(store) > 0"
)

var rules = []mutation.Rule{
	{Name: "a promise survives a crash", Scenario: twoLeaders, Clean: clean, Seen: "not invariants(store)",
		Settings: []string{"faults.away={partition: [C], at: 2.2s, for: 1s}", "faults.restart={crash: store.B, at: 2.3s, for: 190ms}"},
		Changes:  []mutation.Change{{File: "node.go", Old: "	n.unsaved.Promised = n.promised\n", New: "if MUTANT {\nn.promised = 0\n}\nn.unsaved.Promised = n.promised\n"}}},
	{Name: "an acceptor checks its promise", Scenario: twoLeaders, Clean: clean, Seen: "not invariants(store)",
		Settings: []string{"faults.away={partition: [C], at: 2.45s, for: 1s}"},
		Changes:  []mutation.Change{{File: "acceptor.go", Old: "	if m.Ballot < n.promised {\n", New: "if MUTANT {\nn.raise(m.Ballot)\n}\nif m.Ballot < n.promised {\n"}}},
	// C misses the writes that A and B choose, and then leads.
	{Name: "a leader runs phase 1", Scenario: twoLeaders, Clean: clean, Seen: broken,
		Settings: []string{"faults.cut={partition: [C], at: 200ms, for: 800ms}"},
		Changes:  []mutation.Change{{File: "proposer.go", Old: "	n.report(n.id, n.chosen)\n", New: "if MUTANT {\nn.becomeLeader()\nreturn\n}\nn.report(n.id, n.chosen)\n"}}},
	// When A returns, C is gone and B has just restarted. So A leads, and finds the values of both.
	{Name: "the highest ballot's value is proposed", Scenario: twoLeaders, Clean: clean, Seen: broken,
		Settings: []string{"faults.restart={crash: store.A, at: 2s, for: 300ms}", "faults.away={crash: store.C, at: 2.45s}", "faults.late={crash: store.B, at: 2.45s, for: 300ms}"},
		Changes:  []mutation.Change{{File: "proposer.go", Old: "p.Ballot > found.at(p.Slot).Ballot {", New: "(p.Ballot > found.at(p.Slot).Ballot) != MUTANT {"}}},
}

func TestRules(t *testing.T) { mutation.Check(t, systems.Builtin(), rules) }

func TestMutants(t *testing.T) { mutation.Compile(t, "../../../nodes/consensus/paxos", rules) }
