package quorum_test

import (
	"fmt"

	"nines/nodes/replication/quorum"
)

// Copies are spread over the sites, so the only machine at B holds every key.
func ExampleRing() {
	machines := []quorum.Machine{{ID: 0, Name: "a1", Site: "A"}, {ID: 1, Name: "a2", Site: "A"}, {ID: 2, Name: "b1", Site: "B"}}
	ring, keys := quorum.NewRing(machines, quorum.Layout{Copies: 2}), make([]int, 3)
	for key := range uint64(100) {
		for _, owner := range ring.Owners(key) {
			keys[owner]++
		}
	}
	fmt.Println(keys[0]+keys[1], keys[2])
	// Output: 100 100
}

// The later time wins. Any write wins over none, even if its clock is far behind.
func ExampleEntry_Beats() {
	early, late := quorum.Entry{Value: 2, Time: -5}, quorum.Entry{Value: 1, Time: 5}
	fmt.Println(late.Beats(early), early.Beats(late), early.Beats(quorum.Entry{}))
	// Output: true false true
}
