package kinds

import (
	"io/fs"
	"slices"
	"strings"

	"nines/experiments"
)

// sampleFile lists the tables and rows of a kind that take only seconds, one a line.
const sampleFile = experiments.References + "/quick.txt"

// Sample returns the names of the tables and rows for nines validate --quick. A kind that lists
// none gives its first table.
func Sample(registry *experiments.Registry) (names []string) {
	for _, kind := range registry.Systems {
		alone := experiments.Registry{Systems: []*experiments.System{kind}}
		tables := alone.Shipped(experiments.References)
		if len(tables) == 0 {
			continue
		}
		if listed, err := fs.ReadFile(kind.Files, sampleFile); err == nil {
			names = append(names, strings.Fields(string(listed))...)
		} else {
			names = append(names, tables[0])
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
