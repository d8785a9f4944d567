package longwork_test

import (
	"fmt"
	"time"

	"nines/experiments/internal/scenarios/longwork"
)

// Reports take an hour. Two in the first minute may become 100, but two in ten minutes do not.
func ExampleUse_MayFill() {
	for _, since := range []time.Duration{time.Minute, 10 * time.Minute} {
		fmt.Println(longwork.Use{Holds: time.Hour, SinceChange: since, InUse: 2, Limit: 100}.MayFill())
	}
	// Output:
	// true
	// false
}
