package systems_test

import (
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

const auditedStore = `
systems: {db: {kind: primary, replicas: 3}}
load: {users: {calls: db, open: 20/s, keys: uniform(3)}}
faults: {trouble: {monkey: db, kinds: [crash, partition, amnesia, lying-sync]}}
measure: {to: 5s}
`

func TestInvariantsHoldOnlyWhereTheyWereChecked(t *testing.T) {
	const asks = "expect=[invariants(db)]"
	registry := systems.Builtin()
	for _, row := range []struct {
		settings []string
		want     experiments.Verdict
	}{
		{[]string{asks}, experiments.Holds},
		{[]string{asks, "systems.db.kind=quorum"}, experiments.Holds},
		{[]string{asks, "systems.db.defect=volatile-votes"}, experiments.Violated},
		{[]string{asks, "systems.db.kind=quorum", "load=~"}, experiments.Undecided},
		{[]string{"systems.db.kind=quorum"}, experiments.Undecided},
		{nil, experiments.Undecided},
	} {
		o := scenariotest.Observe(t, registry, auditedStore, row.settings...)
		m := registry.Measure("invariants", o.Scenario.System("db").Kind)
		if q := m.Evaluate(o, experiments.Arguments{"system": "db"}); q.Verdict != row.want {
			t.Errorf("%v: got %v (%s), want %v", row.settings, q.Verdict, q.Reason, row.want)
		}
	}
}

func TestAUsersInvariantsWinAndAreNoPromise(t *testing.T) {
	for _, kind := range []string{"primary", "quorum"} {
		registry := systems.Builtin()
		s := scenariotest.Decode(t, registry, auditedStore, "systems.db.kind="+kind).Variants[0]
		promised := func() bool { return slices.Contains(contract.Promises(s, registry), "invariants(db)") }
		if !promised() {
			t.Errorf("%s does not promise its invariants", kind)
		}
		own := &experiments.Measure{Name: "invariants", Unit: experiments.Judgement, Args: []experiments.Arg{measures.System}}
		registry.Measures = append(registry.Measures, own)
		if promised() || registry.Measure("invariants", s.System("db").Kind) != own {
			t.Errorf("%s has taken the user's measure for its own", kind)
		}
	}
}
