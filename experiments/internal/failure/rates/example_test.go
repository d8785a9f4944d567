package rates_test

import (
	"fmt"

	"nines/experiments/decode"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/systems"
)

func ExampleAssume() {
	reg := systems.Builtin()
	file, _ := decode.File("shop.yaml", []byte(`
sites: {a: 1, b: 1}
systems:
  db: {kind: primary}
  web: {kind: service, machines: 2, calls: db}
load: {users: {calls: web, open: 1/s}}
faults: {wear: {crash: each(db), mtbf: 30d, mttr: 2h}}
measure: {to: 1m}`), nil, reg)
	file, _ = rates.Assume(file, reg)
	for _, a := range rates.Assumed(file.Variants[0]) {
		fmt.Println(a.Fault, a.Targets, a.MTBF, a.MTTR, a.Source)
	}
	// Output:
	// assumed-machines each(web+web.balancer) 90d 1h guess
	// assumed-zone-a a 2y 4h guess
	// assumed-zone-b b 2y 4h guess
}
