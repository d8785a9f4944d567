package measures

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/nodes/resilience/guard"
	"nines/workloads/measure"
)

// This file has the measures of operations as a run computes them that keeps none.

// OfAccounts marks measures that read neither entries of operations nor the fields with their
// histories, but only accounts, occurrences and what the methods of an Observation return. A long
// run need not keep anything for them but the histories that they ask for. It leaves alone what
// says itself how it is gathered.
func OfAccounts(all []*experiments.Measure) []*experiments.Measure {
	for _, m := range all {
		if m.Compact = m.Histories; m.Gather == nil && !m.Histories {
			m.Gather = func(*experiments.Gathering, experiments.Arguments) {}
		}
	}
	return all
}

// KeepLoads is the Gather of a measure that needs each operation of the loads that it names.
func KeepLoads(g *experiments.Gathering, args experiments.Arguments) {
	for _, name := range args.Loads() {
		g.Keep(name)
	}
}

// Measured returns what a tally has of the measured parts of the run that the arguments speak of.
func Measured(o *experiments.Observation, args experiments.Arguments, tally string) *experiments.Sum {
	sum := new(experiments.Sum)
	for _, w := range o.Measured(args) {
		o.Tally(tally).AddTo(sum, w)
	}
	return sum
}

// One is 1 for what is so, and 0 otherwise: its amount in the tally of a share.
func One(so bool) int64 {
	if so {
		return 1
	}
	return 0
}

// counter is what the operations of loads contribute to a measure.
type counter struct {
	name   string
	spread bool
	amount func(*ask.Entry) (amount int64, counts bool)
}

var (
	successes = counter{"successes", false, func(e *ask.Entry) (int64, bool) { return One(e.Succeeded()), true }}
	harvests  = counter{"harvests", false, func(e *ask.Entry) (int64, bool) { return e.Harvest.Share(), e.Succeeded() }}
	waits     = counter{"latencies", true, func(e *ask.Entry) (int64, bool) { return int64(e.Return.Sub(e.Invoke)), e.Succeeded() }}
)

func (c counter) tally(load string, args experiments.Arguments) string {
	return c.name + " of " + load + ", " + args["kind"]
}

func (c counter) gather(g *experiments.Gathering, args experiments.Arguments) {
	isMeant := ofKind(args)
	for _, load := range args.Loads() {
		if t, isNew := g.Tally(c.tally(load, args), c.spread, g.SoFar.Scenario.Load(load).Deadline); isNew {
			g.Hear(load, func(e *ask.Entry) {
				if amount, counts := c.amount(e); counts && isMeant(e) {
					t.Add(e.Invoke, amount)
				}
			})
		}
	}
}

// sum adds up what operations would return.
func (c counter) sum(o *experiments.Observation, args experiments.Arguments) *experiments.Sum {
	sum, measured := new(experiments.Sum), o.Scenario.Window
	for _, w := range o.Windows(args["when"]) {
		for _, load := range args.Loads() {
			whole := w.Whole(o.Scenario.Load(load).Deadline)
			o.Tally(c.tally(load, args)).AddTo(sum, measure.Window{From: max(whole.From, measured.From), To: min(whole.To, measured.To)})
		}
	}
	return sum
}

// Either evaluates a measure of times by its sum in a run that has gathered it, and by its values otherwise.
func Either(values func(*experiments.Observation, experiments.Arguments) []time.Duration, sum func(*experiments.Observation, experiments.Arguments) *experiments.Sum) func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
	kept := Times(values)
	return func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		if o.Gathered {
			return sum(o, args).Times(args)
		}
		return kept(o, args)
	}
}

// callCounter is what the calls of a load or a system contribute to a measure.
type callCounter func(args experiments.Arguments) (name string, amount func(*ask.Entry) int64)

func attempts(experiments.Arguments) (string, func(*ask.Entry) int64) {
	return "attempts", func(e *ask.Entry) int64 { return int64(e.Attempts) }
}

// endings counts the calls with the result that the arguments name, or those that succeeded.
func endings(args experiments.Arguments) (string, func(*ask.Entry) int64) {
	result := guard.Succeeded
	for args["result"] != "" && result.String() != args["result"] && result < guard.Crowded {
		result++
	}
	return result.String(), func(e *ask.Entry) int64 { return One(e.Ended == result) }
}

func (c callCounter) gather(g *experiments.Gathering, args experiments.Arguments) {
	name, amount := c(args)
	if t, isNew := g.Tally(name+ofCalls(args), false, 0); isNew {
		endpoint := calledEndpoint(g.SoFar.Scenario, args)
		g.HearCallsTo(args["caller"], args["callee"], func(e *ask.Entry) {
			if endpoint == "" || e.Endpoint.Is(endpoint) {
				t.Add(e.Invoke, amount(e))
			}
		})
	}
}

func ofCalls(args experiments.Arguments) string {
	return " of the calls of " + args["caller"] + ", " + args["callee"] + ", " + args.Endpoint()
}

// sum returns the amounts of the calls that the arguments speak of, and how many these are.
func (c callCounter) sum(o *experiments.Observation, args experiments.Arguments) (total, calls int64) {
	name, amount := c(args)
	if o.Gathered {
		sum := Measured(o, args, name+ofCalls(args))
		return sum.Over(1), sum.Count
	}
	for e := range callsOf(o, args) {
		total, calls = total+amount(e), calls+1
	}
	return total, calls
}

// outageFilter keeps the few operations by which outages are found: of each, its first k failures in
// each cell of time, and the success that ends it. In any window, they show the same outages
// as all operations would.
type outageFilter struct {
	kept     []ask.Entry
	first    int   // the place of the first of the latest failures in a row
	failures int64 // how many these are
	inCell   int64 // and how many of them are in the cell of the last one
}

func sieveOf(args experiments.Arguments) string {
	return "outages of " + args["load"] + ", " + args["tau"] + ", " + args["k"]
}

func gatherOutages(g *experiments.Gathering, args experiments.Arguments) {
	cells, isNew := g.Tally(sieveOf(args), false, 0)
	if !isNew {
		return
	}
	s := experiments.Once(g.SoFar, sieveOf(args), func(*experiments.Observation) *outageFilter { return new(outageFilter) })
	tau, k := args.Span("tau"), max(1, args.Count("k"))
	g.Follow(args.Loads(), func(batch []ask.Entry) {
		for _, e := range batch {
			s.filter(e, cells, tau, k)
		}
	})
}

func (s *outageFilter) filter(e ask.Entry, cells *experiments.Tally, tau time.Duration, k int64) {
	switch {
	case !e.Succeeded():
		if s.failures == 0 || s.kept[len(s.kept)-1].Invoke < cells.Cell(e.Invoke) {
			s.inCell = 0
		}
		s.failures++
		if s.inCell++; s.inCell <= k {
			s.kept = append(s.kept, e)
		}
	case s.failures >= k && e.Invoke.Sub(s.kept[s.first].Invoke) >= tau:
		s.kept = append(s.kept, e)
		s.first, s.failures = len(s.kept), 0
	default:
		s.kept, s.failures = s.kept[:s.first], 0
	}
}

func gatherHappenings(g *experiments.Gathering, args experiments.Arguments) {
	if args["load"] != "" {
		gatherOutages(g, ofOutagesOnly(args))
	}
}

func gatherAmounts(g *experiments.Gathering, _ experiments.Arguments) { g.Bouts() }

// gatherRecoveries keeps, after each strike, the first operation and the first success of each client.
func gatherRecoveries(g *experiments.Gathering, args experiments.Arguments) {
	for _, load := range args.Loads() {
		experiments.Once(g.SoFar, firstsOf(load, args), func(*experiments.Observation) *[]ask.Entry {
			kept, passed := new([]ask.Entry), 0 // episodes
			var served map[uint32]bool          // by the clients that have asked since the last strike
			g.Follow([]string{load}, func(batch []ask.Entry) {
				for _, e := range batch {
					for all := g.SoFar.Episodes; passed < len(all) && all[passed].From <= e.Invoke; passed++ {
						if all[passed].Fault == args["fault"] {
							served = make(map[uint32]bool)
						}
					}
					if was, asked := served[e.Client]; served != nil && (!asked || !was && e.Succeeded()) {
						*kept, served[e.Client] = append(*kept, e), e.Succeeded()
					}
				}
			})
			return kept
		})
	}
}

func firstsOf(load string, args experiments.Arguments) string {
	return "first operations of " + load + " after " + args["fault"]
}

// gatherYield also follows the first contacts, in the windows that are known so far.
func gatherYield(g *experiments.Gathering, args experiments.Arguments) {
	successes.gather(g, args)
	s := g.SoFar.Scenario
	if len(s.Faults) == 0 {
		return
	}
	experiments.Once(g.SoFar, contactsOf(args), func(*experiments.Observation) *meetings {
		m, isMeant, loads := newMeetings(), ofKind(args), args.Loads()
		g.Follow(loads, func(batch []ask.Entry) {
			windows := m.windows(g.SoFar, args["when"])
			for i := range batch {
				e := &batch[i]
				deadline := s.Load(loads[e.Client%uint32(len(loads))]).Deadline
				at, _ := slices.BinarySearchFunc(windows, e, func(w measure.Window, e *ask.Entry) int { return 1 - 2*int(One(w.From <= e.Invoke)) })
				if at > 0 && e.Invoke < min(windows[at-1].Whole(deadline).To, s.Window.To) && e.Invoke >= s.Window.From && isMeant(e) {
					m.see(g.SoFar.Episodes, e)
				}
			}
		})
		return m
	})
}

func contactsOf(args experiments.Arguments) string {
	return "contacts of " + args["load"] + ", " + args["kind"] + ", " + args["when"]
}
