package year

import (
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// The last round of a stage of a sweep may have work left when the limit of the stage is reached.
func TestARoundEndsAtItsLimit(t *testing.T) {
	file := scenariotest.Decode(t, systems.Builtin(), `
systems: {web: {kind: service}}
load: {users: {calls: web, open: 5/s}}
faults: {wear: {crash: web, mtbf: 30d, mttr: 1h}}
measure: {to: 1m}
`)
	s, err := New(file.Variants[0], Options{Seed: 1, Workers: 1, Work: WorkMin})
	if err != nil {
		t.Fatal(err)
	}
	s.row(sort{first: s.risks[0]}).episodes[0].add(doubt{more: 3600, why: unsteadyWhy})
	if s.doubtful(never) == nil {
		t.Fatal("no episode is worth deepening")
	}
	asked := 0
	s.Interrupted = func() bool { asked++; return asked > 1000 }
	if err := s.round(WorkMin/10, s.Work()); err != nil {
		t.Errorf("the round does not end: %v", err)
	}
}
