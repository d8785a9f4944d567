package inquiry_test

import (
	"bytes"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/importer/input"
	"nines/experiments/internal/lab/inquiry"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/report"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/tier"
)

var registry = systems.Builtin()

const design = `
sites: {a: 0, b: 0}
systems:
  web: {kind: service, machines: 2, cores: 1, service: 100ms, check: 1s, calls: {db: {}}}
  db: {kind: postgres, replicas: 1}
load: {users: {calls: web, open: 5/s}}
faults:
  wear: {crash: each(db), mtbf: 90d, mttr: 1h}
  once: {crash: web, at: 1s}
measure: {to: 20s}
expect: [fulfilled(users) >= 99%]
`

// roomy is the design with cores to spare. No health check can then time out by chance, so spof needs no soak test.
var roomy = strings.Replace(design, "cores: 1", "cores: 16", 1)

func english(a inquiry.Answer) layout.Brief { return a.Words[language.English] }

// opening returns the verdict with all that stands beside it.
func opening(a inquiry.Answer) string {
	return english(a).Headline + " " + strings.Join(english(a).Texts[layout.OnVerdict], " ")
}

// ask returns the answers on the way, and then the whole one.
func ask(t *testing.T, sort, text string) (interim []inquiry.Answer, whole inquiry.Answer) {
	share := 0.0
	whole, err := inquiry.Ask(inquiry.Question{Sort: sort, Name: "design", Text: text, Variant: decoded(t, text).Variants[0].Name}, registry, func(p inquiry.Progress) {
		if p.Share < share || p.Share > 1 {
			t.Errorf("the progress goes from %v to %v", share, p.Share)
		}
		if share = p.Share; p.Answer != nil {
			interim = append(interim, *p.Answer)
		}
	})
	if err != nil || len(interim) == 0 {
		t.Fatalf("%d answers come first, and then %v", len(interim), err)
	}
	for _, a := range interim {
		if hasVerdict := a.Review != nil && a.Review.Step != answer.AvailabilityStep; hasVerdict {
			if a.Tone != whole.Tone || english(a).Gist != english(whole).Gist {
				t.Errorf("the verdict changes from %s to %s", english(a).Gist, english(whole).Gist)
			}
		} else if a.Tone == layout.Good || strings.Contains(opening(a), "meets its goal") || strings.Contains(english(a).Gist, "No single point") {
			t.Errorf("an answer on the way reassures: %+v", a)
		}
	}
	return interim, whole
}

// served plays a finding, and returns the share of the requests between two seconds that succeeded.
func served(t *testing.T, play *inquiry.Play, from, to float64) float64 {
	file, err := decode.File("play", []byte(play.Text), nil, registry)
	if err != nil {
		t.Fatal(err)
	}
	seen, err := file.Variants[0].Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	var good, all float64
	for _, e := range seen.Askings[0].Journal.Entries {
		if at := float64(e.Invoke) / 1e9; at >= from && at < to {
			if all++; e.Succeeded() {
				good++
			}
		}
	}
	return good / all
}

func checkOutage(t *testing.T, play *inquiry.Play) {
	t.Helper()
	if before, after := served(t, play, 0, play.At-1), served(t, play, play.At, play.At+5); before != 1 || after != 0 {
		t.Errorf("%v of the requests succeed before the failure, and %v after it:\n%s", before, after, play.Text)
	}
}

func decoded(t *testing.T, text string) *experiments.File {
	file, err := decode.File("design", []byte(text), nil, registry)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestWhatStopsIt(t *testing.T) {
	tier.Middle(t)
	interim, whole := ask(t, "spof", roomy)
	if want := []inquiry.Mark{{"db", "stops"}, {"a", "stops"}}; !slices.Equal(whole.Marks, want) || !slices.Equal(interim[0].Marks, want[:1]) || whole.Tone != layout.Bad {
		t.Errorf("the marks are %v, and at first %v", whole.Marks, interim[0].Marks)
	}
	checkOutage(t, whole.Plays[0])
	if _, whole = ask(t, "spof", strings.NewReplacer("b: 0}", "b: 0, c: 0}", "replicas: 1", "replicas: 3").Replace(roomy)); whole.Marks != nil || whole.Tone != layout.Good {
		t.Errorf("with three replicas: %+v", whole)
	}
}

func TestAnswersNameWhatNoRequestReaches(t *testing.T) {
	tier.Middle(t)
	if _, whole := ask(t, "spof", strings.Replace(roomy, ", calls: {db: {}}", "", 1)); !slices.Contains(english(whole).Facts, `no request reaches "db"`) {
		t.Errorf("got %+v", whole)
	}
}

func TestInterimAnswersChangeNoLoss(t *testing.T) {
	tier.Middle(t)
	var results []*spof.Result
	for _, hear := range []func(*spof.Result){nil, func(*spof.Result) {}} {
		file := decoded(t, design)
		study, err := spof.New(file, file.Variants[0], spof.Options{Registry: registry, Seed: 1, Interim: hear})
		if err != nil {
			t.Fatal(err)
		}
		r, err := study.Run()
		if results = append(results, r); err != nil {
			t.Fatal(err)
		}
	}
	if a, b := report.Encode(results[0]), report.Encode(results[1]); !bytes.Equal(a, b) {
		t.Errorf("got\n%s\nwant\n%s", b, a)
	}
}

func TestHowManyNines(t *testing.T) {
	tier.Middle(t)
	// Without chance in the arrivals, the capacity is soon found.
	shared := strings.Replace(design, "5/s", "5/s, arrivals: constant", 1) + "study: {variants: {one: {}, other: {}}}"
	interim, whole := ask(t, "review", shared)
	// The only database is down for one hour in 90 days and an hour: 3.33 nines.
	if english(whole).Gist != "3.3 nines" || whole.Tone != layout.Good || whole.Command != "nines review design.yaml --variant one" || interim[0].Command != whole.Command {
		t.Errorf("got %+v, and at first %+v", whole, interim[0])
	}
	checkOutage(t, whole.Plays[0])
	if r := whole.Review; r.Improved != nil || r.NextGoal != "99.99%" || r.Assumed || r.Step != "" {
		t.Errorf("a design that meets its goal gets %+v", r)
	}
	alone, err := answer.Estimator{Options: year.Options{Seed: 1}, Budget: answer.YearBudget, Variants: 1}.Estimate(decoded(t, shared).Variants[0])
	if err != nil {
		t.Fatal(err)
	}
	want := present.Document(answer.NewYears(decoded(t, shared), answer.Stamp{}, 1, []answer.OneYear{alone}), present.Source{}).Brief()
	if got := english(whole); got.Texts[layout.OnVerdict][0] != want.Texts[layout.OnVerdict][0] || !reflect.DeepEqual(got.Findings, want.Findings) {
		t.Errorf("got %+v, and without answers on the way %+v", got, want)
	}
	if text := fmt.Sprint(english(whole).Findings); !regexp.MustCompile(`min a year 243\b`).MatchString(text) || regexp.MustCompile(`\[\d`).MatchString(text) {
		t.Errorf("the findings say %s", text)
	}
}

func TestADesignWithoutRatesIsReviewed(t *testing.T) {
	tier.Middle(t)
	interim, whole := ask(t, "review", `# Ours.
systems: {web: {kind: service, service: 100ms}}
load: {users: {calls: web, open: 1/s, arrivals: constant}}
measure: {to: 20s}
expect: [yield(users) >= 99.99%]
`)
	for _, a := range append(interim, whole) {
		if !a.Review.Assumed || !strings.Contains(opening(a), "uses assumed") || !strings.Contains(a.Review.Pages[language.English], "90d") {
			t.Errorf("during %q, the rates are not named: %s", a.Review.Step, opening(a))
		} else if strings.Contains(opening(a), "Interrupted") {
			t.Errorf("a review that goes on says %q", opening(a))
		}
	}
	checkOutage(t, whole.Plays[0])
	if !slices.Equal(whole.Marks, []inquiry.Mark{{Name: "web", Sort: "stops"}}) || interim[len(interim)-1].Review.Improved == nil {
		t.Fatalf("got the marks %v, and %q", whole.Marks, english(whole).Texts[layout.OnAdvice])
	}
	if text := whole.Review.Improved[0]; !strings.HasPrefix(text, "# Ours.") || decoded(t, text).Variants[0].System("web").Options.Places().Machines() < 2 {
		t.Errorf("the first remedy gives\n%s", text)
	}
}

func TestTheFirstEstimateHasTheOnlyMachine(t *testing.T) {
	tier.Middle(t)
	s := decoded(t, strings.Replace(design, "each(db)", "each(all)", 1)).Variants[0]
	var heard []answer.OneYear
	y := answer.Estimator{Options: year.Options{Seed: 1}, Budget: answer.YearBudget / 100, Variants: 1}
	unheard, err := y.Estimate(s)
	y.Interim = func(one answer.OneYear) { heard = append(heard, one) }
	whole, other := y.Estimate(s)
	if err != nil || other != nil || !bytes.Equal(report.Encode(whole), report.Encode(unheard)) {
		t.Fatalf("estimates on the way change the result, or: %v, %v", err, other)
	}
	rows := present.Document(&answer.AllYears{OneYear: heard[0]}, present.Source{}).Brief().Findings
	isUntried := func(row layout.Finding) bool { return strings.Contains(fmt.Sprint(row.Says), "not simulated") }
	if rows[0].Key != "wear: db" || isUntried(rows[0]) || !isUntried(rows[1]) {
		t.Errorf("the first estimate has %+v", rows)
	}
}

func TestHowMuchItCarries(t *testing.T) {
	tier.Middle(t)
	// A core does 10 requests of 100ms in a second, and the tenth client waits for longer than its deadline.
	for load, want := range map[string][2]float64{"open: 2/s, arrivals: constant": {9.5, 10}, "closed: {clients: 2}": {9, 9}} {
		_, whole := ask(t, "most", "systems: {web: {kind: service, service: 100ms}}\nload: {users: {calls: web, "+load+"}}\n"+
			"faults: {wear: {crash: web, mtbf: 10d, mttr: 1d}}\nmeasure: {to: 20s}")
		most, err := strconv.ParseFloat(strings.TrimSuffix(strings.TrimPrefix(english(whole).Gist, "Up to "), "/s"), 64)
		if err != nil || most < want[0] || most > want[1] || !slices.Equal(whole.Marks, []inquiry.Mark{{"web", "bottleneck"}}) || !strings.Contains(opening(whole), `excludes the fault "wear"`) {
			t.Fatalf("got %+v", whole)
		}
		if share := served(t, whole.Plays[0], 0, 1e6); share >= 0.99 {
			t.Errorf("%v of the requests succeed in\n%s", share, whole.Plays[0].Text)
		}
	}
}

func TestALimitOfConsumersIsNotBlamedOnCores(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("the search takes half a minute; set NINES_LONG")
	}
	_, whole := ask(t, "most", `
systems:
  events: {kind: log, brokers: 1, groups: {work: {calls: {api: {}}}}}
  api: {kind: service, cores: 2, service: 100ms}
load: {users: {calls: events, open: 5/s, arrivals: constant}}
measure: {to: 20s}`)
	if !strings.Contains(opening(whole), `Bottleneck: the asynchronous work of "events"`) {
		t.Errorf("got %+v", whole)
	}
}

func TestQuestionsWithoutAnswers(t *testing.T) {
	for text, want := range map[string]string{
		"title: Empty":                    "this design has no workload",
		"systems: {web: {kind: service}}": "this design has no workload",
	} {
		if _, err := inquiry.Ask(inquiry.Question{Sort: "review", Text: text}, registry, func(inquiry.Progress) {}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestImport(t *testing.T) {
	tier.Middle(t)
	raw, err := os.ReadFile("../../../../docs/shop-traces.jsonl.gz")
	if err != nil {
		t.Fatal(err)
	}
	files := func(named bool) []input.File {
		return []input.File{{Reader: bytes.NewReader(raw), Path: "in/traces.gz"}, {Reader: strings.NewReader("Read me."), Path: "in/README", Named: named}}
	}
	made, err := inquiry.Import(files(false), registry)
	if err != nil || !strings.Contains(string(made.Headline), "it fits the 600 traces") || !strings.Contains(fmt.Sprint(made.Cautions), "skipped 1 file") || decoded(t, made.Text).Variants[0].System("orders") == nil {
		t.Errorf("got %+v, %v", made, err)
	}
	if _, err := inquiry.Import(files(true), registry); err == nil || !strings.Contains(err.Error(), "in/README") {
		t.Errorf("a file that was named is skipped: %v", err)
	}
}

func TestAnotherArchitectureGetsNoVerdict(t *testing.T) {
	text := strings.Replace(design, "kind: postgres", "kind: redis, settings: {cluster-enabled: yes}", 1)
	for _, sort := range []string{"spof", "review", "most"} {
		question := inquiry.Question{Sort: sort, Name: "design", Text: text, Variant: decoded(t, text).Variants[0].Name}
		a, err := inquiry.Ask(question, registry, func(inquiry.Progress) {})
		if err != nil || a.Tone != layout.Open || english(a).Gist != "Undecided" || !strings.Contains(opening(a), "Redis Cluster") {
			t.Errorf("%s: %+v, %v", sort, a, err)
		}
	}
}
