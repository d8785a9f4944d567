package ledger_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"nines/experiments/internal/failure/ledger"
)

// crash is the ledger of a fault of an hour, in which a tenth of the requests fail.
func crash() (l ledger.Ledger) {
	return l.With(
		ledger.Charge{Phase: 1, For: 6 * time.Second, Basis: ledger.Counted, Seconds: 5},
		ledger.Charge{Phase: 1, At: 6 * time.Second, For: 4 * time.Second, Basis: ledger.Counted, Seconds: 1},
		ledger.Charge{Phase: 1, At: 10 * time.Second, For: 3590 * time.Second, Basis: ledger.Skipped, Harm: ledger.Harm{Seconds: 359}.AllLasting()},
		ledger.Doubted(ledger.Yield, ledger.Doubt{Why: ledger.WhyErratic}), // is empty
		ledger.Charge{Phase: 2, At: time.Hour, For: 9 * time.Second, Basis: ledger.Counted},
		ledger.Doubted(ledger.Yield, ledger.Doubt{More: 1800, Less: 2, Why: ledger.WhyRefill}),
	)
}

func Example() {
	l := crash()
	sum := l.Sum(ledger.Yield)
	fmt.Printf("%s%v seconds, and at most %v", l, sum.Seconds, sum.Seconds+sum.More)
	// Output:
	// 0s for 10s, counted: 6 s
	// 10s for 3590s, skipped: 359 s
	// 1h for 9s, counted: 0 s
	// 0s for 0s, unknown: 0 s, or 2 less to 1800 more (the refilling of a cache)
	// 365 seconds, and at most 2165
}

func TestSums(t *testing.T) {
	doubt := func(more, less float64) ledger.Doubt {
		return ledger.Doubt{More: more, Less: less, Why: ledger.WhyRefill}
	}
	work := ledger.Charge{Account: ledger.Work, Basis: ledger.Computed, Seconds: 7}
	for name, c := range map[string]struct {
		of   ledger.Ledger
		want ledger.Harm
	}{
		"another account does not count": {crash().With(work), ledger.Harm{Seconds: 365, Lasting: 359, Doubt: doubt(1800, 2)}},
		"a subtracted run swaps bounds":  {crash().As(ledger.NoFault, -1), ledger.Harm{Seconds: -365, Lasting: -359, Doubt: doubt(2, 1800)}},
		"equal runs leave only doubts":   {slices.Concat(crash().Times(0.1), crash().As(ledger.NoFault, -0.1)), ledger.Harm{Doubt: doubt(180.2, 180.2)}},
		"only skipped time is stretched": {crash().Stretched(1, 3590*time.Second), ledger.Harm{Seconds: 724, Lasting: 718, Doubt: doubt(1800, 2)}},
		"a correction reaches its sum":   {crash().Corrected(ledger.Yield, ledger.Harm{Seconds: 5, Doubt: doubt(1, 0)}, ledger.WhyThin), ledger.Harm{Seconds: 5, Doubt: doubt(1, 0)}},
	} {
		if got := c.of.Sum(ledger.Yield); got != c.want {
			t.Errorf("%s: %+v, want %+v", name, got, c.want)
		}
	}
}

func TestStretchingMovesWhatFollows(t *testing.T) {
	l := crash().Stretched(1, time.Hour)
	if l[0].For != 10*time.Second || l[1].At+l[1].For != 2*time.Hour || l[2].At != 2*time.Hour {
		t.Errorf("a fault of two hours has\n%s", l)
	}
}

// The points of a curve share a trial, and each adds its own hazards.
func TestALedgerIsAValue(t *testing.T) {
	shared := slices.Grow(crash(), 1)
	first := shared.With(ledger.Doubted(ledger.Yield, ledger.Doubt{More: 1}))
	shared.With(ledger.Charge{Phase: 1, Basis: ledger.Counted, Seconds: 1}, ledger.Doubted(ledger.Yield, ledger.Doubt{More: 2}))
	shared.Times(2)
	if !slices.Equal(shared, crash()) || first[len(first)-1].More != 1 {
		t.Errorf("the ledgers have become\n%s\n%s", shared, first)
	}
}
