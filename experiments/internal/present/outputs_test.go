package present

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments/decode"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/remedy"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present/language"
	"nines/experiments/report"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/sim/tier"
)

// breakEvenDesign has long-lived connections, whose imbalance after a fault the trials cannot simulate. So its
// estimate lacks something that matters, and its break-even rates are unreliable.
const breakEvenDesign = `
systems:
  web: {kind: service, machines: 1, calls: {api: {pool: {size: 6, streams: 2}}}}
  api: {kind: service, machines: 3}
load:
  users: {open: 5/s, calls: web}
faults:
  wear: {crash: each(web), life: exponential(30d), repair: exponential(1h)}
  one: {errors: api.1, share: 50%, life: exponential(10d), repair: exponential(1h)}
`

var number = regexp.MustCompile(`\d+(?:[.,]\d+)*(?:e-\d+)?`)

// outputs returns an answer as the commands write it, from the shortest output to the longest.
func outputs(a answer.Answer, src Source) (terminal, markdown, page string) {
	d := Document(a, src)
	terminal = Document(a, Source{Language: src.Language}).Text(report.Style{Width: 100, Unicode: true})
	return terminal, visible([]byte(strings.ReplaceAll(string(d.Markdown()), `\`, ""))), visible(d.HTML())
}

// demandSameNumbers demands that a longer output has each number of a shorter one, and that a writer that
// shows a cell of the failure modes shows it beside the same fault.
func demandSameNumbers(t *testing.T, a answer.Answer, src Source) {
	t.Helper()
	for _, src.Language = range []language.Language{language.English, language.Chinese} {
		terminal, markdown, page := outputs(a, src)
		lab := Document(a, src).Brief()
		inLab := fmt.Sprint(lab.Headline, lab.Texts, lab.Findings, lab.Cards)
		for _, pair := range [][2]string{{terminal, markdown}, {markdown, page}, {inLab, page}} {
			shorter, longer := number.FindAllString(pair[0], -1), number.FindAllString(pair[1], -1)
			lacking := slices.DeleteFunc(slices.Clone(shorter), func(n string) bool { return slices.Contains(longer, n) })
			if len(shorter) == 0 || len(lacking) > 0 {
				t.Errorf("%v of\n%s\nare not in\n%s", lacking, pair[0], pair[1])
			}
		}
		for _, row := range lab.Findings {
			cells := number.FindAllString(row.Name, -1)
			for _, cell := range row.Says {
				cells = append(cells, number.FindAllString(cell.Text, -1)...)
			}
			inOrder := " " + strings.Join(cells, " ") + " "
			for _, text := range []string{markdown, page} {
				if !strings.Contains(" "+strings.Join(number.FindAllString(text, -1), " ")+" ", strings.ReplaceAll(inOrder, "  ", " ")) {
					t.Errorf("the row %v is not in\n%s", row, text)
				}
			}
		}
	}
}

func TestOutputsHaveTheSameNumbers(t *testing.T) {
	r, src := shopReview(t)
	demandSameNumbers(t, r, src)
	demandSameNumbers(t, r.AsYears(), src)
	r.Goal, r.Budget, r.Met, r.Missed, r.Losses = 0.99, 5259.6, true, false, 0
	demandSameNumbers(t, r, src)
	demandSameNumbers(t, r.AsYears(), src)

	stops := spof.Fate{Outcome: spof.Stops, Affected: []string{"users"}, Failing: 1}
	found := &answer.Weaknesses{Result: &spof.Result{Status: spof.Found, Points: []string{"db.a1"}, Baseline: 0.97, Horizon: 10, Losses: []*spof.Loss{
		{Target: "db.a1", Sort: spof.Machine, Fate: stops, Harm: spof.Harm{Value: 1, Low: 1, High: 1}},
		{Target: "web.a1", Sort: spof.Machine, Fate: spof.Fate{Outcome: spof.Recovers, Recovered: 14}, Harm: spof.Harm{Value: 0.25}},
	}}}
	demandSameNumbers(t, found, src)
}

func TestAnUnreliableBreakEvenIsWithheldEverywhere(t *testing.T) {
	tier.Middle(t)
	file, err := decode.File("break-even", []byte(breakEvenDesign), answer.Ending("break-even", []byte(breakEvenDesign), systems.Builtin()), systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	how := answer.Estimator{Options: year.Options{Goal: 0.999, Seed: 1, Rescue: answer.Rescue}, Budget: time.Second, Variants: 1, Spend: true}
	one, err := how.Estimate(file.Variants[0])
	if err != nil || len(one.Flips) == 0 || one.Unknown.What == "" {
		t.Fatalf("want break-even rates that are unreliable, got %+v, %v", one, err)
	}
	src := Source{File: file}
	y := answer.NewYears(file, answer.Stamp{}, 1, []answer.OneYear{one})
	r := &answer.Review{OneYear: one, Advice: remedy.Advice{Status: remedy.OutOfBudget}}
	r.Qualify(file)
	statesRate := regexp.MustCompile(`times as often|times a year instead of|A typical year`)
	for _, a := range []answer.Answer{y, r} {
		demandSameNumbers(t, a, src)
		terminal, markdown, page := outputs(a, src)
		if said := statesRate.FindString(strings.Join(strings.Fields(terminal), " ") + markdown + page); said != "" {
			t.Errorf("an output says %q", said)
		}
	}

	// If all that matters had been simulated, each output would state the rate.
	y.Unknown.What = ""
	demandSameNumbers(t, y, src)
	terminal, markdown, page := outputs(y, src)
	for _, text := range []string{strings.Join(strings.Fields(terminal), " "), markdown, page} {
		demandInOrder(t, text, "A typical year", "times a year instead of")
	}
}
