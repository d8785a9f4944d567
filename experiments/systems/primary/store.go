package primary

import (
	"slices"

	"nines/experiments"
	"nines/experiments/systems/coordinator"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	recipes "nines/nodes/coordination/coordinator"
	"nines/nodes/disk"
	"nines/nodes/operations/backup"
	protocol "nines/nodes/replication/primary"
	"nines/nodes/routing/dns"
	"nines/sim"
	"nines/workloads/history"
	"nines/workloads/measure"
)

// store is a store with a primary that has been built. It listens to what its
// machines tell and makes occurrences of it; it acts on them only as an operator would.
type store struct {
	experiments.Servers
	name    string
	options protocol.Options
	voters  []nodes.ID // All, and then the arbiters

	mistakes map[nodes.ID]*experiments.Occurrence // that go on, by the machine that is mistaken
	counted  map[nodes.ID]int64                   // mistakes so far; nil unless somebody watches
	reigns   []measure.Window                     // in which there was a running primary
	split    *experiments.Occurrence              // nil while there is none
	chosen   *nodes.Node                          // last
	promoted nodes.ID                             // last
	latest   protocol.Epoch                       // of those that have begun to serve
	record   *dns.Record                          // nil without a name service
	renames  bool                                 // a new primary changes the name itself

	parameters *options
	rerouted   sim.Time    // the route last changed; 0: it never did
	lengths    []uint64    // of the members' logs, when Outlook last saw them running
	progress   []logLength // of the machine that was promoted last
	nextSample sim.Time
	omitted    omittedWrites
	audit      shared.Audit
	terms      termRecorder // empty unless the run keeps histories
	transfers
	restores
}

// Build adds the machines, and what leads clients to the primary.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	s := &store{Servers: experiments.Servers{World: w, Codec: protocol.Codec{Retryable: o.Deduplicates()}}, name: name, options: o.settings(), mistakes: make(map[nodes.ID]*experiments.Occurrence)}
	s.options.Acts, s.options.Demotion = s.look, o.demotion()
	if o.elect != "" {
		s.options.Elect = func(env *nodes.Env, changed func(uint64)) protocol.Lock {
			return recipes.NewLock(coordinator.DialFor(w, o.elect, env, o.session), "/"+name, changed)
		}
	}
	spec := nodes.Spec{
		Boot: s.boot,
		Disk: &disk.Options{Model: disk.Syncing(o.disk)},
	}
	if s.All = o.addReplicas(w, name, spec); o.arbiters != nil {
		s.options.Arbiters = w.AddRole(name, roleArbiter, spec)
	}
	s.voters = slices.Concat(s.All, s.options.Arbiters)
	s.promoted, s.parameters, s.lengths = s.All[0], o, make([]uint64, len(s.All))
	w.Cluster.SetMembers(s.voters)
	s.options.Manager = s.manager()
	o.name(w, s.All, &s.options)
	s.limitLag()
	s.planSwitchovers()
	w.Cluster.Watch(s.watch)
	s.addCopies()
	s.forgetRepairs()
	s.watchDisks()
	if shared.Audits(w.Scenario, name) {
		s.audit = protocol.Audit(w.Cluster, s.voters, s.options)
	}
	return s.lead(&o.route)
}

// Port returns the members, of which only the primary serves, or all if they may answer
// reads.
func (s *store) Port() ask.Port {
	port := s.Servers.Port()
	port.Led, port.ReadAny, port.GivesUp = true, s.options.ReadAny, s.givesUp()
	port.Follows = !s.parameters.bindsConnections()
	if p := s.parameters; p.clientsPlaceReads() {
		port.ReadAny, port.Dialer = true, s.dial
	} else if p.route.kind == "driver" {
		port.Dialer = s.dial
	}
	return port
}

// Hear adds to what machines tell what only somebody who sees all of them knows:
// that a suspicion is a mistake, and that two serve at one time.
func (s *store) Hear(n nodes.Notice) {
	switch id := n.Node.ID(); {
	case n.Event == protocol.Suspicion:
		if o := s.mistakes[id]; o != nil {
			s.World.Over(o)
			delete(s.mistakes, id)
		}
		if n.Phase == nodes.Began && s.led() {
			s.mistakes[id] = s.World.Begin(s.name, falseSuspicion)
			s.countMistake(id)
		}
	case n.Event == protocol.Decision:
		if s.chosen != nil && s.chosen != n.Node {
			s.World.Occur(s.name, replaced, 0)
			s.noteBacklog(id)
			s.notePreference(id)
			s.terms.challenge(s.World.Engine.Now())
		}
		s.chosen = n.Node
		s.noteObeyed(id)
	case n.Event == protocol.Switchover:
		s.switched = s.World.Engine.Now()
		s.replan(s.options.Plan.Primary)
	case n.Event == protocol.TooFarBehind:
		s.World.NoteFact(s.name, promotionRefused, 1)
	case n.Event == protocol.Promotion:
		s.promote(id, s.member(id).Epoch())
	case n.Event == backup.Begun || n.Event == backup.Failed:
		s.hearOperator(n.Event)
	}
	s.look()
}

// look notes how many primaries there are now.
func (s *store) look() {
	led := s.led()
	if s.noteReign(led); led {
		s.noteProgress()
	}
	s.lookForTwo()
	s.terms.update(s.World.Engine.Now())
	if s.exposed {
		s.lookForDamage()
	} else if led {
		s.noteRefills()
	}
}

// watch notes what machines cannot tell: that they crash, stand still or go on.
func (s *store) watch(i nodes.Incident) {
	id, crashed := i.Node.ID(), i.What == nodes.Crashed
	if isSuspected := id == s.promoted && len(s.mistakes) > 0; isSuspected {
		s.terms.challenge(i.At)
	}
	if s.terms.watch(i); crashed {
		s.noteCrash(id)
	}
	if o := s.mistakes[id]; o != nil && crashed {
		s.World.Cut(o)
		delete(s.mistakes, id)
	}
	if id == s.promoted {
		s.noteReign(!crashed && s.led())
	}
}

// led tells whether the machine that was promoted last runs, and still is the primary.
func (s *store) led() bool {
	m := s.member(s.promoted)
	return m != nil && m.Reigns() && s.runs(s.promoted)
}

// noteReign begins or ends a time with a primary. Without one, no suspicion is a mistake.
func (s *store) noteReign(led bool) {
	now, last := s.World.Engine.Now(), len(s.reigns)-1
	switch was := last >= 0 && s.reigns[last].To == sim.Never; {
	case led && !was:
		s.reigns = append(s.reigns, measure.Window{From: now, To: sim.Never})
	case was && !led:
		s.reigns[last].To = now
		for _, o := range s.mistakes {
			s.World.Over(o)
		}
		clear(s.mistakes)
	}
}

// promote notes who serves, and lets the name stand for it, if that is left to
// the primary.
func (s *store) promote(id nodes.ID, epoch protocol.Epoch) {
	s.progress = s.progress[:0]
	if s.World.Scenario.KeepsHistories() {
		s.terms.promote(id, s.member(id), s.World.Engine.Now())
	}
	if s.promoted = id; s.operator == nil && s.latest != (protocol.Epoch{}) && s.member(id).BeganLog() {
		s.emptied = append(s.emptied, s.World.Engine.Now())
	}
	if epoch.Compare(s.latest) > 0 {
		s.latest = epoch
	}
	if s.renames && s.record.Set(id) {
		s.reroute()
	}
}

func (s *store) reroute() {
	s.rerouted = s.World.Engine.Now()
	s.World.Occur(s.name, reroute, 0)
}

// member returns what runs on a machine; nil if it is down.
func (s *store) member(id nodes.ID) *protocol.Member {
	m, _ := s.World.Cluster.Node(id).Protocol().(*protocol.Member)
	return m
}

// runs tells whether a machine is up and not paused.
func (s *store) runs(id nodes.ID) bool {
	n := s.World.Cluster.Node(id)
	return n.Up() && !n.Paused()
}

// lookForTwo begins or ends a split brain. A primary acts at each heartbeat at
// least, so that the end of one is seen no later.
func (s *store) lookForTwo() {
	serving := 0
	for _, id := range s.All {
		if m := s.member(id); m != nil && m.Leader() && s.runs(id) {
			serving++
		}
	}
	switch {
	case serving > 1 && s.split == nil:
		s.split = s.World.Begin(s.name, splitBrain)
	case serving < 2 && s.split != nil:
		s.World.Over(s.split)
		s.split = nil
	}
}

// account is what a store with a primary leaves behind.
type account struct {
	logs   shared.Replicas[*history.Op] // only beside histories
	known  bool                         // which log survives
	reigns []measure.Window             // in which there was a running primary

	terms     []term     // only beside histories
	dependsOn []nodes.ID // its own machines, and those of its coordinator

	arbiters   int64
	invariants experiments.Quantity

	damaged  bool // data is deleted and not restored
	stranded bool // and no copy will ever be within reach
	repairs  []repair

	emptied, backupErasures []sim.Time // see restores
	destructions            []destruction
}

// Account returns which writes have survived: those in the log of the latest
// primary or, where that is gone, in the most advanced log of those machines
// that are up, if they are enough to elect one. Otherwise it goes by the
// disks of the others too, which may come back.
func (s *store) Account() any {
	var best *protocol.Member
	up, reigns := slices.DeleteFunc(slices.Clone(s.options.Arbiters), func(id nodes.ID) bool { return s.member(id) == nil }), false
	for _, id := range s.All {
		m, ok := s.World.Cluster.Node(id).Recovered().(*protocol.Member)
		if !ok {
			continue
		}
		up = append(up, id)
		isLatest := m.Reigns() && m.Epoch() == s.latest // others only believe that they reign
		if best == nil || isLatest || !reigns && m.Last().Compare(best.Last()) > 0 {
			best, reigns = m, reigns || isLatest
		}
	}
	left := account{reigns: s.reigns, arbiters: int64(len(s.options.Arbiters)), invariants: s.audit.Verdict()}
	s.accountForDamage(&left, best)
	left.terms, left.dependsOn = s.terms.all(best, s.World.Engine.Now()), s.voters
	if elect := s.parameters.elect; elect != "" {
		left.dependsOn = slices.Concat(s.voters, s.World.System(elect).Members())
	}
	left.known = best != nil && (reigns || s.options.Elects(up, s.voters))
	switch {
	case !s.World.Scenario.KeepsHistories():
	case left.known:
		left.logs = shared.Replicas[*history.Op]{{Has: s.writesOf(best), Electable: true}}
	default:
		left.logs = s.survey()
	}
	return left
}
