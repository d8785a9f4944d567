package plots_test

import (
	"fmt"

	"nines/plots"
)

func ExampleLabelUnit() {
	for _, label := range []string{
		"MTTF (h)", "MTTDL in hours", "Loss window (RPO, s)", "Traffic, bytes per second", "Load (requests/s)", "% of requests", "Downtime over 30 days",
	} {
		fmt.Printf("%s: %q\n", label, plots.LabelUnit(label))
	}
	// Output:
	// MTTF (h): "h"
	// MTTDL in hours: "h"
	// Loss window (RPO, s): "s"
	// Traffic, bytes per second: "bytes per second"
	// Load (requests/s): "per second"
	// % of requests: "%"
	// Downtime over 30 days: ""
}
