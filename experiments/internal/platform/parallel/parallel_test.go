package parallel_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/internal/platform/parallel"
)

func ExampleEach() {
	squares := make([]int, 4)
	err := parallel.Each(len(squares), 2, func(i int) error { squares[i] = i * i; return nil })
	fmt.Println(squares, err)
	// Output: [0 1 4 9] <nil>
}

func TestTheFirstErrorCounts(t *testing.T) {
	for workers := range int64(5) {
		err := parallel.Each(100, workers, func(i int) error {
			if i >= 7 {
				panic(i)
			}
			return nil
		})
		if err == nil || !strings.HasPrefix(err.Error(), "panic: 7\n") {
			t.Errorf("%d workers: %v", workers, err)
		}
	}
}
