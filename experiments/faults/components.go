package faults

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/sim/words"
)

// componentFault is the failure of what systems consist of.
func componentFault() *experiments.FaultKind {
	return &experiments.FaultKind{
		Name: faultkind.Fail, New: func() param.Grouped { return new(failure) },
		Target:  "a selector of components, such as disk, array.disk3, random(1, disk), array.disk1+array.disk2 or each(disk)",
		Labels:  experiments.FaultLabels{Occurrence: "outage", Target: "failed disks", Failure: true},
		Traits:  faultkind.Traits{Disk: faultkind.DiskFailed, Story: faultkind.Befalls("a failure takes out")},
		Example: "{fail: random(1, disk), at: 10s, for: 30s}",
		Doc: "A component of a system, such as a disk of an array, fails. It is out of service until it is repaired or replaced, " +
			"or until the fault ends. To give every disk its own time to failure, use the target `each(disk)` and the key " +
			"`life`. With the key `repair`, each disk is repaired after it fails. For example: {fail: each(disk), life: " +
			"weibull(1.12, 461386h), repair: {time: exponential(24h), discipline: serial}}.",
	}
}

type failure struct{ repair *experiments.Repair }

func (f *failure) Params() []param.Param {
	return []param.Param{{Name: "repair", Synonyms: []param.Synonym{{Name: "mttr", Mean: true}}, Value: param.MaybeGroup(&f.repair, "time"), Doc: "how long the repair takes, or a map with details"}}
}

// Repair returns how the component is repaired.
func (f *failure) Repair() *experiments.Repair {
	if f.repair == nil {
		return new(experiments.Repair)
	}
	return f.repair
}

func (f *failure) Break(w *experiments.World, components []experiments.Component) experiments.Strike {
	var restore []func()
	isShock := w.Episodes[len(w.Episodes)-1].As.Hits != nil // the last episode is the one that begins
	for rest := components; len(rest) > 0; {
		first := rest[0]
		assembly, isBatched := w.Assembly(first.System).(batched)
		if !isShock || !isBatched {
			restore, rest = append(restore, w.Assembly(first.System).Fail(first.Number)), rest[1:]
			continue
		}
		var numbers []int64
		numbers, rest = takeSystem(rest, first.System)
		restore = append(restore, assembly.FailTogether(numbers))
	}
	return experiments.Strike{
		End:    func() { callAll(restore) },
		Effect: func() string { return "took " + listed(components) + " out" },
	}
}

// batched is an experiments.Assembly to which it matters that a shock is one blow. An array that is
// renewed after a loss would otherwise have its new disks struck by the rest of it.
type batched interface {
	// FailTogether is Fail for components in ascending order.
	FailTogether(numbers []int64) (restore func())
}

// takeSystem returns the numbers of one system's components in ascending order, and the other components.
func takeSystem(components []experiments.Component, system string) (numbers []int64, rest []experiments.Component) {
	for _, c := range components {
		if c.System == system {
			numbers = append(numbers, c.Number)
		} else {
			rest = append(rest, c)
		}
	}
	slices.Sort(numbers)
	return numbers, rest
}

// listed names some components, as many as a line holds.
func listed(components []experiments.Component) string {
	var names []string
	for _, c := range components {
		names = append(names, c.String())
	}
	return words.Some(names, 8)
}
