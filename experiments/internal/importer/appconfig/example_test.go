package appconfig

import (
	"fmt"

	"nines/experiments/internal/importer/workload"
)

func ExampleAsk() {
	all := []workload.Workload{{Name: "web"}}
	Ask([]File{{Path: ".env.production", Text: "CACHE_URL=redis://cache.example.com"}}, all, "")
	fmt.Println(all[0].MissingCalls[0].Why)
	// Output: the file .env.production has the address of a store that the scenario lacks, of the kind redis
}
