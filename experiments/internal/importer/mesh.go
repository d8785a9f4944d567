package importer

import (
	"slices"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/workload"
	"nines/sim"
)

// channelStreams stands for no limit, as in the server of grpc-go.
const channelStreams = "100000"

func (d *draft) egressOf(s *callgraph.System) workload.Egress {
	if w := d.workloads[s]; w != nil {
		return w.Egress
	}
	return workload.ThroughIstio
}

// mesh adds what the cluster's network does with a call.
func (d *draft) mesh(k *keys, from *callgraph.System, c callgraph.Call) {
	callee, egress := d.workloads[c.To.System], d.egressOf(from)
	if callee == nil {
		return
	}
	if egress == workload.ThroughIstio {
		d.sidecar(k, callee.Policy, c)
	} else if callee.Policy != nil {
		d.note("%s has no sidecar of Istio, so its calls get no time-outs, retries or limits from Istio's rules.", from.Name)
	}
	if egress == workload.Direct && callee.BindsChannels {
		var channel keys
		channel.say("size", "1")
		channel.say("streams", channelStreams)
		pool := channel.node()
		d.comments[pool] = comment{"one gRPC channel, which stays with one pod", true}
		k.set("pool", pool)
	}
}

// dropSidecarKeys removes what only the sidecars of callers do, if a caller has none. These keys would act for all.
func (d *draft) dropSidecarKeys(k *keys, s *callgraph.System) {
	isOfSidecar := func(e document.Entry) bool {
		return slices.Contains([]string{"eject", "redispatch", "balance"}, e.Key.Text)
	}
	goesAround := func(from *callgraph.System) bool {
		return from.Kind == callgraph.Service && d.egressOf(from) != workload.ThroughIstio && reached(from) && slices.Contains(callees(from), s)
	}
	if slices.ContainsFunc(*k, isOfSidecar) && slices.ContainsFunc(d.Systems, goesAround) {
		*k = slices.DeleteFunc(*k, isOfSidecar)
		d.note("A caller of %s has no sidecar, so Istio's balancing and outlier detection are left out for all its callers.", s.Name)
	}
}

// sidecar adds its policy. It acts beside that of the program, which the traces have shown.
func (d *draft) sidecar(k *keys, policy []document.Entry, c callgraph.Call) {
	for _, e := range policy {
		limit, _ := sim.ParseDuration(e.Value.Text) // only that of a time-out is used
		switch {
		case e.Key.Text == "timeout" && c.Timeout > 0 && c.Timeout < limit:
		case e.Key.Text == "retry" && c.Retries > 0:
			d.note("Calls of %s have the retries that the traces show, and not those of its route.", c.To.System.Name)
		default:
			k.set(e.Key.Text, e.Value)
		}
	}
}
