package service

import "nines/experiments/internal/scenarios/traits"

// Traits implements traits.Described.
func (o *options) Traits() traits.Traits {
	t := traits.Traits{
		MissingCalls:        o.missingCalls,
		ShedsByPriority:     o.shedAt != nil,
		WaitsForSlowClients: true,
		IgnoresPatience:     true,
		BalancesInCaller:    o.balancer == inCaller && (o.Machines() > 1 || o.deployed()),
		HasPassiveSite:      o.hasPassiveSite(),
		HasKubelets:         o.deployed(),
		Shortcuts:           o.shortcuts(),
	}
	if o.autoscale != nil {
		t.FewestPods = max(1, o.autoscale.Min)
	}
	return t
}

// Traits implements traits.Described.
func (*poolOptions) Traits() traits.Traits { return traits.Traits{NodePool: true} }
