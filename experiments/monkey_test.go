package experiments_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

const monkeyed = `
sites: {A: 2, B: 3}
systems: {store: {kind: register}}
load: {users: {calls: store, open: 20/s, keys: uniform(3)}}
faults: FAULTS
measure: {to: 20s}
`

func underFaults(t *testing.T, faults string, seed uint64, settings ...string) *experiments.Observation {
	t.Helper()
	o, err := scenariotest.Decode(t, systems.Builtin(), strings.Replace(monkeyed, "FAULTS", faults, 1), settings...).Variants[0].Run(sim.Options{Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func writtenOut(o *experiments.Observation) (faults string) {
	for _, p := range o.Episodes {
		faults += fmt.Sprintf("\n  %s: %v", p.As.Name, p.As)
	}
	return faults
}

// Clients see the same if the faults of a run are written out. The faults end when they should,
// and no more last at once than may.
func TestMonkeyWrittenOut(t *testing.T) {
	tier.Middle(t)
	for seed := range uint64(20) {
		o := underFaults(t, "{trouble: {monkey: all, at-once: 2, at: 1s, until: 15s, ambush: true}}", seed)
		for i, p := range o.Episodes {
			inForce := 1
			for _, earlier := range o.Episodes[:i] {
				if earlier.To > p.From {
					inForce++
				}
			}
			if p.From < 1e9 || p.To > 15e9 || p.To != p.As.At.Add(p.As.For) || inForce > 2 {
				t.Errorf("seed %d: %v ends at %v, and is one of %d at once", seed, p.As, p.To, inForce)
			}
		}
		again := underFaults(t, writtenOut(o), seed)
		if len(o.Episodes) == 0 || o.Loads[0].Ops.String() != again.Loads[0].Ops.String() || !slices.Equal(o.Messages, again.Messages) {
			t.Errorf("seed %d: another run with these faults written out:%s", seed, writtenOut(o))
		}
	}
}

func TestMonkeyKeepsToItsBounds(t *testing.T) {
	o := underFaults(t, "{trouble: {monkey: A, kinds: [pause], at: 0s, every: 2s, for: 1s, until: 15s}}", 1)
	for i, p := range o.Episodes {
		if p.As.Kind.Name != "pause" || strings.Contains(p.As.Target.Text, "B") || p.From != sim.Time(i+1)*2e9 || p.To != p.From+1e9 {
			t.Errorf("fault %d is %v", i, p.As)
		}
	}
	if len(o.Episodes) != 7 {
		t.Errorf("%d faults, want 7", len(o.Episodes))
	}
}

func TestTwoDesignsMeetTheSameMonkey(t *testing.T) {
	const monkey = "{trouble: {monkey: all}}"
	if abd, lww := writtenOut(underFaults(t, monkey, 1)), writtenOut(underFaults(t, monkey, 1, "systems.store.protocol=lww")); abd != lww {
		t.Errorf("one meets%s\nthe other%s", abd, lww)
	}
}

func TestAVictimThatIsNamedTwiceCountsOnce(t *testing.T) {
	if once, twice := writtenOut(underFaults(t, "{m: {monkey: store}}", 1)), writtenOut(underFaults(t, "{m: {monkey: store+A}}", 1)); once != twice {
		t.Errorf("named once:%s\ntwice:%s", once, twice)
	}
}

// recovers tells a system that serves again from one that does not, and judges nothing while a
// fault is in force.
func TestRecovers(t *testing.T) {
	for _, c := range []struct {
		fault, setting string
		want           experiments.Verdict
	}{
		{"dead-disk: store, for: 2s", "load.users.reads=50%", experiments.Holds},
		{"partition: [users, store], for: 2s", "load.users.reads=50%", experiments.Holds},
		{"partition: [users, store]", "load.users.reads=50%", experiments.Undecided},
		{"amnesia: store.A1, for: 2s", "systems.store={kind: primary, failover: false, reads: any}", experiments.Violated},
	} {
		o := underFaults(t, "{f: {at: 5s, "+c.fault+"}}", 1, c.setting, `measure.report=["recovers(users, 5s)", "yield(users, writes, during f)"]`)
		if q := o.Scenario.Measures[0].Evaluate(o); q.Verdict != c.want {
			t.Errorf("%s: %+v", c.fault, q)
		}
		if q := o.Scenario.Measures[1].Evaluate(o); q.Num != 0 || q.Den == 0 {
			t.Errorf("%s: %d of %d writes were served meanwhile", c.fault, q.Num, q.Den)
		}
	}
}

func TestAStrictRelationExcludesItsEnd(t *testing.T) {
	for relation, want := range map[string]bool{">": false, ">=": true, "<": false, "<=": true, "=": true} {
		if got := (experiments.Expectation{Relation: relation}).MetBy(experiments.Quantity{Unit: experiments.Share, Den: 9}); got != want {
			t.Errorf("0 %s 0 is %v", relation, got)
		}
	}
}

func TestOneRunIsJudgedByThePercentileOfItsRecoveries(t *testing.T) {
	q := experiments.Quantity{Unit: experiments.Recovery, Spells: []experiments.Spell{{Length: 9}, {Length: 1, Ended: true}, {Length: 2, Ended: true}}}
	for percentile, want := range map[string]float64{"p1": 1, "": 2, "p99": 9} {
		e := experiments.Expression{Args: experiments.Arguments{"percentile": percentile}}
		if !(experiments.Expectation{Expression: e, Relation: "=", Value: want}).MetBy(q) {
			t.Errorf("%q is not %v", percentile, want)
		}
	}
}
