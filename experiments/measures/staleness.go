package measures

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/workloads/check"
	"nines/workloads/history"
	"nines/workloads/measure"
)

// stale counts among all reads of the system, for a read may miss a write of
// any load; those of the chosen loads are reported.
func stale(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Share}
	var counted []string
	for _, name := range args.Loads() {
		system := o.Scenario.Store(o.Scenario.Load(name).Calls)
		if slices.Contains(counted, system) {
			continue
		}
		counted = append(counted, system)
		for _, read := range ages(o, system).Reads {
			if speaksOf(o, args, read.Read) {
				q.Den++
				if read.Versions > 0 {
					q.Num++
				}
			}
		}
	}
	return q
}

// speaksOf tells whether an operation is among those that operations returns.
func speaksOf(o *experiments.Observation, args experiments.Arguments, op *history.Op) bool {
	holds := func(w measure.Window) bool { return w.From <= op.Invoke && op.Invoke < w.To }
	measured := measure.Window{From: o.Scenario.Window.From, To: o.Scenario.Window.To}
	return slices.Contains(args.Loads(), op.Group) && holds(measured) && slices.ContainsFunc(o.Windows(args["when"]), func(w measure.Window) bool {
		return holds(w.Whole(o.Load(op.Group).Load.Deadline))
	})
}

// ages returns how old what people read from a store was.
func ages(o *experiments.Observation, store string) check.Staleness {
	return experiments.Once(o, "staleness "+store, func(whole *experiments.Observation) check.Staleness { // which has seen every write
		return check.MeasureStaleness(whole.Seen(store))
	})
}

// checkStale refuses to ask how old answers are that are no values.
func checkStale(s *experiments.Scenario, args experiments.Arguments) error {
	for _, name := range args.Loads() {
		if s.Store(s.Load(name).Calls) == "" {
			return fmt.Errorf("what %s asks for leads to no store: nothing can be stale", name)
		}
	}
	return nil
}
