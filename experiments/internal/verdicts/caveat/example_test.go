package caveat_test

import (
	"fmt"

	"nines/experiments/internal/verdicts/caveat"
)

func Example() {
	all := caveat.List{
		caveat.About(caveat.FaultWithoutRate, "oops"),
		caveat.About(caveat.Difference, "orders", "PostgreSQL", "Any standby is promoted."),
		caveat.About(caveat.Difference, "users", "PostgreSQL", "Any standby is promoted."),
		caveat.About(caveat.Unreached, "redis", "workload"),
	}
	leading, rest := all.Ranked().Split()
	for _, sentence := range leading.Sentences() {
		fmt.Println(sentence)
	}
	fmt.Println(rest[0].Code, rest[0].Parts, rest[0].Direction)
	// Output:
	// No workload reaches "redis", so no request depends on it here.
	// Add the missing calls, or a workload.
	// "orders" and "users" differ from real PostgreSQL. Any standby is promoted.
	// fault-without-rate [oops] optimistic
}
