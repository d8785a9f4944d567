package focus_test

import (
	"fmt"
	"testing"

	"nines/experiments/internal/testsupport/focus"
)

// recorder notes how a test would have ended.
type recorder struct {
	testing.TB
	end string
}

func (r *recorder) Skip(...any)  { r.end = "skipped" }
func (r *recorder) Fatal(...any) { r.end = "failed" }

func TestAnySystemOfAnyVariantCounts(t *testing.T) {
	const text = `
systems: {web: {kind: service, calls: {db: {}}}, db: {kind: postgres}}
load: {users: {calls: web, open: 1/s}}
measure: {to: 10s}
study: {variants: {first: {}, second: {systems.db.kind: raft}}}
`
	for names, want := range map[string]string{
		"": "ran", "service": "ran", "primary": "ran", "redis": "ran", "raft": "ran", "queue,primary": "ran",
		"queue": "skipped", "kafka,etcd": "skipped",
		"primry": "failed", "primary,": "failed",
	} {
		t.Setenv("NINES_KINDS", names)
		r := &recorder{TB: t, end: "ran"}
		focus.Text(r, text)
		if r.end != want {
			t.Errorf("with %q the test %s, want: %s", names, r.end, want)
		}
	}
}

func TestTooFew(t *testing.T) {
	for _, c := range []struct {
		names       string
		good, tried int
		want        bool
	}{
		{"", 93, 100, false},
		{"", 92, 100, true},
		{"primary", 0, 0, false},
		{"primary", 5, 7, false}, // a chance of 8%
		{"primary", 4, 7, true},  // 0.97%
	} {
		t.Setenv("NINES_KINDS", c.names)
		if got := focus.TooFew(c.good, c.tried, 93); got != c.want {
			t.Errorf("%+v: %t", c, got)
		}
	}
}

func ExampleTooFew() {
	fmt.Println(focus.TooFew(95, 100, 90), focus.TooFew(50, 100, 90))
	// Output: false true
}
