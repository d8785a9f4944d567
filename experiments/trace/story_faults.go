package trace

import (
	"fmt"
	"slices"
	"unicode"

	"nines/sim"
	"nines/sim/words"
)

// episodesTold is how many episodes of one fault are told one by one.
const episodesTold = 4

// faults tells when each fault began and ended. Of a fault that comes back and
// back the first episodes are told, and those that were on when something happened that
// is told; and then how many others there were.
func (s *teller) faults() {
	told, left := make(map[string]int), make(map[string]int)
	for i := range s.x.Faults {
		f := &s.x.Faults[i]
		if told[f.Name] < episodesTold || slices.ContainsFunc(s.moments, func(m moment) bool { return m.during(f.From, f.To) }) {
			told[f.Name]++
			s.episode(int64(i))
		} else {
			left[f.Name]++
		}
	}
	for i := range s.x.Faults {
		f := &s.x.Faults[i]
		if more := left[f.Name]; more > 0 {
			left[f.Name] = 0
			s.say(s.x.Run.End, "fault %q occurred %s", f.Name, words.Count(words.Grouped(more), "more time"))
		}
	}
}

// moment is a time in which something happened that a fault may have caused.
type moment struct{ from, to sim.Time }

// during tells whether something that lasted from one time to another was on then.
func (m moment) during(from, to sim.Time) bool { return from <= m.to && to >= m.from }

// decisive returns the moments of what happened seldom, and of the operations that broke
// a rule.
func (s *teller) decisive(broken []Violation) (all []moment) {
	often := make(map[int64]int)
	for _, c := range s.x.Occurrences {
		often[c.Tale]++
	}
	for _, c := range s.x.Occurrences {
		if often[c.Tale] <= occurrencesTold {
			all = append(all, moment{c.From, c.From})
		}
	}
	for _, v := range broken {
		for i := range v.Witness {
			all = append(all, moment{v.Witness[i].Invoke, v.Witness[i].Return})
		}
		if n := len(v.Story); n > 0 {
			all = append(all, moment{v.Story[0].At, v.Story[n-1].At})
		}
	}
	return all
}

func (s *teller) episode(i int64) {
	f, name := &s.x.Faults[i], s.x.quotedFault(i)
	s.turns = append(s.turns, f.From, f.To)
	effect := f.Effect
	if effect != "" && !unicode.IsDigit(rune(effect[0])) { // which would have a subject of its own
		effect = "it " + effect
	}
	and := ""
	if effect != "" {
		and = "; " + effect
	}
	begins := fmt.Sprintf("%s begins: %s", name, s.x.strikes(f))
	switch {
	case f.To == f.From:
		begins += and
	case f.To != sim.Never:
		s.say(f.To, "%s ends after %s%s", name, span(f.To.Sub(f.From)), and)
	case effect != "":
		s.say(s.x.Run.End, "%s, over the whole run: %s", name, effect)
	}
	s.say(f.From, "%s", begins)
}

// messageName prints "the vote (term 2) from A1 to A2".
func (x *Index) messageName(m *Message) string {
	name := m.Kind
	if m.Text != "" {
		name += " (" + m.Text + ")"
	}
	return fmt.Sprintf("the %s from %s to %s", name, x.NodeName(m.From), x.NodeName(m.To))
}

// lateFate says what becomes of a message that is held back.
func lateFate(m *Message) string {
	if !m.arrived() {
		return "never arrives"
	}
	return fmt.Sprintf("arrives at %s, %s after it was sent", instant(m.Ended), span(m.Ended.Sub(m.Sent)))
}

// groupName names a group of machines: a site with those at it, if it is all
// of the site's, and otherwise all of them. Clients go without saying where
// there are others. A site takes the singular.
func (x *Index) groupName(group []int64) (name string, plural bool) {
	var machines, clients []string
	site := ""
	for _, i := range group {
		n := &x.Nodes[i]
		if n.Client {
			clients = append(clients, n.Name)
			continue
		}
		if machines == nil {
			site = n.Site
		}
		if n.Site != site {
			site = "several"
		}
		machines = append(machines, n.Name)
	}
	if machines == nil {
		return list(clients), len(clients) > 1
	}
	at := 0
	for _, n := range x.Nodes {
		if !n.Client && n.Site == site {
			at++
		}
	}
	if at == len(machines) && at > 1 && site != "" {
		return fmt.Sprintf("site %q (%s)", site, list(machines)), false
	}
	return list(machines), len(machines) > 1
}

// hits tells whether a fault hit a machine while something was going on.
func (f *Fault) hits(machine int64, from, to sim.Time) bool {
	return f.From <= to && f.To >= from &&
		slices.ContainsFunc(f.Targets, func(g []int64) bool { return slices.Contains(g, machine) })
}
