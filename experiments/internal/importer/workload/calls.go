package workload

import (
	"cmp"
	"crypto/sha256"
	"regexp"
	"slices"
	"strings"
)

// MissingCall is a dependency whose target the files do not show.
type MissingCall struct {
	Name string // of the setting or source, as missing-calls lists it
	Why  string // a clause, such as "the host in DB_HOST is not in the files"
	// Kind is that of the system to which it probably leads. It is "" for a source that may hold any calls, or none.
	Kind string
	// Likely is the workload to which it probably leads, or "".
	Likely string
	// OfRedundancy tells that the target is known, but may survive less than the scenario says. No trace answers that.
	OfRedundancy bool

	store  *store
	isHint bool // no address, but a sign of a store, which any call to such a store explains
}

// OutsideStore is one at a host that the files do not describe, such as a managed database.
type OutsideStore struct {
	Setting string // that has its address
	Program
	Host [sha256.Size]byte // a digest, which only tells whether two are the same
}

// CouldBe tells whether a program is of the same sort.
func (s OutsideStore) CouldBe(p Program) bool { return s.store.couldBe(p) }

// Resolver returns the workloads to which an address leads. For an alias of an outside host it returns that host.
type Resolver func(Address) (found []*Workload, alias string)

// Call adds a call, once.
func (w *Workload) Call(to *Workload) {
	if i, found := slices.BinarySearch(w.Calls, to.Name); !found && to != w && to.Role != Telemetry {
		w.Calls = slices.Insert(w.Calls, i, to.Name)
	}
}

var notInName = regexp.MustCompile(`[^\w-]+`)

// missingMax is how many missing calls of a workload are named.
const missingMax = 50

// Miss adds a missing call, once. Its name becomes fit for a dotted path.
func (w *Workload) Miss(call MissingCall) {
	call.Name = cmp.Or(strings.Trim(notInName.ReplaceAllString(call.Name, "-"), "-"), "settings")
	if len(w.MissingCalls) >= missingMax {
		call = MissingCall{Name: "further-addresses", Why: "it has too many unknown addresses to list them all"}
	}
	i, found := slices.BinarySearchFunc(w.MissingCalls, call.Name, func(m MissingCall, name string) int { return cmp.Compare(m.Name, name) })
	if !found {
		w.MissingCalls = slices.Insert(w.MissingCalls, i, call)
	}
}

// DoubtRedundancy adds a missing call that is OfRedundancy.
func (w *Workload) DoubtRedundancy(name, why string) {
	w.Miss(MissingCall{Name: name, Why: why, OfRedundancy: true})
}

// settingsMax bounds the time for one container. Real ones have a few hundred settings at most.
const settingsMax = 10_000

// Follow adds what the addresses in some settings tell: calls, outside stores and missing calls.
func (w *Workload) Follow(settings []Setting, resolve Resolver) {
	if w.Product != "" || w.Role == Sentinel {
		w.Replication.Read(settings)
	}
	if len(settings) > settingsMax {
		w.Miss(MissingCall{Name: "further-settings", Why: "it has too many settings to search them all"})
	}
	w.knowsSentinels = w.knowsSentinels || slices.ContainsFunc(settings, Setting.mentionsSentinels)
	w.Settings = append(w.Settings, settings[:min(len(settings), settingsMax)]...)
	database := databaseIn(settings)
	for _, s := range settings[:min(len(settings), settingsMax)] {
		var last *Address // that led nowhere
		isExplained := false
		for _, a := range s.addresses() {
			found, alias := resolve(a)
			for _, to := range found {
				w.follow(s, a, to)
			}
			if a.Host = cmp.Or(alias, a.Host); found == nil && s.isDependency(a) {
				// Several hosts of one key are the members of one cluster.
				if isMember := last != nil && a.key == last.key && a.scheme == "" && !s.isFile(); !isMember {
					w.followUnknown(s, a, database)
				}
				last = &a
			}
			isExplained = isExplained || found != nil || last != nil
		}
		if !isExplained {
			w.followName(s)
		}
		w.followBucket(s)
	}
}

func (w *Workload) follow(s Setting, a Address, to *Workload) {
	switch {
	case to == w:
		w.knowsOwnAddress = w.knowsOwnAddress || !a.IsLocal()
		return
	case to.Role == Telemetry && a.IsOfBackend() && !s.isFile() && !strings.Contains(a.key, "collector"):
		w.Miss(MissingCall{Name: s.title(), Kind: "service", Why: "it leads to " + to.Name + ", which is left out as telemetry"})
	case w.mayNeedTool(a, to) && !s.isFile():
		w.Miss(MissingCall{Name: s.title(), Kind: "service", Why: "it leads to " + to.Name + ", which is taken for a tool"})
	case s.namesOnePod(a, to):
		w.DoubtRedundancy(s.title(), s.title()+" names one pod of "+to.Name+", but in the scenario the others can stand in for it")
	case to.Sentinels > 0 && a.protocol() != nil && !to.Operated: // they are in its pods, so a host alone may mean them
		w.missSentinelsOf(to)
	}
	w.Call(to)
	to.Replication.MajorityWrites = to.Replication.MajorityWrites || strings.Contains(s.Value, "w=majority")
	if !w.Role.IsAuxiliary() {
		to.isAddressed, to.spokenTo = true, cmp.Or(to.spokenTo, a.protocol())
	}
}

// mayNeedTool tells that a service has the address of something that is left out.
// That may be a service which only has the name of a tool.
func (w *Workload) mayNeedTool(a Address, to *Workload) bool {
	return (to.Role == Tool || to.Role == Generator) && (w.Role == Server || w.Role == Worker) && !a.IsLink()
}

// namesOnePod tells whether a setting knows only the first pod of a StatefulSet. The clients of
// Kafka and its like learn of the others.
func (s Setting) namesOnePod(a Address, to *Workload) bool {
	isFixed := to.Product == "" || listed("postgres mysql redis rabbitmq", to.Product)
	return isFixed && strings.HasPrefix(a.Host, to.Name+"-0.") && !strings.Contains(s.Value, to.Name+"-1.") && a.Port != sentinelPort
}
