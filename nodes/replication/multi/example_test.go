package multi_test

import (
	"fmt"

	"nines/nodes/replication/multi"
)

// Two primaries write at once. The last writer wins, or both values stay.
func ExampleData_Merge() {
	a := multi.State{Versions: []multi.Version{{Dot: multi.Dot{Actor: 1, N: 1}, Value: 7, Time: 20}}}
	b := multi.State{Versions: []multi.Version{{Dot: multi.Dot{Actor: 2, N: 1}, Value: 8, Time: 10}}}
	fmt.Println(multi.LWW.Merge(a, b).Versions[0].Value, len(multi.Siblings.Merge(a, b).Versions))
	// Output: 7 2
}
