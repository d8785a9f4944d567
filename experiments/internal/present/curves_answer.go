package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/sim/words"
)

// curve is a line with its axis and its points.
type curve struct {
	CurveLine
	axis   CurveAxis
	points []YearPoint // one for each value
	known  []YearPoint // those with an estimate
	goal   float64     // 0: the points have none, or different ones
}

func (c *Curves) curves(a CurveAxis) (all []curve) {
	for _, l := range a.Lines {
		v := curve{CurveLine: l, axis: a, points: c.on(l)}
		v.known = slices.DeleteFunc(c.on(l), func(p YearPoint) bool { return p.Result == nil })
		if len(v.known) > 0 && v.all(func(p YearPoint) bool { return p.Goal == v.known[0].Goal }) {
			v.goal = v.known[0].Goal
		}
		all = append(all, v)
	}
	return all
}

func (v curve) some(is func(YearPoint) bool) bool { return slices.ContainsFunc(v.known, is) }

func (v curve) all(is func(YearPoint) bool) bool {
	return !v.some(func(p YearPoint) bool { return !is(p) })
}

// byInterest puts the lines first that cross the goal, and then those that reach it.
func byInterest(a, b curve) int {
	rank := func(v curve) int {
		return slices.Index([]bool{v.Crossings != nil, v.some(YearPoint.reaches), len(v.known) > 0, true}, true)
	}
	return rank(a) - rank(b)
}

// where names the values at which the points have some property.
func (v curve) where(is func(YearPoint) bool) string {
	has := func(k int) bool { return k < len(v.points) && v.points[k].Result != nil && is(v.points[k]) }
	var parts []string
	for k := 0; k < len(v.points); k++ {
		if !has(k) {
			continue
		}
		part := v.axis.value(k)
		if v.axis.Places != nil && has(k+1) && has(k+2) && (!v.axis.counts() || v.axis.Places[len(v.points)-1]-v.axis.Places[0] < float64(len(v.points))) {
			for has(k + 1) {
				k++
			}
			part += " to " + v.axis.value(k)
		}
		parts = append(parts, part)
	}
	return few(parts, 6)
}

// quotedOr returns the name of a line in quotes. A study with a single line gives it no name.
func quotedOr(name, unnamed string) string {
	if name == "" {
		return unnamed
	}
	return strconv.Quote(name)
}

func few(names []string, most int) string {
	if len(names) > most {
		return words.Some(names, most)
	}
	return words.List(names, "and")
}

// answer says where a line reaches its goal, and how sure that is.
func (v curve) answer(unit string) string {
	first, doubt := v.sentences(unit)
	return first + "." + doubt
}

// sentences returns the first sentence of the answer without its full stop, and the others with a space before each.
func (v curve) sentences(unit string) (first, others string) {
	who, goal, path := quotedOr(v.Name, "The design"), fmt.Sprintf("%.10g%%", 100*v.goal), report.ShortPath(v.axis.Path)
	switch {
	case len(v.known) == 0:
		return who + " has no estimate", ""
	case v.goal == 0:
		return who + v.extremes(unit) + v.but(), ""
	case v.all(func(p YearPoint) bool { return p.Missed }):
		return fmt.Sprintf("%s misses %s at %s %s%s", who, goal, path, v.where(func(YearPoint) bool { return true }), v.but()), ""
	case !v.some(YearPoint.reaches) && v.some(YearPoint.onlyBounded), !v.some(YearPoint.reaches) && v.some(YearPoint.cannotPass):
		return fmt.Sprintf("Whether %s reaches %s is undecided at %s %s%s", quotedOr(v.Name, "the design"), goal, path, v.where(func(p YearPoint) bool { return !p.Missed }), v.but()), ""
	case !v.some(YearPoint.reaches):
		return fmt.Sprintf("%s is estimated to miss %s%s", who, goal, v.but()),
			fmt.Sprintf(" That is undecided at %s %s.", path, v.where(func(p YearPoint) bool { return !p.Missed }))
	}
	isWide := func(p YearPoint) bool { return p.reaches() && p.bad().High > p.Budget }
	verb, condition, doubt := "reaches", "at "+path+" "+v.where(YearPoint.reaches), ""
	if !v.all(YearPoint.reaches) && !v.some(YearPoint.onlyBounded) && !v.some(YearPoint.cannotPass) {
		condition = "only " + condition
	}
	if v.hasThreshold() {
		if condition, doubt = v.axis.threshold(v.Crossings[0]); v.Crossings[0].loose() {
			verb = "may reach"
		}
	} else if v.some(isWide) {
		verb, doubt = "may reach", " The confidence interval includes a miss at "+v.where(isWide)+"."
	}
	if v.axis.With != nil {
		condition += ", with " + words.List(v.axis.With, "and") + " in lockstep"
	}
	isMet := func(p YearPoint) bool { return p.Met }
	switch {
	case v.some(func(p YearPoint) bool { return p.Met && p.standing() != 0 }):
		doubt += " Downtime alone is within the error budget at " + v.where(isMet) + "."
	case v.all(func(p YearPoint) bool { return p.Met || !p.reaches() }):
		if v.hasThreshold() && !v.axis.counts() { // the crossing itself has no verdict
			doubt += " The goal is met at " + v.where(isMet) + "."
		}
	case v.some(isMet):
		doubt += " Allowing for unobserved failures, the goal is met only at " + v.where(isMet) + "."
	case v.some(func(p YearPoint) bool { missed, _ := p.Verdict(); return !missed }):
		doubt += " Allowing for unobserved failures, that is undecided."
	}
	if v.some(YearPoint.onlyBounded) {
		doubt += " Too little was simulated for an estimate at " + v.where(YearPoint.onlyBounded) + "."
	}
	return fmt.Sprintf("%s %s %s %s%s", who, verb, goal, condition, v.but()), doubt
}

// loose tells whether the interval is sure of the goal only far from a crossing, or nowhere.
func (x Crossing) loose() bool {
	sure := x.Low
	if x.ReachedAbove {
		sure = x.High
	}
	return sure == nil || math.Abs(*sure-x.Value) > math.Abs(x.Value)/4
}

// hasThreshold tells whether the goal is reached at all values on one side of a crossing, and at no other.
func (v curve) hasThreshold() bool {
	for k, p := range v.points {
		if len(v.Crossings) != 1 || p.reaches() != (k > v.Crossings[0].After == v.Crossings[0].ReachedAbove) {
			return false
		}
	}
	return true
}

// but adds to a sentence what the minutes do not show.
func (v curve) but() string {
	if faults := v.faults(); faults != nil {
		return "; it " + words.List(faults, "and")
	}
	return ""
}

// faults returns that as predicates, such as "loses acknowledged data".
func (v curve) faults() (faults []string) {
	for _, p := range v.known {
		for _, r := range p.Rules {
			if r.Missed {
				faults = words.Once(faults, "violates "+r.Text)
			}
		}
	}
	if faults == nil && v.some(func(p YearPoint) bool { return p.Losses > 0 }) {
		faults = append(faults, "loses acknowledged data")
	}
	if v.some(func(p YearPoint) bool { return p.YieldOnly && p.differs() }) {
		faults = append(faults, "leaves some accepted work incomplete")
	}
	if slices.ContainsFunc(v.points, func(p YearPoint) bool { return p.Refused != "" }) {
		faults = append(faults, "has no estimate at some values")
	}
	return faults
}

// extremes tells of the worst and the best point of a line without a goal.
func (v curve) extremes(unit string) string {
	order := func(a, b YearPoint) int { return cmp.Compare(a.bad().Value, b.bad().Value) }
	at := func(p YearPoint) string {
		return v.where(func(q YearPoint) bool { return order(p, q) == 0 })
	}
	worst, best, verb := slices.MaxFunc(v.known, order), slices.MinFunc(v.known, order), "serves"
	for _, p := range v.known { // equal estimates share a sentence, which needs the widest interval
		if order(p, worst) == 0 && p.bad().High > worst.bad().High && len(p.Modes) > 0 {
			worst = p
		}
	}
	if unit != badMinutes {
		verb = "completes"
	}
	text := fmt.Sprintf(" %s %s of a year's requests at %s %s", verb, worst.printedShare(), report.ShortPath(v.axis.Path), at(worst))
	if order(worst, best) != 0 {
		text += fmt.Sprintf(", and %s at %s", best.printedShare(), at(best))
	}
	return text
}

// printedShare includes what was never seen only if the figure does, so that the lines can be compared.
func (p YearPoint) printedShare() string {
	if p.needsUnseen() {
		return yearShare(p.Judged(), "between")
	}
	return availability(p.Judged().Availability)
}

// threshold returns a crossing as a condition, rounded to the safe side, and a sentence on its interval.
func (a CurveAxis) threshold(x Crossing) (condition, interval string) {
	gap := a.Places[x.After+1] - a.Places[x.After]
	condition = "if " + a.Subject + " at most " + a.say(x.Value, gap, math.Floor)
	if x.ReachedAbove {
		condition = "if " + a.Subject + " at least " + a.say(x.Value, gap, math.Ceil)
	}
	isDistribution := func(value string) bool { return strings.Contains(value, "(") }
	if slices.ContainsFunc(a.Values, isDistribution) {
		condition += " on average"
	}
	if n := len(a.Places); !a.interpolates() && (!a.counts() || a.Places[n-1]-a.Places[0] >= float64(n)) {
		condition += ", among the values tried"
	}
	switch {
	case x.Low == nil && x.High == nil:
		return condition, " The 95% confidence interval of this threshold spans all values tried."
	case x.Low == nil:
		interval = "from below the values tried to " + a.say(*x.High, gap, math.Ceil)
	case x.High == nil:
		interval = "from " + a.say(*x.Low, gap, math.Floor) + " to beyond the values tried"
	case *x.Low == *x.High:
		return condition, ""
	default:
		low, high := a.say(*x.Low, gap, math.Floor), a.say(*x.High, gap, math.Ceil)
		_, unit, _ := strings.Cut(high, " ")
		interval = strings.TrimSuffix(low, " "+unit) + " to " + high
	}
	return condition, " The 95% confidence interval of this threshold is " + interval + "."
}

// value names a value of the axis: as a time if it is one, and else as it was written.
func (a CurveAxis) value(k int) string {
	if a.Places == nil || a.Unit != "ns" {
		return a.Values[k]
	}
	gap := a.Places[k] / 10
	for _, other := range a.Places {
		gap = min(gap, cmp.Or(math.Abs(other-a.Places[k]), gap))
	}
	return a.say(a.Places[k], gap, math.Round)
}

var spokenTimes = []struct {
	name string
	size float64
}{{"µs", 1e3}, {"ms", 1e6}, {"s", 1e9}, {"min", 60e9}, {"hour", 3600e9}, {"day", 86400e9}, {"year", 365 * 86400e9}}

// say prints a place with two digits, or with two of a gap that must stay visible.
func (a CurveAxis) say(x, gap float64, round func(float64) float64) string {
	unit, size := a.Unit, 1.0
	for _, u := range spokenTimes {
		if a.Unit == "ns" && (math.Abs(x) >= 2*u.size || stats.Round(x/u.size) == 1 || x == 0 && u.name == "s") {
			unit, size = u.name, u.size
		}
	}
	scale := math.Pow10(max(decimals(x/size), decimals(gap/size)))
	number := strconv.FormatFloat(round(stats.Round(x/size*scale))/scale, 'f', -1, 64)
	switch {
	case unit == "" || unit == "%":
		return number + unit
	case size > 60e9 && number != "1":
		unit += "s"
	}
	return number + " " + unit
}
