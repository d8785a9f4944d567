package mutation_test

import (
	"fmt"

	"nines/experiments/internal/testsupport/mutation"
)

func ExampleChoose() {
	for world := range uint64(3) {
		fmt.Println(mutation.Choose("{replicas: <3|5|7>, ack: <one|all>}", world))
	}
	// Output:
	// {replicas: 5, ack: all}
	// {replicas: 5, ack: one}
	// {replicas: 7, ack: one}
}
