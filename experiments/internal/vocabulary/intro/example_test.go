package intro_test

import (
	"fmt"

	"nines/experiments/internal/vocabulary/intro"
	"nines/experiments/systems"
)

func ExampleWritten() {
	in, _ := intro.Written(systems.Builtin().System("service"))
	fmt.Println(in.Keys[0].Name+":", intro.Gist(in.Keys[0]))
	// Output: machines: number of identical machines
}
