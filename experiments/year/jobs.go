package year

import (
	"cmp"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"sync/atomic"
	"time"

	"nines/experiments/internal/platform/parallel"
	"nines/sim"
)

// job is an episode that is to be simulated, for the first time or again.
type job struct {
	row   *row
	place int // among the row's episodes
	episode
	again, over bool
	cached      bool // another point has paid for it
	err         error
}

// tooDeep tells whether an episode has reached a limit of runs when it was simulated again.
func (j *job) tooDeep() bool {
	_, large := errors.AsType[*sim.LimitError](j.err)
	return j.again && (large || j.err == nil && j.why == tooLongWhy)
}

// extend simulates so many more episodes of each row. The rows take turns, so that none goes
// without if the work reaches the limit first.
func (s *Study) extend(more map[*row]int, limit int64) error {
	var jobs []job
	for _, r := range s.rows {
		jobs = append(jobs, s.plan(r, more[r], false)...)
	}
	turn := func(j job) int { return (j.place - len(j.row.episodes)) * 1000 / more[j.row] }
	slices.SortStableFunc(jobs, func(a, b job) int { return cmp.Compare(turn(a), turn(b)) })
	return s.simulateAll(jobs, limit)
}

// plan takes up to so many waiting incidents of a row, or only as many as are cached.
func (s *Study) plan(r *row, count int, onlyCached bool) (jobs []job) {
	next, used := len(r.episodes), make(map[uint64]bool)
	if s.cache != nil && count > 0 {
		next = s.cache.numbered[r.name()]
		for i := range r.episodes {
			used[r.episodes[i].replication] = true
		}
	}
	for len(jobs) < count && (r.calm() || len(r.waiting) > 0) {
		j := job{row: r, place: len(r.episodes) + len(jobs), episode: episode{depth: r.depth, lingers: r.lingers}}
		if !r.calm() {
			j.draft = r.waiting[0]
		}
		if matched := s.match(&j, used); onlyCached && !j.cached {
			break
		} else if !matched {
			s.number(r, &j.episode, next)
			next++
		}
		jobs, r.waiting = append(jobs, j), r.waiting[min(1, len(r.waiting)):]
	}
	return jobs
}

// simulateAll simulates jobs until the work has reached a limit. Workers run ahead, but a job
// counts only if those before it have stayed below the limit. So their number changes nothing.
func (s *Study) simulateAll(jobs []job, limit int64) error {
	var next, work atomic.Int64
	work.Store(s.Work())
	enough := errors.New("no further job is needed")
	err := parallel.Each(len(jobs), s.together(jobs), func(int) error {
		// Invariant: a job is numbered after this check, so only earlier jobs can keep it from running.
		if work.Load() >= limit {
			return enough
		}
		if j := &jobs[next.Add(1)-1]; !j.cached {
			j.err, j.over = s.guarded(j.row, &j.episode), true
			s.tell(work.Add(j.work))
			if failed := j.err != nil && !j.tooDeep(); failed || j.collapsed > 0 && !s.remote(j.row) {
				return enough // all earlier jobs still end, so the first error is always the same
			}
		}
		return nil
	})
	if err != nil && err != enough {
		return err
	}
	defer func() {
		for _, r := range s.rows {
			r.learn()
		}
	}()
	for _, j := range jobs {
		if !j.over || s.Work() >= limit {
			break
		}
		if err := s.keep(j); err != nil {
			return err
		}
	}
	return nil
}

// together returns how many jobs may run at a time, so that their memory stays bounded.
func (s *Study) together(jobs []job) int64 {
	largest := s.shortEpisode()
	for i := range jobs {
		largest = max(largest, jobs[i].depth)
	}
	return min(int64(s.Workers), max(2, runMax/max(1, largest)))
}

// keep adds the outcome of a job to its row.
func (s *Study) keep(j job) error {
	r := j.row
	if j.err == nil && !j.tooDeep() {
		s.cache.store(&j)
	}
	if j.collapsed > 0 && s.remote(r) { // it does not take the year away from all other rows
		j.collapsed = 0
		j.add(doubt{more: seconds, why: remoteCollapseWhy, wants: never})
	}
	switch {
	case j.tooDeep(): // what was known stays
		r.episodes[j.place].depth, r.episodes[j.place].wants = j.depth, max(j.wants, 4*s.depthMax())
	case j.err != nil:
		return tooLarge(r.String(), j.err)
	case j.collapsed > 0:
		return s.neverHeals(r, &j.episode)
	case j.again:
		r.reveal(&r.episodes[j.place].outcome, &j.outcome)
		if r.episodes[j.place].more > 0 && j.more == 0 && j.backlog.filled == 0 { // further episodes will need that, too
			r.depth = max(r.depth, j.depth)
		}
		if before := &r.episodes[j.place].undone; before.more+before.less > 0 && j.undone.more+j.undone.less == 0 {
			r.depth = max(r.depth, j.depth)
		}
		r.episodes[j.place] = j.episode
	default:
		for i, sold := range j.sales {
			s.sold[i].add(sold)
		}
		j.sales = nil
		r.episodes = append(r.episodes, j.episode)
	}
	if !j.cached {
		s.done.Add(j.work)
	}
	return nil
}

// guarded simulates an episode. A panic is its error, because no caller can recover that of a worker.
func (s *Study) guarded(r *row, e *episode) (err error) {
	defer func() {
		if thrown := recover(); thrown != nil {
			err = fmt.Errorf("an episode of %q, seed %d: panic: %v\n%s", r, s.Seed, thrown, debug.Stack())
		}
	}()
	if s.Interrupted != nil && s.Interrupted() { // a short episode ends before its engine asks
		return sim.ErrInterrupted
	}
	return s.simulate(e)
}

func (s *Study) neverHeals(r *row, e *episode) error {
	if s.unsettled {
		return refuse("requests began to fail long after the warm-up, which was too short to show %s. Say with --watch how long that needs, or see it with nines run", unsettledWhy)
	}
	counted := slices.IndexFunc(s.demands, func(d demand) bool { return d.counted })
	return refuse("an episode of %q never heals: requests still failed %s after the fault was over. A year has no number without a repair. "+
		"Say who steps in, with a fault such as {crash: %s, follows: %s, wait: 30m, for: 5s, if: failing}",
		r, sim.FormatDuration(e.collapsed.Round(time.Second)), s.stage.Loads[counted].Calls, e.incidents[len(e.incidents)-1].risk.Name)
}

// tooLarge explains the error of a run that has reached a limit.
func tooLarge(what string, err error) error {
	if limit, ok := errors.AsType[*sim.LimitError](err); ok {
		return refuse("an episode of %q is too large to simulate: it has more than %d %s. Lower the load and the capacity alike", what, limit.Max, limit.Limit)
	}
	return err
}
