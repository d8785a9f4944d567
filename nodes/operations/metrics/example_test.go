package metrics_test

import (
	"fmt"
	"time"

	"nines/nodes/operations/metrics"
)

func ExampleSample_Since() {
	var s metrics.Sample
	s.Observe(3*time.Millisecond, false)
	s.Observe(4*time.Millisecond, false)
	earlier := s
	s.Observe(30*time.Millisecond, true)
	added := s.Since(earlier)
	fmt.Println(added.Requests, added.Errors, added.SlowerThan(25*time.Millisecond), added.SlowerThan(50*time.Millisecond))

	var restarted metrics.Sample
	restarted.Observe(time.Millisecond, false)
	fmt.Println(restarted.Since(s).Requests)
	// Output:
	// 1 1 1 0
	// 1
}
