package recording

import (
	"fmt"
	"slices"

	"nines/nodes/ask"
	"nines/workloads/check"
	"nines/workloads/history"
)

// Judgement is a verdict on a history, in the words of its file.
type Judgement struct {
	Name       string       `json:"name"`
	Rule       string       `json:"rule"`
	Verdict    string       `json:"status"` // holds, violated or undecided
	Status     check.Status `json:"-"`
	Operations int64        `json:"operations"`
	Reason     string       `json:"reason,omitempty"`
	Witness    []Testimony  `json:"witness,omitempty"`
	Cycle      []Arrow      `json:"cycle,omitempty"`
	Untested   bool         `json:"untested,omitempty"` // as in check.Verdict
	Order      []Testimony  `json:"order,omitempty"`    // see Request.Order
	Notes      []string     `json:"notes,omitempty"`    // sentences that qualify the verdict
	Levels     []Level      `json:"levels,omitempty"`   // for transactions, and for All; the strictest first

	// These are only for All.
	Strongest string `json:"strongest,omitempty"` // of linearizable, sequential and causal: the first that holds
	Explains  string `json:"explains,omitempty"`  // the rule that Reason, Witness and Cycle are about

	// These are only for transactions.
	Anomaly   string `json:"anomaly,omitempty"`
	LookedFor string `json:"lookedFor,omitempty"`
}

// Arrow says why one transaction or operation of a witness must come before another.
type Arrow struct {
	From uint64 `json:"from"`
	To   uint64 `json:"to"`
	Kind string `json:"kind"` // ww, wr, rw, session or real time
	Why  string `json:"why"`
}

// Level is the verdict of one rule among several.
type Level struct {
	Rule    string       `json:"rule"`
	Verdict string       `json:"status"`
	Status  check.Status `json:"-"`
	Anomaly string       `json:"anomaly,omitempty"`
	Reason  string       `json:"reason,omitempty"` // not for transactions
}

// Testimony is an operation of a witness, in words.
type Testimony struct {
	Operation uint64 `json:"operation"` // its number, by which the reason names it
	Who       string `json:"who"`
	When      string `json:"when"`
	What      string `json:"what"`
}

// Judge holds a history of a file against a rule. A search may take so many
// steps for each key; 0 means check.DefaultBudget.
func Judge(file string, in *history.Import, rule check.Rule, steps int64) Judgement {
	j := judgeOne(file, in, rule, steps)
	if !isIsolation(rule) {
		j.Notes = j.notesOnRule(in, steps)
		return j
	}
	j.LookedFor = rule.Doc
	for _, level := range check.Isolations() {
		at := j
		if level.Name != rule.Name {
			at = judgeOne(file, in, level, steps)
		}
		j.Levels = append(j.Levels, Level{Rule: level.Name, Verdict: at.Verdict, Status: at.Status, Anomaly: at.Anomaly})
	}
	return j
}

// judgeOne is Judge without a look at any other rule.
func judgeOne(file string, in *history.Import, rule check.Rule, steps int64) Judgement {
	v := rule.Judge(in.History, steps)
	j := Judgement{
		Name: file, Rule: rule.Name, Operations: int64(len(in.History)), Reason: v.Reason.Named(in.Value, in.Key), Status: v.Status,
		Verdict: verdictOf(v.Status), Anomaly: v.Anomaly, Untested: v.Untested, Witness: testimonies(in, v.Witness),
	}
	if in.System != "" {
		j.Name += ": " + in.System
	}
	for _, d := range v.Cycle {
		j.Cycle = append(j.Cycle, Arrow{uint64(v.Witness[d.From].ID), uint64(v.Witness[d.To].ID), d.Kind, d.Reason.Named(in.Value, in.Key)})
	}
	return j
}

func testimonies(in *history.Import, ops history.History) (all []Testimony) {
	for i := range ops {
		who, when, what := in.Tell(&ops[i])
		all = append(all, Testimony{uint64(ops[i].ID), who, when, what})
	}
	return all
}

func verdictOf(s check.Status) string {
	return [...]string{check.NoViolation: "holds", check.Violated: "violated", check.Undecided: "undecided"}[s]
}

func isIsolation(rule check.Rule) bool {
	return slices.ContainsFunc(check.Isolations(), func(r check.Rule) bool { return r.Name == rule.Name })
}

// RuleFor returns the rule of a name or, if none has it, the strictest one for the history. It is an
// error if the rule would have to pass over operations, because its verdict would mean nothing.
func RuleFor(in *history.Import, name string) (check.Rule, error) {
	hasTransactions := slices.ContainsFunc(in.History, func(op history.Op) bool { return op.Verb.Transaction })
	rules := append(check.Rules(), check.Isolations()...)
	if hasTransactions {
		rules = append(check.Isolations(), check.Rules()...)
	}
	rule := rules[max(0, slices.IndexFunc(rules, func(r check.Rule) bool { return r.Name == name }))]
	plain := slices.IndexFunc(in.History, func(op history.Op) bool { return op.Transaction == nil && op.Outcome != ask.Fail })
	switch {
	case !isIsolation(rule) && hasTransactions:
		return rule, fmt.Errorf("%s does not apply to transactions; omit --rule, or use one such as serializable", rule.Name)
	case isIsolation(rule) && plain >= 0 && !hasTransactions:
		return rule, fmt.Errorf("%s applies only to transactions, and this history has none; omit --rule, or use one such as linearizable", rule.Name)
	case isIsolation(rule) && plain >= 0:
		return rule, fmt.Errorf("operation %v has no statements, so it cannot be checked together with transactions", in.History[plain].ID)
	}
	return rule, nil
}
