package find_test

import (
	"fmt"

	"nines/experiments/decode"
	"nines/experiments/find"
	"nines/experiments/systems"
)

// A request and its answer both arrive in 64% of the attempts. So four attempts fail in
// 1.7% of the cases, and two in 13%.
func Example() {
	registry := systems.Builtin()
	file, _ := decode.File("lossy", []byte(`
links: {default: {latency: 1ms, loss: 20%}}
systems: {web: {kind: service, machines: 1, service: 1ms}}
load: {users: {calls: web, open: 10/s, timeout: 50ms, deadline: 1m}}
measure: {to: 10s}`), nil, registry)
	search, err := find.New(file, find.Options{
		Registry: registry, Goals: []string{"95%"}, Zone: 0.1,
		Vary: []string{"load.users.retry=1,3,7"}, Cost: "load.users.retry",
	})
	if err != nil {
		panic(err)
	}
	result, _ := search.Run()
	fmt.Println(result.Best, result.Status)
	fmt.Println(result.Nine.Goals[0].Text, "needs", result.Nine.Best)
	// Output:
	// retry=3 met
	// yield(users) >= 99.5% needs retry=7
}
