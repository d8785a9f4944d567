// Package spof looks for single points of failure.
//
// It crashes each machine, system, site and region in turn, without repair, and compares the run with
// a fault-free baseline that uses the same random numbers. Below, x is a failed request.
//
//	          loss               horizon
//	baseline   |..................|
//	web.a1     |xx.x.x............|                          recovers
//	db.leader  |xxxxxxxxxxxxxxxxxx|xxxxxxxx..........|       recovers, slowly
//	redis.b1   |xxxxxxxxxxxxxxxxxx|xxxxxxxxxxxxxxxxxxxxxx|   lasting outage
//
// The impact of a failure (Harm) is the share of each workload's requests lost within the horizon.
// Its Outcome describes the steady state after the systems have reacted. A run ends once the outcome
// is clear, plus a safety margin if requests fail or slow down. A run that reaches its simulation limit
// first is undecided. Limits count events, not wall time, so results do not depend on the computer.
//
// The smallest program is
//
//	study, err := spof.New(file, variant, spof.Options{Registry: registry})
//	result, err := study.Run()
//
// # Which failures are simulated
//
// Every machine is crashed, unless its kind declares some machines equivalent. The machines of a service
// at one site are equivalent, except with ip-hash, pinned clients or a co-located system. Sites and
// single-machine systems come first, so that an interrupted study has covered the likeliest findings.
//
// Pods on a node pool fail with their nodes. If earlier outages can move all pods of a deployment to
// one node or site, that node or site is crashed a second time, with the pods there.
//
// Each failure gets one run. Within the simulation limit, it gets up to six if its outcome is uncertain
// or runs are cheap, and three if the table shows an impact below 100%. A failure is undecided if its
// run needs more than 20 million events or 500,000 requests; more than 20 failures share 400 million
// events. A kind without an Outlook is assumed to react within the sum of its three longest timers.
//
// The growth of a backlog counts as failed requests. Declined requests are excluded. Machine, site and
// region failures with lasting errors are ranked first, and the others follow by impact.
//
// # What it shares with year
//
// Package trial provides machine equivalence, waiting at a reduced load, resource levels and stress
// tests. A run has the full load up to the horizon, unless all its requests fail, and also whenever only
// some fail. It continues while a resource such as a thread pool is filling up, and until each kind of
// call that could begin to fill one has been made often enough. If the first run has no lasting outage,
// its final state is stress-tested. A state that collapses then gets a soak test, as does one in which
// chance may trip a health check, liveness probe, circuit breaker or outlier ejection.
//
// # Glossary
//
//   - loss: the permanent failure of one machine, system, site or region.
//   - stage: a variant without its faults and surges, whose workloads never end.
//   - request class: the requests of a workload with the same operation or endpoint, such as its writes.
//   - flow: the work of a request class that finishes in a time span, and the growth of its backlog.
//   - sample: the result of one run of a failure.
//   - horizon: the window after the crash in which lost requests are counted.
//   - stress test: pausing each bottleneck and emptying the caches, to see whether the system recovers.
//   - soak test: a long run at the full load, to see whether chance alone triggers an outage.
package spof
