package ledger

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"nines/sim"
)

// Ledger is the charges of a trial, in the order in which they were made. It is a value: no method
// changes one, so the points of a curve can share a trial and each add their own charges.
type Ledger []Charge

// Charge is one entry of a ledger.
type Charge struct {
	Account Account
	Run     Run
	Phase   int // of its run: a new one begins whenever a fault begins or ends. In a soak, the batch or the try

	Faults int // in force meanwhile

	// The time that it is about: from when, counted from the first fault and with skipped time, and for
	// how long. Both are 0 if it is about the trial as a whole.
	At, For time.Duration

	Basis Basis
	Harm
}

// Account is a share that downtime counts against.
type Account int

// The accounts. Those of rules follow.
const (
	Yield Account = iota // requests that are not answered in time
	Work                 // on top of these, answered requests whose work is not fulfilled
	firstRule
)

// OfRule returns the account of a rule, which counts bad cases instead of seconds.
func OfRule(i int) Account { return firstRule + Account(i) }

// Run tells the worlds of a trial apart. The harm of the last incident f, which meets the earlier ones E,
// is x(E, f) − x(E) − x(f) + x(), so that nothing counts in two failure modes. Without E it is x(f) − x().
type Run string

// The runs. The charges of those that are subtracted have their sign already.
const (
	AllFaults     Run = ""
	EarlierFaults Run = "earlier-faults"
	LastFault     Run = "last-fault"
	NoFault       Run = "no-fault"
)

// Basis is how a charge is known.
type Basis string

// The bases, from the surest down.
const (
	Counted  Basis = "counted"  // each request of the real load was simulated
	Probed   Basis = "probed"   // the load was thin, and each probe stands for many requests
	Sampled  Basis = "sampled"  // the load was thin, but for windows at random times, which stand for the rest
	Skipped  Basis = "skipped"  // the time was skipped at the share that failed just before
	Forced   Basis = "forced"   // a rare draw was forced in a soak, and counts as often as it comes
	Computed Basis = "computed" // by a model, such as that of a backlog which is worked off
	Unknown  Basis = "unknown"  // nothing was simulated, so there are only bounds
)

// Doubted returns the charge of a doubt about the trial as a whole.
func Doubted(account Account, d Doubt) Charge {
	return Charge{Account: account, Basis: Unknown, Doubt: d}
}

// With returns the ledger with further charges. Those that say nothing are left out. A phase switches
// between the real load and a thin one many times, so its charges of one basis are kept as one.
func (l Ledger) With(charges ...Charge) Ledger {
	l = slices.Clone(l)
	for _, c := range charges {
		if c.isEmpty() {
			continue
		}
		i := slices.IndexFunc(l, c.continues)
		if i < 0 {
			l = append(l, c)
			continue
		}
		l[i].For += c.For
		l[i].Harm = l[i].Plus(c.Harm)
	}
	return l
}

// isEmpty tells whether a charge has neither harm nor doubt, and tells of nothing that was seen to have none.
func (c Charge) isEmpty() bool {
	wasSeen := c.For > 0 && c.Basis != Unknown && c.Basis != Computed || c.Basis == Forced
	return !wasSeen && c.Seconds == 0 && c.Lasting == 0 && c.More == 0 && c.Less == 0
}

func (c Charge) continues(earlier Charge) bool {
	simulated := c.Basis == Counted || c.Basis == Probed || c.Basis == Sampled
	certain := c.Doubt == Doubt{} && earlier.Doubt == Doubt{}
	samePlace := c.Account == earlier.Account && c.Run == earlier.Run && c.Phase == earlier.Phase
	return simulated && certain && samePlace && c.Basis == earlier.Basis
}

// Sum returns the harm to one account.
func (l Ledger) Sum(account Account) (sum Harm) {
	const cancelled = 1e-9 // seconds that rounding leaves where two runs had the same harm
	for _, c := range l {
		if c.Account == account {
			sum = sum.Plus(c.Harm)
		}
	}
	if math.Abs(sum.Seconds) < cancelled {
		sum.Seconds = 0
	}
	if math.Abs(sum.Lasting) < cancelled {
		sum.Lasting = 0
	}
	return sum
}

// Only returns the charges of one account.
func (l Ledger) Only(account Account) Ledger {
	return slices.DeleteFunc(slices.Clone(l), func(c Charge) bool { return c.Account != account })
}

// Without returns the charges of all other accounts.
func (l Ledger) Without(account Account) Ledger {
	return slices.DeleteFunc(slices.Clone(l), func(c Charge) bool { return c.Account == account })
}

// Times returns the ledger with all harm multiplied, as when a day stands for a year.
func (l Ledger) Times(factor float64) Ledger {
	l = slices.Clone(l)
	for i := range l {
		l[i].Harm = l[i].Harm.Times(factor)
	}
	return l
}

// Stretched returns the ledger of a single fault that is longer by some time, all of it skipped. That
// adds a share to the lasting harm.
func (l Ledger) Stretched(share float64, longer time.Duration) Ledger {
	const faulty = 1 // the phase in which the fault is in force
	l = slices.Clone(l)
	for i := range l {
		c, more := &l[i], float64(l[i].Lasting*share)
		c.Seconds, c.Lasting = c.Seconds+more, c.Lasting+more
		if c.Phase > faulty {
			c.At += longer
		} else if c.Basis == Skipped {
			c.For += longer
		}
	}
	return l
}

// As returns the charges of a run as they go into its trial: added if sign is 1, and subtracted if it is -1.
func (l Ledger) As(run Run, sign float64) Ledger {
	l = l.Times(sign)
	for i := range l {
		l[i].Run = run
	}
	return l
}

// Corrected returns the ledger with one more charge, after which the seconds and the bounds of an
// account add up to other ones. The earlier charges stay, so that a reader sees what was overruled, and why.
func (l Ledger) Corrected(account Account, to Harm, why Cause) Ledger {
	sum := l.Sum(account)
	return l.With(Charge{Account: account, Basis: Computed, Harm: Harm{
		Seconds: to.Seconds - sum.Seconds,
		Lasting: to.Lasting - sum.Lasting,
		Doubt:   Doubt{More: to.More - sum.More, Less: to.Less - sum.Less, Why: why},
	}})
}

// String returns one line for each charge, for tests and debugging. Package present words them for users.
func (l Ledger) String() string {
	var text strings.Builder
	for _, c := range l {
		fmt.Fprintf(&text, "%s for %s, %s: %.4g s", sim.FormatDuration(c.At.Round(time.Second)), sim.FormatDuration(c.For.Round(time.Second)), c.Basis, c.Seconds)
		if c.More != 0 || c.Less != 0 {
			fmt.Fprintf(&text, ", or %.0f less to %.0f more", c.Less, c.More)
		}
		if c.Why != nil {
			fmt.Fprintf(&text, " (%s)", c.Why)
		}
		text.WriteByte('\n')
	}
	return text.String()
}
