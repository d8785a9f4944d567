package grow_test

import (
	"fmt"

	"nines/nodes/internal/grow"
)

func ExampleDoubled() {
	list := grow.Doubled([]int{1, 2, 3})
	fmt.Println(list, cap(list), cap(grow.Doubled(list)))
	// Output: [1 2 3] 6 6
}
