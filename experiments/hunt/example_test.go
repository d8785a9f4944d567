package hunt_test

import (
	"fmt"

	"nines/experiments/decode"
	"nines/experiments/hunt"
	"nines/experiments/systems"
)

// A store that answers reads from any machine, and forgets to ask whether there is something newer.
func ExampleHunt() {
	const text = `
sites: {A: 2, B: 3}
systems: {store: {kind: register, protocol: lww}}
load: {users: {calls: store, open: 20/s, keys: uniform(3)}}
measure: {to: 20s}
`
	registry := systems.Builtin()
	file, err := decode.File("store.yaml", []byte(text), nil, registry)
	if err != nil {
		panic(err)
	}
	result, err := hunt.Hunt(file, hunt.Options{Registry: registry, Seed: 1, Worlds: 100})
	if err != nil {
		panic(err)
	}
	fmt.Println(result.Rule)
	fmt.Printf("%s", result.YAML())
	// Output:
	// linearizable(store)
	// sites: {A: 2, B: 3}
	// links: {default: 1ms}
	// systems: {store: {kind: register, protocol: lww, replicas: 3}}
	// load:
	//   users:
	//     calls: store
	//     script: [{at: 700ms, user: 1, write: 0}, {at: 800ms, user: 2, read: 0}]
	// faults: {one-way: {one-way: A, at: 400ms}}
	// measure: {to: 900ms}
	// study: {replications: 1}
	// expect: [linearizable(store)]
}
