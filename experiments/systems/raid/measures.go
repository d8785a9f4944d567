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
			Doc: "The mean number of disk requests per request to the array (I/O amplification). It includes the disk " +
				"requests needed to repair damaged data that a request finds. It excludes rebuilds and the array's write-ahead journal."},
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
			Doc:     "The share of all disk requests that went to the array's busiest disk. With n disks and an even load it is 1/n."},
		{Name: "intact", Args: []experiments.Arg{measures.System}, Unit: experiments.Judgement, Whole: true, Check: checkBlocks, Evaluate: intact, Example: "intact(array)",
			Doc: "Checks that no read from the array returned wrong data. A read of damaged data must either repair the data or fail."},
		{Name: "capacity", Args: []experiments.Arg{measures.System}, Unit: experiments.Share, Whole: true, Evaluate: arrayCapacity,
			Clause:  "the usable capacity of SYSTEM is VALUE of its raw capacity",
			Label:   "usable capacity of SYSTEM",
			Title:   "usable capacity",
			Example: "capacity(array)",
			Doc:     "The array's usable capacity, as a share of the raw capacity of its disks. Spares are excluded."},
		{Name: "tolerates", Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: "disks", Whole: true, Evaluate: tolerates,
			Clause:  "the system SYSTEM survives the loss of any VALUE disks",
			Label:   "disks that SYSTEM can lose",
			Title:   "disk failures tolerated",
			Example: "tolerates(array)",
			Doc:     "How many simultaneous disk failures an array survives without data loss, whichever disks fail."},
		{Name: "lost", Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: "bytes", Whole: true, Evaluate: lostBytes,
			Clause:  "the system SYSTEM lost VALUE bytes",
			Label:   "bytes that SYSTEM lost",
			Title:   "bytes lost",
			Example: "lost(array)",
			Doc: "How many bytes were lost during the run, because too many disks had failed or because of a latent sector error. " +
				"The array is assumed to be full. Use the fault `fail` to destroy disks; the fault `amnesia`, which wipes the disks of other kinds, only crashes the controller."},
		{Name: "nomdl", Args: []experiments.Arg{measures.System}, Unit: experiments.PerOperation, Counts: "bytes/TB", Whole: true, Evaluate: nomdl,
			Clause:  "the system SYSTEM lost VALUE bytes per terabyte stored",
			Label:   "bytes lost per terabyte of SYSTEM",
			Title:   "bytes lost for each terabyte",
			Example: "nomdl(array)",
			Doc: "Bytes lost during the run per terabyte (10^12 bytes) that the arrays store. This is the normalised magnitude of data loss " +
				"(Greenan, Plank and Wylie, 2010). A value of 0 means only that none of the runs lost data: use P(loss) for the probability of a loss."},
	}
}

// checkBlocks refuses an array without bytes.
func checkBlocks(s *experiments.Scenario, args experiments.Arguments) error {
	if p := s.System(args["system"]); p.Options.(*options).counters {
		return fmt.Errorf("array %q stores no data: set fidelity: bytes", p.Name)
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
		return fmt.Errorf("no workload calls %q", args["system"])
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
		q.Reason = words.Count(wrong, "read") + " returned data that differs from what was written"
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
