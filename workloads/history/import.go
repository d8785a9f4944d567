package history

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"nines/nodes/ask"
	"nines/sim"
)

// Import is a history that was read from a file. Keys and values may have names
// there; here they are numbers that index the two tables.
type Import struct {
	System  string // that was asked; empty if the file does not say
	History History
	Keys    []string // what the key numbered i was called; nil if numbers are the names
	Values  []string // what the value numbered i was; Values[ask.Nil] is "nil"
	Lines   bool     // of time, only the order of the lines is known: each is a millisecond
	Remarks []string // what was assumed, or makes a verdict mean little
}

// lineTime is how long a line lasts in a file that knows no time.
const lineTime = sim.Time(1e6)

// Value returns the name that a value has in the file.
func (in *Import) Value(v ask.Value) string {
	if uint64(v) >= uint64(len(in.Values)) {
		return v.String()
	}
	return visible(in.Values[v])
}

// Key returns the name that a key has in the file.
func (in *Import) Key(key uint64) string {
	switch {
	case key >= uint64(len(in.Keys)):
		return fmt.Sprintf("key %d", key)
	case in.Keys[key] == "":
		return "the register" // there is only one
	}
	return "key " + visible(in.Keys[key])
}

const excerptBytes = 60

// excerpt cuts between characters, and keeps bytes that are none.
func excerpt(text string) string {
	end := 0
	for at := range text + " " {
		if at > excerptBytes {
			break
		}
		end = at
	}
	return text[:end]
}

// shown makes a part of a file fit for a message.
func shown(text string) string {
	if text == "" || !utf8.ValidString(text) || len(text) > excerptBytes || strings.ContainsFunc(text, func(c rune) bool { return !strconv.IsPrint(c) }) {
		return visible(text)
	}
	return text
}

// visible shortens long names, and quotes what is not one plain word: a file may
// hold anything.
func visible(name string) string {
	if len(name) > excerptBytes {
		name = excerpt(name) + "…"
	}
	if name == "" || !utf8.ValidString(name) || strings.ContainsFunc(name, needsQuotes) {
		return strconv.Quote(name)
	}
	return name
}

// Tell says in words who asked, when, for what, and what the answer was.
func (in *Import) Tell(op *Op) (who, when, what string) {
	who, when = op.session(), op.interval()
	if in.Lines {
		who, when = fmt.Sprintf("process %d", op.Client), fmt.Sprintf("line %d", op.Invoke/lineTime)
		if strings.HasPrefix(op.Group, namedProcess) {
			who = shown(op.Group)
		}
		if op.Invoke == sim.Start { // the file has only answers
			when = fmt.Sprintf("line %d", op.Return/lineTime)
		} else if op.Return != sim.Never {
			when = fmt.Sprintf("lines %d to %d", op.Invoke/lineTime, op.Return/lineTime)
		}
	}
	if op.Transaction != nil {
		return who, when, strings.Join(tellStatements(op, in.Key, in.Value), "; ") + in.answer(op)
	}
	return who, when, phrase(op, true, keys(op, in.Key), in.Value) + in.answer(op)
}

// shownMax is how many values of a list are told, the last ones.
const shownMax = 8

func (in *Import) answer(op *Op) string {
	reason := ""
	if op.Reason != "" {
		reason = ", " + strings.Trim(strconv.Quote(op.Reason), `"`)
	}
	switch {
	case op.Outcome == ask.Fail:
		return ": failed" + reason
	case op.Outcome == ask.Unknown:
		return ": unknown" + reason
	case op.Transaction != nil:
		return ": " + ending(op)
	case op.Mismatch:
		return ": another value was there"
	case !op.Verb.Returns:
		return ": done"
	case op.List == nil:
		return " → " + in.Value(op.Result)
	}
	return " → [" + lastOf(op.List, in.Value) + "]"
}

// lastOf names the values at the end of a list.
func lastOf(list []ask.Value, name func(ask.Value) string) string {
	var names []string
	if more := len(list) - shownMax; more > 0 {
		names, list = []string{fmt.Sprintf("%d more", more)}, list[more:]
	}
	for _, v := range list {
		names = append(names, name(v))
	}
	return strings.Join(names, ", ")
}
