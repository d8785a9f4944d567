package measures

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
)

// traffic returns the measures of what operations cost on the network.
func traffic() []*experiments.Measure {
	args := []experiments.Arg{
		{Name: "of", Type: experiments.ArgText, Doc: "a system, or all workloads joined by +"},
		{Name: "kinds", Type: experiments.ArgText, Optional: true, Doc: "kinds of message as `nines trace` shows them, joined by +; default: all"},
	}
	return []*experiments.Measure{
		{Name: "messages", Args: args, Unit: experiments.PerOperation, Whole: true, Traffic: true, Check: checkTraffic,
			Evaluate: perOperation(func(v experiments.Volume) int64 { return v.Messages }),
			Clause:   "the operations of OF took VALUE KINDS messages each",
			Label:    "KINDS messages per operation of OF",
			Title:    "KINDS messages per operation",
			Example:  "messages(store)",
			Doc: "The number of messages sent per operation, over the whole run including the time after the last request (`measure.drain`). Background traffic such as heartbeats counts too. " +
				"For a system, it counts the messages between the system's machines, and excludes client requests and responses. " +
				"For workloads, it counts all messages on the network, so you must name every workload. " +
				"Messages that a machine sends to itself do not count, nor do a link's duplicates and retransmissions."},
		{Name: "bytes", Args: args, Unit: experiments.PerOperation, Whole: true, Traffic: true, Check: checkTraffic,
			Evaluate: perOperation(func(v experiments.Volume) int64 { return v.Bytes }),
			Clause:   "the operations of OF took VALUE bytes of KINDS messages each",
			Label:    "bytes of KINDS messages per operation of OF",
			Title:    "bytes of KINDS messages per operation",
			Example:  "bytes(store)",
			Doc: "The number of bytes sent per operation. It counts the same messages as the measure `messages`. " +
				"Within a replicated store or a cache, a message has 64 bytes of headers, and 8 bytes for each key, value or other number. Real values are often larger. " +
				"A message that does not declare its size counts as 128 bytes."},
	}
}

func checkTraffic(s *experiments.Scenario, args experiments.Arguments) error {
	if s.System(args["of"]) != nil {
		return nil
	}
	loads := strings.Split(args["of"], "+")
	for _, name := range loads {
		if !slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return l.Name == name }) {
			return fmt.Errorf("expected one system, or all workloads joined by +, found %q", name)
		}
	}
	for _, l := range s.Loads {
		if !slices.Contains(loads, l.Name) {
			return fmt.Errorf("messages cannot be attributed to one workload: name all workloads, including %q", l.Name)
		}
	}
	return nil
}

// perOperation divides a part of the traffic by the operations of a system or of all loads.
func perOperation(part func(experiments.Volume) int64) func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
	return func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		q := experiments.Quantity{Unit: experiments.PerOperation}
		of, kinds := args["of"], strings.Split(args["kinds"], "+")
		ofLoads := o.Scenario.System(of) == nil
		for _, a := range o.Askings {
			if a.To == of || ofLoads && o.Scenario.System(a.From) == nil && !a.Journal.OfBackup {
				q.Den += a.Journal.Len()
			}
		}
		for flow, volume := range o.Traffic {
			if (ofLoads || flow.System == of) && (args["kinds"] == "" || slices.Contains(kinds, flow.Kind)) {
				q.Num += part(volume)
			}
		}
		return q
	}
}
