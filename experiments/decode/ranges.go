package decode

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

const (
	rangesMax = 50 // of one variant
	middle    = 0.5
)

// rangeSyntax matches a whole value, or an argument of a distribution. The groups are the
// range and its two ends.
var rangeSyntax = regexp.MustCompile(`(?:^|[(,: ])(([-+]?\d[^\s,()]*?(?: [\pL%][\pL/]*)?) *\.\. *([^\s,():]*(?: [\pL%][\pL/]*)?))`)

// spacedCompound matches 1h 30m, of which rangeSyntax would take only a part.
var spacedCompound = regexp.MustCompile(`\d ?\pL+ +\d`)

// holdsRange matches a value with a range in it, outside the quoted name of a file.
var holdsRange = regexp.MustCompile(`^[^"]*[\w%]\.\.\d`)

// span is a range that has been read.
type span struct {
	ends      [2]string
	low, high float64 // nanoseconds, or in the unit
	unit      string
	isTime    bool
}

func parseSpan(low, high string) (span, error) {
	s := span{ends: [2]string{low, high}}
	a, errLow := dist.ParseSpan(low)
	b, errHigh := dist.ParseSpan(high)
	if s.isTime = errLow == nil && errHigh == nil; s.isTime {
		s.low, s.high = a, b
	} else {
		s.unit = strings.TrimLeft(low, "+-.0123456789e")
		number, same := strings.CutSuffix(high, s.unit)
		s.low, errLow = strconv.ParseFloat(strings.TrimSuffix(low, s.unit), 64)
		if s.high, errHigh = strconv.ParseFloat(number, 64); !same {
			errHigh = strconv.ErrSyntax
		}
	}
	switch {
	case cmp.Or(errLow, errHigh) != nil || strings.HasPrefix(high, "."):
		return s, errors.New("a range needs two times, or two numbers with the same unit: 30m..4h, 1%..5%")
	case !(s.low < s.high):
		return s, errors.New("a range goes from a smaller value to a larger one")
	}
	return s, nil
}

// value implements experiments.Range.Value.
func (s span) value(place float64) string {
	if place == 0 || place == 1 {
		return s.ends[int(place)]
	}
	v, digits := s.low+float64(place*(s.high-s.low)), 3
	if place == middle {
		digits = 12
	} else if s.high-s.low < math.Abs(v)/10 {
		digits = 6
	}
	unit := s.unit
	if s.isTime {
		if place == middle || v < 1e3 {
			return dist.FormatSpan(v)
		}
		for _, unit = range []string{"y", "d", "h", "m", "s", "ms", "us"} {
			if one, _ := sim.ParseDuration("1" + unit); v >= float64(one) {
				v /= float64(one)
				break
			}
		}
	}
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', digits, 64), 64) // printed just now
	return strconv.FormatFloat(v, 'f', -1, 64) + unit
}

// settling replaces the ranges in a tree by values.
type settling struct {
	*decoder
	place func(number int) float64 // of each range, in the order of the file
	found []experiments.Range
}

func (d *decoder) settle(faults *document.Node, place func(int) float64) (*document.Node, []experiments.Range) {
	s := &settling{decoder: d, place: place}
	faults = s.node(faults, "faults")
	return faults, s.found
}

func (s *settling) node(n *document.Node, path string) *document.Node {
	if n == nil {
		return nil
	}
	settled := *n
	settled.Entries = slices.Clone(n.Entries)
	for i, e := range n.Entries {
		if isTarget := strings.Count(path, ".") == 1 && s.registry.Fault(e.Key.Text) != nil && len(s.possible([]string{e.Key.Text}, n)) > 0; !isTarget {
			settled.Entries[i].Value = s.node(e.Value, path+"."+e.Key.Text)
		}
	}
	if strings.Contains(n.Text, "..") {
		settled.Text = document.Read(s.Reader.Reader, n, "", func(text string) (string, error) { return s.text(text, path) })
	}
	return &settled
}

func (s *settling) text(text, path string) (settled string, err error) {
	done := 0
	for _, at := range rangeSyntax.FindAllStringSubmatchIndex(text, rangesMax+1) {
		span, err := parseSpan(text[at[4]:at[5]], text[at[6]:at[7]])
		if spacedCompound.MatchString(text) {
			err = errors.New("write each end of a range without spaces between its units: 1h30m..4h")
		}
		if len(s.found) == rangesMax {
			err = fmt.Errorf("too many ranges: at most %d", rangesMax)
		}
		if err != nil {
			return "", placed(text, at[2], "%w", mistake.Error{Kind: mistake.Explained, Message: err.Error()})
		}
		settled, done = settled+text[done:at[2]]+span.value(s.place(len(s.found))), at[3]
		s.found = append(s.found, experiments.Range{Path: path, Text: text[at[2]:at[3]], Value: span.value})
	}
	return settled + text[done:], nil
}

// rangedFaults reads the faults with each range at its middle. Both ends must be right too.
func (d *decoder) rangedFaults(s *experiments.Scenario, tree, faults *document.Node) {
	before := d.Reports()
	middles, ranges := d.settle(faults, func(int) float64 { return middle })
	if ranges != nil {
		s.Resolved = d.Apply(s.Resolved, document.NewEntry("faults", middles))
	}
	for end := 0.0; end <= 1 && ranges != nil && d.Reports() == before; end++ {
		trial := *s
		ends, _ := d.settle(faults, func(int) float64 { return end })
		d.fittedFaults(&trial, ends)
	}
	if d.Reports() > before { // the middle would repeat the error with a value that nobody wrote
		d.fine(func(d *decoder) { d.fittedFaults(s, middles) })
		return
	}
	d.fittedFaults(s, middles)
	for i := range ranges {
		ranges[i].At = func(place float64) (*experiments.Scenario, error) {
			places := slices.Repeat([]float64{middle}, len(ranges))
			places[i] = place
			again := d.another()
			settled, _ := again.settle(faults, func(k int) float64 { return places[k] })
			return again.variant(s.Name, again.Apply(tree, document.NewEntry("faults", settled)), asked{}), again.Err()
		}
	}
	s.Ranges = ranges
}

// rangeRemarks says which values stand for the ranges.
func rangeRemarks(f *experiments.File) (remarks []string) {
	for _, s := range f.Scenarios() {
		for _, r := range s.Ranges {
			remarks = words.Once(remarks, fmt.Sprintf("%s: using %s, the middle of %s", r.Path, r.Value(middle), r.Text))
		}
	}
	return remarks
}
