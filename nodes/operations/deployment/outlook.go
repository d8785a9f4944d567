package deployment

import (
	"time"

	"nines/sim"
)

// Prospect is what a controller or a kubelet is still going to do. It is for those who skip
// time, and no decision depends on it.
type Prospect struct {
	Within   time.Duration // its timers have run out by then
	Short    bool          // fewer pods are ready than there should be
	Metered  bool          // it acts on the load
	Counting bool          // it will act at a time that it cannot tell
	Wavering time.Duration // the autoscaler has lately wanted other replicas, and remembers that for so long
	Looping  time.Duration // a process restarts over and over, at this interval in the end; 0: none does
	Growing  bool          // the intervals are still shorter
	NearMiss time.Duration // so long ago a liveness probe of a process that still runs failed, or nearly did; 0: never
}

// Prospect returns that of the controller. Whether a machine is silent, it knows only later.
func (c *Controller) Prospect() Prospect { return c.ProspectWith(c.options.Toleration) }

// ProspectWith is Prospect for somebody who awaits only so much of the toleration.
func (c *Controller) ProspectWith(toleration time.Duration) (p Prospect) {
	o, now := &c.options, c.env.Monotonic()
	await := func(t sim.Time) { p.Within = max(p.Within, t.Sub(now)) }
	for i := range c.hosts {
		if c.Dormant(i) {
			continue
		}
		h := &c.hosts[i]
		if late := now.Sub(h.heard) > o.NodeGrace/heartbeats+time.Second; late && c.Holds(i) {
			await(h.heard.Add(o.NodeGrace + toleration + 2*monitorPeriod))
		} else if late && h.lost == 0 && c.sharesNodes() { // until then, the empty node would get pods
			await(h.heard.Add(o.NodeGrace + monitorPeriod))
		}
		if c.Holds(i) && h.pod.ready && !c.available(h.pod) {
			await(h.pod.changed.Add(o.MinReady))
		}
		for _, d := range h.drains {
			await(d.over)
		}
	}
	if p.Short = c.census.Ready < c.replicas; c.canaryTimer.Armed() {
		await(c.canaryEnds)
	}
	if c.judging {
		// A version that has passed without a flaw goes on passing, however few requests it gets.
		p.Metered = !c.passed || c.suspect
		await(now.Add(o.Rollback.Interval))
	}
	if c.scaler != nil && c.assumed.suspended != sim.Never {
		memory := o.Autoscale.Memory() + 2*o.Autoscale.Sync
		// If it has wanted fewer pods for longer than its window, a policy lets it shrink only slowly.
		willAct := !c.decided || c.scaler.Wants(c.replicas) > c.replicas || now.Sub(c.lastNeeded) > memory
		if c.FollowsLoad() {
			p.Metered, p.Counting = true, willAct
		} else if willAct {
			await(now.Add(o.Autoscale.Sync))
		}
		if c.lastUnsettled > 0 && now.Sub(c.lastUnsettled) <= memory {
			p.Wavering = memory
		}
	}
	return p
}

// Prospect returns that of the kubelet.
func (k *Kubelet) Prospect() (p Prospect) {
	now := k.env.Monotonic()
	p.Within = max(0, k.due.Sub(now))
	recovered := k.container != nil && now.Sub(k.container.began) > 2*k.lived
	if k.backoff > backoffFirst && !k.status.Gone && !recovered {
		p.Looping, p.Growing = backoffMax+k.lived, !k.slowest
		p.Counting, p.Metered = k.served && p.Growing, k.served // the load may be what ends each process
	}
	if l := k.liveness; l != nil && k.container != nil && l.doubtful > k.container.began {
		p.NearMiss = now.Sub(l.doubtful)
	}
	// Rare and short outages cannot be sampled, so time with a leak is never skipped.
	p.Counting = p.Counting || !k.status.Gone && k.images(k.assigned.Revision).Fills != nil
	return p
}

// Reaction returns how long the probes, the end of a process and the news of it take at most.
func (o *Options) Reaction() (d time.Duration) {
	for _, p := range []*Probe{o.Readiness, o.Liveness, o.Startup} {
		if p != nil {
			d = max(d, p.InitialDelay+time.Duration(max(p.Failures, p.Successes)+1)*max(p.Period, p.Timeout))
		}
	}
	if a := o.Autoscale; a != nil {
		d = max(d, 2*a.Resolution+a.Sync)
	}
	return max(d, o.NodeGrace/heartbeats+2*time.Second) + o.Propagation + monitorPeriod
}

// Passing tells whether the pod has passed its latest probes, and none of them depends on other
// systems. One more round then shows whether anything is wrong with it. round is the time for that.
func (k *Kubelet) Passing() (round time.Duration, passing bool) {
	for _, p := range []*prober{k.readiness, k.liveness} {
		if p == nil || k.container == nil {
			continue
		}
		if !p.passed || p.streak == 0 || p.Depth == Deep {
			return 0, false
		}
		round = max(round, p.Period+2*p.Timeout)
	}
	return round, true
}

// Notice returns by when the Prospect of the controller knows of a silent machine, and the
// balancers have its news.
func (o *Options) Notice() time.Duration {
	return o.NodeGrace/heartbeats + 2*time.Second + o.Propagation
}
