package host_test

import (
	"fmt"

	"nines/experiments/internal/platform/host"
)

func ExampleFreeMemory() {
	fmt.Println("a megabyte fits:", min(host.FreeMemory(), host.AddressSpace()) > 1e6)
	// Output: a megabyte fits: true
}
