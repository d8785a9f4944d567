package sharded

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/measures"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/check"
	"nines/workloads/history"
)

// rules returns the judgements.
func rules() (all []*experiments.Measure) {
	system := []experiments.Arg{measures.System}
	for _, rule := range check.Isolations() {
		all = append(all, &experiments.Measure{
			Name: rule.Name, Args: system, Unit: experiments.Judgement, Whole: true, Histories: true, Check: checkCalled, Example: rule.Name + "(db)",
			Evaluate: func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
				return judgeHistory(o, args, rule)
			},
			Label: rule.Name + " in SYSTEM",
			Doc:   rule.Doc + " All attempts of all operations on the system are checked, whoever sent them. A run without a violation is no proof.",
		})
	}
	return append(all,
		&experiments.Measure{Name: "bank", Args: system, Unit: experiments.Judgement, Whole: true, Histories: true, Check: checkBank, Evaluate: bank,
			Label: "accounts of SYSTEM add up", Example: "bank(db)",
			Doc: "Whether transfers neither make nor lose money. It looks for an audit whose total is not the first one, an overdrawn account, " +
				"an account whose number is not what its transfers add up to, and two transfers that changed an account from the same balance. It judges what committed transactions have read."},
		&experiments.Measure{Name: "atomic-commit", Args: system, Unit: experiments.Judgement, Whole: true, Evaluate: atomic,
			Label: "atomic commit in SYSTEM", Example: "atomic-commit(db)",
			Doc: "Whether all who take part in a two-phase commit come to one outcome. At every vote and decision, it looks for a transaction that one shard or the coordinator commits while another aborts it or votes no, " +
				"and for a commit that a shard has lost between its yes and its acknowledgement. What a disk loses later is for the other checks. To be in doubt, however long, breaks no rule."},
		&experiments.Measure{Name: "resolves", Args: system, Unit: experiments.Judgement, Whole: true, Progress: true, Evaluate: resolves,
			Label: "no transaction of SYSTEM stays in doubt", Example: "resolves(db)",
			Doc: "Whether no transaction is in doubt at the end of the run. It is violated if one has been for ten times as long as time-outs, elections and recovery need, with no fault left. " +
				"If it has been for less, the run is undecided, and needs a longer measure.drain. A run is not judged if a fault never ends. The command hunt applies this rule to every such store."},
	)
}

func checkCalled(s *experiments.Scenario, args experiments.Arguments) error {
	if !s.Called(args["system"]) {
		return fmt.Errorf("nobody calls %s: there is nothing to judge", args["system"])
	}
	return nil
}

// transactions returns all attempts with their statements. Those of an attempt that was
// not answered follow from what it asked for.
func transactions(o *experiments.Observation, args experiments.Arguments) history.History {
	return experiments.Once(o, "transactions of "+args["system"], func(whole *experiments.Observation) history.History {
		h, a := whole.Asked(args["system"]), accountOf(whole, args)
		for i := range h {
			if op := &h[i]; op.Transaction == nil {
				op.Transaction = &ask.Transaction{Statements: a.Statements(&ask.Operation{ID: op.ID, Verb: op.Verb, Key: op.Key, More: op.More})}
			}
		}
		return h
	})
}

func judgeHistory(o *experiments.Observation, args experiments.Arguments, rule check.Rule) experiments.Quantity {
	h := transactions(o, args)
	if !slices.ContainsFunc(h, committed) {
		return experiments.Quantity{Unit: experiments.Judgement, Missing: true}
	}
	v := rule.Judge(h, o.Scenario.Window.Budget)
	verdict := [...]experiments.Verdict{check.NoViolation: experiments.Holds, check.Violated: experiments.Violated, check.Undecided: experiments.Undecided}[v.Status]
	q := experiments.Quantity{Unit: experiments.Judgement, Verdict: verdict, Reason: v.Reason.String(), Witness: v.Witness}
	if v.HasRemedy {
		q.Obstacle = judge.OwnRemedy
	}
	return q
}

func committed(op history.Op) bool { return op.Outcome == ask.OK && !op.Mismatch }

func violated(witness history.History, format string, args ...any) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated, Reason: fmt.Sprintf(format, args...), Witness: witness}
}

func atomic(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	l := accountOf(o, args).Ledger
	if l.Split != "" {
		return violated(nil, "%s", l.Split)
	}
	return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds, Missing: l.Forced == 0}
}

func resolves(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	a, healed := accountOf(o, args), judge.LastHealing(o)
	q := experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds, Missing: healed == sim.Never}
	for _, d := range a.Ledger.Doubts {
		if d.To != sim.Never || q.Missing {
			continue
		}
		text := fmt.Sprintf("at %v, transaction %v has been in doubt at shard %d since %v", o.End, d.Operation, d.Shard+1, d.From)
		if o.End.Sub(max(healed, d.From)) > 10*a.settling {
			return violated(nil, "no fault was left after %v, but %s", healed, text)
		}
		q.Verdict, q.Reason = experiments.Undecided, text
		break // the others are younger
	}
	return q
}
