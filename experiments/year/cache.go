package year

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/sim/dist"
)

// Each point of a sweep draws incidents from a calendar of its own, as if it were alone. Before
// it simulates one, it looks for an episode of another point that is as good a draw:
//
//   - Given which faults meet, their lengths and overlaps do not depend on the rates. So any
//     episode of the same faults with the same distributions of repair times will do.
//   - An episode whose faults begin and end in the same order can be retimed.
//
// The choice never depends on an outcome, and no point has an episode twice. So each point has a
// random sample of its own incidents, and all its bounds hold as they are.

// cache has the episodes of the points that begin them in the same state.
type cache struct {
	byLaw, byOrder map[string][]uint64  // replications, in the order in which they were drawn
	versions       map[uint64][]version // by replication
	numbered       map[string]int       // episodes, by the name of their row
}

// version is an episode with the times that one law has given it.
type version struct {
	law string
	episode
}

func newCache() *cache {
	return &cache{map[string][]uint64{}, map[string][]uint64{}, map[uint64][]version{}, map[string]int{}}
}

// setting describes what the rates change besides how often an incident comes: where earlier
// faults leave leaders and pods, and how plans fall on each other and on the hours of the day.
func (s *Study) setting() string {
	var text strings.Builder
	var leaderRisks, plans []*risk
	even := s.places == 1 // each machine is as good a leader as any other
	for _, r := range s.risks {
		if s.drifts || s.moves(r) {
			leaderRisks, even = append(leaderRisks, r), even && s.spreads(r)
		}
		if !r.random() {
			plans = append(plans, r)
		}
	}
	for _, r := range leaderRisks {
		length, _ := r.Length()
		class := func(x float64) int64 { return dist.Saturate(math.Round(20 * dist.Log(x))) } // 5 % wide
		if !even {
			fmt.Fprintln(&text, class(r.perYear/leaderRisks[0].perYear), class(1+min(length, 20*float64(s.reacts))))
		}
	}
	for _, r := range plans {
		if len(plans) > 1 || r.sources > 1 || s.day > 0 {
			fmt.Fprintln(&text, r.Name, r.gaps())
		}
	}
	return text.String()
}

// law names the distribution from which the incidents of an episode were drawn.
func (e *episode) law(r *row) string {
	var parts []string
	for i, in := range e.incidents {
		part := fmt.Sprint(i == len(e.incidents)-1, in.to < e.incidents[len(e.incidents)-1].from, in.errs)
		for _, b := range in.blows {
			part += fmt.Sprintf(" %q %d %v", b.Fault.Name, b.Fault.For, b.Fault.Mend)
		}
		if e.sameSource(i) < i { // how soon a source strikes again can depend on its rate
			if part += " again"; !in.risk.memoryless {
				part += in.risk.gaps().String()
			}
		}
		parts = append(parts, part)
	}
	slices.Sort(parts)
	return r.name() + "\n" + strings.Join(parts, "\n")
}

// order names the changes of an episode, without their times and targets.
func (e *episode) order(r *row) string {
	text := r.name()
	for _, c := range e.changes() {
		text += fmt.Sprintf("\n%q %d %d %d %t", c.Fault.Name, c.number, c.incident, e.sameSource(c.incident), c.errs)
	}
	return text
}

// sameSource returns the first incident that has the source of incident i.
func (e *episode) sameSource(i int) int {
	return slices.IndexFunc(e.incidents, func(in incident) bool {
		return in.risk == e.incidents[i].risk && in.blows[0].Turn == e.incidents[i].blows[0].Turn
	})
}

// match gives a new job the weather and the targets of an episode that is not used yet, and the
// outcome if that is known. It returns whether there was such an episode.
func (s *Study) match(j *job, used map[uint64]bool) bool {
	c, unused := s.cache, func(replication uint64) bool { return !used[replication] }
	if c == nil {
		return false
	}
	candidates := c.byLaw[j.law(j.row)]
	if !slices.ContainsFunc(candidates, unused) && s.retimable() {
		candidates = c.byOrder[j.order(j.row)]
	}
	i := slices.IndexFunc(candidates, unused)
	if i < 0 {
		return false
	}
	j.replication, used[candidates[i]] = candidates[i], true
	if model := c.version(j); model != nil {
		j.draft, j.hour = model.draft, model.hour
		j.incidents = s.adopt(model.incidents, model.incidents)
	} else {
		j.incidents = s.adopt(j.incidents, c.versions[j.replication][0].incidents)
	}
	s.recall(j, 0)
	return true
}

// version returns the episode that has the replication and the law of a job, or nil.
func (c *cache) version(j *job) *version {
	all, law := c.versions[j.replication], j.law(j.row)
	if i := slices.IndexFunc(all, func(v version) bool { return v.law == law }); i >= 0 {
		return &all[i]
	}
	return nil
}

// adopt returns incidents with the study's own faults, and with the targets of others.
func (s *Study) adopt(incidents, targets []incident) []incident {
	incidents = slices.Clone(incidents)
	for i := range incidents {
		in := &incidents[i]
		in.risk, in.blows = s.riskOf(in.risk), slices.Clone(in.blows)
		for n := range in.blows {
			b := &in.blows[n]
			if b.Turn = targets[i].blows[n].Turn; b.Fault.Follows == "" {
				b.Fault = in.risk.Fault
			} else {
				b.Fault = s.scenario.Fault(b.Fault.Name)
			}
		}
	}
	return incidents
}

// riskOf returns the study's risk that is the same as one of another point.
func (s *Study) riskOf(other *risk) *risk {
	return s.risks[slices.IndexFunc(s.risks, func(r *risk) bool { return r.Name == other.Name })]
}

// recall gives a job the deepest outcome that is known of it, if that has at least some depth.
func (s *Study) recall(j *job, depth int64) {
	if s.cache == nil {
		return
	}
	take := func(v *version, o outcome) {
		j.outcome, j.sales, j.depth, j.lingers, j.cached, j.over, depth = o, v.sales, v.depth, v.lingers, true, true, v.depth+1
	}
	all := s.cache.versions[j.replication]
	if !slices.ContainsFunc(all, func(v version) bool { return v.depth >= depth }) {
		return
	}
	if v := s.cache.version(j); v != nil && v.depth >= depth {
		take(v, v.outcome)
	}
	for i := range all {
		if v := &all[i]; v.depth >= depth {
			if o, ok := v.retimed(&j.episode); ok {
				take(v, o)
			}
		}
	}
}

// store offers the episode of a job to the other points.
func (c *cache) store(j *job) {
	if c == nil {
		return
	}
	if v := c.version(j); v != nil {
		v.episode = j.episode
		return
	}
	if c.versions[j.replication] == nil {
		order := j.order(j.row)
		c.byOrder[order] = append(c.byOrder[order], j.replication)
		c.numbered[j.row.name()]++
	}
	law := j.law(j.row)
	c.byLaw[law], c.versions[j.replication] = append(c.byLaw[law], j.replication), append(c.versions[j.replication], version{law, j.episode})
}

// adoptShared takes all that other points have simulated since, and tells whether there was any. A
// row stops at its first incident that nobody has, because leaving that out would bias it.
func (s *Study) adoptShared() (bool, error) {
	var jobs []job
	for _, r := range s.rows {
		for i := range r.episodes {
			j := job{row: r, place: i, episode: r.episodes[i], again: true}
			if s.recall(&j, j.depth+1); j.cached {
				jobs = append(jobs, j)
			}
		}
		jobs = append(jobs, s.plan(r, s.cache.numbered[r.name()]-len(r.episodes), true)...)
	}
	return jobs != nil, s.simulateAll(jobs, never)
}
