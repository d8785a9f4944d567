package queue

import (
	"time"

	"nines/experiments"
	"nines/sim"
)

// Outlook tells when a group has its leader, and what becomes of the messages from then on.
func (b built) Outlook(changed sim.Time) experiments.Outlook {
	if !b.options.replicated() {
		return b.messages(changed, changed)
	}
	elected := changed.Add(b.failover())
	return b.messages(changed, elected).Join(experiments.Outlook{Until: elected})
}

// messages tells how many wait, and when those that fail again and again are given up. Their
// time-outs begin anew until the queue has settled.
func (b built) messages(changed, settled sim.Time) (o experiments.Outlook) {
	s, now := b.options, b.World.Engine.Now()
	lately := changed.Add(now.Sub(changed) / 2)
	var failures int64   // of the message that has had the most
	refused := sim.Never // since when a message may have been
	entries := b.account.Unsettled()
	for i := range entries {
		if e := &entries[i]; e.Left == sim.Never {
			if o.Backlog++; e.Deliveries > 1 || e.Taken < lately {
				failures = max(failures, e.Deliveries)
			}
			if s.CountRefusals && e.Published < lately { // the ledger takes a refused delivery back
				failures, refused = max(failures, 1), min(refused, e.Published)
			}
		}
	}
	if failures == 0 && now > changed {
		return o
	}
	shortest, longest := s.Visibility, s.Visibility
	if s.Requeue != nil {
		shortest = min(shortest, *s.Requeue)
	}
	if len(s.calls) > 0 {
		longest = max(longest, s.calls[0].Options.Settings().Timeout)
	}
	if failures > 0 {
		o.Until = settled.Add(longest + time.Second)
	}
	if !s.AtMostOnce { // a dead letter is kept, but its work is not done
		o.ExpiresFrom = now.Add(time.Duration(max(0, s.Deliveries-failures-1)) * shortest)
		o.ExpiresFrom = min(o.ExpiresFrom, max(now, refused.Add(time.Duration(s.Deliveries-1)*shortest)))
		o.ExpiresTo = settled.Add(time.Duration(s.Deliveries+2) * (longest + time.Second))
	}
	return o
}
