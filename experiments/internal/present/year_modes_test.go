package present

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/present/language"
	"nines/experiments/internal/verdicts/caveat"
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
func undecidedYear(modes ...year.Mode) OneYear {
	r := &year.Result{Goal: 0.999, Budget: 525.96, Modes: modes, Risks: []year.Risk{modes[0].Risk}, Advice: "A simulation limit (--budget) of about 40s may decide the goal."}
	for _, m := range modes {
		r.BadMinutes.Value += m.BadMinutes.Value
		r.BadMinutes.High += m.BadMinutes.High
	}
	r.Availability = year.Estimate{Value: 1 - r.BadMinutes.Value/year.Minutes, Low: 1 - r.BadMinutes.High/year.Minutes, High: 1}
	return OneYear{Result: r}
}

// saysInBoth demands that a text has a part, and a Chinese translation.
func saysInBoth(t *testing.T, text, part string) {
	t.Helper()
	if _, whole := language.Chinese.Lookup(text); !whole || !strings.Contains(text, part) {
		t.Errorf("got %q (translated: %t), want %q in it", text, whole, part)
	}
}

func TestTheAnswerNamesTheCulprit(t *testing.T) {
	for want, change := range map[string]func(*year.Mode){
		`"wear" on the only machine of "db": 2 times a year, all requests fail for 2 h.`: func(m *year.Mode) { m.Sole = true },
		`on one machine of "db": 8 times a year, 25% of requests fail for 2 h.`:          func(m *year.Mode) { m.PerYear, m.Failing = 8, 0.25 },
		`on the leader of "db": 480 times a year, with 30 s of downtime each time.`:      func(m *year.Mode) { m.Rank, m.PerYear, m.Failing = "leader", 480, 0 },
		`on a follower of "db": once a year, with 4 h of downtime each time.`:            func(m *year.Mode) { m.Rank, m.PerYear = "follower", 1 },
		`on 2 machines of "db.router": 0.1 times a year, with 1.7 d of downtime`:         func(m *year.Mode) { m.Role, m.AtOnce, m.PerYear = "router", 2, 0.1 },
		`is fault "wear": 2 times a year`:                                                func(m *year.Mode) { m.System = "" },
		`is the time without any fault.`:                                                 func(m *year.Mode) { m.PerYear = 0 },
	} {
		m := triedMode("wear", 240)
		m.System, m.Failing = "db", 1
		change(&m)
		saysInBoth(t, YearBrief(undecidedYear(m)).Headline, want)
	}
}

func TestAnEarlyEstimateSaysWhatWasFound(t *testing.T) {
	for want, minutes := range map[string]float64{"About 3.3 nines at best": 243, "No downtime found yet": 0} {
		y := undecidedYear(triedMode("a", minutes), untriedMode("b", false, 5000), untriedMode("a and b at once", true, 1))
		y.Interrupt()
		saysInBoth(t, YearBrief(y).Gist, want)
		saysInBoth(t, YearBrief(y).Facts[0], "simulated: 1 of 2")
	}
}

func TestRowsHideNothingThatWasNotTried(t *testing.T) {
	overlap := triedMode("a and b at once", -0.004)
	overlap.Meeting = true
	y := undecidedYear(triedMode("a: db leader", 200), triedMode("b", 100), triedMode("c", 10), triedMode("d", 0), overlap,
		untriedMode("e", false, 300), untriedMode("a, two at once", true, 2), untriedMode("b, two at once", true, 3))
	want := [][2]string{
		{"a: db leader", "200 [199, 201]"}, {"b", "100 [99, 101]"}, {"c", "10 [9, 11]"}, {"2 other modes", "0.00 [0.00, 2.00]"},
		{"e", "no trial, up to 300 "}, {"2 fault combinations", "no trial, up to 5.0 "},
	}
	rows := YearBrief(y).Rows
	if !slices.EqualFunc(rows, want, func(r BriefRow, w [2]string) bool { return r.Name == w[0] }) {
		t.Fatalf("got %+v", rows)
	}
	for i, row := range rows {
		saysInBoth(t, row.Says, want[i][1])
	}
	f := (&AllYears{OneYear: y}).Figure().Figure.(plots.Budget)
	if len(f.Parts) != 4 || len(f.PartBounds) != 2 || f.PartBounds[0].Name != "no trial: e" || f.PartBounds[1].Value.High != 5 {
		t.Errorf("the figure has %+v and %+v", f.Parts, f.PartBounds)
	}
	overlap.BadMinutes = year.Estimate{Value: -50, Low: -60, High: -40}
	saysInBoth(t, YearBrief(undecidedYear(y.Modes[0], overlap)).Rows[1].Says, "-50 [-60, -40]")
}

func TestAnUndecidedAnswerBeginsWithItsDoubt(t *testing.T) {
	y := undecidedYear(triedMode("wear", 12), untriedMode("zone", false, 900))
	for want, doubt := range map[string]year.Doubt{
		`"zone": it was not simulated`:                                           {Mode: 1, Kind: year.NotProvoked},
		`"wear": some of its targets or longer repairs were not simulated`:       {Kind: year.NotTried},
		`"wear": it has had only 3 trials`:                                       {Kind: year.FewTrials},
		`"wear": the simulation does not cover the timers of db`:                 {Kind: year.NotSimulated, What: "the timers of db"},
		`"wear": it was not stress-tested for overload collapse`:                 {Kind: year.NotProvoked},
		`"wear": its trials may have missed a rare failure or overload collapse`: {Kind: year.NeverSeen},
	} {
		doubt.Minutes, y.Doubt = 900, &doubt
		b := YearBrief(y)
		saysInBoth(t, b.Headline, "is undecided. The largest uncertainty is fault "+want+", which could add 900 minutes of downtime a year. "+y.Advice)
		if !strings.HasPrefix(b.Headline, "The failure modes simulated so far cause about 12 minutes") || slices.Contains(b.Notes, y.Advice) {
			t.Errorf("got %+v", b)
		}
	}
	collapse := caveat.List{caveat.About(caveat.CanCollapse, "db", "without any fault")}
	y.Advice = collapse.Sentences()[1]
	if got := yearAnswer([]OneYear{y}, collapse...); strings.Count(got, y.Advice) != 1 {
		t.Errorf("got %q", got)
	}
	if y.Doubt.Mode = len(y.Modes); y.inconsistency() == "" {
		t.Error("a stored doubt may be about no mode")
	}
}

func TestTheAnswerSaysWhatWasProvoked(t *testing.T) {
	r := undecidedYear(triedMode("a", 2), triedMode("b", 1)).Result
	saysInBoth(t, stressTestNotes(r)[0], "No stress test")
	r.Met, r.Modes[0].Stalled = true, []string{"db", "web"}
	saysInBoth(t, stressTestNotes(r)[0], `A stress test in which nines pauses "db" and "web" caused no overload collapse in 1 failure mode. "Met" assumes`)
	r.Modes[1].Stalled, r.Modes[1].Collapses = []string{"db"}, "db"
	saysInBoth(t, stressTestNotes(r)[0], "an overload collapse in 1 of 2 failure modes")
}
