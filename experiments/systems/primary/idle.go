package primary

import (
	"nines/experiments/param"
	protocol "nines/nodes/replication/primary"
)

// These return why a key has no effect, or "" if it has one.

func (o *options) alone() string {
	if o.Machines() == 1 {
		return "there is no standby"
	}
	return ""
}

func (o *options) withoutFailover() string {
	if !o.failover {
		return "failover is false, so no standby is promoted"
	}
	return o.alone()
}

func (o *options) withoutWaiting() string {
	if o.Ack == protocol.AckNone && o.acks == nil && o.InSync == 0 {
		return "ack is none, so no write waits for a standby"
	}
	return o.alone()
}

func (o *options) harmless() string {
	switch d := o.Defects; {
	case d.VolatileIdentities && !o.Deduplicates():
		return "deduplicate is 0"
	case !d.VolatileVotes && !d.AnyBackup && !d.UncheckedEpochs:
		return ""
	case o.hear == "none":
		return "hear is none, so no machine votes"
	}
	return o.alone()
}

func (d *detector) only(kind string) func() string {
	return param.Unless(func() bool { return d.kind == kind }, "the detector's kind is not "+kind)
}

func (d *detector) overridden() string {
	switch {
	case d.kind == "nfd-s" && d.margin > 0:
		return "margin is set"
	case d.kind == "phi" && d.pause != nil:
		return "pause is set"
	}
	return ""
}

func (r *route) withoutDNS() string {
	if r.kind != "dns" {
		return "the route's kind is not dns"
	}
	return ""
}

func (r *route) withoutChanges() string {
	if r.kind == "dns" && r.by == "primary" && r.manual {
		return "failover is false, so the address never changes"
	}
	return r.withoutDNS()
}

func (r *route) withoutChecks() string {
	if r.kind == "balancer" || r.kind == "dns" && r.by == "checks" {
		return ""
	}
	return "health checks are used only with route: balancer, or with route: dns and by: checks"
}
