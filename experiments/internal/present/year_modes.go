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

// This file describes failure modes: a fault (RiskName) with the machines that it hits. BadMinutes is the
// yearly downtime of a mode, Seconds its mean duration, and Failing the share of requests that fail. Doubt
// is the largest uncertainty behind an undecided goal. Judged returns the numbers that the goal applies to,
// which may count incomplete asynchronous work as downtime. Stalled names the systems that a stress test
// paused.

// describeMode describes a failure mode by its fault and, if they are known, the machines that fail: fault "wear" on
// the leader of "db".
func describeMode(m year.Mode) string {
	// pods is empty, or a clause such as ", with all pods of web".
	which, pods := "one machine", modes.Extent(m.Pods).Clause(m.Deployment)
	switch {
	case isFaultFree(m):
		return "the time without any fault"
	case m.Site != "":
		return fmt.Sprintf("fault %q on site %q", m.RiskName, m.Site) + pods
	case m.System == "":
		return "fault " + strconv.Quote(m.RiskName) + pods
	case m.Sole:
		which = "the only machine"
	case m.AtOnce > 1:
		which = fmt.Sprintf("%d machines", m.AtOnce)
	case m.Rank == string(modes.Leader):
		which = "the leader"
	case m.Rank == string(modes.Follower):
		which = "a follower"
	}
	// Part names the machines' system, or their role in it.
	return fmt.Sprintf("fault %q on %s of %q", m.RiskName, which, m.Part()) + pods
}

// describeModeWithImpact describes a failure mode with its frequency, its duration and the share of requests that
// fail. A reader should get about the mode's downtime by multiplying these. Where that does not work, as
// for a failover that ends long before the repair, it gives the downtime per occurrence instead.
// With countsAsyncWork, the share includes requests that get a response, but whose work is late or lost.
func describeModeWithImpact(m year.Mode, countsAsyncWork bool) string {
	if m.PerYear == 0 {
		return describeMode(m)
	}
	often := fmt.Sprintf("%s: %s times a year", describeMode(m), roughPlain(m.PerYear))
	if roughValue(m.PerYear) == 1 {
		often = describeMode(m) + ": once a year"
	}
	fail := "fail"
	if countsAsyncWork {
		fail = "are unfulfilled"
	}
	switch {
	case !failsUntilRepair(m):
		return fmt.Sprintf("%s, with %s of downtime each time", often, roughTime(downtimeSecondsEach(m)))
	case m.Failing >= nearlyAll:
		return fmt.Sprintf("%s, all requests %s for %s", often, fail, roughTime(m.Seconds))
	}
	return fmt.Sprintf("%s, %s%% of requests %s for %s", often, roughPlain(100*m.Failing), fail, roughTime(m.Seconds))
}

// nearlyAll is the smallest share that rounds to 100%.
const nearlyAll = 0.995

// downtimeSecondsEach returns the downtime of one incident of a mode that has a rate.
func downtimeSecondsEach(m year.Mode) float64 { return 60 * m.BadMinutes.Value / m.PerYear }

// failsUntilRepair reports whether requests fail for the whole duration of a failure mode, so that duration
// times failing share is about the downtime of one occurrence.
func failsUntilRepair(m year.Mode) bool {
	machinesDiffer := m.Machines > 1 && len(m.SinglePoints) > 0 && !isSinglePoint(m)
	if machinesDiffer { // no single occurrence resembles the mean
		return false
	}
	const mismatchMax = 0.25 // heuristic: close enough for a mental check
	return math.Abs(float64(m.Seconds*m.Failing)-downtimeSecondsEach(m)) <= mismatchMax*downtimeSecondsEach(m)
}

// roughPlain formats x with two significant digits, or its whole integer part. Unlike rough, it drops
// trailing zeros for use in a sentence: 2 instead of 2.0.
func roughPlain(x float64) string {
	d := decimals(x)
	if d > plainPlacesMax { // the exponent form has no trailing zeros
		return fixed(x, d)
	}
	for d > 0 && math.Mod(math.Round(x*math.Pow10(d)), 10) == 0 {
		d--
	}
	return fixed(x, d)
}

// roughTime formats a duration in the largest unit that fits, such as "1.5 h".
func roughTime(seconds float64) string {
	const nearlyOne = 0.99 // so that 59.7 minutes read as about an hour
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

// withVariant returns the clause that names y's variant, with a leading space. It is empty if there is
// only one variant.
func withVariant(y OneYear, all []OneYear) string {
	if len(all) == 1 {
		return ""
	}
	return " in variant " + strconv.Quote(y.Variant)
}

// topCauseSentences returns a sentence on the best variant's top cause of downtime, or nil if too little
// was simulated to name one.
func topCauseSentences(all []OneYear) []string {
	y := bestYear(all)
	r := y.Judged()
	hasRoom := len(all) == 1 && decidingInputRanges(y) == nil // the paragraph names no variants or ranges
	switch {
	case isFarBelowUpperBound(r):
	case len(r.Modes) > 0 && r.Modes[0].BadMinutes.Value > 0:
		return []string{fmt.Sprintf("The top cause of downtime%s is %s.", withVariant(y, all), describeModeWithImpact(r.Modes[0], y.countsAsyncWork()))}
	case hasRoom && r.Risks[0].BadMinutes.Value > 0: // an old folder, without failure modes
		return []string{fmt.Sprintf("The top cause of downtime is fault %q.", r.Risks[0].Name)}
	}
	return nil
}

// undecidedResult returns the result whose uncertainty keeps the goal undecided, or nil. A goal on completed work
// also needs the availability to be met, so either result can be the one.
func (y OneYear) undecidedResult() *year.Result {
	if y.Met || y.Missed {
		return nil
	}
	for _, r := range []*year.Result{y.Judged(), y.Result, y.responsesOnly} {
		if r != nil && r.Doubt != nil {
			return r
		}
	}
	return nil
}

// uncertaintySentences names the largest uncertainty of the best undecided variant, and how to reduce it. It
// returns nil if no variant is undecided for that reason.
func uncertaintySentences(all []OneYear) []string {
	open := slices.DeleteFunc(slices.Clone(all), func(y OneYear) bool { return y.undecidedResult() == nil })
	if len(open) == 0 {
		return nil
	}
	y := bestYear(open)
	r, moves := y.undecidedResult(), "add"
	if r.BadMinutes.Value > r.Budget {
		moves = "remove"
	}
	m := r.Modes[r.Doubt.Mode]
	doubt := fmt.Sprintf("The largest uncertainty%s is %s: %s, which could %s %s minutes of downtime a year.",
		withVariant(y, all), describeMode(m), whyDoubted(r.Doubt, m), moves, rough(r.Doubt.Minutes))
	if y.Interrupted || y.Advice == "" {
		return []string{doubt}
	}
	return []string{doubt, y.Advice}
}

// whyDoubted returns a clause that explains why the downtime of failure mode m is uncertain.
func whyDoubted(d *year.Doubt, m year.Mode) string {
	switch {
	case !m.Tried:
		return "it was not simulated"
	case d.Kind == year.NotTried:
		return "some of its targets or longer repairs were not simulated"
	case d.Kind == year.NotSimulated:
		return "the simulation does not cover " + d.What
	case d.Kind == year.NotProvoked:
		return "it was not stress-tested for overload collapse"
	case d.Kind == year.NeverSeen:
		return "its trials may have missed a rare failure or overload collapse"
	}
	return "it has had only " + words.Grouped(m.Episodes) + words.Agree(m.Episodes, " trial", " trials")
}

// stressTestNotes reports the stress tests for overload collapse: which systems were paused, the outcome,
// and what "met" therefore assumes. Results of 1.0.0 and earlier have no failure modes and get no note.
func stressTestNotes(r *year.Result) []string {
	const namesMax = 3 // keeps the note short; the JSON has all
	var systems []string
	var tested, collapsed int
	for _, m := range r.Modes {
		for _, system := range m.Stalled {
			systems = words.Once(systems, system)
		}
		if len(m.Stalled) > 0 {
			tested++
		}
		if m.Collapses != "" {
			collapsed++
		}
	}
	switch {
	case len(r.Modes) == 0:
		return nil
	case tested == 0:
		return []string{"No stress test for overload collapse (metastable failure) was run."}
	}
	outcome := "no overload collapse in"
	if collapsed > 0 {
		outcome = fmt.Sprintf("an overload collapse in %d of", collapsed)
	}
	note := fmt.Sprintf("A stress test in which nines pauses %s caused %s %s.", listUpTo(words.Quoted(systems), namesMax), outcome, words.Count(tested, "failure mode"))
	if r.Met && collapsed < tested {
		note += ` "Met" assumes that a design which passes this stress test never collapses spontaneously.`
	}
	return []string{note}
}
