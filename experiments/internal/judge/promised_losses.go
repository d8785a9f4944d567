package judge

import (
	"slices"

	"nines/experiments"
)

// Losses returns the measures of the data that a system promises not to lose. Of a kind that
// declares no promises it returns the measure lost, as a count to be shown and not as a rule.
func Losses(p *experiments.Placed) (losses []experiments.Expression) {
	promises := []string{NoLoss}
	if promising, ok := p.Options.(Promising); ok {
		promises = promising.Promises()
	}
	for _, m := range p.Kind.Measures {
		e := experiments.Expression{Text: m.Name + "(" + p.Name + ")", Measure: m, Args: experiments.Arguments{"system": p.Name}}
		if slices.Contains(promises, m.Name+"(%s) = 0") && IsLoss(e) {
			losses = append(losses, e)
		}
	}
	return losses
}
