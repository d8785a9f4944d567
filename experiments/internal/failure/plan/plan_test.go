package plan

import (
	"fmt"
	"math"
	"testing"
	"time"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes/modestest"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"

	"pgregory.net/rapid"
)

// crashes returns a table without trials.
func crashes(machines int64) *estimate.Table {
	t := &estimate.Table{Facts: trial.Facts{Sites: 1}, Rescue: 30 * time.Minute}
	t.Update(modestest.Crashes(machines))
	return t
}

// harmless stands in for a world in which no request fails.
func harmless(spec trial.Spec) trial.Trial {
	t := trial.Trial{Spec: spec}
	t.Events, t.Provocation.Outcome = 1000, trial.Recovers
	t.Course = trial.Course{Steady: spec.Length, Weight: 1, Sampled: 1e9, Settled: true, Linear: true}
	return t
}

// follow does what is planned until a goal of four nines is reached, and returns the steps.
func follow(table *estimate.Table, world func(trial.Spec) trial.Trial) (steps []Step) {
	p := Planner{Goal: Goal{Allowed: 53, Precision: 0.25, Width: 10}, Costs: trial.Costs{Trial: 1000, Allowance: 2000, Patience: 1e6, PerSecond: 10}}
	for range 100 {
		if p.Estimate = table.Estimate(estimate.Yield); p.Goal.Ready(p.Estimate) && p.Goal.Decided(p.Estimate) {
			return steps
		}
		for _, step := range p.Next(1).Steps {
			if steps = append(steps, step); step.Action == Sample {
				step.Keep(world(step.Draw(len(step.Row.Samples))))
			} else {
				step.Keep(world(step.Again()))
			}
		}
	}
	return nil
}

// Each machine is tried once, and both states are provoked.
func Example() {
	for _, step := range follow(crashes(3), harmless) {
		fmt.Println([]string{"sample", "repeat", "stress"}[step.Action], step.Row, step.Group)
	}
	// Output:
	// sample without any fault 0
	// sample wear 0
	// stress without any fault 0
	// stress wear 0
	// sample wear 1
	// sample wear 2
}

func TestAStateThatCanCollapseGetsTheRealLoadThroughout(t *testing.T) {
	table := crashes(1)
	steps := follow(table, func(spec trial.Spec) trial.Trial {
		one := harmless(spec)
		if spec.Incidents != nil {
			one.Provocation.Outcome = trial.Collapses
		}
		return one
	})
	if steps == nil || table.Rows[1].Any(func(s *estimate.Sample) bool { return s.Load != steady.Throughout }) {
		t.Errorf("after %d steps, the samples are %+v", len(steps), table.Rows[1].Samples)
	}
}

func TestFurtherSamplesGetThePatienceThatOneHasNeeded(t *testing.T) {
	const needed = 50_000
	table := crashes(1)
	follow(table, func(spec trial.Spec) trial.Trial {
		one := harmless(spec)
		if spec.Incidents != nil && spec.Patience < needed {
			one.Yield.Doubt = ledger.Doubt{More: spec.Length, Wants: needed}
		}
		return one
	})
	if got := table.Rows[1].Patience; got < needed || got > 2*needed {
		t.Errorf("the patience is %d, want about %d", got, needed)
	}
}

func TestARepetitionWithoutHarmKeepsTheStateSettled(t *testing.T) {
	for harm, want := range map[float64]bool{0: true, 30: false} {
		var first, whole trial.Trial
		first.Course, whole.Yield.Seconds = trial.Course{Steady: 200, Settled: true, Linear: true}, harm
		row := &estimate.Row{Samples: []estimate.Sample{{Trial: first}}}
		Step{Action: Repeat, Row: row}.Keep(whole)
		if got := row.Samples[0]; got.Settled != want || got.Linear != want || got.Steady != 0 {
			t.Errorf("with %v seconds of harm: %+v", harm, got.Course)
		}
	}
}

func TestAnErraticModeForgetsNoLoss(t *testing.T) {
	row := &estimate.Row{Mode: modestest.Crashes(1)[1]}
	for i := range 20 {
		var one trial.Trial
		if one.Erratic = i == 19; i == 10 {
			one.Lost = 1
		}
		Step{Action: Sample, Row: row}.Keep(one)
	}
	if n := len(row.Samples); n != estimate.Enough+1 || row.Samples[n-1].Lost != 1 {
		t.Errorf("%d samples are left: %+v", n, row.Samples[n-1].Response)
	}
}

func TestHalfANine(t *testing.T) {
	const floor = 3e-7 * estimate.Minutes
	spans := func(low, high float64) float64 { return math.Log10(max(high, floor) / max(low, floor)) }
	rapid.Check(t, func(t *rapid.T) {
		value := math.Pow(10, rapid.Float64Range(-4, 4).Draw(t, "magnitude"))
		below, above := value*rapid.Float64Range(0, 1).Draw(t, "below"), math.Pow(10, rapid.Float64Range(-4, 4).Draw(t, "above"))
		excess := ExcessInNines(value, below, above)
		if got := spans(value-below/excess, value+above/excess); math.Abs(got-0.5) > 1e-6 {
			t.Errorf("shrunk by its excess of %v, the interval spans %v nines", excess, got)
		}
	})
}
