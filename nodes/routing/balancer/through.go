package balancer

import "nines/nodes"

// ProbeThrough asks a balancer whether any of its targets in rotation passes a Probe, and is
// answered with a Condition. It stands for the many health checkers of a name service, whose
// requests go through the balancer. So it finds dead targets that the balancer still uses.
type ProbeThrough struct{}

// probeThrough answers as soon as one target has passed, or all have failed.
func (b *Balancer) probeThrough(request nodes.Request) {
	awaited, passed := 0, false
	for i, id := range b.options.Targets {
		if inRotation := b.pool.Exists(i) && (b.pool.IsHealthy(i) || b.pool.Panics()); !inRotation {
			continue
		}
		awaited++
		b.env.Call(id, Probe{}, b.options.Timeout, func(answer nodes.Message, _ bool) {
			if awaited--; passed {
				return
			}
			condition, _ := answer.(Condition)
			if passed = condition.Serving; passed || awaited == 0 {
				request.Reply(b.env, condition)
			}
		})
	}
	if awaited == 0 {
		request.Reply(b.env, Condition{})
	}
}
