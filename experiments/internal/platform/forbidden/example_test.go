package forbidden_test

import (
	"fmt"

	"nines/experiments/internal/platform/forbidden"
)

func ExampleRune() {
	fmt.Println(forbidden.Rune('\x1b'), forbidden.Rune('\t'), forbidden.Rune('九'))
	// Output: true false false
}
