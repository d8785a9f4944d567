package cache_test

import (
	"fmt"

	"nines/experiments/systems/cache"
)

func ExampleKind() {
	for _, m := range cache.Kind().Measures {
		fmt.Println(m.Example, "–", m.Doc)
	}
	// Output:
	// hit-rate(cache) – Share of reads that a cache served from memory.
}
