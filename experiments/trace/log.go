package trace

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/history"
)

// Filter chooses lines of the event log. The zero Filter chooses all.
type Filter struct {
	Nodes     []string // at, from or to one of these machines
	Kinds     []string // names among those of Trace.Kinds
	From, To  sim.Time // what begins in [From, To); To 0 means to the end
	Operation uint64   // descending from the client's operation of this number
	Cause     string   // descending from what the log calls so: "left's operation 17", "timer gossip of A1 #3"
}

// Log tells what the filter chooses, one line an event, in order of time:
//
//	10.412000 s  B1 → A2: store (key 3, value 17): cut by cut  ← right's operation 1041
//
// and says at the end what the trace does not hold. It also returns how many lines
// there are to choose from.
func (t *Trace) Log(f Filter) (chosen []string, all int) {
	l := logger{x: t.Index(), filter: f}
	l.collect()
	slices.SortStableFunc(l.entries, func(a, b entry) int { return cmp.Compare(a.at, b.at) })
	for _, e := range l.entries {
		chosen = append(chosen, exact(e.at)+"  "+Printable(e.text))
	}
	if missing := t.Left.String(); missing != "" {
		return append(chosen, missing), l.all + 1
	}
	return chosen, l.all
}

// Printable returns a text without what would move a terminal's cursor or
// colour it: a trace may come from anywhere.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return '·'
	}, text)
}

// exact prints an instant to the microsecond.
func exact(t sim.Time) string {
	if t == sim.Never {
		return t.String()
	}
	return t.Seconds(6) + " s"
}

// occurrenceKind is what the log calls all that systems tell of themselves.
const occurrenceKind = "occurrence"

// Kinds returns the names that a filter may choose by: kinds of messages, events
// and requests, faults, and what systems told of themselves, each by its name
// and all as "occurrence".
func (t *Trace) Kinds() []string {
	kinds, x := make(map[string]bool), t.Index()
	for i := range t.Messages {
		kinds[t.Messages[i].Kind] = true
	}
	for i := range t.Events {
		kinds[t.Events[i].Kind] = true
	}
	for i := range t.Faults {
		kinds[t.Faults[i].Name] = true
	}
	for i := range t.Operations {
		kinds[x.kind(&t.Operations[i])] = true
	}
	for _, c := range t.Occurrences {
		kinds[occurrenceKind], kinds[t.Tales[c.Tale].Event] = true, true
	}
	return slices.Sorted(maps.Keys(kinds))
}

type logger struct {
	x       *Index
	filter  Filter
	entries []entry // that the filter chooses
	all     int
}

// entry is a line of the log, with what a filter looks at.
type entry struct {
	at    sim.Time
	text  string
	kind  string
	event string // of an occurrence
	nodes []int64
	cause sim.Cause
}

func (l *logger) collect() {
	x := l.x
	for i := range x.Faults {
		l.fault(int64(i))
	}
	for _, c := range x.Occurrences {
		l.occurrence(c)
	}
	for i := range x.Operations {
		op := &x.Operations[i]
		text := x.NodeName(op.Desk) + ": " + x.request(op) + x.because(op.Cause)
		l.add(entry{at: op.Invoke, text: text, kind: x.kind(op), nodes: []int64{op.Desk, op.Node}, cause: op.Cause})
	}
	for i := range x.Messages {
		m := &x.Messages[i]
		text := x.passage(m) + x.because(m.Cause)
		l.add(entry{at: m.Sent, text: text, kind: m.Kind, nodes: []int64{m.From, m.To}, cause: m.Cause})
	}
	for i := range x.Events {
		v := &x.Events[i]
		text := x.event(v) + x.because(v.Cause)
		l.add(entry{at: v.At, text: text, kind: v.Kind, nodes: []int64{v.Node}, cause: v.Cause})
	}
}

// because prints what something descends from.
func (x *Index) because(c sim.Cause) string { return "  ← " + x.CauseName(c) }

// add adds an entry, if the filter chooses it.
func (l *logger) add(e entry) {
	l.all++
	if l.wants(&e) {
		l.entries = append(l.entries, e)
	}
}

// fault adds two lines: one when it begins, one when it ends.
func (l *logger) fault(i int64) {
	f, name := &l.x.Faults[i], l.x.FaultName(i)
	e := entry{at: f.From, text: name + " begins: " + f.Text, kind: f.Name, nodes: slices.Concat(f.Targets...)}
	if f.takesTurns { // unlike a crash, it has no lines of its own that name the machines
		e.text += "; this time " + l.x.harm(f)
	}
	l.add(e)
	if f.To != sim.Never {
		e.at, e.text = f.To, strings.TrimSuffix(name+" ends: "+f.Effect, ": ")
		l.add(e)
	}
}

// occurrence adds a line, or one when it begins and one when it ends.
func (l *logger) occurrence(c Occurrence) {
	tale := l.x.Tales[c.Tale]
	text, begins := l.x.happening(c), ""
	if c.To != c.From {
		begins = " begins"
	}
	e := entry{at: c.From, text: text + begins + amount(c.Amount), kind: occurrenceKind, event: tale.Event}
	l.add(e)
	if c.To != c.From && c.To != sim.Never {
		e.at, e.text = c.To, text+" ends after "+span(c.To.Sub(c.From))
		l.add(e)
	}
}

// wants tells whether the filter chooses an entry.
func (l *logger) wants(e *entry) bool {
	f := &l.filter
	named := func(i int64) bool { return i != None && slices.Contains(f.Nodes, l.x.NodeName(i)) }
	switch {
	case e.at < f.From, f.To != 0 && e.at >= f.To:
		return false
	case f.Nodes != nil && !slices.ContainsFunc(e.nodes, named):
		return false
	case f.Kinds != nil && !slices.Contains(f.Kinds, e.kind) && (e.event == "" || !slices.Contains(f.Kinds, e.event)):
		return false
	}
	if op := l.x.Operation(e.cause); f.Operation != 0 && (op == nil || op.ID.Operation() != ask.ID(f.Operation)) {
		return false
	}
	return f.Cause == "" || l.x.CauseName(e.cause) == f.Cause
}

// passage prints a message and what became of it.
func (x *Index) passage(m *Message) string {
	text := fmt.Sprintf("%s → %s: %s", x.NodeName(m.From), x.NodeName(m.To), m.Kind)
	if m.Text != "" {
		text += " (" + m.Text + ")"
	}
	if m.Copy {
		text += ", a duplicate"
	}
	text += ": " + x.fate(m)
	if m.Tries > 0 {
		text += fmt.Sprintf(" at attempt %d", m.Tries+1)
	}
	return text
}

// fate prints what became of a message, when, and by whose doing.
func (x *Index) fate(m *Message) string {
	text := m.Fate.String()
	switch {
	case m.Fate == Delivered:
		text = "arrives " + exact(m.Ended)
	case m.Fate == Late:
		text = "arrives " + exact(m.Ended) + ", too late"
	case m.Fate.Perished() && m.Ended != m.Sent:
		text += " " + exact(m.Ended)
	}
	switch {
	case m.Fault == None:
		return text
	case m.Fate.Perished():
		return text + " by " + x.FaultName(m.Fault)
	}
	return text + ", delayed by " + x.FaultName(m.Fault)
}

// request prints an operation and how it ended.
func (x *Index) request(op *Operation) string {
	return fmt.Sprintf("%s at %s: %s %s", x.teller(op).Noun(&op.Op), x.NodeName(op.Node), x.answer(op), exact(op.Return))
}

// kind names what a client asked for in a word. To read and to write is the
// same where there is no key.
func (x *Index) kind(op *Operation) string {
	if x.keys[op.Group] == "" {
		return "request"
	}
	return op.Verb.Name
}

// teller puts the operations of a load into words.
func (x *Index) teller(op *Operation) history.Teller { return history.Teller{Key: x.keys[op.Group]} }

// answer prints how an operation ended, without when.
func (x *Index) answer(op *Operation) string {
	text := x.teller(op).Answer(&op.Op)
	if op.Outcome == ask.Unknown {
		if unanswered(op) {
			return text
		}
		text = "effect unknown"
	}
	if op.Late {
		text += ", too late"
	}
	if op.Reason != "" {
		text += " (" + op.Reason + ")"
	}
	return text
}

// event prints what is no message.
func (x *Index) event(v *Event) string {
	text := v.Kind
	if v.Node != None {
		text = x.NodeName(v.Node) + ": " + text
	}
	if v.Text != "" {
		text += ": " + v.Text
	}
	return text
}
