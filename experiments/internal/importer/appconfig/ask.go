package appconfig

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"path"
	"slices"

	"nines/experiments/internal/importer/workload"
	"nines/experiments/internal/platform/untrusted"
	"nines/sim/words"
)

// This file turns configuration files into questions. Miss records a missing call: a possible dependency that becomes
// a question for the user. A section is a part of a file that a profile activates, and its owners are the services
// that may read it.

// Ask adds a missing call for each store that appears only in the application's configuration files. If a file
// belongs to exactly one workload, the file's addresses of other workloads also become calls. An empty environment
// means production.
func Ask(files []File, workloads []workload.Workload, environment string) {
	if len(files) == 0 {
		return
	}
	known, services, asked := hostsOf(workloads), servicesOf(workloads), questions{}
	isIgnored := func(dir string) bool { return isUnrelatedDir(dir, environment) && namedAfter(dir, services) == nil }
	byDir := map[string][]File{}
	for _, f := range files {
		if !slices.ContainsFunc(f.Dirs, isIgnored) && services != nil {
			byDir[path.Dir(f.Path)] = append(byDir[path.Dir(f.Path)], f)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(byDir)) {
		owners := ownersOf(byDir[dir][0], services)
		var all []section
		for _, f := range byDir[dir] {
			all = append(all, f.sections()...)
		}
		for _, s := range effectiveSections(all, deployedValues(owners...), environment) {
			callees, lacking := known.follow(s.settings) // lacking: stores at hosts that the deployment never mentions
			for _, store := range lacking {
				if !s.isDevelopersCopy(store, workloads) {
					asked.add(owners[0], s.file, store)
				}
			}
			for _, to := range callees {
				if len(owners) == 1 {
					owners[0].Call(to)
				}
			}
		}
	}
}

// isDevelopersCopy reports whether a store is probably a developer's substitute for one that the scenario already
// has: it is of the same type, and comes from a plain .env, which is seldom deployed.
func (s section) isDevelopersCopy(store workload.OutsideStore, workloads []workload.Workload) bool {
	isAlike := func(other workload.OutsideStore) bool { return store.CouldBe(other.Program) }
	return path.Base(s.file) == ".env" && slices.ContainsFunc(workloads, func(w workload.Workload) bool {
		return store.CouldBe(w.Program) || slices.ContainsFunc(w.Outside, isAlike)
	})
}

// questions lists the distinct host digests seen for each name of a missing call.
type questions map[string][][sha256.Size]byte

// add records a missing call to a store. Further stores of the same kind get numbered names, so that dismissing
// one does not dismiss the others.
func (q questions) add(w *workload.Workload, file string, store workload.OutsideStore) {
	name := w.Name + "-config-" + store.Product
	q[name] = words.Once(q[name], store.Host)
	if i := slices.Index(q[name], store.Host); i > 0 {
		name = fmt.Sprintf("%s-%d", name, i+1)
	}
	why := fmt.Sprintf("the file %s has the address of a store that the scenario lacks, of the kind %s", untrusted.Path(file), store.Product)
	w.Miss(workload.MissingCall{Name: name, Kind: store.Product, Why: why})
}
