package manifests

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
)

// This file detects service meshes. A system's members are its controllers, such as Deployments. Product is the kind
// of a store or broker, and "" for a service. DoubtRedundancy records a question for the user about a possible single
// point of failure.

// namespace returns the metadata of a system's Namespace. It has no name if the manifests lack it.
func (s *system) namespace() metadata {
	all := s.cluster.objects["Namespace"]
	if s.Namespace == "" && len(all) == 1 {
		return all[0].Metadata
	}
	return valueOr(s.cluster.find("Namespace", "", s.Namespace), object{}).Metadata
}

// The labels and their precedence follow Istio's webhook and its manual of the ambient mode, and Linkerd's injector.
const (
	injectLabel       = "sidecar.istio.io/inject"
	revisionLabel     = "istio.io/rev"
	ambientLabel      = "istio.io/dataplane-mode"
	waypointLabel     = "istio.io/use-waypoint"
	linkerdAnnotation = "linkerd.io/inject"
)

// refusesSidecar reports whether the pods opt out of Istio's sidecar injection, whatever their namespace says.
func (o *object) refusesSidecar() bool {
	wish := strings.ToLower(cmp.Or(o.labels()[injectLabel], o.podMetadata().Annotations.Inject))
	return o.pod().HostNetwork.Value || !slices.Contains([]string{"", "true", "yes", "y", "on"}, wish)
}

// hasIstioSidecar reports whether the manifests show that the pods get Istio's sidecar.
func (s *system) hasIstioSidecar() bool {
	o, space := s.largestMember(), s.namespace()
	switch policy := space.Labels["istio-injection"]; {
	case s.hasContainer("istio-proxy"):
		return true
	case o.refusesSidecar():
		return false
	case policy != "":
		return policy == "enabled"
	}
	// The injection webhook selects by label, so the annotation alone does not enable it. But if the Namespace is not
	// in the manifests, the annotation suggests that it has the label.
	isSuggested := space.Name == "" && o.podMetadata().Annotations.Inject == "true"
	return isSuggested || o.labels()[injectLabel] == "true" || space.Labels[revisionLabel]+o.labels()[revisionLabel] != ""
}

func (o *object) hasContainer(name string) bool {
	is := func(c container) bool { return c.Name == name }
	return slices.ContainsFunc(o.pod().Containers, is) || slices.ContainsFunc(o.pod().InitContainers, is)
}

// hasContainer reports whether the system's pods have the named container. It also checks exported Pod objects,
// which include injected sidecars.
func (s *system) hasContainer(name string) bool {
	o := s.largestMember()
	return o.hasContainer(name) || slices.ContainsFunc(s.cluster.objects["Pod"], func(pod *object) bool { return o.selects(pod) && pod.hasContainer(name) })
}

func (s *system) hasLinkerd() bool {
	o := s.largestMember()
	wish := cmp.Or(o.podMetadata().Annotations.Others[linkerdAnnotation].Value, s.namespace().Annotations.Others[linkerdAnnotation].Value)
	isInjected := (wish == "enabled" || wish == "ingress") && !o.pod().HostNetwork.Value
	return s.hasContainer("linkerd-proxy") || isInjected
}

// dataplaneMode returns Istio's dataplane mode label of the pods or their namespace: "ambient", "none" or "".
func (s *system) dataplaneMode() string {
	return cmp.Or(s.largestMember().labels()[ambientLabel], s.namespace().Labels[ambientLabel])
}

// hasWaypoint reports whether calls from the ambient mesh to a system pass a proxy that applies Istio's rules.
func (s *system) hasWaypoint() bool {
	return slices.ContainsFunc(s.services, func(o *object) bool {
		name := cmp.Or(o.Metadata.Labels[waypointLabel], s.namespace().Labels[waypointLabel])
		return name != "" && name != "none"
	})
}

// followWaypoints sets the Egress of a caller in Istio's ambient mesh, where rules apply only to callees behind a
// waypoint proxy. A workload has a single Egress, so the rules are kept only if every service that it calls has a
// waypoint. If no callee is known, the caller's own waypoint decides.
func (s *system) followWaypoints() {
	callees := slices.DeleteFunc(slices.Clone(s.cluster.systems), func(to *system) bool { return !slices.Contains(s.Calls, to.Name) })
	if slices.ContainsFunc(callees, (*system).hasWaypoint) && s.Product == "" {
		s.DoubtRedundancy("waypoint", "its calls pass through an Istio waypoint, which has one pod unless it is scaled")
	}
	if len(callees) == 0 {
		callees = []*system{s}
	}
	if slices.ContainsFunc(callees, func(to *system) bool { return to.Product == "" && !to.hasWaypoint() }) {
		s.Egress = workload.Direct // no mesh rule applies to its calls
	}
}

// findSidecars sets each system's Egress, which says whether its calls go through a service mesh.
//
// Namespaces are often labelled for injection outside the manifests. So if there are Istio rules, a pod is assumed
// to be in the mesh unless it, its Namespace or other pods in that namespace indicate otherwise.
func (c *cluster) findSidecars() {
	hasRules := len(c.objects["VirtualService"])+len(c.objects["DestinationRule"]) > 0
	hasWaypoints := slices.ContainsFunc(c.systems, (*system).hasWaypoint)
	showsInjection := map[string]bool{} // by namespace
	for _, s := range c.systems {
		showsInjection[s.Namespace] = showsInjection[s.Namespace] || s.hasIstioSidecar()
	}
	for _, s := range c.systems {
		mode := s.dataplaneMode()
		isUnspecified := s.namespace().Name == "" && mode == "" && !showsInjection[s.Namespace]
		isAssumedInMesh := hasRules && isUnspecified && !s.largestMember().refusesSidecar()
		switch {
		case s.hasIstioSidecar(): // keeps the default, ThroughIstio
		case s.hasLinkerd():
			s.Egress = workload.ThroughOtherMesh
		case mode == "ambient", isUnspecified && hasWaypoints:
			s.followWaypoints()
		case !isAssumedInMesh:
			s.Egress = workload.Direct
		}
	}
}

// findPinnedGRPCChannels sets BindsChannels. A Service with a cluster IP balances connections rather than requests,
// so each long-lived gRPC channel stays with one pod.
func (s *system) findPinnedGRPCChannels() {
	if s.maxPods() < 2 || !s.speaksHTTP2() {
		return
	}
	s.BindsChannels = slices.ContainsFunc(s.services, func(o *object) bool { return o.speaksHTTP2() && o.Spec.Service.ClusterIP != "None" })
	s.noteIf(!s.BindsChannels, "its Service is headless, so its gRPC clients are assumed to balance each request; by default they stay with one pod")
}

func (s *system) speaksHTTP2() bool { return slices.ContainsFunc(s.services, (*object).speaksHTTP2) }

// speaksHTTP2 reports whether a port of a Service is declared to speak HTTP/2.
func (o *object) speaksHTTP2() bool {
	for _, port := range o.Spec.Service.Ports {
		declared := strings.ToLower(cmp.Or(port.AppProtocol, port.Name))
		protocol, _, _ := strings.Cut(declared, "-")
		if slices.Contains([]string{"grpc", "http2", "kubernetes.io/h2c"}, protocol) || strings.HasSuffix(declared, "-grpc") {
			return true
		}
	}
	return false
}
