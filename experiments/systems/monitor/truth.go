package monitor

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	protocol "nines/nodes/operations/monitor"
	"nines/sim"
	"nines/workloads/measure"
)

// The measures of this file hold the pages against what users really saw.

func sent(all []ask.Entry, from, to sim.Time) []ask.Entry {
	return measure.Between(all, measure.Window{From: from, To: to}, func(e *ask.Entry) sim.Time { return e.Invoke })
}

func missedOutages(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, alerts, inDoubt := experiments.Quantity{Unit: experiments.Count}, alertsOf(o, args), false
	// Taken by their ends, as many count as do not overlap.
	all, counted := outages(o, args, args.Span("tau")), sim.Start
	slices.SortStableFunc(all, func(a, b outage) int { return cmp.Compare(a.To, b.To) })
	for _, out := range all {
		awaited := !out.Over && slices.ContainsFunc(alerts, func(a seen) bool {
			r := a.alert.rule()
			return o.End < out.From.Add(time.Duration(float64(min(1, r.Above)*float64(r.Window)))+r.For+a.delay+out.grace)
		})
		missed := out.From >= counted && !awaited && firstPage(alerts, spell{out.From, out.To.Add(out.grace)}) == sim.Never
		inDoubt = inDoubt || missed && out.doubtful
		if missed && !out.doubtful {
			q.Num, counted = q.Num+1, out.To
		}
	}
	return unknownIf(inDoubt, q)
}

// unknownIf leaves a count of 0 unknown if it depends on work that still waits.
func unknownIf(inDoubt bool, q experiments.Quantity) experiments.Quantity {
	if inDoubt && q.Num == 0 {
		q.Missing, q.Unknown, q.Reason = true, true, fates.WaitingReason
		q.Obstacle = fates.StillWaiting
	}
	return q
}

func keepLoads(g *experiments.Gathering, args experiments.Arguments) {
	for _, load := range args.Loads() {
		fates.KeepFates(g, load)
	}
}

func keepAllLoads(g *experiments.Gathering, _ experiments.Arguments) {
	for _, l := range g.SoFar.Scenario.Loads {
		fates.KeepFates(g, l.Name)
	}
}

func falseAlarms(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, window := experiments.Quantity{Unit: experiments.Count}, o.Scenario.Window
	var best, worst [][]ask.Entry
	inDoubt := false
	for _, l := range o.Loads {
		best, worst = append(best, fates.Entries(o, l.Load.Name, fates.Late)), append(worst, fates.Entries(o, l.Load.Name, fates.Waiting))
	}
	for _, a := range alertsOf(o, args) {
		for _, at := range a.pages {
			if at >= window.From && at < window.To && !a.justified(best, at, args.Count("k")) {
				if inDoubt = true; !a.justified(worst, at, args.Count("k")) {
					q.Num++
				}
			}
		}
	}
	return unknownIf(inDoubt, q)
}

// justified tells whether users have suffered before a page.
func (a seen) justified(loads [][]ask.Entry, at sim.Time, least int64) bool {
	r := a.alert.rule()
	var offered, bad int64
	for _, ops := range loads {
		for _, e := range sent(ops, at.Add(-r.Shortest()-r.For-a.delay), at) {
			if offered++; !e.Succeeded() || r.Signal == protocol.Slow && e.Return.Sub(e.Invoke) > r.SlowerThan {
				bad++
			}
		}
	}
	share := 0.01
	if r.Signal != protocol.Events {
		share = min(share, r.Above/2)
	}
	return bad >= least && float64(bad) >= float64(share*float64(offered))
}

func pagesInTime(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	alerts, within := alertsOf(o, args), args.Span("within")
	q := experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds}
	for _, out := range outages(o, args, within) {
		at, due := firstPage(alerts, spell{out.From, out.To.Add(out.grace)}), out.From.Add(out.grace+within)
		if at <= due || due > o.End {
			continue
		}
		if out.doubtful {
			q.Verdict, q.Reason = experiments.Undecided, fates.WaitingReason
			q.Obstacle = fates.StillWaiting
			continue
		}
		reason := fmt.Sprintf("%s from %v on, and nobody was paged within %s", out.symptom, out.From, sim.FormatDuration(out.grace+within))
		until := min(max(at, out.To), o.End)
		return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated, Reason: reason, Story: story(o, args, spell{out.From, until})}
	}
	return q
}

// story tells what the alerts and the operator did about an outage.
func story(o *experiments.Observation, args experiments.Arguments, outage spell) []experiments.Moment {
	all := slices.Clone(o.Account(args["system"]).(account).actions)
	say := func(at sim.Time, format, name string) {
		all = append(all, experiments.Moment{At: at, Text: fmt.Sprintf(format, name)})
	}
	say(outage.from, "the outage of %q begins", args["load"])
	for _, a := range alertsOf(o, args) {
		for _, s := range a.firing {
			say(s.from, "alert %q fires", a.name)
			say(s.to, "alert %q clears", a.name)
		}
		for _, at := range a.pages {
			say(at, "alert %q pages", a.name)
		}
		if a.answers(a.firing, outage) == nil {
			say(min(outage.to, outage.from.Add(args.Span("within"))), "alert %q has not fired", a.name)
		}
	}
	all = slices.DeleteFunc(all, func(m experiments.Moment) bool { return m.At < outage.from || m.At > outage.to })
	slices.SortStableFunc(all, func(a, b experiments.Moment) int { return cmp.Compare(a.At, b.At) })
	return all
}
