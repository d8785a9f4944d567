package workload

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// electing has the signs of automatic failover, by product. They are from the manuals of MongoDB, Patroni,
// Spilo and repmgr, and from Bitnami's scripts.
var electing = map[string]struct {
	program    *regexp.Regexp // in the name of the image, or the command
	setting    *regexp.Regexp
	plainImage string // the official one, which ignores such settings
}{
	"postgres": {
		// The command repmgr only registers and clones. It takes its daemon to promote.
		program:    regexp.MustCompile(`^\S*(patroni|spilo|repmgr)|[\s/](patroni|repmgrd)($|[\s;"'])`),
		setting:    regexp.MustCompile(`^(patroni_(scope|name|configuration)|patroni[\w-]*\.ya?ml|spilo_configuration|repmgr_partner_nodes)=`),
		plainImage: "postgres",
	},
	"mongodb": {
		program: regexp.MustCompile(`--replset|replsetname`),
		// The name of a set starts none. Bitnami's chart sets the mode in a script, so only the first primary's host shows.
		setting:    regexp.MustCompile(`^mongodb_(replica_set_mode|initial_primary_host)=.`),
		plainImage: "mongo",
	},
}

// Elects tells whether the replicas of a product in such containers choose a new primary by themselves.
func (c Container) Elects(product string) bool {
	signs, canElect := electing[product]
	if !canElect {
		return false
	}
	if signs.program.MatchString(path.Base(c.Image) + " " + c.commandLine()) {
		return true
	}
	image, _ := repository(c.Image)
	isPlain := image == signs.plainImage || strings.HasSuffix(image, "library/"+signs.plainImage)
	return !isPlain && slices.ContainsFunc(c.Settings, func(s Setting) bool { return signs.setting.MatchString(s.key() + "=" + s.Value) })
}

// missOtherMembers asks about the callers that know only one member of a PostgreSQL that fails over.
func missOtherMembers(all []Workload, members []*Workload) {
	if len(members) < 2 || members[0].Product != "postgres" || !members[0].Failover {
		return
	}
	for i := range all {
		caller := &all[i]
		known := slices.DeleteFunc(slices.Clone(members), func(w *Workload) bool { return !slices.Contains(caller.Calls, w.Name) })
		if len(known) == 1 && caller.Product == "" {
			caller.DoubtRedundancy("new-primary", "it has the address of "+known[0].Name+" alone, so it may not follow a failover")
		}
	}
}

// keepOnlyCoordinator drops the unknown addresses of a store, whose own credentials are no sign of another.
// But Patroni demotes its primary when it loses the store of its leader lock.
func (w *Workload) keepOnlyCoordinator() {
	const coordinators = "etcd zookeeper"
	isOutside := slices.ContainsFunc(w.Outside, func(s OutsideStore) bool { return listed(coordinators, s.Product) })
	isUnknown := slices.ContainsFunc(w.MissingCalls, func(m MissingCall) bool { return listed(coordinators, m.Kind) && !m.isHint })
	w.MissingCalls, w.Outside = nil, nil
	if w.Product == "postgres" && w.Failover && (isOutside || isUnknown) {
		w.DoubtRedundancy(w.Name+"-coordinator", "the primary of "+w.Name+" needs an etcd or ZooKeeper that is not in the files")
	}
}

// isArbiter tells whether a member of a replica set votes, but keeps no data.
func (w *Workload) isArbiter() bool {
	return w.Product == "mongodb" && (w.Replication.onlyVotes || slices.Contains(wordsOf(w.Name), "arbiter"))
}
