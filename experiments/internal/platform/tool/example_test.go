package tool_test

import (
	"fmt"

	"nines/experiments/internal/platform/tool"
)

func ExampleDescribe() {
	fmt.Println(tool.Describe("nines v0.3.0"))
	fmt.Println(tool.Describe("nines (devel)"))
	fmt.Println(tool.Describe("nines v0.0.0-00010101000000-000000000000"))
	// Output:
	// nines v0.3.0
	// nines (version unknown)
	// nines (version unknown)
}
