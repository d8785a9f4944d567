package trial

import (
	"maps"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/placement"
	"nines/nodes"
	"nines/sim/words"
)

// leadership is what a stage knows of the leaders and pods that faults move.
type leadership struct {
	led         []int // systems with a leader
	candidates  []nodes.ID
	leaderSites []string
	leaderRisks []leaderRisk

	drifts   bool     // faults can move processes to other sites for good
	sites    int      // at which faults can leave leaders or pods
	distant  bool     // requests fare otherwise from one of these to another
	lopsided bool     // they do not all have the same number of a system's candidates
	uneven   []string // the risks whose harm depends on who leads

	sharesNodes bool
	cluster     *placement.Cluster // nil without shared nodes
}

// leaderRisk is a source of incidents that can move a leader.
type leaderRisk struct {
	risk int // its place in Stage.Risks
	turn int64
}

func (s *Stage) perYear(m leaderRisk) float64 {
	return s.Risks[m.risk].PerYear / float64(s.Risks[m.risk].Sources)
}

// findCandidates finds the machines that can lead.
func (s *Stage) findCandidates(w *experiments.World) {
	for i, built := range w.Systems {
		members := built.Instance.Members()
		if len(members) < 2 || !slices.ContainsFunc(members, func(id nodes.ID) bool {
			_, ok := w.Cluster.Node(id).Protocol().(experiments.Leader)
			return ok
		}) {
			continue
		}
		s.led, s.candidates = append(s.led, i), append(s.candidates, members...)
		at := make(map[string]int)
		for _, id := range members {
			site := w.Cluster.Node(id).Site()
			at[site]++
			s.leaderSites = words.Once(s.leaderSites, site)
		}
		counts := slices.Sorted(maps.Values(at))
		s.lopsided = s.lopsided || counts[0] != counts[len(counts)-1]
	}
}

// findLeaderRisks finds the risks that can move leaders, and whether their places matter.
func (s *Stage) findLeaderRisks(w *experiments.World) {
	for i, r := range s.Risks {
		if _, load := r.Harm.(surge); load || !canUnseat(r.Fault) || s.led == nil {
			continue
		}
		for turn := range r.Sources {
			if !r.Kind.Downs || s.hasCandidate(reachOfSource(w, r, turn)) {
				s.leaderRisks = append(s.leaderRisks, leaderRisk{i, turn})
			}
		}
	}
	s.sites = 1
	if s.leaderRisks != nil {
		s.sites = len(s.leaderSites)
	}
	s.sharesNodes = placement.SharesNodes(w)
	s.drifts = drifts(w)
	if s.drifts {
		s.sites = max(s.sites, len(s.staged.Sites))
	}
	s.distant = s.sites > 1 && s.sitesDiffer()
	for _, r := range s.Risks {
		if !s.treatsAlike(w, r) {
			s.uneven = append(s.uneven, r.Name)
		}
	}
}

func (s *Stage) hasCandidate(ids []nodes.ID) bool {
	return slices.ContainsFunc(ids, func(id nodes.ID) bool { return slices.Contains(s.candidates, id) })
}

// sitesDiffer tells whether a request may fare otherwise if its leader is at another site.
func (s *Stage) sitesDiffer() bool {
	const (
		zoneLatency     = 2 * time.Millisecond // at most, between the zones of one region
		hopsPerDeadline = 200                  // at least, so that a few more cannot matter
	)
	t := s.staged.Topology
	for _, from := range s.staged.SiteNames() {
		for _, to := range s.staged.SiteNames() {
			l := t.Link(from, to)
			poor := l.Loss > 0 || l.BytesPerSecond > 0 || t.MeanLatency(from, to) > min(zoneLatency, s.lag/hopsPerDeadline)
			if from != to && poor {
				return true
			}
		}
	}
	return s.staged.Faults != nil || slices.ContainsFunc(s.staged.Loads, func(l experiments.Load) bool { return l.Pinned })
}

// treatsAlike tells whether a risk does the same whichever candidate leads.
func (s *Stage) treatsAlike(w *experiments.World, r *modes.Risk) bool {
	var reached []nodes.ID
	for turn := range r.Sources {
		reached = append(reached, reachOfSource(w, r, turn)...)
	}
	follows := func(f experiments.Fault) bool { return f.Follows == r.Name && !modes.IsRescue(&f) }
	switch {
	case slices.ContainsFunc(s.Scenario.Faults, follows):
		return s.led == nil
	case !s.hasCandidate(reached):
		return true
	case s.lopsided || r.Target.Rolling || r.Kind.Groups || r.Kind.Path || r.Target.Components:
		return false
	case namesLeader(r.Target.Groups[0]):
		return true
	}
	for _, i := range s.led {
		members := w.Systems[i].Instance.Members()
		if slices.ContainsFunc(members, func(id nodes.ID) bool { return slices.Contains(reached, id) != slices.Contains(reached, members[0]) }) {
			return false
		}
	}
	return true
}

// placements returns those under which a risk may do other harm to some processes.
func (s *Stage) placements(r *modes.Risk, reached []nodes.ID) (all []modes.Placement) {
	bySite := s.distant || s.lopsided || r.Kind.Groups || r.Kind.Path || r.AimsAtEach()
	switch uneven := slices.Contains(s.uneven, r.Name); {
	case s.leaderRisks == nil || !s.hasCandidate(reached) || !uneven && !s.distant:
	case bySite && len(s.leaderSites) > 1:
		for _, site := range s.leaderSites {
			all = append(all, modes.Placement{Site: site})
		}
	case uneven:
		all = []modes.Placement{{Hit: true}, {Spared: true}}
	}
	return all
}

// canUnseat tells whether a fault lasts and hits whole processes, so that it can change who leads.
func canUnseat(f *experiments.Fault) bool {
	return !f.Kind.Instant && !f.Kind.Moves && !f.Target.Components
}

// leading returns those of some machines that lead now.
func (w *watch) leading(among []nodes.ID) []nodes.ID {
	return slices.DeleteFunc(slices.Clone(among), func(id nodes.ID) bool { return !Leads(w.world.Cluster.Node(id)) })
}

// leaders names their sites.
func (w *watch) leaders() string {
	var sites []string
	for _, id := range w.leading(w.stage.candidates) {
		sites = append(sites, w.world.Cluster.Node(id).Site())
	}
	return strings.Join(sites, " ")
}

// fromLeader returns the target of a turn if the targets of its part are counted from the one that leads.
func (w *watch) fromLeader(r *modes.Risk, turn int64) int64 {
	var peers []int64
	for t := range r.Turns {
		if r.Parts == nil || r.Parts[t] == r.Parts[turn] {
			peers = append(peers, t)
		}
	}
	first := slices.IndexFunc(peers, func(t int64) bool {
		hit := victims(w.world, r, t)
		return len(hit) > 0 && Leads(w.world.Cluster.Node(hit[0]))
	})
	return peers[(max(0, first)+slices.Index(peers, turn))%len(peers)]
}
