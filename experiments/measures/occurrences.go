package measures

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
	"nines/workloads/measure"
)

// The arguments of measures of what happens: an event that systems tell of, or
// the outages of a load.
var (
	eventArg       = experiments.Arg{Name: "event", Type: experiments.ArgEvent}
	optionalSystem = experiments.Arg{Name: "system", Type: experiments.ArgPart, Optional: true}

	// Of events there is no tau and no k, so that these have no defaults that
	// every text would show.
	eventOrOutage = []experiments.Arg{
		{Name: "load", Type: experiments.ArgLoads, Optional: true}, {Name: "event", Type: experiments.ArgEvent, Optional: true}, optionalSystem,
		{Name: "tau", Type: experiments.ArgSpan, Optional: true, Doc: tauArg.Doc + "; default: 1s"},
		{Name: "k", Type: experiments.ArgCount, Optional: true, Doc: leastArg.Doc + "; default: 3"}, When,
	}
)

const (
	ofEvents  = " Events of all systems count, unless one system is named."
	ofRare    = " For a `raid`, rare data losses are computed instead of counted: see the topic \"rare\"."
	ofOutages = " Name either an event or a workload. For a workload, the events are its outages: periods in which its clients were not served."
)

// occurrenceMeasures returns the measures of what happens in systems, and of
// outages.
func occurrenceMeasures() []*experiments.Measure {
	ofEvent := []experiments.Arg{eventArg, optionalSystem, When}
	return []*experiments.Measure{
		{Name: "P", Args: ofEvent, Unit: experiments.Chance, Whole: true, Check: checkEvent, Evaluate: happened, Gather: gatherAmounts,
			Clause:  "the probability of AN-EVENT in a run WHEN was VALUE",
			Label:   "runs with AN-EVENT WHEN",
			Title:   "probability of AN-EVENT",
			Example: "P(loss)",
			Doc: "The probability that an event occurs at least once in a run. It is the share of runs with the event, with a Clopper-Pearson (1934) confidence interval. " +
				"If the event occurred in none of n runs, all that is known is that the probability is below about 3/n." + ofRare + ofEvents},
		{Name: "count", Args: ofEvent, Unit: experiments.Count, Counts: "times", Check: checkEvent, Evaluate: countEvents, Gather: gatherAmounts,
			Clause:  "the number of EVENTS WHEN was VALUE",
			Label:   "EVENTS WHEN",
			Title:   "EVENTS",
			Example: "count(promotion, store)",
			Doc:     "How many times an event happened." + ofEvents},
		{Name: "amount", Args: ofEvent, Unit: experiments.Count, Check: checkEvent, Evaluate: sumAmounts, Gather: gatherAmounts,
			Clause:  "the number of UNITS WHEN was VALUE",
			Label:   "UNITS WHEN",
			Title:   "UNITS",
			Example: "amount(loss)",
			Doc:     "The total amount reported by all occurrences of an event, in the event's own unit. For example, an event that reports lost writes has the number of writes as its amount." + ofEvents},
		{Name: "duration", Args: []experiments.Arg{eventArg, Percentile, optionalSystem, When}, Unit: experiments.Span, Check: checkEvent,
			Evaluate: duration, Values: ended,
			Clause:  "the PERCENTILE duration of AN-EVENT WHEN was VALUE",
			Label:   "PERCENTILE duration of AN-EVENT WHEN",
			Title:   "PERCENTILE duration of AN-EVENT",
			Example: "duration(repair, p50)",
			Doc: "The duration of an event, as a mean or a percentile. A percentile is computed for each run, and then averaged. Only events that reached their normal end during the run count. " +
				"Unfinished events can make the value too low. If they affect it, an upper limit such as `< 10s` cannot be met in two cases: they have already lasted longer than all finished events or can never finish, or most events longer than the reported value are unfinished. In those cases, or if a run has few events, use the measure `recovery`." + ofEvents},
		{Name: "mtbf", Args: eventOrOutage, Unit: experiments.Between, Whole: true, Check: checkEventOrOutage, Evaluate: timeBetween, Gather: gatherHappenings,
			Clause:  "the mean time from one EVENT to the next WHEN was VALUE",
			Label:   "time from one EVENT to the next WHEN",
			Title:   "time between EVENTS",
			Example: "mtbf(probe)",
			Doc: "Mean time between failures. It is the total duration of all runs, divided by the number of events. If several systems can report the event, the duration counts once for each, so the result is per system. The confidence interval (chi-squared) assumes a constant event rate. " +
				"If there was no event, only a lower bound is known. The time after an outage that never ends, or after the loss of an array that is neither repaired nor renewed, does not count. " +
				"There is no estimate for any other event that comes once in a run, because it would be the length of the run. For a system that is not repaired, use `time-to-outage`." + ofRare + ofOutages + ofEvents},
		{Name: "recovery", Args: slices.Concat(eventOrOutage[:2], []experiments.Arg{Percentile}, eventOrOutage[2:]), Unit: experiments.Recovery, Whole: true, Check: checkEventOrOutage, Evaluate: recoveries, Gather: gatherHappenings,
			Clause:  "the PERCENTILE EVENT WHEN lasted VALUE",
			Label:   "PERCENTILE duration of AN-EVENT WHEN",
			Title:   "PERCENTILE duration of AN-EVENT",
			Example: "recovery(probe, 1s, 3)",
			Doc: "The median duration of an event, or another percentile, pooled over all runs. An event that is unfinished when its run ends counts as " +
				"lasting longer than was observed (Kaplan and Meier, 1958)." + ofOutages + ofEvents},
	}
}

// checkEvent refuses an event of which no system here tells.
func checkEvent(s *experiments.Scenario, args experiments.Arguments) error {
	if system := args["system"]; len(s.Tellers(args["event"], system)) == 0 {
		if system == "" {
			system = "no system in this scenario reports"
		} else {
			system = fmt.Sprintf("system %q does not report", system)
		}
		return fmt.Errorf("%s the event %s", system, args["event"])
	}
	return nil
}

// checkEventOrOutage demands one of both, with the arguments that belong to it.
func checkEventOrOutage(s *experiments.Scenario, args experiments.Arguments) error {
	load, event := args["load"] != "", args["event"] != ""
	switch {
	case load == event:
		return fmt.Errorf("needs either a workload (to measure its outages) or an event of a system, but not both")
	case s.Window.FindWarmup:
		return checkStart(s, args)
	case load && args["system"] != "":
		return fmt.Errorf("outages belong to the workload, not to system %q: remove the system", args["system"])
	case load:
		return nil
	case args["tau"] != "" || args["k"] != "":
		return fmt.Errorf("tau and k define an outage: remove them when you measure an event")
	}
	return checkEvent(s, args)
}

// happenings returns what began in these parts: occurrences of an event, or the
// outages of a load as occurrences.
func happenings(o *experiments.Observation, args experiments.Arguments) (chosen []experiments.Occurrence) {
	all := o.Occurrences
	if args["load"] != "" {
		all = asOccurrences(o, args)
	}
	windows, event, system := o.Measured(args), args["event"], args["system"]
	for _, c := range all {
		inside := func(w measure.Window) bool { return w.From <= c.From && c.From < w.To }
		if c.Event == event && (system == "" || c.System == system) && slices.ContainsFunc(windows, inside) {
			chosen = append(chosen, c)
		}
	}
	return chosen
}

// ofOutagesOnly returns the arguments that tell what an outage is, with their defaults.
func ofOutagesOnly(args experiments.Arguments) experiments.Arguments {
	whole := experiments.Arguments{"load": args["load"], "tau": args["tau"], "k": args["k"]}
	for _, arg := range []experiments.Arg{tauArg, leastArg} {
		if whole[arg.Name] == "" {
			whole[arg.Name] = arg.Default
		}
	}
	return whole
}

// asOccurrences returns the outages of loads, in the whole run.
func asOccurrences(o *experiments.Observation, args experiments.Arguments) (all []experiments.Occurrence) {
	for _, outage := range found(o, ofOutagesOnly(args)) {
		c := experiments.Occurrence{From: outage.From, To: outage.To}
		if !outage.Over {
			c.To = sim.Never
		}
		all = append(all, c)
	}
	return all
}

func happened(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.Chance, Num: int64(min(1, len(amounts(o, args)))), Missing: len(o.Measured(args)) == 0}
}

func countEvents(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.Count, Num: int64(len(amounts(o, args))), Missing: len(o.Measured(args)) == 0}
}

func sumAmounts(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Count, Missing: len(o.Measured(args)) == 0}
	for _, amount := range amounts(o, args) {
		q.Num += amount
	}
	return q
}

// amounts returns how much of each occurrence of an event lies in the measured parts. It leaves
// out those of which nothing does.
func amounts(o *experiments.Observation, args experiments.Arguments) (all []int64) {
	windows, event, system := o.Measured(args), args["event"], args["system"]
	for i := range o.Occurrences {
		c, sum, counts := &o.Occurrences[i], int64(0), false
		if c.Event != event || system != "" && c.System != system {
			continue
		}
		for _, w := range windows {
			if amount, inside := o.AmountWithin(c, w); inside {
				sum, counts = sum+amount, true
			}
		}
		if counts {
			all = append(all, sum)
		}
	}
	return all
}

// duration is Open if events that go on have outlasted all that ended, or are most of those that
// exceed the value. Others are left out, because some event is under way at the end of most runs.
// One that has failed outlasts all.
func duration(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	all := happenings(o, args)
	lengths := lengthsOf(all)
	q := Times(func(*experiments.Observation, experiments.Arguments) []time.Duration { return lengths })(o, args)
	var outlasting, older, longer int64
	for _, c := range all {
		age := min(c.To, o.End).Sub(c.From)
		outlasting += One(c.Failed || c.To == sim.Never && (lengths == nil || age > lengths[len(lengths)-1]))
		older, longer = older+One(c.To == sim.Never && int64(age) > q.Num), longer+One(c.Ended() && int64(age) > q.Num)
	}
	if older > longer {
		outlasting = max(outlasting, older)
	}
	if q.Unknown = q.Missing && outlasting > 0; !q.Missing {
		q.Open = fates.OpenAmong(outlasting, int64(len(lengths))+outlasting, args)
	}
	return q
}

// ended returns how long what is over had lasted, from short to long.
func ended(o *experiments.Observation, args experiments.Arguments) []time.Duration {
	return lengthsOf(happenings(o, args))
}

func lengthsOf(all []experiments.Occurrence) (lengths []time.Duration) {
	for _, c := range all {
		if c.Ended() {
			lengths = append(lengths, c.To.Sub(c.From))
		}
	}
	slices.Sort(lengths)
	return lengths
}

// recoveries follows events to the end of the run, and outages to that of the
// measured window, for later nobody asks.
func recoveries(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, seen := experiments.Quantity{Unit: experiments.Recovery}, o.End
	if args["load"] != "" {
		seen = o.Scenario.Window.To
	}
	for _, c := range happenings(o, args) {
		end := c.To
		if end == sim.Never || c.Failed {
			end = seen
		}
		q.Spells = append(q.Spells, experiments.Spell{Length: end.Sub(c.From), Ended: c.Ended()})
	}
	return q
}
