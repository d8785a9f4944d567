// Package callgraph finds in spans who calls whom, how often, in which order and for how long.
//
//	spans ──tree──▶ traces ──walk──▶ visits ──▶ endpoints with calls and times, links, loads
//
// The result depends on the set of spans alone. Times are compared only within one process,
// because clocks differ. Across processes only durations are.
//
// # Glossary
//
//   - Visit: one request or message that a service has handled, with the calls made for it.
//   - Route: what a visit was asked for, as its spans say. Several routes may be one endpoint.
//   - Run: the calls of one visit to one endpoint that follow or overlap each other.
//   - Slot: the runs of all visits that are the same call in the program.
//   - Choice: slots that only some visits have, and that depend on each other. Each traced
//     combination of them is a branch.
//   - Need: the share of an endpoint's requests that cannot do without a system. Choices keep it
//     within an endpoint. Where it depends on the caller, the endpoint is split.
//   - Own time: the duration of a visit without the time in which it waited for calls.
package callgraph
