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
		{Name: "ends", Label: "faults the operator fixes", Value: ends, Needed: true,
			Doc: "the faults that the operator can fix, by name or by kind. List only what a person could fix: for example a killed process or a bad release, but not a site's power outage"},
		{Name: "response", Label: "operator response time", Value: param.Times(&p.response), Default: "5m", Doc: "time from the page until the operator starts working on it"},
		{Name: "fix", Label: "time to fix", Value: param.Times(&p.fix), Default: "10m", Doc: "time to diagnose and fix a fault. If several faults are active, the operator fixes the most recent first"},
		{Name: "mistakes", Label: "operator error rate", Value: param.Share(&p.mistakes), Default: "0%", Doc: "probability that the operator's first attempt at a fix stops a healthy machine instead, in the same system if possible"},
		{Name: "undo", Label: "time to undo a mistake", Value: param.Times(&p.undo), Default: "5m", Idle: param.Unless(func() bool { return p.mistakes > 0 }, "the operator makes no mistakes"),
			Doc: "how long a machine that was stopped by mistake stays down. The operator then starts the fix again"},
		{Name: "approval", Label: "approval", Value: param.MaybeGroup(&p.approval, "time"), Doc: "a second person checks each fix before it is made; default: no approval"},
	}
}

func (a *approval) Params() []param.Param {
	return []param.Param{
		{Name: "time", Value: param.Times(&a.time), Default: "5m", Doc: "time that the approval adds to each fix"},
		{Name: "catches", Label: "share of mistakes caught", Value: param.Share(&a.catches), Default: "90%", Doc: "the share of the mistakes that the second person prevents"},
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
		return errors.New("the operator has no fault to fix: name a fault, or a kind of fault such as `kill`")
	}
	for _, f := range s.Faults {
		switch {
		case !slices.Contains(p.ends, f.Name) && !slices.Contains(p.ends, f.Kind.Name):
		case f.Kind.Instant:
			return fmt.Errorf("an operator cannot end fault %q: it is instantaneous, and its damage is permanent", f.Name)
		case f.Target.Components && f.Target.Each:
			return fmt.Errorf("an operator cannot end fault %q: failed components are replaced according to the fault's `repair` key", f.Name)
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
		text := fmt.Sprintf("operator.ends lists %q, but there is no such fault or kind of fault.", name)
		if near := words.Nearest(name, known); near != "" {
			text += fmt.Sprintf(" Did you mean %q?", near)
		}
		return text
	}
	return ""
}
