package tier

import (
	"flag"
	"os" //nines:allow environment no simulation runs here
	"testing"
)

// deferred is the line that .ci/tests looks for.
const deferred = "left to the middle tier: NINES_MIDDLE=1"

func quick() bool {
	// Whoever records golden files anew wants all of them.
	if rewrite := flag.Lookup("rewrite"); rewrite != nil && rewrite.Value.String() == "true" {
		return false
	}
	return os.Getenv("NINES_MIDDLE") == "" && os.Getenv("NINES_LONG") == ""
}

// Middle skips the test in the quick tier.
func Middle(t testing.TB) {
	t.Helper()
	if quick() {
		t.Skip(deferred)
	}
}

// Size returns small in the quick tier and full in the others, such as a number of seeds
// or a list of cases.
func Size[T any](t testing.TB, small, full T) T {
	t.Helper()
	if quick() {
		t.Log(deferred)
		return small
	}
	return full
}
