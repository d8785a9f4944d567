package measures

import (
	"slices"

	"nines/experiments"
)

// The arguments that many measures share, those of systems among them.
var (
	System     = experiments.Arg{Name: "system", Type: experiments.ArgSystem}
	When       = experiments.Arg{Name: "when", Type: experiments.ArgWhen, Optional: true}
	Percentile = experiments.Arg{Name: "percentile", Type: experiments.ArgPercentile, Optional: true}

	loadsArg = experiments.Arg{Name: "load", Type: experiments.ArgLoads}
	kindArg  = experiments.Arg{Name: "kind", Type: experiments.ArgKind, Optional: true, Doc: "`reads`, `writes`, or the name of an endpoint that the workload calls"}

	// An outage is at least so long and hits at least so many operations.
	tauArg   = experiments.Arg{Name: "tau", Type: experiments.ArgSpan, Optional: true, Default: "1s", Doc: "the minimum duration of an outage"}
	leastArg = experiments.Arg{Name: "k", Type: experiments.ArgCount, Optional: true, Default: "3", Doc: "the minimum number of requests sent during an outage"}
)

// All returns the measures that do not belong to one kind of system.
func All() []*experiments.Measure {
	return OfAccounts(append(slices.Concat(availability(), calls(), occurrenceMeasures(), rules(), staleness(), traffic(), connectionMeasures()), []*experiments.Measure{
		{Name: "cap-available", Args: []experiments.Arg{{Name: "fault", Type: experiments.ArgFault}}, Unit: experiments.Judgement, Histories: true, Check: checkCAP, Evaluate: capAvailable,
			Example: "not cap-available(cut)",
			Doc: "Availability in the sense of the CAP theorem (Gilbert and Lynch, 2002): every request to a running machine gets a response that is not an error. " +
				"Only requests that begin and end during the network partition are checked. A single request without such a response is a violation. A run without a violation does not prove that the system is always available."},
		recovers(),
		timeToOutage(),
		timeToYield(),
		transferred(),
	}...))
}

// availability returns the measures of who was served.
func availability() []*experiments.Measure {
	return []*experiments.Measure{
		{Name: "yield", Synonyms: []string{"availability"}, Args: []experiments.Arg{loadsArg, kindArg, When}, Unit: experiments.Share, Offered: true, Evaluate: yield, Gather: gatherYield, Contacts: contacts,
			Clause:  "VALUE of KIND from LOAD succeeded within the deadline WHEN",
			Label:   "availability for KIND from LOAD WHEN",
			Title:   "availability for KIND",
			Example: "yield(left+right, reads, during cut)",
			Doc: "Availability, the share of requests that succeed within their deadline. The name is from Fox and Brewer (1999). Errors and unknown outcomes count as failures. To measure one endpoint, write it in place of `reads` or `writes`: `yield(users, home)`. " +
				"For a period such as `during cut`, where `cut` is the name of a fault, a request counts only if both its start and its deadline fall in that period. " +
				"In a closed-loop workload (`closed`), each client waits for a response before it sends the next request. Such clients send fewer requests during an outage, so availability looks better than it is. " +
				"If most failures are a client's first request after a fault, the result depends on the request rate per client, and the output says so."},
		fulfilment(),
		{Name: "harvest", Args: []experiments.Arg{loadsArg, kindArg, When}, Unit: experiments.Share, Evaluate: harvest, Gather: harvests.gather,
			Clause:  "responses to KIND from LOAD were VALUE complete WHEN",
			Label:   "completeness of responses to KIND from LOAD WHEN",
			Title:   "completeness of responses to KIND",
			Example: "harvest(left, during cut)",
			Doc: "The mean completeness of successful responses (Fox and Brewer, 1999). A service's response has one equal part for each call that the service waits for, and each part is as complete as that call's own response. " +
				"A part is missing if its call failed and `fallback: true` let the service respond without it, or if an optional call failed or was skipped. For example, a response that lacks one of four parts is 75% complete. Failed requests lower `yield`, not `harvest`."},
		{Name: "latency", Args: []experiments.Arg{loadsArg, Percentile, kindArg, When}, Unit: experiments.Span, Evaluate: Either(latencies, waits.sum), Values: latencies, Summed: waits.sum, Gather: waits.gather,
			Clause:  "the PERCENTILE latency of KIND from LOAD WHEN was VALUE",
			Label:   "PERCENTILE latency of KIND from LOAD WHEN",
			Title:   "PERCENTILE latency of KIND",
			Example: "latency(left, p99.9, writes)",
			Doc:     "The latency of successful requests, as a mean or a percentile. It covers all requests, or only reads, writes or one endpoint. A percentile is always one of the measured values, and is not interpolated."},
		{Name: "uptime", Args: []experiments.Arg{loadsArg, When}, Unit: experiments.Share, Evaluate: uptime, Gather: KeepLoads,
			Clause:  "the clients of LOAD were served VALUE of the time WHEN",
			Label:   "uptime of LOAD WHEN",
			Title:   "uptime",
			Example: "uptime(probe)",
			Doc: "The share of time in which the service worked for its users. After a request succeeds, the service counts as up for that user until the user's next request. After a failure, it counts as down until then. A gap of more than 30 minutes counts as neither. The time before a user's first request is excluded, so set `measure.from` (the start of the measurement) if users send requests rarely. " +
				"This is user-uptime (Hauer et al., NSDI 2020). With one user who sends requests at fixed intervals (`users: 1, arrivals: constant`), it is what a monitoring probe would report."},
		{Name: "worst-uptime", Args: []experiments.Arg{loadsArg, {Name: "window", Type: experiments.ArgSpan, Doc: "the length of the window, such as 10s"}}, Unit: experiments.Share, Evaluate: worstUptime, Gather: KeepLoads,
			Clause:  "in the worst WINDOW, the clients of LOAD were served VALUE of the time",
			Label:   "uptime of LOAD in the worst WINDOW",
			Title:   "uptime in the worst WINDOW",
			Example: "worst-uptime(left, 10s)",
			Doc: "The lowest uptime in any time window of a given length. This is windowed user-uptime (Hauer et al.). " +
				"One long outage lowers it more than many short outages with the same total duration."},
		{Name: "outages", Args: []experiments.Arg{loadsArg, tauArg, leastArg}, Unit: experiments.Count, Evaluate: outages, Gather: gatherOutages,
			Clause:  "the clients of LOAD had VALUE outages",
			Label:   "outages of LOAD",
			Title:   "outages",
			Example: "outages(left, 1s, 3)",
			Doc:     "The number of outages. An outage is a period of at least `tau` (by default 1s) in which at least `k` requests (by default 3) are sent and none succeeds."},
		{Name: "downtime", Args: []experiments.Arg{loadsArg, tauArg, leastArg}, Unit: experiments.Span, Evaluate: downtime, Gather: gatherOutages,
			Clause:  "the clients of LOAD were not served for VALUE",
			Label:   "downtime of LOAD",
			Title:   "downtime",
			Example: "downtime(left, 1s, 3)",
			Doc:     "The total duration of all outages. An outage lasts from its first failed request to the next successful one. It counts if it lasts at least `tau` (by default 1s) and at least `k` requests (by default 3) were sent during it."},
		{Name: "rto", Args: []experiments.Arg{loadsArg, {Name: "fault", Type: experiments.ArgFault}, Percentile}, Unit: experiments.Recovery, Whole: true,
			Evaluate: recoveryTimes, Values: recoveredTimes, Gather: gatherRecoveries,
			Clause:  "the PERCENTILE time from fault FAULT until the clients of LOAD were served again was VALUE",
			Label:   "PERCENTILE recovery time of LOAD after FAULT",
			Title:   "PERCENTILE recovery time",
			Example: "rto(left, cut)",
			Doc: "The recovery time, from a fault until a client is served again. The value is the median, or another percentile, over all clients and runs. Only requests sent after the fault count. " +
				"A client that is not served again before the run ends or the fault recurs counts as taking longer than was observed (Kaplan and Meier, 1958). A recovery time objective (RTO) is an upper limit on this time."},
		{Name: "goodput", Synonyms: []string{"throughput"}, Args: []experiments.Arg{loadsArg, kindArg, When}, Unit: experiments.PerOperation, Counts: "operations/s", Evaluate: goodput, Gather: successes.gather,
			Clause:  "VALUE KIND per second from LOAD succeeded within the deadline WHEN",
			Label:   "successful KIND from LOAD WHEN, per second",
			Title:   "successful KIND per second",
			Example: "goodput(left, after cut)",
			Doc:     "The number of requests per second that succeed within their deadline. A request is counted at the time when it was sent."},
	}
}
