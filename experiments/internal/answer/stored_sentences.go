package answer

import (
	"slices"
	"strings"

	"nines/experiments/find"
	"nines/experiments/internal/verdicts/caveat"
)

// Up to 1.0.0, results folders held some facts only within sentences. This file recovers them. The
// phrases are those of these releases, and must not follow a change of today's wording.

// storedCode recovers the caveat code of a remark in an old results folder, where the code affects its
// rank.
func storedCode(remark string) caveat.Code {
	switch {
	case strings.HasPrefix(remark, "Each episode begins with a full "):
		return caveat.ScarceStock
	case strings.HasPrefix(remark, "Not simulated: "):
		return caveat.NotSimulated
	}
	return caveat.StoredRemark
}

// storedCaveats returns the caveats of a folder of 1.0.0 or before, which has only their sentences.
func storedCaveats(remarks, differences []string) caveat.List {
	all := caveat.Stored(caveat.Difference, differences...)
	for _, remark := range remarks {
		all = append(all, caveat.Stored(storedCode(remark), remark)...)
	}
	return all
}

// caveats returns a candidate's caveats. For an old folder it rebuilds them from the stored sentences.
func (c *Candidate) caveats() caveat.List {
	if c.RankedCaveats != nil {
		return c.RankedCaveats
	}
	all := storedCaveats(c.Remarks, nil)
	if c.Status == find.Met {
		all = append(all, caveat.Stored(caveat.StoredWithAnswer, c.Caveat)...)
	}
	if c.Measured != nil { // its cost was measured in simulations
		all = append(all, caveat.Stored(caveat.StoredRemark, c.Measured.Remarks...)...)
	}
	return all
}

// isAbout tells whether a caveat concerns a measure. A stored remark has no parts, and begins with its measure.
func isAbout(c caveat.Caveat, measure string) bool {
	return slices.Contains(c.Parts, measure) || c.Code == caveat.StoredRemark && strings.HasPrefix(c.Statement(), measure)
}

// upgradeOldFormat fills in NamedCollapse, which old folders lack, by inserting the candidate's name
// into the stored sentence on its overload collapse.
func (c *Candidate) upgradeOldFormat(name string) {
	if c.NamedCollapse == "" {
		c.NamedCollapse = strings.Replace(c.Collapse, ":", " with "+name+":", 1)
	}
}

// upgradeOldFormat fills in what old folders of find --most lack: the NamedCollapse of each value
// tried, and the Remedy: what the user can change to get a verdict from an undecided search.
func (l *Limit) upgradeOldFormat() {
	for _, p := range append([]*Probe{l.Best, l.Next}, l.Candidates...) {
		if p != nil {
			p.upgradeOldFormat(l.ValueLabel(p))
		}
	}
	if l.Remedy == "" && strings.Contains(l.Why, "--set") {
		l.Remedy = find.LongerRuns
	}
}
