package importer

import (
	"math"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
)

// consumersMax bounds the machines that a group adds to a scenario.
const consumersMax = 200

// consumers lets each service that reads a topic keep up with it.
func (d *draft) consumers(k *keys, s *callgraph.System, kind string) {
	var groups keys
	names, partitions := callgraph.Names{"broker": true, "controller": true, "partition": true, "offsets": true, "leader": true, "balancer": true}, int64(1)
	for _, e := range s.Consumers {
		var call, calls, group keys
		if hasEndpoints(e.System) {
			call.say("do", e.Name)
		}
		calls.set(e.System.Name, call.node())
		needed := int64(math.Ceil(3 * s.Endpoints[0].Rate * d.handling(e)))
		if kind != "kafka" && kind != "log" {
			if k.set("calls", calls.node()); kind != "rabbitmq" {
				k.set("prefetch", d.capacity(number(int64(min(roundUp(float64(max(100, 2*needed))), 100_000))), "traces show no limit"))
			}
			return
		}
		count := document.NewText(number(max(e.System.Machines, 1)))
		if needed > max(e.System.Machines, 1) {
			count = d.capacity(number(min(needed, consumersMax)), "enough for the load")
		}
		if d.untraced[e.System] { // a single one would count the failure of the service a second time
			needed = min(max(2, d.workloads[e.System].Machines), consumersMax)
			count = d.explained(number(needed), "they only fetch for "+e.System.Name+", which fails by itself")
		}
		if partitions = max(partitions, e.System.Machines, min(needed, consumersMax)); count.Text != "1" {
			group.set("consumers", count)
		}
		if group.set("calls", calls.node()); e.Errors > 0 {
			group.set("on-failure", d.guess("skip", "traces do not show what becomes of a message that fails"))
		}
		groups.set(groupName(names, e.System.Name), group.node())
	}
	if d.untraced[s] && losesPartitions(d.workloads[s]) { // guessed ones would turn its outage into a partial one
		partitions = 1
	}
	if partitions > 1 {
		k.set("partitions", d.capacity(number(partitions), "one for each consumer"))
	}
	if groups != nil {
		k.set("groups", groups.node())
	}
}

// handling returns the seconds that a consumer needs for a message in the scenario, where it makes all calls of its batch.
func (d *draft) handling(e *callgraph.Endpoint) float64 {
	trip, calls := 2*d.Link.Mean()/1e9, 0.0
	for _, c := range e.Calls {
		calls += c.Chance * (trip + c.To.Latency.Seconds())
	}
	return trip + e.Latency.Seconds() + calls
}

// groupName ends in no digit, because a selector would take that for the number of a consumer.
func groupName(names callgraph.Names, service string) string {
	for name := service; ; name += "-group" {
		if last := name[len(name)-1]; !names[name] && (last < '0' || last > '9') {
			names[name] = true
			return name
		}
	}
}
