package metrics

import (
	"time"

	"nines/sim"
)

// Scrape asks a process for its Sample. The answer does not wait behind requests.
type Scrape struct{}

// Bounds are those of the histogram of latencies.
var Bounds = [...]time.Duration{
	5 * time.Millisecond, 10 * time.Millisecond, 25 * time.Millisecond, 50 * time.Millisecond, 100 * time.Millisecond,
	250 * time.Millisecond, 500 * time.Millisecond, time.Second, 2500 * time.Millisecond, 5 * time.Second, 10 * time.Second,
}

// Sample counts the requests that one incarnation of a process has ended.
type Sample struct {
	Requests int64
	Errors   int64              // those of them that failed
	Slower   [len(Bounds)]int64 // those of them that took longer than each bound
}

// Observe counts a request.
func (s *Sample) Observe(took time.Duration, failed bool) {
	s.Requests++
	if failed {
		s.Errors++
	}
	for i := 0; i < len(Bounds) && took > Bounds[i]; i++ {
		s.Slower[i]++
	}
}

// SlowerThan returns how many requests took longer than a time. A time that is not in Bounds is
// rounded down to one, or up to the first.
func (s Sample) SlowerThan(d time.Duration) int64 {
	i := len(Bounds) - 1
	for i > 0 && Bounds[i] > d {
		i--
	}
	return s.Slower[i]
}

// Since returns what was counted after an earlier sample. If a counter has fallen, the process
// has restarted, and all that it counts is new.
func (s Sample) Since(earlier Sample) Sample {
	if s.Requests < earlier.Requests || s.Errors < earlier.Errors {
		return s
	}
	s.Requests, s.Errors = s.Requests-earlier.Requests, s.Errors-earlier.Errors
	for i := range s.Slower {
		s.Slower[i] = max(0, s.Slower[i]-earlier.Slower[i])
	}
	return s
}

// Plus returns the sum of two samples.
func (s Sample) Plus(other Sample) Sample {
	s.Requests, s.Errors = s.Requests+other.Requests, s.Errors+other.Errors
	for i := range s.Slower {
		s.Slower[i] += other.Slower[i]
	}
	return s
}

// Fold folds the sample into the digest of a run.
func (s Sample) Fold(d *sim.Digest) {
	d.Word(uint64(s.Requests))
	d.Word(uint64(s.Errors))
}
