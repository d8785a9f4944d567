package primary

import (
	"cmp"
	"fmt"
	"strings"

	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
)

// levels are the words of a read-level, with those of MongoDB.
var levels = map[string]protocol.Level{
	"primary": protocol.AtPrimary, "any": protocol.AtAny, "nearest": protocol.AtAny,
	"backup": protocol.AtBackup, "replica": protocol.AtBackup, "secondary": protocol.AtBackup,
	"backup-first": protocol.AtBackupFirst, "secondaryPreferred": protocol.AtBackupFirst,
	"primary-first": protocol.AtPrimaryFirst, "primaryPreferred": protocol.AtPrimaryFirst,
	"committed": protocol.SeesCommitted, "majority": protocol.SeesCommitted, "local": protocol.SeesLocal, "received": protocol.SeesReceived,
}

// Level reads where a read goes, what it may see, or both, as in backup+local.
func (o *options) Level(name string, write bool) (int64, error) {
	if write {
		return 0, fmt.Errorf("all writes to a store with a primary have the same consistency level: set the store's key ack instead")
	}
	var level protocol.Level
	for word := range strings.SplitSeq(name, "+") {
		word = strings.TrimSpace(word)
		part := levels[word]
		twoPlaces, twoViews := part.At() != 0 && level.At() != 0, part.Sees() != 0 && level.Sees() != 0
		if part == 0 || twoPlaces || twoViews {
			return 0, fmt.Errorf("%q is not a read level: say where a read goes (primary, primary-first, backup, backup-first or any), "+
				"what it sees (committed, local or received), or both, as in backup+local", name)
		}
		if word == "majority" && !o.acksMajority() {
			return 0, fmt.Errorf("majority reads require that writes wait for a majority: set ack: majority")
		}
		level |= part
	}
	o.levelled = o.levelled || level.At() != 0
	return int64(level), o.checkPlace(level.At())
}

// acksMajority tells whether a majority has each acknowledged write.
func (o *options) acksMajority() bool {
	backups := o.Acks(o.Machines())
	for _, g := range o.acks {
		backups = max(backups, g.Options)
	}
	return o.Ack == ackMajority || backups >= min(o.voters()/2, o.Machines()-1)
}

func (o *options) checkPlace(at protocol.Level) error {
	if at == protocol.AtBackup && o.Machines() == 1 {
		return fmt.Errorf("there is no standby to read from: add a machine, or use backup-first")
	}
	return nil
}

// ignoresPatience tells whether a workload's key patience has no effect, because a load balancer or a DNS
// record chooses the machine for every read.
func (o *options) ignoresPatience() bool {
	isResolved := o.route.kind == "balancer" || o.route.kind == "dns"
	return isResolved && !o.clientsPlaceReads()
}

// clientsPlaceReads tells whether clients need a router, because some reads ask for a standby or for the primary.
func (o *options) clientsPlaceReads() bool { return o.levelled || o.readsAt > protocol.AtAny }

// router is a client with sessions of their own for each place that reads go to.
type router struct {
	usual   protocol.Level
	clients map[protocol.Level]ask.Client
	dial    func(at protocol.Level) ask.Client
}

func (s *store) dial(env *nodes.Env, port ask.Port, h ask.Habits) ask.Client {
	o := s.parameters
	return &router{o.readsAt, make(map[protocol.Level]ask.Client), func(at protocol.Level) ask.Client {
		p := port
		if p.Dialer, p.ReadAny = nil, at != protocol.AtPrimary; p.ReadAny {
			p.Resolver = nil // it knows only the primary
		}
		p.ReadAny = p.ReadAny && at != protocol.AtPrimaryFirst // such a reader stays with the primary
		if o.route.kind == "driver" && !p.ReadAny {
			// One session seeks the primary for all users. Reads at any machine stay spread over them.
			p.First = ask.Try(s.promoted) // a driver finds out who that is when it connects
			return p.Dial(env, ask.Habits{Site: h.Site, Stays: h.Stays, Patience: h.Patience})
		}
		return p.Dial(env, h)
	}}
}

// Next leaves the attempt to the client of its place.
func (r *router) Next(now sim.Time, a *ask.Attempt, heard ask.Heard, m nodes.Message) ask.Step {
	at := protocol.AtPrimary
	if !a.Verb.Mutates {
		at = cmp.Or(protocol.LevelOf(&a.Operation).At(), r.usual)
	}
	if r.clients[at] == nil {
		r.clients[at] = r.dial(at)
	}
	return r.clients[at].Next(now, a, heard, m)
}
