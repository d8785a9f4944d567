package monitor

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads/measure"
)

const (
	failuresLeast      = 3  // of an outage
	failuresPerSuccess = 9  // in an outage, at least
	successesToEnd     = 10 // in a row end an outage, however long it was
)

// outage is a time in which nine tenths of the requests of a load or of an endpoint failed, or
// were not fulfilled. The same share makes a single point of failure.
type outage struct {
	measure.Outage
	symptom  string        // a clause that says what failed
	grace    time.Duration // for which work may wait before anybody need notice
	doubtful bool          // its work still waits, and may yet be done
}

// outages returns those of some loads that last at least tau, the earliest first. They may overlap,
// because the same trouble can show in a load and in each of its endpoints.
func outages(o *experiments.Observation, args experiments.Arguments, tau time.Duration) []outage {
	window := o.Scenario.Window
	var total, partial []outage
	look := func(ops []ask.Entry, load, how string, like outage) {
		ops = sent(ops, window.From, window.To)
		var asked []string
		for _, e := range ops {
			asked = words.Once(asked, askedFor(e))
		}
		for _, one := range append(asked, "") {
			like.symptom = strings.TrimSpace("at least 90% of the "+one) + " requests from " + strconv.Quote(load) + " " + how
			chosen := slices.DeleteFunc(slices.Clone(ops), func(e ask.Entry) bool { return one != "" && askedFor(e) != one })
			for _, like.Outage = range mostlyFailed(chosen, tau, window.To) {
				partial = append(partial, like)
			}
		}
	}
	var all []ask.Entry
	for _, name := range args.Loads() {
		ops := sent(o.Load(name).Operations, window.From, window.To)
		look(ops, name, "failed", outage{})
		if grace := o.Scenario.Load(name).FulfilWithin; fates.Differs(o.Scenario, name) {
			look(fates.Entries(o, name, fates.Failed), name, "were not completed", outage{})
			look(fates.Entries(o, name, fates.Late), name, "were not completed in time", outage{grace: grace})
			look(fates.Entries(o, name, fates.Waiting), name, "are not completed yet", outage{grace: grace, doubtful: true})
		}
		all = append(all, ops...)
	}
	slices.SortStableFunc(all, func(a, b ask.Entry) int { return cmp.Compare(a.Invoke, b.Invoke) })
	for _, out := range measure.Outages(all, tau, failuresLeast, window.To) {
		total = append(total, outage{Outage: out, symptom: "no request from " + strconv.Quote(args["load"]) + " succeeded"})
	}
	found := append(total, partial...)
	slices.SortStableFunc(found, func(a, b outage) int { return cmp.Compare(a.From, b.From) })
	return found
}

// askedFor returns the endpoint of an operation, or else its verb.
func askedFor(e ask.Entry) string {
	if e.Endpoint != nil {
		return e.Endpoint.Name
	}
	return e.Verb.Name
}

// mostlyFailed returns the stretches in which nine tenths of the operations failed. The failures
// themselves must span tau, or the wait for the next request to a rare endpoint would count.
func mostlyFailed(ops []ask.Entry, tau time.Duration, end sim.Time) (found []measure.Outage) {
	for len(ops) > 0 {
		length, failed := failingPrefix(ops)
		if failed >= failuresLeast && ops[length-1].Invoke.Sub(ops[0].Invoke) >= tau {
			out := measure.Outage{From: ops[0].Invoke, To: end, Offered: failed}
			if length < len(ops) {
				out.To, out.Over = ops[length].Invoke, true
			}
			found = append(found, out)
		}
		ops = ops[max(1, length):]
	}
	return found
}

// failingPrefix returns the prefix in which failures exceed nine tenths by the most. It ends there,
// so that a long outage does not take in the milder trouble that follows it.
func failingPrefix(ops []ask.Entry) (length int, failed int64) {
	var failures, excess, most, inRow int64
	for i := 0; i < len(ops) && excess >= 0 && inRow < successesToEnd; i++ {
		if ops[i].Succeeded() {
			excess, inRow = excess-failuresPerSuccess, inRow+1
			continue
		}
		if failures, excess, inRow = failures+1, excess+1, 0; excess >= most {
			length, failed, most = i+1, failures, excess
		}
	}
	return length, failed
}
