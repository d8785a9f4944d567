// Package service makes machines with threads, queues and guarded calls a kind
// of system: the services of a call graph, with what stands around each call.
//
//	systems:
//	  web: {kind: service, machines: 3, threads: 50, calls: {pay: {timeout: 300ms, retry: 2, breaker: resilience4j}}}
//	  pay: {kind: service, service: exponential(20ms)}
//
// # Fallbacks
//
// The measures linearizable and stale take a store and its fallback as one. A fallback that keeps
// no values gives answers that are counted and not judged. A queue gets a write as publish, and no
// reads. A fallback store takes the time of the call's query, too.
//
// In the harvest, a call that a fallback system has answered counts with the harvest of that
// answer. Its part is missing if only the first system leads to a store, or if the fallback is asked
// for another operation. A call that nobody waits for, or that chance has left out, has no part.
//
// # Cycles
//
// Calls may come back to another endpoint of a service, also through a cache, a queue or a log.
//
// # Deployments
//
// The selectors web.a1, random(1, web) and each(web) hit machines that hold a pod. They choose
// among as many pods as the key machines says, even if an autoscaler has added more. A site, or the
// service as a whole, includes the spare machines, so maintenance of web.a also closes the spares
// of that site. A pod that is replaced goes to another site if its own is silent. Only a release or
// maintenance spreads the pods again. A rollback also follows if none of the new pods answers.
//
// The autoscaler sees the CPU between the last two readings. Each pod's use is rounded up to a
// millicore, and the mean down to a per cent. A use on the edge of the tolerance, such as 88%
// against 80%, changes nothing. A target that busy cores cannot exceed gets a warning.
//
// # In a year
//
// An episode begins with the pods where earlier incidents have left them, and no time is skipped
// while a version leaks. With an autoscaler and a load curve, the episodes without a fault go
// through a whole period, unless the autoscaler has nothing to do between the trough and the peak.
// A rate limit has settled after three times its window, or the time that fills its bucket.
package service
