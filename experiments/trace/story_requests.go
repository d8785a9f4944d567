package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
)

// failure is what is told together: the requests of one load that one fault, or
// none, is accounted for.
type failure struct {
	load  string
	fault string // name; "" is none
	ops   []*Operation
	last  int64 // episode of the fault, the last that took any
}

// failures tells of all requests that were no success: the first of each load
// and fault at length, the others together, and when it was over.
func (s *teller) failures() {
	var all []*failure
	for i := range s.x.Operations {
		op := &s.x.Operations[i]
		if op.Succeeded() {
			continue
		}
		fault, _ := s.x.Blame(op)
		name := ""
		if fault != None {
			name = s.x.Faults[fault].Name
		}
		k := slices.IndexFunc(all, func(f *failure) bool { return f.load == op.Group && f.fault == name })
		if k < 0 {
			k = len(all)
			all = append(all, &failure{load: op.Group, fault: name, last: None})
		}
		all[k].ops, all[k].last = append(all[k].ops, op), max(all[k].last, fault)
	}
	for _, f := range all {
		s.first(f.ops[0])
		s.others(f)
		s.recovery(f)
	}
}

// first tells of one request at length.
func (s *teller) first(op *Operation) {
	text := s.x.asked(op) + " " + ended(op)
	fault, lost := s.x.Blame(op)
	switch {
	case len(lost) > 0:
		text += ": " + s.x.fell(lost)
	case fault != None:
		text += fmt.Sprintf(": none of its messages was lost, but %s was active", s.x.quotedFault(fault))
	default:
		text += ": none of its messages was lost"
	}
	s.told[op.Cause] = true
	s.say(op.Invoke, "%s", text)
}

// ended prints how a request without success ended, and when.
func ended(op *Operation) string {
	text := "fails with unknown effect at"
	switch {
	case op.Return == sim.Never:
		return "gets no response before the run ends"
	case unanswered(op):
		return "still has no response at " + instant(op.Return)
	case op.Outcome == ask.Fail:
		text = "is refused at"
	case op.Outcome == ask.OK:
		text = "is served too late, at"
	}
	text += " " + instant(op.Return)
	if op.Reason != "" {
		text += " (" + op.Reason + ")"
	}
	return text
}

// possessive prints whose something is.
func possessive(name string) string {
	if strings.HasSuffix(name, "s") {
		return name + "'"
	}
	return name + "'s"
}

// asked prints an operation as the subject of a sentence.
func (x *Index) asked(op *Operation) string {
	return fmt.Sprintf("the %s by %q at %s", x.teller(op).Noun(&op.Op), op.Group, x.NodeName(op.Node))
}

// fell prints what became of messages that were lost: `query to B1, B2 and B3
// was dropped by fault "cut"`.
func (x *Index) fell(lost []*Message) string {
	type end struct {
		kind  string
		fate  Fate
		fault int64
	}
	var ends []end
	whom := make(map[end][]string)
	for _, m := range lost {
		e := end{m.Kind, m.Fate, m.Fault}
		ends = words.Once(ends, e)
		whom[e] = words.Once(whom[e], x.NodeName(m.To))
	}
	parts := make([]string, len(ends))
	for i, e := range ends {
		what := "was " + e.fate.String()
		if e.fault != None {
			what = "was dropped by " + x.quotedFault(e.fault)
		}
		parts[i] = fmt.Sprintf("%s to %s %s", e.kind, list(whom[e]), what)
	}
	return strings.Join(parts, ", ")
}

// others sums up the requests after the first.
func (s *teller) others(f *failure) {
	if len(f.ops) == 1 {
		return
	}
	last := slices.MaxFunc(f.ops, func(a, b *Operation) int { return cmp.Compare(a.Return, b.Return) })
	why := ", although no fault dropped their messages"
	if f.fault != "" {
		why = fmt.Sprintf(" because of fault %q", f.fault)
	}
	var ends tally
	for _, op := range f.ops {
		ends.add(op)
	}
	s.say(last.Return, "since %s, %s from %q failed%s: %s",
		instant(f.ops[0].Invoke), words.Count(words.Grouped(len(f.ops)), "request"), f.load, why, &ends)
}

// recovery tells of the first success after the last episode of a fault that
// left a load without any.
func (s *teller) recovery(f *failure) {
	if f.last == None || s.x.Faults[f.last].To == sim.Never {
		return
	}
	fault := &s.x.Faults[f.last]
	over := fault.To
	var first *Operation
	for i := range s.x.Operations {
		op := &s.x.Operations[i]
		if op.Group != f.load || !op.Succeeded() || op.Return < fault.From {
			continue
		}
		if op.Invoke >= fault.From && op.Return < over {
			return // it was served by somebody all the time
		}
		if op.Return >= over && (first == nil || op.Return < first.Return) {
			first = op
		}
	}
	if first == nil {
		return // it asked for nothing any more, or in vain, as was told
	}
	later := span(first.Return.Sub(over)) + " ago"
	if first.Return == over {
		later = "just now"
	}
	s.say(first.Return, "%s succeeds, the first success for %q since %s ended (%s)", s.x.asked(first), f.load, s.x.quotedFault(f.last), later)
}

// testimoniesMax keeps a story short if a witness has all increments of a counter.
const testimoniesMax = 8

// violation tells how a rule was broken, a sentence for each operation of the
// witness that has none yet: what it was told, and which of its messages did
// not arrive in time for the last one to know.
func (s *teller) violation(v *Violation) {
	s.retell(v)
	if len(v.Witness) == 0 {
		return
	}
	// The rule is broken when the last of them knows its answer, if it ever does.
	known, decisive := sim.Start, sim.Start
	for i := range v.Witness {
		op := &v.Witness[i]
		known, decisive = max(known, op.Invoke), max(decisive, op.Return)
		if op.Return != sim.Never {
			known = max(known, op.Return)
		}
	}
	s.say(known, "here %s is violated: %s", v.Rule, v.Reason)
	first := max(0, len(v.Witness)-testimoniesMax)
	if first > 0 {
		s.say(v.Witness[0].Invoke, "the counterexample to %s begins; only the last %d of its %d operations are shown", v.Rule, testimoniesMax, len(v.Witness))
	}
	for i := first; i < len(v.Witness); i++ {
		op := s.x.Operation(v.Witness[i].Cause)
		if op == nil {
			op = &Operation{v.Witness[i], None} // it was not kept
		}
		if !s.told[op.Cause] {
			s.told[op.Cause] = true
			s.testimony(op, decisive)
		}
		for _, attempt := range s.x.judgedAttempts(op, v.Witness[i:i+1]) {
			s.sentences = words.Once(s.sentences, attempt)
		}
	}
}

// retell tells what a rule itself says of how it was broken. Several rules may say the same.
func (s *teller) retell(v *Violation) {
	for _, m := range v.Story {
		if m.Text != v.Reason {
			s.sentences = words.Once(s.sentences, Sentence(m))
		}
	}
	if n := len(v.Story); n > 0 {
		s.say(v.Story[n-1].At, "here %s is violated: %s", v.Rule, v.Reason)
	}
}

// testimony tells of one operation of a witness.
func (s *teller) testimony(op *Operation, decisive sim.Time) {
	text := fmt.Sprintf("%s: %s after %s", s.x.asked(op), s.x.answer(op), span(op.Return.Sub(op.Invoke)))
	var slow, lost []*Message
	for _, m := range s.x.Following(op.Cause) {
		switch {
		case m.Fate.Perished():
			lost = append(lost, m)
		case op.Verb.Mutates && m.From == op.Node && m.Ended > decisive:
			slow = append(slow, m)
		}
	}
	if len(lost) > 0 {
		text += "; " + s.x.fell(lost)
	}
	for _, m := range slow {
		text += fmt.Sprintf("; %s to %s was still in flight", m.Kind, s.x.NodeName(m.To))
	}
	s.say(op.Invoke, "%s", text)
}
