package log

import (
	"math/bits"
	"slices"

	"nines/nodes"
	"nines/sim"
)

// nobody stands in the place of a replica.
const nobody = -1

// set is some replicas of a partition, by their places in its assignment.
type set uint64

func only(replica int64) set         { return 1 << replica }
func (s set) has(replica int64) bool { return s&only(replica) != 0 }
func (s set) size() int64            { return int64(bits.OnesCount64(uint64(s))) }
func (s set) first() int64           { return int64(bits.TrailingZeros64(uint64(s))) }

// metadata is what the controller has decided. A change makes a new value with a higher version.
// Brokers, clients and messages share the old one, so it must never be modified.
type metadata struct {
	version    int64
	brokers    []registration
	partitions []state
}

func (m *metadata) Kind() string       { return "metadata" }
func (m *metadata) Fold(d *sim.Digest) { d.Word(uint64(m.version)) }
func (m *metadata) Size() int64        { return nodes.WireSize(int64(2*len(m.brokers) + 4*len(m.partitions))) }

type registration struct {
	incarnation sim.Time // when its process started; 0: it has never registered
	fenced      bool
}

// state is that of a partition. The leader, if there is one, is in inSync, and no replica is in
// both inSync and eligible.
type state struct {
	leader   int64
	epoch    int64 // counts changes of the leader
	version  int64 // counts all changes
	inSync   set
	eligible set   // not in sync, but they have all that is committed
	last     int64 // who led last
}

// firstMetadata returns that of a new cluster.
func (o *Options) firstMetadata() *metadata {
	m := &metadata{version: 1, brokers: make([]registration, len(o.Brokers))}
	for _, replicas := range o.Replicas {
		m.partitions = append(m.partitions, state{epoch: 1, inSync: only(int64(len(replicas))) - 1})
	}
	return m
}

func (m *metadata) next() *metadata {
	return &metadata{m.version + 1, slices.Clone(m.brokers), slices.Clone(m.partitions)}
}

// live returns those of some replicas whose brokers are not fenced.
func (m *metadata) live(replicas []int64) (live set) {
	for i, broker := range replicas {
		if !m.brokers[broker].fenced {
			live |= only(int64(i))
		}
	}
	return live
}

// resize changes the in-sync set. Below the minimum nothing is committed, so whoever leaves
// then stays eligible. Without that rule, the last replica stays in the set even if it is down.
func (o *Options) resize(partition int64, s state, inSync set) state {
	switch {
	case !o.Eligible && inSync == 0:
		return s
	case !o.Eligible || inSync.size() >= o.minInSync(partition):
		s.eligible = 0
	default:
		s.eligible = (s.eligible | s.inSync) &^ inSync
	}
	s.inSync = inSync
	return s
}

// elect finds a leader if the partition needs one: the first in the order of the assignment,
// however long its log is. clean tells that it is known to have all that is committed. Every change
// of the leader begins a new epoch, so no epoch has two leaders.
func (o *Options) elect(s state, live set) (next state, clean bool) {
	if s.leader != nobody && (s.inSync & live).has(s.leader) {
		return s, true
	}
	before := s.leader
	switch {
	case s.inSync&live != 0:
		s.leader, clean = (s.inSync & live).first(), true
	case s.eligible&live != 0:
		s.leader, clean = (s.eligible & live).first(), true
		s.inSync, s.eligible = only(s.leader), s.eligible&^only(s.leader)
	case s.inSync|s.eligible == 0 && live.has(s.last):
		s.leader, s.inSync = s.last, only(s.last)
	case o.Unclean && live != 0:
		s.leader, s.inSync, s.eligible = live.first(), only(live.first()), 0
	default:
		s.leader, clean = nobody, true
	}
	if s.leader != before {
		s.epoch++
	}
	if s.leader != nobody {
		s.last = s.leader
	}
	return s, clean
}

// metadataCache is what a client knows of the leaders.
type metadataCache struct {
	*Options
	env      *nodes.Env
	known    *metadata // nil at first
	at       sim.Time  // when it last heard
	turn     int64     // the broker to ask
	older    int64     // answers in a row that were older than known
	failures int64
	asking   bool
	heard    func()
}

// newMetadataCache asks a broker first that depends on the client, so that clients spread.
func newMetadataCache(o *Options, env *nodes.Env, heard func()) metadataCache {
	draws := env.Key("bootstrap").At(0, 0)
	return metadataCache{Options: o, env: env, turn: int64(draws.Below(uint64(len(o.Brokers)))), heard: heard}
}

// leader returns who is believed to lead a partition.
func (d *metadataCache) leader(partition int64) (machine nodes.ID, known bool) {
	if d.known == nil || d.env.Monotonic().Sub(d.at) > metadataAge {
		d.refresh()
	}
	if d.known == nil || d.known.partitions[partition].leader == nobody {
		return 0, false
	}
	return d.machine(partition, d.known.partitions[partition].leader), true
}

// suspect asks for the metadata, and first somebody else than a broker that has failed.
func (d *metadataCache) suspect(machine nodes.ID) {
	if !d.asking && d.Brokers[d.turn] == machine {
		d.pass()
	}
	d.refresh()
}

func (d *metadataCache) pass() { d.turn = (d.turn + 1) % int64(len(d.Brokers)) }

// refresh asks one broker after another until one answers.
func (d *metadataCache) refresh() {
	if !d.asking {
		d.asking = true
		d.ask()
	}
}

func (d *metadataCache) ask() {
	for i := 0; d.known != nil && d.failures == 0 && d.known.brokers[d.turn].fenced && i < len(d.Brokers); i++ {
		d.pass()
	}
	d.env.Call(d.Brokers[d.turn], describe{}, d.fetchTimeout(d.failures/int64(len(d.Brokers)))-fetchWait, func(answer nodes.Message, _ bool) {
		d.pass()
		m, ok := answer.(*metadata)
		if !ok {
			d.failures++
			d.env.After(backoff(d.failures/int64(len(d.Brokers))), d.ask)
			return
		}
		// One broker may be behind. If several are, the cluster has begun anew.
		if d.older++; d.known == nil || m.version >= d.known.version || d.older > 2 {
			d.known, d.older = m, 0
		}
		d.asking, d.failures, d.at = false, 0, d.env.Monotonic()
		d.heard()
	})
}
