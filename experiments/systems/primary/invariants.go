package primary

import (
	"nines/experiments"
	"nines/experiments/systems/internal/shared"
)

func invariants() *experiments.Measure {
	const doc = "Whether replication kept the guarantees that its settings imply. They are checked against the disks whenever a machine " +
		"sends an acknowledgement. A standby has every entry that it acknowledges, and a vote is on disk before it is sent. An acknowledged " +
		"write is on as many standbys as the keys `ack` (acknowledgements per write) and `in-sync` (the in-sync replica set) require. Three more invariants are checked if the settings guarantee them: standbys " +
		"reject a deposed primary, an election has one winner, and each new primary has all acknowledged writes. These three no longer apply " +
		"once a disk has lost synced data."
	return shared.Invariants(doc, func(a account) experiments.Quantity { return a.invariants })
}
