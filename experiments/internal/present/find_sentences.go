package present

import (
	"strings"

	"nines/experiments/find"
)

// Up to 1.0.0, the folders of find held some facts only within sentences. This file recovers them. The
// phrases are those of these releases, and must not follow a change of today's wording.

// fromSentences names the candidate in its collapse.
func (c *candidate) fromSentences(name string) {
	if c.NamedCollapse == "" {
		c.NamedCollapse = strings.Replace(c.Collapse, ":", " with "+name+":", 1)
	}
}

// fromSentences does the same for the probes of a limit, and finds its remedy.
func (l *limit) fromSentences() {
	for _, p := range append([]*probe{l.Best, l.Next}, l.Candidates...) {
		if p != nil {
			p.fromSentences(l.value(p))
		}
	}
	if l.Remedy == "" && strings.Contains(l.Why, "--set") {
		l.Remedy = find.LongerRuns
	}
}
