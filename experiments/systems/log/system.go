package log

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
	protocol "nines/nodes/messaging/log"
	"nines/sim"
)

// system is a log that has been built.
type system struct {
	log     *protocol.Options
	options *options
	world   *experiments.World
	members []nodes.ID

	counted struct { // see backlog
		events  uint64
		records int64
	}
}

// Build adds the brokers, the controllers and the consumers.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	l := o.log
	l.Replicas, l.Groups, l.Quorum = o.assignment, o.dial(w, name), shared.Group(o.election)
	if l.Idempotent = l.Idempotent && l.Acks == protocol.AcksAll; l.Acks == protocol.AcksNone {
		l.Retries = 0
	}
	l.Ledger = protocol.NewLedger(w.Engine, &l)
	drive := &disk.Options{Model: disk.Syncing(o.disk)}
	l.Brokers = w.AddRole(name, broker, nodes.Spec{Boot: func() nodes.Protocol { return protocol.NewBroker(&l) }, Disk: drive})
	l.Controllers = w.AddRole(name, controller, nodes.Spec{Boot: func() nodes.Protocol { return protocol.NewController(&l) }, Disk: drive})
	w.Cluster.SetMembers(l.Controllers)
	s := &system{log: &l, options: o, world: w, members: slices.Concat(l.Brokers, l.Controllers)}
	for i, g := range o.groups {
		s.members = append(s.members, w.AddRole(name, g.Name, nodes.Spec{Boot: func() nodes.Protocol { return protocol.NewConsumer(&l, int64(i)) }})...)
	}
	w.Cluster.Watch(func(i nodes.Incident) {
		if i.What == nodes.Crashed {
			l.Ledger.Stopped(i.Node.ID())
		}
	})
	return s
}

// Members returns the brokers, the controllers, and then the consumers.
func (s *system) Members() []nodes.ID { return s.members }

// Port returns the brokers.
func (s *system) Port() ask.Port { return s.log.Port(s.world.Cluster) }

// Waiting returns how many records some group has still to handle, or is at. Those that a live
// producer is still sending count.
func (s *system) Waiting() (records int64) {
	for _, e := range s.log.Ledger.Unsettled() {
		if s.log.Ledger.Waits(e) {
			records++
		}
	}
	return records
}

// backlog counts the waiting records once between two events, because each caller's Outlook asks again.
func (s *system) backlog() int64 {
	if events := s.world.Engine.Processed(); events != s.counted.events {
		s.counted.events, s.counted.records = events, s.Waiting()
	}
	return s.counted.records
}

// Outlook waits for all time-outs in a row. Records that have waited for longer may meet the poll
// interval and the retention.
func (s *system) Outlook(changed sim.Time) experiments.Outlook {
	settling := s.options.settling()
	o := experiments.Outlook{Until: changed.Add(settling), Backlog: s.backlog()}
	if waiting := s.log.Ledger.Unsettled(); len(waiting) > 0 && s.world.Engine.Now().Sub(waiting[0].Sent) > settling/2 {
		for _, g := range s.log.Groups {
			o.Until = max(o.Until, changed.Add(settling+g.PollInterval))
		}
		o.ExpiresFrom = waiting[0].Sent.Add(s.log.Retention)
		o.ExpiresTo = max(o.ExpiresFrom, changed.Add(s.log.Retention)).Add(settling)
	}
	return o
}

// settling returns how long a log needs at most to get over a fault. A bad disk shows at the next
// write-back, a controller is elected, a broker is fenced or lags, and clients time out.
func (o *options) settling() time.Duration {
	l := &o.log
	span := 4*o.election + l.Heartbeat + max(l.Session, l.LagTime*3/2) + l.RequestTimeout + 20*o.sync() + 5*time.Second
	if !l.Sync {
		span += l.WriteBack
	}
	var groups time.Duration
	for _, g := range o.groups {
		groups = max(groups, g.Options.Session+g.Options.Heartbeat+g.Options.InitialDelay+g.Options.Backoff)
	}
	return span + groups
}

// account is what a run leaves for the measures.
type account struct {
	*protocol.Ledger
	*options
	survivingState
}

// Account passes over the records that have expired without a consumer to notice it.
func (s *system) Account() any {
	l, now := s.log.Ledger.Closed(), s.world.Engine.Now()
	for _, b := range l.Books {
		for group, r := range b.Readers {
			for _, e := range b.Log[min(r.Fetched, int64(len(b.Log))):] {
				if f, end := &e.Fates[group], max(e.Committed, e.Appended.Add(s.log.Retention)); f.Left == sim.Never && f.Open == 0 && end < now {
					f.Left, f.Expired = end, true
				}
			}
		}
	}
	return account{l, s.options, s.survey(l)}
}

func accountOf(o *experiments.Observation, args experiments.Arguments) account {
	return o.Account(args["system"]).(account)
}
