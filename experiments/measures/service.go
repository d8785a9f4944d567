package measures

import (
	"iter"
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/measure"
)

// operations returns the measured operations that the arguments speak of, in the
// order of their invocations. They may share the memory of all.
func operations(o *experiments.Observation, args experiments.Arguments) []ask.Entry {
	windows := o.Windows(args["when"])
	if len(windows) == 1 {
		return within(o, windows[0], args)
	}
	var chosen []ask.Entry
	for _, w := range windows {
		chosen = append(chosen, within(o, w, args)...)
	}
	return chosen
}

// within returns those of the operations that lie in one window.
func within(o *experiments.Observation, w measure.Window, args experiments.Arguments) []ask.Entry {
	return joined(args, func(name string) []ask.Entry {
		l := o.Load(name)
		measured := measure.Within(l.Operations, measure.Window{From: o.Scenario.Window.From, To: o.Scenario.Window.To}, 0)
		return measure.Within(measured, w, l.Load.Deadline)
	})
}

// joined returns the operations of all loads that the arguments name, of their kind.
func joined(args experiments.Arguments, of func(load string) []ask.Entry) []ask.Entry {
	names, isMeant := args.Loads(), ofKind(args)
	if len(names) == 1 && args["kind"] == "" {
		return of(names[0])
	}
	lists, most := make([][]ask.Entry, len(names)), 0
	for i, name := range names {
		lists[i] = of(name)
		most += len(lists[i])
	}
	chosen := slices.Grow([]ask.Entry(nil), most)
	for range most { // each list is in order already
		first := -1
		for i, list := range lists {
			if len(list) > 0 && (first < 0 || list[0].Invoke < lists[first][0].Invoke) {
				first = i
			}
		}
		if e := &lists[first][0]; isMeant(e) {
			chosen = append(chosen, *e)
			chosen[len(chosen)-1].Client = e.Client*uint32(len(names)) + uint32(first) // users of two loads are two
		}
		lists[first] = lists[first][1:]
	}
	return chosen
}

// ofKind returns what tells whether an operation is of the kind that the arguments name.
func ofKind(args experiments.Arguments) func(*ask.Entry) bool {
	kind, endpoint := args["kind"], args.Endpoint()
	return func(e *ask.Entry) bool {
		return kind == "" || e.Endpoint.Is(kind) || endpoint == "" && e.Verb.Mutates == (kind != "reads")
	}
}

func yield(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	if o.Gathered {
		sum := successes.sum(o, args)
		return experiments.Quantity{Unit: experiments.Share, Num: sum.Over(1), Den: sum.Count}
	}
	r := measure.Yield(operations(o, args))
	return experiments.Quantity{Unit: experiments.Share, Num: r.Num, Den: r.Den}
}

func harvest(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	if o.Gathered {
		sum := harvests.sum(o, args)
		return experiments.Quantity{Unit: experiments.Share, Num: sum.Over(1), Den: sum.Count * ask.HarvestWhole}
	}
	r := measure.Harvest(operations(o, args))
	return experiments.Quantity{Unit: experiments.Share, Num: r.Num, Den: r.Den}
}

// latencies returns what latency sums up.
func latencies(o *experiments.Observation, args experiments.Arguments) []time.Duration {
	return measure.Latencies(operations(o, args))
}

// OrderStatistic returns a percentile of spans in ascending order. share is what
// Arguments.Percentile returns; of no spans there is none.
func OrderStatistic(ascending []time.Duration, share int64) experiments.Quantity {
	span, ok := measure.Percentile(ascending, share)
	return experiments.Quantity{Unit: experiments.Span, Num: int64(span), Missing: !ok}
}

// Times evaluates a measure of lengths of time, which values returns in ascending
// order: the percentile that its arguments ask for, or the mean.
func Times(values func(*experiments.Observation, experiments.Arguments) []time.Duration) func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
	return func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		if args["percentile"] == "" {
			return mean(values(o, args))
		}
		return OrderStatistic(values(o, args), args.Percentile("percentile"))
	}
}

// Began returns those that began in the measured parts of the run that the arguments
// speak of. All of them must be in order of their beginnings.
func Began[T any](o *experiments.Observation, args experiments.Arguments, all []T, when func(*T) sim.Time) iter.Seq[*T] {
	return func(yield func(*T) bool) {
		for _, w := range o.Measured(args) {
			began := measure.Between(all, w, when)
			for i := range began {
				if !yield(&began[i]) {
					return
				}
			}
		}
	}
}

// ShareOf returns how many of all are such.
func ShareOf[T any](all iter.Seq[T], such func(T) bool) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Share}
	for one := range all {
		q.Den++
		if such(one) {
			q.Num++
		}
	}
	return q
}

// mean returns the mean of spans; of none there is none. It adds up whole numbers
// and what is left of their division, because a sum of long spans may be too large.
func mean(all []time.Duration) experiments.Quantity {
	if len(all) == 0 {
		return experiments.Quantity{Unit: experiments.Average, Missing: true}
	}
	n := int64(len(all))
	var whole, rest int64
	for _, span := range all {
		whole += int64(span) / n
		rest += int64(span) % n
	}
	return experiments.Quantity{Unit: experiments.Average, Num: whole + rest/n, Den: n}
}

// userIdle is the pause after which a user counts as gone: half an hour, as
// Hauer et al. take it.
const userIdle = 30 * time.Minute

// uptime adds up the parts of the run, for the time between two of them is of
// none.
func uptime(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	var sum measure.Ratio
	for _, w := range o.Measured(args) {
		known := w
		if w.From == o.Scenario.Window.From { // what users were told in the warm-up is no news of a fault
			known.From = 0
		}
		since := joined(args, func(load string) []ask.Entry { return measure.Within(o.Load(load).Operations, known, 0) })
		sum = sum.Add(measure.UserUptime(since, userIdle, w))
	}
	return experiments.Quantity{Unit: experiments.Share, Num: sum.Num, Den: sum.Den}
}

func worstUptime(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	u := measure.NewUptime(operations(o, args), userIdle, o.Scenario.Window.To)
	worst, _, _ := u.Worst(args.Span("window"))
	return experiments.Quantity{Unit: experiments.Share, Num: worst.Num, Den: worst.Den}
}

// found returns the outages of at least tau and k.
func found(o *experiments.Observation, args experiments.Arguments) []measure.Outage {
	return measure.Outages(outageOperations(o, args), args.Span("tau"), args.Count("k"), o.Scenario.Window.To)
}

// outageOperations returns the measured operations, or enough of them to show the outages and the last failures.
func outageOperations(o *experiments.Observation, args experiments.Arguments) []ask.Entry {
	if w := o.Scenario.Window; o.Gathered {
		return measure.Within(experiments.Gathered[*outageFilter](o, sieveOf(args)).kept, measure.Window{From: w.From, To: w.To}, 0)
	}
	return operations(o, args)
}

func outages(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.Count, Num: int64(len(found(o, args)))}
}

func downtime(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Span}
	for _, outage := range found(o, args) {
		q.Num += int64(outage.To.Sub(outage.From))
	}
	return q
}
