package hdfs

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/measures"
	"nines/sim/dist"
)

// ofOneBlock returns the measures of fidelity: stripes. No run has a value of them.
func ofOneBlock() []*experiments.Measure {
	all := []*experiments.Measure{
		{Name: "unreadable", Unit: experiments.Share,
			Clause: "a block of SYSTEM is unreadable for VALUE of the time", Label: "share of the time that a block of SYSTEM is unreadable", Title: "share of time unreadable",
			Doc: "The share of the time in which a block cannot be read, because too few of its replicas or fragments are available. " +
				"A block that can be read is not always served in time: see `degraded`."},
		{Name: "degraded", Unit: experiments.Share,
			Clause: "a block of SYSTEM is degraded for VALUE of the time", Label: "share of the time that a block of SYSTEM is degraded", Title: "share of time degraded",
			Doc: "The share of the time in which at least one replica or fragment of a block is unavailable. A read may then wait for a timeout, or have to decode."},
		{Name: "unwritable", Unit: experiments.Share,
			Clause: "the system SYSTEM cannot store a new block for VALUE of the time", Label: "share of the time that SYSTEM cannot store a new block", Title: "share of time unwritable",
			Doc: "The share of the time in which too few DataNodes are available to store a new block."},
		{Name: "loss-rate", Unit: experiments.PerOperation, Counts: "a month",
			Clause: "a block of SYSTEM is lost at a rate of VALUE a month", Label: "losses of SYSTEM per block and month", Title: "losses per block and month",
			Doc: "Losses per block and 30-day month. Multiplied by the number of blocks, it is the expected number of lost blocks. " +
				"That is only an upper bound on the chance of any loss, because one incident may destroy many blocks."},
		{Name: "repair-traffic", Unit: experiments.PerOperation, Counts: "times a month",
			Clause: "the monthly repair traffic of SYSTEM is VALUE times its stored data", Label: "monthly repair traffic of SYSTEM, as a multiple of its data", Title: "monthly repair traffic per stored byte",
			Doc: "The bytes that repairs read and write per 30-day month, divided by the total size of the files."},
	}
	for _, m := range all {
		m.Args, m.Example, m.Whole, m.Defers = []experiments.Arg{measures.System}, m.Name+"(fs)", true, true
		m.Doc += " It needs `fidelity: stripes`, which computes it once, without runs."
		m.Check = needsStripes
		m.Evaluate = func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
			return experiments.Quantity{Unit: m.Unit, Missing: true}
		}
	}
	return all
}

func needsStripes(s *experiments.Scenario, args experiments.Arguments) error {
	if optionsOf(s, args).computes() {
		return nil
	}
	return fmt.Errorf("only fidelity: stripes computes this measure: set systems.%s.fidelity=stripes", args["system"])
}

func optionsOf(s *experiments.Scenario, args experiments.Arguments) *options {
	return s.System(args["system"]).Options.(*options)
}

// capacity returns the measure that follows from the settings alone, at every fidelity.
func capacity() *experiments.Measure {
	return &experiments.Measure{
		Name: "capacity", Args: []experiments.Arg{measures.System}, Unit: experiments.Share, Whole: true, Defers: true, Example: "capacity(fs)",
		Clause: "the usable capacity of SYSTEM is VALUE of its raw capacity", Label: "usable capacity of SYSTEM", Title: "usable capacity",
		Doc: "The size of the files, as a share of the disk space that their replicas and fragments take. Erasure-coded files that are smaller than a stripe take more than their code suggests.",
		Evaluate: func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
			if o.Scenario.System(args["system"]) == nil { // in the empty world of fidelity: stripes
				return experiments.Quantity{Unit: experiments.Share, Missing: true}
			}
			return optionsOf(o.Scenario, args).usable()
		},
	}
}

// usable returns the share of the stored bytes that are the users' data.
func (o *options) usable() experiments.Quantity {
	const million = 1_000_000
	const rounding = 1e-5 // fragments have whole bytes, which must not turn 75% into 74.9999997%
	file := o.settings()
	e := file.Erasure
	data, fragments := max(1, e.Data), e.Data+e.Local+e.Parity
	ofCopies := (million - e.PerMillion) * o.Copies
	ofStripes := experiments.Quantity{Unit: experiments.Share, Num: million * data, Den: e.PerMillion*fragments + ofCopies*data}
	if e.PerMillion == 0 {
		return ofStripes
	}
	// A file that does not fill its stripes has as many parity fragments as one that does.
	file.Files, file.Erasure.PerMillion = 1, million
	_, _, stored, _ := file.Size()
	overhead := stored / float64(file.FileSize)
	if overhead <= float64(fragments)/float64(data)+rounding {
		return ofStripes
	}
	return experiments.Quantity{Unit: experiments.Share, Num: million, Den: dist.Saturate(float64(overhead*float64(e.PerMillion))) + ofCopies}
}
