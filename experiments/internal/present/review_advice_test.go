package present

import (
	"regexp"
	"testing"

	"nines/experiments/internal/failure/remedy"
	"nines/experiments/internal/present/language"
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
	for _, text := range [][]byte{r.Page(src), []byte(onScreen(r))} {
		demandInOrder(t, visible(text), `System "db" loses acknowledged data`, `3 hosts; run "web", "db" and "kv" on each host`,
			`automatic failover for "db" and "kv"`, "can lose the latest writes", `shared cores of "web" on "h"`, "as many cores as the largest")
	}
	demandInOrder(t, visible(r.Page(src)), "-211", "It added downtime")

	r.Modes[1].LostIn = []string{"db", "kv"}
	r.Qualify(src.File)
	demandInOrder(t, visible(r.Page(src)), `One of the systems "db", "kv" loses`)
	v := r.view(language.Chinese)
	if text := v.opening() + v.remedy(*first).Title + v.bottleneck(); regexp.MustCompile(`loses|host|shared`).MatchString(text) {
		t.Errorf("not translated: %s", text)
	}
}

func TestAPartialEstimateIsNotCalledTheDowntime(t *testing.T) {
	r, _ := shopReview(t)
	r.Missed, r.BadMinutes.High = false, 100*r.BadMinutes.Value
	demandInOrder(t, visible([]byte(onScreen(r))), "Availability is only known to be", "simulated so far")
}
