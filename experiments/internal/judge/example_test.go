package judge_test

import (
	"fmt"

	"nines/experiments/decode"
	"nines/experiments/internal/judge"
	"nines/experiments/systems"
)

func ExampleNeeded() {
	file, err := decode.File("shop.yaml", []byte(`
systems:
  web: {kind: service, calls: {db: {}, ads: {optional: true}}}
  ads: {kind: service}
  db: {kind: raft}
load: {users: {calls: web, open: 10/s}}
measure: {to: 5s}`), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	needed := judge.Needed(file.Variants[0])
	fmt.Println("db:", needed["db"], "ads:", needed["ads"])
	// Output:
	// db: true ads: false
}
