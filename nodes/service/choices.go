package service

import "slices"

// Branch is one of the ways that a request can take. A request draws a lot from 0 to 1 for each
// choice, and takes the branch in whose range that lies.
type Branch struct {
	Choice   int64 // counted from 0
	From, To float64
}

// takesAny tells whether the request takes one of some branches.
func (v *visit) takesAny(branches []Branch) bool {
	return slices.ContainsFunc(branches, func(b Branch) bool {
		lot := v.lotOf(b.Choice)
		return b.From <= lot && lot < b.To
	})
}

// lotOf draws when it is first asked, so that a service without choices draws nothing.
func (v *visit) lotOf(choice int64) float64 {
	for int64(len(v.lots)) <= choice {
		draws := v.machine.draw("choice")
		v.lots = append(v.lots, draws.Float64())
	}
	return v.lots[choice]
}
