package inquiry_test

import (
	"fmt"

	"nines/experiments/internal/lab/inquiry"
	"nines/experiments/internal/present/language"
	"nines/experiments/systems"
)

func ExampleAsk() {
	const design = `
systems:
  web: {kind: service, machines: 2, check: 1s, balancer: caller, calls: {db: {}}}
  db: {kind: postgres, replicas: 1}
load: {users: {calls: web, open: 20/s}}
`
	answer, err := inquiry.Ask(inquiry.Question{Sort: "spof", Name: "design", Text: design}, systems.Builtin(), func(inquiry.Progress) {})
	fmt.Println(answer.Words[language.English].Gist, answer.Marks, answer.Command, err)
	// Output: Single point of failure: db.1 [{db stops}] nines spof design.yaml <nil>
}
