package present

import (
	"slices"
	"strings"

	"nines/experiments/find"
)

// Up to 1.0.0, the folders of find held some facts only within sentences. This file recovers them. The
// phrases are those of these releases, and must not follow a change of today's wording.

// fromSentences names the candidate in its collapse, and gives each remark to its goal.
func (c *candidate) fromSentences(name string, goals []demand) {
	if c.NamedCollapse == "" {
		c.NamedCollapse = strings.Replace(c.Collapse, ":", " with "+name+":", 1)
	}
	if len(c.Details) != len(goals) || len(goals) == 0 || slices.ContainsFunc(c.Details, func(d detail) bool { return d.Remarks != nil }) {
		return
	}
	for _, remark := range c.Remarks {
		about := slices.IndexFunc(goals, func(g demand) bool { return strings.HasPrefix(remark, g.Measure) })
		d := &c.Details[max(0, about)]
		d.Remarks = append(d.Remarks, remark)
		if d.NotSimulated == "" && strings.HasPrefix(remark, "Not simulated: ") {
			d.NotSimulated = remark
		}
	}
}

// fromSentences does the same for the probes of a limit, and finds its remedy.
func (l *limit) fromSentences() {
	for _, p := range append([]*probe{l.Best, l.Next}, l.Candidates...) {
		if p != nil {
			p.fromSentences(l.value(p), l.Demands)
		}
	}
	if l.Remedy == "" && strings.Contains(l.Why, "--set") {
		l.Remedy = find.LongerRuns
	}
}
