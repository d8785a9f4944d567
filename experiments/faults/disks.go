package faults

import (
	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/disk"
	"nines/sim"
	"nines/sim/words"
)

// diskFaults returns the faults of disks, those of machines and those that
// systems consist of: a table of what package disk can do to one. Machines
// without a disk are spared.
func diskFaults() []*experiments.FaultKind {
	inUse := faultkind.Detail{Param: "after", Format: "once %s are in use", Implied: "0B"}
	written := faultkind.Detail{Param: "after", Format: "once %s have been written", Implied: "0B"}
	ofWrites := faultkind.Detail{Param: "share", Format: "%s of all writes", IsShare: true}
	kinds := []*experiments.FaultKind{
		damages("rot", "Silent data corruption (bit rot). One bit flips in each of several sectors that are in use, and the disk reports no error.",
			faultkind.Traits{Disk: faultkind.DiskCorrupted, Story: faultkind.Befalls("stored bits flip on")},
			func(sectors int64) disk.Fault { return disk.Rot{Sectors: sectors} }),
		damages("latent-error", "Some sectors in use cannot be read until they are overwritten.",
			faultkind.Traits{Disk: faultkind.DiskCorrupted, Story: faultkind.Befalls("sectors become unreadable on")},
			func(sectors int64) disk.Fault { return disk.Latent{Sectors: sectors} }),
		ails("slow-disk", "Every access to the disk takes longer.",
			faultkind.Traits{Story: faultkind.Befalls("disk access is slow on", faultkind.Detail{Param: "factor", Format: "%s times the latency"})},
			func(a *ailment) disk.Condition { return disk.Slow{Factor: a.factor} }, "factor"),
		ails("stuck-disk", "The disk does not respond until the fault ends.",
			faultkind.Traits{Story: faultkind.Befalls("disk access hangs on")},
			func(*ailment) disk.Condition { return disk.Stuck{} }),
		ails("dead-disk", "Every access to the disk ends with an error. When the fault ends, the data is still there. A process that stopped because of the errors starts again.",
			faultkind.Traits{Disk: faultkind.DiskDead, Story: faultkind.Befalls("disk access fails on")},
			func(*ailment) disk.Condition { return disk.Dead{} }),
		ails("full-disk", "The disk is full. Writes that need new space fail. Existing data can be overwritten.",
			faultkind.Traits{Disk: faultkind.DiskFull, Story: faultkind.Befalls("disk space runs out on", inUse)},
			func(a *ailment) disk.Condition { return disk.Full{Bytes: a.after} }, "after"),
		ails("worn-disk", "Writes fail because the disk is worn out. A disk wears out after a certain number of bytes has been written to it. Reads still work.",
			faultkind.Traits{Disk: faultkind.DiskWorn, Story: faultkind.Befalls("wear makes disk writes fail on", written)},
			func(a *ailment) disk.Condition { return disk.Wear{Bytes: a.after} }, "after"),
		ails("lying-sync", "The disk acknowledges a sync (fsync) without making the data durable. A crash then loses data that the system believed was safe.",
			faultkind.Traits{Disk: faultkind.DiskCorrupted, Story: faultkind.Befalls("fsync succeeds without persisting data on")},
			func(*ailment) disk.Condition { return disk.LyingSync{} }),
		ails("lost-writes", "The disk acknowledges some writes without storing them.",
			faultkind.Traits{Disk: faultkind.DiskCorrupted, Story: faultkind.Befalls("some disk writes are lost on", ofWrites)},
			func(a *ailment) disk.Condition { return disk.LostWrites{Probability: a.share} }, "share"),
		ails("misdirected-writes", "Some writes go to the wrong place and overwrite other data.",
			faultkind.Traits{Disk: faultkind.DiskCorrupted, Story: faultkind.Befalls("some disk writes go to the wrong place on", ofWrites)},
			func(a *ailment) disk.Condition { return disk.MisdirectedWrites{Probability: a.share} }, "share"),
	}
	for _, kind := range kinds {
		kind.Target = "a selector. It can name machines, such as A (all at site A), A1 (the first of them), random(2) or each(store), " +
			"to target their disks. It can also name disks of an array, such as array.disk3 or random(1, disk)"
	}
	return kinds
}

// damage is done to sectors in an instant, and stays.
type damage struct {
	sectors int64
	fault   func(sectors int64) disk.Fault
}

func damages(name, doc string, traits faultkind.Traits, fault func(sectors int64) disk.Fault) *experiments.FaultKind {
	return &experiments.FaultKind{
		Name: name, Doc: doc, Traits: traits, Instant: true, New: func() param.Grouped { return &damage{fault: fault} },
		Labels:  experiments.FaultLabels{Occurrence: "sector error", Target: "damaged disks"},
		Example: "{" + name + ": random(1, store), sectors: 3, at: 10s}",
	}
}

func (d *damage) Params() []param.Param {
	return []param.Param{{Name: "sectors", Label: "damaged sectors", Value: param.Int(&d.sectors, 1, 1e9), Default: "1", Doc: "how many sectors are damaged, chosen at random from those in use"}}
}

func (d *damage) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	hit := 0
	each(w, targets, func(m *experiments.Machine) func() {
		for _, disk := range m.Node.Disks() {
			hit += len(disk.Inject(d.fault(d.sectors)))
		}
		return nil
	})
	return experiments.Strike{Effect: func() string { return "damaged " + words.Count(hit, "sector") }}
}

func (d *damage) Break(w *experiments.World, components []experiments.Component) experiments.Strike {
	hit := 0
	for _, c := range components {
		if disk := w.Assembly(c.System).Disk(c.Number); disk != nil {
			hit += len(disk.Inject(d.fault(d.sectors)))
		}
	}
	return experiments.Strike{Effect: func() string { return "damaged " + words.Count(hit, "sector") + " of " + listed(components) }}
}

// ailment is a condition of a disk that lasts until the fault ends.
type ailment struct {
	name      string
	condition func(*ailment) disk.Condition
	params    []string // of these

	factor, share float64
	after         int64 // bytes
}

func ails(name, doc string, traits faultkind.Traits, condition func(*ailment) disk.Condition, params ...string) *experiments.FaultKind {
	return &experiments.FaultKind{
		Name: name, Doc: doc, Traits: traits, New: func() param.Grouped { return &ailment{name: name, condition: condition, params: params} },
		Labels:  experiments.FaultLabels{Occurrence: "disk fault", Target: "faulty disks", Failure: name == "dead-disk"},
		Example: "{" + name + ": random(1, store), at: 10s, for: 5s}",
	}
}

func (a *ailment) Params() (own []param.Param) {
	written := "how many bytes must be in use before the disk is full; 0B: it is full at once"
	if a.name == "worn-disk" {
		written = "how many bytes must have been written to the disk in the run before it is worn out; 0B: it is worn out at once"
	}
	all := []param.Param{
		{Name: "factor", Label: "disk slowdown factor", Value: param.Number(&a.factor, 1e-3, 1e6), Default: "10", Doc: "how many times longer an access takes"},
		{Name: "after", Label: "disk write limit", Value: param.Size(&a.after), Default: "0B", Doc: written},
		{Name: "share", Label: "share of faulty writes", Value: param.Share(&a.share), Default: "1%", Doc: "share of writes that are affected, chosen at random"},
	}
	for _, name := range a.params {
		own = append(own, param.Find(all, name))
	}
	return own
}

// Outlook tells whether further writes can bring harm: they fill a disk, or some are hit.
func (a *ailment) Outlook(sim.Time) experiments.Outlook {
	return experiments.Outlook{Counting: a.after > 0 || a.share > 0}
}

func (a *ailment) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	return each(w, targets, func(m *experiments.Machine) func() {
		if len(m.Node.Disks()) == 0 {
			return func() {}
		}
		return m.Ail(a.name, a.condition(a))
	})
}

// Break ails disks that systems consist of. Where two faults of one sort
// overlap, the end of the first ends both.
func (a *ailment) Break(w *experiments.World, components []experiments.Component) experiments.Strike {
	var ends []func()
	for _, c := range components {
		if disk := w.Assembly(c.System).Disk(c.Number); disk != nil {
			condition := a.condition(a)
			disk.Inject(condition)
			ends = append(ends, func() { disk.Clear(condition) })
		}
	}
	return experiments.Strike{End: func() { callAll(ends) }}
}
