package kinds_test

import (
	"fmt"

	"nines/experiments/internal/vocabulary/kinds"
	"nines/experiments/systems"
)

func ExampleSelect() {
	registry := systems.Builtin()
	fmt.Println(kinds.Select(registry, "postgres", "primary"))
	fmt.Println(kinds.Select(registry, "primry"))
	// Output:
	// [primary] <nil>
	// [] no kind "primry"; did you mean primary?
}
