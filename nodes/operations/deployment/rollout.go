package deployment

import (
	"slices"

	"nines/nodes"
	"nines/sim"
)

// replicaSet is the pods of one version.
type replicaSet struct {
	revision   int64
	size, pods int64 // that it should have, and has
	previous   *replicaSet
	withdrawn  bool
}

// rollout is how far the pods are on their way to a version.
type rollout struct {
	sets   []*replicaSet // oldest first
	target *replicaSet   // that all pods are to be of
	newest *replicaSet   // that was released last

	rollingOut bool // a rollout is under way
	// inCanary says that only the canary pods are to have the target's version. It ends when they are
	// available, their time is over and the analysis has passed them, or when the target changes.
	inCanary bool
	// canaryOver says that the canary has run for Canary.For.
	canaryOver bool
	progress   int64 // grows with each step

	canaryEnds sim.Time // when canaryTimer fires

	progressTimer, canaryTimer *nodes.Timer
	analysis
}

func (c *Controller) startRollouts() {
	c.progressTimer = c.env.NewTimer("progress deadline", func() {
		c.env.Tell(stalled, 1)
		c.reject()
	})
	c.canaryTimer = c.env.NewTimer("end of the canary", func() {
		c.canaryOver = true
		c.progressTimer.Reset(c.options.ProgressDeadline)
		c.reconcile()
	})
	c.scrapeTimer = c.env.NewTimer("analysis", c.scrape)
}

// Release rolls a version out. undo takes it back if it has a flaw, unless that has happened.
func (c *Controller) Release(v Version) (undo func()) {
	set := &replicaSet{revision: int64(len(c.versions)), previous: c.target}
	c.versions, c.newest = append(c.versions, v), set
	c.rollTo(set, true)
	return func() {
		slowStart := v.Start != nil && (c.options.Start == nil || v.Start.Mean() > c.options.Start.Mean())
		if v.Fails() || v.Slowdown > 1 || slowStart {
			c.withdraw(set)
		}
	}
}

func (c *Controller) withdraw(set *replicaSet) {
	if set.withdrawn = true; set != c.target {
		return
	}
	c.rollTo(c.reinstate(set), false)
}

// reinstate returns the latest set from one back that has not been withdrawn, and lets it have pods.
// The first set is never withdrawn, so there always is one.
func (c *Controller) reinstate(set *replicaSet) *replicaSet {
	for set.withdrawn {
		set = set.previous
	}
	if !slices.Contains(c.sets, set) {
		c.sets = append(c.sets, set)
	}
	return set
}

// reject takes the target back, if it is being judged.
func (c *Controller) reject() {
	if c.judging {
		c.env.Tell(rolledBack, 1)
		c.withdraw(c.target)
	}
}

// rollTo begins a rollout. The way back to an earlier version has neither canary nor analysis.
func (c *Controller) rollTo(set *replicaSet, isNew bool) {
	c.target = c.reinstate(set)
	c.rollingOut, c.inCanary, c.canaryOver, c.progress = true, isNew && c.options.Canary != nil, false, -1<<62
	c.canaryTimer.Stop()
	c.analyse(isNew && c.options.Rollback != nil)
	c.env.Begin(rolling)
	c.reconcile()
}

// goal returns how many pods of the target there should be: those of the canary while that runs.
func (c *Controller) goal() int64 {
	if c.inCanary {
		return min(c.options.Canary.Pods.Up(c.replicas), c.replicas)
	}
	return c.replicas
}

// bounds returns how many pods there may be at most, and how many must be available. If both
// allowances round to 0, one pod may be unavailable, as in Kubernetes. Otherwise a rollout could
// never begin.
func (c *Controller) bounds() (most, least int64) {
	surge, unavailable := c.options.Surge.Up(c.replicas), c.options.Unavailable.Down(c.replicas)
	if surge == 0 && unavailable == 0 {
		unavailable = 1
	}
	return c.replicas + surge, max(0, c.replicas-unavailable)
}

func (c *Controller) available(p *pod) bool {
	return p.ready && c.env.Monotonic().Sub(p.changed) >= c.options.MinReady
}

// availableOf counts the available pods of a set, or of all.
func (c *Controller) availableOf(set *replicaSet) (count int64) {
	for _, p := range c.pods {
		if (set == nil || p.set == set) && c.available(p) {
			count++
		}
	}
	return count
}

func (c *Controller) total() (pods int64) {
	for _, set := range c.sets {
		pods += set.size
	}
	return pods
}

// roll makes one step of a rollout, and tells whether there was any. Growth comes first. The target
// grows only within the surge, and an old set loses an available pod only while more pods are
// available than must be. The caller must run syncPods before each step, so that the sizes of the
// sets agree with their pods.
func (c *Controller) roll() bool {
	most, least := c.bounds()
	set, total := c.target, c.total()
	if size := min(c.goal(), set.size+max(0, most-total)); size != set.size {
		set.size = size
		return true
	}
	excess := total - set.size - (c.replicas - c.goal())
	if excess < 0 { // the replicas beside a canary
		c.reinstate(set.previous).size -= excess
		return true
	}
	room := min(excess, total-least-(set.size-c.availableOf(set)))
	if room <= 0 {
		return false
	}
	// Old pods that are not available go first, because that costs nothing.
	broken := c.shrink(room, func(old *replicaSet) int64 { return old.size - c.availableOf(old) })
	return broken+c.shrink(min(excess-broken, c.availableOf(nil)-least), func(old *replicaSet) int64 { return old.size }) > 0
}

// shrink takes up to so many pods from the old sets, and returns how many it took.
func (c *Controller) shrink(pods int64, spare func(*replicaSet) int64) (taken int64) {
	for _, old := range c.sets {
		if part := min(pods-taken, spare(old)); old != c.target && part > 0 {
			old.size, taken = old.size-part, taken+part
		}
	}
	return taken
}

// review notes the progress of a rollout, and ends its canary or all of it.
func (c *Controller) review() {
	if !c.rollingOut {
		return
	}
	available, old := c.availableOf(c.target), c.total()-c.target.size
	progress := available + c.target.size - old
	if progress > c.progress && !c.canaryTimer.Armed() {
		c.progressTimer.Reset(c.options.ProgressDeadline)
	}
	switch c.progress = progress; {
	case available < c.goal():
	case c.inCanary && c.canaryOver && c.passed:
		c.inCanary = false
		c.reconcile()
	case c.inCanary && !c.canaryOver && !c.canaryTimer.Armed():
		c.progressTimer.Stop()
		c.canaryTimer.Reset(c.options.Canary.For)
		c.canaryEnds = c.env.Monotonic().Add(c.options.Canary.For)
	case !c.inCanary && old == 0:
		c.rollingOut, c.complete = false, c.env.Monotonic()
		c.progressTimer.Stop()
		c.env.Over(rolling)
	}
}

// resize changes the replicas. During a rollout all sets change in proportion, and the largest
// one takes what is left over. A canary keeps its size.
func (c *Controller) resize(replicas int64) {
	if c.inCanary {
		c.replicas = replicas
		c.reconcile()
		return
	}
	total := (c.total()*replicas + c.replicas/2) / c.replicas
	largest := slices.MaxFunc(c.sets, func(a, b *replicaSet) int { return int(a.size - b.size) })
	for _, set := range c.sets {
		set.size = set.size * replicas / c.replicas
	}
	c.replicas = replicas
	most, _ := c.bounds()
	largest.size = max(0, largest.size+min(total, most)-c.total())
	c.reconcile()
}
