package check_test

import (
	"strings"
	"testing"

	"nines/workloads/check"
	"nines/workloads/history"
)

// A later attempt is told by the name that it has everywhere, 7.1, and not by the number
// that stands for it.
func TestReasonsNameAttempts(t *testing.T) {
	h, err := history.Parse(`
1   a/0 1s..2s write k0 1   -> ok
7.1 a/0 3s..4s write k0 7.1 -> ok
9.2 b/0 5s..6s read  k0     -> 1
`)
	if err != nil {
		t.Fatal(err)
	}
	v := check.Linearizable(h, 0)
	if reason := v.Reason.String(); !strings.Contains(reason, "read #9.2 returned 1 although write #7.1 of") {
		t.Errorf("%v: %s", v.Status, reason)
	}
}
