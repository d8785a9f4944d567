package page

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/workloads/history"
)

// cycle is a witness of transactions.
type cycle struct {
	Caption string
	Ring    []transaction // each has an arrow to the next, and the last to the first
	Others  []transaction
}

type transaction struct {
	Name, Remark string
	Statements   []string
	Kind, Why    string // of its arrow
}

// othersMax is how many transactions are shown beside a cycle.
const othersMax = 8

// cycleOf lays out the stored witness of a run, so it needs no second run. The result is nil
// if the witness has no transactions.
func cycleOf(v *run.Variant, one run.Run, rule string) *cycle {
	q := one.Quantities[slices.IndexFunc(v.Metrics, func(m run.Metric) bool { return m.Expression.Text == rule })]
	return newCycle(rule, q)
}

func newCycle(rule string, q experiments.Quantity) *cycle {
	if !slices.ContainsFunc(q.Witness, func(op history.Op) bool { return op.Transaction != nil }) {
		return nil
	}
	verdict, teller := report.Rejudge(rule, q), history.Teller{Key: "key"}
	c := &cycle{Caption: fmt.Sprintf("Why this run violates %s: %s.", rule, q.Reason)}
	all := make([]transaction, len(verdict.Witness))
	for i := range all {
		op := &verdict.Witness[i]
		all[i] = transaction{Name: "T" + op.ID.String(), Remark: op.Group + ", " + teller.Answer(op), Statements: teller.Statements(op)}
	}
	for _, d := range verdict.Cycle {
		all[d.From].Kind, all[d.From].Why = d.Kind, d.Reason.String()
		c.Ring = append(c.Ring, all[d.From])
		c.Caption = fmt.Sprintf("Why this run violates %s: %s. Each arrow points to a transaction that must come later. The arrows form a cycle, so no serial order exists.", rule, verdict.Anomaly)
	}
	c.Others = slices.DeleteFunc(all, func(t transaction) bool { return t.Kind != "" })
	if len(c.Others) > othersMax {
		c.Caption += fmt.Sprintf(" witnesses.csv has %d more transactions.", len(c.Others)-othersMax)
		c.Others = c.Others[:othersMax]
	}
	return c
}
