package manifests

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
)

// system is a workload with the objects that it is made of.
type system struct {
	workload.Workload
	cluster     *cluster
	members     []*object // Deployments and their like; the one with the most pods is first
	services    []*object
	autoscalers map[*object]*object // by member
	budgets     []*object
	routes      []route // those of Istio's sidecars that lead to it
	outerRoutes []route // and those of its gateways
	rule        *object // its DestinationRule
	nodes       selection
	sharesNodes bool
	gatekeepers []workload.Setting // the addresses that an Ingress asks before each request to it
	mentions    []mention          // if it names no namespace
}

func (s *system) lead() *object    { return s.members[0] }
func (s *system) note(text string) { s.cluster.note(s.Name, text) }

func (s *system) noteIf(is bool, text string) {
	if is {
		s.note(text)
	}
}

func (s *system) guess(path, why string) {
	if s.Guesses == nil {
		s.Guesses = map[string]string{}
	}
	s.Guesses[path] = why
}

// controllerKinds has each owner before what it makes.
var controllerKinds = []string{"Rollout", "Deployment", "DeploymentConfig", "StatefulSet", "DaemonSet", "ReplicationController", "ReplicaSet", "Pod"}

// controllers returns the objects that run pods, without those that another one has made.
func (c *cluster) controllers() (all []*object) {
	taken := map[*object]bool{}
	makers := slices.Concat(c.operatedObjects(), c.objects["DeploymentConfig"])
	for _, kind := range slices.Concat(operatedKinds, controllerKinds) {
		for _, o := range c.objects[kind] {
			ref := o.Spec.Controller.WorkloadRef
			if source := c.find(ref.Kind, o.Metadata.Namespace, ref.Name); source != nil && kind == "Rollout" {
				rollout := *o
				rollout.Spec.Controller.Template, rollout.Spec.Selector = source.Spec.Controller.Template, source.Spec.Selector
				o, taken[source] = &rollout, true
			}
			switch {
			case taken[o], slices.ContainsFunc(makers, func(maker *object) bool { return maker.makes(o) }):
			case (kind == "Pod" || kind == "ReplicaSet") && len(o.Metadata.OwnerReferences) > 0:
				if !slices.ContainsFunc(all, func(owner *object) bool { return owner.selects(o) }) {
					c.unread[kind]++
				}
			case kind == "Pod" && o.Metadata.Annotations.Hook != "": // it may have the labels of a service, but is no replica
				c.note(kind+" "+o.Metadata.Name, "left out, because it is a test or hook of Helm")
			case len(o.pod().Containers) == 0:
				c.note(kind+" "+o.Metadata.Name, "left out, because it has no containers")
			default:
				all = append(all, o)
			}
		}
	}
	return all
}

// labelIndex has objects by the key and value of each label of their pods. It spares a large
// export the comparison of each Service with each controller.
type labelIndex map[[2]string][]*object

func indexByLabel(objects []*object) labelIndex {
	index := labelIndex{}
	for _, o := range objects {
		for key, value := range o.labels() {
			label := [2]string{key, value}
			index[label] = append(index[label], o)
		}
	}
	return index
}

// candidates returns the objects that have the rarest label of a selector, in their order.
// A Service without labels selects nothing.
func (index labelIndex) candidates(s *selector) []*object {
	if s == nil || len(s.MatchLabels) == 0 {
		return nil
	}
	var lists [][]*object
	for key, value := range s.MatchLabels {
		lists = append(lists, index[[2]string{key, value}])
	}
	return slices.MinFunc(lists, func(a, b []*object) int { return len(a) - len(b) })
}

// group makes a system of each controller, or of all that one Service selects.
func (c *cluster) group(controllers []*object) {
	chosen, alone, of := map[*object][]*object{}, map[*object]bool{}, map[*object]*system{}
	labelled := indexByLabel(controllers)
	for _, service := range c.objects["Service"] {
		for _, o := range labelled.candidates(service.Spec.Selector) {
			if service.selects(o) {
				chosen[service] = append(chosen[service], o)
			}
		}
		if len(chosen[service]) == 1 {
			alone[chosen[service][0]] = true
		}
	}
	add := func(name string, members ...*object) {
		s := &system{cluster: c, members: members, autoscalers: map[*object]*object{}}
		slices.SortStableFunc(members, func(a, b *object) int { return cmp.Compare(b.replicas(), a.replicas()) })
		s.Name, s.Namespace, s.Product = name, s.lead().Metadata.Namespace, s.lead().main().product()
		c.systems = append(c.systems, s)
		for _, o := range members {
			of[o] = s
		}
	}
	for _, service := range c.objects["Service"] {
		// A Service for metrics may select pods that do different things, and have Services of their own.
		if all := chosen[service]; len(all) > 1 && !slices.ContainsFunc(all, func(o *object) bool {
			return of[o] != nil || o.Metadata.Namespace != all[0].Metadata.Namespace || o.main().product() != all[0].main().product() ||
				(alone[o] || alone[all[0]]) && o.role() != all[0].role()
		}) {
			add(strings.TrimSuffix(service.Metadata.Name, "-headless"), all...)
		}
	}
	for _, o := range controllers {
		if of[o] == nil {
			add(o.Metadata.Name, o)
		}
	}
	c.attachServices(chosen, of)
}

// attachServices gives each Service the systems of the controllers that it has chosen, or else that of an operator.
func (c *cluster) attachServices(chosen map[*object][]*object, of map[*object]*system) {
	resources := c.operatedObjects()
	for _, service := range c.objects["Service"] {
		for _, o := range resources {
			if chosen[service] == nil && of[o] != nil && o.isBehind(service) {
				chosen[service] = []*object{o}
			}
		}
		for _, o := range chosen[service] {
			if s := of[o]; !slices.Contains(s.services, service) {
				s.services, c.selected[service] = append(s.services, service), append(c.selected[service], s)
			}
		}
		if chosen[service] == nil && service.Metadata.Name != "kubernetes" {
			c.note("Service "+service.Metadata.Name, "left out, because it selects no pods in the manifests")
		}
	}
}

// name gives each system a name of its own, and enters the hosts by which it is reached.
func (c *cluster) name() {
	uses, taken := map[string]int{}, map[string]bool{}
	for _, s := range c.systems {
		for _, service := range s.services {
			name := service.Metadata.Name
			c.hosts[name] = append(c.hosts[name], host{cmp.Or(service.Metadata.Namespace, s.Namespace), s})
			if s.Name == name+"-"+s.lead().labels()["version"] || s.Name == name+"-deployment" {
				s.Name = name
			}
		}
		if s.lead().Operated != nil {
			s.operate()
		} else if s.services == nil && c.find("Service", s.Namespace, s.Name) == nil {
			// An export may lack the Services, which are mostly named as their Deployments are.
			c.hosts[s.Name] = append(c.hosts[s.Name], host{s.Namespace, s})
		}
		uses[s.Name]++
	}
	for _, s := range c.systems {
		aliases, base := s.aliases(), s.Name
		if uses[base] > 1 && s.Namespace != "" {
			base += "-" + s.Namespace
		}
		name := base
		for i := 2; taken[name] || name != s.Name && uses[name] > 0; i++ {
			name = fmt.Sprint(base, "-", i)
		}
		s.Name, taken[name] = name, true
		for _, alias := range aliases {
			if alias != name && objectName.MatchString(alias) && !slices.Contains(s.Aliases, alias) {
				s.Aliases = append(s.Aliases, alias)
			}
		}
	}
	slices.SortFunc(c.systems, func(a, b *system) int { return strings.Compare(a.Name, b.Name) })
}

func (s *system) aliases() (all []string) {
	for _, v := range s.variables(s.lead().main()) {
		if v.Name == "otel_service_name" {
			all = append(all, v.Value)
		} else if _, rest, has := strings.Cut(","+v.Value, ",service.name="); has && v.Name == "otel_resource_attributes" {
			all = append(all, strings.Split(rest, ",")[0])
		}
	}
	for _, o := range slices.Concat(s.services, s.members) {
		if len(s.cluster.selected[o]) < 2 {
			all = append(all, o.Metadata.Name)
		}
	}
	if s.Operated {
		all = append(all, s.lead().Operated.Services...)
	}
	return append(all, s.lead().labels()["app"], s.lead().labels()["app.kubernetes.io/name"])
}

// describe fills in what is left of the workload, once all objects have found their systems.
func (s *system) describe() {
	if s.Product != "" {
		s.describeStore()
		return
	}
	k, policy := s.keys(), s.keys()
	s.cpu(k)
	s.mesh(k, policy)
	s.findChannels()
	k.group("deploy", "", s.deploy())
	s.autoscale(k)
	s.Keys, s.Policy = k.entries, policy.entries
	s.noteIf(len(s.members) > 1, "several deployments behind one Service are one system, with the settings of the largest")
}
