package workload_test

import (
	"fmt"

	"nines/experiments/internal/importer/workload"
)

func ExampleIdentify() {
	program := workload.Identify(workload.Container{Image: "registry.example/ledger:3", Ports: []string{"5432"}})
	fmt.Println(program.Product, "by", program.Sign)
	// Output: postgres by its port
}
