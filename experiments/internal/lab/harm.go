package lab

import (
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
)

// tally counts some of the requests of a step.
type tally struct{ some, all float64 }

func (t tally) share() float64 {
	if t.all == 0 {
		return 0
	}
	return t.some / t.all
}

// near tells whether a share is an expected one, apart from chance and a margin.
func (t tally) near(share, margin float64) bool {
	const deviations = 5
	expected := float64(share * t.all)
	return math.Abs(t.some-expected) <= float64(margin*t.all)+float64(deviations*math.Sqrt(1+float64(expected*(1-share))))
}

func talliesOf(series experiments.Series, seen *experiments.Observation) (all [steps]tally) {
	for _, s := range series.Evaluate(seen) {
		since := sim.Start.Add(time.Duration(s.X)).Sub(seen.Scenario.Window.From)
		all[since/series.Bucket] = tally{float64(s.Num), float64(s.Den)}
	}
	return all
}

// tallies count the requests that went wrong.
type tallies [trials][steps]tally

// means returns the mean step before the fault, and during it.
func (t *tallies) means() (healthy, during tally) {
	mean := func(first, count int) (sum tally) {
		for _, trial := range t {
			for _, step := range trial[first : first+count] {
				sum = tally{sum.some + step.some, sum.all + step.all}
			}
		}
		return tally{sum.some / float64(trials*count), sum.all / float64(trials*count)}
	}
	return mean(0, stepsBefore-1), mean(stepsBefore, stepsDuring)
}

// proportional reports whether the impact is proportional to the length of the fault. A steady state
// (judge.Look) does not imply that: a quick failover costs the same however long the fault lasts,
// and an overload collapse outlasts the fault.
func (t *tallies) proportional() bool {
	const transient = 0.1 // of the harm, by which its onset and its end may move a step
	healthy, during := t.means()
	margin := transient * during.share()
	var early, late float64 // the harm in the two halves of the fault
	for _, trial := range t {
		faulty, after := trial[stepsBefore:][:stepsDuring], trial[stepsBefore+stepsDuring:]
		varies := slices.ContainsFunc(faulty, func(step tally) bool { return !step.near(during.share(), margin) })
		if varies || !after[0].near(healthy.share(), margin) || !after[1].near(healthy.share(), 0) {
			return false
		}
		early, late = early+faulty[0].some, late+faulty[1].some
	}
	// A few failures lie within chance of any share, and a year would multiply them. So both halves must show them.
	const likeness = 0.75
	return min(early, late) >= likeness*max(early, late)
}

// harm is nil if nothing was counted.
func (t *tallies) harm(schedules []YearSchedule) *Harm {
	healthy, during := t.means()
	if healthy.all == 0 {
		return nil
	}
	h := &Harm{Healthy: healthy.share(), During: during.share()}
	for _, s := range schedules {
		faulty := float64(s.For) / float64(s.Every)
		mix := func(without, with float64) float64 { return float64((1-faulty)*without) + float64(faulty*with) }
		h.Yearly = append(h.Yearly, tally{mix(healthy.some, during.some), mix(healthy.all, during.all)}.share())
	}
	return h
}
