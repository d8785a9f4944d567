// Package policies are the keys of a scenario that say what stands around the
// operations which a load or a system asks another system for.
//
//	load:
//	  users: {calls: web, open: 60/s, timeout: 300ms, retry: 2}
//	systems:
//	  web: {kind: service, calls: {db: {timeout: 100ms, breaker: resilience4j}}}
//
// The keys are the same in all places. A kind of system that asks others embeds
// Policies in its options and appends Params to its own:
//
//	type options struct {
//		policies.Policies
//		...
//	}
//
// Settings then returns what an ask.Caller takes; package ask says in which order
// the policies stand around an attempt.
//
// # Glossary
//
//   - timeout: bounds one attempt; retry: attempts after one that has failed
//   - budget: bounds all retries of a machine together
//   - breaker: after too many failures it refuses all attempts for a while
//   - bulkhead: bounds how many operations are under way
//   - fallback: an answer without the system, when it gives none
//   - read-level, write-level: consistency levels, which the store defines. The first
//     level on an operation's way counts: that of its step, its load, a service, the store
//
// # Sources
//
// The presets of breakers are the defaults of resilience4j and sony/gobreaker, those
// of budgets come from Brooker's token bucket, gRPC and the AWS SDK.
package policies
