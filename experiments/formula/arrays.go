package formula

import (
	"math"

	"nines/nodes/storage/durability"
	"nines/nodes/storage/raid"
)

// The parameters of arrays.
var (
	level = Parameter{"level", "the RAID level: 0, 1, 3, 4, 5, 6 or 10"}
	disks = Parameter{"disks", "how many disks the array has"}
)

// arrays are the functions of arrays of disks.
var arrays = []Function{
	{Name: "raid-read", Parameters: []Parameter{level, disks}, Source: raidSource,
		Doc:   "How many disk requests a small read takes when no disk has failed.",
		words: true, compute: func(x []Value) float64 { return requestsOf(x).read }},
	{Name: "raid-write", Parameters: []Parameter{level, disks}, Source: raidSource,
		Doc: "How many disk requests a small write takes when no disk has failed. The write first reads the old data " +
			"and the old parity, or the rest of the stripe, whichever takes fewer requests.",
		words: true, compute: func(x []Value) float64 { return requestsOf(x).write }},
	{Name: "mttdl", Source: "exact birth–death chain (Patterson, Gibson and Katz 1988)",
		Parameters: []Parameter{level, disks, {"life", "the mean time to failure (MTTF) of a disk, such as 1000000h"}, {"repair", "the mean time to repair (MTTR), such as 24h"}},
		Doc: "The mean time to data loss of an array. For level 10, the result is for a single mirror, not for the whole " +
			"array. Times to failure and repair times are exponential. Every repair starts at once.",
		words: true, compute: func(x []Value) float64 {
			l, known := layout(x)
			if !known {
				return math.NaN()
			}
			return durability.MTTDL(l.Pieces(), l.Tolerates(), x[2].Number, x[3].Number, durability.Parallel)
		}},
}

const raidSource = "the smallest number of disk requests for each RAID level (Chen et al. 1994)"

// layout returns the array of a level and a number of disks; known is false if
// there is none, or more than these say of it.
func layout(x []Value) (l raid.Layout, known bool) {
	l = raid.Layout{Level: raid.Level(x[0].Number), Disks: int64(x[1].Number)}
	return l, x[0].Word == "" && l.Validate() == nil
}

// requests are how many a small read and a small write make of disks.
type requests struct{ read, write float64 }

func requestsOf(x []Value) requests {
	l, known := layout(x)
	if !known {
		return requests{math.NaN(), math.NaN()}
	}
	data, checks := float64(l.Data()), float64(l.Pieces()-l.Data())
	switch {
	case l.Level == raid.Level3: // no request is small: each is of all disks
		return requests{data, data + checks}
	case data == 1 || checks == 0:
		return requests{1, 1 + checks}
	}
	return requests{1, min(1+checks, data-1) + 1 + checks}
}
