package history

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/nodes/ask"
	"nines/sim"
)

// actionNames are the words of the text form, by ask.Action.
func actionNames() []string {
	return []string{"read", "lock", "append", "put", "add", "adjust", "commit", "rollback"}
}

// hasResults tells whether the reads of the operation's transaction count.
func (o *Op) hasResults() bool { return o.Outcome == ask.OK && !o.Mismatch }

// firstKey is the key of an operation whose text names none.
func firstKey(t *ask.Transaction) uint64 {
	if len(t.Statements) == 0 {
		return 0
	}
	return t.Statements[0].Key
}

// statements prints what stands between the braces.
func (o *Op) statements() string {
	var all []string
	for _, s := range o.Transaction.Statements {
		text := actionNames()[s.Action]
		add := func(wanted bool, word string) {
			if wanted {
				text += " " + word
			}
		}
		add(s.Action < ask.Commit, fmt.Sprintf("k%d", s.Key))
		add(s.Action.Writes() && s.Value != ask.Nil, s.Value.String())
		add(s.Action.Writes() && s.Amount != 0, fmt.Sprintf("amount=%d", s.Amount))
		if s.Action.Reads() && o.hasResults() {
			add(true, formatList(s.List))
			add(s.Own, "own")
			add(s.Number != 0, fmt.Sprintf("number=%d", s.Number))
		}
		add(s.At != 0, "at="+formatTime(sim.Start.Add(s.At)))
		all = append(all, text)
	}
	return strings.Join(all, "; ")
}

// transaction reads the statements and their braces.
func (p *opParser) transaction(op *Op) {
	op.Transaction = &ask.Transaction{}
	p.separate()
	if text := p.next("{"); text != "{" {
		p.fail("found %q where { was expected: a transaction is written txn {read k1 [7]; append k1 8}", text)
	}
	for p.err == nil && !p.sees("}") {
		op.Transaction.Statements = append(op.Transaction.Statements, p.statement(op.Arg))
		if p.sees(";") {
			p.next(";")
		}
	}
	p.next("}")
}

// separate makes words of the braces and semicolons before the arrow.
func (p *opParser) separate() {
	var words []word
	for ; len(p.words) > 0 && !p.sees("->"); p.words = p.words[1:] {
		for w := p.words[0]; w.text != ""; {
			end := len(w.text)
			if at := strings.IndexAny(w.text, "{;}"); at >= 0 {
				end = max(at, 1)
			}
			words, w = append(words, word{w.text[:end], w.column}), word{w.text[end:], w.column + end}
		}
	}
	p.words = append(words, p.words...)
}

func (p *opParser) statement(arg ask.Value) (s ask.Statement) {
	name := p.next("a statement or }")
	action, start := slices.Index(actionNames(), name), p.last
	if action < 0 {
		p.fail("%q is not a statement: use %s, and end with }", name, strings.Join(actionNames(), ", "))
		return s
	}
	if s.Action = ask.Action(action); s.Action < ask.Commit {
		s.Key = p.key()
	}
	for p.err == nil && !p.sees(";") && !p.sees("}") {
		p.detail(&s, p.next("; or }"))
	}
	if s.Action.Reads() && s.List == nil && p.blank.text == "" {
		p.blank = start
	}
	if s.Action.Writes() && s.Value == ask.Nil && arg == ask.Nil {
		p.fail("%s needs a value other than 0 or nil, such as %s k1 8", name, name)
	}
	if len(s.List) == 0 {
		s.List = nil
	}
	return s
}

// detail reads a word that follows the key of a statement.
func (p *opParser) detail(s *ask.Statement, text string) {
	name, value, _ := strings.Cut(text, "=")
	_, isValue := ask.ParseID(text)
	switch reads, writes := s.Action.Reads(), s.Action.Writes(); {
	case name == "at":
		s.At = p.time(value).Sub(sim.Start)
	case reads && s.List == nil && strings.HasPrefix(text, "[") && strings.HasSuffix(text, "]"):
		s.List = p.list(text[1 : len(text)-1])
	case reads && text == "own":
		s.Own = true
	case reads && name == "number":
		s.Number = p.signed(value)
	case writes && name == "amount":
		s.Amount = p.signed(value)
	case writes && isValue && s.Value == ask.Nil:
		s.Value = p.value(text)
	default:
		p.fail("%q does not belong to this %s: write {read k1 [7,8]; append k1 9}, with no blanks in a list", text, actionNames()[s.Action])
	}
}

func (p *opParser) signed(text string) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		p.fail("%q is not a whole number", text)
	}
	return n
}

// results makes sure that a transaction that committed says what it read.
func (p *opParser) results(op *Op) {
	if op.Transaction == nil || !op.hasResults() {
		return
	}
	op.Transaction.Answered = int64(len(op.Transaction.Statements))
	if p.blank.text != "" {
		p.last = p.blank
		p.fail("the transaction committed, so this %s needs the list that it returned, such as [] or [7,8]", p.blank.text)
	}
}
