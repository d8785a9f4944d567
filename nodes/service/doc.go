// Package service is one machine of a service: requests wait for it, are worked
// on, and may need other systems before they are answered.
//
//	            ┌────────────────── Machine ───────────────────┐
//	            │  queue      threads or cores      calls      │
//	request ───▶│ ▢▢▢▢▢▢ ──▶ ▣ work for the ──▶ pay, then stock├──▶ response
//	            │            ▣ service time                    │
//	            └──────────────────────────────────────────────┘
//
// With Threads a request holds one of them from its turn to its answer, also
// while it waits for those it calls: a slow dependency then eats the threads of
// all who call it. With Cores alone it holds one only while it is worked on.
//
// # Calls
//
// A service asks other systems through package ask, with its policies around each
// call. It passes the user's operation on, or makes one of its own: to a store that
// has the answer, and to another one that keeps a note of it.
//
// With Endpoints, the service time and the calls depend on what a request names. A
// call may be repeated, left out by chance, made beside others, or not waited for.
//
// A request says how long its sender will wait for the answer, Remaining. That
// is the deadline of all calls made for it, so that nobody down the line goes on
// retrying for a caller who has hung up. What is on the queue is worked on all
// the same unless Cancel is set.
//
// # Overload
//
// A request that finds the queue full is Rejected, one that has waited longer
// than ShedAfter is Shed. With Cancel, a request whose sender has hung up is
// dropped when its turn comes. LastFirst serves the newest first.
//
// Before the queue stand the limits of [Overload], in this order: a rate, the priority, and an
// adaptive limit. An overloaded machine may also leave out its Optional calls. The answer then
// has a lower harvest. A slow client holds a thread until its request has arrived.
//
// Health checks wait in the same queue, as HTTP probes of a busy server do. So a
// machine that is overloaded fails them, and its balancer may take it out.
//
// The smallest program is a machine with one core and an endless queue, M/M/1:
//
//	o := service.Options{Service: dist.Exponential(20 * time.Millisecond)}
//	cluster.Add(nodes.Spec{
//		Name: "pay", CPU: o.CPU(), Boot: func() nodes.Protocol { return service.New(o) },
//	})
//
// # The ledger
//
// A Ledger outlives the incarnations of the service's machines and keeps when each
// request came, had its turn and left. It holds Little's law: the number of requests
// present, integrated over time, is the sum of their sojourns, to the nanosecond, or
// Close panics.
//
// # Glossary
//
//   - service time: how long a request keeps a thread or a core at work
//   - sojourn: from arrival to answer; wait: from arrival to its turn
//   - deadline propagation: a request carries how long it is still of use
//   - shed: dropped from the queue because it waited for too long
//   - degraded: answered with a fallback in the place of a call's result
//   - amplification: attempts per call
//
// # Sources
//
// J. D. C. Little: A proof for the queuing formula L = λW (Operations Research
// 9, 1961). M. Nygard: Release It! (2007), for the threads that all wait. Google:
// Site Reliability Engineering (2016), chapters 21 and 22, for deadlines,
// cancellation and shedding. N. Bronson et al.: Metastable failures in
// distributed systems (HotOS 2021).
package service
