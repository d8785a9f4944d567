package balancer

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/nodes"
)

// Check describes active health checks.
type Check struct {
	Interval time.Duration // between two probes of a target; 0: no checks, all targets stay in rotation
	Timeout  time.Duration // after which a probe has failed; 0 is 1 s
	Fall     int64         // failures in a row that remove a target; 0 is 3
	Rise     int64         // successes in a row that readmit it; 0 is 1

	// Connect only looks whether a process listens and runs. Otherwise a
	// target gets a Probe, and may be too busy to answer it in time.
	Connect bool
	// Kernel makes Connect a TCP check, which a paused process passes.
	Kernel bool

	// FromEnd counts Interval from the end of a probe, so that a silent target is probed less often.
	FromEnd bool

	// Late lets a short Timeout go unnoticed until the last check of any target that is due before
	// Interval or Forward.Connect is over. HAProxy 2.6 was seen to do so.
	Late bool

	// ErrorRemoves removes a target at once that answers a probe with an error, as Envoy does.
	ErrorRemoves bool
}

const (
	probeTimeoutDefault = time.Second
	fallDefault         = 3
)

func (c Check) validate() error {
	switch {
	case c.Interval < 0 || c.Timeout < 0:
		return fmt.Errorf("checks every %v that fail after %v: neither may be negative", c.Interval, c.Timeout)
	case c.Fall < 0 || c.Rise < 0:
		return fmt.Errorf("removed after %d failures, readmitted after %d successes: neither may be negative", c.Fall, c.Rise)
	}
	return nil
}

func (c Check) orDefault() Check {
	c.Timeout = cmp.Or(c.Timeout, probeTimeoutDefault)
	c.Fall = cmp.Or(c.Fall, fallDefault)
	c.Rise = max(c.Rise, 1)
	return c
}

// startChecks probes each target in a phase of its own.
func (b *Balancer) startChecks() {
	for i, id := range b.options.Targets {
		b.checks = append(b.checks, b.env.Every(fmt.Sprintf("health check of node %d", id), b.options.Check.Interval, func() { b.probe(i) }))
	}
}

// probe checks one target, in rotation or not.
func (b *Balancer) probe(i int) {
	c, id := &b.options.Check, b.options.Targets[i]
	if !b.pool.Exists(i) {
		return
	}
	if c.FromEnd {
		b.checks[i].Stop()
	}
	if c.Connect {
		b.env.Call(id, nodes.Connect{Kernel: c.Kernel}, b.probeTimeout(), func(_ nodes.Message, up bool) { b.report(i, up) })
		return
	}
	b.env.Call(id, Probe{}, b.probeTimeout(), func(answer nodes.Message, ok bool) {
		condition, answered := answer.(Condition)
		if c.ErrorRemoves && answered && !condition.Serving && b.pool.Exists(i) {
			b.pool.Remove(i)
		}
		b.report(i, ok && condition.Serving)
	})
}

// probeTimeout returns how long the next probe waits.
func (b *Balancer) probeTimeout() time.Duration {
	c := &b.options.Check
	latest := min(c.Interval, cmp.Or(b.forward.Connect, c.Interval))
	if !c.Late || latest <= c.Timeout {
		return c.Timeout
	}
	draws := b.env.Draw("time-out of a probe")
	gap := uint64(c.Interval) / uint64(b.listed) // between the checks of two targets
	return max(c.Timeout, latest-time.Duration(draws.Below(1+gap)))
}

// report counts the result of a check. One that has passed also ends an ejection.
func (b *Balancer) report(i int, passed bool) {
	t := &b.targets[i]
	if c := &b.options.Check; c.FromEnd {
		b.checks[i].Reset(c.Interval)
	}
	if !b.pool.Exists(i) {
		return
	}
	if !passed && !t.checked {
		b.pool.Remove(i)
	}
	t.checked = true
	b.pool.Report(i, passed)
	if passed {
		b.restore(i)
	}
	b.review(i, "health check")
}

// Wavers tells whether further checks like the latest would remove a target, or readmit one.
func (b *Balancer) Wavers() bool { return b.pool != nil && b.pool.Wavers() }

// KeepsOut tells whether a target gets no request, even if it is not ejected.
func (b *Balancer) KeepsOut(target nodes.ID) bool {
	i := slices.Index(b.options.Targets, target)
	return i < 0 || b.pool != nil && b.pool.KeepsOut(i)
}
