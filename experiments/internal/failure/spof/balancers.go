package spof

import "nines/experiments"

// balanced is implemented by systems with load balancers, so that the output can explain failures that
// involve them.
type balanced interface {
	// DefaultBalancers tells whether it has balancers that the scenario has not placed.
	DefaultBalancers() bool
	// RoutesToDead tells whether a machine is down and still gets requests, for lack of a health check.
	RoutesToDead() bool
}

func hasDefaultBalancers(system experiments.Built) bool {
	b, ok := system.Instance.(balanced)
	return ok && b.DefaultBalancers()
}

// routingToDeadMachines returns the systems whose load balancers currently route requests to a crashed machine.
func routingToDeadMachines(w *experiments.World) (systems []string) {
	for _, system := range w.Systems {
		if b, ok := system.Instance.(balanced); ok && b.RoutesToDead() {
			systems = append(systems, system.Name)
		}
	}
	return systems
}
