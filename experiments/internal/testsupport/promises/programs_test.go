// Package promises tests that programs written for a release keep working.
// Nothing in testdata/_frozen is ever recorded again.
package promises

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"nines/sim/tier"
)

// TestStarters runs the tests that init wrote in each release. They build as packages
// of nines, which needs no network; .ci/starters builds them with their own go.mod.
func TestStarters(t *testing.T) {
	tier.Middle(t)
	if _, err := exec.LookPath("go"); err != nil || testing.Short() {
		t.Skip("no go command, or no time for it")
	}
	t.Parallel()
	starters, err := filepath.Glob("testdata/_frozen/*-init")
	if err != nil || len(starters) < 2 {
		t.Fatalf("starters %q, error %v", starters, err)
	}
	args := []string{"test", "-vet=off", "-v"}
	for _, dir := range starters {
		args = append(args, "./"+filepath.ToSlash(dir))
	}
	printed, err := exec.Command("go", args...).CombinedOutput()
	if err != nil || strings.Count(string(printed), "--- PASS: TestScenario") != len(starters) {
		t.Errorf("%v\n%s", err, printed)
	}
}
