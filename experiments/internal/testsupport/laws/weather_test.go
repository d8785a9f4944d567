package laws

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/systems"
)

// A fault is left out only if it has no target, however late it strikes.
func TestWeathersKeepTheirFaults(t *testing.T) {
	registry := systems.Builtin()
	s := New(registry, registry.System("raft"), false)
	for _, w := range s.fitting() {
		settings := s.under(w, []string{system(store, "raft"), system(helper, "service")})
		for _, fault := range w.faults {
			if !slices.ContainsFunc(settings, func(setting string) bool { return strings.HasSuffix(setting, fault) }) {
				t.Errorf("the weather %s lacks %s", w.name, fault)
			}
		}
	}
}
