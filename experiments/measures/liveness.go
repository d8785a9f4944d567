package measures

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads/measure"
)

// failuresLeast is how many operations must fail in a row before that is more than bad luck.
const failuresLeast = 5

// recovers judges progress after healing.
func recovers() *experiments.Measure {
	return &experiments.Measure{
		Name: "recovers", Unit: experiments.Judgement, Whole: true, Evaluate: recovered, Gather: gatherProgress, Example: "recovers(left, 5s)",
		Args: []experiments.Arg{loadsArg, {Name: "grace", Type: experiments.ArgSpan, Doc: "how long the system may take to recover after the last fault has ended"}},
		Doc: "A liveness check that clients are served again once all faults have ended and the grace period has passed. " +
			"It is violated if, from then on, all requests of one kind fail, such as all writes or all requests to one endpoint. At least five requests must fail. " +
			"A run is not checked if a fault never ends, or after a fatal data loss: the event `loss` of a `raid`, `hdfs` or `lent` system, or `metadata-lost` of a `log`.",
	}
}

// progress is what a load has got done in a window, by verb or endpoint.
type progress struct {
	due    measure.Window
	sent   map[string]int64
	served map[string]bool
}

// see counts more operations. It begins anew if the window has moved.
func (p *progress) see(due measure.Window, ops []ask.Entry) {
	if p.sent == nil || due != p.due {
		*p = progress{due, make(map[string]int64), make(map[string]bool)}
	}
	for _, e := range measure.Within(ops, due, 0) {
		kind := e.Verb.Name
		if e.Endpoint != nil {
			kind = e.Endpoint.Name
		}
		p.sent[kind]++
		p.served[kind] = p.served[kind] || e.Succeeded()
	}
}

func progressOf(load string, args experiments.Arguments) string {
	return "progress of " + load + " after " + args["grace"]
}

func gatherProgress(g *experiments.Gathering, args experiments.Arguments) {
	for _, load := range args.Loads() {
		experiments.Once(g.SoFar, progressOf(load, args), func(*experiments.Observation) *progress {
			p := new(progress)
			g.Follow([]string{load}, func(batch []ask.Entry) {
				p.see(measure.Window{From: contract.LastHealing(g.SoFar).Add(args.Span("grace")), To: sim.Never}, batch)
			})
			return p
		})
	}
}

func recovered(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Judgement, Missing: true}
	healed := contract.LastHealing(o)
	if healed == sim.Never || o.Ruined() {
		return q
	}
	due := measure.Window{From: healed.Add(args.Span("grace")), To: sim.Never}
	for _, name := range args.Loads() {
		l := o.Load(name)
		p := new(progress)
		if o.Gathered {
			p = experiments.Gathered[*progress](o, progressOf(name, args))
		} else {
			p.see(due, l.Operations)
		}
		sent, served := p.sent, p.served
		kinds := o.Scenario.EndpointNames(l.Load.Calls)
		for _, verb := range o.Scenario.Verbs(l.Load.Calls) {
			kinds = append(kinds, verb.Name)
		}
		for _, verb := range kinds {
			switch {
			case served[verb]:
				q.Missing, q.Verdict = false, experiments.Holds
			case sent[verb] >= failuresLeast:
				return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated,
					Reason: fmt.Sprintf("no fault was left after %v, but from %v on, all %s %s operations of %s failed", healed, due.From, words.Grouped(sent[verb]), verb, name)}
			case sent[verb] > 0:
				q.Unknown = true
			}
		}
	}
	q.Unknown = q.Unknown && q.Missing // all that was sent has failed, but it is too little to tell
	return q
}
