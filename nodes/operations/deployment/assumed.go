package deployment

import (
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// assumedWork is CPU time that the autoscaler counts although no pod has spent it. With it, an
// experiment can thin the load without misleading the autoscaler. The zero value adds nothing.
type assumedWork struct {
	inUse     bool
	pods      float64       // that the work would keep busy
	perPod    time.Duration // that a pod has got which was always ready
	at        sim.Time      // up to which perPod is added up
	suspended sim.Time      // the autoscaler decides nothing before then
}

// SuspendScaling stops the decisions of the autoscaler until the next call of AssumeWork.
func (c *Controller) SuspendScaling() { c.assumed.inUse, c.assumed.suspended = true, sim.Never }

// AssumeWork adds the work of so many busy pods to the metrics from now on, spread evenly over
// those that are ready. The controller must have started, and must have an autoscaler.
func (c *Controller) AssumeWork(pods float64) {
	c.addUpAssumed()
	if c.assumed.suspended == sim.Never { // until no metric is of that time
		c.assumed.suspended = c.env.Monotonic().Add(2 * c.options.Autoscale.Resolution)
	}
	c.assumed.inUse, c.assumed.pods = true, pods
}

// FollowsLoad tells whether there is an autoscaler that a thin load would mislead.
func (c *Controller) FollowsLoad() bool { return c.options.Autoscale != nil && !c.assumed.inUse }

// addUpAssumed must be called before the number of ready pods changes.
func (c *Controller) addUpAssumed() time.Duration {
	a, now := &c.assumed, c.env.Monotonic()
	utilisation := min(1, a.pods/float64(max(1, c.census.Ready)))
	a.perPod, a.at = a.perPod+time.Duration(dist.Saturate(utilisation*float64(now.Sub(a.at)))), now
	return a.perPod
}
