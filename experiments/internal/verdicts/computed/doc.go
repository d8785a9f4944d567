// Package computed is the contract with kinds of systems that can replace runs by a computation, as
// hdfs does with fidelity: stripes. Where experiments.Rare refines one measure that runs also count,
// a computation gives all measures of a system at once, and no world is built.
//
//	kind ── Options ──▶ decode  leaves out what needs messages, and says so
//	                ──▶ run     calls Compute once for each point, and makes metrics of its values
//	                ──▶ year    names the Settings that select the computation, if it has no estimate itself
//
// Scenario.Run refuses such a scenario. Its run.Run has no events and no quantities. Its digest is that
// of the values, and it carries their caveats. A results folder keeps the values in its summary.
package computed
