package grouping_test

import (
	"fmt"

	"nines/experiments/internal/platform/grouping"
)

func ExampleBy() {
	machines := []string{"web.1", "db.1", "web.2"}
	fmt.Println(grouping.By(machines, func(name string) string { return name[:len(name)-2] }))
	// Output: [[web.1 web.2] [db.1]]
}
