package computed

import (
	"fmt"
	"math"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/stats"
	"nines/sim"
)

// Outcome is what the computed systems of one scenario come to.
type Outcome struct {
	Digest  uint64 // of all values, so that two computations can be compared as two runs are
	Caveats caveat.List

	scenario *experiments.Scenario
	values   map[string]map[string]Value // by system, then measure
}

// Compute computes each system of a scenario once.
func Compute(s *experiments.Scenario, seed uint64, interrupted func() bool) (*Outcome, error) {
	o := &Outcome{scenario: s, values: make(map[string]map[string]Value)}
	var digest sim.Digest
	for _, c := range Systems(s) {
		model, refusal := c.Model(s, c.Name)
		if refusal != nil {
			return nil, fmt.Errorf("system %q: %w", c.Name, refusal.Err)
		}
		result, err := model(seed, stats.Confidence, interrupted)
		if err != nil {
			return nil, err
		}
		o.values[c.Name], o.Caveats = make(map[string]Value), o.Caveats.With(result.Caveats...)
		for _, name := range c.Method().Measures {
			v := result.Values[name].rounded()
			o.values[c.Name][name] = v
			for _, x := range []float64{v.Value, v.Low, v.High} {
				digest.Word(math.Float64bits(x))
			}
			digest.Word(sim.HashString(v.Withheld))
		}
	}
	o.Digest = digest.Sum()
	return o, nil
}

// rounded keeps the nine digits that a results folder has, which must give the same figures.
func (v Value) rounded() Value {
	if v.Withheld != "" {
		return Value{Withheld: v.Withheld}
	}
	v.Value, v.Low, v.High = stats.Round(v.Value), stats.Round(v.Low), stats.Round(v.High)
	return v
}

// Of returns the value of a measure of the scenario. It is withheld if the computation does not give it.
func (o *Outcome) Of(e experiments.Expression) Value {
	if !Gives(o.scenario, e) {
		return Value{Withheld: "With " + Setting(o.scenario) + ", no requests or messages are simulated."}
	}
	return o.values[e.Args["system"]][e.Measure.Name]
}
