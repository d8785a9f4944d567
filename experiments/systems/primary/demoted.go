package primary

import (
	"time"

	"nines/experiments/param"
	protocol "nines/nodes/replication/primary"
)

// demoted is what becomes of the pooled connections to a primary that is now a backup.
type demoted struct {
	connections string
	restart     time.Duration
	reads       bool
	store       *options // known after the check
}

func (d *demoted) Params() []param.Param {
	return []param.Param{
		{Name: "connections", Label: "connections on demotion", Value: param.Word(&d.connections, "close", "keep", "follow"), Needed: true,
			Doc: "what the former primary does with open connections; `keep`: they stay open, and writes on them fail with a read-only " +
				"error; `close`: it closes them when it steps down, but a client that reconnects before the route has changed stays connected to the " +
				"former primary; `follow`: each request uses the current route, as with a topology-aware driver"},
		{Name: "restart", Label: "demotion restart time", Value: param.Duration(&d.restart, 0, time.Minute), Idle: d.idleRestart,
			Doc: "how long the former primary refuses new connections after it has closed the old ones; default: 0s"},
		{Name: "reads", Label: "reads after demotion", Value: param.Bool(&d.reads), Default: "false", Idle: d.idleReads,
			Doc: "whether the former primary serves reads on connections that stay open, as a hot standby does. These reads may be stale"},
	}
}

func (d *demoted) idleRestart() string {
	if d.connections != "close" {
		return "connections is not close"
	}
	if d.store == nil {
		return ""
	}
	return d.store.withoutPromotions()
}

func (d *demoted) idleReads() string {
	if d.connections == "follow" {
		return "connections is follow"
	}
	if d.store == nil {
		return ""
	}
	if d.store.readsAt != protocol.AtPrimary {
		return "the store's key reads already lets standbys serve reads"
	}
	return d.store.withoutPromotions()
}

func (o *options) demotedParam() param.Param {
	return param.Param{
		Name: "demoted", Label: "demotion", Value: param.MaybeGroup(&o.demoted, "connections"),
		Idle: param.Unless(func() bool { return o.pooled && o.hasOneAddress() }, "no caller has a pool, or the route is neither dns nor balancer"),
		Doc: "what happens to pooled connections to a primary that has been demoted to a standby; default: `keep` with `route: dns`, " +
			"and `follow` with `route: balancer`",
	}
}

// NotePool says that a caller has one for the store.
func (o *options) NotePool() { o.pooled = true }

// hasOneAddress tells whether clients know one address, and not the members.
func (o *options) hasOneAddress() bool { return o.route.kind == "dns" || o.route.kind == "balancer" }

// bindsConnections tells whether a pooled connection stays with its member when another one leads.
func (o *options) bindsConnections() bool {
	if o.demoted == nil {
		return o.route.kind == "dns"
	}
	return o.hasOneAddress() && o.demoted.connections != "follow"
}

// demotion returns what the members do about such connections.
func (o *options) demotion() protocol.Demotion {
	if o.demoted == nil || !o.bindsConnections() {
		return protocol.Demotion{}
	}
	return protocol.Demotion{Closes: o.demoted.connections == "close", Restart: o.demoted.restart, Reads: o.demoted.reads}
}
