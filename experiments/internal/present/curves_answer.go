package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/answer"
	"nines/experiments/report"
	"nines/sim/words"
)

// This file words the answer of sweep --year. A point is one configuration of the sweep. A line joins the
// points that differ in only one axis, and a Crossing is where its downtime equals the error budget
// (Budget). The Places of an axis are the numeric positions of its values, and nil for categories. A
// YieldOnly goal counts responses and ignores asynchronous work.

// curve is a line with its axis and its points.
type curve struct {
	answer.CurveLine
	axis       answer.CurveAxis
	points     []answer.YearPoint // one for each value
	withResult []answer.YearPoint
	goal       float64 // 0: the points have none, or different ones

	omitsLoss bool // its sentences omit data loss, because a caveat beside them states it
}

// curves resolves the stored lines of an axis into their configurations.
func (c curvesView) curves(a answer.CurveAxis) (all []curve) {
	for _, l := range a.Lines {
		v := curve{CurveLine: l, axis: a, points: c.PointsOn(l)}
		v.withResult = slices.DeleteFunc(c.PointsOn(l), func(p answer.YearPoint) bool { return p.Result == nil })
		if len(v.withResult) > 0 && v.all(func(p answer.YearPoint) bool { return p.Goal == v.withResult[0].Goal }) {
			v.goal = v.withResult[0].Goal
		}
		all = append(all, v)
	}
	return all
}

// some reports whether any configuration with a result satisfies is.
func (v curve) some(is func(answer.YearPoint) bool) bool {
	return slices.ContainsFunc(v.withResult, is)
}

// all reports whether every configuration with a result satisfies is.
func (v curve) all(is func(answer.YearPoint) bool) bool {
	return !v.some(func(p answer.YearPoint) bool { return !is(p) })
}

// goalCrossingFirst orders lines for display: those that cross the goal, then those that reach it, then
// others with a result, then the rest.
func goalCrossingFirst(a, b curve) int {
	rank := func(v curve) int {
		return slices.Index([]bool{v.Crossings != nil, v.some(answer.YearPoint.EstimateMeetsGoal), len(v.withResult) > 0, true}, true)
	}
	return rank(a) - rank(b)
}

// where lists the axis values whose configurations satisfy is. Three or more consecutive values become a
// range, such as "3 days to 30 days".
func (v curve) where(is func(answer.YearPoint) bool) string {
	const partsMax = 6 // keeps the sentence readable
	canAbbreviate := v.axis.Places != nil && (!v.axis.IsCount() || v.axis.IsConsecutive())
	has := func(k int) bool { return k < len(v.points) && v.points[k].Result != nil && is(v.points[k]) }
	var parts []string
	for k := 0; k < len(v.points); k++ {
		if !has(k) {
			continue
		}
		part := v.axis.ValueLabel(k)
		if startsRange := has(k+1) && has(k+2); canAbbreviate && startsRange {
			for has(k + 1) {
				k++
			}
			part += " to " + v.axis.ValueLabel(k)
		}
		parts = append(parts, part)
	}
	return english.upTo(parts, partsMax)
}

// quotedOr returns the name of a line in quotes. A study with a single line gives it no name.
func quotedOr(name, unnamed string) string {
	if name == "" {
		return unnamed
	}
	return strconv.Quote(name)
}

// paragraph says where a line reaches its goal, and how sure that is.
func (v curve) paragraph(unit string) string {
	first, uncertainty := v.sentences(unit)
	return first + "." + uncertainty
}

// sentences returns the answer for a line in two pieces. first has no full stop, so that it can be a
// figure's title. others has the qualifications, each with a leading space.
func (v curve) sentences(unit string) (first, others string) {
	who, goal, path := quotedOr(v.Name, "The design"), fmt.Sprintf("%.10g%%", 100*v.goal), report.ShortPath(v.axis.Path)
	// Unknown: too few trials for a point estimate, an unmodelled architecture, or possibly missing calls.
	hasUnknowns := v.some(answer.YearPoint.HasOnlyInterval) || v.some(answer.YearPoint.CannotPass)
	switch {
	case len(v.withResult) == 0:
		return who + " has no estimate", ""
	case v.goal == 0:
		return who + v.extremes(unit) + v.shortcomingsClause(), ""
	case v.all(func(p answer.YearPoint) bool { return p.Missed }):
		return fmt.Sprintf("%s misses %s for %s = %s%s", who, goal, path, v.where(func(answer.YearPoint) bool { return true }), v.shortcomingsClause()), ""
	case !v.some(answer.YearPoint.EstimateMeetsGoal) && hasUnknowns:
		return fmt.Sprintf("Whether %s reaches %s is undecided for %s = %s%s", quotedOr(v.Name, "the design"), goal, path, v.where(func(p answer.YearPoint) bool { return !p.Missed }), v.shortcomingsClause()), ""
	case !v.some(answer.YearPoint.EstimateMeetsGoal):
		return fmt.Sprintf("%s is estimated to miss %s%s", who, goal, v.shortcomingsClause()),
			fmt.Sprintf(" That is undecided for %s = %s.", path, v.where(func(p answer.YearPoint) bool { return !p.Missed }))
	}
	isWide := func(p answer.YearPoint) bool { return p.EstimateMeetsGoal() && p.Downtime().High > p.Budget }
	verb, condition, uncertainty := "reaches", "for "+path+" = "+v.where(answer.YearPoint.EstimateMeetsGoal), ""
	if !v.all(answer.YearPoint.EstimateMeetsGoal) && !hasUnknowns {
		condition = "only " + condition
	}
	if v.hasThreshold() {
		condition, uncertainty = threshold(v.axis, v.Crossings[0])
		if isLoose(v.Crossings[0]) {
			verb = "may reach"
		}
	} else if v.some(isWide) {
		verb, uncertainty = "may reach", " The confidence interval includes a miss at "+v.where(isWide)+"."
	}
	if v.axis.With != nil {
		condition += ", with " + words.List(v.axis.With, "and") + " in lockstep"
	}
	uncertainty += v.whereMet()
	if v.some(answer.YearPoint.HasOnlyInterval) {
		uncertainty += " Too little was simulated for an estimate at " + v.where(answer.YearPoint.HasOnlyInterval) + "."
	}
	return fmt.Sprintf("%s %s %s %s%s", who, verb, goal, condition, v.shortcomingsClause()), uncertainty
}

// whereMet returns a sentence, with a leading space, on where the goal is met rather than only reached
// by the estimate. It is empty if the first sentence of the answer already implies that.
func (v curve) whereMet() string {
	isMet := func(p answer.YearPoint) bool { return p.Met }
	switch {
	case v.some(func(p answer.YearPoint) bool { return p.Met && p.Standing() != answer.StandsMet }): // another expectation is not met
		return " Downtime alone is within the error budget at " + v.where(isMet) + "."
	case v.all(func(p answer.YearPoint) bool { return p.Met || !p.EstimateMeetsGoal() }):
		if v.hasThreshold() && !v.axis.IsCount() { // the crossing itself has no verdict
			return " The goal is met at " + v.where(isMet) + "."
		}
	case v.some(isMet):
		return " Allowing for unobserved failures, the goal is met only at " + v.where(isMet) + "."
	case v.some(func(p answer.YearPoint) bool { return p.Verdict() != answer.Missed }):
		return " Allowing for unobserved failures, that is undecided."
	}
	return ""
}

// isLoose reports whether a threshold is too uncertain to say "reaches": the whole confidence interval is
// within the error budget only far from it, or nowhere.
func isLoose(x answer.Crossing) bool {
	const distanceMax = 0.25 // heuristic, relative to the threshold
	sure := x.Low
	if x.ReachedAbove {
		sure = x.High
	}
	return sure == nil || math.Abs(*sure-x.Value) > distanceMax*math.Abs(x.Value)
}

// hasThreshold tells whether the goal is reached at all values on one side of a crossing, and at no other.
func (v curve) hasThreshold() bool {
	if len(v.Crossings) != 1 {
		return false
	}
	x := v.Crossings[0]
	for k, p := range v.points {
		// The crossing lies between the values with indexes After and After+1.
		onReachingSide := (k > x.After) == x.ReachedAbove
		if p.EstimateMeetsGoal() != onReachingSide {
			return false
		}
	}
	return true
}

// shortcomingsClause returns the line's shortcomings as a clause to append to a sentence, or "".
func (v curve) shortcomingsClause() string {
	if shortcomings := v.shortcomings(); shortcomings != nil {
		return "; it " + words.List(shortcomings, "and")
	}
	return ""
}

// shortcomings lists the problems of a line that its downtime does not show, as verb phrases such as "loses
// acknowledged data".
func (v curve) shortcomings() (shortcomings []string) {
	for _, p := range v.withResult {
		for _, r := range p.Rules {
			if r.Missed {
				shortcomings = words.Once(shortcomings, "violates "+r.Text)
			}
		}
	}
	statesLoss := !v.omitsLoss && v.some(func(p answer.YearPoint) bool { return p.Losses > 0 })
	if shortcomings == nil && statesLoss {
		shortcomings = append(shortcomings, "loses acknowledged data")
	}
	if v.some(func(p answer.YearPoint) bool { return p.YieldOnly && p.AsyncWorkAddsDowntime() }) {
		shortcomings = append(shortcomings, "leaves some accepted work incomplete")
	}
	if slices.ContainsFunc(v.points, func(p answer.YearPoint) bool { return p.Refused != "" }) {
		shortcomings = append(shortcomings, "has no estimate at some values")
	}
	return shortcomings
}

// extremes returns a verb phrase, with a leading space, on the worst and the best configuration of a line
// that has no goal. On a numeric axis it quotes the two ends, unless a value between them is clearly
// worse or better: where confidence intervals overlap, noise would pick the extreme.
func (v curve) extremes(unit string) string {
	order := func(a, b answer.YearPoint) int { return cmp.Compare(a.Downtime().Value, b.Downtime().Value) }
	at := func(p answer.YearPoint) string {
		return v.where(func(q answer.YearPoint) bool { return order(p, q) == 0 })
	}
	worst, best, verb := slices.MaxFunc(v.withResult, order), slices.MinFunc(v.withResult, order), "serves"
	if v.axis.Places != nil {
		ends := []answer.YearPoint{v.withResult[0], v.withResult[len(v.withResult)-1]}
		if end := slices.MaxFunc(ends, order); end.Downtime().High >= worst.Downtime().Low {
			worst = end
		}
		if end := slices.MinFunc(ends, order); end.Downtime().Low <= best.Downtime().High {
			best = end
		}
	}
	for _, p := range v.withResult { // equal estimates share a sentence, which needs the widest interval
		isWiderTie := order(p, worst) == 0 && p.Downtime().High > worst.Downtime().High
		if isWiderTie && len(p.Modes) > 0 { // old folders keep the numbers that they printed
			worst = p
		}
	}
	if unit != downtimeUnit {
		verb = "completes"
	}
	text := fmt.Sprintf(" %s %s of a year's requests for %s = %s", verb, printedShare(worst), report.ShortPath(v.axis.Path), at(worst))
	if order(worst, best) != 0 {
		text += fmt.Sprintf(", and %s for %s", printedShare(best), at(best))
	}
	return text
}

// printedShare formats the availability of a configuration. It allows for unobserved failures only if that
// says something.
func printedShare(p answer.YearPoint) string {
	if needsAllowance(p) {
		return availabilityOrBounds(p.Judged(), "between")
	}
	return resolvedAvailability(p.Judged().Availability)
}

// needsAllowance reports whether a share must be printed with the allowance for unobserved failures.
// Without a goal, no simulation is spent on lowering that, so it says little about the design. It is
// then printed only if nothing else can be, or if the result is from a release without stress tests.
func needsAllowance(p answer.YearPoint) bool {
	return p.Result != nil && (p.Goal > 0 || p.HasOnlyInterval() || p.Downtime().High == 0 || len(p.Modes) == 0)
}

// threshold words a crossing as a condition, such as "if a repair takes at most 2 hours", rounded towards
// the side that reaches the goal. It also returns a sentence on the confidence interval, with a leading
// space.
func threshold(a answer.CurveAxis, x answer.Crossing) (condition, interval string) {
	gap := a.Places[x.After+1] - a.Places[x.After] // between the values on either side of the crossing
	condition = "if " + a.Subject + " at most " + a.FormatPosition(x.Value, gap, math.Floor)
	if x.ReachedAbove {
		condition = "if " + a.Subject + " at least " + a.FormatPosition(x.Value, gap, math.Ceil)
	}
	isDistribution := func(value string) bool { return strings.Contains(value, "(") }
	if slices.ContainsFunc(a.Values, isDistribution) && a.Subject != machineMTTF {
		condition += " on average"
	}
	if !a.Interpolates() && !a.IsConsecutive() {
		condition += ", among the values tried"
	}
	switch {
	case x.Low == nil && x.High == nil:
		return condition, " The 95% confidence interval of this threshold spans all values tried."
	case x.Low == nil:
		interval = "from below the values tried to " + a.FormatPosition(*x.High, gap, math.Ceil)
	case x.High == nil:
		interval = "from " + a.FormatPosition(*x.Low, gap, math.Floor) + " to beyond the values tried"
	case *x.Low == *x.High:
		return condition, ""
	default:
		low, high := a.FormatPosition(*x.Low, gap, math.Floor), a.FormatPosition(*x.High, gap, math.Ceil)
		_, unit, _ := strings.Cut(high, " ")
		interval = strings.TrimSuffix(low, " "+unit) + " to " + high
	}
	return condition, " The 95% confidence interval of this threshold is " + interval + "."
}

// leadingLines returns lines on which each configuration lies once: those of the first axis that its
// variant varies. The variants that vary none stand side by side on a last line, whose axis has no Path.
func (c curvesView) leadingLines() (all []curve) {
	shown := make(map[int]bool)
	for _, a := range c.AllAxes() {
		for _, v := range c.curves(a) {
			if !shown[slices.Max(v.Points)] {
				all = append(all, c.onOwnValues(v))
			}
			for _, i := range v.Points {
				shown[i] = true
			}
		}
	}
	var rest answer.CurveAxis
	var line answer.CurveLine
	for i, p := range c.Points {
		if !shown[i] {
			rest.Values, line.Points = append(rest.Values, p.Variant), append(line.Points, i)
		}
	}
	if line.Points != nil {
		rest.Lines = []answer.CurveLine{line}
	}
	return append(all, c.curves(rest)...)
}

// onOwnValues returns a line on an axis without the values that only other variants have. Those are no
// gaps in its study, so a threshold may lie across them.
func (c curvesView) onOwnValues(v curve) curve {
	if !slices.Contains(c.OwnValues, v.axis.Path) {
		return v
	}
	a, line := v.axis, answer.CurveLine{Name: v.Name}
	a.Values, a.Places = nil, nil
	for k, i := range v.Points {
		if i < 0 {
			continue
		}
		a.Values, line.Points = append(a.Values, v.axis.Values[k]), append(line.Points, i)
		if v.axis.Places != nil {
			a.Places = append(a.Places, v.axis.Places[k])
		}
	}
	line.Crossings = a.Crossings(c.PointsOn(line))
	a.Lines = []answer.CurveLine{line}
	return c.curves(a)[0]
}
