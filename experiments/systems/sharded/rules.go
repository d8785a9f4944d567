package sharded

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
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
			Doc:   rule.Doc + " All attempts of all operations on the system are checked, whoever sent them. A run without a violation does not prove that none can occur.",
		})
	}
	return append(all,
		&experiments.Measure{Name: "bank", Args: system, Unit: experiments.Judgement, Whole: true, Histories: true, Check: checkBank, Evaluate: bank,
			Label: "accounts of SYSTEM add up", Example: "bank(db)",
			Doc: "Checks that transfers between accounts neither create nor destroy money, using the values that committed transactions read. " +
				"The violations are an audit (a read of all accounts) whose total differs from the initial total, an overdrawn account, " +
				"a balance that does not match the account's transfers, and two transfers that both updated an account from the same balance (a lost update)."},
		&experiments.Measure{Name: "atomic-commit", Args: system, Unit: experiments.Judgement, Whole: true, Evaluate: atomic,
			Label: "atomic commit in SYSTEM", Example: "atomic-commit(db)",
			Doc: "Checks that all participants in a two-phase commit reach the same outcome. It is evaluated at every vote and decision. It " +
				"is violated if a shard or the coordinator commits a transaction that another participant aborts or votes against, " +
				"or if a shard loses a committed transaction between voting yes and acknowledging the commit. Data that a disk " +
				"loses later is covered by other checks. A transaction that stays in doubt, however long, is not a violation."},
		&experiments.Measure{Name: "resolves", Args: system, Unit: experiments.Judgement, Whole: true, Progress: true, Evaluate: resolves,
			Label: "no transaction of SYSTEM stays in doubt", Example: "resolves(db)",
			Doc: "Checks that no transaction is still in doubt (prepared, with unknown outcome) at the end of the run. It is violated if, after " +
				"all faults have ended, a transaction stays in doubt ten times as long as timeouts, elections and recovery should take. " +
				"After a shorter time the result is undecided: raise `measure.drain`, the time simulated after the last request. A run in which a fault " +
				"never ends is not evaluated. `nines hunt` applies this check to every `sharded` system."},
	)
}

func checkCalled(s *experiments.Scenario, args experiments.Arguments) error {
	if !s.Called(args["system"]) {
		return fmt.Errorf("nothing calls %q, so there is nothing to check", args["system"])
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
		q.Obstacle = fates.OwnRemedy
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
	a, healed := accountOf(o, args), contract.LastHealing(o)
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
