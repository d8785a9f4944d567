package trees_test

import (
	"fmt"

	"nines/experiments/internal/scenarios/trees"
)

// The same file gives the same tree. Another text under its name gives another.
func ExampleShipped() {
	first, _ := trees.Shipped("lesson.yaml", []byte("title: CAP"))
	again, _ := trees.Shipped("lesson.yaml", []byte("title: CAP"))
	other, _ := trees.Shipped("lesson.yaml", []byte("title: BASE"))
	fmt.Println(first == again, first.Get("title").Text, other.Get("title").Text)
	// Output: true CAP BASE
}
