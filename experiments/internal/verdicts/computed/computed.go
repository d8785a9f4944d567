package computed

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
)

// Options are those of a system whose measures can be computed without a run. The trait Computed tells
// whether the scenario has selected that.
type Options interface {
	Method() Method
	// Model translates the scenario, whether or not it has selected the computation.
	Model(s *experiments.Scenario, system string) (Model, *Refusal)
}

// Method describes the computation of a kind.
type Method struct {
	Key, Value string        // the setting of the system that selects it
	Measures   []string      // the names of those that it gives, the most important first
	Beside     string        // the one of these that every answer shows, because the others mislead without it
	Window     time.Duration // the least measured time that it needs to answer a question about years
}

// Setting returns what selects the method, as a scenario writes it.
func (m Method) Setting() string { return m.Key + ": " + m.Value }

// Model computes the measures of one system. Its result depends only on the seed and the confidence.
// It returns sim.ErrInterrupted if interrupted, which may be nil, says so.
type Model func(seed uint64, confidence float64, interrupted func() bool) (Result, error)

// Result is what a Model has found.
type Result struct {
	Values  map[string]Value // by the name of the measure
	Caveats caveat.List
}

// Value is the estimate of a measure, in its base unit.
type Value struct {
	Value, Low, High float64
	Method           string // how it was found, in a few words
	Samples          int64
	Exact            bool
	Withheld         string // a sentence that says why there is no estimate; the numbers then mean nothing
}

// Refusal names a fault, or else a key of the system, that a computation cannot honour.
type Refusal struct {
	Key, Fault string
	Err        error
}

// System is a system that a scenario has computed.
type System struct {
	Name string
	Options
}

// Systems returns those that a scenario has computed.
func Systems(s *experiments.Scenario) (all []System) {
	for _, p := range s.Systems {
		o, ok := p.Options.(Options)
		if ok && traits.Of(p.Options).Computed {
			all = append(all, System{p.Name, o})
		}
	}
	return all
}

// All tells whether all points are computed, so that nothing is simulated.
func All(points []experiments.Point) bool {
	return !slices.ContainsFunc(points, func(p experiments.Point) bool { return !p.Scenario.Computed() })
}

// Setting returns what has made a scenario a computed one, or "" if it is none.
func Setting(s *experiments.Scenario) string {
	all := Systems(s)
	if all == nil {
		return ""
	}
	return all[0].Method().Setting()
}

// Gives tells whether a measure is one of a computed system.
func Gives(s *experiments.Scenario, e experiments.Expression) bool {
	return slices.ContainsFunc(Systems(s), func(c System) bool {
		// A program may have a measure of its own with the same name.
		isOfKind := slices.Contains(s.System(c.Name).Kind.Measures, e.Measure)
		return isOfKind && e.Args["system"] == c.Name && slices.Contains(c.Method().Measures, e.Measure.Name)
	})
}

// LeavesOut tells whether a measure has no value because the scenario is computed.
func LeavesOut(s *experiments.Scenario, e experiments.Expression) bool {
	return s.Computed() && !Gives(s, e)
}

// Beside returns the texts of the measures that every answer about a scenario shows.
func Beside(s *experiments.Scenario) (texts []string) {
	for _, c := range Systems(s) {
		texts = append(texts, c.Method().Beside+"("+c.Name+")")
	}
	return texts
}

// Settings returns the key=value pairs that turn a scenario into a computed one about years. It returns
// nil if no system offers that for this scenario.
func Settings(s *experiments.Scenario) []string {
	for _, p := range s.Systems {
		o, ok := p.Options.(Options)
		if !ok || traits.Of(p.Options).Computed {
			continue
		}
		_, refusal := o.Model(s, p.Name)
		if refusal != nil {
			continue
		}
		m := o.Method()
		settings := []string{"systems." + p.Name + "." + m.Key + "=" + m.Value}
		if s.Window.Length() < m.Window {
			settings = append(settings, "measure.to="+sim.FormatDuration(m.Window))
		}
		return settings
	}
	return nil
}
