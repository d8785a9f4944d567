package trial

import (
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/sim"
)

// books is the ledger of a run, with what it needs to date a charge.
type books struct {
	ledger      ledger.Ledger
	untilChange ledger.Ledger // as it was when a blow last began or ended
	opened      sim.Time      // the warm-up ended
	changes     int           // since then
	change      int           // the place of the latest among those of the trial
	skips       []skippedPhase
}

// place is an instant of a run, as its ledger dates it.
type place struct {
	phase, faults int
	elapsed       time.Duration
}

// openBooks begins a new ledger. Nothing before now counts.
func (w *watch) openBooks() { w.books = books{opened: w.now().Add(w.skipped)} }

// elapsed returns the time since the books were opened, with that which was skipped.
func (w *watch) elapsed() time.Duration { return w.now().Add(w.skipped).Sub(w.opened) }

func (w *watch) place() place { return place{w.changes, len(w.inForce), w.elapsed()} }

// book adds a charge about the run as a whole, or one that has its own time.
func (w *watch) book(c ledger.Charge) { w.ledger = w.ledger.With(c) }

// bookAt adds a charge whose time begins at a place.
func (w *watch) bookAt(at place, c ledger.Charge) {
	c.Phase, c.Faults, c.At = at.phase, at.faults, at.elapsed
	w.book(c)
}

// doubt adds one about the yield of the run as a whole.
func (w *watch) doubt(d ledger.Doubt) { w.book(ledger.Doubted(ledger.Yield, d)) }

// harm returns that to the yield so far.
func (w *watch) harm() ledger.Harm { return w.ledger.Sum(ledger.Yield) }

// assume charges time that was not simulated at the real load, as if such a share of its requests had failed.
func (w *watch) assume(at place, basis ledger.Basis, share float64, d time.Duration) {
	bad := ledger.Harm{Seconds: float64((share - w.usual.Share()) * w.worth(d))}
	if basis == ledger.Skipped {
		bad = bad.AllLasting()
	}
	w.bookAt(at, ledger.Charge{For: d, Basis: basis, Harm: bad})
	w.out.partial = w.out.partial || share > 0 && share < 1
}

// bookGap adds some harm to an account for the time of a gap.
func (w *watch) bookGap(g *gap, account ledger.Account, harm ledger.Harm) {
	basis := ledger.Skipped
	if g.thin {
		basis = ledger.Sampled
	}
	w.bookAt(g.place, ledger.Charge{Account: account, For: steady.Span(g.length), Basis: basis, Harm: harm})
}
