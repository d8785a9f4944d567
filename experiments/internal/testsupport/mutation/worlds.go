package mutation

import (
	"os"
	"strconv"
	"strings"

	"nines/experiments/scenariotest"
	"nines/sim"
)

// Choose returns the world of a number: in a text, it replaces each <a|b|c> by one of its choices.
func Choose(text string, world uint64) string {
	draws := sim.NewKey(world, 0, "world", 0).At(0, 0)
	for {
		before, rest, found := strings.Cut(text, "<")
		if !found {
			return text
		}
		choices, after, _ := strings.Cut(rest, ">")
		all := strings.Split(choices, "|")
		text = before + all[draws.Below(uint64(len(all)))] + after
	}
}

// Worlds returns the number of the first world to try, and how many. The variable NINES_WORLD
// picks one, to look at a failure.
func Worlds(short, long uint64) (first, count uint64) {
	if one, err := strconv.ParseUint(os.Getenv("NINES_WORLD"), 10, 64); err == nil {
		return one, 1
	}
	if scenariotest.Long() {
		return 1, long
	}
	return 1, short
}
