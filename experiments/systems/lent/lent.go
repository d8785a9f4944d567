package lent

import (
	"embed"
	"slices"

	"nines/experiments"
	"nines/nodes"
	protocol "nines/nodes/storage/lent"
)

//go:embed lessons references
var files embed.FS

var (
	departure = &nodes.Event{Name: "departure", Unit: "departed devices", Doc: "an owner has left for good with all devices, and newcomers take their places"}
	loss      = &nodes.Event{Name: "loss", Unit: "lost files", Fatal: true,
		Doc: "a file was lost, because too few good pieces are left on any device, or the broker's database is gone; the broker may not know"}
)

// Kind is storage on devices that strangers lend.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "lent",
		Doc: "Paid storage on the spare disks of strangers, after Storj and Tahoe-LAFS. Each key is a file, which a load reads, replaces or deletes as a whole. " +
			"Files are erasure-coded, and each piece is with another owner. Devices sleep at night, leave for good, and may cheat. " +
			"One broker lists the pieces, audits the devices, repairs files and pays. Selectors know the roles device and broker, as in pool.device3 and pool.broker. " +
			"A device that loses its disk comes back as a newcomer. A run begins with all pieces of the first files handed out, also to cheats, and needs no load.",
		Differences: differences(),
		Exceptions:  exceptions(),
		Verbs:       protocol.Verbs,
		Transfers:   true,
		Usual:       []string{"readable(%s)", "lost(%s)", "price(%s)", "repair-traffic(%s)", "intact(%s)"},
		Events:      append(slices.Clip(protocol.Events), departure, loss),
		Measures:    slices.Concat(ofFiles(), ofMoney(), rules()),
		Files:       files,
		New:         func() experiments.Options { return new(options) },
	}
}

func exceptions() []experiments.Exception {
	const broker = "There is one broker, and nothing can be read or written while its site is down."
	const money = "Prices change the measures price and earnings. No device acts on them, so they change nothing that happens in a run."
	return []experiments.Exception{
		{Law: experiments.Effect, Case: "prices.storage", Reason: money},
		{Law: experiments.Effect, Case: "prices.repair", Reason: money},
		{Law: experiments.Effect, Case: "prices.margin", Reason: money},
		{Law: experiments.Symmetry, Case: "of a site in three zones", Reason: broker},
		{Law: experiments.Symmetry, Case: "of a site over regions", Reason: broker},
	}
}

func differences() []experiments.Difference {
	all := []experiments.Difference{
		{
			Product: "Storj", ID: "single-broker", Direction: "pessimistic",
			When: "hit(crash|kill|pause|amnesia:broker) > 0",
			Text: "Its satellite is many machines and a replicated database. Here the broker is one machine, whose card carries all repairs. Its database survives all but amnesia, and does not rot.",
		},
	}
	for _, text := range []string{
		"It cuts files into segments, each with its own pieces, and encrypts them. Here a file is one segment, and all files have one size.",
		"It repairs when the healthy pieces are at its threshold or below. Here a file is repaired below threshold, so Storj's 35 is threshold: 36.",
		"It audits one stripe of a segment on all its nodes, and the code shows who is wrong, so a node with more data has more audits. Here each device has as many, by audit.every, and one piece is checked against its hash. An audit takes no bandwidth.",
		"A node that takes an audit and does not answer is asked again for the same piece, and fails after some tries. Here silence is never a failure, and no cheat makes use of that.",
		"Whether the reads of a repair count as audits is a setting, which is off in its source. Here they always do, unless there are no audits.",
		"It suspends a node that is online in less than 60 % of its audits, and gives a new node little data until it is vetted. Here every device that is present gets pieces alike.",
		"It pays for downloads of clients too, holds back a part of the pay of the first months, and lets a node hand over its pieces before it leaves. None of that is modelled, and no owner reacts to a price.",
		"Its nodes offer a limited space, and their lines are slower up than down. Here space has no limit, and reads and writes share the speed in line.",
	} {
		all = append(all, experiments.Difference{Product: "Storj", Text: text})
	}
	for _, text := range []string{
		"It has no broker, no audits and no pay. Its clients find shares by asking the servers, and a file is repaired only when a client checks it. The nearest is audit: 0s with repair.every, but the broker remains a single point of failure.",
		"It puts several shares on one server if there are too few, as long as shares.happy servers have different ones. Here a device never has two pieces of a file, so there must be as many devices as pieces. shares.happy is write.",
		"Its servers may delete shares whose lease was not renewed. Here a piece stays until the broker has it deleted.",
	} {
		all = append(all, experiments.Difference{Product: "Tahoe-LAFS", Text: text})
	}
	return all
}
