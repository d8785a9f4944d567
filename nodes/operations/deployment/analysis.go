package deployment

import (
	"nines/nodes"
	"nines/nodes/operations/metrics"
	"nines/sim"
)

// analysis judges a new version by the counters of its pods.
type analysis struct {
	judging     bool
	passed      bool     // a judgement
	suspect     bool     // a request has counted against the version
	complete    sim.Time // the rollout ended
	window      metrics.Sample
	restarts    int64
	scrapeTimer *nodes.Timer
}

func (c *Controller) analyse(judges bool) {
	c.judging, c.passed, c.suspect, c.window, c.restarts = judges, false, false, metrics.Sample{}, 0
	if c.scrapeTimer.Stop(); judges {
		c.scrapeTimer.Reset(c.options.Rollback.Interval)
	}
}

// countRestarts rejects a version whose processes end too often. Their counters end with them.
func (c *Controller) countRestarts(more int64) {
	if c.restarts += more; c.judging && c.restarts >= c.options.Rollback.Restarts {
		c.reject()
	}
}

// scrape reads the counters of the ready pods of the target.
func (c *Controller) scrape() {
	o, set := c.options.Rollback, c.target
	if !c.rollingOut && c.env.Monotonic().Sub(c.complete) > o.Watch {
		c.judging = false
		return
	}
	c.scrapeTimer.Reset(o.Interval)
	open, answered := 0, false
	for _, p := range c.pods {
		if p.set != set || !p.ready {
			continue
		}
		open++
		c.env.Call(p.host.Pod, metrics.Scrape{}, o.Interval/2, func(answer nodes.Message, _ bool) {
			if c.target != set {
				return
			}
			if sample, ok := answer.(metrics.Sample); ok {
				c.window, p.scraped, answered = c.window.Plus(sample.Since(p.scraped)), sample, true
			}
			if open--; open == 0 {
				c.judge(answered)
			}
		})
	}
}

// judge rejects a version of which too many requests failed or were slow, and one whose ready pods
// are all dead: requests that nobody takes are in no counter.
func (c *Controller) judge(answered bool) {
	o, w := c.options.Rollback, c.window
	beyond := func(count int64, share float64) bool { return float64(count) > float64(share*float64(w.Requests)) }
	c.suspect = c.suspect || w.Errors > 0 || o.Latency > 0 && w.SlowerThan(o.Latency) > 0
	switch {
	case !answered:
		c.reject()
	case w.Requests < o.Requests:
	case beyond(w.Errors, o.Errors) || o.Latency > 0 && beyond(w.SlowerThan(o.Latency), o.Slow):
		c.reject()
	default:
		c.passed, c.window = true, metrics.Sample{}
		c.reconcile()
	}
}
