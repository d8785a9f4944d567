package report

import (
	"maps"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/run"
)

// isHeadlineOpen tells whether the results may decide what the conclusion begins with. They may not if
// the scenario declares a primary measure, or in a sweep, whose table shows only one measure.
func (a *answer) isHeadlineOpen() bool { return !a.result.Study && a.result.File.Study.Primary == "" }

// headline returns the measure that the conclusion states. That is the primary measure or, if it
// is measured during several faults, its worst period.
func (a *answer) headline() experiments.Expression {
	primary := a.primary()
	if !a.isHeadlineOpen() || !isDuringFault(primary) {
		return primary
	}
	if worst, ok := a.worstPeriod(primary); ok {
		return worst.Expression
	}
	return primary
}

// violation returns a sentence about the first check in measure.report that a run violated. It is
// empty if there is none, or if that check is the headline already.
func (a *answer) violation(headline experiments.Expression) string {
	if !a.isHeadlineOpen() {
		return ""
	}
	for _, v := range a.result.Variants {
		for _, e := range v.Scenario.Asked {
			if m, _ := v.Metric(e.Text); e.Unit() != experiments.Judgement || m.Violated == 0 {
				continue
			}
			if e.Text == headline.Text {
				return ""
			}
			return a.compared(e)
		}
	}
	return ""
}

func isDuringFault(e experiments.Expression) bool {
	return strings.HasPrefix(e.Args["when"], "during ")
}

// notablePeriod returns the worst period of a measure of the whole run, if its confidence interval
// excludes the overall value.
func (a *answer) notablePeriod(whole experiments.Expression) (run.Metric, bool) {
	worst, ok := a.worstPeriod(whole)
	if !ok || whole.Args["when"] != "" {
		return worst, false
	}
	overall, _ := a.result.Variants[0].Metric(whole.Text)
	return worst, worst.Interval.High < overall.Interval.Value || worst.Interval.Low > overall.Interval.Value
}

// worstPeriod returns the worst value that a measure has during a fault. There is none for several
// variants, because each may have a different worst fault.
func (a *answer) worstPeriod(e experiments.Expression) (worst run.Metric, ok bool) {
	if len(a.result.Variants) > 1 {
		return worst, false
	}
	for _, m := range a.result.Variants[0].Metrics {
		isPeriod := m.Runs > 0 && isDuringFault(m.Expression) && sameExceptPeriod(e, m.Expression)
		if isPeriod && (!ok || isWorse(m, worst)) {
			worst, ok = m, true
		}
	}
	return worst, ok
}

func sameExceptPeriod(x, y experiments.Expression) bool {
	xArgs, yArgs := maps.Clone(x.Args), maps.Clone(y.Args)
	delete(xArgs, "when")
	delete(yArgs, "when")
	return x.Measure == y.Measure && maps.Equal(xArgs, yArgs)
}

// higherIsBetter names the measures of success. All others, such as latencies and error counts,
// are taken to be worse when they are higher.
var higherIsBetter = []string{
	"yield", "fulfilled", "harvest", "uptime", "worst-uptime", "goodput", "throughput",
	"succeeded", "hit-rate", "completed", "readable", "locality", "rack-locality",
}

func isWorse(m, than run.Metric) bool {
	if slices.Contains(higherIsBetter, m.Expression.Measure.Name) {
		return m.Interval.Value < than.Interval.Value
	}
	return m.Interval.Value > than.Interval.Value
}

// minutesFrom is the shortest duration that a sentence gives in minutes: seconds would need four digits.
const minutesFrom = 1000 * time.Second

// sentenceScale is like ScaleFor, with minutes between seconds and hours.
func sentenceScale(m run.Metric) Scale {
	c := ScaleFor(m)
	inSeconds := m.Expression.Unit().Time() && c.Unit == " s"
	if inSeconds && known(m) >= float64(minutesFrom) {
		return Scale{Factor: 1 / float64(time.Minute), Unit: " min"}
	}
	return c
}
