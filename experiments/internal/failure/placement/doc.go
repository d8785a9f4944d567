// Package placement finds out where earlier faults leave the pods on shared nodes. Kubernetes never
// rebalances, so the harm of a crash depends on what has happened since the last rollout.
//
//	          spread      2 is away    2 is back    rollout
//	node 1    [a  ]       [a b]        [a b]        [a  ]
//	node 2    [b  ]                    [   ]        [b  ]
//	                                   |-- days: a crash of node 1 takes both --|
//
// A [Cluster] runs only the scheduler, without requests, probes or messages, so centuries of faults
// take a fraction of a second. Its [History] divides each class of a risk by the pods that an
// incident takes. A rare gathering is then a failure mode with trials of its own, which a few
// trials from random layouts would miss.
//
// The smallest program is
//
//	history := placement.Survey(world, scenario.Faults).Replay(drawer, risks, seed)
//	classes := history.Divide(risks[0])
//	placement.Arrange(freshWorld, classes[0].Cases[0][0].Layout)
//
// The number of pods stays that of the surveyed world, and a rollout takes no time.
//
// # Glossary
//
//   - layout: the node of each pod.
//   - gathered: all pods of a deployment are on one node or in one zone, although it has others.
//   - batch: a part of a history. The differences between batches give the error of a share.
package placement
