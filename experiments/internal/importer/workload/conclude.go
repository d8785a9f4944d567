package workload

import (
	"slices"
	"strings"
)

// Conclude settles what only all workloads together show. A reader calls it once, when it has followed their settings.
func Conclude(all []*Workload) {
	named := make(map[string]*Workload, len(all))
	for _, w := range all {
		named[w.Name] = w
		w.reviseProgram()
	}
	dropDirectories(all, named)
	for _, w := range all {
		if w.Product != "" {
			w.keepOnlyCoordinator()
			continue
		}
		w.callDependencies(named)
	}
	for _, w := range all {
		w.dropExplainedHints(named)
		if w.Role == MailCatcher {
			w.reviseMailCatcher(all)
		}
	}
}

// reviseProgram believes the callers of a workload more than its name.
func (w *Workload) reviseProgram() {
	isWanted := w.isAddressed || w.Exposed
	if isWanted && w.Sign != "" && w.Role == Job {
		w.Role, w.Sign = Server, ""
		if w.store != nil {
			w.Product = w.store.kind
		}
	}
	// One that calls others may be a connection pooler.
	if w.spokenTo != nil && w.Product == "" && w.Role == Server && w.Calls == nil && w.Outside == nil {
		w.Program = Program{Product: w.spokenTo.kind, Sign: "the address by which it is called", store: w.spokenTo}
	}
}

// reviseMailCatcher keeps one to which a service sends mail, because requests may need the real server.
// Its ports and the routes of proxies lead to its page for developers.
func (w *Workload) reviseMailCatcher(all []*Workload) {
	w.Exposed, w.Published = false, false
	hasSender := false
	for _, caller := range all {
		if caller.Role == Proxy || caller.Role.IsAuxiliary() {
			caller.Calls = slices.DeleteFunc(caller.Calls, func(name string) bool { return name == w.Name })
		}
		hasSender = hasSender || slices.Contains(caller.Calls, w.Name)
	}
	if !hasSender {
		w.Role = Tool
	}
}

// callDependencies adds the calls that the order of the start suggests. Who waits for a job, such
// as a migration, needs the stores that it prepares.
func (w *Workload) callDependencies(named map[string]*Workload) {
	for _, name := range w.DependsOn {
		switch to := named[name]; {
		case to == nil:
		case to.Role == Job:
			for _, prepared := range slices.Concat(to.DependsOn, to.Calls) {
				if store := named[prepared]; store != nil && store.Product != "" {
					w.Call(store)
				}
			}
		case w.uses(to):
			w.Call(to)
		}
	}
}

// uses tells a dependency for requests from one that only orders the start.
func (w *Workload) uses(dependency *Workload) bool {
	callsBack := w.Role != Proxy && dependency.Product == "" && slices.Contains(dependency.Calls, w.Name)
	// A worker waits for the web server because that migrates the database.
	isBetweenPeers := dependency.Product == "" && (w.isBackground() && w.Image == dependency.Image || dependency.isBackground())
	return !callsBack && !isBetweenPeers
}

func (w *Workload) isBackground() bool {
	return (w.Role == Worker || w.Role == Scheduler) && !w.Published && !w.Exposed
}

// dropDirectories removes the calls among services that all get the same list of addresses, their
// own included. Such a list does not tell who calls whom. But an entry point needs the others somehow.
func dropDirectories(all []*Workload, named map[string]*Workload) {
	hasDirectory := func(w *Workload) bool { return w.knowsOwnAddress && w.Product == "" }
	kept := map[*Workload][]string{}
	for _, w := range all {
		// A worker runs the code of its web server, and gets that one's address with its settings.
		w.Calls = slices.DeleteFunc(w.Calls, func(name string) bool {
			return w.isBackground() && w.Image != "" && w.Image == named[name].Image && hasDirectory(named[name])
		})
		kept[w] = slices.DeleteFunc(slices.Clone(w.Calls), func(name string) bool {
			to := named[name]
			leadsInward := (w.Exposed || w.Published) && !to.Exposed && !to.Published
			return hasDirectory(w) && hasDirectory(to) && slices.Contains(to.Calls, w.Name) && !leadsInward
		})
	}
	for _, w := range all {
		if len(kept[w]) < len(w.Calls) {
			w.Calls = kept[w]
			w.Miss(MissingCall{Name: "shared-addresses", Why: "several services get each other's addresses, which does not tell who calls whom"})
		}
	}
}

// dropExplainedHints leaves one hint for each store that nothing else accounts for.
func (w *Workload) dropExplainedHints(named map[string]*Workload) {
	known := w.storesBehind(named)
	for _, name := range w.Calls {
		known = append(known, named[name].storesBehind(named)...) // as behind a pooler
	}
	for _, m := range w.MissingCalls {
		if m.store != nil && !m.isHint {
			known = append(known, Program{Product: m.Kind, store: m.store})
		}
	}
	w.MissingCalls = slices.DeleteFunc(w.MissingCalls, func(m MissingCall) bool {
		if !m.isHint {
			return false
		}
		hinted := Program{Product: m.Kind, store: m.store}
		isExplained := slices.ContainsFunc(known, func(p Program) bool { return m.store.couldBe(p) || p.store != nil && p.store.couldBe(hinted) })
		known = append(known, hinted)
		return isExplained
	})
}

// storesBehind returns the programs that a workload calls.
func (w *Workload) storesBehind(named map[string]*Workload) (all []Program) {
	for _, name := range w.Calls {
		if to := named[name]; to.Role == Sentinel {
			all = append(all, Program{Product: "redis"})
		} else {
			all = append(all, to.Program)
		}
	}
	for _, outside := range w.Outside {
		all = append(all, outside.Program)
	}
	return all
}

// guessTargets tells where a missing call probably leads, if a single workload fits.
func (w *Workload) guessTargets(all []Workload) {
	for i := range w.MissingCalls {
		m := &w.MissingCalls[i]
		var fitting []string
		for j := range all {
			if to := &all[j]; to != w && m.couldLeadTo(to) {
				fitting = append(fitting, to.Name)
			}
		}
		if len(fitting) > 1 { // each service may have a database of its own
			fitting = slices.DeleteFunc(fitting, func(name string) bool { return Subject(name) != Subject(w.Name) })
		}
		if len(fitting) == 1 {
			m.Likely = fitting[0]
		}
	}
}

func (m MissingCall) couldLeadTo(to *Workload) bool {
	if m.store != nil {
		return m.store.couldBe(to.Program) && to.Replication.Roles != OnlyControllers
	}
	return m.Kind != "" && !to.Role.IsAuxiliary() && Subject(m.Name) != "" && Subject(m.Name) == Subject(to.Name)
}

// addressWords end the names of settings with an address.
const addressWords = "url urls uri host hosts hostname addr address endpoint dsn servers base"

// Subject returns what a name is about: "orders" for orders-db, orders-service and ORDERS_URL.
func Subject(name string) string {
	return strings.Join(slices.DeleteFunc(wordsOf(name), func(word string) bool {
		return listed(addressWords+" service svc api app server deployment depl", word) || storeOfKey(word) != nil
	}), "-")
}

// OutsideName returns a name for the system to which a setting leads: "outside-db" for DB_HOST.
func OutsideName(setting string) string {
	return strings.Join(slices.DeleteFunc(wordsOf("outside "+setting), func(word string) bool { return listed(addressWords, word) }), "-")
}

// KnowsFurtherStore tells whether a job has the address of a store that none of some workloads is, or calls.
func (w *Workload) KnowsFurtherStore(all []*Workload) bool {
	outside := slices.Clone(w.Outside)
	unknown := slices.DeleteFunc(slices.Clone(w.MissingCalls), func(m MissingCall) bool { return m.store == nil || m.store.isHosted || m.isHint })
	for _, other := range all {
		unknown = slices.DeleteFunc(unknown, func(m MissingCall) bool {
			isAsked := slices.ContainsFunc(other.MissingCalls, func(asked MissingCall) bool { return asked.store == m.store })
			return isAsked || m.store.couldBe(other.Program)
		})
		for _, known := range other.Outside {
			outside = slices.DeleteFunc(outside, func(s OutsideStore) bool { return s.Host == known.Host })
			unknown = slices.DeleteFunc(unknown, func(m MissingCall) bool { return m.store.couldBe(known.Program) })
		}
	}
	return len(outside)+len(unknown) > 0
}
