package present

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/year"
	"nines/plots"
)

// triedMode comes twice a year, for two hours.
func triedMode(name string, minutes float64) year.Mode {
	bad := year.Estimate{Value: minutes, Low: minutes - 1, High: minutes + 1}
	return year.Mode{Risk: year.Risk{Name: name, PerYear: 2, BadMinutes: bad, Episodes: 3}, RiskName: name, Tried: true, Seconds: 7200}
}

func untriedMode(name string, meeting bool, most float64) year.Mode {
	return year.Mode{Risk: year.Risk{Name: name, PerYear: 1, Meeting: meeting, BadMinutes: year.Estimate{Low: -0.001, High: most}}, RiskName: name}
}

// undecidedYear has a goal of 99.9%.
func undecidedYear(modes ...year.Mode) answer.OneYear {
	r := &year.Result{Goal: 0.999, Budget: 525.96, Modes: modes, Risks: []year.Risk{modes[0].Risk}, Advice: "A simulation limit (--budget) of about 40s may decide the goal."}
	for _, m := range modes {
		r.BadMinutes.Value += m.BadMinutes.Value
		r.BadMinutes.High += m.BadMinutes.High
	}
	r.Availability = year.Estimate{Value: 1 - r.BadMinutes.Value/year.Minutes, Low: 1 - r.BadMinutes.High/year.Minutes, High: 1}
	return answer.OneYear{Result: r}
}

func TestTheAnswerNamesTheCulprit(t *testing.T) {
	for _, test := range []struct {
		inDocument, inJUnit string
		change              func(*year.Mode)
	}{
		{
			`"wear" on the only machine of "db": 240 minutes a year (239 to 241); each time, all requests fail for 2 h.`,
			`"wear" on the only machine of "db": 2 times a year, all requests fail for 2 h.`, func(m *year.Mode) { m.Sole = true },
		},
		{
			`on a machine of "db": 240 minutes a year (239 to 241); each time, 25% of the requests fail for 2 h.`,
			`on one machine of "db": 8 times a year, 25% of requests fail for 2 h.`, func(m *year.Mode) { m.PerYear, m.Failing = 8, 0.25 },
		},
		{
			`on the leader of "db": 240 minutes a year (239 to 241); each time, 30 s of downtime.`,
			`on the leader of "db": 480 times a year, with 30 s of downtime each time.`, func(m *year.Mode) { m.Rank, m.PerYear, m.Failing = "leader", 480, 0 },
		},
		{
			`on a follower of "db": 240 minutes a year (239 to 241); each time, 4 h of downtime.`,
			`on a follower of "db": once a year, with 4 h of downtime each time.`, func(m *year.Mode) { m.Rank, m.PerYear = "follower", 1 },
		},
		{
			`on 2 machines of db.router: 240 minutes a year (239 to 241); each time, 1.7 d of downtime.`,
			`on 2 machines of "db.router": 0.1 times a year, with 1.7 d of downtime`, func(m *year.Mode) { m.Role, m.AtOnce, m.PerYear = "router", 2, 0.1 },
		},
		{`The fault "wear": 240 minutes`, `is fault "wear": 2 times a year`, func(m *year.Mode) { m.System = "" }},
		{`Fault-free operation: 240 minutes a year (239 to 241).`, `is the time without any fault.`, func(m *year.Mode) { m.PerYear = 0 }},
	} {
		m := triedMode("wear", 240)
		m.System, m.Failing = "db", 1
		test.change(&m)
		y := undecidedYear(m)
		saysInBoth(t, viewed(y, func(v yearView) string { return v.causes(reviewedCauses)[0].Text }), test.inDocument)
		demandInOrder(t, JUnit(&answer.AllYears{OneYear: y}).Expectations[0].Found, test.inJUnit)
	}
}

func TestAnEarlyEstimateSaysWhatWasFound(t *testing.T) {
	for want, minutes := range map[string]float64{"About 3.3 nines at best": 243, "No downtime found yet": 0} {
		y := undecidedYear(triedMode("a", minutes), untriedMode("b", false, 5000), untriedMode("a and b at once", true, 1))
		y.Interrupt()
		saysInBoth(t, viewed(y, func(v yearView) string { return v.verdict().Gist }), want)
		saysInBoth(t, viewed(y, func(v yearView) string { return v.verdict().Facts[0] }), "simulated: 1 of 2")
	}
}

func TestRowsHideNothingThatWasNotTried(t *testing.T) {
	overlap := triedMode("a and b at once", -0.004)
	overlap.Meeting = true
	y := undecidedYear(triedMode("a: db leader", 200), triedMode("b", 100), triedMode("c", 10), triedMode("d", 0), overlap,
		untriedMode("e", false, 300), untriedMode("a, two at once", true, 2), untriedMode("b, two at once", true, 3))
	demandInOrder(t, visible([]byte(onScreen(&answer.AllYears{OneYear: y}))),
		"a: db leader 2 200 (199 to 201)", "b 2 100 (99 to 101)", "c 2 10 (9.0 to 11)", "2 other modes 4 0 (0 to 2.0)",
		"e 1 not simulated (at most 300)", "2 fault combinations 2 not simulated (at most 5.0)", "all faults 310")
	f := Figure(&answer.AllYears{OneYear: y}).Figure.(plots.Budget)
	if len(f.Parts) != 4 || len(f.PartBounds) != 2 || f.PartBounds[0].Name != "no trial: e" || f.PartBounds[1].Value.High != 5 {
		t.Errorf("the figure has %+v and %+v", f.Parts, f.PartBounds)
	}
	overlap.BadMinutes = year.Estimate{Value: -50, Low: -60, High: -40}
	demandInOrder(t, onScreen(&answer.AllYears{OneYear: undecidedYear(y.Modes[0], overlap)}), "-50 (-60 to -40)")
}

func TestAnUndecidedAnswerBeginsWithItsDoubt(t *testing.T) {
	y := undecidedYear(triedMode("wear", 12), untriedMode("zone", false, 900))
	for want, doubt := range map[string]year.Doubt{
		`"zone": it was not simulated`:                                                {Mode: 1, Kind: year.NotProvoked},
		`"wear": some of its targets or longer repairs were not simulated`:            {Kind: year.NotTried},
		`"wear": it has had too few simulations`:                                      {Kind: year.FewTrials},
		`"wear": the simulation does not cover the timers of db`:                      {Kind: year.NotSimulated, What: "the timers of db"},
		`"wear": it was not stress-tested for overload collapse`:                      {Kind: year.NotProvoked},
		`"wear": its simulations may have missed a rare failure or overload collapse`: {Kind: year.NeverSeen},
	} {
		doubt.Minutes, y.Doubt = 900, &doubt
		saysInBoth(t, viewed(y, yearView.opening), "The failures simulated so far cause 12 minutes of downtime a year. The largest uncertainty, 900 minutes of downtime a year, comes from the fault "+want+". "+y.Advice)
	}
	collapse := caveat.List{caveat.About(caveat.CanCollapse, "db", "without any fault")}
	y.Advice = collapse.Sentences()[1]
	if got := visible([]byte(onScreen(&answer.AllYears{OneYear: y, RankedCaveats: collapse}))); strings.Count(got, y.Advice) != 1 {
		t.Errorf("got %q", got)
	}
	y.Doubt.Mode = len(y.Modes)
	_, err := answer.ReadYear(func(string) ([]byte, error) { return report.Encode(answer.AllYears{OneYear: y}), nil })
	demandInOrder(t, fmt.Sprint(err), "a failure mode that is not listed")
}

func TestTheAnswerSaysWhatWasProvoked(t *testing.T) {
	r := undecidedYear(triedMode("a", 2), triedMode("b", 1))
	saysInBoth(t, viewed(r, yearView.stressTest), "No stress test")
	r.Met, r.Modes[0].Stalled = true, []string{"db", "web"}
	saysInBoth(t, viewed(r, yearView.stressTest), `A stress test in which nines pauses "db" and "web" caused no overload collapse in 1 failure mode. "Met" assumes`)
	r.Modes[1].Stalled, r.Modes[1].Collapses = []string{"db"}, "db"
	saysInBoth(t, viewed(r, yearView.stressTest), "an overload collapse in 1 of 2 failure modes")
}

// A range of availability includes the allowance for unobserved failures, and the downtime beside it does not.
func TestARangeOfAvailabilityIsExplained(t *testing.T) {
	all := []answer.OneYear{undecidedYear(triedMode("a", 0)), undecidedYear(triedMode("a", 0))}
	for i, name := range []string{"first", "second"} {
		all[i].Variant, all[i].Omitted.BadMinutes = name, year.Minutes
	}
	demandInOrder(t, visible([]byte(onScreen(&answer.AllYears{OneYear: all[0], Variants: all}))),
		"undecided", "A range of availability allows for unobserved failures", "--variant NAME",
		"Availability is only known to be 0% to 100%", "The range of availability includes it")
}
