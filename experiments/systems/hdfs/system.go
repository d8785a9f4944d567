package hdfs

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/systems/coordinator"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	zookeeper "nines/nodes/coordination/coordinator"
	"nines/nodes/disk"
	protocol "nines/nodes/storage/hdfs"
	"nines/sim"
)

// system is a file system that has been built.
type system struct {
	world    *experiments.World
	name     string
	options  *options
	cluster  *protocol.Cluster
	machines protocol.Machines
	members  []nodes.ID
	failures map[int64]int64 // in force, by disk
}

// Build adds the machines, and lays out the first files.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	s := &system{world: w, name: name, options: o, failures: make(map[int64]int64)}
	settings := o.settings()
	settings.Carried, settings.Exit = o.carried(w.Scenario, name), s.exit
	settings.Rots = slices.ContainsFunc(w.Scenario.Faults, func(f experiments.Fault) bool { return f.Kind.Traits.Corrupts() })
	settings.Lost = func(blocks int64) { w.Occur(name, loss, blocks) }
	settings.Failover.Path = "/" + name
	settings.Failover.Dial = func(env *nodes.Env) *zookeeper.Client { return coordinator.Dial(w, o.coordinator, env) }
	s.cluster = protocol.New(w.Cluster, settings)
	m, data := &s.machines, disk.Options{Model: disk.Plain{BytesPerSecond: o.transfer}}
	m.DataNodes = w.AddRole(name, dataNode, nodes.Spec{Boot: s.cluster.DataNode, Disks: slices.Repeat([]disk.Options{data}, int(o.disks))})
	if o.paired() {
		m.NameNodes = w.AddRole(name, nameNode, nodes.Spec{Boot: s.cluster.NameNode})
		m.JournalNodes = w.AddRole(name, journalNode, nodes.Spec{Boot: s.cluster.JournalNode, Disk: new(disk.Options)})
		m.Controllers = w.AddRole(name, controller, nodes.Spec{Boot: s.cluster.Controller})
	} else {
		m.NameNodes = w.AddRole(name, nameNode, nodes.Spec{Boot: s.cluster.NameNode, Disk: new(disk.Options)})
	}
	s.members = slices.Concat(m.DataNodes, m.NameNodes, m.JournalNodes, m.Controllers)
	s.cluster.Open(*m)
	return s
}

// exit ends the process of a NameNode, which a supervisor starts again.
func (s *system) exit(id nodes.ID) {
	if m, e := s.world.Machine(id), s.world.Engine; m.Node.Up() {
		m.Kill()
		e.Schedule(e.Now().Add(s.options.restart), experiments.Calling(m.Restart), sim.Event{Kind: e.Kind("restart"), Target: uint32(id)})
	}
}

// Members returns the machines of all roles.
func (s *system) Members() []nodes.ID { return s.members }

// Port returns the NameNodes, with which every operation begins.
func (s *system) Port() ask.Port {
	return ask.Port{Machines: ask.Machines(s.world.Cluster, s.machines.NameNodes), Led: true, Dialer: s.cluster.Dial}
}

func (s *system) prospect(changed sim.Time) protocol.Prospect {
	elected := changed
	if s.options.paired() {
		elected = s.world.Settled(changed, s.options.coordinator)
	}
	return s.cluster.Prospect(changed, elected, s.options.restart)
}

// Outlook tells when a failover is over, dead DataNodes are noticed, and their blocks are copied.
func (s *system) Outlook(changed sim.Time) experiments.Outlook {
	p := s.prospect(changed)
	return experiments.Outlook{Until: p.Until, Backlog: p.Backlog}
}

// account is what is left of a file system when the run is over.
type account struct {
	protocol.History
	protocol.Audit
	protocol.Prospect               // since the last fault began or ended
	scanned           sim.Time      // by when all rot has been found
	notice            time.Duration // within which a NameNode sees that a DataNode is silent
}

// Caveats says when stripes have drifted, because the measure replicated still holds then.
func (*options) Caveats(run *experiments.Observation, system string) caveat.List {
	a, ran := run.Account(system).(*account)
	if !ran || !a.Drifted {
		return nil
	}
	return caveat.List{caveat.About(caveat.DriftedStripes, system)}
}

// Account returns what the measures need.
func (s *system) Account() any {
	changed := shared.LastChange(s.world)
	a := &account{History: s.cluster.History, Audit: s.cluster.Audit(), Prospect: s.prospect(changed)}
	a.scanned, a.notice = a.Until.Add(s.options.Scan), 3*s.options.Heartbeat+time.Second
	return a
}
