package decode

import (
	"maps"
	"slices"
	"time"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/schedule"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/workloads"
)

// paceDefault leaves a statement time to cross the world and come back.
const paceDefault = "500ms"

// scheduleTable are the keys of a load with a schedule only.
func (g *loading) scheduleTable() []param.Param {
	return []param.Param{
		{Name: "pace", Label: "time between steps", Value: param.Duration(&g.load.Pace, time.Microsecond, time.Hour), Default: paceDefault,
			Doc: "time between steps, and from the start of the workload (`from`) to the first step. A step that waits for a lock blocks only its own transaction"},
	}
}

// schedule makes a script of a schedule: a step for each transaction, and one that reads what they have left.
func (g *loading) schedule(n *document.Node) {
	l, before := g.load, g.Reports()
	sessions := document.Read(g.Reader.Reader, n, document.Text.String(), func(text string) ([]*schedule.Session, error) { return schedule.Parse(text, l.Pace) })
	switch {
	case g.Reports() > before || g.scenario.System(l.Calls) == nil:
		return
	case g.scenario.Verb(l.Calls, ask.Transact.Name) == nil:
		g.Errorf(n, "a schedule needs a store with transactions, such as the kind sharded: %v", g.scenario.CannotDo(l.Calls, ask.Transact.Name))
		return
	}
	last, keys := workloads.Step{Verb: ask.Transact, Body: new(ask.Transaction), Repeat: 1}, make(map[uint64]bool)
	for _, s := range sessions {
		step := workloads.Step{At: l.From.Add(l.Pace + s.Begins), Verb: ask.Transact, Body: &ask.Transaction{Statements: s.Statements}, User: s.Number, Repeat: 1}
		l.Script = append(l.Script, step)
		last.At, last.User = max(last.At, step.At.Add(step.Body.Length()+l.Deadline)), max(last.User, s.Number+1)
		for _, statement := range s.Statements[:len(s.Statements)-1] {
			keys[statement.Key] = true
		}
	}
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		last.Body.Statements = append(last.Body.Statements, ask.Statement{Key: key})
	}
	l.Script = append(l.Script, last)
	if to := g.scenario.Window.To; last.At >= to && to > 0 {
		g.Errorf(n, "the measurement ends at %v, but the schedule and its deadline last until %v, and then its keys are read", seconds(to), seconds(last.At))
	}
}

// transaction reads the statements of a step.
func (d *decoder) transaction(step *workloads.Step) param.Value {
	return param.Custom("statements", func(n *document.Node) {
		statements := document.Read(d.Reader.Reader, n, document.Text.String(), schedule.ParseTransaction)
		step.Verb, step.Body = ask.Transact, &ask.Transaction{Statements: statements}
	})
}
