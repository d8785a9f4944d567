package quorum

import (
	"nines/experiments"
	"nines/experiments/systems/internal/shared"
)

func invariants() *experiments.Measure {
	const doc = "Whether the store kept the guarantees of its consistency levels. They are checked against the disks whenever a machine " +
		"sends an acknowledgement. A replica has every write that it acknowledges, and never reverts to an older value. An acknowledged write is " +
		"on as many replicas as its level requires. A read returns the newest value among as many replicas as its level requires; with blocking " +
		"read repair, that many replicas then have the value. A hint is kept until it is delivered or expires."
	return shared.Invariants(doc, func(a account) experiments.Quantity { return a.invariants })
}
