// Package stripes estimates how often the blocks of an hdfs are unreadable or lost, by following one.
//
// Unreadable time, losses and repair traffic are sums over blocks, so one block suffices for a fleet
// of any size. The protocol's [hdfs.Planner] places it, ranks its repair, deletes its surplus and
// decodes it. Only what depends on the other blocks is modelled: the repair queue, and how full
// DataNodes are.
//
//	new layout ─▶ ages at the real rates ─▶ fault ─▶ fault ─▶ fault ─▶ unreadable, or lost
//	                    ▲                     │        │        │
//	                    └──── whole again, perhaps more crowded ┘
//
// Each arrow to the right is rare, so none is waited for. A history goes on without a further fault,
// and offers each fault that might have come as a branch, weighted by its exact rate. Branches are
// sorted into strata, and each stratum follows a sample of them with the whole weight. The share of
// the time in which a write finds too few DataNodes needs no sampling.
//
// # The smallest program
//
// Describe a [Fleet], and call [Fleet.Estimate]. See the example. docs/evidence/stripes-method.md has
// the assumptions and the evidence.
//
// # Glossary
//
//   - hazard: a fault that arrives at a constant rate
//   - shock: a hazard that hits each of its machines, disks or racks with one probability, all at once
//   - blow: one way in which a hazard can strike the block, by how many replicas it hits
//   - whole: nothing happens to the block without a further fault
//   - crowding: the most replicas in one failure domain, such as a rack
//   - fill: the bytes of a DataNode, over their mean
//   - doubt: the factor by which a history's weight may be wrong, because it rests on a model
//   - batch: an independent estimate; the spread of batches gives the sampling error
//
// # Sources
//
// The sampler is splitting with Russian roulette, known as weight windows in particle transport and
// as the weighted ensemble in molecular dynamics. The queue follows the NameNode of package hdfs.
package stripes
