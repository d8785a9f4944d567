package workload

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/software"
)

// This file recognizes automatic failover. Product is the kind of a store or broker, and "" for a service. Outside
// lists the stores that a workload addresses but the files do not define. DoubtRedundancy records a question for the
// user about a possible single point of failure. A hint is a dependency that only a setting such as DB_PASSWORD
// suggests.

// Elects reports whether the container runs the product with automatic failover.
func (c Container) Elects(product string) bool {
	signs := software.Of(product).Failover
	if signs == nil {
		return false
	}
	if signs.Program.MatchString(path.Base(c.Image) + " " + c.commandLine()) {
		return true
	}
	image, _ := splitImage(c.Image)
	isPlain := image == signs.PlainImage || strings.HasSuffix(image, "library/"+signs.PlainImage)
	return !isPlain && slices.ContainsFunc(c.Settings, func(s Setting) bool { return signs.Setting.MatchString(s.normalizedName() + "=" + s.Value) })
}

// askAboutPostgresFailover raises a question for each caller that has the address of only one member of a PostgreSQL
// cluster with automatic failover.
func askAboutPostgresFailover(all []Workload, members []*Workload) {
	failsOver := len(members) > 1 && members[0].Product == "postgres" && members[0].Failover
	if !failsOver {
		return
	}
	for i := range all {
		caller := &all[i]
		known := slices.DeleteFunc(slices.Clone(members), func(w *Workload) bool { return !slices.Contains(caller.Calls, w.Name) })
		if len(known) == 1 && caller.Product == "" {
			caller.DoubtRedundancy("new-primary", fmt.Sprintf("it has only the address of %q, so it may not follow a failover", known[0].Name))
		}
	}
}

// clearUnresolvedOfStore clears the unresolved dependencies of a store, because settings such as POSTGRES_PASSWORD
// describe the store itself. If one of them is Patroni's etcd or ZooKeeper, it becomes an open question: without its
// leader lock, the primary is demoted.
func (w *Workload) clearUnresolvedOfStore() {
	const coordinators = "etcd zookeeper"
	isOutside := slices.ContainsFunc(w.Outside, func(s OutsideStore) bool { return hasWord(coordinators, s.Product) })
	isUnknown := slices.ContainsFunc(w.MissingCalls, func(m MissingCall) bool { return hasWord(coordinators, m.Kind) && !m.isHint })
	w.MissingCalls, w.Outside = nil, nil
	needsAbsentCoordinator := w.Product == "postgres" && w.Failover && (isOutside || isUnknown)
	if needsAbsentCoordinator {
		w.DoubtRedundancy(w.Name+"-coordinator", fmt.Sprintf("the primary of %q needs an etcd or ZooKeeper that is not in the files", w.Name))
	}
}

// isArbiter reports whether a member of a replica set votes, but keeps no data.
func (w *Workload) isArbiter() bool {
	return w.Product == "mongodb" && (w.Replication.isConfiguredArbiter || slices.Contains(wordsOf(w.Name), "arbiter"))
}
