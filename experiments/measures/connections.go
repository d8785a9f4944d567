package measures

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
)

// connectionMeasures returns the measures of pools, and of the connections at a server.
func connectionMeasures() []*experiments.Measure {
	caller, callee := experiments.Arg{Name: "caller", Type: experiments.ArgPart}, experiments.Arg{Name: "callee", Type: experiments.ArgSystem}
	return []*experiments.Measure{
		{Name: "pool-wait", Args: []experiments.Arg{caller, callee, Percentile, When}, Unit: experiments.Span, Check: checkPool,
			Evaluate: poolWait, Values: fates.Waited(poolWaits).Values, Summed: poolSum("waits"), Gather: gatherPool("waits", "open waits"),
			Clause:  "the PERCENTILE wait of CALLER for a connection to CALLEE WHEN was VALUE",
			Label:   "PERCENTILE wait of CALLER for a connection to CALLEE WHEN",
			Title:   "PERCENTILE wait for a connection",
			Example: "pool-wait(left, store, p99)",
			Doc:     "How long attempts waited for a pooled connection, until they got one or gave up. The value is the mean or a percentile, and is undefined without a connection pool. " + fates.WaitedDoc},
		{Name: "pool-utilisation", Args: []experiments.Arg{caller, callee, When}, Unit: experiments.Share, Check: checkPool, Evaluate: poolUtilisation, Gather: gatherPool("pools", "busy"),
			Clause:  "the connection pools from CALLER to CALLEE were VALUE full WHEN",
			Label:   "utilisation of connection pools from CALLER to CALLEE WHEN",
			Title:   "pooled connections in use",
			Example: "pool-utilisation(left, store)",
			Doc:     "The utilisation of connection pools, averaged over time. It is the number of requests in flight, divided by the pool size times the streams per connection. It is undefined without a pool."},
		{Name: "connections", Args: []experiments.Arg{System, When}, Unit: experiments.PerOperation, Counts: "connections", Evaluate: openConnections,
			Gather: func(g *experiments.Gathering, args experiments.Arguments) {
				g.Tally(experiments.OpenTally(args["system"]), false, 0)
			},
			Clause:  "on average, SYSTEM had VALUE open connections WHEN",
			Label:   "open connections at SYSTEM WHEN",
			Title:   "open connections",
			Example: "connections(store)",
			Doc:     "The mean number of open client connections, summed over all machines of a system. Idle connections count too. Unless the system sets `connections`, only calls that have a connection pool (`pool`) or a database query time (`query`) are counted."},
	}
}

func checkPool(s *experiments.Scenario, args experiments.Arguments) error {
	from, to := args["caller"], args["callee"]
	if p := s.System(from); p != nil && slices.Contains(p.Uses(), to) || slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return l.Name == from && l.Calls == to }) {
		return nil
	}
	return fmt.Errorf("%q does not call %q", from, to)
}

// poolOf returns the books of the pools that the arguments name. They are empty if there is none.
func poolOf(o *experiments.Observation, args experiments.Arguments) *experiments.PoolUse {
	for _, u := range o.Pools {
		if u.From == args["caller"] && u.To == args["callee"] {
			return u
		}
	}
	return new(experiments.PoolUse)
}

func gatherPool(tallies ...string) func(*experiments.Gathering, experiments.Arguments) {
	return func(g *experiments.Gathering, args experiments.Arguments) {
		for _, what := range tallies {
			g.Tally(experiments.PoolTally(what, args["caller"], args["callee"]), what == "waits", 0)
		}
	}
}

func poolSum(what string) func(*experiments.Observation, experiments.Arguments) *experiments.Sum {
	return func(o *experiments.Observation, args experiments.Arguments) *experiments.Sum {
		return Measured(o, args, experiments.PoolTally(what, args["caller"], args["callee"]))
	}
}

func poolWaits(o *experiments.Observation, args experiments.Arguments) (took, ages []time.Duration) {
	all := experiments.Once(o, experiments.PoolTally("waits", args["caller"], args["callee"]), func(whole *experiments.Observation) []experiments.PoolWait {
		all := poolOf(whole, args).Waits
		slices.SortFunc(all, func(a, b experiments.PoolWait) int { return cmp.Compare(a.From, b.From) })
		return all
	})
	for w := range Began(o, args, all, func(w *experiments.PoolWait) sim.Time { return w.From }) {
		if w.Open {
			ages = append(ages, w.Took)
		} else {
			took = append(took, w.Took)
		}
	}
	return took, ages
}

func poolWait(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	if !o.Gathered {
		return fates.Waited(poolWaits).Evaluate(o, args)
	}
	all := poolSum("waits")(o, args)
	q := all.Times(args)
	q.Open = fates.OpenAmong(poolSum("open waits")(o, args).Count, all.Count, args)
	return q
}

func poolUtilisation(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return poolOf(o, args).Utilisation(o.Measured(args))
}

func openConnections(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, windows, counted := experiments.Quantity{Unit: experiments.PerOperation}, o.Measured(args), false
	var sum experiments.Sum
	for _, u := range o.Servers {
		if u.System == args["system"] && !(counted && o.Gathered) { // the machines share a tally
			u.Open.AddTo(&sum, windows)
			counted = true
		}
	}
	q.Num = sum.Over(int64(time.Microsecond))
	for _, w := range windows {
		q.Den += One(counted) * w.To.Sub(w.From).Microseconds()
	}
	return q
}
