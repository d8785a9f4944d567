// Package plan chooses the next trials of a study, and says when it can end. It simulates nothing,
// and no bound depends on it: a poor choice only wastes work. Only the length of the soaks is its decision.
//
// Each mode of a single incident gets one sample first. From then on, each doubt offers the
// cheapest work that can reduce it, and those offers win that take away most minutes for an event:
//
//	doubt                                     work
//	targets or lengths that were not tried    a sample of each
//	sampling error, or too few samples        more samples
//	time that a sample has not simulated      the same sample, with more effort
//	a state that may collapse; the peak       a stress
//	outages that a soak has shown             further soaks
//	how often faults meet                     a longer calendar
//
// The first soaks are no offer. [Planner.Soaks] names them, and a goal is not met before they are made.
//
// The smallest program is
//
//	round := plan.Planner{Estimate: e, Goal: goal, Costs: stage.Costs()}.Next(1_000_000)
package plan
