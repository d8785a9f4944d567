package year_test

import (
	"fmt"
	"math"
	"testing"
	"time"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
)

func registers(replicas int, together string) string {
	return fmt.Sprintf(`
sites: {a: 1}
systems: {db: {kind: register, replicas: %d}}
load: {users: {calls: db, open: 5/s, users: 1}}
faults:
  wear: {crash: each(db), life: exponential(30d), repair: 2h, together: %s}`, replicas, together)
}

var threeNines = year.Options{Goal: 0.999, Seed: 1, Work: year.WorkMin, Soak: time.Minute}

func TestTheBreakEvenOutageUsesUpTheBudget(t *testing.T) {
	design := registers(3, "0%")
	premises := concluded(t, design, threeNines).Caveats.Premises()
	if len(premises) != 2 {
		t.Fatalf("the premises are %v", premises)
	}
	for i, target := range []string{"db", "a"} {
		outage := premises[i].BreakEven
		fault := fmt.Sprintf("\n  common: {crash: %s, every: exponential(%.0fm), for: %.0fs}", target, year.Minutes/outage.PerYear, outage.Seconds)
		r := concluded(t, design+fault, threeNines)
		if math.Abs(r.BadMinutes.Value/r.Budget-1) > 0.02 || r.Caveats.Premises() != nil {
			t.Errorf("%s: %v minutes of %v, with the premises %v", fault, r.BadMinutes, r.Budget, r.Caveats.Premises())
		}
	}
}

func TestPairsAreACommonFailureOnlyIfTheyStopTheSystem(t *testing.T) {
	for replicas, want := range map[int]int{3: 0, 5: 1} {
		r := concluded(t, registers(replicas, "2%"), threeNines)
		got := r.Caveats.Only(caveat.IndependentReplicas)
		if !r.Met || len(got) != want || want == 1 && got[0].ID != string(caveat.ExceptFew) {
			t.Errorf("%d replicas: met: %v, with the premises %v", replicas, r.Met, got)
		}
	}
}
