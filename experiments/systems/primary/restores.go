package primary

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes"
	"nines/nodes/disk"
	"nines/nodes/operations/backup"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
)

var damage = &nodes.Event{Name: "damage", Noun: "period with missing data", Doc: "the store is missing data after a deletion or, with " +
	"`archive` or `delayed`, after the loss of all disks; the event lasts until the data is restored"}

// restores is what a store knows of its copies, and of the damage to its data.
type restores struct {
	keepers  []nodes.ID       // the archive and the delayed replica
	operator *backup.Operator // nil without them
	exposed  bool             // data can be missing

	damage  *experiments.Occurrence // nil while nothing is missing
	deleted sim.Time                // when a deletion was last commanded while nothing was missing
	before  map[protocol.Part]bool  // what the store had then
	sound   *protocol.Member        // the last primary that lacked nothing
	soundAt sim.Time                // when it was last seen so
	emptied []sim.Time              // each time that a store without copies began again with no data
	repairs []repair

	lastPrimary    *protocol.Member // its log remains readable after a crash
	erasures       erasures
	destructions   []destruction
	backupErasures []sim.Time // of the archive or the delayed replica
}

// repair is one period with missing data.
type repair struct {
	from, to sim.Time               // to is sim.Never until the data is back
	struck   sim.Time               // when the deletion came, or the first copy of the data went; 0 if unknown
	erased   sim.Time               // the same for the last copy
	before   map[protocol.Part]bool // what the store had then
	hitAgain sim.Time               // of the last deletion or erasure while the data was missing; 0 is none
	failed   bool
	parts    map[protocol.Part]bool // that the store had afterwards
	log      []uint64               // the IDs of the writes that it had executed by then

	slowCauses []slowCause
	isForGood  bool // a store without backups started empty at the time to, so the data never came back
}

// addReplicas adds the members, in the order in which their sites are written.
func (o *options) addReplicas(w *experiments.World, name string, spec nodes.Spec) []nodes.ID {
	if o.Roles() == nil {
		return w.AddMachines(name, o.Replicas, spec)
	}
	place := func(id nodes.ID) int {
		return slices.IndexFunc(o.Replicas, func(site experiments.Site) bool { return site.Name == w.Cluster.Node(id).Site() })
	}
	all := w.AddRole(name, roleReplica, spec)
	slices.SortStableFunc(all, func(a, b nodes.ID) int { return place(a) - place(b) })
	return all
}

// addCopies adds the machines that keep copies, and the operator, who is at no site.
func (s *store) addCopies() {
	p, w := s.parameters, s.World
	if !p.any() {
		return
	}
	add := func(role string, boot func() nodes.Protocol) {
		s.keepers = append(s.keepers, w.AddRole(s.name, role, nodes.Spec{Boot: boot, Disk: &disk.Options{Model: disk.Syncing(p.disk)}})...)
	}
	members := backup.Store{Members: s.All, Pause: p.Interval}
	if p.archive != nil {
		o := p.archive.ArchiveOptions
		o.Store = members
		add(roleArchive, backup.Archive(o))
	}
	if p.delayed != nil {
		add(roleDelayed, backup.Delayed(backup.DelayedOptions{Store: members, By: p.delayed.by}))
	}
	o := p.operator()
	o.Sources, o.Connected = s.keepers, w.Network.Connected
	s.operator, s.exposed = backup.NewOperator(o), true
	id := w.Cluster.Add(nodes.Spec{Name: s.name + ".operator", Site: experiments.Internet, Boot: func() nodes.Protocol { return s.operator }}).ID()
	s.options.Operator = func() nodes.ID { return id }
	s.options.Founded = func() bool { return s.latest != protocol.Epoch{} }
}

// Members returns the replicas, and then the machines that keep copies.
func (s *store) Members() []nodes.ID {
	if s.keepers == nil {
		return s.voters
	}
	return slices.Concat(s.voters, s.keepers)
}

// lookForDamage begins or ends a period with missing data, by what the latest primary has.
func (s *store) lookForDamage() {
	m, now := s.member(s.promoted), s.World.Engine.Now()
	if m == nil || !m.Leader() {
		return
	}
	if startsEmpty := m != s.lastPrimary && m.BeganLog(); startsEmpty {
		s.noteLossOfLog()
	}
	s.lastPrimary = m
	switch {
	case m.Damaged() && s.damage == nil:
		s.damage = s.World.Begin(s.name, damage)
		s.repairs = append(s.repairs, s.newRepair(m))
		s.deleted, s.before = 0, nil
	case !m.Damaged() && s.damage != nil:
		r := &s.repairs[len(s.repairs)-1]
		r.isForGood = s.emptied != nil && s.emptied[len(s.emptied)-1] >= r.from
		if !r.isForGood {
			s.World.Over(s.damage)
		}
		s.damage, r.to, r.parts = nil, now, s.holdings(m)
		if s.World.Scenario.KeepsHistories() {
			r.log = m.Writes()
		}
	}
	if s.noteRefills(); !m.Damaged() {
		s.sound, s.soundAt = m, now
	}
}

// newRepair begins the period in which a primary lacks data.
func (s *store) newRepair(m *protocol.Member) repair {
	r := repair{from: s.World.Engine.Now(), to: sim.Never, struck: s.deleted, before: s.before}
	if !m.BeganLog() && s.deleted > 0 || m == s.sound {
		r.erased = s.deleted
		return r
	}
	r.before = s.holdings(s.sound)
	for i, e := range s.erasures.recent {
		if i == 0 {
			r.struck = max(r.struck, e.at)
		}
		if e.at >= s.soundAt {
			r.erased, r.slowCauses = e.at, append(r.slowCauses, e.slowCauses(s.World.Episodes)...)
		}
	}
	return r
}

// holdings returns the writes that a member has, if a measure may ask for them.
func (s *store) holdings(m *protocol.Member) (parts map[protocol.Part]bool) {
	if m != nil && s.World.Scenario.KeepsHistories() {
		parts, _ = m.Holds()
	}
	return parts
}

// noteFurtherDamage notes a deletion or an erasure in the current period with missing data, if there is one.
func (s *store) noteFurtherDamage() {
	if s.damage != nil {
		s.repairs[len(s.repairs)-1].hitAgain = s.World.Engine.Now()
	}
}

// hearOperator notes that the restore has begun, or has failed.
func (s *store) hearOperator(event *nodes.Event) {
	if s.damage != nil {
		s.repairs[len(s.repairs)-1].failed = event == backup.Failed
	}
}

// accountForDamage says what is left of data that was deleted, or lost with all disks.
func (s *store) accountForDamage(left *account, best *protocol.Member) {
	left.repairs, left.damaged, left.emptied = s.repairs, s.damage != nil, s.emptied
	left.destructions, left.backupErasures = s.destructions, s.backupErasures
	if s.exposed && best != nil {
		_, left.damaged = best.Holds()
	}
	left.stranded = s.damage != nil && s.isStranded()
}

// isStranded tells whether the restore waits for copies that will never be within reach.
func (s *store) isStranded() bool {
	if s.operator == nil || s.operator.Awaited() == nil || !contract.IsForGood(s.World) {
		return false
	}
	return !slices.ContainsFunc(s.operator.Awaited(), func(source nodes.ID) bool {
		reaches := func(replica nodes.ID) bool { return s.World.Network.Connected(source, replica) }
		return s.World.Cluster.Node(source).Protocol() != nil && slices.ContainsFunc(s.All, reaches)
	})
}

// repaired returns when a restore has got as far as it can, if that is after a change.
func (s *store) repaired(changed sim.Time) sim.Time {
	if s.operator == nil || len(s.repairs) == 0 {
		return changed
	}
	last := s.repairs[len(s.repairs)-1]
	if s.damage == nil { // a long restore is watched in long steps, and one of them must lie after its end
		return max(changed, last.to.Add(last.to.Sub(last.from)/4))
	}
	due, chosen := s.operator.Due()
	if !chosen {
		due = due.Add(s.parameters.usualRestore())
	}
	// An inquiry may be under way, and the next one waits for an alarm.
	return max(changed, due).Add(backup.Patience + s.parameters.Interval)
}
