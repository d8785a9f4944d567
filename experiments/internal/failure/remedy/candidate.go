package remedy

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/year"
)

// candidate is the current design with some options.
type candidate struct {
	design
	cause   *cause
	options []option
	saves   year.Estimate // by its screening
}

func (c *candidate) keys() (keys []optionKey) {
	for _, o := range c.options {
		keys = append(keys, o.key)
	}
	return keys
}

// combine applies the options against a cause that are wanted, each once. One may make another fit,
// as a second machine does a health check. It returns nil if that changes nothing.
func (s *search) combine(c *cause, wanted func(optionKey) bool) *candidate {
	made := &candidate{design: s.design, cause: c}
	s.extend(made, c, wanted)
	if made.options == nil {
		return nil
	}
	// A new replica must not lose what the scenario says is never lost.
	for _, o := range made.options {
		if s.design.mustKeepData(o.System) {
			s.extend(made, &cause{origin: origin{symptom: ofLoss, system: o.System}}, anyOption)
		}
	}
	return made
}

func anyOption(optionKey) bool { return true }

func among(keys ...optionKey) func(optionKey) bool {
	return func(key optionKey) bool { return slices.Contains(keys, key) }
}

func (s *search) extend(made *candidate, c *cause, wanted func(optionKey) bool) {
	for seen := made.keys(); ; {
		options := s.options(made.design, c)
		i := slices.IndexFunc(options, func(o option) bool { return wanted(o.key) && !slices.Contains(seen, o.key) })
		if i < 0 {
			return
		}
		seen = append(seen, options[i].key)
		changed, err := options[i].apply()
		if err == nil {
			changed, err = made.withRatesFor(changed)
		}
		if err == nil && made.editsTo(changed) != nil {
			made.design, made.options = changed, append(made.options, options[i])
		}
	}
}

func (d design) mustKeepData(system string) bool {
	return system != "" && slices.ContainsFunc(d.Expectations, func(x experiments.Expectation) bool {
		return contract.IsNever(x) && d.storeOf(x) == system
	})
}

// storeOf returns the system that a rule is about, or the store behind the load that it is about.
func (d design) storeOf(x experiments.Expectation) string {
	for _, arg := range x.Expression.Measure.Args {
		if name := x.Expression.Args[arg.Name]; d.System(name) != nil {
			return name
		} else if i := slices.IndexFunc(d.Loads, func(l experiments.Load) bool { return l.Name == name }); i >= 0 {
			return d.Store(d.Loads[i].Calls)
		}
	}
	return ""
}
