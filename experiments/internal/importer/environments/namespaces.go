package environments

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
)

// This file chooses among namespaces. A stage is the purpose of an environment, ordered Production < Unmarked (no
// name shows it) < Staging < ... < Test. A stem is a name without its stage: web for web-dev. Groups are environments
// within one namespace, such as *-staging. Product is the kind of a store or broker, and "" for a service.

// Namespace returns the namespace written in a manifest, or "default" if there is none.
func Namespace(written string) string { return cmp.Or(written, defaultNamespace) }

const defaultNamespace = "default"

// namespace summarizes the workloads in a namespace, by the stems of their names, for comparison with another.
type namespace struct {
	name     string
	home     string // the real namespace, if it is one of the Groups; or else its name
	stage    Stage
	stem     string // of its name; "" for prod and for default
	stores   map[string]bool
	services map[string]bool
	programs map[string]bool // the services, each with its image
}

// StemOf returns a workload's name without stage words and without the namespace suffix that made it unique. The
// result is the same in every environment.
func StemOf(w workload.Workload) string { return Stem(strings.TrimSuffix(w.Name, "-"+w.Namespace)) }

// registryAndTag matches the parts of an image that differ between environments.
var registryAndTag = regexp.MustCompile(`^[^/]*[.:][^/]*/|[:@].*`)

func namespacesOf(workloads []workload.Workload, groups Groups) []*namespace {
	all := map[string]*namespace{}
	for _, w := range workloads {
		name := groups.Of(w)
		if all[name] == nil {
			all[name] = &namespace{
				name: name, home: Namespace(w.Namespace), stage: stageOfNamespace(name), stem: Stem(name),
				stores: map[string]bool{}, services: map[string]bool{}, programs: map[string]bool{},
			}
		}
		switch stem := StemOf(w); {
		case w.Product != "":
			all[name].stores[stem] = true
		case !w.Role.IsAuxiliary(): // user requests may depend on it, unlike on an admin console or a job
			all[name].services[stem] = true
			all[name].programs[stem+" "+Stem(registryAndTag.ReplaceAllString(w.Image, ""))] = true
		}
	}
	if n := all[defaultNamespace]; n != nil {
		n.stem = ""
	}
	return slices.Collect(maps.Values(all))
}

// areCopies reports whether two namespaces are environments of the same application. Either most services match in
// name and image, or the namespaces have related names (shop and shop-dev) and share a workload name. A shared
// workload name alone proves nothing, because many applications have a "frontend" and a "redis".
func areCopies(a, b *namespace) bool {
	if cmp.Or(cmp.Compare(a.stage, b.stage), len(b.services)-len(a.services)) > 0 {
		a, b = b, a // b is the copy, which may have only a part of the system
	}
	services, stores := countShared(a.services, b.services), countShared(a.stores, b.stores)
	isNamedAsCopy := a.stem == b.stem && b.stage != Unmarked
	areOnlyStores := len(a.services)+len(b.services) == 0
	isMostlyShared := 2*countShared(a.programs, b.programs) > len(b.services)
	sharesWorkload := services > 0 || areOnlyStores && stores > 0
	return isMostlyShared || isNamedAsCopy && sharesWorkload
}

func countShared(a, b map[string]bool) (n int) {
	for name := range a {
		if b[name] {
			n++
		}
	}
	return n
}

// Wish is the requested environment. The zero value selects production.
type Wish struct {
	Name   string          // of a namespace, or of a stage
	Traced map[string]bool // the namespaces that traces show, which all stay
}

// fit is how well a namespace matches a Wish. Lower is better.
type fit int

const (
	byName fit = iota
	byWord
	byTraces
	byStage
	noFit
)

func (w Wish) fit(n *namespace) fit {
	name := Canonical(w.Name)                           // in lower case, with "prod" and "prd" as "production"
	isStage := Of(name) != Unmarked && Stem(name) == "" // only a stage, such as "staging", unlike "shop-staging"
	switch {
	case Canonical(n.name) == name:
		return byName
	case isStage && slices.Contains(Words(n.name), name):
		return byWord
	case w.Traced[n.name]:
		return byTraces
	case n.stage != Unmarked && n.stage == Of(name):
		return byStage
	}
	return noFit
}

// excludes reports whether choosing the namespace taken rules out other. Copies at the same production or unmarked
// stage are regions or tenants, which run side by side, so both stay unless the user named one.
func (w Wish) excludes(taken, other *namespace) bool {
	if taken.home == other.home && max(taken.stage, other.stage) <= Unmarked {
		return false // an unmarked workload next to web-prod may be shared by all environments
	}
	runSideBySide := taken.stage == other.stage && taken.stage <= Unmarked
	isSingledOut := w.fit(taken) == byName && taken.stem != ""
	areAlternatives := !runSideBySide || isSingledOut
	return areAlternatives && !w.Traced[other.name] && areCopies(taken, other)
}

// Choice lists the chosen (Taken) and excluded (Left) environments by namespace, sorted. A namespace without
// copies, such as one for shared databases, is in neither list.
type Choice struct {
	Taken, Left []string
	Groups
}

// Takes reports whether a workload belongs to a chosen environment.
func (c Choice) Takes(w workload.Workload) bool { return slices.Contains(c.Taken, c.Of(w)) }

// Leaves reports whether a workload belongs to an excluded environment.
func (c Choice) Leaves(w workload.Workload) bool { return slices.Contains(c.Left, c.Of(w)) }

// Choose picks the best match for wish from each set of namespaces that run the same application.
func Choose(workloads []workload.Workload, wish Wish) Choice {
	groups := GroupsOf(workloads)
	all := namespacesOf(workloads, groups)
	slices.SortFunc(all, func(a, b *namespace) int {
		return cmp.Or(cmp.Compare(wish.fit(a), wish.fit(b)), cmp.Compare(a.stage, b.stage), cmp.Compare(a.name, b.name))
	})
	taken, left := map[string]bool{}, map[string]bool{}
	for i, n := range all {
		for _, better := range all[:i] {
			if !left[better.name] && wish.excludes(better, n) {
				taken[better.name], left[n.name] = true, true
			}
		}
	}
	return Choice{slices.Sorted(maps.Keys(taken)), slices.Sorted(maps.Keys(left)), groups}
}

// Means reports whether the requested environment is the name of a namespace, or a name for its stage.
func Means(wanted, namespace string) bool {
	isItsStage := Stem(wanted) == "" && Of(wanted) != Unmarked && Of(wanted) == Of(namespace)
	return isItsStage || strings.EqualFold(wanted, namespace)
}
