package year

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/param"
	"nines/experiments/stats"
	"nines/sim/words"
)

// culprit is what the lines have in common that share a Mode.
type culprit struct {
	sort   modes.Sort
	part   modes.Part
	rank   modes.Rank
	atOnce int
	site   string
	pods   modes.PodLoss
}

func culpritOf(l *estimate.Line) culprit {
	c := culprit{sort: l.Line()}
	if l.Class != nil && l.Class.Pods.Extent != modes.SomePods {
		c.pods = l.Class.Pods
	}
	ofOneRisk := l.First != nil && (l.Alone() || l.First == l.Second && !l.Many)
	switch {
	case l.StrikesSeveral():
		c.part, c.atOnce = l.Shared()
	case l.Class != nil && l.Class.Hits.Size > 1:
		c.part, c.atOnce = l.Class.Hits, l.Class.Hits.Size
	case l.Class != nil && l.Class.Hits.Size == 1:
		if c.part = l.Class.Hits; l.Class.Leads {
			c.rank = modes.Leader
		}
	case l.Class != nil:
		c.part, c.rank, c.site = l.Class.Part, l.Class.Rank, l.Class.Site
	case ofOneRisk && l.First.Parts == nil && l.First.Sources > 1:
		c.part, c.atOnce = l.First.Classes[0].Part, 2
	case ofOneRisk:
		c.part, c.atOnce = l.Shared()
	}
	if c.atOnce > 0 && hasCandidates(l.First.Harm) {
		c.atOnce = 0
	}
	return c
}

// hasCandidates tells whether a fault chooses one of its targets, and none of them fails.
func hasCandidates(harm param.Grouped) bool {
	_, chooses := harm.(interface{ TargetsAreCandidates() })
	return chooses
}

func modeOf(lines []*estimate.Line, r Risk) Mode {
	c := culpritOf(lines[0])
	m := Mode{
		Risk: r, RiskName: r.Name, Tried: r.Episodes > 0,
		System: c.part.System, Role: c.part.Role, Machines: c.part.Size, Rank: string(c.rank), AtOnce: c.atOnce, Site: c.site,
		Sole: lines[0].Class != nil && lines[0].Class.Sole,
		Pods: string(c.pods.Extent), Deployment: c.pods.Deployment, SinglePoints: singlePoints(lines),
	}
	m.Cause.Twice = m.Cause.Twice || lines[0].StrikesSeveral()
	var seconds, tried, failing float64 // of a year
	for _, l := range lines {
		own := float64(l.Often.PerYear * l.Often.Length)
		if seconds += own; len(l.Samples) > 0 && l.Class != nil {
			tried, failing = tried+own, failing+float64(own*l.ErrorRate())
		}
		m.Soaked = stats.Round(m.Soaked + l.Held().Seconds())
		for i := range l.Samples {
			m.LostIn = append(m.LostIn, l.Samples[i].LostIn...)
		}
		for i := range l.Stresses {
			p := l.Stresses[i].Provocation
			if p.Outcome == trial.Unprovoked { // the work ran out before it showed anything
				continue
			}
			for _, system := range p.Stalled {
				m.Stalled = words.Once(m.Stalled, system)
			}
		}
		if worst, _ := l.Provocation(); worst.Outcome > trial.Recovers {
			m.Collapses = cmp.Or(m.Collapses, worst.System)
		}
	}
	m.LostIn = slices.Compact(slices.Sorted(slices.Values(m.LostIn)))
	if r.PerYear > 0 {
		m.Seconds, m.Failing = stats.Round(seconds/r.PerYear), stats.Round(max(0, min(failing/cmp.Or(tried, 1), 1)))
	}
	return m
}

// takesOnlyPod tells whether a mode is about a deployment of one pod on a machine of its own. That
// is not Sole, because spare machines stand by.
func (s *Study) takesOnlyPod(m Mode) bool {
	keys := s.stage.Scenario.Resolved.Get("systems").Get(m.System)
	isFixedDeployment := keys.Get("deploy") != nil && keys.Get("autoscale") == nil
	isOneMachine := m.Machines == 1 && m.Role == "" && m.Pods == "" && !m.Meeting
	return isFixedDeployment && isOneMachine && s.stage.Scenario.System(m.System).Options.Places().Machines() == 1
}

// Part returns the selector of its System and Role, such as "web.balancer". It may be empty.
func (m Mode) Part() string {
	if m.Role == "" {
		return m.System
	}
	return m.System + "." + m.Role
}

// nameModes adds their machines to the names of the modes that share a risk.
func nameModes(all []Mode) {
	count := make(map[string]int)
	for _, m := range all {
		if m.System != "" || m.Pods == "" { // or else its pods tell it apart
			count[m.RiskName]++
		}
	}
	for i := range all {
		switch m := &all[i]; {
		case m.Site != "":
			m.Name += ": site " + m.Site
		case count[m.RiskName] == 1, m.System == "" && m.Pods != "":
		case m.System == "" && m.AtOnce > 0:
			m.Name += fmt.Sprintf(": %d at once", m.AtOnce)
		case m.System == "":
			m.Name += ": the rest"
		case m.AtOnce == 1:
			m.Name += ": 1 of " + m.Part() + " and others"
		case m.AtOnce > 0:
			m.Name += fmt.Sprintf(": %d of %s", m.AtOnce, m.Part())
		case m.Rank != "":
			m.Name += ": " + m.Part() + " " + m.Rank
		default:
			m.Name += ": " + m.Part()
		}
		all[i].Name += modes.Extent(all[i].Pods).Clause(all[i].Deployment)
	}
}

// collapses returns a caveat for each system whose stall has set one off. It names the most
// frequent mode in which that happened.
func collapses(all []Mode) (caveats caveat.List) {
	frequency := func(m Mode) float64 { return cmp.Or(m.PerYear, math.Inf(1)) } // 0 is the time without faults
	for _, m := range slices.SortedStableFunc(slices.Values(all), func(a, b Mode) int { return cmp.Compare(frequency(b), frequency(a)) }) {
		if m.Collapses == "" || slices.Contains(caveats.Parts(), m.Collapses) {
			continue
		}
		when := "without any fault"
		if m.PerYear > 0 {
			when = fmt.Sprintf("during %q", m.Name)
		}
		caveats = append(caveats, caveat.About(caveat.CanCollapse, m.Collapses, when))
	}
	return caveats
}

// largestDoubt looks above the estimate, or below it. If the advice is the remedy for some time that
// was not simulated, the doubt is about such time too, because more trials would not remove it.
func largestDoubt(byMode [][]*estimate.Line, advised ledger.Cause, upwards bool, confidence float64) *Doubt {
	var all []Doubt
	for i, lines := range byMode {
		d := sum(lines)
		below, above := d.Margins(confidence)
		what := cmp.Or[ledger.Cause](d.Unknown.Why, ledger.WhyUntried).String()
		if upwards {
			all = append(all, Doubt{i, FewTrials, "", above}, Doubt{i, NotTried, "", d.Untried}, Doubt{i, NotSimulated, what, d.Unknown.More},
				Doubt{i, NotProvoked, "", d.Unprovoked}, Doubt{i, NeverSeen, "", d.Omitted() - d.Unprovoked})
			continue
		}
		most := max(0, d.Minutes)
		if lines[0].Meeting() { // only a meeting can cost less than nothing
			most = math.Inf(1)
		}
		all = append(all, Doubt{i, FewTrials, "", min(below, most)}, Doubt{i, NotTried, "", min(d.Guessed, most)},
			Doubt{i, NotSimulated, what, min(d.Unknown.Less, most)})
	}
	if ledger.Remedy(advised) != "" {
		all = slices.DeleteFunc(all, func(d Doubt) bool { return d.Kind != NotSimulated })
	}
	largest := slices.MaxFunc(all, func(a, b Doubt) int { return cmp.Compare(a.Minutes, b.Minutes) })
	largest.Minutes = stats.Round(min(largest.Minutes, Minutes))
	return &largest
}
