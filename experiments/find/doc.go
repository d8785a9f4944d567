// Package find looks for the cheapest design that meets some goals.
//
// The cost of a design is usually known without simulating it. So candidates are tested from
// the cheapest upwards. Each gets twice the work at each look, until its interval decides:
//
//	                    zone  goal
//	cost 3   |----o----|  :    |               missed at the first look
//	cost 4              |-:-o-||               missed at the fourth look
//	cost 5                :  |-|---o-----|     met: the best
//
// The smallest program is
//
//	search, err := find.New(file, find.Options{Registry: registry, Goals: goals, Vary: vary})
//	result, err := search.Run()
//
// The yield and the fulfilled share of a scenario with risks come from package year. Any other
// number comes from ordinary runs. A goal that these do not miss must also hold in the long run:
// over the episodes of a year if there are rare risks, and otherwise under a steady load.
//
// Over a year, shares, percentiles, mean latency and goodput add up, and anything else must hold in
// every episode. "Met" includes what a collapse that was never seen could cost, and all time that
// could not be simulated. A steady load has the mean rate of curves and of surges that repeat. It
// is judged once the systems have settled: work must not pile up, and a quota counts as used up. A
// goal about a whole run asks of it only that no work piles up, and that a count of 0 stays 0. A
// design is undecided if no steady runs can be made.
//
// With at most 12 candidates, those that are dearer than the best get some work too, for the
// figure. It shows the goal that most designs miss. The runner-up's difference to the best is
// paired: both meet the same faults and requests.
//
// # Measured costs
//
// A cost may have measures in it, such as "20 * utilisation(web)". Then every candidate gets a first
// look, because any may be the cheapest. The best and those whose cost cannot be told from its
// own get more runs, which are compared in pairs. Those that remain are the [Result.Rivals].
//
// The first look has 20 runs, or 6 if they are steady, of the scenario's own length. They also serve
// the goals. A measure that is the same in all of them counts as exact. The interval of a cost is its
// range over the ends of the measures' intervals, which assumes that it only rises, or only falls,
// with each. Runs are doubled up to six times, until the order is known, the difference is known to
// be below 1% of the cost, or the budget is short. An order of costs that stays open leaves the answer
// decided. It is undecided if the budget does not reach every candidate.
//
// # The highest load
//
// [Most] answers another question: how far may one number grow? It narrows the gap between a
// value that meets the goals and one that misses them, and names what is busiest.
//
//	climb, err := find.Most(file, file.Variants[0], "load.users.open", options)
//	limit, err := climb.Run()
//
// It leaves out the first fifth of each run, and makes runs longer while the latency drifts or a
// resource is nearly full. The two values of the answer get runs as long as the scenario's, up to
// 30,000 requests each, and are measured only after the systems have settled. Three shortcuts save
// that wait: a quota is used up, an overloaded autoscaler begins with all its pods, and a stock
// never sells out. An undecided value at which some runs collapse under a steady load is missed.
// The highest value must then hold in 96 runs or for 200,000 requests. No run measures more than
// 400,000.
//
// Where only the longer runs are missing for an answer, the search may take half as much again as
// its budget. It has no zone of indifference unless one is given. The bottleneck is a resource of a
// system, or of one machine if that has more work than the others.
//
// # Errors of judgement
//
// A chance of 5% for a wrong verdict is divided equally among all candidates, goals and
// looks (Bonferroni). So it does not matter in which order the search looks, or when it
// stops. The bound is as good as the intervals are. No candidate is judged by its
// neighbours, because more replicas are not always better. The problem is known as
// feasibility determination (Andradóttir and Kim, Naval Research Logistics 57, 2010).
//
// # Glossary
//
//   - candidate: a variant with one value for each path that is varied.
//   - probe: a value that Most has tried.
//   - look: a batch of work for a candidate, and the verdict after it.
//   - zone of indifference: by how much a candidate may miss a goal and still pass.
//     Without it, a candidate exactly at the goal could never be decided.
package find
