package laws_test

import (
	"fmt"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/testsupport/laws"
)

// A kind whose clients know only its first machine depends on the first site.
func ExampleSuite_Check() {
	registry := echoRegistry("one entrance")
	for _, problem := range laws.New(registry, registry.System("echo"), false).Check(experiments.Symmetry) {
		finding, _, _ := strings.Cut(problem, ";") // the scenario follows
		fmt.Println(finding)
	}
	// Output: size 3, crash of a site in three zones: it serves 0% without A, 100% without B, 100% without C
}
