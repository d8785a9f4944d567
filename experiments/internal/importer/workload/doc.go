// Package workload holds what the readers of manifests and of Compose files have in common: which
// program a container runs, and whom it calls.
//
//	container ──Identify──▶ Program
//	settings  ──Follow────▶ calls, outside stores, missing calls
//	all of these ──Conclude──▶ what only the whole shows, such as a store that is known by its callers
//
// These are heuristics. Where they see a dependency but not its target, they record a [MissingCall],
// and the user is asked.
//
// # Privacy
//
// Only the [Settings] of a [Workload] hold values, and they do not print. Its other fields have the names of
// settings and of other workloads, but not even a host.
package workload
