package history

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/internal/edn"
)

// txn is the function of Jepsen's transactions. Elle does not need it, so files may lack it.
const txn = ":txn"

// hasStatements tells whether a value begins as a transaction does: [[:r 1 nil] …].
func hasStatements(v edn.Value) bool {
	if v.Kind != edn.Sequence || len(v.Parts) == 0 || v.Parts[0].Kind != edn.Sequence || len(v.Parts[0].Parts) < 2 {
		return false
	}
	return slices.ContainsFunc([]string{":r", ":append", ":w"}, keyword(v.Parts[0].Parts[0]).Is)
}

// listImporter reads the transactions of Jepsen's list-append test.
type listImporter struct {
	*importer
	answersOnly bool                  // the file has no invocations
	appended    map[[2]uint64]pending // by key and value
}

func (in *importer) transactions(events []event) (Import, error) {
	l := listImporter{in, !slices.ContainsFunc(events, func(e event) bool { return e.phase == ":invoke" }), map[[2]uint64]pending{}}
	for _, e := range events {
		if err := l.add(e); err != nil {
			return Import{}, inLine(e.line, err)
		}
	}
	remarks := in.remarks(events)
	if l.answersOnly {
		remarks = append(remarks, "no line says when a transaction began, so strict-serializable demands no more than serializable")
	}
	return Import{History: in.history, Keys: in.keys.names(), Values: in.values.names(), Lines: true, Remarks: remarks}, nil
}

func (l *listImporter) add(e event) error {
	asked, isOpen := l.open[e.process]
	if l.answersOnly && e.function == txn {
		if err := l.begin(e, sim.Start); err != nil {
			return err
		}
		asked, isOpen = l.open[e.process], true
	}
	skip, err := l.admit(e, asked, isOpen)
	switch {
	case skip || err != nil:
		return err
	case e.phase == ":invoke":
		return errors.Join(l.begin(e, l.now), l.follow(0, e))
	}
	// Some files give an answer the :index of its invocation, so it may be below that of another one.
	if index, err := strconv.ParseUint(e.index.Text, 10, 64); err == nil {
		l.indexes[0] = max(l.indexes[0], index)
	}
	if err := l.follow(1, e); err != nil {
		return err
	}
	op := &l.history[asked.at]
	if l.end(op, asked, e); op.Outcome != ask.OK {
		return nil
	}
	done, err := l.statements(e.value, true)
	if err == nil && !slices.EqualFunc(done, op.Transaction.Statements, func(a, b ask.Statement) bool { return a.Key == b.Key && a.Value == b.Value }) {
		err = fmt.Errorf("the response has different reads or appends than line %d", asked.line)
	}
	op.Transaction = &ask.Transaction{Statements: done, Answered: int64(len(done))}
	return err
}

func (l *listImporter) begin(e event, at sim.Time) error {
	if e.function != txn {
		return fmt.Errorf("%s is not a transaction, but other operations of the file are", shown(e.function))
	}
	statements, err := l.statements(e.value, false)
	op := l.newOp(e, ask.Transact, at)
	op.Transaction = &ask.Transaction{Statements: statements}
	op.Key = firstKey(op.Transaction)
	l.open[e.process] = pending{e, len(l.history)}
	l.history = append(l.history, op)
	for _, s := range statements {
		if !s.Action.Writes() {
			continue
		}
		which := [2]uint64{s.Key, uint64(s.Value)}
		if first, taken := l.appended[which]; taken && l.history[first.at].Outcome != ask.Fail {
			return fmt.Errorf("%s was already appended to key %s in line %d; each append to a key needs a value of its own",
				shown(l.values.values[s.Value].String()), shown(l.keys.values[s.Key].String()), first.line)
		}
		l.appended[which] = pending{event{line: e.line}, len(l.history) - 1}
	}
	return err
}

// statements reads Jepsen's micro-operations.
func (l *listImporter) statements(v edn.Value, answered bool) ([]ask.Statement, error) {
	if v.Kind != edn.Sequence {
		return nil, errors.New("the :value of a transaction is a vector such as [[:r 1 nil] [:append 1 7]]")
	}
	all := make([]ask.Statement, len(v.Parts))
	for i, micro := range v.Parts {
		if err := l.statement(&all[i], micro, answered); err != nil {
			return nil, fmt.Errorf("%s %w", shown(micro.String()), err)
		}
	}
	return all, nil
}

func (l *listImporter) statement(s *ask.Statement, micro edn.Value, answered bool) error {
	const onlyLists = "; nines checks transactions on lists (list-append), not on registers (rw-register)"
	if micro.Kind != edn.Sequence || len(micro.Parts) < 2 || len(micro.Parts) > 3 {
		return errors.New("is not [:r key list] or [:append key value]")
	}
	var value edn.Value
	if len(micro.Parts) == 3 {
		value = micro.Parts[2]
	}
	s.Key = l.keys.number(micro.Parts[1])
	switch function := keyword(micro.Parts[0]); {
	case function.Is(":append") && isNothing(value):
		return errors.New("appends no value")
	case function.Is(":append"):
		s.Action, s.Value = ask.Push, l.value(value)
	case !function.Is(":r"):
		return errors.New("is neither :r nor :append" + onlyLists)
	case !answered, value.Is("nil"):
	case value.Kind != edn.Sequence:
		return errors.New("does not return a vector or nil" + onlyLists)
	default:
		s.List = make([]ask.Value, len(value.Parts))
		for i, element := range value.Parts {
			s.List[i] = l.value(element)
		}
	}
	return nil
}
