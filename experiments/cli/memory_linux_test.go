//go:build amd64 && !race

package cli_test

import (
	"os/exec"
	"strings"
	"testing"

	"nines/sim/tier"
)

// The calls pile up at c, which the estimate does not foresee.
func TestGuardStopsUnderUlimit(t *testing.T) {
	tier.Middle(t)
	run := exec.Command("sh", "-c", "ulimit -v 2000000 && GOMAXPROCS=2 exec nines run - -q -o out")
	run.Dir, run.Stdin = t.TempDir(), strings.NewReader(`
systems:
  a: {kind: service, calls: {b: {times: 40, parallel: true}}}
  b: {kind: service, calls: {c: {times: 40, parallel: true}}}
  c: {kind: service, service: 1s}
load: {users: {calls: a, open: 200/s, deadline: 20s}}
measure: {to: 4s}`)
	said, _ := run.CombinedOutput()
	if code := run.ProcessState.ExitCode(); code != 2 || !strings.Contains(string(said), "nines: the runs need more memory") {
		t.Errorf("exit code %d:\n%.1000s", code, said)
	}
}
