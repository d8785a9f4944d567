package monitor

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/measures"
	"nines/experiments/param"
	"nines/sim"
	"nines/sim/words"
)

func measuresOfMonitors() []*experiments.Measure {
	alert := experiments.Arg{Name: "alert", Type: experiments.ArgText, Optional: true, Doc: "the name of one alert; default: any"}
	fault := experiments.Arg{Name: "fault", Type: experiments.ArgFault}
	load := experiments.Arg{Name: "load", Type: experiments.ArgLoads}
	timed := []experiments.Arg{measures.System, fault, measures.Percentile, alert}
	const median = " It is the median across all occurrences of the fault in all runs, unless you name another percentile. "
	all := []*experiments.Measure{
		{Name: "time-to-fire", Args: timed, Unit: experiments.Recovery, Evaluate: timeTo(func(r *record) []spell { return r.firing }),
			Clause: "the PERCENTILE time from fault FAULT until the alert ALERT of SYSTEM fired was VALUE", Label: "PERCENTILE time from FAULT until the alert ALERT fires",
			Title: "PERCENTILE time until the alert fires", Example: "time-to-fire(prometheus, outage)",
			Doc: "The time from the start of a fault until an alert fires, or 0 if an alert is already firing." + median + "An occurrence for which no alert fired is censored: it counts as longer than was observed."},
		{Name: "time-to-page", Args: timed, Unit: experiments.Recovery, Evaluate: timeTo(func(r *record) []spell { return r.open }),
			Clause: "the PERCENTILE time from fault FAULT until the alert ALERT of SYSTEM paged was VALUE", Label: "PERCENTILE time from FAULT until the alert ALERT pages",
			Title: "PERCENTILE time until the alert pages", Example: "time-to-page(prometheus, outage)",
			Doc: "The time from the start of a fault until an alert pages the person on call, or 0 if an earlier page is still unresolved." + median + "An occurrence without a page is censored: it counts as longer than was observed."},
		{Name: "time-to-clear", Args: timed, Unit: experiments.Recovery, Evaluate: timeToClear,
			Clause: "the PERCENTILE time from the end of fault FAULT until the alert ALERT of SYSTEM cleared was VALUE", Label: "PERCENTILE time from the end of FAULT until the alert ALERT clears",
			Title: "PERCENTILE time until the alert clears", Example: "time-to-clear(prometheus, outage)",
			Doc: "The time from the end of a fault until its alerts no longer fire." + median + "Occurrences for which no alert fired do not count."},
		{Name: "paged", Args: []experiments.Arg{measures.System, fault, alert}, Unit: experiments.Share, Evaluate: paged,
			Clause: "the alert ALERT of SYSTEM paged for VALUE of the occurrences of fault FAULT", Label: "occurrences of FAULT for which the alert ALERT pages",
			Title: "faults that cause a page", Example: "paged(prometheus, outage)",
			Doc: "The share of a fault's occurrences for which the person on call was paged. An occurrence counts if a page was unresolved during it, or was sent after it within the alert's worst-case delay. " +
				"This is the recall of the alerts. It also applies to faults that fail only some requests."},
		{Name: "missed-outages", Args: []experiments.Arg{measures.System, load, {Name: "tau", Type: experiments.ArgSpan, Optional: true, Default: "1m", Doc: "how long an outage must last to count"}},
			Unit: experiments.Count, Gather: keepLoads, Follow: fates.NewWorkIfHidden, Evaluate: missedOutages,
			Clause: "monitor SYSTEM did not page for VALUE outages of LOAD", Label: "outages of LOAD without a page",
			Title: "outages without a page", Example: "missed-outages(prometheus, users)",
			Doc: "How many outages caused no page, either during the outage or within the alert's worst-case delay after it. " +
				"An outage is a period in which at least 90% of the requests, and at least 3, fail or are not completed (`fulfilled`). " +
				"This is checked for the whole workload, for each endpoint, and for each operation, such as `write`. " +
				"An outage that is still going on when the run ends counts only if its page is already overdue."},
		{Name: "false-alarms", Args: []experiments.Arg{measures.System, {Name: "k", Type: experiments.ArgCount, Optional: true, Default: "10", Doc: "minimum number of failed requests that justifies a page"}, alert},
			Unit: experiments.Count, Gather: keepAllLoads, Follow: fates.NewWorkIfHidden, Evaluate: falseAlarms,
			Clause: "the alert ALERT of SYSTEM gave VALUE false alarms", Label: "false alarms by the alert ALERT of SYSTEM",
			Title: "false alarms", Example: "false-alarms(prometheus)",
			Doc: "How many pages were sent although users were hardly affected. It counts the failed requests of all workloads in the alert's look-back period. " +
				"A page is a false alarm if fewer requests failed than the argument `k` (by default 10), or if the failed share was below both 1% and half the alert's threshold. " +
				"For an alert on slow requests, slow requests count as failed."},
		{Name: "pages-in-time", Args: []experiments.Arg{measures.System, load, {Name: "within", Type: experiments.ArgSpan, Optional: true, Default: "5m", Doc: "how soon the page must come"}},
			Unit: experiments.Judgement, Gather: keepLoads, Follow: fates.NewWorkIfHidden, Evaluate: pagesInTime,
			Label: "every outage of LOAD pages in time", Example: "pages-in-time(prometheus, users, 5m)",
			Doc: "Whether the person on call was paged in time for every outage. " +
				"Each outage of a workload, or of one of its endpoints, that lasts longer than the argument `within` (by default 5m) must cause a page within that time. " +
				"After a violation, `nines explain` shows what the alerts and the operator did."},
	}
	for _, m := range all {
		m.Whole, m.Check = true, checkAlert
		if m.Unit == experiments.Recovery {
			m.Values = func(o *experiments.Observation, args experiments.Arguments) []time.Duration {
				return measures.Ended(m.Evaluate(o, args))
			}
		}
	}
	return all
}

func checkAlert(s *experiments.Scenario, args experiments.Arguments) error {
	o, ok := s.System(args["system"]).Options.(*options)
	if name := args["alert"]; ok && name != "" && !slices.ContainsFunc(o.alerts, func(a param.Named[alert]) bool { return a.Name == name }) {
		var known []string
		for _, a := range o.alerts {
			known = append(known, a.Name)
		}
		return fmt.Errorf("monitor %q has no alert %q: choose %s", args["system"], name, words.List(words.Quoted(known), "or"))
	}
	return nil
}

// seen is an alert after the run.
type seen struct {
	*record
	name  string
	alert *alert
	delay time.Duration // the most from the last trouble to a page for it
}

// alertsOf returns the alerts that the arguments speak of.
func alertsOf(o *experiments.Observation, args experiments.Arguments) (all []seen) {
	a := o.Account(args["system"]).(account)
	for i := range a.alerts {
		s, named := a.options, &a.options.alerts[i]
		if args["alert"] != "" && args["alert"] != named.Name {
			continue
		}
		r := named.Options.rule()
		delay := min(r.For, r.Shortest()) + s.Scrape + s.timeout() + 2*s.Evaluation + s.GroupWait
		all = append(all, seen{&a.alerts[i], named.Name, &named.Options, delay})
	}
	return all
}

// strikes returns the measured episodes of a fault. Those that overlap are one.
func strikes(o *experiments.Observation, args experiments.Arguments) (all []spell) {
	for _, w := range o.Windows("during " + args["fault"]) {
		if window := o.Scenario.Window; w.To > window.From && w.From < window.To {
			all = append(all, spell{w.From, w.To})
		}
	}
	return all
}

// answers returns the spells that belong to some trouble: they touch it, or begin just after it.
func (a seen) answers(spells []spell, trouble spell) (all []spell) {
	for _, s := range spells {
		if s.to > trouble.from && s.from <= trouble.to.Add(a.delay) {
			all = append(all, s)
		}
	}
	return all
}

// first returns when the first spell for some trouble began, or sim.Never.
func first(alerts []seen, of func(*record) []spell, trouble spell) sim.Time {
	at := sim.Never
	for _, a := range alerts {
		if spells := a.answers(of(a.record), trouble); spells != nil {
			at = min(at, max(spells[0].from, trouble.from))
		}
	}
	return at
}

func firstPage(alerts []seen, trouble spell) sim.Time {
	return first(alerts, func(r *record) []spell { return r.open }, trouble)
}

func timeTo(of func(*record) []spell) func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
	return func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		q, alerts := experiments.Quantity{Unit: experiments.Recovery}, alertsOf(o, args)
		for _, s := range strikes(o, args) {
			at := first(alerts, of, s)
			// A missed strike must not drop out of the estimate when it ends, because its page never comes.
			q.Spells = append(q.Spells, experiments.Spell{Length: min(at, o.End).Sub(s.from), Ended: at != sim.Never})
		}
		return q
	}
}

func timeToClear(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, alerts, all := experiments.Quantity{Unit: experiments.Recovery}, alertsOf(o, args), strikes(o, args)
	for i, s := range all {
		cleared, watched := sim.Start, o.End
		if i+1 < len(all) {
			watched = all[i+1].from
		}
		for _, a := range alerts {
			for _, fired := range a.answers(a.firing, s) {
				cleared = max(cleared, fired.to)
			}
		}
		if cleared > sim.Start && s.to < watched {
			q.Spells = append(q.Spells, experiments.Spell{Length: max(0, min(cleared, watched).Sub(s.to)), Ended: cleared <= watched})
		}
	}
	return q
}

func paged(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, alerts := experiments.Quantity{Unit: experiments.Share}, alertsOf(o, args)
	for _, s := range strikes(o, args) {
		if q.Den++; firstPage(alerts, s) != sim.Never {
			q.Num++
		}
	}
	return q
}
