package yamltree_test

import (
	"fmt"

	"nines/experiments/internal/importer/yamltree"
)

func ExampleDocuments() {
	for root, problem := range yamltree.Documents([]byte("[&a web, *a]\n---\n&loop [*loop]\n")) {
		if problem != nil {
			fmt.Printf("line %d: %s\n", problem.Line, problem.Text)
		} else {
			fmt.Println(root.Content[0].Content[1].Value)
		}
	}
	// Output:
	// web
	// line 3: this is nested more than 200 levels deep
}
