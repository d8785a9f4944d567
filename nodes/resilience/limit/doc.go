// Package limit decides which requests a server takes: so many in a span of time, or so many
// at once. Its types are state machines without timers.
//
//	           ┌─ Counter ────────┐    ┌─ Adaptive ───────────┐
//	request ──▶│ too many lately? │───▶│ too many in progress?│──▶ work ──┐
//	           └──────────────────┘    └──────────▲───────────┘           │
//	                                              └─── how long it took ──┘
//
// The smallest program allows ten requests a second, and five at once:
//
//	rate, counter := limit.Rate{PerSecond: 10, Burst: 5}, limit.Counter{}
//	allowed := counter.Allow(&rate, now)
//
// # Where Vegas settles
//
// On c cores with a constant service time, Vegas settles at c + 3 to c + 6 below a limit of 100,
// and at c + 6 to c + 12 above; nines validate vegas checks that. It takes any rise in latency
// for a queue, so with exponential service times and 100 cores it stays near 30. It measures
// the latency without load again only after 15 to 30 windows for each unit of the limit.
//
// # Glossary
//
//   - token bucket: it holds Burst tokens and refills evenly; each request takes one
//   - sliding window: no span of that length has more than a number of allowed requests; it
//     is exact, and not estimated from two counters
//   - fixed window: the count begins anew at each multiple of that length
//   - Vegas: a limit that keeps a few requests waiting, which it infers from their latency
//   - AIMD: additive increase, multiplicative decrease
//   - probe: Vegas forgets the latency without load, and measures it again
//
// # Sources
//
// The token bucket decides as Limiter.Allow of golang.org/x/time/rate. The rules and defaults of
// Adaptive are those of VegasLimit, AIMDLimit and WindowedLimit in Netflix/concurrency-limits.
// That library probes under full load, so its limit drifts upwards during a long overload.
// Adaptive lowers the limit for a probe instead.
package limit
