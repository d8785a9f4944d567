package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/sim"
	"nines/sim/words"
	"nines/workloads/history"
)

// How much a chain tells. Of more, it keeps the latest.
const (
	chainFaults     = 12
	chainReigns     = 8
	chainOperations = 6
	chainMoments    = 8
)

// chain is the few things that led to a violation.
type chain struct {
	*Index
	end        sim.Time // when the rule is known to be broken
	sentences  []Sentence
	episodes   []int64
	operations []*Operation
	witness    history.History
	triggers   []trigger
	messages   map[*Message]bool
	late       []*Message // that a fault singled out, and triggers that one delayed
	omitted    []string   // "3 earlier faults"
}

func newChain(t *Trace, v Violation) *chain {
	c := &chain{Index: t.Index(), end: t.Run.End, witness: v.Witness, messages: make(map[*Message]bool)}
	last := "the run ends"
	if at, known := v.time(); known {
		c.end, last = at, fmt.Sprintf("%s is violated: %s", v.Rule, v.Reason)
	}
	c.addReigns()
	c.addFaults()
	c.addOperations(v)
	c.addMoments(v)
	if len(t.Reigns) == 0 && (len(v.Witness) == 0 || len(t.Faults) > 1) {
		c.showNews()
	}
	if len(v.Witness) == 0 {
		c.showTrigger(c.lastReceived(None, c.end), c.end)
	}
	for _, t := range c.triggers {
		c.addDelayed(t)
	}
	c.say(c.end, "%s", last)
	slices.SortStableFunc(c.sentences, func(a, b Sentence) int { return cmp.Compare(a.At, b.At) })
	return c
}

// time returns when the evidence is complete, if there is any.
func (v Violation) time() (at sim.Time, known bool) {
	for _, m := range v.Story {
		at = max(at, m.At)
	}
	for _, op := range v.Witness {
		if at = max(at, op.Invoke); op.Return != sim.Never {
			at = max(at, op.Return)
		}
	}
	return at, len(v.Story)+len(v.Witness) > 0
}

func (c *chain) say(at sim.Time, format string, args ...any) {
	c.sentences = append(c.sentences, Sentence{at, fmt.Sprintf(format, args...)})
}

// sayFirst tells of an arrival, because what else happens in that instant follows from it.
func (c *chain) sayFirst(at sim.Time, format string, args ...any) {
	c.sentences = slices.Insert(c.sentences, 0, Sentence{at, fmt.Sprintf(format, args...)})
}

// latest returns the last few of some things, and notes how many others there are.
func latest[T any](c *chain, all []T, most int, noun string) []T {
	if len(all) <= most {
		return all
	}
	c.omitted = append(c.omitted, words.Count(words.Grouped(len(all)-most), "earlier "+noun))
	return all[len(all)-most:]
}

func (c *chain) addReigns() {
	won := slices.DeleteFunc(slices.Clone(c.Reigns), func(r Reign) bool { return r.From == sim.Start || r.From > c.end })
	for _, r := range latest(c, won, chainReigns, "leader") {
		c.say(r.From, "%s becomes leader", c.NodeName(r.Node))
		c.showTrigger(c.numbered(r.heard), r.From)
		c.showNextSent(r.Node, r.From)
	}
}

func (c *chain) addFaults() {
	for i := range c.Faults {
		if c.Faults[i].From <= c.end || i < chainFaults {
			c.episodes = append(c.episodes, int64(i))
		}
	}
	c.episodes = latest(c, c.episodes, chainFaults, "fault")
	for _, i := range c.episodes {
		if f := &c.Faults[i]; f.holdsOne && c.held(f) != nil {
			c.addLate(c.held(f), c.quotedFault(i))
		} else {
			c.addFault(i)
		}
	}
}

func (c *chain) addFault(i int64) {
	f, name := &c.Faults[i], c.quotedFault(i)
	if f.To != f.From && f.To != sim.Never {
		name += ", for " + span(f.To.Sub(f.From))
	}
	c.say(f.From, "%s (%s)", c.strikes(f), name)
	if victims := c.victims(f); len(victims) > 0 {
		c.showLastSent(victims[0], f.From)
	}
	c.showFirst(harmedMax, func(m *Message) bool { return m.Fault == i && m.Fate.Perished() })
}

// victims returns the machines that a fault hits. Of a cut, they are its smallest side.
func (c *chain) victims(f *Fault) []int64 {
	if len(f.Targets) == 0 || f.holdsOne {
		return nil
	}
	servers := func(group []int64) (n int) {
		for _, i := range group {
			if !c.Nodes[i].Client {
				n++
			}
		}
		return n
	}
	return slices.MinFunc(f.sides(), func(a, b []int64) int { return cmp.Compare(servers(a), servers(b)) })
}

func (c *chain) addLate(m *Message, fault string) {
	c.late, c.messages[m] = append(c.late, m), true
	c.showLeadUp(c.lastReceived(m.From, m.Sent), m.Sent)
	if !m.arrived() || m.Ended > c.end {
		c.say(m.Sent, "%s is held back, and %s (%s)", c.messageName(m), lateFate(m), fault)
		return
	}
	c.say(m.Sent, "%s is held back (%s)", c.messageName(m), fault)
	c.sayFirst(m.Ended, "%s arrives, %s after it was sent", c.messageName(m), span(m.Ended.Sub(m.Sent)))
	c.showLastSent(m.To, m.Ended)
	c.showNextSent(m.To, m.Ended)
}

// addOperations adds those of the witness, or all if they are few.
func (c *chain) addOperations(v Violation) {
	witness := v.Slice().Operations
	for i := range c.Operations {
		op := &c.Operations[i]
		if op.Invoke <= c.end && (len(c.Operations) <= chainOperations || slices.Contains(witness, op.Cause)) {
			c.operations = append(c.operations, op)
		}
	}
	c.operations = latest(c, c.operations, chainOperations, "operation")
	for _, op := range c.operations {
		c.say(op.Invoke, "%s", c.askedAndAnswered(op))
		c.sentences = append(c.sentences, c.judgedAttempts(op, v.Witness)...)
		if slices.Contains(witness, op.Cause) {
			c.showOperation(op)
		} else {
			c.showWork(op)
		}
	}
}

// addMoments adds what the rule tells, or else the occurrences that it counts.
func (c *chain) addMoments(v Violation) {
	var moments []Sentence
	for _, m := range v.Story {
		if m.Text != v.Reason {
			moments = append(moments, Sentence(m))
		}
	}
	named := strings.FieldsFunc(v.Rule, func(r rune) bool { return strings.ContainsRune("(, )", r) })
	for _, o := range c.Occurrences {
		if len(v.Story) == 0 && o.From <= c.end && slices.Contains(named, c.Tales[o.Tale].Event) {
			moments = append(moments, Sentence{o.From, c.occurrence(o)})
		}
	}
	for _, m := range latest(c, moments, chainMoments, "event") {
		c.sentences = append(c.sentences, m)
		c.showTrigger(c.lastReceived(None, m.At), m.At)
	}
}
