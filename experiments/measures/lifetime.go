package measures

import (
	"errors"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
	"nines/workloads/measure"
)

// This file has the times for which something works: until its first outage, and between failures.

func timeToOutage() *experiments.Measure {
	return &experiments.Measure{
		Name: "time-to-outage", Unit: experiments.Recovery, Whole: true, Lifetime: true,
		Args:  []experiments.Arg{loadsArg, Percentile, tauArg, leastArg},
		Check: checkStart, Evaluate: firstOutage, Gather: gatherOutages,
		Clause:  "the PERCENTILE time to the first outage of LOAD was VALUE",
		Label:   "PERCENTILE time to the first outage of LOAD",
		Title:   "PERCENTILE time to the first outage",
		Example: "time-to-outage(probe)",
		Doc: "The time from the start of the measurement to the first outage of a workload. The value is the mean over all runs, which is the mean time to failure (MTTF) of the system, or a percentile. " +
			"An outage is a period of at least `tau` (by default 1s) in which at least `k` requests (by default 3) are sent and none succeeds. It begins with the first of them, so requests must be much more frequent than outages are short. " +
			"A run without an outage counts as lasting longer than was observed (it is censored), and a percentile is estimated as by Kaplan and Meier (1958). " +
			"If at most a tenth of the runs are censored, and outages still began at a good pace in the second half of the run, the mean extends that pace to them. Otherwise the mean is only a lower bound, and needs a later `measure.to`. " +
			"The figure `distribution` draws the survival curve: the share of runs without an outage up to each time.",
	}
}

func checkStart(s *experiments.Scenario, _ experiments.Arguments) error {
	if s.Window.FindWarmup {
		return errors.New("events are too rare to detect the warm-up automatically: set its length, as in warmup: 60s")
	}
	return nil
}

// firstOutage returns one spell. Without an outage, it is censored where the loads stop. If their
// last requests have failed, it is censored at the first of those, because an outage may have begun.
func firstOutage(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	w, asksUntil := o.Scenario.Window, sim.Start
	for _, name := range args.Loads() {
		asksUntil = max(asksUntil, min(o.Scenario.Load(name).To, w.To))
	}
	q := experiments.Quantity{Unit: experiments.Recovery}
	if asksUntil <= w.From {
		return q
	}
	ops, spell := outageOperations(o, args), experiments.Spell{Length: asksUntil.Sub(w.From)}
	if outages := measure.Outages(ops, args.Span("tau"), args.Count("k"), asksUntil); len(outages) > 0 {
		spell = experiments.Spell{Length: outages[0].From.Sub(w.From), Ended: true}
	} else if failures := measure.Outages(ops, 0, 1, asksUntil); len(failures) > 0 && !failures[len(failures)-1].Over {
		spell.Length = failures[len(failures)-1].From.Sub(w.From)
	}
	q.Spells = []experiments.Spell{spell}
	return q
}

// timeBetween adds up the time of each system that might have told of the event: two of them are
// watched for twice as long as one. What has failed for good cannot fail again, so its time stops.
func timeBetween(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	all := happenings(o, args)
	q := experiments.Quantity{Unit: experiments.Between, Den: int64(len(all))}
	several := int64(1)
	if args["load"] == "" {
		several = int64(len(o.Scenario.Tellers(args["event"], args["system"])))
	}
	for _, w := range o.Measured(args) {
		q.Num += several * min(int64(w.To.Sub(w.From)), (math.MaxInt64-q.Num)/several) // many systems, for centuries
	}
	if args["when"] == "" && q.Num > 0 {
		q.Num = max(1, q.Num-timeDead(o, args, all)) // a run without any time would have no value
	}
	return q
}

// timeDead returns the measured time, in nanoseconds, in which nothing more could happen. A part
// of a system counts with its share.
func timeDead(o *experiments.Observation, args experiments.Arguments, all []experiments.Occurrence) (dead int64) {
	end := o.Scenario.Window.To
	if args["load"] != "" {
		if !endsForGood(o, all) {
			return 0
		}
		return int64(end.Sub(all[len(all)-1].From))
	}
	parts := make(map[string]int64) // by system
	for _, c := range all {
		if _, known := parts[c.System]; !known {
			parts[c.System] = mortalParts(o.Scenario, c)
		}
		if parts[c.System] > 0 {
			dead += min(int64(end.Sub(c.From))/parts[c.System], math.MaxInt64-dead)
		}
	}
	return dead
}

// mortal are the options of a system whose parts may fail for good.
type mortal interface {
	// MortalParts returns the number of equal parts that each tell of an event at most once. It is 0
	// if the event may repeat.
	MortalParts(s *experiments.Scenario, event string) int64
}

func mortalParts(s *experiments.Scenario, c experiments.Occurrence) int64 {
	p := s.System(c.System)
	if p == nil {
		return 0 // a load has told of it
	}
	if options, ok := p.Options.(mortal); ok {
		return options.MortalParts(s, c.Event)
	}
	return 0
}

// causeDelayMax is how much later than the first request of an outage its cause may strike: that
// request was under way.
const causeDelayMax = time.Minute

// endsForGood tells whether the last of some outages shows no sign of ending: it has outlasted
// all the others, and no fault that may have caused it still waits for its repair.
func endsForGood(o *experiments.Observation, outages []experiments.Occurrence) bool {
	if len(outages) == 0 || outages[len(outages)-1].Ended() {
		return false
	}
	from, end := outages[len(outages)-1].From, o.Scenario.Window.To
	isLonger := func(c experiments.Occurrence) bool { return c.Ended() && c.To.Sub(c.From) >= end.Sub(from) }
	awaitsRepair := func(p *experiments.Episode) bool {
		f := o.Scenario.Fault(p.Fault)
		if f == nil || p.Missed || p.From > from.Add(causeDelayMax) || p.To < end {
			return false
		}
		_, ends := f.Length()
		return ends
	}
	return !slices.ContainsFunc(outages, isLonger) && !slices.ContainsFunc(o.Episodes, awaitsRepair)
}
