package report

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/run"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/check"
	"nines/workloads/history"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// evidence is a violated judgement of one run.
type evidence struct {
	variant    *run.Variant
	run        run.Run
	expression experiments.Expression
	experiments.Quantity
}

// counterexamples tells how a rule was broken: one story or, when verbose, one
// of each rule and variant.
func (a *answer) counterexamples() {
	found := a.found()
	if a.style.Verbose {
		for _, e := range found {
			a.story(e, nil)
		}
	} else if len(found) > 0 {
		a.story(slices.MaxFunc(found, evidence.compare), found)
	}
	for i, reason := range append(Reasons(a.result), reasons(a.result, experiments.Undecided)...) {
		if a.style.Verbose || i == 0 && len(found) == 0 {
			a.gap()
			a.wrapped(reason)
		}
	}
}

// Reasons tells why rules were broken that no operations can show: a sentence for each rule and variant.
func Reasons(r *run.Result) []string { return reasons(r, experiments.Violated) }

// reasons tells of the rules whose worst verdict is this one. A results folder keeps only the reasons
// of violations.
func reasons(r *run.Result, verdict experiments.Verdict) (all []string) {
	for i := range r.Variants {
		v, runs := &r.Variants[i], r.Of(i)
		for j, m := range v.Metrics {
			k := slices.IndexFunc(runs, func(one run.Run) bool { return one.Quantities[j].Verdict == verdict && one.Quantities[j].Reason != "" })
			if k < 0 || len(runs[k].Quantities[j].Witness) > 0 || verdict == experiments.Undecided && m.Violated > 0 {
				continue
			}
			what := m.Expression.Text + " is violated"
			if verdict == experiments.Undecided {
				what = m.Expression.Text + " is undecided"
				if v.Name() != "" {
					what = fmt.Sprintf("%q: %s", v.Name(), what)
				}
			} else if v.Name() != "" {
				what = fmt.Sprintf("Variant %q violates %s", v.Name(), m.Expression.Text)
			}
			all = append(all, fmt.Sprintf("%s in run %d: %s.", what, runs[k].Replication, judge.DisplayReason(runs[k].Quantities[j].Reason)))
		}
	}
	return all
}

// found returns the best counterexample to each rule in each variant.
func (a *answer) found() (all []evidence) {
	for i := range a.result.Variants {
		for j := range a.result.Variants[i].Metrics {
			if e, ok := a.best(i, j); ok {
				all = append(all, e)
			}
		}
	}
	return all
}

// best returns the most telling counterexample to a rule in a variant's runs,
// the first among equals.
func (a *answer) best(variant, metric int) (best evidence, ok bool) {
	v := &a.result.Variants[variant]
	for _, r := range a.result.Of(variant) {
		e := evidence{v, r, v.Metrics[metric].Expression, r.Quantities[metric]}
		if len(e.Witness) > 0 && (!ok || e.telling() > best.telling()) {
			best, ok = e, true
		}
	}
	return best, ok
}

// MostTelling returns the run that shows best how a rule was broken, and the
// rule; ok is false if none was. It is the one whose story Write tells.
func MostTelling(r *run.Result) (v *run.Variant, one run.Run, rule string, ok bool) {
	found := (&answer{result: r}).found()
	if len(found) == 0 {
		return nil, one, "", false
	}
	best := slices.MaxFunc(found, evidence.compare)
	return best.variant, best.run, best.expression.Text, true
}

// compare prefers the counterexample to an expectation that has failed, and then the more telling one.
func (e evidence) compare(other evidence) int {
	switch {
	case e.failsExpectation() == other.failsExpectation():
		return e.telling() - other.telling()
	case e.failsExpectation():
		return 1
	}
	return -1
}

func (e evidence) failsExpectation() bool {
	return slices.ContainsFunc(e.variant.Expectations, func(x run.Expectation) bool {
		return x.Status == run.Failed && x.Expression.Text == e.expression.Text
	})
}

// telling orders counterexamples: three operations can show that a value was
// seen again after it had been replaced; two show less, and more than three
// are harder to follow.
func (e evidence) telling() int {
	switch n := len(e.Witness); {
	case n <= 3:
		return n
	case n > storyMax:
		return -n
	}
	return 2
}

// storyMax is how many operations of a counterexample are shown without -v. A wrong
// total needs all increments before it, and these may be hundreds.
const storyMax = 8

// storyHeading introduces a counterexample. If the line has room, it names another variant that violates
// the same rule, so that the example is not taken for the only violation.
func (a *answer) storyHeading(e evidence, untold []evidence) string {
	name, rule := e.variant.Name(), e.expression.Text
	if name == "" {
		return fmt.Sprintf("%s is violated, for example in run %d:", rule, e.run.Replication)
	}
	for _, other := range untold {
		heading := fmt.Sprintf("Like %q, variant %q violates %s, as in run %d:", other.variant.Name(), name, rule, e.run.Replication)
		if other.variant != e.variant && other.expression.Text == rule && len(heading) <= a.style.Columns() {
			return heading
		}
	}
	return fmt.Sprintf("Variant %q violates %s, for example in run %d:", name, rule, e.run.Replication)
}

// story tells a counterexample, a line an operation. untold are those for which there is no room.
func (a *answer) story(e evidence, untold []evidence) {
	a.gap()
	a.say("%s", a.storyHeading(e, untold))
	if slices.ContainsFunc(e.Witness, func(op history.Op) bool { return op.Transaction != nil }) {
		a.transactions(e)
		return
	}
	t := NewTable()
	n := newNarrator(e)
	if a.result.File.Unrepeatable == nil { // otherwise machines may be numbered differently now
		n.machines = machines(e.variant)
	}
	first := 0
	if !a.style.Verbose && len(e.Witness) > storyMax {
		first = len(e.Witness) - storyMax/2
		a.say("after %d earlier operations, which -v shows:", first)
	}
	for i := first; i < len(e.Witness); i++ {
		t.AppendRow(n.row(&e.Witness[i], a.language))
	}
	a.lines(t.Render())
	if a.style.Verbose {
		a.wrapped(judge.DisplayReason(e.Reason))
		a.lines(strings.TrimRight(e.Witness.String(), "\n"))
	}
}

// Rejudge finds the cycle in the witness of a measure such as serializable(db), because a results
// folder keeps only the witness. For other measures the verdict has nothing but the witness.
func Rejudge(measure string, q experiments.Quantity) check.Verdict {
	for _, rule := range check.Isolations() {
		if !strings.HasPrefix(measure, rule.Name+"(") {
			continue
		}
		if v := rule.Judge(q.Witness, 0); v.Status == check.Violated {
			return v
		}
	}
	return check.Verdict{Status: check.Violated, Witness: q.Witness}
}

// transactions tells a counterexample of transactions. The arrows name values by their
// numbers, so the statements do too.
func (a *answer) transactions(e evidence) {
	v, teller := Rejudge(e.expression.Text, e.Quantity), history.Teller{Key: "key"}
	shown := v.Witness
	if !a.style.Verbose {
		shown = shown[:min(len(shown), storyMax)]
	}
	var rows, arrows [][2]string
	for i := range shown {
		op := &shown[i]
		rows = append(rows, [2]string{fmt.Sprintf("T%v %s", op.ID, teller.Answer(op)), strings.Join(teller.Statements(op), "; ")})
	}
	for _, d := range v.Cycle {
		arrows = append(arrows, [2]string{fmt.Sprintf("T%v -%s-> T%v", v.Witness[d.From].ID, d.Kind, v.Witness[d.To].ID), d.Reason.String()})
	}
	a.pairs(rows)
	if more := len(v.Witness) - len(shown); more > 0 {
		a.line("and %d more, which -v shows", more)
	}
	if arrows == nil {
		a.wrapped(judge.DisplayReason(e.Reason))
	} else {
		a.wrapped(v.Anomaly + ":")
		a.pairs(arrows[:min(len(arrows), len(shown))])
	}
	if a.style.Verbose {
		a.lines(strings.TrimRight(e.Witness.String(), "\n"))
	}
}

// pairs prints names and texts, which wrap beside the names.
func (a *answer) pairs(rows [][2]string) {
	t, widest := NewTable(), 0
	for _, row := range rows {
		t.AppendRow(table.Row{row[0], row[1]})
		widest = max(widest, len(row[0]))
	}
	t.SetColumnConfigs([]table.ColumnConfig{{Number: 2, WidthMax: max(20, a.style.Columns()-widest-padding), WidthMaxEnforcer: text.WrapSoft}})
	a.lines(t.Render())
}

// narrator tells operations in words.
type narrator struct {
	history.Teller               // which names values a, b, c by first appearance, for their numbers tell nothing
	story          []*history.Op // as operations on one key each
	machines       []string      // names by number
	decimals       int           // of the times
	namesClients   bool          // the name of a workload does not say enough of who sent an operation
}

// newNarrator collects names for the values of a story.
func newNarrator(e evidence) *narrator {
	names := make(map[ask.Value]string)
	for i := range e.Witness {
		op := &e.Witness[i]
		for _, v := range append([]ask.Value{op.Old, op.Arg, op.Result}, op.List...) {
			if _, named := names[v]; !named && v != ask.Nil && len(names) < 26 {
				names[v] = string(rune('a' + len(names)))
			}
		}
	}
	var story []*history.Op
	for i := range e.Witness {
		story = slices.AppendSeq(story, e.Witness[i].Parts())
	}
	return &narrator{history.Teller{Key: "key", Names: names}, story, nil, timeDecimals(e.Witness), needsClients(e)}
}

// needsClients tells whether a rule follows each client, and its witness has several of one workload.
func needsClients(e evidence) bool {
	followsClients := func(r check.Rule) bool {
		return strings.HasPrefix(e.expression.Text, r.Name+"(") && r.FollowsClients()
	}
	hasFellow := func(a history.Op) bool {
		return slices.ContainsFunc(e.Witness, func(b history.Op) bool { return a.Group == b.Group && a.Client != b.Client })
	}
	return slices.ContainsFunc(check.Rules(), followsClients) && slices.ContainsFunc(e.Witness, hasFellow)
}

// machines returns the names of a variant's machines by number. Where no run
// was observed a world is built to ask it.
func machines(v *run.Variant) (names []string) {
	if v.First != nil {
		return v.First.Machines
	}
	w := v.Scenario.Start(sim.Options{})
	defer w.Engine.Close()
	for _, machine := range w.Cluster.All() {
		names = append(names, w.MachineName(machine.ID()))
	}
	return names
}

// row tells one operation: when, who, what, where, and the answer.
func (n *narrator) row(op *history.Op, l Language) []any {
	return []any{op.Invoke.Seconds(n.decimals) + "–" + op.Return.Seconds(n.decimals) + " s", n.who(op), l.Text(n.Verb(op)), l.Text(n.where(op)), l.Text(n.answer(op))}
}

// who names a client as the text form of histories does.
func (n *narrator) who(op *history.Op) string {
	if n.namesClients {
		return fmt.Sprintf("%s/%d", op.Group, op.Client)
	}
	return op.Group
}

func (n *narrator) where(op *history.Op) string {
	if op.Node < 0 || op.Node >= int64(len(n.machines)) {
		return ""
	}
	return "at " + n.machines[op.Node]
}

func (n *narrator) answer(op *history.Op) string {
	text := n.Answer(op)
	switch {
	case op.Outcome == ask.Fail:
		return strings.TrimSuffix("refused: "+op.Reason, ": ")
	case op.Outcome == ask.Unknown:
		return strings.TrimSuffix("unknown: "+op.Reason, ": ")
	case op.Mismatch:
		return text
	case !op.Verb.Returns:
		return "done"
	}
	text = "→ " + text
	if newer := n.missed(op); newer != op.Result && op.List == nil {
		text += ", not " + n.Value(newer)
	}
	return text
}

// missed returns the newest value that was acknowledged before a read began,
// if the read returned one that was written and over before that. Otherwise it
// returns what the read did.
func (n *narrator) missed(read *history.Op) ask.Value {
	replaces := func(op *history.Op) bool {
		return (op.Verb == ask.Write || op.Verb == ask.Delete) && op.Key == read.Key
	}
	seen, newer := sim.Time(math.MinInt64), (*history.Op)(nil)
	for _, op := range n.story {
		if replaces(op) && op.Arg == read.Result {
			seen = op.Effective()
		}
	}
	for _, op := range n.story {
		if replaces(op) && op.Precedes(read) && op.Invoke > seen && (newer == nil || op.Invoke > newer.Invoke) {
			newer = op
		}
	}
	if newer == nil {
		return read.Result
	}
	return newer.Arg
}

// timeDecimals is how many decimals tell apart all instants that differ: at
// least milliseconds.
func timeDecimals(ops history.History) int {
	var instants []sim.Time
	for i := range ops {
		instants = append(instants, ops[i].Invoke, ops[i].Return)
	}
	slices.Sort(instants)
	instants = slices.Compact(instants)
	for _, decimals := range []int{3, 6} {
		alike := func(a, b sim.Time) bool { return a.Seconds(decimals) == b.Seconds(decimals) }
		if len(slices.CompactFunc(slices.Clone(instants), alike)) == len(instants) {
			return decimals
		}
	}
	return 9
}
