package param_test

import (
	"fmt"

	"nines/experiments/param"
)

func ExampleParam_LabelIn() {
	fmt.Println(param.Param{Name: "election-timeout"}.LabelIn(""))
	fmt.Println(param.Param{Name: "interval"}.LabelIn("health check"))
	fmt.Println(param.Param{Name: "fall", Label: "failed probes"}.LabelIn("health check"))
	fmt.Println(param.Param{Name: "loss", Label: "%s loss rate"}.LabelIn("local link"))
	// Output:
	// election timeout
	// health check interval
	// failed probes
	// local link loss rate
}
