package limit_test

import (
	"fmt"
	"time"

	"nines/nodes/resilience/limit"
	"nines/sim"
)

// A bucket of two tokens that gets ten a second, and a request every 40 ms.
func Example() {
	rate, counter := limit.Rate{PerSecond: 10, Burst: 2}, limit.Counter{}
	for i := range time.Duration(6) {
		fmt.Print(counter.Allow(&rate, sim.Start.Add(i*40*time.Millisecond)), " ")
	}
	// Output: true true false true false true
}

// A server with 100 cores is always as full as the limit allows.
func ExampleAdaptive() {
	a := limit.NewAdaptive(limit.Concurrency{}, sim.Key(1).At(0, 0))
	for range 50 {
		a.Observe(sim.Start, limit.Sample{Latency: time.Duration(max(100, a.Limit())) * time.Millisecond, InProgress: a.Limit()})
	}
	fmt.Println(a.Limit())
	// Output: 106
}
