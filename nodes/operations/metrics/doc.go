// Package metrics is what a process tells a monitor about itself: counters that begin at zero
// when it starts, and are lost when it ends.
//
//	monitor ── Scrape ──▶ process
//	        ◀── Sample ──
//
// Whoever watches a system sees only samples. A process that is down or cut off sends none, and
// requests that never reached a process are in none.
//
// The smallest program counts a request, and reads the counters:
//
//	var s metrics.Sample
//	s.Observe(30*time.Millisecond, false)
//	s.SlowerThan(25 * time.Millisecond)
//
// # Glossary
//
//   - scrape: one reading of the counters of a process.
//   - reset: the counters begin at zero again, because the process has restarted.
//
// # Source
//
// The Prometheus documentation on metric types. The bounds of the histogram are the default
// buckets of its client libraries.
package metrics
