package chart

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/platform/spread"
	"nines/experiments/internal/scenarios/axes"
	"nines/plots"
	"nines/sim/dist"
)

// What decides the scale of an axis.
const (
	tensOfPercent = 0.2 // a difference of shares from which on equal steps suit them
	oneNine       = 0.1 // shares that fail
	twoNines      = 0.01
)

var scales = map[string]plots.Scale{axes.Linear: plots.Linear, axes.Log: plots.Logarithmic, axes.Nines: plots.Nines}

// chosen returns the author's scale, or else the one that suits the values if the range allows it.
func chosen(own string, r axes.Range, suited plots.Scale) plots.Scale {
	if scale, ok := scales[own]; ok {
		return scale
	}
	if suited == plots.Logarithmic && !r.SuitsLogarithms() {
		return plots.Linear
	}
	return suited
}

// areMostlyTiny tells whether equal steps would show nearly all of some shares as 0, although they
// differ by decades.
func areMostlyTiny(shares []float64) bool {
	positive := slices.DeleteFunc(slices.Clone(shares), func(v float64) bool { return v <= 0 })
	tiny := slices.DeleteFunc(slices.Clone(positive), func(v float64) bool { return v > twoNines })
	least, most, _ := spread.Span(tiny)
	return 4*len(tiny) >= 3*len(positive) && most >= 100*least
}

// scaleOfShares returns the scale that suits some shares. failing are the rest of each, which keep
// the digits of many nines.
func scaleOfShares(shares, failing []float64) plots.Scale {
	if len(shares) == 0 {
		return plots.Linear
	}
	isSpread := slices.Max(shares)-slices.Min(shares) >= tensOfPercent
	least, most, somePerfect := spread.Span(failing)
	differAboveOneNine := most <= oneNine && most >= 2*least && !somePerfect
	switch {
	case isSpread && areMostlyTiny(failing), !isSpread && (least <= twoNines || differAboveOneNine):
		return plots.Nines
	case isSpread && areMostlyTiny(shares), !isSpread && spread.AreWide(shares):
		return plots.Logarithmic
	}
	return plots.Linear
}

// complements returns 1 minus each share.
func complements(shares []float64) (rest []float64) {
	for _, v := range shares {
		rest = append(rest, 1-v)
	}
	return rest
}

// scaleAlong returns the scale of the rising values of a study's axis. An author chose them, so their
// spacing tells what was meant: 1, 2, 4, 8 are factors, and 5, 10, 15 … 100 are steps.
func scaleAlong(own string, r axes.Range, d axes.Dimension, numbers []float64) plots.Scale {
	suited := plots.Linear
	if rest := complements(numbers); d == axes.Share && len(rest) > 0 && rest[0] <= oneNine+1e-9 {
		if slices.Reverse(rest); growByFactors(rest) {
			suited = plots.Nines
		}
	} else if growByFactors(numbers) {
		suited = plots.Logarithmic
	}
	return chosen(own, r, suited)
}

// growByFactors tells whether rising numbers belong on a logarithmic axis. That goes by the room that
// the two closest ones get there, against equal steps.
func growByFactors(numbers []float64) bool {
	hasZero := len(numbers) > 0 && numbers[0] == 0
	if hasZero {
		numbers = numbers[1:]
	}
	if len(numbers) < 2 || numbers[0] <= 0 {
		return false
	}
	least, most := numbers[0], numbers[len(numbers)-1]
	step, factor := most-least, most/least
	for i := 1; i < len(numbers); i++ {
		step, factor = min(step, numbers[i]-numbers[i-1]), min(factor, numbers[i]/numbers[i-1])
	}
	gain := dist.Log(factor) / dist.Log(most/least) / (step / (most - least))
	if hasZero {
		return spread.AreWide(numbers) && gain >= 2
	}
	return gain >= 2 || spread.AreWide(numbers) && gain >= 0.5
}

// factorOf is what values are multiplied by in a figure: shares are drawn in per cent.
func factorOf(d axes.Dimension) float64 {
	if d == axes.Share {
		return 100
	}
	return 1
}

// rangeOf converts the ends that are given.
func rangeOf(r axes.Range, convert func(float64) float64) (drawn plots.Range) {
	if !math.IsInf(r.From, 0) {
		drawn.From = new(convert(r.From))
	}
	if !math.IsInf(r.To, 0) {
		drawn.To = new(convert(r.To))
	}
	return drawn
}

// Quantity is what an axis of a figure measures.
type Quantity struct {
	Label      string // for the picture, without the unit of shares and times
	TableLabel string // likewise, for the table
	Dimension  axes.Dimension
	// Failing says that the values are the shares that fail, and the axis names the rest.
	Failing bool
	// IsRare says that shares are drawn as plain numbers, and times in years.
	IsRare bool
	// AreBars says that lengths show the values. These have their numbers beside them, and need no logarithms.
	AreBars bool
	// Usual is the name of the scale if the author chooses none. Empty: the one that suits the values.
	Usual string
	Edge  string  // what it means that a value has no place on the scale; empty: the plot's own words
	Goal  float64 // in the unit of the Dimension, and never Failing; 0 is none
}

// Scaled is the axis of a quantity.
type Scaled struct {
	plots.Axis
	factor float64
}

// Drawn converts an estimate for the axis.
func (a Scaled) Drawn(e plots.Estimate) plots.Estimate {
	e.Value, e.Low, e.High = a.factor*e.Value, a.factor*e.Low, a.factor*e.High
	return e
}

// Y returns the upright axis for some estimates. Shares are parts of one, and times nanoseconds.
func (s *Style) Y(q Quantity, all []plots.Estimate) Scaled {
	return s.viewed("y", s.View.Y, s.comingY(q), q, all)
}

// X is Y for a lower axis that has a measure too.
func (s *Style) X(q Quantity, all []plots.Estimate) Scaled {
	return s.viewed("x", s.View.X, s.Labels.X, q, all)
}

func (s *Style) viewed(axis string, view experiments.AxisView, own string, q Quantity, all []plots.Estimate) Scaled {
	a, err := s.scaled(q, all, view, own)
	if s.refuse(axis, err) {
		a, _ = s.scaled(q, all, experiments.AxisView{}, own)
	}
	return a
}

// scaled returns the axis under a view. own is the author's label for it, or empty.
func (s *Style) scaled(q Quantity, all []plots.Estimate, view experiments.AxisView, own string) (Scaled, error) {
	view.Scale = cmp.Or(view.Scale, q.Usual)
	r, err := axes.ReadView(view, q.Dimension)
	named, failing := q.values(all)
	a := Scaled{factor: factorOf(q.Dimension)}
	suited := q.suitedScale(r, named, failing)
	if q.AreBars && suited == plots.Logarithmic {
		suited = plots.Linear
	}
	a.Scale = chosen(view.Scale, r, suited)
	a.Durations, a.Unavailabilities, a.Percents = q.Dimension == axes.Time && !q.IsRare, q.Failing, q.Dimension == axes.Share && !q.Failing
	unit := ""
	switch {
	case q.Failing:
		a.factor = 1
	case q.IsRare && q.Dimension == axes.Time:
		u := unitOfRareTimes(own)
		a.factor, unit = 1/u.size, u.many
	case q.IsRare && a.Scale != plots.Nines:
		a.factor = 1
	case q.Dimension == axes.Share:
		unit = "%"
		if _, most, _ := spread.Span(named); most >= 0.5 && a.Scale == plots.Linear {
			a.High = 100 // the wall that such shares are seen against
		}
	}
	a.Label, a.TableLabel, a.Edge = withUnit(q.Label, unit), withUnit(q.TableLabel, unit), q.Edge
	if a.Scale == plots.Nines {
		a.Label = q.Label // the plot chooses between per cent and a count of nines
	}
	convert := func(v float64) float64 {
		if q.Failing {
			return failingShare(v)
		}
		return a.factor * v
	}
	a.Range = rangeOf(r, convert)
	if q.Goal != 0 {
		a.Goal = convert(q.Goal)
	}
	return a, cmp.Or(err, someShown(r, a.Scale, named), tooLong(r, a.Durations))
}

// unitOfRareTimes returns years, or the unit that the author's label states.
func unitOfRareTimes(label string) timeUnit {
	stated := plots.LabelUnit(label)
	for _, u := range timeUnits {
		if u.many == stated {
			return u
		}
	}
	return timeUnits[0]
}

// failingShare returns 1 minus a share that an author has written, without the error of that subtraction.
func failingShare(share float64) float64 {
	const places = 1e15
	return math.Round((1-share)*places) / places
}

// values returns the numbers that the axis names, and the rest of each if they are shares.
func (q Quantity) values(all []plots.Estimate) (named, failing []float64) {
	for _, e := range all {
		if !math.IsNaN(e.Value) {
			named = append(named, e.Value)
		}
	}
	if q.Failing {
		return complements(named), named
	}
	return named, complements(named)
}

// suitedScale returns the scale that suits the values within a range.
func (q Quantity) suitedScale(r axes.Range, named, failing []float64) plots.Scale {
	var shown, rest []float64
	for i, v := range named {
		if r.Holds(v) {
			shown, rest = append(shown, v), append(rest, failing[i])
		}
	}
	if q.Dimension == axes.Share {
		if q.Goal != 0 { // it needs a place that can be told from 100 %
			shown, rest = append(shown, q.Goal), append(rest, failingShare(q.Goal))
		}
		return scaleOfShares(shown, rest)
	}
	return spread.Scale(shown)
}
