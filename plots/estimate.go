package plots

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// Estimate is a value with an interval around it.
//
// Where nothing was seen, only a bound is known. Of what never happened, the
// time between is +Inf, and Low is what it is at least; its share is 0, and
// High, on an axis of logarithms, what it is at most. That is drawn as an open
// triangle at the bound, which points to where the value is.
type Estimate struct {
	Value float64
	// Low and High bound the interval. There is one if Low ≤ Value ≤ High; it
	// is drawn if it is of at least six replications.
	Low, High float64
	// N is the number of replications behind this value; 0 means that of the
	// figure's provenance.
	N int
}

// hasInterval tells whether the interval is to be drawn.
func (e Estimate) hasInterval(p Provenance) bool {
	return e.isBounded() && !p.of(e).tooFew()
}

// isBounded tells whether there is an interval at all.
func (e Estimate) isBounded() bool { return e.Low <= e.Value && e.Value <= e.High }

// of returns the provenance of one of the figure's values.
func (p Provenance) of(e Estimate) Provenance {
	if e.N > 0 {
		p.N = e.N
	}
	return p
}

// note says why some values have no interval, where they might have one.
func (p Provenance) note(all ...Estimate) string {
	bounded, missing := 0, 0
	for _, e := range all {
		if e.isBounded() {
			bounded++
			if p.of(e).tooFew() {
				missing++
			}
		}
	}
	where := " where"
	switch missing {
	case 0:
		return ""
	case bounded:
		where = ":"
	}
	return fmt.Sprintf("No confidence intervals%s there are fewer than %d runs.", where, replicationsMin)
}

// reach is an estimate in the coordinates of an axis.
type reach struct {
	at        float64 // NaN where there is nothing to draw
	low, high float64 // NaN if there is no interval, infinite where it has no end
	beyond    int     // of a bound: the value is above it (1) or below (−1); 0: it is a value
}

// missing is the reach of what is not there.
var missing = reach{at: math.NaN(), low: math.NaN(), high: math.NaN()}

// reach returns where an estimate lies on an axis.
func (a Axis) reach(e Estimate, p Provenance) reach {
	r := missing
	switch r.at = a.coordinate(e.Value); {
	case e.Value == 0 && a.Scale == Nines:
		r.at, r.beyond = a.coordinate(e.High), 1
		r.low, r.high = r.at, math.Inf(1) // a triangle alone would look like a poor value
	case e.Value == 0 && a.Scale == Logarithmic:
		r.at, r.beyond = a.coordinate(e.High), -1
	case math.IsInf(e.Value, 1) && a.Scale != Nines:
		r.at, r.beyond = a.coordinate(e.Low), 1
	case e.hasInterval(p):
		r.low, r.high = a.interval(e)
	}
	return r
}

// isDrawn tells whether there is anything to draw.
func (r reach) isDrawn() bool { return drawable(r.at) }

// hasInterval tells whether there is an interval to draw.
func (r reach) hasInterval() bool { return !math.IsNaN(r.low) && !math.IsNaN(r.high) }

// stretches returns the runs of neighbours that are all ok.
func stretches[T any](all []T, ok func(T) bool) (runs [][]T) {
	for i, one := range all {
		switch last := len(runs) - 1; {
		case !ok(one):
		case i > 0 && ok(all[i-1]):
			runs[last] = append(runs[last], one)
		default:
			runs = append(runs, []T{one})
		}
	}
	return runs
}

// isBound tells whether it is a bound that is drawn.
func (r reach) isBound() bool { return r.isDrawn() && r.beyond != 0 }

// bounding explains the open triangles.
const bounding = "Open triangles: only a bound is known; the value lies where they point."

// cells prints the value, its interval and the replications.
func (e Estimate) cells(p Provenance) []string {
	cells := []string{cell(e.Value), "", "", ""}
	if e.isBounded() {
		cells[1], cells[2] = cell(e.Low), cell(e.High)
	}
	if n := p.of(e).N; n > 0 {
		cells[3] = strconv.Itoa(n)
	}
	return cells
}

// Provenance says where the numbers of a figure come from. It ends the caption
// of each figure, always in the same words. The zero value says nothing.
type Provenance struct {
	N      int    // replications behind each value
	Method string // of the intervals: "95 % intervals by Student's t"
	Seed   uint64
	// Scenario and Hash name what was run, and its bytes.
	Scenario, Hash string
}

// replicationsMin is the least number of replications that an interval is
// drawn of: with fewer it says more of its method than of the data.
const replicationsMin = 6

// String returns the words of the caption.
func (p Provenance) String() string {
	if p == (Provenance{}) {
		return ""
	}
	var parts []string
	if p.N > 0 {
		parts = append(parts, plural(p.N, "run"))
	}
	if p.Method != "" && !p.tooFew() {
		parts = append(parts, p.Method)
	}
	parts = append(parts, fmt.Sprintf("seed %d", p.Seed))
	if p.Scenario != "" {
		parts = append(parts, "scenario "+p.Scenario)
	}
	if p.Hash != "" {
		parts = append(parts, "hash "+p.Hash)
	}
	return strings.Join(parts, "; ") + "."
}

// tooFew tells whether there are too few replications for intervals. Whoever
// does not say how many there are is trusted.
func (p Provenance) tooFew() bool { return p.N > 0 && p.N < replicationsMin }

func plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
