// Package fleet fits a model of failures to a log of outages, and holds the fits of published fleets.
//
// The model has two parts. Each machine fails and is repaired independently of the others. Besides,
// shocks arrive at random, and each takes every machine down with one probability (the binomial
// failure rate model; Vesely, 1977). A frequent shock that hits few machines stands for bad weeks,
// and a rare one that hits most for outages of the whole fleet.
//
//	outages.Log ──▶ census ──▶ overlap ──▶ Model
//	                how long D machines    how often k of n
//	                were down at once      random ones were
//
// The smallest program is
//
//	f, err := fleet.Of(log, 400, time.Hour)
//	fmt.Println(f.Whole.Life, f.Whole.Every, f.Whole.Hits)
//
// A fit decides the events of a run, so it has the same bits everywhere: it uses the logarithm and the
// exponential of sim/dist, converts each product that is added, and is rounded to a few digits. A change
// to its result changes the digests of scenarios with the key records.
//
// # Glossary
//
//   - quorum: so many machines down of a group, such as 3 of 5. The group is chosen at random from the fleet.
//   - downtime: the share of the time in which at least so many are down. Failovers do not count.
//   - misfit: a quorum whose downtime in the model is far from that in the log.
package fleet
