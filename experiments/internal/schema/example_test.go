package schema_test

import (
	"encoding/json"
	"fmt"

	"nines/experiments/internal/schema"
	"nines/experiments/systems"
)

func ExampleJSON() {
	var s struct {
		Definitions map[string]struct{ Description string }
	}
	err := json.Unmarshal(schema.JSON(systems.Builtin()), &s)
	fmt.Println(s.Definitions["clerks"].Description[:27], err)
	// Output: machines that serve clients <nil>
}
