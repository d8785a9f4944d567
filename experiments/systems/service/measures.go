package service

import (
	"iter"
	"time"

	"nines/experiments"
	"nines/experiments/measures"
	"nines/nodes/service"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads/measure"
)

// measuresOfServices returns the measures of services, by what their machines
// write down. A time is measured at the machine: the network is not in it.
func measuresOfServices() []*experiments.Measure {
	endpoint := experiments.Arg{Name: "endpoint", Type: experiments.ArgEndpoint, Optional: true}
	timed, plain := []experiments.Arg{measures.System, measures.Percentile, endpoint, measures.When}, []experiments.Arg{measures.System, endpoint, measures.When}
	return []*experiments.Measure{
		{Name: "sojourn", Args: timed, Unit: experiments.Span, Evaluate: sojournTimes.evaluate, Values: sojournTimes.values, Summed: sojournTimes.all.sum, Gather: sojournTimes.gather,
			Clause:  "the PERCENTILE response time of SYSTEM ENDPOINT WHEN was VALUE",
			Label:   "PERCENTILE response time of SYSTEM ENDPOINT WHEN",
			Title:   "PERCENTILE response time",
			Example: "sojourn(front, p99)",
			Doc: "The server-side response time of a service's successful requests. " +
				"It runs from a request's arrival at a machine until the response is sent, and is reported as the mean or a percentile. " +
				"A request counts in the period in which it arrived." + stillThere},
		{Name: "wait", Args: timed, Unit: experiments.Span, Evaluate: waitTimes.evaluate, Values: waitTimes.values, Summed: waitTimes.all.sum, Gather: waitTimes.gather,
			Clause:  "the PERCENTILE queueing time at SYSTEM ENDPOINT WHEN was VALUE",
			Label:   "PERCENTILE queueing time at SYSTEM ENDPOINT WHEN",
			Title:   "PERCENTILE queueing time",
			Example: "wait(front)",
			Doc:     "How long requests queued for a thread or core of a service. It is reported as the mean or a percentile. Requests that left the queue without being processed do not count." + stillThere},
		{Name: "waited", Args: plain, Unit: experiments.Share, Evaluate: hadToWait.share(waited), Gather: hadToWait.gather,
			Clause:  "VALUE of the requests at SYSTEM had to wait ENDPOINT WHEN",
			Label:   "requests that had to wait at SYSTEM ENDPOINT WHEN",
			Title:   "requests that had to wait",
			Example: "waited(front)",
			Doc:     "Share of requests that had to wait for a free thread or core. Requests that were never processed do not count."},
		{Name: "number", Args: plain, Unit: experiments.PerOperation, Counts: "requests", Evaluate: means(wholeVisit, wholeVisits), Gather: wholeVisits.gather,
			Clause:  "on average, SYSTEM had VALUE requests in progress ENDPOINT WHEN",
			Label:   "requests in progress at SYSTEM ENDPOINT WHEN",
			Title:   "requests in progress",
			Example: "number(front)",
			Doc:     "The time-averaged number of requests in progress in a service, summed over its machines. It includes queued requests. This is L in Little's law."},
		{Name: "queue", Args: plain, Unit: experiments.PerOperation, Counts: "requests", Evaluate: means(waiting, waitings), Gather: waitings.gather,
			Clause:  "on average, VALUE requests were queued at SYSTEM ENDPOINT WHEN",
			Label:   "requests queued at SYSTEM ENDPOINT WHEN",
			Title:   "waiting requests",
			Example: "queue(front)",
			Doc:     "The time-averaged number of queued requests in a service, summed over its machines."},
		{Name: "utilisation", Args: plain, Unit: experiments.Share, Evaluate: utilisation, Gather: holdings.gather,
			Clause:  "the threads or cores of SYSTEM were busy VALUE of the time ENDPOINT WHEN",
			Label:   "threads or cores of SYSTEM that are busy ENDPOINT WHEN",
			Title:   "busy threads or cores",
			Example: "utilisation(front)",
			Doc:     "Share of the threads or cores of a service that are busy. It is an average over time. It is undefined if neither threads nor cores are limited."},
		{Name: "arrivals", Args: plain, Unit: experiments.PerOperation, Counts: "requests/s", Defers: true, Evaluate: arrivals, Gather: rejected.gather,
			Clause:  "VALUE requests per second arrived at SYSTEM ENDPOINT WHEN",
			Label:   "requests that arrive at SYSTEM ENDPOINT WHEN, per second",
			Title:   "arrivals per second",
			Example: "arrivals(front)",
			Doc: "Requests per second that reached the machines of a service. Retries and rejected requests count, but health checks do not. " +
				"Requests to a machine that is down do not count, and requests to a paused machine count when it resumes."},
		{Name: "rejected", Args: plain, Unit: experiments.Share, Evaluate: rejected.share(rejections), Gather: rejected.gather,
			Clause:  "VALUE of the requests at SYSTEM were rejected ENDPOINT WHEN",
			Label:   "requests that SYSTEM rejected ENDPOINT WHEN",
			Title:   "requests rejected",
			Example: "rejected(front)",
			Doc:     "Share of requests that were rejected because the queue of their machine was full."},
		{Name: "limited", Args: plain, Unit: experiments.Share, Evaluate: turnedAway.share(limited), Gather: turnedAway.gather,
			Clause:  "rate limits or load shedding at SYSTEM rejected VALUE of the requests ENDPOINT WHEN",
			Label:   "requests rejected by the limits of SYSTEM ENDPOINT WHEN",
			Title:   "rate-limited requests",
			Example: "limited(front)",
			Doc:     "Share of requests that were rejected by a limiter. The limiters are `rate-limit`, `adaptive-limit` (on concurrency) and `shed-at` (load shedding by priority). Requests from attack workloads (`flood: true`) count too."},
		{Name: "adaptive-limit", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.PerOperation, Counts: "requests", Evaluate: adaptiveLimits, Gather: gatherLimits,
			Clause:  "on average, a machine of SYSTEM allowed VALUE requests in progress WHEN",
			Label:   "adaptive limit of a machine of SYSTEM WHEN",
			Title:   "adaptive limit of a machine",
			Example: "adaptive-limit(front)",
			Doc:     "The adaptive concurrency limit of a service's machines, averaged over arriving requests. It is undefined if the service has no `adaptive-limit`."},
	}
}

func ledgersOf(o *experiments.Observation, args experiments.Arguments) *account {
	return o.Account(args["system"]).(*account).of(o, args)
}

// arrived returns the visits that came in the measured parts of the run.
func arrived(o *experiments.Observation, args experiments.Arguments) iter.Seq[*service.Visit] {
	return measures.Began(o, args, ledgersOf(o, args).visits, func(v *service.Visit) sim.Time { return v.Arrived })
}

// wholeVisit, waiting and holding return in which part of its visit a request
// counts.
func wholeVisit(v *service.Visit) (from, to sim.Time) { return v.Arrived, v.Left }
func waiting(v *service.Visit) (from, to sim.Time)    { return v.Arrived, min(v.Began, v.Left) }
func holding(v *service.Visit) (from, to sim.Time)    { return v.Began, v.Freed }

// integral returns how many count, integrated over a window, in microseconds: a
// thousand for a hundred years.
func (a *account) integral(w measure.Window, part func(*service.Visit) (from, to sim.Time)) (sum int64) {
	var rest int64
	for _, v := range a.present(w) {
		from, to := part(&v)
		if from, to = max(from, w.From), min(to, w.To); from < to {
			sum += int64(to.Sub(from)) / int64(time.Microsecond)
			rest += int64(to.Sub(from)) % int64(time.Microsecond)
		}
	}
	return sum + rest/int64(time.Microsecond)
}

// means returns the mean number over time of those that count.
func means(part func(*service.Visit) (from, to sim.Time), gathered counter) func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
	return func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		q := experiments.Quantity{Unit: experiments.PerOperation}
		for _, w := range o.Measured(args) {
			if o.Gathered {
				var sum experiments.Sum
				o.Tally(gathered.tally(args)).AddTo(&sum, w)
				q.Num += sum.Over(int64(time.Microsecond))
			} else {
				q.Num += ledgersOf(o, args).integral(w, part)
			}
			q.Den += w.To.Sub(w.From).Microseconds()
		}
		return q
	}
}

func utilisation(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := means(holding, holdings)(o, args)
	a := ledgersOf(o, args)
	placed := a.podTime(o, args, "placed")
	room := a.slots*placed - dist.Saturate(float64(a.unusable*float64(placed)))
	if a.unusable > 0 { // a short window may have more than its share of a quota
		q.Num = min(q.Num, room)
	}
	return experiments.Quantity{Unit: experiments.Share, Num: q.Num, Den: room}
}

func rejections(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return measures.ShareOf(arrived(o, args), func(v *service.Visit) bool { return v.Outcome == service.Rejected })
}

func arrivals(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	requests := rejected.share(rejections)(o, args).Den
	q := experiments.Quantity{Unit: experiments.PerOperation, Num: requests * time.Second.Microseconds()}
	for _, w := range o.Measured(args) {
		q.Den += w.To.Sub(w.From).Microseconds()
	}
	return q
}

func limited(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return measures.ShareOf(arrived(o, args), func(v *service.Visit) bool { return v.Outcome.TurnedAway() })
}

func adaptiveLimits(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation}
	if o.Gathered {
		sum := measures.Measured(o, args, limitsOf(args))
		q.Num, q.Den = sum.Over(1), sum.Count
		return q
	}
	for l := range measures.Began(o, args, ledgersOf(o, args).limits, func(l *service.Limit) sim.Time { return l.At }) {
		q.Num, q.Den = q.Num+l.Requests, q.Den+1
	}
	return q
}

func waited(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Share}
	for v := range arrived(o, args) {
		if v.Began != sim.Never {
			q.Num, q.Den = q.Num+measures.One(v.Began > v.Arrived), q.Den+1
		}
	}
	return q
}
