package decode_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
)

// The keys before the empty segment are missing in most of these paths, so the overlay has no value for them.
func TestAnEmptyStepInAPathIsAnError(t *testing.T) {
	const scenario = "systems: {s: {kind: raft}}\nload: {l: {calls: s, open: 1/s}}\nmeasure: {to: 1s}\n"
	for _, path := range []string{".a", "a.", "a..b", "faults.", "links..x", "study..x", "systems.s..x", "systems.s.detector.", "systems.s.x.y..z"} {
		for _, c := range []struct {
			more     string
			settings []string
		}{
			{settings: []string{path + "=1"}},
			{settings: []string{path + "=~"}},
			{more: fmt.Sprintf("study: {variants: {v: {%q: 1}}}", path)},
			{more: fmt.Sprintf("study: {axes: {%q: [1, 2]}}", path)},
			{more: fmt.Sprintf("mutant: {m: {%q: 1}}", path)},
		} {
			if _, err := decode.File("s.yaml", []byte(scenario+c.more), c.settings, systems.Builtin()); err == nil {
				t.Errorf("%s%s is accepted", c.more, c.settings)
			} else if c.more == "" && !strings.Contains(err.Error(), "an empty segment") {
				t.Errorf("%s: the error does not name the empty segment: %v", c.settings, err)
			}
		}
	}
}
