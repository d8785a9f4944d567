// Package year estimates the availability of a year, risk by risk.
//
// A year has too many requests to simulate. But it has few faults, and most of the time
// nothing changes. So the work is divided:
//
//  1. A calendar lays out the faults of many thousand years, without any system. It tells
//     how often each risk strikes, and how often it meets others.
//  2. Some incidents of each sort are simulated as episodes, at the full load.
//  3. An episode skips ahead when nothing changes any more. The skipped time counts at the
//     rate of failure that was measured just before.
//
// One episode looks like this:
//
//	fault       |--------------- 1 hour ---------------|
//	requests  ..xxx.......(         skipped            )x.......
//	               steady                                  quiet
//
// The smallest program is
//
//	study, err := year.New(scenario, year.Options{Goal: 0.9995})
//	err = study.Refine(year.WorkPerSecond)
//	result := study.Result(0.95)
//
// # Faults that meet
//
// The cost of a year is the sum of what each fault adds to the faults before it. A fault f
// that meets the earlier faults E adds x(E, f) − x(E), where x is the bad time of a run. Of
// this, x(f) − x() goes to the row of f, and the rest to the row of the meeting. All four
// runs have the same weather. So nothing counts twice, and a harmless fault costs nothing.
// E may be any number of faults. The sum stays right if faults are frequent, and even if
// the system is never without one.
//
// Each row is a stratum with a regression estimator on the length of the fault, and rows get
// episodes by Neyman allocation (Cochran, Sampling Techniques, chapters 5 and 7).
//
// # Glossary
//
//   - risk: a fault that has a rate.
//   - incident: one strike of a risk, with the faults that it brings along.
//   - episode: the simulation of an incident, until the system is quiet again.
//   - bad minute: a minute in which all requests fail, or two in which half of them do.
//   - budget: the bad minutes that the goal allows in a year.
//   - collapse: requests still fail although every fault is over.
//
// # Limits
//
// Each episode begins with the system as the scenario builds it. What an incident leaves behind
// in a quiet system, such as a leader in another region, is forgotten. The load is constant.
// Rates are those of the long run, not of the first year of new machines.
package year
