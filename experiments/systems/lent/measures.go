package lent

import (
	"math"
	"sort"
	"time"

	"nines/experiments"
	"nines/experiments/measures"
	protocol "nines/nodes/storage/lent"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

func accountOf(o *experiments.Observation, args experiments.Arguments) *account {
	return o.Account(args["system"]).(*account)
}

// period is the measured part of a run. It counts time in ticks, of which a run has at most a
// billion, so that the parts of a ratio fit into an int64.
type period struct {
	*account
	windows [][2]sim.Time
	tick    time.Duration
}

func periodOf(o *experiments.Observation, args experiments.Arguments) *period {
	p := &period{account: accountOf(o, args), tick: max(time.Millisecond, o.Scenario.Window.To.Sub(sim.Start)/1e9)}
	for _, w := range o.Measured(args) {
		p.windows = append(p.windows, [2]sim.Time{w.From, w.To})
	}
	return p
}

// before returns the steps before an instant.
func before(s protocol.Series, t sim.Time) protocol.Series {
	return s[:sort.Search(len(s), func(i int) bool { return s[i].At >= t })]
}

// area returns the integral of a series. It is a whole number, so that equal series have equal areas.
func (p *period) area(s protocol.Series) float64 {
	var sum int64
	for _, w := range p.windows {
		steps, end := before(s, w[1]), w[1]
		for i := len(steps) - 1; i >= 0 && end > w[0]; i-- {
			from := max(steps[i].At, w[0])
			sum += steps[i].Value * int64(end.Sub(sim.Start)/p.tick-from.Sub(sim.Start)/p.tick)
			end = from
		}
	}
	return float64(sum)
}

// monthly returns by how much a series grows, times a month. Over an area that is a rate a month.
func (p *period) monthly(s protocol.Series) float64 {
	var growth int64
	for _, w := range p.windows {
		growth += before(s, w[1]).Last() - before(s, w[0]).Last()
	}
	return float64(growth) * float64(month) / float64(p.tick)
}

// costs returns what the broker pays, as a price times pieces times ticks.
func (p *period) costs() float64 {
	return float64(p.prices.storage*p.area(p.Paid)) + float64(p.prices.repair*p.monthly(p.Read))
}

// ratio returns a measure that is a quotient of two sums over a period.
func ratio(m experiments.Measure, parts func(*period) (num, den float64)) *experiments.Measure {
	m.Args, m.Example = []experiments.Arg{measures.System, measures.When}, m.Name+"(pool)"
	m.Evaluate = func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		num, den := parts(periodOf(o, args))
		return experiments.Quantity{Unit: m.Unit, Num: dist.Saturate(math.Round(num)), Den: dist.Saturate(math.Round(den))}
	}
	return &m
}

func ofFiles() []*experiments.Measure {
	return []*experiments.Measure{
		ratio(experiments.Measure{Name: "readable", Unit: experiments.Share, Clause: "on average, VALUE of the files of SYSTEM were readable WHEN", Label: "readable files of SYSTEM WHEN",
			Title: "readable files",
			Doc: "The share of files that are readable, averaged over time. A file is readable if the central broker, which tracks the fragments, is up and enough " +
				"intact fragments are on running devices. Lost files count as unreadable, and a failed or stuck disk serves no fragments. " +
				"This measure ignores the network: to see the effect of partitions and deadlines, add a workload."},
			func(p *period) (float64, float64) { return p.area(p.Readable), p.area(p.Stored) }),
		{Name: "lost", Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: "files", Whole: true, Example: "lost(pool)",
			Clause: "the system SYSTEM lost VALUE files", Label: "files that SYSTEM lost",
			Title: "files lost",
			Doc: "How many files were permanently lost. A file is lost if too few intact fragments remain at the end of " +
				"the run, whether or not the central broker, which tracks the fragments, knows. A lost file still counts if it was overwritten later. An offline or crashed " +
				"device keeps its fragments. A fragment that the broker no longer tracks is treated as gone.",
			Evaluate: func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
				a := accountOf(o, args)
				return experiments.Quantity{Unit: experiments.Count, Num: a.Lost.Last() + a.Doomed}
			}},
		ratio(experiments.Measure{Name: "loss-rate", Unit: experiments.PerOperation, Counts: "a month", Clause: "a file of SYSTEM was lost at a rate of VALUE a month WHEN", Label: "losses of SYSTEM per file and month WHEN",
			Title: "losses per file and month",
			Doc:   "File losses per file-month of storage. A rate of 0 means only that none of these runs lost a file: P(loss) gives an upper bound on the probability."},
			func(p *period) (float64, float64) { return p.monthly(p.Lost), p.area(p.Kept) }),
		ratio(experiments.Measure{Name: "pieces", Unit: experiments.PerOperation, Counts: "pieces", Clause: "on average, the broker of SYSTEM considered VALUE fragments per file healthy WHEN", Label: "fragments per file that SYSTEM considers healthy WHEN",
			Title: "healthy fragments per file",
			Doc: "The mean number of erasure-coded fragments per file that the network's central broker considers healthy, and pays for. Lost files " +
				"are excluded. The broker can be wrong: some of these fragments may be on devices that have left or that cheat by discarding data."},
			func(p *period) (float64, float64) { return p.area(p.Paid) - p.area(p.Futile), p.area(p.Kept) }),
		ratio(experiments.Measure{Name: "repair-traffic", Unit: experiments.PerOperation, Counts: "times a month", Clause: "the monthly repair traffic of SYSTEM was VALUE times its stored data WHEN", Label: "monthly repair traffic of SYSTEM WHEN, as a multiple of its data",
			Title: "monthly repair traffic per stored byte",
			Doc:   "The bytes that repairs read and write per 30-day month, divided by the total size of the files that are not lost. A fragment counts once it is fully transferred."},
			func(p *period) (float64, float64) {
				return p.piece * (p.monthly(p.Read) + p.monthly(p.Written)), p.area(p.Kept)
			}),
	}
}

func ofMoney() []*experiments.Measure {
	return []*experiments.Measure{
		ratio(experiments.Measure{Name: "price", Unit: experiments.PerOperation, Counts: "a TB-month", Clause: "a terabyte in SYSTEM cost VALUE a month WHEN", Label: "price of a terabyte in SYSTEM for a month WHEN",
			Title: "monthly price per terabyte",
			Doc: "The price per terabyte-month that clients must pay to cover the costs and margin of the broker that runs the network. The costs are what the broker pays " +
				"device owners, for storing the fragments that it considers healthy and for repair reads. Clients are not charged for lost files."},
			func(p *period) (float64, float64) { return p.piece * p.costs() * (1 + p.prices.margin), p.area(p.Kept) }),
		ratio(experiments.Measure{Name: "earnings", Unit: experiments.PerOperation, Counts: "a TB-month", Clause: "a terabyte lent to SYSTEM earned VALUE a month WHEN", Label: "earnings of a terabyte lent to SYSTEM for a month WHEN",
			Title: "monthly earnings per terabyte lent",
			Doc: "What device owners earn per month, for storage and repair reads, per terabyte of intact " +
				"fragments that they hold. Earnings fall if devices are offline at night for longer than the grace period (`grace`), because they are then unpaid until they return. Payments to " +
				"cheating devices for fragments that they do not hold are excluded: see `cheated`."},
			func(p *period) (float64, float64) {
				return p.costs() - float64(p.prices.storage*p.area(p.Cheated)), p.area(p.Good)
			}),
		ratio(experiments.Measure{Name: "cheated", Unit: experiments.Share, Clause: "cheating devices received VALUE of what SYSTEM paid for storage WHEN", Label: "storage payments of SYSTEM lost to cheating WHEN",
			Title: "share of payments lost to cheating",
			Doc:   "The share of the storage payments that goes to cheating devices, for fragments that they do not hold."},
			func(p *period) (float64, float64) { return p.area(p.Cheated), p.area(p.Paid) }),
	}
}

func rules() []*experiments.Measure {
	return []*experiments.Measure{{
		Name: "intact", Args: []experiments.Arg{measures.System}, Unit: experiments.Judgement, Whole: true, Example: "intact(pool)",
		Doc: "Checks that every read returned the data that was written. A run in which no client read a file is not evaluated.",
		Evaluate: func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
			a := accountOf(o, args)
			if a.WrongReads > 0 {
				return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated, Reason: "clients read data that differs from what was written, in " + words.Count(a.WrongReads, "read")}
			}
			if a.Reads == 0 {
				return experiments.Quantity{Unit: experiments.Judgement, Missing: true}
			}
			return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds}
		},
	}}
}
