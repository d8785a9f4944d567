package caveat

import (
	"math"
	"slices"
	"strconv"

	"nines/experiments/internal/platform/digits"
	"nines/sim/words"
)

// A premise is an assumption on which a "met" rests, and which real systems often break. It is part of the
// verdict, so it stands in the first paragraph without taking the place of another caveat.

var premiseCodes = []Code{IndependentReplicas, ZonesNeverFail}

// Outage is a recurring outage of all requests.
type Outage struct {
	Seconds float64 `json:"seconds"` // that each lasts
	PerYear float64 `json:"perYear"`
}

func (o Outage) secondsPerYear() float64 { return o.Seconds * o.PerYear }

// Independence says how far the replicas of a system fail independently.
type Independence string

// The degrees of independence. They are the ID of the caveat.
const (
	Wholly    Independence = ""
	ExceptFew Independence = "except-few" // some fault takes several replicas, but no more than the system can spare
)

// OnReplicas returns the premise that the replicas of some systems fail independently. breakEven would use
// up what is left of the error budget.
func OnReplicas(systems []string, degree Independence, breakEven Outage) Caveat {
	return Caveat{Code: IndependentReplicas, ID: string(degree), Parts: systems}.breakingAt(breakEven)
}

// OnZones returns the premise that some zones never fail.
func OnZones(zones []string, breakEven Outage) Caveat {
	return Caveat{Code: ZonesNeverFail, Parts: zones}.breakingAt(breakEven)
}

// breakingAt rounds the length up and the period down, so that the printed outage misses the goal too.
func (c Caveat) breakingAt(o Outage) Caveat {
	length, lengthUnit := inLargestUnit(o.Seconds, 1, lengthUnits, math.Ceil)
	period, periodUnit := inLargestUnit(secondsInYear/o.PerYear, pluralMin, periodUnits, math.Floor)
	c.Direction, c.BreakEven = Optimistic, o
	c.Values = []string{length + " " + lengthUnit, period, periodUnit}
	if c.ID == string(ExceptFew) {
		c.Values = append(c.Values, ", or only a few at once")
	} else if c.Code == IndependentReplicas {
		c.Values = append(c.Values, "")
	}
	return c
}

const (
	secondsInDay  = 24 * 60 * 60
	secondsInYear = 365.25 * secondsInDay
	pluralMin     = 2
)

type timeUnit struct {
	name    string
	seconds float64
}

var (
	lengthUnits = []timeUnit{{"d", secondsInDay}, {"h", 3600}, {"min", 60}, {"s", 1}}
	periodUnits = []timeUnit{{"years", secondsInYear}, {"days", secondsInDay}, {"hours", 3600}, {"minutes", 60}, {"seconds", 1}}
)

// inLargestUnit prints a time with two significant digits, in the first unit of which it has at least so many.
func inLargestUnit(seconds, least float64, units []timeUnit, round func(float64) float64) (number, unit string) {
	for len(units) > 1 && seconds < least*units[0].seconds {
		units = units[1:]
	}
	count := seconds / units[0].seconds
	scale := math.Pow10(digits.Decimals(count))
	const noise = 1e6 // so that 1.1 is not taken for a little more
	rounded := round(math.Round(count*scale*noise)/noise) / scale
	if scale == 1 {
		return words.Grouped(int64(rounded)), units[0].name
	}
	return strconv.FormatFloat(rounded, 'f', -1, 64), units[0].name
}

// Premises returns the caveats that say what a "met" rests on.
func (l List) Premises() List { return l.Only(premiseCodes...) }

// WithoutPremises returns the others.
func (l List) WithoutPremises() List { return l.Without(premiseCodes...) }

// ProvisoIn returns the premises of one design in a single sentence without names, for a full screen. It
// is empty if there are none.
func (l List) ProvisoIn(lang Language) string {
	var template string
	switch replicas, zones := l.Only(IndependentReplicas) != nil, l.Only(ZonesNeverFail) != nil; {
	case replicas && zones:
		template = "This assumes that replicas fail independently and zones never fail: a total outage of {1} every {2} {3} would miss the goal."
	case replicas:
		template = "This assumes that replicas fail independently: a total outage of {1} every {2} {3} would miss the goal."
	case zones:
		template = "This assumes that zones never fail: a total outage of {1} every {2} {3} would miss the goal."
	default:
		return ""
	}
	first := l.Premises()[0]
	return first.say(lang, template, first.inEnglish(template))
}

// generalised widens each premise so that it is true of all with its code among some premises. Otherwise each
// configuration of a sweep would have a sentence of its own.
func (l List) generalised(among List) List {
	l = slices.Clone(l)
	for i, c := range l {
		alike := among.Only(c.Code)
		if len(alike) < 2 {
			continue
		}
		wide := Caveat{Code: c.Code, Where: c.Where}
		for _, other := range alike {
			wide.ID = max(wide.ID, other.ID)
			for _, part := range other.Parts {
				wide.Parts = words.Once(wide.Parts, part)
			}
			if other.BreakEven.secondsPerYear() > wide.BreakEven.secondsPerYear() {
				wide.BreakEven = other.BreakEven
			}
		}
		if wide.BreakEven != (Outage{}) { // a damaged folder may lack it
			l[i] = wide.breakingAt(wide.BreakEven)
		}
	}
	return l
}
