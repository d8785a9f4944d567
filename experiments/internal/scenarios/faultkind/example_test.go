package faultkind_test

import (
	"fmt"

	"nines/experiments/internal/scenarios/faultkind"
)

// A killed process is gone, but its machine still answers, so its callers do not hang.
func ExampleTraits() {
	kill := faultkind.Traits{Process: faultkind.Killed, Story: faultkind.Does("is killed", "are killed")}
	fmt.Println(kill.EndsProcess(), kill.Silences())
	fmt.Printf(kill.Story.Hit.Of(true), "web.1 and web.2")
	// Output:
	// true false
	// web.1 and web.2 are killed
}
