package monitor

import (
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/faults"
	"nines/experiments/param"
	"nines/sim/dist"
	"nines/sim/words"
)

// operatorOptions are the parameters of an operator.
type operatorOptions struct {
	ends          []string
	response, fix dist.Distribution
	mistakes      float64
	undo          dist.Distribution
	approval      *approval
}

type approval struct {
	time    dist.Distribution
	catches float64
}

func (p *operatorOptions) Params() []param.Param {
	ends := param.Names(&p.ends)
	ends.Choices = []string{"kill", "pause"}
	return []param.Param{
		{Name: "ends", Value: ends, Needed: true,
			Doc: "the faults that the operator can end, by their names or their kinds; a person can restart a process or roll back a change, but cannot bring back the power of a site"},
		{Name: "response", Value: param.Times(&p.response), Default: "5m", Doc: "time from the page until the operator is at work"},
		{Name: "fix", Value: param.Times(&p.fix), Default: "10m", Doc: "time to find a fault and to end it; of several faults the latest comes first"},
		{Name: "mistakes", Value: param.Share(&p.mistakes), Default: "0%", Doc: "how likely the first try at a fault stops a healthy machine instead, if possible one of the same system"},
		{Name: "undo", Value: param.Times(&p.undo), Default: "5m", Idle: param.Unless(func() bool { return p.mistakes > 0 }, "the operator makes no mistakes"),
			Doc: "how long the wrong machine stays down; then the fix begins again"},
		{Name: "approval", Value: param.MaybeGroup(&p.approval, "time"), Doc: "a second person checks each fix before it is made; default: nobody does"},
	}
}

func (a *approval) Params() []param.Param {
	return []param.Param{
		{Name: "time", Value: param.Times(&a.time), Default: "5m", Doc: "what the approval adds to each fix"},
		{Name: "catches", Value: param.Share(&a.catches), Default: "90%", Doc: "the share of the mistakes that the second person prevents"},
	}
}

// chance returns how likely a mistake is made in spite of the approval.
func (p *operatorOptions) chance() float64 {
	if p.approval != nil {
		return float64(p.mistakes * (1 - p.approval.catches))
	}
	return p.mistakes
}

// can tells whether the operator can end a fault that strikes under a name.
func (p *operatorOptions) can(name string, f *experiments.Fault) bool {
	lasts := f != nil && !f.Kind.Instant
	return lasts && (slices.Contains(p.ends, name) || slices.Contains(p.ends, f.Kind.Name))
}

func (p *operatorOptions) check(s *experiments.Scenario) error {
	if len(p.ends) == 0 {
		return errors.New("the operator can end nothing: name a fault, or a kind of fault such as kill")
	}
	for _, f := range s.Faults {
		switch {
		case !slices.Contains(p.ends, f.Name) && !slices.Contains(p.ends, f.Kind.Name):
		case f.Kind.Instant:
			return fmt.Errorf("nobody can end %s: it strikes and is over, and its damage stays", f.Name)
		case f.Target.Components && f.Target.Each:
			return fmt.Errorf("an operator cannot end %s: parts that wear out are replaced as its key repair says", f.Name)
		}
	}
	return nil
}

// advice warns of a name that means nothing. That is no error, because variants and commands
// take faults away.
func (p *operatorOptions) advice(s *experiments.Scenario) string {
	var known []string
	for _, f := range s.Faults {
		known = append(known, f.Name, f.Kind.Name)
	}
	for _, kind := range faults.All() {
		known = append(known, kind.Name)
	}
	for _, name := range p.ends {
		if slices.Contains(known, name) {
			continue
		}
		text := fmt.Sprintf("the operator ends %s, but there is no such fault or kind of fault.", name)
		if near := words.Nearest(name, known); near != "" {
			text += " Did you mean " + near + "?"
		}
		return text
	}
	return ""
}
