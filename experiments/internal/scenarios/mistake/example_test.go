package mistake_test

import (
	"fmt"

	"nines/experiments/internal/scenarios/mistake"
)

func ExampleOf() {
	err := fmt.Errorf("yield: %w", mistake.Unknown("load", "user", []string{"users", "batch"}))
	found := mistake.Of(err)
	fmt.Println(err)
	fmt.Println(found.Kind == mistake.UnknownName, found.Name, found.Meant)
	// Output:
	// yield: there is no load "user"; did you mean "users"?
	// true user users
}
