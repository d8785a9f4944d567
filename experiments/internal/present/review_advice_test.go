package present

import (
	"regexp"
	"strings"
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/remedy"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
)

func TestAReviewNamesWhatItsAnswersRestOn(t *testing.T) {
	r, src := shopReview(t)
	first := &r.Advice.Remedies[0]
	first.Changes = []remedy.Change{{System: "h", Title: `Replace the shared machine of "h" with 3 hosts`}}
	for _, name := range []string{"web", "db", "kv"} {
		first.Changes = append(first.Changes, remedy.Change{System: name, Title: `Run "` + name + `" on each host`})
	}
	first.Drawbacks = []remedy.Drawback{{Kind: remedy.NeedsFailover, Of: "db"}, {Kind: remedy.NeedsFailover, Of: "kv"}}
	r.Advice.Rejected[0].Saves.Value = -211
	r.Capacity.Bottleneck.System, r.Capacity.Bottleneck.Tenant = "h", "web"
	for _, text := range [][]byte{Document(r, src).HTML(), []byte(onScreen(r))} {
		demandInOrder(t, visible(text), `System "db" loses acknowledged data`, `3 hosts; run "web", "db" and "kv" on each host`,
			`automatic failover for "db" and "kv"`, "can lose the latest writes", `shared cores of "web" on "h"`, "as many cores as the largest")
	}
	demandInOrder(t, visible(Document(r, src).HTML()), "-211", "It added downtime")

	r.Modes[1].LostIn = []string{"db", "kv"}
	r.Qualify(src.File)
	demandInOrder(t, visible(Document(r, src).HTML()), `One of the systems "db", "kv" loses`)
	v := newReviewView(r, Source{Language: language.Chinese})
	if text := v.opening() + v.remedy(*first).Title + v.capacity(); regexp.MustCompile(`loses|host|shared`).MatchString(text) {
		t.Errorf("not translated: %s", text)
	}
}

func TestAPartialEstimateIsNotCalledTheDowntime(t *testing.T) {
	r, _ := shopReview(t)
	r.Missed, r.BadMinutes.High = false, 100*r.BadMinutes.Value
	demandInOrder(t, visible([]byte(onScreen(r))), "Availability is only known to be", "simulated so far")
}

func nearestBreakEven(r *answer.Review) func(language.Language) string {
	return viewed(r.OneYear, func(v yearView) string { return v.breakEvenNotes()[0] })
}

func TestAnUncertainBreakEvenIsARange(t *testing.T) {
	r, src := shopReview(t)
	demandInOrder(t, visible(Document(r, src).HTML()), "Break-even rate", " 0.50 times as often")
	r.Flips[0].Margin = 1.5
	demandInOrder(t, visible(Document(r, src).HTML()), "Break-even rate", "0.25 to 0.50 times as often")
	saysInBoth(t, nearestBreakEven(r), `"wear" occurs 1.5 to 3 times a year instead of 6`)
	r.Flips[0].Margin = r.Flips[0].At
	demandInOrder(t, visible(Document(r, src).HTML()), "or less often", "0 to 0.50 times as often")
}

func TestAnUncertainShareOfCommonCausesIsARange(t *testing.T) {
	r, src := shopReview(t)
	r.Flips = []year.Flip{{Fault: "wear", Input: "together", Now: 0.01, At: 0.4, Margin: 0.3}}
	saysInBoth(t, nearestBreakEven(r), "together: 10% to 40% instead of 1%")
	demandInOrder(t, visible(Document(r, src).HTML()), "10% to 40% of failures also hitting")
}

func TestAPossibleBreakEvenComesFirstIfItIsNearer(t *testing.T) {
	r, src := shopReview(t)
	r.PossibleFlips = []year.Flip{{Fault: "wear", Input: "perYear", Now: 6, At: 60}}
	r.Flips = []year.Flip{{Fault: "other", Input: "perYear", Now: 1, At: 50}}
	saysInBoth(t, nearestBreakEven(r), `not simulated may exceed the error budget if "wear" occurs over 60 times a year instead of 6`)
	demandInOrder(t, visible(Document(r, src).HTML()), "Break-even rate", "or more often")
	r.Flips[0].At = 5
	saysInBoth(t, nearestBreakEven(r), `"other"`)
}

func TestAMetGoalDoesNotRuleOutDataLoss(t *testing.T) {
	const remark = "No data loss was seen"
	r, _ := shopReview(t)
	r.Met, r.Missed = true, false
	if text := visible([]byte(onScreen(r))); strings.Contains(text, remark) {
		t.Errorf("a trial has lost data: %s", text)
	}
	r.Losses, r.Modes = 0, r.Modes[:1]
	demandInOrder(t, visible([]byte(onScreen(r))), remark)
}

func TestAMetGoalHasItsPremisesOnTheScreenAndThePage(t *testing.T) {
	outage := caveat.Outage{Seconds: 7200, PerYear: 0.25}
	premises := caveat.List{caveat.OnReplicas([]string{"db"}, caveat.Wholly, outage), caveat.OnZones([]string{"a", "b"}, outage)}
	r, src := shopReview(t)
	r.Advice.Improved.Caveats = premises
	demandInOrder(t, visible([]byte(onScreen(r))), "That meets the goal.", "fail independently and zones never fail", "2 h every 4 years")
	demandInOrder(t, visible(Document(r, src).HTML()), "That meets the goal.", `replicas of "db"`, "2 h, once every 4 years", `Zones "a", "b"`)

	r.Met, r.Missed, r.Advice, r.Caveats = true, false, remedy.Advice{Status: remedy.NotNeeded}, r.Caveats.With(premises...)
	r.Qualify(src.File)
	first, _, _ := strings.Cut(onScreen(r), "Largest cause")
	demandInOrder(t, visible([]byte(first)), "meets its goal", "loses acknowledged data", "fail independently", "every 4 years")
	if text := onScreen(r); strings.Count(text, "\n") > reviewLines {
		t.Errorf("too large:\n%s", text)
	}
	src.Language = language.Chinese
	demandInOrder(t, visible(Document(r, src).HTML()), "独立地发生故障", "每 4 年", "从不发生故障")
	demandInOrder(t, premises.ProvisoIn(language.Chinese), "每 4 年完全中断 2 h")
}
