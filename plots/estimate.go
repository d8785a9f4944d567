package plots

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// Estimate is a value with an interval around it.
//
// Where nothing was seen, the time between events is +Inf, and Low is what it is
// at least; their share is 0, and High is what it is at most. If the scale has no
// place for such a value, it is an open marker on the edge of the axis.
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
	at        float64 // NaN where there is nothing to draw, infinite on an edge
	low, high float64 // NaN if there is no interval, infinite where it has no end
}

// missing is the reach of what is not there.
var missing = reach{at: math.NaN(), low: math.NaN(), high: math.NaN()}

// reach returns where an estimate lies on an axis.
func (a Axis) reach(e Estimate, p Provenance) reach {
	r := missing
	r.at = a.position(e.Value)
	// A value on an edge says little without its bound, however few the runs are.
	if isOnEdge := math.IsInf(r.at, 0); e.hasInterval(p) || isOnEdge && e.isBounded() {
		r.low, r.high = a.interval(e)
	}
	return r
}

// isDrawn tells whether there is anything to draw.
func (r reach) isDrawn() bool { return !math.IsNaN(r.at) }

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
	// Subset says which part of the results the figure shows, if not all: "MTTF 30 days". It stands below the
	// title, and stays if that is left out.
	Subset string
	// Caveat is what could overturn the title. It begins the caption, and is never left out where
	// the title stands.
	Caveat string
}

// replicationsMin is the least number of replications that an interval is
// drawn of: with fewer it says more of its method than of the data.
const replicationsMin = 6

// String returns the words of the caption.
func (p Provenance) String() string {
	if p == (Provenance{Subset: p.Subset, Caveat: p.Caveat}) {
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

// brief is String without the details of the method, and without what was run.
func (p Provenance) brief() string {
	p.Method, _, _ = strings.Cut(p.Method, ":")
	p.Scenario, p.Hash = "", ""
	return p.String()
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
