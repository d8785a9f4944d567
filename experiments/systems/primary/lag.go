package primary

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/param"
	"nines/nodes"
	protocol "nines/nodes/replication/primary"
	"nines/sim/dist"
)

// writeSizeDefault is about the WAL of a commit that inserts one row of 100 bytes with a primary key.
// PostgreSQL 15 writes 317 bytes for it in TestRealStandbysFarBehind.
const writeSizeDefault = 320

// lagLimit says how far a backup may be behind to be promoted, in bytes.
type lagLimit struct {
	failoverLag, writeSize *int64 // nil: not given
}

func (o *options) lagParams() []param.Param {
	return []param.Param{
		{Name: "failover-lag", Label: "failover lag limit", Value: param.OrOff(param.Maybe(&o.failoverLag, param.Size)), Idle: o.withoutFailover,
			Doc: "the largest replication lag, in bytes of log, at which a standby may still be promoted (Patroni's " +
				"maximum_lag_on_failover). The limit is waived if all machines are up and none has a longer log. Writes since the primary's last " +
				"heartbeat do not count as lag. Default: off"},
		{Name: "write-size", Value: param.Maybe(&o.writeSize, param.Size), Idle: param.Unless(func() bool { return o.failoverLag != nil }, "failover-lag is off"),
			Doc: "with `failover-lag`; how many bytes one write adds to the log. Default: 320B, as for one small row in PostgreSQL"},
	}
}

// lagWrites returns failover-lag, which must be set, as a number of writes.
func (l lagLimit) lagWrites() int64 {
	return *l.failoverLag / *cmp.Or(l.writeSize, new(int64(writeSizeDefault)))
}

// limitLag gives the protocol its limit, if there is one.
func (s *store) limitLag() {
	if p := s.parameters; p.failoverLag != nil && p.withoutFailover() == "" {
		s.options.LagLimit = &protocol.LagLimit{Writes: p.lagWrites(), Reaches: s.recordsPosition, Adjust: s.lagAtRealLoad}
		s.omitted.missed = make([]missedWrites, len(s.All))
	}
}

// recordsPosition tells whether a primary reaches the manager, or most of the coordinator that stands for it.
func (s *store) recordsPosition(id nodes.ID) bool {
	if s.parameters.elect == "" {
		return s.reachesManager(id)
	}
	servers, reached := s.World.System(s.parameters.elect).Members(), 0
	for _, server := range servers {
		if s.World.Network.Connected(id, server) {
			reached++
		}
	}
	return 2*reached > len(servers)
}

// omittedWrites estimates the writes that year and spof leave out. In a plain run it stays empty.
type omittedWrites struct {
	requests, writes float64        // that were simulated while there was a primary
	acknowledged     uint64         // index, at the latest count
	unshipped        float64        // writes from before the last heartbeat that the key lag would still keep back
	missed           []missedWrites // by member
}

// missedWrites were left out while a backup was away. It has them once its log reaches an index.
type missedWrites struct {
	writes float64
	index  uint64
	length uint64 // of its log, when it last ran
}

var _ contract.Replicating = (*store)(nil)

// AssumeTraffic charges the writes of omitted requests to the backups that are away.
func (s *store) AssumeTraffic(t contract.Traffic) {
	if s.options.LagLimit == nil || !s.led() || !s.recordsPosition(s.promoted) {
		return
	}
	o, shipping := &s.omitted, s.member(s.promoted).Shipping()
	if t.Sent > 0 {
		o.requests += t.Sent
		o.writes += max(0, float64(shipping.Acknowledged)-float64(o.acknowledged))
	}
	o.acknowledged = shipping.Acknowledged
	perRequest := o.writes / max(1, o.requests)
	delay := max(shipping.Delay, time.Duration(dist.Saturate(s.parameters.lag.Mean())))
	o.unshipped = perRequest * t.PerSecond * (delay - shipping.SinceHeartbeat).Seconds()
	for i, id := range s.All {
		missed, length := &o.missed[i], s.lastLength(i)
		if length >= missed.index {
			missed.writes = 0
		}
		if length < o.acknowledged && !s.hears(id, s.promoted) {
			missed.writes += float64(perRequest * t.Omitted)
			missed.index = o.acknowledged
		}
	}
}

// lagAtRealLoad adds the omitted writes to those that a member lacks.
func (s *store) lagAtRealLoad(id nodes.ID, lacks int64) int64 {
	o, i := &s.omitted, slices.Index(s.All, id)
	if s.lastLength(i) < o.missed[i].index {
		lacks += dist.Saturate(o.missed[i].writes)
	}
	if s.lastLength(i) < o.acknowledged {
		lacks = max(lacks, dist.Saturate(o.unshipped))
	}
	return lacks
}

// lastLength returns that of a member, as it was last seen if the member is down.
func (s *store) lastLength(member int) uint64 {
	if m, ok := s.World.Cluster.Node(s.All[member]).Recovered().(*protocol.Member); ok {
		s.omitted.missed[member].length = m.Last().Index
	}
	return s.omitted.missed[member].length
}

// hears tells whether a member runs, and the messages of another reach it.
func (s *store) hears(id, other nodes.ID) bool {
	return s.runs(id) && s.member(id) != nil && s.World.Network.Connected(other, id)
}
