package kinds_test

import (
	"testing"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/kinds"
	"nines/experiments/systems"
)

func TestAFaultThatReplacesAnotherHasItsTraits(t *testing.T) {
	registry := systems.Builtin()
	crash, reboot := &experiments.FaultKind{Name: "crash", Doc: "mine"}, &experiments.FaultKind{Name: "reboot"}
	registry.Faults = append(registry.Faults, crash, reboot)
	if got := kinds.Fault(registry, "crash"); got.Doc != "mine" || !got.Traits.IsPlainCrash() {
		t.Errorf("crash is %+v", got)
	}
	if crash.Traits.IsPlainCrash() {
		t.Error("the program's own value was changed")
	}
	if got := kinds.Fault(registry, "reboot"); got != reboot {
		t.Errorf("reboot is %+v", got)
	}
	if got := kinds.Fault(registry, "meteor"); got != nil {
		t.Errorf("meteor is %+v", got)
	}
}
