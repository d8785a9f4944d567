package primary

import (
	"slices"
	"strconv"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/nodes"
	"nines/sim"
)

// The facts that known differences and caveats ask about.
const (
	backlogWrites       = "backlog-writes"        // that a backup lacked when it took over
	backlogSeconds      = "backlog-seconds"       // over which the old primary had taken them
	preferredFollows    = "preferred-follows"     // 1: a preferred machine was the backup of one that is not, without failback
	preferredPassedOver = "preferred-passed-over" // 1: a fail-over chose another machine although a preferred one was there
	promotionRefused    = "promotion-refused"     // 1: failover-lag has kept a backup from being promoted
	transfersOrdered    = "transfers-ordered"     // to machines that did not lead
	transfersObeyed     = "transfers-obeyed"
)

// logLength is that of the primary's log at an instant.
type logLength struct {
	at      sim.Time
	entries uint64
}

// The lengths that are kept reach back at least eight minutes.
const (
	lengthsApart = 250 * time.Millisecond
	lengthsMax   = 4096
)

// noteProgress samples the running primary. It is called for each of its acts, so it mostly returns at once.
func (s *store) noteProgress() {
	now := s.World.Engine.Now()
	if now < s.nextSample || len(s.All) == 1 {
		return
	}
	s.nextSample = now.Add(lengthsApart)
	last := s.member(s.promoted).Last()
	if len(s.progress) == lengthsMax {
		s.progress = slices.Delete(s.progress, 0, lengthsMax/2)
	}
	if n := len(s.progress); n == 0 || s.progress[n-1].entries != last.Index {
		s.progress = append(s.progress, logLength{now, last.Index})
	}
	follows := func(id nodes.ID) bool {
		return s.runs(id) && s.member(id) != nil && s.member(id).Last().Epoch == last.Epoch
	}
	if preferred := s.options.Preferred; s.options.Plan.Failback == 0 && !slices.Contains(preferred, s.promoted) && slices.ContainsFunc(preferred, follows) {
		s.World.NoteFact(s.name, preferredFollows, 1)
	}
}

// noteBacklog records how far the successor of the primary is behind it.
func (s *store) noteBacklog(successor nodes.ID) {
	known, has := s.World.Engine.Now(), s.member(successor).Last().Index
	if p := s.parameters; s.runs(s.promoted) { // it is cut off, and no manager has heard of its latest writes
		known = known.Add(-p.detector.longest(p.Interval) - p.session - p.Interval - s.options.Stages.Longest())
	}
	missed := slices.DeleteFunc(slices.Clone(s.progress), func(l logLength) bool { return l.entries <= has || l.at > known })
	if len(missed) > 0 {
		first, last := missed[0], missed[len(missed)-1]
		s.World.NoteFact(s.name, backlogWrites, int64(last.entries-has))
		s.World.NoteFact(s.name, backlogSeconds, int64(last.at.Sub(first.at).Round(time.Second)/time.Second))
	}
}

// notePreference records whether the successor of the primary was chosen over a preferred backup.
func (s *store) notePreference(successor nodes.ID) {
	available := func(id nodes.ID) bool { return id != s.promoted && s.hears(id, successor) }
	intended := slices.Contains(s.options.Preferred, successor) || slices.Contains(s.awaited, successor)
	if !intended && slices.ContainsFunc(s.options.Preferred, available) {
		s.World.NoteFact(s.name, preferredPassedOver, 1)
	}
}

// Caveats says why the lead did not move in a run, why clients did not follow it, or why an RPO or a
// restore time may be too long.
func (o *options) Caveats(run *experiments.Observation, system string) (all caveat.List) {
	if run.Fact(system, promotionRefused) > 0 {
		all = append(all, caveat.About(caveat.NotPromoted, system, strconv.FormatInt(o.lagWrites(), 10)))
	}
	if run.Fact(system, transfersObeyed) < run.Fact(system, transfersOrdered) {
		all = append(all, caveat.About(caveat.NoSwitchover, system))
	}
	if pool := run.StalePool(); pool.To == system && pool.Writes {
		all = append(all, caveat.About(caveat.StalePool, pool.From, system))
	}
	return append(all, unclearCauses(run, system)...)
}
