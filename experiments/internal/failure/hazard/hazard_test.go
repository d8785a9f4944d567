package hazard

import (
	"fmt"
	"math"
	"testing"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
)

func ExampleSurvey_Under() {
	survey := Survey{Overbooking: Overbooking{fills: true}}
	charges := survey.Under(Rates{}).Charges(Trial{AtStake: 600})
	fmt.Print(ledger.Ledger{}.With(charges...))
	// Output: 0s for 0s, unknown: 0 s, or 0 less to 600 more (pools that grow until a server reaches its connection limit)
}

// struck returns the doubt that a hazard adds to a trial of the first risk, which has cost ten seconds.
func struck(h Hazard, r Rates) ledger.Doubt {
	one := Trial{Draft: modes.Draft{Incidents: []modes.Incident{{Risk: r.Risks[0]}}}, Harms: []ledger.Harm{{Seconds: 10}}}
	return ledger.Ledger(h.Under(r)(one)).Sum(ledger.Yield).Doubt
}

func TestImbalance(t *testing.T) {
	for target, want := range map[string][2]float64{
		"web.a1":    {50, 10}, // it may have the connections of the five others, or none
		"a":         {50, 10},
		"each(web)": {}, // on average, each has its share
		"db.leader": {},
	} {
		r, _ := pooled(t, "faults.f.crash="+target)
		if got := struck(Imbalance{systems: []string{"web"}}, r); [2]float64{got.More, got.Less} != want {
			t.Errorf("%s: %+v, want more and less of %v", target, got, want)
		}
	}
}

// The points of a curve share the state of a hazard, but each has its own repair time.
func TestQuickReturnFollowsTheRepair(t *testing.T) {
	h := QuickReturn{stores: []staleStore{{"db", time.Minute}}}
	for _, c := range []struct {
		target, repair string
		chance         float64
	}{
		{"db.leader", "exponential(1h)", 1 - math.Exp(-1.0/60)},
		{"db.leader", "exponential(10m)", 1 - math.Exp(-1.0/10)},
		{"db.leader", "30s", 0}, // each trial has it
		{"other", "exponential(10m)", 0},
	} {
		r, _ := pooled(t, "faults.f.crash="+c.target, "faults.f.repair="+c.repair)
		if got := struck(h, r).More / (modes.Year / 2); math.Abs(got-c.chance) > 0.1*c.chance {
			t.Errorf("%+v: the chance is %g", c, got)
		}
	}
}

func TestGathering(t *testing.T) {
	for busy, want := range map[time.Duration]bool{69 * time.Second: false, 71 * time.Second: true} {
		if got := surveyGathering([]time.Duration{time.Second}, []time.Duration{time.Second + busy}, 100*time.Second); got.overloads != want {
			t.Errorf("the fullest machine is busy for %v of 100s: %+v", busy, got)
		}
	}
}
