package present

import (
	"fmt"
	"math"
	"strconv"

	"nines/experiments/find"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/sim/words"
)

// This file presents the costs of the designs that find compares. A design has a Price if its cost is
// measured in simulations, and is Unpriced until that has happened. Best is the cheapest design known to
// meet the goals, Open the cheapest undecided one, and Next the runner-up or the nearest miss. Rivals may
// meet the goals at a cost indistinguishable from that of Best. stats.Nine prints nine significant digits.

// costOf prints the cost of a candidate, with its interval if it is measured.
func costOf(c *find.Candidate) string {
	p := c.Price
	switch {
	case c.Unpriced():
		return "unknown"
	case p == nil || p.Low == p.High:
		return stats.Nine(c.Cost)
	}
	half := report.Half(p.Interval)
	return fmt.Sprintf("%s [%s, %s]", within(p.Value, half), within(p.Low, half), within(p.High, half))
}

// within formats x down to the second significant digit of half, the half-width of its confidence
// interval.
func within(x, half float64) string {
	if half <= 0 {
		return stats.Nine(x)
	}
	return strconv.FormatFloat(x, 'f', int(min(12, max(0, 1-math.Floor(math.Log10(half))))), 64)
}

// extraCost prints how much more one candidate costs than another.
func extraCost(c, than *find.Candidate) string {
	measured := c.Price != nil && than.Price != nil
	uncertain := measured && (c.Price.Low != c.Price.High || than.Price.Low != than.Price.High)
	if !uncertain {
		return stats.Nine(c.Cost - than.Cost)
	}
	return "about " + within(c.Cost-than.Cost, max(report.Half(c.Price.Interval), report.Half(than.Price.Interval)))
}

// closeCosts returns the headline for a search whose best design has rivals. r.Rivals must not be
// empty.
func closeCosts(r *find.Result, goal string) string {
	others := nameWithCost(r.Rivals[0])
	if more := len(r.Rivals) - 1; more > 0 {
		others += " and " + words.Count(more, "other design")
	}
	return fmt.Sprintf("%s meets %s at the lowest measured cost, but that cost is statistically indistinguishable from the cost of %s.", nameWithCost(r.Best), goal, others)
}

// costNotes returns the notes on measured costs that are too close to rank, or were never measured.
func costNotes(r *find.Result, chosen *find.Candidate) (notes []string) {
	if chosen.Price == nil {
		return nil
	}
	if r.Rivals != nil {
		notes = append(notes, "A larger --budget may show which is cheaper, unless the costs differ by less than 1%.")
	}
	if r.Open != nil && r.Open.Unpriced() {
		notes = append(notes, "The simulation limit (--budget) was reached before every design's cost was measured. A design of unknown cost may be the cheapest.")
	}
	return notes
}
