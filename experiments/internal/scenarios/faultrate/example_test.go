package faultrate_test

import (
	"fmt"

	"nines/experiments/decode"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/systems"
)

func ExampleHas() {
	file, err := decode.File("web.yaml", []byte(`
systems: {web: {kind: service}}
load: {users: {calls: web, open: 10/s}}
faults:
  drill: {crash: web, at: 10s, for: 5s}
  wear: {crash: each(web), life: exponential(30d), repair: 5m}
measure: {to: 1m}`), nil, systems.Builtin())
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, f := range file.Variants[0].Faults {
		fmt.Println(f.Name, faultrate.Has(f))
	}
	// Output:
	// drill false
	// wear true
}
