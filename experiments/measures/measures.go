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
	kindArg  = experiments.Arg{Name: "kind", Type: experiments.ArgKind, Optional: true}

	// An outage is at least so long and hits at least so many operations.
	tauArg   = experiments.Arg{Name: "tau", Type: experiments.ArgSpan, Optional: true, Default: "1s", Doc: "how long an outage must last to count"}
	leastArg = experiments.Arg{Name: "k", Type: experiments.ArgCount, Optional: true, Default: "3", Doc: "how many operations must be sent in it"}
)

// All returns the measures that do not belong to one kind of system.
func All() []*experiments.Measure {
	return OfAccounts(append(slices.Concat(availability(), calls(), occurrenceMeasures(), rules(), staleness(), traffic(), connectionMeasures()), []*experiments.Measure{
		{Name: "cap-available", Args: []experiments.Arg{{Name: "fault", Type: experiments.ArgFault}}, Unit: experiments.Judgement, Histories: true, Check: checkCAP, Evaluate: capAvailable,
			Example: "not cap-available(cut)",
			Doc: "Availability in the sense of the CAP theorem (Gilbert and Lynch, 2002): every request to a machine that is up gets an answer that is not an error. " +
				"Only requests that begin and end while the partition lasts are checked. A single one without such an answer refutes it. If no request failed in a run, that is no proof."},
		recovers(),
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
			Example: "yield(left+right, reads, during cut)",
			Doc: "Share of all operations that were answered in time (Fox and Brewer, 1999). Errors and unknown outcomes are failures. In the place of reads or writes an endpoint may stand, as in yield(users, home). " +
				"For a part of the run, an operation counts only if it was sent in that part, and if its deadline was in that part, too. " +
				"In a closed load, clients wait for an answer before they ask again. So they ask less during an outage, and the yield looks better than it is. " +
				"If most failures are a client's first request after a fault, the share depends on how often clients ask, and the report says so."},
		fulfilment(),
		{Name: "harvest", Args: []experiments.Arg{loadsArg, kindArg, When}, Unit: experiments.Share, Evaluate: harvest, Gather: harvests.gather,
			Clause:  "responses to KIND from LOAD were VALUE complete WHEN",
			Label:   "completeness of responses to KIND from LOAD WHEN",
			Example: "harvest(left, during cut)",
			Doc: "How complete the successful answers were, on average (Fox and Brewer, 1999). The answer of a service has one equal part for each call that it waits for, and each part counts with its own harvest. " +
				"A part is missing if fallback: true stood in for it, or if an optional call failed or was left out. Failed requests lower the yield, not the harvest."},
		{Name: "latency", Args: []experiments.Arg{loadsArg, Percentile, kindArg, When}, Unit: experiments.Span, Evaluate: Either(latencies, waits.sum), Values: latencies, Summed: waits.sum, Gather: waits.gather,
			Clause:  "the PERCENTILE latency of KIND from LOAD WHEN was VALUE",
			Label:   "PERCENTILE latency of KIND from LOAD WHEN",
			Example: "latency(left, p99.9, writes)",
			Doc:     "How long successful operations took: the mean, or a percentile, of all, of reads, of writes or of an endpoint. A percentile is always one of the measured values, never a value between two of them."},
		{Name: "uptime", Args: []experiments.Arg{loadsArg, When}, Unit: experiments.Share, Evaluate: uptime, Gather: KeepLoads,
			Clause:  "the clients of LOAD were served VALUE of the time WHEN",
			Label:   "uptime of LOAD WHEN",
			Example: "uptime(probe)",
			Doc: "Share of the users' time in which the service worked for them. After an operation succeeds, it counts as working until the user's next operation. After a failure, it counts as down until then. The time before a user's first operation does not count, so set measure.from if users ask rarely. " +
				"This is user-uptime (Hauer et al., NSDI 2020). With one user who asks at regular times (users: 1, arrivals: constant), it is what a monitoring probe would report."},
		{Name: "worst-uptime", Args: []experiments.Arg{loadsArg, {Name: "window", Type: experiments.ArgSpan, Doc: "how long these parts are, such as 10s"}}, Unit: experiments.Share, Evaluate: worstUptime, Gather: KeepLoads,
			Clause:  "in the worst WINDOW, the clients of LOAD were served VALUE of the time",
			Label:   "uptime of LOAD in the worst WINDOW",
			Example: "worst-uptime(left, 10s)",
			Doc: "The lowest uptime in any part of the run that has a given length. This is windowed user-uptime (Hauer et al.). " +
				"One long outage lowers it more than many short ones with the same total."},
		{Name: "outages", Args: []experiments.Arg{loadsArg, tauArg, leastArg}, Unit: experiments.Count, Evaluate: outages, Gather: gatherOutages,
			Clause:  "the clients of LOAD had VALUE outages",
			Label:   "outages of LOAD",
			Example: "outages(left, 1s, 3)",
			Doc:     "How many outages there were. An outage lasts at least tau. At least k operations are sent in it, and none succeeds."},
		{Name: "downtime", Args: []experiments.Arg{loadsArg, tauArg, leastArg}, Unit: experiments.Span, Evaluate: downtime, Gather: gatherOutages,
			Clause:  "the clients of LOAD were not served for VALUE",
			Label:   "downtime of LOAD",
			Example: "downtime(left, 1s, 3)",
			Doc:     "The total length of all outages. An outage lasts from its first failure to the next success. It counts if it is at least tau long, and if at least k operations were sent in it."},
		{Name: "rto", Args: []experiments.Arg{loadsArg, {Name: "fault", Type: experiments.ArgFault}, Percentile}, Unit: experiments.Recovery, Whole: true,
			Evaluate: recoveryTimes, Values: recoveredTimes, Gather: gatherRecoveries,
			Clause:  "the PERCENTILE time from fault FAULT until the clients of LOAD were served again was VALUE",
			Label:   "PERCENTILE recovery time of LOAD after FAULT",
			Example: "rto(left, cut)",
			Doc: "The recovery time: the median time from a fault until a client is served again, or another percentile, over all clients and runs. Only operations that were sent after the fault count. " +
				"A client who is not served again counts as taking longer than was observed (Kaplan and Meier, 1958). An RTO, a recovery time objective, is a limit for it."},
		{Name: "goodput", Synonyms: []string{"throughput"}, Args: []experiments.Arg{loadsArg, kindArg, When}, Unit: experiments.PerOperation, Counts: "operations/s", Evaluate: goodput, Gather: successes.gather,
			Clause:  "VALUE KIND per second from LOAD succeeded within the deadline WHEN",
			Label:   "successful KIND from LOAD WHEN, per second",
			Example: "goodput(left, after cut)",
			Doc:     "Operations per second that succeeded in time. An operation counts at the time at which it was sent."},
	}
}
