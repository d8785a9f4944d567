package multi

import (
	"nines/experiments"
	"nines/experiments/measures"
	"nines/nodes/ask"
	protocol "nines/nodes/replication/multi"
	"nines/sim"
	"nines/workloads/history"
)

func ownMeasures() []*experiments.Measure {
	wrong := judgement(func(a *account) string { return a.wrong })
	all := []*experiments.Measure{
		{Name: "siblings", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.PerOperation, Counts: "values", Check: only(isSiblings), Evaluate: siblings,
			Clause: "a response from SYSTEM had VALUE values on average WHEN",
			Label:  "values per response from SYSTEM WHEN",
			Title:  "values per response",
			Doc: "The mean number of concurrent values (siblings) in the response to a `get` or a `put`. It is 1 if there are no " +
				"conflicts; otherwise the client has to merge the values. Responses without a value do not count."},
		{Name: "oversold", Unit: experiments.Count, Counts: "items", Check: only(isStock), Evaluate: oversold,
			Clause: "the system SYSTEM sold VALUE items that it did not have",
			Label:  "items that SYSTEM sold and did not have",
			Title:  "oversold items",
			Doc:    "How many more items were sold than were in stock. Only acknowledged sales count, summed over all keys."},
		{Name: "turned-away", Unit: experiments.Count, Counts: "buyers", Check: only(isStock), Evaluate: turnedAway,
			Clause: "the system SYSTEM turned away VALUE buyers while items were left",
			Label:  "buyers that SYSTEM turned away while items were left",
			Title:  "buyers turned away while items were left",
			Doc: "How many buyers were told \"sold out\" while items were still unsold. This is the cost of dividing the stock among the primaries (`escrow`): one primary can " +
				"run out while another still has stock. \"Sold out\" is a valid response, so it does not lower availability (`yield`)."},
		{Name: "strong-convergence", Unit: experiments.Judgement, Evaluate: judgement(func(a *account) string { return a.diverged }),
			Doc: "Whether replicas that have received the same updates have the same state (Shapiro et al., 2011). This is checked after " +
				"every merge, against all earlier states of all replicas. Together with the eventual consistency check `converges`, it amounts to strong eventual consistency."},
		{Name: "exact-counts", Unit: experiments.Judgement, Check: only(protocol.Data.Counts), Evaluate: wrong,
			Doc: "Whether each replica of a counter always counts each operation that it has received exactly once. A retry counts as " +
				"the same operation. A disk failure can still destroy an increment before it is replicated, so check the measure `lost` as well."},
		{Name: "add-wins", Unit: experiments.Judgement, Check: only(isSet), Evaluate: wrong,
			Doc: "Whether an add always wins over a concurrent remove in a replicated set. A remove cancels only the adds that it has " +
				"observed. At all times, a replica must contain a key if and only if it has received an add of that key and no remove that cancels this " +
				"add."},
		{Name: "exact-siblings", Unit: experiments.Judgement, Check: only(isSiblings), Evaluate: wrong,
			Doc: "Whether each replica always holds exactly the concurrent values (siblings) of a key. These are the values that no " +
				"later writer had seen. A missing value is a silent overwrite, and an extra value is a false conflict."},
	}
	for _, m := range all {
		m.Example, m.Histories = m.Name+"(store)", true
		if m.Args == nil {
			m.Args, m.Whole = []experiments.Arg{measures.System}, true
		}
	}
	return all
}

// only refuses a measure for other types of data.
func only(fits func(protocol.Data) bool) func(*experiments.Scenario, experiments.Arguments) error {
	return func(s *experiments.Scenario, args experiments.Arguments) error {
		return s.System(args["system"]).Options.(*options).needs(fits)
	}
}

func judgement(violation func(*account) string) func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
	return func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		a := o.Account(args["system"]).(*account)
		if reason := violation(a); reason != "" {
			return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated, Reason: reason}
		}
		return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds, Missing: len(a.attempts) == 0}
	}
}

// asked returns the history of the store, sorted once for all measures.
func asked(o *experiments.Observation, args experiments.Arguments) history.History {
	return experiments.Once(o, "asked of "+args["system"], func(whole *experiments.Observation) history.History { return whole.Asked(args["system"]) })
}

func siblings(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, h := experiments.Quantity{Unit: experiments.PerOperation}, asked(o, args)
	for _, w := range o.Measured(args) {
		for i := range h {
			if op := &h[i]; len(op.List) > 0 && w.From <= op.Invoke && op.Invoke < w.To {
				q.Num, q.Den = q.Num+int64(len(op.List)), q.Den+1
			}
		}
	}
	return q
}

func stockOf(o *experiments.Observation, args experiments.Arguments) int64 {
	return o.Scenario.System(args["system"]).Options.(*options).Stock
}

func oversold(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, stock, sold := experiments.Quantity{Unit: experiments.Count}, stockOf(o, args), make(map[uint64]int64)
	for _, op := range asked(o, args) {
		if op.Outcome == ask.OK && !soldOut(&op) {
			if sold[op.Key]++; sold[op.Key] > stock {
				q.Num++
			}
		}
	}
	return q
}

// turnedAway counts the refusals that arrived before the last item was ordered. A sale
// whose answer was lost has taken an item, too.
func turnedAway(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, stock, a := experiments.Quantity{Unit: experiments.Count}, stockOf(o, args), o.Account(args["system"]).(*account)
	sales := make(map[uint64][]sim.Time)
	for _, op := range asked(o, args) {
		if a.attempts[op.ID] != nil {
			sales[op.Key] = append(sales[op.Key], op.Invoke)
		}
	}
	for _, op := range asked(o, args) {
		if at := sales[op.Key]; soldOut(&op) && (int64(len(at)) < stock || op.Return < at[stock-1]) {
			q.Num++
		}
	}
	return q
}
