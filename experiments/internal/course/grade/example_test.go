package grade_test

import (
	"bytes"
	"fmt"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/course/grade"
	"nines/experiments/run"
	"nines/experiments/systems"
)

func ExampleJudge() {
	registry := systems.Builtin()
	lesson, _ := registry.Open(experiments.Lessons, "breaker")
	challenge, _ := decode.File("breaker", lesson, nil, registry)
	handedIn := bytes.Replace(lesson, []byte("open: 100/s"), []byte("open: 1/s"), 1)
	g := grade.Judge(challenge, "ada.yaml", handedIn, registry, run.Options{Seed: 1})
	fmt.Println(g.Status, g.Reasons)
	// Output: refused [line 27: load.users.open may not be changed: 100/s → 1/s]
}
