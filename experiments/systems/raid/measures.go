package raid

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/measures"
	"nines/sim"
	"nines/sim/words"
)

// measuresOfArrays are what only an array has.
func measuresOfArrays() []*experiments.Measure {
	kind := experiments.Arg{Name: "kind", Type: experiments.ArgKind, Optional: true}
	requests := []experiments.Arg{measures.System, kind, measures.When}
	return []*experiments.Measure{
		{Name: "ios", Args: requests, Unit: experiments.PerOperation, Check: checkServed, Evaluate: ios,
			Clause:  "the KIND of SYSTEM took VALUE disk requests each WHEN",
			Label:   "disk requests for each of the KIND of SYSTEM WHEN",
			Title:   "disk requests per KIND",
			Example: "ios(array, writes)",
			Doc:     "Disk requests for each request to the array. If a request finds damaged data and repairs it, the disk requests for the repair are included. Those of rebuilds and of the journal are not."},
		{Name: "iops", Args: requests, Unit: experiments.PerOperation, Check: checkServed, Evaluate: iops,
			Clause:  "the rate of KIND that SYSTEM served WHEN was VALUE per second",
			Label:   "KIND that SYSTEM served WHEN, per second",
			Title:   "KIND served per second",
			Example: "iops(array, reads, during dead)",
			Doc:     "Requests per second that the array served. Failed requests do not count."},
		{Name: "throughput", Args: requests, Unit: experiments.PerOperation, Counts: "MB/s", Check: checkServed, Evaluate: throughput,
			Clause:  "the KIND of SYSTEM moved VALUE MB per second WHEN",
			Label:   "data moved by the KIND of SYSTEM WHEN, MB/s",
			Title:   "throughput of KIND, MB/s",
			Example: "throughput(array, reads)",
			Doc:     "Megabytes (10^6 bytes) per second that the array read or wrote for its users."},
		{Name: "busiest", Args: []experiments.Arg{measures.System}, Unit: experiments.Share, Whole: true, Check: checkServed, Evaluate: busiest,
			Clause:  "the busiest disk of SYSTEM got VALUE of all disk requests",
			Label:   "disk requests that went to the busiest disk of SYSTEM",
			Title:   "share of the busiest disk",
			Example: "busiest(array)",
			Doc:     "Share of all disk requests that went to the busiest disk. With n disks it is 1/n if the work is spread evenly."},
		{Name: "intact", Args: []experiments.Arg{measures.System}, Unit: experiments.Judgement, Whole: true, Check: checkBlocks, Evaluate: intact, Example: "intact(array)",
			Doc: "No read returned wrong data. Damaged data is repaired, or the read fails."},
		{Name: "capacity", Args: []experiments.Arg{measures.System}, Unit: experiments.Share, Whole: true, Evaluate: arrayCapacity,
			Clause:  "users can fill VALUE of the bytes of SYSTEM",
			Label:   "bytes of SYSTEM that users can fill",
			Title:   "usable capacity",
			Example: "capacity(array)",
			Doc:     "Share of the bytes of all disks that users can fill with data. Spares do not count."},
		{Name: "tolerates", Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: "disks", Whole: true, Evaluate: tolerates,
			Clause:  "the system SYSTEM survives the loss of any VALUE disks",
			Label:   "disks that SYSTEM can lose",
			Title:   "disk failures tolerated",
			Example: "tolerates(array)",
			Doc:     "How many disks an array can lose without losing data, whichever they are."},
		{Name: "lost", Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: "bytes", Whole: true, Evaluate: lostBytes,
			Clause:  "the system SYSTEM lost VALUE bytes",
			Label:   "bytes that SYSTEM lost",
			Title:   "bytes lost",
			Example: "lost(array)",
			Doc:     "How many bytes were lost in the run, because too many disks were missing, or because of a latent error. An array counts as full. Its disks are lost by the fault fail; amnesia only crashes its controller."},
		{Name: "nomdl", Args: []experiments.Arg{measures.System}, Unit: experiments.PerOperation, Counts: "bytes/TB", Whole: true, Evaluate: nomdl,
			Clause:  "for each terabyte that it holds, SYSTEM lost VALUE bytes",
			Label:   "bytes lost for each terabyte of SYSTEM",
			Title:   "bytes lost for each terabyte",
			Example: "nomdl(array)",
			Doc:     "Bytes lost in the run for each terabyte (10^12 bytes) that the arrays hold. This is the normalised magnitude of data loss (Greenan, Plank and Wylie, 2010). If no data was lost in any run, it is 0. That does not mean that data is never lost: see P(loss)."},
	}
}

// checkBlocks refuses an array without bytes.
func checkBlocks(s *experiments.Scenario, args experiments.Arguments) error {
	if p := s.System(args["system"]); p.Options.(*options).counters {
		return fmt.Errorf("%s has no bytes: say fidelity: bytes", p.Name)
	}
	return nil
}

// checkServed refuses an array that nobody calls.
func checkServed(s *experiments.Scenario, args experiments.Arguments) error {
	if err := checkBlocks(s, args); err != nil {
		return err
	}
	called := func(l experiments.Load) bool { return l.Calls == args["system"] }
	if !slices.ContainsFunc(s.Loads, called) {
		return fmt.Errorf("no load calls %s", args["system"])
	}
	return nil
}

func accountOf(o *experiments.Observation, args experiments.Arguments) *account {
	return o.Account(args["system"]).(*account)
}

// served sums up the requests of the measured parts of the run that the
// arguments speak of, and how long these are.
func served(o *experiments.Observation, args experiments.Arguments) (sum struct{ requests, disks, successes, bytes int64 }, length time.Duration) {
	for _, w := range o.Measured(args) {
		length += w.To.Sub(w.From)
	}
	for q := range measures.Began(o, args, accountOf(o, args).Requests, func(q *arrayRequest) sim.Time { return q.Ended }) {
		if kind := args["kind"]; kind != "" && q.Write != (kind == "writes") {
			continue
		}
		sum.requests++
		sum.disks += q.Disks
		if q.Successful {
			sum.successes++
			sum.bytes += q.Bytes
		}
	}
	return sum, length
}

func ios(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	sum, _ := served(o, args)
	return experiments.Quantity{Unit: experiments.PerOperation, Num: sum.disks, Den: sum.requests}
}

func iops(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	sum, length := served(o, args)
	return experiments.Quantity{Unit: experiments.PerOperation, Num: sum.successes * int64(time.Second), Den: int64(length)}
}

// throughput: a byte a nanosecond is 1,000 megabytes a second.
func throughput(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	sum, length := served(o, args)
	return experiments.Quantity{Unit: experiments.PerOperation, Num: sum.bytes * 1000, Den: int64(length)}
}

func busiest(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Share}
	for _, asked := range accountOf(o, args).Asked {
		q.Num = max(q.Num, asked)
		q.Den += asked
	}
	return q
}

func intact(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds}
	if wrong := accountOf(o, args).Wrong; wrong > 0 {
		q.Verdict = experiments.Violated
		q.Reason = words.Count(wrong, "read") + " returned other bytes than were written"
	}
	return q
}

func arrayCapacity(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	a := accountOf(o, args)
	return experiments.Quantity{Unit: experiments.Share, Num: a.Usable, Den: a.Raw}
}

func tolerates(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.Count, Num: accountOf(o, args).Tolerates}
}

func lostBytes(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.Count, Num: accountOf(o, args).Lost}
}

// nomdl counts by a unit of which the arrays hold some thousand, so that both
// numbers are whole and neither is too large.
func nomdl(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	a := accountOf(o, args)
	unit := int64(1)
	for a.Usable/unit >= 10_000 && unit < terabyte {
		unit *= 10
	}
	return experiments.Quantity{Unit: experiments.PerOperation, Num: a.Lost * (terabyte / unit), Den: a.Usable / unit}
}

const terabyte = 1_000_000_000_000
