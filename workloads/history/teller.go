package history

import (
	"cmp"
	"fmt"
	"strings"

	"nines/nodes/ask"
	"nines/sim/words"
)

// Teller puts operations into words, for people.
type Teller struct {
	Key   string               // what a key names: "key", "block"; "" means that clients make mere requests
	Names map[ask.Value]string // names values; the others are numbers
}

// Value names a value.
func (t Teller) Value(v ask.Value) string {
	if name, named := t.Names[v]; named {
		return name
	}
	if v == ask.Nil {
		return "nothing"
	}
	return v.String()
}

// Noun names what a client asked: "write of 17 to key 3".
func (t Teller) Noun(op *Op) string { return t.phrase(op, false) }

// Verb says what a client did: "writes 17 to key 3".
func (t Teller) Verb(op *Op) string { return t.phrase(op, true) }

// Keys names what an operation is about: "key 3", or "key 3 and key 5".
func (t Teller) Keys(op *Op) string {
	return keys(op, func(key uint64) string { return fmt.Sprintf("%s %d", t.Key, key) })
}

// keys names all keys of an operation.
func keys(op *Op, name func(uint64) string) string {
	var names []string
	for _, key := range append([]uint64{op.Key}, op.More...) {
		names = append(names, name(key))
	}
	return words.List(names, "and")
}

func (t Teller) phrase(op *Op, does bool) string {
	switch {
	case t.Key != "":
		return phrase(op, does, t.Keys(op), t.Value)
	case does:
		return "asks"
	}
	return "request"
}

// phrase names an operation, or says what its client does, with names for its key
// and its values.
func phrase(op *Op, does bool, key string, name func(ask.Value) string) string {
	text := op.Verb.Noun
	if does {
		text = op.Verb.Does
	}
	return strings.NewReplacer("KEY", key, "NEW", name(op.Arg), "OLD", name(op.Old)).Replace(text)
}

// Answer says in a word or two what a client was told.
func (t Teller) Answer(op *Op) string {
	switch {
	case op.Outcome == ask.Fail:
		return "refused"
	case op.Outcome == ask.Unknown:
		return "no answer"
	case t.Key == "":
		return op.Outcome.String()
	case op.Verb.Transaction:
		return ending(op)
	case op.Mismatch:
		return "another value was there"
	case !op.Verb.Returns:
		return op.Outcome.String()
	case op.Verb.Number:
		return fmt.Sprint(int64(op.Result))
	case op.List == nil:
		return t.Value(op.Result)
	}
	names := make([]string, len(op.List))
	for i, v := range op.List {
		names[i] = t.Value(v)
	}
	return "[" + strings.Join(names, " ") + "]"
}

// ending says how a transaction ended that was answered.
func ending(op *Op) string {
	if op.Mismatch {
		return "rolled back"
	}
	return "committed"
}

// Statements says what a transaction did, a phrase for each statement: "appends 7 to key 3".
// Of many it tells the first ones. Any other operation is one statement.
func (t Teller) Statements(op *Op) []string {
	if op.Transaction == nil {
		return []string{t.Verb(op)}
	}
	return tellStatements(op, func(key uint64) string { return fmt.Sprintf("%s %d", cmp.Or(t.Key, "key"), key) }, t.Value)
}

func tellStatements(op *Op, key func(uint64) string, name func(ask.Value) string) (all []string) {
	statements := op.Transaction.Statements
	for i, s := range statements {
		if i == shownMax && len(statements) > i+1 {
			return append(all, fmt.Sprintf("and %d more statements", len(statements)-i))
		}
		text := [...]string{
			"reads KEY", "locks and reads KEY", "appends NEW to KEY", "sets KEY to AMOUNT (write NEW)", "adds AMOUNT to KEY (write NEW)",
			"sets KEY to what it read CHANGE (write NEW)", "commits", "rolls back",
		}[s.Action]
		change := fmt.Sprint("plus ", s.Amount)
		if s.Amount < 0 {
			change = fmt.Sprint("minus ", uint64(-s.Amount))
		}
		text = strings.NewReplacer("CHANGE", change, "KEY", key(s.Key), "NEW", name(cmp.Or(s.Value, op.Arg)), "AMOUNT", fmt.Sprint(s.Amount)).Replace(text)
		if s.Action.Reads() && op.hasResults() {
			text += " → " + tellResult(op, &s, name)
		}
		all = append(all, text)
	}
	return all
}

// tellResult puts the number first where a key holds one.
func tellResult(op *Op, s *ask.Statement, name func(ask.Value) string) string {
	list := lastOf(s.List, name)
	if s.Own {
		list = strings.TrimPrefix(list+", its own", ", ")
	}
	switch {
	case op.Verb == ask.ListAppend, s.Number == 0 && op.Verb != ask.Audit && op.Verb != ask.Transfer:
		return "[" + list + "]"
	case list == "":
		return fmt.Sprint(s.Number)
	}
	return fmt.Sprintf("%d (saw %s)", s.Number, list)
}
