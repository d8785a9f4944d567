package plots_test

import (
	"fmt"
	"os"
	"time"

	"nines/plots"
)

// A read misses a write that had ended. Both are marked as the witness.
func ExampleHistories() {
	figure := plots.Histories{Panels: []plots.History{{
		Name:  "standby",
		Users: []string{"Ann", "Bob"},
		Operations: []plots.Operation{
			{Lane: 0, To: time.Second, Label: "write x = 1", Thread: 1},
			{Lane: 1, From: 2 * time.Second, To: 3 * time.Second, Label: "read x: nothing", Thread: 1},
		},
		Verdicts: []plots.Verdict{{Text: "linearizable: no", IsMarked: true}},
	}}}
	if err := plots.WriteCSV(os.Stdout, figure); err != nil {
		fmt.Println(err)
	}
	// Output:
	// panel,what,user,text,from_ns,to_ns,marked
	// standby,operation,Ann,write x = 1,0,1000000000,yes
	// standby,operation,Bob,read x: nothing,2000000000,3000000000,yes
	// standby,verdict,,linearizable: no,,,yes
}
