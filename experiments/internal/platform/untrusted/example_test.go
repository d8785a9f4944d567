package untrusted_test

import (
	"fmt"

	"nines/experiments/internal/platform/untrusted"
)

func ExamplePrintableJSON() {
	fmt.Printf("%+q\n", untrusted.PrintableJSON([]byte(`"\u001b[2J"`)))
	// Output: "\"\ufffd[2J\""
}
