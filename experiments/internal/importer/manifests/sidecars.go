package manifests

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
)

// namespace returns the metadata of a system's Namespace. It has no name if the manifests lack it.
func (s *system) namespace() metadata {
	all := s.cluster.objects["Namespace"]
	if s.Namespace == "" && len(all) == 1 {
		return all[0].Metadata
	}
	return given(s.cluster.find("Namespace", "", s.Namespace), object{}).Metadata
}

// The labels and their precedence follow Istio's webhook and its manual of the ambient mode, and Linkerd's injector.
const (
	injectLabel       = "sidecar.istio.io/inject"
	revisionLabel     = "istio.io/rev"
	ambientLabel      = "istio.io/dataplane-mode"
	waypointLabel     = "istio.io/use-waypoint"
	linkerdAnnotation = "linkerd.io/inject"
)

// refusesSidecar tells that Istio leaves the pods alone, whatever their namespace says.
func (o *object) refusesSidecar() bool {
	wish := strings.ToLower(cmp.Or(o.labels()[injectLabel], o.podMetadata().Annotations.Inject))
	return o.pod().HostNetwork.Value || !slices.Contains([]string{"", "true", "yes", "y", "on"}, wish)
}

// injected tells whether the manifests show that the pods get Istio's sidecar.
func (s *system) injected() bool {
	o, space := s.lead(), s.namespace()
	switch policy := space.Labels["istio-injection"]; {
	case s.hasContainer("istio-proxy"):
		return true
	case o.refusesSidecar():
		return false
	case policy != "":
		return policy == "enabled"
	}
	// The webhook selects by labels. So the annotation only suggests that an unknown namespace has one.
	isSuggested := space.Name == "" && o.podMetadata().Annotations.Inject == "true"
	return isSuggested || o.labels()[injectLabel] == "true" || space.Labels[revisionLabel]+o.labels()[revisionLabel] != ""
}

func (o *object) hasContainer(name string) bool {
	is := func(c container) bool { return c.Name == name }
	return slices.ContainsFunc(o.pod().Containers, is) || slices.ContainsFunc(o.pod().InitContainers, is)
}

// hasContainer also looks at exported pods, which show what was injected.
func (s *system) hasContainer(name string) bool {
	o := s.lead()
	return o.hasContainer(name) || slices.ContainsFunc(s.cluster.objects["Pod"], func(pod *object) bool { return o.selects(pod) && pod.hasContainer(name) })
}

func (s *system) hasLinkerd() bool {
	o := s.lead()
	wish := cmp.Or(o.podMetadata().Annotations.Others[linkerdAnnotation].Value, s.namespace().Annotations.Others[linkerdAnnotation].Value)
	return s.hasContainer("linkerd-proxy") || (wish == "enabled" || wish == "ingress") && !o.pod().HostNetwork.Value
}

// dataplaneMode returns "ambient" or "none" if the manifests tell.
func (s *system) dataplaneMode() string {
	return cmp.Or(s.lead().labels()[ambientLabel], s.namespace().Labels[ambientLabel])
}

// hasWaypoint tells whether calls from the ambient mesh to a system pass a proxy that applies Istio's rules.
func (s *system) hasWaypoint() bool {
	return slices.ContainsFunc(s.services, func(o *object) bool {
		name := cmp.Or(o.Metadata.Labels[waypointLabel], s.namespace().Labels[waypointLabel])
		return name != "" && name != "none"
	})
}

// followWaypoints is for a caller in the ambient mesh. It has one Egress, so the rules count only if
// they do for all its callees. If these are unknown, they are taken to be like itself.
func (s *system) followWaypoints() {
	callees := slices.DeleteFunc(slices.Clone(s.cluster.systems), func(to *system) bool { return !slices.Contains(s.Calls, to.Name) })
	if slices.ContainsFunc(callees, (*system).hasWaypoint) && s.Product == "" {
		s.DoubtRedundancy("waypoint", "its calls pass a waypoint of Istio, which has one pod unless it is scaled")
	}
	if len(callees) == 0 {
		callees = []*system{s}
	}
	if slices.ContainsFunc(callees, func(to *system) bool { return to.Product == "" && !to.hasWaypoint() }) {
		s.Egress = workload.Direct
	}
}

// findSidecars tells which systems make their calls through a mesh. A namespace is often labelled by hand. So
// where Istio has rules, pods are in its mesh unless they, their Namespace or their neighbours show otherwise.
func (c *cluster) findSidecars() {
	hasRules := len(c.objects["VirtualService"])+len(c.objects["DestinationRule"]) > 0
	hasWaypoints := slices.ContainsFunc(c.systems, (*system).hasWaypoint)
	showsInjection := map[string]bool{} // by namespace
	for _, s := range c.systems {
		showsInjection[s.Namespace] = showsInjection[s.Namespace] || s.injected()
	}
	for _, s := range c.systems {
		mode := s.dataplaneMode()
		isUntold := s.namespace().Name == "" && mode == "" && !showsInjection[s.Namespace]
		switch {
		case s.injected():
		case s.hasLinkerd():
			s.Egress = workload.ThroughOtherMesh
		case mode == "ambient" || isUntold && hasWaypoints:
			s.followWaypoints()
		case !hasRules || !isUntold || s.lead().refusesSidecar():
			s.Egress = workload.Direct
		}
	}
}

// findChannels tells whether the Service of several pods balances only the connections of gRPC.
func (s *system) findChannels() {
	if s.most() < 2 || !s.multiplexes() {
		return
	}
	s.BindsChannels = slices.ContainsFunc(s.services, func(o *object) bool { return o.multiplexes() && o.Spec.Service.ClusterIP != "None" })
	s.noteIf(!s.BindsChannels, "its Service is headless, so its gRPC clients are taken to balance each request; by default they stay with one pod")
}

func (s *system) multiplexes() bool { return slices.ContainsFunc(s.services, (*object).multiplexes) }

// multiplexes tells whether a port of a Service is declared to speak HTTP/2.
func (o *object) multiplexes() bool {
	for _, port := range o.Spec.Service.Ports {
		declared := strings.ToLower(cmp.Or(port.AppProtocol, port.Name))
		protocol, _, _ := strings.Cut(declared, "-")
		if slices.Contains([]string{"grpc", "http2", "kubernetes.io/h2c"}, protocol) || strings.HasSuffix(declared, "-grpc") {
			return true
		}
	}
	return false
}
