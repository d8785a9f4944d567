package importer

import (
	"slices"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/workload"
	"nines/sim"
)

// This file applies service mesh settings. A workload's Policy holds the timeout, retry and limit keys for calls to
// it. BindsChannels means that it serves gRPC behind a Service that balances connections, not requests.

// channelStreams is an effectively unlimited number of concurrent streams, matching the default of a grpc-go
// server.
const channelStreams = "100000"

// egressOf returns how the calls of s leave its pod. A caller without a manifest is assumed to have an Istio
// sidecar.
func (d *draft) egressOf(s *callgraph.System) workload.Egress {
	if w := d.workloads[s]; w != nil {
		return w.Egress
	}
	return workload.ThroughIstio
}

// addMeshKeys adds the settings that the cluster network imposes on a call: the callee's Istio policy if the caller
// has a sidecar, or a single long-lived connection for a gRPC call without a proxy.
func (d *draft) addMeshKeys(k *mapBuilder, from *callgraph.System, c callgraph.Call) {
	callee, egress := d.workloads[c.To.System], d.egressOf(from)
	if callee == nil {
		return
	}
	if egress == workload.ThroughIstio {
		d.sidecar(k, callee.Policy, c)
	} else if callee.Policy != nil {
		d.note("Service %q has no Istio sidecar, so its calls get no timeouts, retries or limits from Istio's rules.", from.Name)
	}
	if egress == workload.Direct && callee.BindsChannels {
		var channel mapBuilder
		channel.setText("size", "1")
		channel.setText("streams", channelStreams)
		pool := channel.node()
		d.comments[pool] = comment{text: "one gRPC channel, which stays with one pod", guess: true}
		k.set("pool", pool)
	}
}

// dropSidecarKeys removes Istio's load balancing and outlier detection from s if any active caller has no sidecar.
// The callers' sidecars implement these features, but in a scenario the keys would apply to all callers.
func (d *draft) dropSidecarKeys(k *mapBuilder, s *callgraph.System) {
	isOfSidecar := func(e document.Entry) bool {
		// `eject` is outlier detection, `redispatch` retries on another machine, and `balance` is the algorithm.
		return slices.Contains([]string{"eject", "redispatch", "balance"}, e.Key.Text)
	}
	goesAround := func(from *callgraph.System) bool {
		return from.Kind == callgraph.Service && d.egressOf(from) != workload.ThroughIstio && getsRequests(from) && slices.Contains(callees(from), s)
	}
	if slices.ContainsFunc(*k, isOfSidecar) && slices.ContainsFunc(d.Systems, goesAround) {
		*k = slices.DeleteFunc(*k, isOfSidecar)
		d.note("A caller of %q has no sidecar, so Istio's load balancing and outlier detection are ignored for all its callers.", s.Name)
	}
}

// sidecar adds an Istio route policy to the settings of call c. The application's own traced retries take
// precedence, and so does a shorter traced timeout.
func (d *draft) sidecar(k *mapBuilder, policy []document.Entry, c callgraph.Call) {
	for _, e := range policy {
		limit, _ := sim.ParseDuration(e.Value.Text) // used only if the key is timeout
		switch {
		case e.Key.Text == "timeout" && c.Timeout > 0 && c.Timeout < limit:
		case e.Key.Text == "retry" && c.Retries > 0:
			d.note("Calls to %q use the retries seen in the traces, not those of its Istio route.", c.To.System.Name)
		default:
			k.set(e.Key.Text, e.Value)
		}
	}
}
