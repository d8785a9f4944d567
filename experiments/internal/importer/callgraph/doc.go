// Package callgraph infers a service dependency graph from spans: which endpoint calls which, how often, in
// what order and for how long.
//
// [Infer] works in these steps:
//
//  1. Link the spans of each trace into a tree (tree.go), and correct for sampling (sampling.go).
//  2. Walk each tree to find the requests that services handled and the calls that they made (walk.go,
//     messages.go). Guess the target of each call that has no server span (unanswered.go).
//  3. Group the requests into endpoints (endpoints.go), and find the entry points (entries.go).
//  4. Infer retries, timeouts and fallbacks (policy.go).
//  5. Split the endpoints whose dependencies vary with the caller (needs.go, split.go).
//  6. Infer the order of each endpoint's calls (runs.go, calls.go, align.go) and its branches (choices.go).
//  7. Infer concurrency limits (waits.go), and fit distributions to the times (times.go, fit.go).
//
// The result depends only on the set of spans. Clocks can be skewed, so timestamps are compared only within one
// process. Across processes, only durations are compared. Times are in nanoseconds unless stated otherwise.
//
// # Glossary
//
//   - Visit: one request or message that a service handled, with the calls that it made to handle it.
//   - Route: the operation that a visit requested, as its spans name it. Several routes can form one endpoint.
//   - Run: consecutive or overlapping calls from one visit to one endpoint. The calls A A B A are three runs.
//   - Call site: the place in the traced program that makes a call. It groups the corresponding runs of all visits.
//   - Stage: call sites whose calls start together.
//   - Choice: a group of correlated call sites that only some visits reach. Each traced combination is a branch.
//   - Need: the share of an endpoint's requests that depend on a given system. Choices preserve this share
//     within an endpoint. If it varies with the caller, the endpoint is split.
//   - Self time: the duration of a visit, excluding the time that it waited for its calls.
package callgraph
