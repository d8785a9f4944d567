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
// # Measured costs
//
// A cost may have measures in it, such as "20 * utilisation(web)". Then every candidate gets a first
// look, because any may be the cheapest. The best and those whose cost cannot be told from its
// own get more runs, which are compared in pairs. Those that remain are the [Result.Rivals].
//
// # The highest load
//
// [Most] answers another question: how far may one number grow? It narrows the gap between a
// value that meets the goals and one that misses them, and names what is busiest.
//
//	climb, err := find.Most(file, file.Variants[0], "load.users.open", options)
//	limit, err := climb.Run()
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
