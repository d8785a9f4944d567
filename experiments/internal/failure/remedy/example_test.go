package remedy_test

import (
	"fmt"
	"log"

	"nines/experiments/decode"
	"nines/experiments/internal/failure/remedy"
	"nines/experiments/systems"
	"nines/experiments/year"
)

// Each of two machines takes half of the requests with it, four times a year for an hour.
func ExampleSearch() {
	registry := systems.Builtin()
	file, err := decode.File("web", []byte(`
systems: {web: {kind: service, machines: 2}}
load: {users: {calls: web, rate: 5/s}}
faults: {wear: {crash: each(web), mtbf: 90d, mttr: 1h}}
measure: {to: 1m}`), nil, registry)
	if err != nil {
		log.Fatal(err)
	}
	study, err := year.New(file.Variants[0], year.Options{Goal: 0.9999, Seed: 1})
	if err != nil {
		log.Fatal(err)
	}
	advice, err := remedy.Search(file, file.Variants[0], study, remedy.Options{Registry: registry, Work: 10 * year.WorkMin})
	for _, r := range advice.Remedies {
		fmt.Printf("%s: saves %.0f hours a year\n", r.Changes[0].Title, r.Saves.Value/60)
	}
	fmt.Println(advice.Status, err)
	// Output:
	// Add a health check to "web": saves 4 hours a year
	// reaches-goal <nil>
}
