package estimate

import (
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/stats"
)

// Audit is the evidence on one line, for a reader who wants to check it.
type Audit struct {
	Mode    string  `json:"mode"`    // its name in the result
	PerYear float64 `json:"perYear"` // 1 for the time without any fault
	Seconds float64 `json:"seconds"` // that its faults last, on average
	Minutes float64 `json:"minutes"` // of downtime a year

	// Soaked is the share of failures that soaks have put in the place of that of the skipped time; nil if they have not.
	Soaked *float64 `json:"soakedShare,omitempty"`

	Terms  []Term         `json:"terms"`
	Trials []AuditedTrial `json:"trials"`
}

// Term is by how many minutes a year one function of terms.go moves the ends of an interval.
type Term struct {
	Name  string  `json:"name"`
	Below float64 `json:"below"`
	Above float64 `json:"above"`
}

// AuditedTrial is a sample or a soak, with the charges that count against the share of an estimate.
type AuditedTrial struct {
	Soak    bool    `json:"soak,omitempty"`
	Seconds float64 `json:"seconds"` // that its fault lasted, or that it held its state
	Amount          // the sum of the Entries
	Entries []Entry `json:"charges"`
}

// Amount is seconds of downtime, with the bounds that unknown time leaves.
type Amount struct {
	Downtime float64 `json:"downtime"`
	Less     float64 `json:"less,omitempty"`
	More     float64 `json:"more,omitempty"`
}

// Entry is a ledger.Charge, in seconds.
type Entry struct {
	Run    ledger.Run   `json:"run,omitempty"`
	Work   bool         `json:"work,omitempty"` // it is about the work behind answered requests
	At     float64      `json:"at"`
	For    float64      `json:"for"`
	Faults int          `json:"faults"` // in force
	Basis  ledger.Basis `json:"basis"`
	Amount
	Cause string           `json:"cause,omitempty"`
	Draw  *ledger.RareDraw `json:"draw,omitempty"` // if that is the cause
}

// Audit returns that of a line whose mode has a name.
func (l *Line) Audit(name string) Audit {
	a := Audit{Mode: name, PerYear: stats.Round(l.Often.PerYear), Seconds: stats.Round(l.Often.Length), Minutes: stats.Round(l.Minutes), Terms: l.terms()}
	var minutes, bad float64
	for _, group := range l.soaked {
		minutes, bad = minutes+group.minutes, bad+float64(group.minutes*group.value)
	}
	if minutes > 0 {
		a.Soaked = new(stats.Round(bad / minutes))
	}
	for i := range l.Samples {
		a.Trials = append(a.Trials, audited(l.Samples[i].Ledger, l.points[i].Accounts, l.Samples[i].Length))
	}
	for i := range l.Soaks {
		one := audited(l.Soaks[i].Ledger, l.points[0].Accounts, l.Soaks[i].Held.Seconds())
		one.Soak = true
		a.Trials = append(a.Trials, one)
	}
	return a
}

func (l *Line) terms() []Term {
	below, above := Downtime{moments: l.moments}.Margins(stats.Confidence)
	all := []Term{
		{"samplingError", below, above},
		{"fewTrials", l.Below, l.Above},
		{"unsampledFailures", 0, l.Unsampled},
		{"soakError", l.SoakBelow, l.SoakAbove},
		{"untriedIncidents", 0, l.Untried},
		{"guessedDowntime", l.Guessed, 0},
		{"unsimulatedTime", l.Unknown.Less, l.Unknown.More},
		{"unprovokedTime", 0, l.Unprovoked},
		{"unseenOutages", 0, l.Unseen},
	}
	for i := range all {
		all[i].Below, all[i].Above = stats.Round(all[i].Below), stats.Round(all[i].Above)
	}
	return all
}

func audited(l ledger.Ledger, accounts Accounts, seconds float64) AuditedTrial {
	t := AuditedTrial{Seconds: stats.Round(seconds)}
	var sum ledger.Harm
	for _, c := range l {
		harm := accounts.of(c)
		// The charges of the yield cover all time, so those of the work are shown only where there are any.
		if c.Account != ledger.Yield && amountOf(harm) == (Amount{}) {
			continue
		}
		entry := Entry{
			Run: c.Run, Work: c.Account == ledger.Work,
			At: stats.Round(c.At.Seconds()), For: stats.Round(c.For.Seconds()),
			Faults: c.Faults, Basis: c.Basis, Amount: amountOf(harm),
		}
		if c.Why != nil {
			entry.Cause = c.Why.String()
		}
		if draw, forced := c.Why.(ledger.RareDraw); forced {
			entry.Draw = &draw
		}
		t.Entries, sum = append(t.Entries, entry), sum.Plus(harm)
	}
	t.Amount = amountOf(sum)
	return t
}

func amountOf(h ledger.Harm) Amount {
	return Amount{stats.Round(h.Seconds), stats.Round(h.Less), stats.Round(h.More)}
}
