package sharded

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
	protocol "nines/nodes/transactions/sharded"
	"nines/sim"
	"nines/sim/dist"
)

// store is a system that has been built.
type store struct {
	account
	world   *experiments.World
	name    string
	members []nodes.ID
	serving []nodes.ID                // the machine of each coordinator that served last
	vacancy []*experiments.Occurrence // of each coordinator; nil while it serves
}

// account is what a run leaves for the measures.
type account struct {
	*protocol.Options
	vacancies [][]protocol.Spell // of each coordinator
	settling  time.Duration      // how long it needs to get over a fault, if no message is lost
	survivingState
}

// snapshotsEvery is after how many entries a log is compacted.
const snapshotsEvery = 10_000

// Build adds the shards and the coordinators.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	s := &store{account: account{Options: o.settings(w), settling: o.settling(w.Scenario, name)}, world: w, name: name}
	s.Shards = s.add(shard, o.replicas, nodes.Spec{
		Boot: func() nodes.Protocol { return protocol.NewShard(s.Options) },
		Disk: &disk.Options{Model: disk.Syncing(o.disk)}, CPU: nodes.CPU{Kinds: o.demands()},
	})
	s.Coordinators = s.add(coordinator, o.coordinatorReplicas, nodes.Spec{
		Boot: func() nodes.Protocol { return protocol.NewCoordinator(s.Options) },
		Disk: &disk.Options{Model: disk.Syncing(cmp.Or(o.decisions, o.disk))},
	})
	n := len(s.Coordinators)
	s.serving, s.vacancy, s.vacancies = make([]nodes.ID, n), make([]*experiments.Occurrence, n), make([][]protocol.Spell, n)
	s.Ledger.Led = s.led
	w.Cluster.Watch(s.watch)
	return s
}

func (o *options) demands() map[string]dist.Distribution {
	if o.service == nil {
		return nil
	}
	return map[string]dist.Distribution{"statement": o.service}
}

// settings completes a copy of the protocol's options.
func (o *options) settings(w *experiments.World) *protocol.Options {
	s := o.Options
	s.Keys, s.Ledger = o.keys(w.Scenario), protocol.NewLedger(w.Engine.Now)
	if w.Scenario.KeepsHistories() {
		s.Ledger.Writes = []protocol.Write{}
	}
	s.Initial, _ = o.initials() // they were checked
	if o.lockTimeout != nil {
		s.LockTimeout = cmp.Or(*o.lockTimeout, protocol.NoWait)
	}
	s.Group = shared.Group(o.election)
	s.Group.Snapshots = snapshotsEvery
	return &s
}

func (s *store) add(role string, size int64, spec nodes.Spec) (groups [][]nodes.ID) {
	for group := range slices.Chunk(s.world.AddRole(s.name, role, spec), int(size)) {
		s.world.Cluster.SetMembers(group)
		groups, s.members = append(groups, group), append(s.members, group...)
	}
	return groups
}

// Members returns the machines of the shards, and then those of the coordinators.
func (s *store) Members() []nodes.ID { return s.members }

// Port returns the coordinators.
func (s *store) Port() ask.Port { return s.Options.Port(s.world.Cluster) }

func (s *store) led(number int64, machine nodes.ID, leads bool) {
	if leads {
		s.serving[number] = machine
	}
	if s.serving[number] == machine {
		s.noteVacancy(int(number), !leads)
	}
}

func (s *store) watch(i nodes.Incident) {
	if i.What == nodes.Crashed {
		s.Ledger.Crashed(i.Node.ID())
	}
	number := slices.Index(s.serving, i.Node.ID())
	if number < 0 || !slices.Contains(s.Coordinators[number], i.Node.ID()) {
		return
	}
	if i.What == nodes.Crashed || i.What == nodes.Paused {
		s.noteVacancy(number, true)
	} else if leader, ok := i.Node.Protocol().(experiments.Leader); ok && i.What == nodes.Resumed {
		s.noteVacancy(number, !leader.Leader())
	}
}

func (s *store) noteVacancy(number int, vacant bool) {
	switch spells := s.vacancies[number]; {
	case vacant && s.vacancy[number] == nil:
		s.vacancy[number] = s.world.Begin(s.name, noCoordinator)
		s.vacancies[number] = append(spells, protocol.Spell{From: s.world.Engine.Now(), To: sim.Never})
	case !vacant && s.vacancy[number] != nil:
		s.world.Over(s.vacancy[number])
		s.vacancy[number], spells[len(spells)-1].To = nil, s.world.Engine.Now()
	}
}

// Outlook waits for elections, for the locks of dead coordinators to time out, and for recovery.
func (s *store) Outlook(changed sim.Time) experiments.Outlook {
	waiting := s.Ledger.Waiting()
	return experiments.Outlook{Until: changed.Add(s.settling), Queued: waiting, Waiting: waiting}
}

// settling leaves time for the forced writes of a restart and of a commit, too.
// A lock that has no vote ends at the deadline of its load, unless a system asks for itself.
func (o *options) settling(s *experiments.Scenario, name string) time.Duration {
	var span time.Duration
	for i := range s.Loads {
		span = max(span, s.Loads[i].Deadline+s.Loads[i].Longest())
	}
	if span > o.Timeout || s.Writer(name) != "" {
		span = o.Timeout
	}
	span += 2*o.Recovery + 10*(mean(o.disk)+mean(o.decisions)+mean(o.service))
	if max(o.replicas, o.coordinatorReplicas) > 1 {
		span += 20 * o.election // votes may be split
	}
	return span
}

// Account returns the options with the ledger.
func (s *store) Account() any {
	options := *s.Options
	options.Ledger = s.Ledger.Closed()
	return account{&options, s.vacancies, s.settling, s.survey()}
}

func accountOf(o *experiments.Observation, args experiments.Arguments) account {
	return o.Account(args["system"]).(account)
}
