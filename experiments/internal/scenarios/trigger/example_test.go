package trigger_test

import (
	"fmt"
	"time"

	"nines/experiments/internal/scenarios/trigger"
)

// A tenth of 100 calls a second fail, and six in a row open a breaker for a minute.
func ExampleTrigger_Share() {
	breaker := trigger.Trigger{Failures: 6, Window: 6, Lasts: time.Minute, Calls: 1e9, Failed: 1e8, PerSecond: 100}
	fmt.Printf("open for %.1f%% of the time\n", 100*breaker.Share())
	// Output: open for 0.6% of the time
}
