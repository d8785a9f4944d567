package measures

import (
	"fmt"
	"iter"
	"slices"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/nodes/resilience/guard"
	"nines/sim"
	"nines/sim/words"
)

// calls returns the measures of what loads and systems ask of others, by what
// stands around their calls.
func calls() []*experiments.Measure {
	caller := experiments.Arg{Name: "caller", Type: experiments.ArgPart}
	callee := experiments.Arg{Name: "callee", Type: experiments.ArgSystem, Optional: true, Doc: "only the calls to this system"}
	endpoint := experiments.Arg{Name: "endpoint", Type: experiments.ArgEndpoint, Optional: true, Doc: "only the calls to this endpoint of the callee"}
	plain := []experiments.Arg{caller, callee, endpoint, When}
	return []*experiments.Measure{
		{Name: "amplification", Args: plain, Unit: experiments.PerOperation, Counts: "attempts", Check: checkIsCaller, Evaluate: amplification, Gather: callCounter(attempts).gather,
			Clause:  "a call from CALLER CALLEE ENDPOINT took VALUE attempts on average WHEN",
			Label:   "attempts per call from CALLER CALLEE ENDPOINT WHEN",
			Title:   "attempts per call",
			Example: "amplification(left)",
			Doc: "The mean number of attempts that a workload or system makes per call (retry amplification). Retries and hedged requests count as attempts; a request to a fallback does not. " +
				"The value is 1 without retries or hedging, and 0 if a circuit breaker refuses every call. To measure one dependency of a service, name the callee and its endpoint: `amplification(web, catalog, get)`."},
		{Name: "succeeded", Args: plain, Unit: experiments.Share, Check: checkIsCaller, Evaluate: succeeded, Gather: callCounter(endings).gather,
			Clause:  "VALUE of calls from CALLER CALLEE ENDPOINT succeeded WHEN",
			Label:   "calls from CALLER CALLEE ENDPOINT that succeeded WHEN",
			Title:   "calls that succeeded",
			Example: "succeeded(left)",
			Doc:     "The share of calls from a workload or system that succeeded. A call that succeeds after retries counts as a success. A call that is served by a fallback does not."},
		{Name: "calls", Args: []experiments.Arg{caller, {Name: "result", Type: experiments.ArgText, Doc: "one of the results above"}, callee, endpoint, When}, Unit: experiments.Count, Check: checkResult, Evaluate: results, Gather: callCounter(endings).gather,
			Clause:  "VALUE calls from CALLER CALLEE ENDPOINT had the result \"RESULT\" WHEN",
			Label:   "calls from CALLER CALLEE ENDPOINT WHEN, RESULT",
			Title:   "RESULT calls",
			Example: "calls(left, refused)",
			Doc: "The number of calls from a workload or system that ended with a given result. The results are `succeeded`, `failed` (the last attempt failed), `too late` (no time was left for another attempt), " +
				"`over budget` (the retry budget allowed no further attempt), `refused` (by the circuit breaker) and `crowded` (too many concurrent calls)."},
	}
}

// checkIsCaller refuses calls that nobody makes.
func checkIsCaller(s *experiments.Scenario, args experiments.Arguments) error {
	caller, callee, endpoint, called := args["caller"], args["callee"], args.Endpoint(), callees(s, args)
	switch {
	case s.System(caller) != nil && len(s.System(caller).Uses()) == 0:
		return fmt.Errorf("%q makes no calls", caller)
	case callee != "" && len(called) == 0:
		return fmt.Errorf("%q does not call %q", caller, callee)
	case endpoint == "":
	case len(called) != 1:
		return fmt.Errorf("an endpoint needs its callee: write %s before it", words.List(called, "or"))
	case s.Endpoint(called[0], endpoint) == nil:
		return fmt.Errorf("system %q has no endpoint %q", called[0], endpoint)
	}
	return nil
}

// callees returns the systems to which the calls go that the arguments speak of.
func callees(s *experiments.Scenario, args experiments.Arguments) (names []string) {
	if p := s.System(args["caller"]); p != nil {
		names = p.Uses()
	}
	if i := slices.IndexFunc(s.Loads, func(l experiments.Load) bool { return l.Name == args["caller"] }); i >= 0 {
		names = append(names, s.Loads[i].Calls)
	}
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return args["callee"] != "" && name != args["callee"] })
}

// calledEndpoint returns the endpoint that a call must name to count; empty: all calls count.
// The only endpoint of a service also gets the calls that do not name it.
func calledEndpoint(s *experiments.Scenario, args experiments.Arguments) string {
	if args.Endpoint() == "" || len(s.Endpoints(callees(s, args)[0])) == 1 {
		return ""
	}
	return args.Endpoint()
}

// checkResult refuses what is no result of a call.
func checkResult(s *experiments.Scenario, args experiments.Arguments) error {
	var known []string
	for r := guard.Succeeded; r <= guard.Crowded; r++ {
		known = append(known, r.String())
	}
	if !slices.Contains(known, args["result"]) {
		return fmt.Errorf("the result of a call must be one of: %q", known)
	}
	return checkIsCaller(s, args)
}

// callsOf are the calls that somebody began in the measured parts of the run that
// the arguments speak of.
func callsOf(o *experiments.Observation, args experiments.Arguments) iter.Seq[*ask.Entry] {
	callee, endpoint := args["callee"], calledEndpoint(o.Scenario, args)
	return func(yield func(*ask.Entry) bool) {
		for _, a := range o.Askings {
			if a.From != args["caller"] || callee != "" && a.To != callee || a.Journal.OfBackup {
				continue
			}
			for e := range Began(o, args, a.Journal.Entries, func(e *ask.Entry) sim.Time { return e.Invoke }) {
				if (endpoint == "" || e.Endpoint.Is(endpoint)) && !yield(e) {
					return
				}
			}
		}
	}
}

func amplification(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	made, calls := callCounter(attempts).sum(o, args)
	return experiments.Quantity{Unit: experiments.PerOperation, Num: made, Den: calls}
}

func succeeded(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	ended, calls := callCounter(endings).sum(o, args)
	return experiments.Quantity{Unit: experiments.Share, Num: ended, Den: calls}
}

func results(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	ended, _ := callCounter(endings).sum(o, args)
	return experiments.Quantity{Unit: experiments.Count, Num: ended}
}
