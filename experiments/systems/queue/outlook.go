package queue

import (
	"cmp"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	protocol "nines/nodes/messaging/queue"
	"nines/sim"
)

var _ contract.Retaining = (*options)(nil)

// retention returns 0 if messages stay. A queue without any consumer is the end of their way.
func (o *options) retention() time.Duration {
	if o.Options.Retention == 0 || o.unread() != "" {
		return 0
	}
	return o.Options.Retention
}

// Retention returns at which age messages are deleted.
func (o *options) Retention() contract.Retention {
	return contract.Retention{Age: cmp.Or(o.retention(), experiments.Endless), Besides: o.limited()}
}

var _ contract.Prefetching = built{}

// CriticalBacklog implements contract.Prefetching. The workers may have to do all prefetched jobs one after another.
func (b built) CriticalBacklog(takes time.Duration) int64 {
	o := b.options
	if len(o.calls) == 0 || o.AtMostOnce || takes <= o.Visibility/time.Duration(o.Prefetch) {
		return 0
	}
	return o.totalPrefetch(b.World.Scenario)
}

// limited tells whether messages are given up after some deliveries.
func (o *options) limited() bool { return !o.AtMostOnce && !o.Unlimited }

// Outlook tells when a group has its leader and silent consumers are dropped, and what becomes of the messages from then on.
func (b built) Outlook(changed sim.Time) experiments.Outlook {
	var attendance protocol.Attendance
	if q := b.serving(); q != nil {
		attendance = q.Attendance()
	}
	var reacted sim.Time
	if b.options.replicated() {
		reacted = changed.Add(b.failover())
	}
	o := b.messages(changed, max(changed, reacted), attendance.Deserted)
	if attendance.Settles > 0 {
		reacted = max(reacted, b.World.Engine.Now().Add(attendance.Settles))
	}
	return o.Join(experiments.Outlook{Until: reacted})
}

// messages tells how many wait, and when those that fail again and again are given up. Their
// time-outs begin anew until the queue has settled. None fails while it is deserted by all consumers.
func (b built) messages(changed, settled sim.Time, deserted bool) (o experiments.Outlook) {
	s, now := b.options, b.World.Engine.Now()
	lately := changed.Add(now.Sub(changed) / 2)
	var failures int64        // of the message that has had the most
	refused := sim.Never      // since when a message may have been
	var slowest time.Duration // of the deliveries that are under way
	entries := b.account.Unsettled()
	for i := range entries {
		if e := &entries[i]; e.Left == sim.Never {
			if o.Backlog++; e.Deliveries > 1 || e.Taken < lately {
				failures = max(failures, e.Deliveries)
			}
			if e.Open > 0 {
				slowest = max(slowest, now.Sub(e.Taken), e.Took)
			}
			if s.CountRefusals && e.Published < lately { // the ledger takes a refused delivery back
				failures, refused = max(failures, 1), min(refused, e.Published)
			}
		}
	}
	if age := s.retention(); age > 0 && !s.limited() && len(entries) > 0 && entries[0].Published < lately {
		o.ExpiresFrom = entries[0].Published.Add(age)
		o.ExpiresTo = settled.Add(age + s.Visibility)
	}
	if (failures == 0 || deserted) && now > changed {
		return o
	}
	shortest, longest := s.Visibility, s.Visibility
	if s.Requeue != nil {
		shortest = min(shortest, *s.Requeue)
	}
	if len(s.calls) > 0 {
		if s.WorkerTimeout > 0 { // only a job that goes on can reach the visibility time-out
			longest = min(longest, shortest+2*max(s.WorkerTimeout, slowest))
		}
		longest = max(longest, s.calls[0].Options.Settings().Timeout)
	}
	if failures > 0 {
		o.Until = settled.Add(longest + time.Second)
	}
	if s.limited() { // a dead letter is kept, but its work is not done
		o.ExpiresFrom = now.Add(time.Duration(max(0, s.Deliveries-failures-1)) * shortest)
		o.ExpiresFrom = min(o.ExpiresFrom, max(now, refused.Add(time.Duration(s.Deliveries-1)*shortest)))
		o.ExpiresTo = settled.Add(time.Duration(s.Deliveries+2) * (longest + time.Second))
	}
	return o
}
