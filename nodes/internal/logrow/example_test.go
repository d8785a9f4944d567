package logrow_test

import (
	"fmt"

	"nines/nodes/internal/logrow"
)

func Example() {
	for _, unordered := range []bool{false, true} {
		terms := []int64{1, 1, 1, 2, 2, 2, 2}
		if unordered {
			terms = []int64{2, 2, 1, 2, 2, 0, 1234}
		}
		l := logrow.Log{First: 1, Last: 7, Commit: 5, Term: func(i int64) int64 { return terms[i-1] }, Unordered: unordered}
		for _, c := range l.Row(logrow.Words{Certain: "committed", Uncertain: "open"}).Cells {
			fmt.Printf("[%d×%s %s]", c.Count, c.Text, c.Says)
		}
		fmt.Println()
	}
	// Output:
	// [3×1 committed][2×2 committed][2×2 open]
	// [2×2 committed][1×1 committed][2×2 committed][1× gap in the log][1×…34 open]
}
