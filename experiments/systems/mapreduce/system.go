package mapreduce

import (
	"errors"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/systems/hdfs"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/compute/mapreduce"
	"nines/nodes/disk"
	storage "nines/nodes/storage/hdfs"
	"nines/sim"
)

// system is a cluster that has been built.
type system struct {
	world           *experiments.World
	options         *options
	cluster         *protocol.Cluster
	workers, master []nodes.ID
}

// Build adds the workers and the master.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	settings := o.settings()
	settings.Unasked = !w.Scenario.Called(name)
	settings.Dial = func(env *nodes.Env) *storage.Session { return hdfs.Dial(w, o.reads, env) }
	s := &system{world: w, options: o, cluster: protocol.New(w.Cluster, settings)}
	scratch := []disk.Options{{Model: disk.Plain{BytesPerSecond: o.transfer}}}
	s.workers = w.AddRole(name, workerRole, nodes.Spec{Boot: s.cluster.Worker, CPU: settings.CPU(), Disks: scratch})
	s.master = w.AddRole(name, masterRole, nodes.Spec{Boot: s.cluster.Master})
	s.cluster.Open(s.master[0], s.workers)
	return s
}

// Members returns the workers and the master.
func (s *system) Members() []nodes.ID { return slices.Concat(s.workers, s.master) }

// Record prepares for pictures.
func (s *system) Record() { s.cluster.Record() }

// Featured puts the shapes of the master below the call graph, which shows no tasks.
func (s *system) Featured() nodes.ID { return s.master[0] }

// Port returns the master.
func (s *system) Port() ask.Port {
	return ask.Port{Machines: ask.Machines(s.world.Cluster, s.master), Led: true, Dialer: s.cluster.Dial}
}

// Outlook tells when the master has given up all silent workers, and the tasks have given up theirs.
func (s *system) Outlook(changed sim.Time) experiments.Outlook {
	o, jobs := s.options, s.cluster.Queued()
	until := changed.Add(o.Expiry + o.Expiry/100 + 2*o.Heartbeat + o.Timeout)
	return experiments.Outlook{Until: max(until, s.world.Settled(changed, o.reads)), Backlog: jobs, Queued: jobs}
}

// account is what is left of a cluster when the run is over.
type account struct {
	protocol.History
	real    bool               // its jobs compute
	window  experiments.Window // of the whole run
	stalled bool               // nothing has got further for longer than any time-out lasts
}

// Account returns what the measures need.
func (s *system) Account() any {
	a, o := &account{History: s.cluster.Books(), real: s.options.input.Text != "", window: s.world.Scenario.Window}, s.options
	changed := max(a.Advanced, shared.LastChange(s.world))
	if last := len(a.Jobs) - 1; last >= 0 {
		changed = max(changed, a.Jobs[last].From)
	}
	// Other users may keep all slots for any time.
	a.stalled = o.Others == nil && s.world.Engine.Now() > s.Outlook(changed).Until.Add(3*(o.Timeout+o.input.Timeout+time.Minute))
	return a
}

// Output returns the result of the first job that was finished.
func (a *account) Output() (string, error) {
	switch {
	case !a.real:
		return "", errors.New("its jobs process no real data: set `text` in its hdfs system")
	case a.Finished:
		return a.History.Output, nil
	case len(a.Jobs) == 0:
		return "", errors.New("no job was submitted")
	}
	return "", errors.New("no job finished; for the first job: " + a.Jobs[0].Why)
}
