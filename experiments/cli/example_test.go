package cli_test

import (
	"fmt"
	"os"
	"strings"

	"nines/experiments/cli"
	"nines/experiments/param"
	"nines/experiments/systems"
	"nines/nodes"
)

// What the program is asked for, and what a shell is told.
func ExampleMain() {
	code := cli.Main([]string{"explain", "lognormal"}, os.Stdin, os.Stdout, os.Stderr)
	if code != cli.Met {
		panic(code)
	}
	// Output:
	// lognormal, a distribution
	//
	// The usual shape of network latency. It is the product of many small random
	// factors. The first parameter is the median.
	//
	// lognormal(median, sigma), for example lognormal(10ms, 0.4)
	//   median  duration or number  the median, which is not the mean: half of the
	//                               values are below it; above 0
	//   sigma   number              how widely the values spread: the standard
	//                               deviation of their logarithm; with 0.4, 99 % of
	//                               the values are below 2.5 times the median; from 0
	//                               to 100
}

// A program with a system of its own has every command for it.
func ExampleRun() {
	registry := systems.Builtin()
	registry.Systems = append(registry.Systems, systems.StoreWith("oracle", "A machine that always tells the truth. It is never asked twice.",
		func() systems.Protocol { return new(oracle) }))
	cli.Run(registry, []string{"explain", "oracle"}, os.Stdin, os.Stdout, os.Stderr)
	// Output:
	// oracle, a system
	//
	// A machine that always tells the truth.
	//
	// Save this as oracle.yaml, then run `nines run oracle.yaml`:
	//   systems: {mine: {kind: oracle}}
	//   load: {users: {calls: mine, open: 10/s}}
	//   measure: {to: 30s}
	//
	// main key  default  meaning
	// wisdom    3        how much it knows
	// replicas           machines, by site
	//
	// nines explain oracle -v  all keys, events and measures
	// nines explain modelling  how to model your own system
	//
	// It is never asked twice.
	//
	// parameter  default  meaning
	// wisdom     3        how much it knows (whole number)
	// replicas            machines, by site; default: all machines of all sites
	//                     (machines: 3, or by site, such as {A: 2, B: 1}); also called
	//                     machines
	//
	// Operations that a workload can send: read and write.
}

// oracle is a protocol with a parameter.
type oracle struct{ wisdom int64 }

func (o *oracle) Params() []param.Param {
	return []param.Param{{Name: "wisdom", Value: param.Int(&o.wisdom), Default: "3", Doc: "how much it knows"}}
}

func (o *oracle) Boot() nodes.Protocol { return nil }

// A program keeps its own kind, also when nines has one of that name.
func ExampleRun_ownName() {
	registry := systems.Builtin()
	registry.Systems = append(registry.Systems, systems.StoreWith("ledger", "A ledger of my own.", func() systems.Protocol { return new(oracle) }))
	var out strings.Builder
	cli.Run(registry, []string{"explain", "ledger"}, os.Stdin, &out, os.Stderr)
	fmt.Println(strings.Count(out.String(), "ledger, a system"), registry.System("ledger").Doc)
	// Output: 1 A ledger of my own.
}
