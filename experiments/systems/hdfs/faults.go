package hdfs

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/disk"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// Faults returns those that only a file system has.
func Faults() []*experiments.FaultKind {
	return []*experiments.FaultKind{{
		Name: "decommission", Target: "DataNodes of an hdfs", Labels: experiments.FaultLabels{Occurrence: "decommission", Target: "retired DataNodes"},
		Traits:  faultkind.Traits{Story: faultkind.Does("is being decommissioned", "are being decommissioned")},
		Example: "{decommission: A1, at: 10s, for: 20s}", New: func() param.Grouped { return decommission{} },
		Doc: "Decommissions DataNodes of an `hdfs` system: they receive no new blocks, and their blocks are copied " +
			"to other DataNodes. The event `decommissioned` marks when a DataNode can safely be switched off. " +
			"The DataNodes keep running, and return to service when the fault ends.",
	}}
}

type decommission struct{}

func (decommission) Params() []param.Param { return nil }

// CheckTarget refuses a name that stands for no DataNode.
func (decommission) CheckTarget(s *experiments.Scenario, name string) error {
	meant := s.Machines(experiments.Selector{Name: name})
	for _, p := range s.Systems {
		if _, files := p.Options.(*options); files && slices.ContainsFunc(s.Machines(experiments.Selector{Name: p.Name + "." + dataNode}), func(m string) bool { return slices.Contains(meant, m) }) {
			return nil
		}
	}
	return fmt.Errorf("%q names no DataNode: this fault needs the kind hdfs", cmp.Or(name, "all"))
}

func (decommission) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	var ends []func()
	for _, built := range w.Systems {
		s, files := built.Instance.(*system)
		for i := 0; files && i < len(targets[0]); i++ {
			if undo := s.cluster.Decommission(targets[0][i]); undo != nil {
				ends = append(ends, undo)
			}
		}
	}
	if ends == nil {
		return experiments.Missed()
	}
	return experiments.Strike{End: func() {
		for _, undo := range ends {
			undo()
		}
	}}
}

// Components returns how many disks all DataNodes have.
func (o *options) Components() int64 { return o.Machines() * o.disks }

// Owner returns the DataNode that has a disk.
func (s *system) Owner(number int64) nodes.ID {
	return s.machines.DataNodes[(number-1)/s.options.disks]
}

// Disk returns a disk of a DataNode; nil if there is none with that number.
func (s *system) Disk(number int64) *disk.Disk {
	if number < 1 {
		return nil
	}
	return s.world.Cluster.Node(s.Owner(number)).Disks()[(number-1)%s.options.disks]
}

// Fail lets a disk die with all that is on it. restore brings an empty one.
func (s *system) Fail(number int64) (restore func()) {
	if s.failures[number]++; s.failures[number] == 1 {
		s.Disk(number).Inject(disk.Dead{})
		s.cluster.Erase(int((number-1)/s.options.disks), int((number-1)%s.options.disks))
	}
	return func() {
		if s.failures[number]--; s.failures[number] == 0 {
			s.Disk(number).Clear(disk.Dead{})
		}
	}
}

// Wear gives each disk a life of its own. If repairers are limited, each DataNode has its own.
func (s *system) Wear(life dist.Distribution, repair *experiments.Repair) (effect func() string) {
	e, failed := s.world.Engine, 0
	source, kind := e.Source("wear of "+s.name, sim.NoEntity), e.Kind("wear")
	free := make(map[nodes.ID][]sim.Time) // by DataNode: from when on each repairer is, in order
	var live func(number int64, nth uint64)
	live = func(number int64, nth uint64) {
		draw := func(purpose string, d dist.Distribution) time.Duration {
			if d == nil {
				return 0
			}
			return experiments.Draw(d, e.Key(purpose, sim.HashString(s.Disk(number).Name())), 0, nth)
		}
		at := func(when sim.Time, do experiments.Calling) {
			if when != sim.Never {
				e.ScheduleAs(sim.NewCause(source, uint64(number)), when, do, sim.Event{Kind: kind, Arg: nth})
			}
		}
		at(e.Now().Add(max(1, draw("disk.life", life))), func() {
			restore := s.Fail(number)
			if failed++; repair.Time == nil && repair.Delivery == nil {
				return
			}
			begins := e.Now().Add(draw("disk.delivery", repair.Delivery))
			crew, limit := free[s.Owner(number)], repair.AtOnce()
			if limit > 0 && int64(len(crew)) == limit {
				begins, crew = max(begins, crew[0]), crew[1:]
			}
			ends := begins.Add(draw("disk.repair", repair.Time))
			if limit > 0 {
				free[s.Owner(number)] = slices.Sorted(slices.Values(append(crew, ends)))
			}
			at(ends, func() {
				restore()
				live(number, nth+1)
			})
		})
	}
	for i := range s.options.Components() {
		live(i+1, 0)
	}
	return func() string { return "wore out " + words.Count(failed, "disk") }
}
