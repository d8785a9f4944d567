package contract_test

import (
	"fmt"

	"nines/experiments/decode"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems"
)

func ExamplePromises() {
	registry := systems.Builtin()
	file, err := decode.File("store.yaml", []byte(`
systems: {db: {kind: raft}}
load: {users: {calls: db, open: 10/s}}
measure: {to: 5s}`), nil, registry)
	if err != nil {
		panic(err)
	}
	for _, promise := range contract.Promises(file.Variants[0], registry) {
		fmt.Println(promise)
	}
	// Output:
	// linearizable(db)
	// invariants(db)
	// lost(db) = 0
}
