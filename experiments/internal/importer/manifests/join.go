package manifests

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/workload"
	"nines/sim/words"
)

// cluster is a set while its objects are joined.
type cluster struct {
	objects  map[string][]*object // by kind, each sorted
	named    map[[2]string][]*object
	systems  []*system
	selected map[*object][]*system // by a Service
	hosts    map[string][]host
	subjects map[string][]string // of each note
	unread   map[string]int      // by kind

	followed       map[*object]bool // the Services without pods whose address a workload has
	absentBackends []string         // of routes
}

// Workloads returns the workloads by name, and notes on what a scenario cannot say. Neither
// depends on the order in which files and documents were read.
func (s *Set) Workloads() ([]workload.Workload, []string) {
	return s.WorkloadsIn(environments.Choice{})
}

// WorkloadsIn is Workloads without what only the environments that are left out need.
func (s *Set) WorkloadsIn(choice environments.Choice) (all []workload.Workload, notes []string) {
	c := &cluster{objects: map[string][]*object{}, named: map[[2]string][]*object{}, selected: map[*object][]*system{},
		hosts: map[string][]host{}, subjects: map[string][]string{}, unread: map[string]int{}, followed: map[*object]bool{}}
	for _, kind := range s.unread {
		c.unread[kind]++
	}
	c.index(s.objects)
	c.group(c.controllers())
	c.name()
	c.expose()
	c.findAutoscalers()
	c.findBudgets()
	c.findRules()
	c.findCalls()
	c.findOperators()
	c.keepEnvironment(choice)
	c.missUnread()
	c.findSidecars()
	var kept []*system
	for _, s := range c.systems {
		if s.lead().main().observes() {
			s.note("left out, because requests do not depend on telemetry")
			continue
		}
		s.countMachines()
		s.dropStrangers()
		s.findZones()
		kept = append(kept, s)
	}
	c.findPools(kept)
	for _, s := range kept {
		s.describe()
		all = append(all, s.Workload)
	}
	return all, c.notes()
}

// index sorts the objects. Of several with one name it takes the longest, because a patch is
// shorter than its base.
func (c *cluster) index(objects []*object) {
	same, texts := map[string][]*object{}, map[*object]string{}
	for _, o := range objects {
		id := o.Metadata.Name + " " + o.Metadata.Namespace + " " + o.Kind
		same[id] = append(same[id], o)
	}
	for _, id := range slices.Sorted(maps.Keys(same)) {
		o := slices.MaxFunc(same[id], func(a, b *object) int {
			x, y := a.text(texts), b.text(texts)
			if x != y {
				c.note(a.Kind+" "+a.Metadata.Name, "defined more than once, and only the longest definition is read; for overlays, import what kubectl kustomize prints")
			}
			return cmp.Or(len(x)-len(y), strings.Compare(x, y))
		})
		key := [2]string{o.Kind, o.Metadata.Name}
		c.objects[o.Kind], c.named[key] = append(c.objects[o.Kind], o), append(c.named[key], o)
	}
}

// text returns all that was read of an object, and keeps it for the next comparison.
func (o *object) text(known map[*object]string) string {
	if known[o] == "" {
		text, _ := json.Marshal(o) // it has only plain values
		known[o] = string(text)
	}
	return known[o]
}

// fits tells whether two namespaces may be the same.
func fits(a, b string) bool { return a == b || a == "" || b == "" }

// find returns an object, or nil. One that names the namespace is better than one that names none.
func (c *cluster) find(kind, namespace, name string) (found *object) {
	for _, o := range c.named[[2]string{kind, name}] {
		if o.Metadata.Namespace == namespace || found == nil && fits(o.Metadata.Namespace, namespace) {
			found = o
		}
	}
	return found
}

// selects tells whether the selector of an object matches the pods of another.
func (o *object) selects(other *object) bool {
	return fits(o.Metadata.Namespace, other.Metadata.Namespace) && o.Spec.Selector.matches(other.labels())
}

// expose marks the systems that requests reach from outside.
func (c *cluster) expose() {
	for _, o := range c.objects["Service"] {
		for _, s := range c.selected[o] {
			s.Exposed = s.Exposed || o.Spec.Service.Type == "LoadBalancer" || o.Spec.Service.Type == "NodePort"
			s.noteIf(o.Spec.Service.SessionAffinity == "ClientIP", noKey+"sessionAffinity")
		}
	}
	for _, kind := range slices.Concat(kinds["networking.k8s.io"], kinds["gateway.networking.k8s.io"], []string{"Route"}) {
		for _, o := range c.objects[kind] {
			// A route whose parents are Services is one within a mesh.
			outer := kind == "Ingress" || kind == "Route" || slices.ContainsFunc(o.Spec.Routes.ParentRefs, func(r reference) bool { return r.Kind != "Service" })
			for _, to := range c.backends(o) {
				behind := c.resolve(to.Name, cmp.Or(to.Namespace, o.Metadata.Namespace))
				_, isAction := o.Metadata.Annotations.Others["alb.ingress.kubernetes.io/actions."+to.Name] // such as a redirect
				if behind == nil && !isAction && objectName.MatchString(to.Name) {
					c.absentBackends = append(c.absentBackends, to.Name)
				}
				for _, s := range behind {
					s.Exposed = s.Exposed || outer
					s.gatekeepers = append(s.gatekeepers, o.gatekeepers()...)
				}
			}
		}
	}
}

func (o *object) gatekeepers() []workload.Setting {
	address, has := o.Metadata.Annotations.Others["nginx.ingress.kubernetes.io/auth-url"]
	if !has {
		return nil
	}
	return []workload.Setting{{Name: "auth-url", Value: address.Value}}
}

func (c *cluster) backends(o *object) (all []reference) {
	backends := []backend{o.Spec.Routes.Backend, o.Spec.Routes.DefaultBackend}
	for _, rule := range o.Spec.Routes.Rules {
		all = append(all, rule.BackendRefs...)
		for _, path := range rule.HTTP.Paths {
			backends = append(backends, path.Backend)
		}
		if bool(rule.Timeouts || rule.Retry) || len(rule.BackendRefs) > 1 {
			c.note(o.Kind+" "+o.Metadata.Name, "its time-outs, retries and weights are not read")
		}
	}
	for _, b := range backends {
		all = append(all, reference{Name: cmp.Or(b.Service.Name, b.ServiceName)})
	}
	return all
}

const noKey = "nines has no key for "

func (c *cluster) note(subject, text string) { c.subjects[text] = append(c.subjects[text], subject) }

func (c *cluster) noteUnused(o *object, used bool) {
	if !used {
		c.note(o.Kind+" "+o.Metadata.Name, "left out, because its target is not in the manifests")
	}
}

// notes says each thing once, with all that it is about.
func (c *cluster) notes() (all []string) {
	for text, subjects := range c.subjects {
		slices.Sort(subjects)
		all = append(all, words.Some(slices.Compact(subjects), 3)+": "+text)
	}
	slices.Sort(all)
	var counts []string
	for _, kind := range slices.Sorted(maps.Keys(c.unread)) {
		counts = append(counts, fmt.Sprint(c.unread[kind], " ", words.Agree(c.unread[kind], kind, words.Plural(kind))))
	}
	if counts != nil {
		all = append(all, "not read: "+words.List(counts, "and"))
	}
	return all
}
