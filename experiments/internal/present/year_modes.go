package present

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"nines/experiments/internal/failure/modes"
	"nines/experiments/year"
	"nines/sim/words"
)

// culprit names the risk of a mode, and the machines that it hits if they are known.
func culprit(m year.Mode) string {
	which, pods := "one machine", modes.Extent(m.Pods).Clause(m.Deployment)
	switch {
	case isCalm(m):
		return "the time without any fault"
	case m.System == "":
		return strconv.Quote(m.RiskName) + pods
	case m.Sole:
		which = "the only machine"
	case m.AtOnce > 1:
		which = fmt.Sprintf("%d machines", m.AtOnce)
	case m.Rank == string(modes.Leader):
		which = "the leader"
	case m.Rank == string(modes.Follower):
		which = "a follower"
	}
	return fmt.Sprintf("%q on %s of %q", m.RiskName, which, m.Part()) + pods
}

// culpritAndHarm adds how often, how long and how badly. The factors that it prints give about the
// mode's downtime. So a failover, whose harm ends long before the repair, has its cost instead.
func culpritAndHarm(m year.Mode) string {
	if m.PerYear == 0 {
		return culprit(m)
	}
	often := fmt.Sprintf("%s: %s times a year", culprit(m), roughPlain(m.PerYear))
	if roughValue(m.PerYear) == 1 {
		often = culprit(m) + ": once a year"
	}
	switch {
	case !harmsThroughout(m):
		return fmt.Sprintf("%s, with %s of downtime each time", often, roughTime(secondsEach(m)))
	case m.Failing >= nearlyAll:
		return fmt.Sprintf("%s, all requests fail for %s", often, roughTime(m.Seconds))
	}
	return fmt.Sprintf("%s, %s%% of requests fail for %s", often, roughPlain(100*m.Failing), roughTime(m.Seconds))
}

// nearlyAll would be printed as 100%.
const nearlyAll = 0.995

// secondsEach returns the downtime of one incident of a mode that has a rate.
func secondsEach(m year.Mode) float64 { return 60 * m.BadMinutes.Value / m.PerYear }

// harmsThroughout tells whether the length of a mode and the share that fails in it give about its downtime.
func harmsThroughout(m year.Mode) bool {
	const mismatchMax = 0.25
	return math.Abs(float64(m.Seconds*m.Failing)-secondsEach(m)) <= mismatchMax*secondsEach(m)
}

// roughPlain is rough for a sentence: 2 instead of 2.0.
func roughPlain(x float64) string {
	const decimalsMax = 5 // beyond these, rough has an exponent and no such zero
	d := decimals(x)
	for d > 0 && d <= decimalsMax && math.Mod(math.Round(x*math.Pow10(d)), 10) == 0 {
		d--
	}
	return fixed(x, d)
}

// roughTime prints seconds in the largest unit of which they are about one or more.
func roughTime(seconds float64) string {
	const nearlyOne = 0.99
	units := []struct {
		name    string
		seconds float64
	}{{"d", 86400}, {"h", 3600}, {"min", 60}, {"s", 1}}
	for _, unit := range units {
		if seconds >= nearlyOne*unit.seconds {
			return roughPlain(seconds/unit.seconds) + " " + unit.name
		}
	}
	return roughPlain(1000*seconds) + " ms"
}

// withVariant is " with NAME" if there are several.
func withVariant(y OneYear, all []OneYear) string {
	if len(all) == 1 {
		return ""
	}
	return " in variant " + strconv.Quote(y.Variant)
}

// culpritSentences returns one on the costliest mode of the best variant, or none if that is not known.
func culpritSentences(all []OneYear) []string {
	y := bestYear(all)
	r := y.Judged()
	switch {
	case mostlyUnobserved(r):
	case len(r.Modes) > 0 && r.Modes[0].BadMinutes.Value > 0:
		return []string{fmt.Sprintf("The top cause of downtime%s is %s.", withVariant(y, all), culpritAndHarm(r.Modes[0]))}
	case len(all) == 1 && r.Risks[0].BadMinutes.Value > 0 && decidingGuesses(y) == nil: // of a folder without modes
		return []string{fmt.Sprintf("The top cause of downtime is %q.", r.Risks[0].Name)}
	}
	return nil
}

// doubted returns the result whose Doubt keeps the goal undecided, or nil. That may be the yield
// although the fulfilled work is judged, because the goal needs both.
func (y OneYear) doubted() *year.Result {
	for _, r := range []*year.Result{y.Judged(), y.Result, y.answers} {
		if r != nil && r.Doubt != nil && !y.Met && !y.Missed {
			return r
		}
	}
	return nil
}

// doubtSentences say why the best undecided variant is so, and what would decide it.
func doubtSentences(all []OneYear) []string {
	open := slices.DeleteFunc(slices.Clone(all), func(y OneYear) bool { return y.doubted() == nil })
	if len(open) == 0 {
		return nil
	}
	y := bestYear(open)
	r, moves := y.doubted(), "add"
	if r.BadMinutes.Value > r.Budget {
		moves = "remove"
	}
	m := r.Modes[r.Doubt.Mode]
	doubt := fmt.Sprintf("The largest uncertainty%s is %s: %s, which could %s %s minutes of downtime a year.",
		withVariant(y, all), culprit(m), whyDoubted(r.Doubt, m), moves, rough(r.Doubt.Minutes))
	if y.Interrupted || y.Advice == "" {
		return []string{doubt}
	}
	return []string{doubt, y.Advice}
}

func whyDoubted(d *year.Doubt, m year.Mode) string {
	switch {
	case !m.Tried:
		return "it has had no trial"
	case d.Kind == year.NotTried:
		return "some of its targets or longer repairs have had no trial"
	case d.Kind == year.NotSimulated:
		return "the simulation does not cover " + d.What
	case d.Kind == year.NotProvoked:
		return "it was not stress-tested for overload collapse"
	case d.Kind == year.NeverSeen:
		return "its trials may have missed a rare failure or overload collapse"
	}
	return "it has had only " + words.Grouped(m.Episodes) + words.Agree(m.Episodes, " trial", " trials")
}

// provocationNotes say what was done to provoke a collapse, and so what "met" assumes.
func provocationNotes(r *year.Result) []string {
	const namesMax = 3
	var systems []string
	var provoked, collapsed int
	for _, m := range r.Modes {
		for _, system := range m.Stalled {
			systems = words.Once(systems, system)
		}
		if len(m.Stalled) > 0 {
			provoked++
		}
		if m.Collapses != "" {
			collapsed++
		}
	}
	switch {
	case len(r.Modes) == 0:
		return nil
	case provoked == 0:
		return []string{"No stress test for overload collapse was run."}
	}
	outcome := "no overload collapse in"
	if collapsed > 0 {
		outcome = fmt.Sprintf("an overload collapse in %d of", collapsed)
	}
	note := fmt.Sprintf("Pausing %s caused %s %s tested.", some(words.Quoted(systems), namesMax), outcome, words.Count(provoked, "failure mode"))
	if r.Met && collapsed < provoked {
		note += ` "Met" assumes that a design which passes this stress test never collapses spontaneously.`
	}
	return []string{note}
}
