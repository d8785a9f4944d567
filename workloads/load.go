package workloads

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
)

// Load describes a group of clients: who they are, where they are, what they
// ask for and how often. Exactly one of Open, Closed and Script says when.
type Load struct {
	Name   string   // addresses the load's draws; unique in a run
	Site   string   // where the clients are
	Port   ask.Port // of the system that they ask
	Pinned bool     // ask machines at the load's own site only; others turn to another machine when one fails
	Users  int64    // sessions among which an open load is spread; 0 means 100

	Patience time.Duration // for one machine, see ask.Habits
	Policies ask.Policies  // around each operation

	Priority ask.Priority      // of its operations
	Slow     dist.Distribution // how long a client needs to send a request to a service; nil means no time
	Flood    bool              // its clients are no users: nobody needs them to be served

	// Backup makes the client of a system that is asked when an operation has failed; nil: none is.
	Backup func(*nodes.Env, ask.Habits) *ask.Backup

	// Brief loads keep how each operation went, and no history for checkers.
	Brief bool

	// Prepare is called with the load's journal before anything is asked. Whoever sets it answers for
	// the memory of the journal, and OperationsMax does not apply. nil: the journal keeps everything.
	Prepare func(*ask.Journal)

	// Told hears of what happens to the operations; see ask.Options.
	Told func(*ask.Caller, ask.Event)

	Follower ask.Follower // hears of each operation; may be nil

	Open   *Open   // operations arrive whether or not earlier ones were answered
	Closed *Closed // each client waits for an answer, thinks, and asks again
	Script []Step  // these operations, one after another

	Reads    float64           // share of reads, 0 to 1; the rest are writes
	Asks     []Share           // of each verb, in the place of Reads; together 1
	Keys     dist.Distribution // of whole numbers; nil means key 0 only
	Touches  int64             // keys of an operation on several; 0 means 2
	Deadline time.Duration     // the client hangs up after it; 0 means 1 s
	From, To sim.Time          // operations are invoked in [From, To); a script has its own times
}

// Share is how many of the operations ask for something.
type Share struct {
	Verb *ask.Verb
	Of   float64 // 0 to 1

	Endpoint *ask.Endpoint // nil: none is named
}

// Open is an open arrival process.
type Open struct {
	PerSecond float64           // mean rate outside of surges; with a Curve, at its peak
	Gap       dist.Distribution // between arrivals, scaled to PerSecond; nil means exponential: Poisson arrivals
	Surges    []Surge
	Curve     *Curve // nil: the rate is constant

	// ReadBack is how long after an acknowledged write its user reads the key; nil means
	// never. These reads come on top of PerSecond.
	ReadBack dist.Distribution
}

// Surge multiplies the arrival rate for a while. Surges that overlap multiply.
type Surge struct {
	At    sim.Time
	For   time.Duration
	Times float64       // 0 means that nothing arrives
	Every time.Duration // from one beginning to the next, longer than For; 0 means once
	Name  string        // for measures; it may be empty
}

// Closed is a fixed number of clients, each with one operation under way.
type Closed struct {
	Clients int64
	Think   dist.Distribution // pause between an answer and the next operation; nil means none
}

// Step is one operation of a script. It begins at At, or when the step before
// has ended if that is later. If the steps name their users, each begins at its At.
type Step struct {
	At       sim.Time
	Site     string    // where its client is, and the machine that it asks; empty: any machine
	Asks     string    // the name of that machine, such as store.A1; empty: any at Site
	Verb     *ask.Verb // nil is ask.Read
	Key      uint64
	More     []uint64      // further keys, of a verb on several
	Level    *ask.Level    // nil: that of the load
	Endpoint *ask.Endpoint // nil: none is named
	Repeat   int64         // attempts until one is answered OK; 0 means 1

	// Body has the statements of ask.Transact. The deadline counts from the last of them.
	Body *ask.Transaction

	// User is who sends it, from 1, as the users of an open load do; 0: a client of its own.
	// A user remains the same client from one Site to the next.
	User int64
	// Number addresses the random draws of a step with a User: they are those of this
	// arrival of an open load of the same name, from 1. 0 is its place in the script.
	Number int64
}

// ByUsers tells whether the load is a script whose steps name their users.
func (l *Load) ByUsers() bool { return len(l.Script) > 0 && l.Script[0].User > 0 }

// chained tells whether the load is a script whose steps wait for each other.
func (l *Load) chained() bool { return len(l.Script) > 0 && !l.ByUsers() }

// Limits of a load.
const (
	UsersMax      = 10_000_000
	ClientsMax    = 1_000_000
	StepsMax      = 100_000
	OperationsMax = 10_000_000 // in a run; one more ends it with a sim.LimitError
	RateMax       = 1e9        // operations a second: one a nanosecond
)

// UsersDefault is the number of sessions of an open load that gives none.
const UsersDefault = 100

// further draws keys for an operation on several: others than the first, each once. They
// are fewer only if the load hardly ever draws any others.
func (l *Load) further(first uint64, s *sim.Stream) (more []uint64) {
	for range 100 * l.Touches {
		if int64(len(more)) == l.Touches-1 {
			break
		}
		if key := dist.Index(l.Keys, s); key != first && !slices.Contains(more, key) {
			more = append(more, key)
		}
	}
	return more
}

// few tells whether the load asks for operations on several keys and has too few.
func (l Load) few() bool {
	l = l.defaults()
	s := sim.Key(0).At(0, 0)
	return slices.ContainsFunc(l.Asks, func(s Share) bool { return s.Verb.Each != nil }) &&
		(l.Keys == nil || int64(len(l.further(dist.Index(l.Keys, &s), &s))) < l.Touches-1)
}

// Sending returns the mean of Slow.
func (l *Load) Sending() time.Duration {
	if l.Slow == nil {
		return 0
	}
	return time.Duration(dist.Saturate(l.Slow.Mean()))
}

// DemandBiased tells whether what the load offers depends on how it is served:
// clients that wait for an answer hide an outage, for they offer little in it.
// The yield of such a load is not comparable with that of an open one.
func (l *Load) DemandBiased() bool { return l.Open == nil }

// defaults fills in what the zero value stands for.
func (l Load) defaults() Load {
	l.Users = cmp.Or(l.Users, UsersDefault)
	l.Deadline = cmp.Or(l.Deadline, time.Second)
	l.Touches = cmp.Or(l.Touches, 2)
	for i := range l.Script {
		l.Users = max(l.Users, l.Script[i].User)
	}
	if l.Closed != nil {
		l.Users = l.Closed.Clients
	}
	return l
}

// Validate returns what is wrong with the load, or nil.
func (l *Load) Validate() error {
	if err := l.Check(); err != nil {
		return err
	}
	switch {
	case l.Port.Codec == nil && l.Port.Dialer == nil:
		return fmt.Errorf("load %s: no codec to encode its requests", l.Name)
	case len(l.Port.Machines) == 0:
		return fmt.Errorf("load %s: no machine to call at %s", l.Name, l.Site)
	}
	return nil
}

// Check is Validate without a Port, for whoever reads a description
// before there are machines.
func (l *Load) Check() error {
	if what := l.complaint(); what != "" {
		return fmt.Errorf("load %s: %s", l.Name, what)
	}
	return nil
}

func (l *Load) complaint() string {
	switch {
	case l.ways() != 1:
		return "want exactly one of open, closed and script"
	case !(l.Reads >= 0 && l.Reads <= 1):
		return fmt.Sprintf("reads = %v is not between 0 and 1", l.Reads)
	case l.Users < 0 || l.Users > UsersMax:
		return fmt.Sprintf("%d users; want 1 to %d", l.Users, UsersMax)
	case l.Deadline < 0:
		return fmt.Sprintf("a deadline of %v", l.Deadline)
	case l.From < 0 || l.To < l.From:
		return fmt.Sprintf("operations from %v to %v", l.From, l.To)
	case l.few():
		return fmt.Sprintf("a multi-key operation touches %d keys, but the workload has fewer", l.defaults().Touches)
	case l.Open != nil && l.To != sim.Never && l.Open.changes(l.To.Sub(l.From)) > changesMax:
		return fmt.Sprintf("the rate changes about %.3g times in the run; at most %d", l.Open.changes(l.To.Sub(l.From)), changesMax)
	case l.Open != nil:
		return l.Open.complaint()
	case l.Closed != nil && (l.Closed.Clients < 1 || l.Closed.Clients > ClientsMax):
		return fmt.Sprintf("%d clients; want 1 to %d", l.Closed.Clients, ClientsMax)
	case len(l.Script) > StepsMax:
		return fmt.Sprintf("%d steps; at most %d", len(l.Script), StepsMax)
	}
	return ""
}

// ways counts the ways in which the load says when it asks.
func (l *Load) ways() (n int) {
	for _, given := range []bool{l.Open != nil, l.Closed != nil, len(l.Script) > 0} {
		if given {
			n++
		}
	}
	return n
}

func (o *Open) complaint() string {
	if !(o.PerSecond > 0 && o.PerSecond <= RateMax) {
		return fmt.Sprintf("%v arrivals a second; want more than 0 and at most %v", o.PerSecond, float64(RateMax))
	}
	if o.Gap != nil {
		if mean := o.Gap.Mean(); !(mean > 0) || math.IsInf(mean, 1) {
			return fmt.Sprintf("gaps of %v have a mean of %v and cannot be scaled to a rate", o.Gap, mean)
		}
	}
	for _, s := range o.Surges {
		if s.At < 0 || s.For < 0 || !(s.Times >= 0 && s.Times <= RateMax) {
			return fmt.Sprintf("a surge of %v times at %v for %v", s.Times, s.At, s.For)
		}
	}
	if o.Curve != nil {
		if what := o.Curve.complaint(); what != "" {
			return what
		}
	}
	for _, s := range o.Surges {
		if s.Every < 0 || s.Every > 0 && s.Every <= s.For {
			return fmt.Sprintf("a surge for %v every %v; it must end before it begins again", s.For, s.Every)
		}
		for _, edge := range [...]sim.Time{s.At, s.At.Add(s.For)} {
			if factor, _ := o.factor(edge); !(o.PerSecond*factor <= RateMax) {
				return fmt.Sprintf("surges that overlap make %v arrivals a second at %v; at most %v", o.PerSecond*factor, edge, float64(RateMax))
			}
		}
	}
	return ""
}

// Expected returns how many operations a load will invoke on average. It leaves out
// those of closed clients, who ask as often as they are answered, and of a load without an end.
func (l *Load) Expected() (sum float64) {
	for _, step := range l.Script {
		sum += float64(step.Repeat)
	}
	if l.Open == nil || l.To == sim.Never {
		return sum
	}
	if l.Open.changes(l.To.Sub(l.From)) > changesMax { // Check refuses it
		return sum
	}
	for t := l.From; t < l.To; {
		factor, until := l.Open.factor(t)
		until = min(until, l.To)
		sum += float64(float64(l.Open.PerSecond*factor) * until.Sub(t).Seconds())
		t = until
	}
	if l.Open.ReadBack != nil {
		sum += float64(sum * (1 - l.Reads)) // at most
	}
	return sum
}
