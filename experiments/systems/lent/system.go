package lent

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
	protocol "nines/nodes/storage/lent"
	"nines/sim"
)

// system is one that has been built.
type system struct {
	world   *experiments.World
	name    string
	options *options
	cluster *protocol.Cluster

	devices, broker []nodes.ID
}

// Build adds the machines, lays out the first files, and lets the owners live.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	s := &system{world: w, name: name, options: o}
	settings := o.settings()
	settings.Lost, settings.Dismissed = func() { w.Occur(name, loss, 1) }, s.dismiss
	s.cluster = protocol.New(w.Cluster, settings)
	s.devices = w.AddRole(name, device, nodes.Spec{Boot: s.cluster.Device, Disks: []disk.Options{{Model: disk.Plain{BytesPerSecond: o.line}}}})
	s.broker = w.AddRole(name, broker, nodes.Spec{Boot: s.cluster.Broker, Disk: new(disk.Options)})
	s.cluster.Open(s.broker[0], s.devices)
	s.addOwners()
	return s
}

// Members returns the devices and the broker.
func (s *system) Members() []nodes.ID { return slices.Concat(s.devices, s.broker) }

// Port returns the broker, with which every operation begins.
func (s *system) Port() ask.Port {
	return ask.Port{Machines: ask.Machines(s.world.Cluster, s.broker), Led: true, Dialer: s.cluster.Dial}
}

// Outlook tells when absent devices are written off, and their files are repaired. Owners never
// come to rest, and nobody can tell when an audit will find a bad piece.
func (s *system) Outlook(changed sim.Time) experiments.Outlook {
	o, state, now := s.options, s.cluster.State(), s.world.Engine.Now()
	outlook := experiments.Outlook{Backlog: state.Repairs}
	faulty := slices.ContainsFunc(s.world.Episodes, func(p *experiments.Episode) bool { return p.To > now })
	switch noticed := s.noticed(changed); {
	case o.Restless() != "" || state.Bad > 0 && now > noticed:
		outlook.Until = sim.Never
	case state.Repairs > 0:
		outlook.Until = max(noticed, now.Add(o.Timeout))
	case faulty || state.Misled || state.Bad+state.Short > 0:
		outlook.Until = noticed
	default:
		outlook.Until = changed.Add(2*o.Timeout + resends)
	}
	return outlook
}

// resends is for how long the network sends a lost message again.
const resends = 30 * time.Second

// noticed returns by when the broker has checked the files of all devices that came or went at an instant.
func (s *system) noticed(changed sim.Time) sim.Time {
	o := s.options
	return changed.Add(max(o.Grace, o.Silence()) + o.repair.Every + o.Timeout + resends)
}

// account is what is left of a system when the run is over.
type account struct {
	protocol.History
	protocol.State
	prices prices
	piece  float64 // its size, as a share of a file
}

// Account returns what the measures need.
func (s *system) Account() any {
	o := s.options
	return &account{s.cluster.History(), s.cluster.State(), o.prices, float64(o.PieceSize()) / float64(o.FileSize)}
}
