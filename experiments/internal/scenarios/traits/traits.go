package traits

import (
	"time"

	"nines/experiments/param"
)

// Traits are the facts about one system. The zero value of each field is right for a kind that says nothing.
type Traits struct {
	// Promises are its guarantees beyond the consistency checks among its default measures. They are
	// expectations, with %s in the place of its name. A kind that stores data guarantees NoLoss. nil
	// means that it does not say. Guarantees are never inferred from a measure's name, because a
	// user's own "lost" may count anything.
	Promises []string
	// RestoreTime is the usual time from damage until lost data is back; 0 if nothing is restored.
	RestoreTime time.Duration
	// HoldsCopies tells that it has only copies of what another system keeps, so a restart costs nothing but misses.
	HoldsCopies bool

	// ReliesOn names the systems that it needs without calling them for a request, such as a coordinator.
	ReliesOn []string
	// MissingCalls names the calls that the real system may make, and that the importer could not resolve.
	MissingCalls []string

	// MayDecline tells that it may decline a request, for example because an item is sold out.
	MayDecline bool
	// ShedsByPriority tells that the priority of a request matters under overload.
	ShedsByPriority bool
	// WaitsForSlowClients tells that a client occupies a thread while it sends its request.
	WaitsForSlowClients bool
	// IgnoresPatience tells that its clients never resend a slow request to another machine.
	IgnoresPatience bool
	// BalancesInCaller tells that callers choose among several of its machines for each attempt.
	BalancesInCaller bool
	// BindsConnections tells that a pooled connection stays with its machine when another one leads.
	BindsConnections bool
	// HasPassiveSite tells that it has a standby site, which gets traffic only after a failover.
	HasPassiveSite bool

	// Managed tells that a provider runs it, so it outlives any machine and site of the scenario.
	Managed bool
	// NodePool tells that its machines are nodes, each of which can hold several machines of other systems.
	NodePool bool
	// HasKubelets tells that kubelets restart its processes, so a supervisor has no effect.
	HasKubelets bool
	// FewestPods is the number of pods that its autoscaler keeps in any case; 0 without an autoscaler.
	FewestPods int64

	// Computed tells that its measures are computed without a run. Its options are a computed.Options.
	Computed bool
	// Shortcuts lead to a steady state that would take too long to simulate.
	Shortcuts []Shortcut
}

// NoLoss is the guarantee that no acknowledged write is lost.
const NoLoss = "lost(%s) = 0"

// Described are the options of a kind that has traits.
type Described interface {
	// Traits is called often, and also while the scenario is being decoded. So it must be cheap, and
	// must not rely on the settings being complete or valid.
	Traits() Traits
}

// Promising are options that state only their guarantees. A kind in another module cannot name
// Traits, and the public raft.Options have this method, so it stays supported.
type Promising interface {
	// Promises returns Traits.Promises.
	Promises() []string
}

// Of returns the traits of a system from its options, which may be nil.
func Of(options param.Grouped) (t Traits) {
	if described, ok := options.(Described); ok {
		t = described.Traits()
	}
	if promising, ok := options.(Promising); ok {
		t.Promises = append([]string{}, promising.Promises()...) // not nil: to promise nothing is a statement too
	}
	return t
}
