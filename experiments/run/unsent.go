package run

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
	"nines/sim/words"
)

// Unsent returns a warning for each kind of message that the scenario names and no first
// run has sent. The decoder cannot find such a slip, because protocols do not declare
// their messages.
func (r *Result) Unsent() (warnings []string) {
	var named, sent []string
	observed := r.Variants[:min(len(r.Variants), observedMax)]
	for _, v := range observed {
		if v.Scenario.Computed() {
			continue
		}
		named = append(named, v.Scenario.Topology.Kinds()...)
		for _, e := range v.Scenario.Measures {
			if kinds := e.Args["kinds"]; e.Measure.Traffic && kinds != "" {
				named = append(named, strings.Split(kinds, "+")...)
			}
		}
	}
	for i := 0; i < len(observed) && named != nil; i++ {
		first := r.first(i)
		if first == nil {
			return nil // it may have sent anything
		}
		for _, counts := range first.Messages {
			sent = words.Once(sent, counts.Kind)
		}
	}
	for _, kind := range named {
		if slices.Contains(sent, kind) {
			continue
		}
		hint := "kinds that were sent: " + strings.Join(sent, ", ")
		if near := words.Nearest(kind, sent); near != "" {
			hint = fmt.Sprintf("did you mean %q?", near)
		}
		warnings = words.Once(warnings, fmt.Sprintf("no message of the kind %q was sent in the first run; %s", kind, hint))
	}
	return warnings
}

// Caveats returns those of the scenario, and the warnings of Unsent. Package report adds what the runs have not shown.
func (r *Result) Caveats() caveat.List {
	all := r.File.Caveats.Without(caveat.TooManyOperations) // report names what was left out
	for i := range min(len(r.Variants), observedMax) {
		if len(r.Runs) == 0 || r.Of(i)[0].Events > repeatedMax { // merged shards could not tell, and must give the same list
			return all
		}
	}
	for _, warning := range r.Unsent() {
		all = all.With(caveat.New(caveat.UnsentMessage, nil, warning))
	}
	return all
}

// repeatedMax is how many events a run may have to be made again for a warning: a second or two.
const repeatedMax = 1_000_000

// first returns what was observed of the first run of a variant. One that was kept by a shard
// or an interrupted execution is made again; the result is nil if it is too long for that.
func (r *Result) first(variant int) *experiments.Observation {
	v := &r.Variants[variant]
	if v.First != nil || len(r.Runs) == 0 || r.File.Unrepeatable != nil || r.Of(variant)[0].Events > repeatedMax {
		return v.First
	}
	again, err := v.Scenario.Run(sim.Options{Seed: r.Seed})
	if err != nil {
		return nil
	}
	return again
}
