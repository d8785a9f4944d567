package run

import (
	"fmt"
	"slices"
	"strings"

	"nines/sim/words"
)

// Unsent returns a warning for each kind of message that the scenario names and no first
// run has sent. The decoder cannot find such a slip, because protocols do not declare
// their messages.
func (r *Result) Unsent() (warnings []string) {
	var named, sent []string
	for _, v := range r.Variants {
		if v.First == nil {
			continue
		}
		for _, counts := range v.First.Messages {
			sent = words.Once(sent, counts.Kind)
		}
		named = append(named, v.Scenario.Topology.Kinds()...)
		for _, e := range v.Scenario.Measures {
			if kinds := e.Args["kinds"]; e.Measure.Traffic && kinds != "" {
				named = append(named, strings.Split(kinds, "+")...)
			}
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
