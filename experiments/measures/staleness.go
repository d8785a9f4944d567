package measures

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/check"
	"nines/workloads/measure"
)

// staleness returns the measures of how often reads were out of date, and by how much.
func staleness() []*experiments.Measure {
	return []*experiments.Measure{
		{Name: "stale", Args: []experiments.Arg{loadsArg, When}, Unit: experiments.Share, Histories: true, Check: checkStale, Evaluate: stale,
			Clause:  "VALUE of reads from LOAD were stale WHEN",
			Label:   "stale reads from LOAD WHEN",
			Title:   "stale reads",
			Example: "stale(left, during cut)",
			Doc: "The share of successful reads that returned a stale value. A value is stale if a later write had been acknowledged before the read was sent. " +
				"The order is taken from the simulation's clock, never from the store's own timestamps."},
		{Name: "versions-behind", Args: []experiments.Arg{loadsArg, When}, Unit: experiments.PerOperation, Counts: "versions", Histories: true, Check: checkStale, Evaluate: versionsBehind,
			Clause:  "reads from LOAD WHEN were VALUE versions behind on average",
			Label:   "versions behind per read from LOAD WHEN",
			Title:   "versions behind per read",
			Example: "versions-behind(left, during cut)",
			Doc: "Staleness in versions: how many newer writes to the same key had been acknowledged before a read was sent. " +
				"It is the mean over all successful reads. A fresh read counts as 0."},
		{Name: "staleness", Args: []experiments.Arg{loadsArg, Percentile, When}, Unit: experiments.Span, Histories: true, Check: checkStale, Evaluate: Times(timesBehind), Values: timesBehind,
			Clause:  "the PERCENTILE staleness of reads from LOAD WHEN was VALUE",
			Label:   "PERCENTILE staleness of reads from LOAD WHEN",
			Title:   "PERCENTILE staleness of reads",
			Example: "staleness(left, p99, during cut)",
			Doc: "Staleness in time: how long a value had been out of date when a read of it was sent. The time begins when the first newer write is acknowledged. " +
				"It is the mean or a percentile over all successful reads. A fresh read counts as 0."},
	}
}

func stale(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return ShareOf(readAges(o, args), func(read check.ReadAge) bool { return read.Versions > 0 })
}

func versionsBehind(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation}
	for read := range readAges(o, args) {
		q.Num += read.Versions
		q.Den++
	}
	return q
}

func timesBehind(o *experiments.Observation, args experiments.Arguments) (ascending []time.Duration) {
	for read := range readAges(o, args) {
		ascending = append(ascending, read.Age)
	}
	slices.Sort(ascending)
	return ascending
}

// readAges returns the reads of the chosen loads. Their ages come from the history of
// the whole store, because a read may miss a write of any load.
func readAges(o *experiments.Observation, args experiments.Arguments) iter.Seq[check.ReadAge] {
	return func(yield func(check.ReadAge) bool) {
		var counted []string
		for _, name := range args.Loads() {
			system := o.Scenario.Store(o.Scenario.Load(name).Calls)
			if slices.Contains(counted, system) {
				continue
			}
			counted = append(counted, o.Scenario.Joined(system)...)
			for load, reads := range ages(o, system) { // in any order, because they are only counted
				if slices.Contains(args.Loads(), load) && !yieldMeant(o, args, load, reads, yield) {
					return
				}
			}
		}
	}
}

// yieldMeant yields the reads of a load that are among those that operations returns.
func yieldMeant(o *experiments.Observation, args experiments.Arguments, load string, reads []check.ReadAge, yield func(check.ReadAge) bool) bool {
	invoked := func(read *check.ReadAge) sim.Time { return read.Read.Invoke }
	reads = measure.Between(reads, measure.Window{From: o.Scenario.Window.From, To: o.Scenario.Window.To}, invoked)
	for _, w := range o.Windows(args["when"]) {
		for _, read := range measure.Between(reads, w.Whole(o.Load(load).Load.Deadline), invoked) {
			if !yield(read) {
				return false
			}
		}
	}
	return true
}

// ages returns how old what people read from a store was: by load, in the order of the invocations.
func ages(o *experiments.Observation, store string) map[string][]check.ReadAge {
	return experiments.Once(o, "staleness "+store, func(whole *experiments.Observation) map[string][]check.ReadAge { // which has seen every write
		all, of := check.MeasureStaleness(whole.Seen(store)).Reads, make(map[string][]check.ReadAge)
		slices.SortFunc(all, func(a, b check.ReadAge) int { return cmp.Compare(a.Read.Invoke, b.Read.Invoke) })
		for _, read := range all {
			of[read.Read.Group] = append(of[read.Read.Group], read)
		}
		return of
	})
}

// checkStale refuses to ask how old answers are that are no values.
func checkStale(s *experiments.Scenario, args experiments.Arguments) error {
	for _, name := range args.Loads() {
		if s.Store(s.Load(name).Calls) == "" {
			return fmt.Errorf("requests from %q reach no store, so nothing can be stale", name)
		}
		if p := judged(s, name); !slices.Contains(p.Kind.Verbs, ask.Read) {
			return fmt.Errorf("only reads can be stale, and system %q has no read operation", p.Name)
		}
	}
	return nil
}
