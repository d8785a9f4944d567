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

// injection returns "true" or "false" if the pods say whether they want Istio's sidecar.
func (o *object) injection() string {
	return cmp.Or(o.labels()["sidecar.istio.io/inject"], o.podMetadata().Annotations.Inject)
}

// injected tells whether the manifests show that the pods get Istio's sidecar.
func (s *system) injected() bool {
	o, space := s.lead(), s.namespace().Labels
	if o.hasSidecar() || slices.ContainsFunc(s.cluster.objects["Pod"], func(pod *object) bool { return o.selects(pod) && pod.hasSidecar() }) {
		return true
	}
	return o.injection() != "false" && space["istio-injection"] != "disabled" &&
		(o.injection() == "true" || space["istio-injection"] == "enabled" || space["istio.io/rev"]+o.labels()["istio.io/rev"] != "")
}

func (o *object) hasSidecar() bool {
	is := func(c container) bool { return c.Name == "istio-proxy" }
	return slices.ContainsFunc(o.pod().Containers, is) || slices.ContainsFunc(o.pod().InitContainers, is)
}

// findSidecars tells which systems make their calls through a mesh. A namespace is often labelled by hand. So
// where Istio has rules, pods are in its mesh unless they, their Namespace or their neighbours show otherwise.
func (c *cluster) findSidecars() {
	hasRules := len(c.objects["VirtualService"])+len(c.objects["DestinationRule"]) > 0
	showsInjection := map[string]bool{} // by namespace
	for _, s := range c.systems {
		showsInjection[s.Namespace] = showsInjection[s.Namespace] || s.injected()
	}
	for _, s := range c.systems {
		const linkerd = "linkerd.io/inject"
		space := s.namespace()
		switch {
		case s.injected() || space.Labels["istio.io/use-waypoint"] != "":
		case cmp.Or(s.lead().podMetadata().Annotations.Others[linkerd].Value, space.Annotations.Others[linkerd].Value) == "enabled":
			s.Egress = workload.ThroughOtherMesh
		case !hasRules || s.lead().injection() == "false" || space.Name != "" || showsInjection[s.Namespace]:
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
