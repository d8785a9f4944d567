package sketch_test

import (
	"fmt"

	"nines/experiments/internal/lab/sketch"
	"nines/experiments/systems"
)

func Example() {
	reg := systems.Builtin()
	source := sketch.Source{Text: sketch.NewPalette(reg).Templates[0].Text}
	for _, a := range []sketch.Action{
		{Do: "add", Value: "users"},
		{Do: "add", Value: "postgres", Part: "systems.web"},
		{Do: "keep"},
		{Do: "spread", Part: "systems.db"},
	} {
		edit, err := sketch.Apply(source, a, reg)
		if err != nil {
			panic(err)
		}
		source = edit.Source
	}
	fmt.Print(source.Text)
	// Output:
	// title: My design
	// # Service times, request rates and failure rates are guesses. Replace them with your own.
	// sites: {a: 0, b: 0, c: 0}
	// systems:
	//   web: {kind: service, machines: 3, cores: 1, service: exponential(20ms), check: 5s, calls: {db: {}}}
	//   db: {kind: postgres, replicas: 3}
	// load:
	//   users: {calls: web, open: 20/s, deadline: 1s, keys: uniform(1000)}
	// faults:
	//   web-fails: {crash: each(web), life: exponential(90d), repair: exponential(1h)}
	//   db-fails: {crash: each(db), life: exponential(90d), repair: exponential(1h)}
	// measure: {to: 1m}
	// expect: [fulfilled(users) >= 99.9%]
	// study:
	//   variants:
	//     current: {}
	//     design-1: {systems.db.replicas: 1}
}
