package traits_test

import (
	"fmt"

	"nines/experiments/decode"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/systems"
)

func ExampleOf() {
	file, err := decode.File("shop.yaml", []byte(`
systems:
  web: {kind: service, machines: 2, service: 1ms, autoscale: {min: 2, max: 5}, calls: {db: {}}}
  db: {kind: primary}
load: {users: {calls: web, open: 10/s}}
measure: {to: 5s}`), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	for _, p := range file.Variants[0].Systems {
		t := traits.Of(p.Options)
		fmt.Println(p.Name, t.HasKubelets, t.FewestPods, t.Promises)
	}
	// Output:
	// web true 2 []
	// db false 0 [lost(%s) = 0 invariants(%s)]
}
