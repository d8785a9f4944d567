package lab

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"
	"nines/sim/tier"
)

func TestUnitsAreThoseOfTheManual(t *testing.T) {
	units, err := Units(registry)
	if err != nil {
		t.Fatal(err)
	}
	manual, _ := os.ReadFile("../../../docs/teaching/course.md") // without it, the lists differ
	var offered, listed, names []string
	for _, u := range units {
		offered = append(offered, u.Title.English)
		for _, l := range u.Lessons {
			offered, names = append(offered, l.Name), append(names, l.Name)
		}
		if u.Title.Chinese == u.Title.English {
			t.Errorf("zh lacks:\n< %s", u.Title.English)
		}
	}
	listing, _, _ := strings.Cut(string(manual), "## Working with a lesson")
	for _, found := range regexp.MustCompile("(?m)^### \\d+\\. ([^\r\n]+)|^\\|[^|]+\\| `([^`]+)` \\|").FindAllStringSubmatch(listing, -1) {
		listed = append(listed, found[1]+found[2])
	}
	const inCode, inManual = "Units in experiments/internal/course/lessons.go", "docs/teaching/course.md"
	for _, name := range registry.Shipped(experiments.Lessons) {
		if !slices.Contains(names, name) {
			t.Fatalf("the lesson %s is in no unit: add it to %s, at the same place as its row in %s", name, inCode, inManual)
		}
	}
	if shipped := registry.Shipped(experiments.Lessons); len(names) != len(shipped) {
		t.Errorf("%s name %d lessons, and %d are shipped: name each once", inCode, len(names), len(shipped))
	}
	offered, listed = append(offered, "nothing more"), append(listed, "nothing more")
	for i := range min(len(offered), len(listed)) {
		if offered[i] != listed[i] {
			t.Fatalf("%s have %q where %s has %q: give both the same lessons in the same order", inCode, offered[i], inManual, listed[i])
		}
	}
}

func TestEveryLessonOfTheCourseHasItsTourAndItsMeasure(t *testing.T) {
	tier.Middle(t)
	main := map[string]string{
		"consistency": "yield(c)", "cap-year": "yield(east+west)", "sessions": "latency(b, reads)", "edge": "latency(asia, p50)", "flash-sale": "latency(asia)",
		"cap": "yield(left)", "base": "divergent(store)", "pacelc": "stale(users)", "three-tier": "yield(users)", "balancers": "sojourn(pool)", "heartbeat": "count(mistake)",
		"failover": "yield(users)", "split-brain": "stale(left+right)", "raft": "amount(overwrite)", "breaker": "calls(users, failed)", "raid": "ios(array, writes)", "hdfs": "under-replicated(fs)",
		"two-phase": "yield(waiters)", "shop": "repeated(pay)", "locality": "locality(jobs)", "erasure": "transferred(uplinks)",
	}
	for _, name := range course.Lessons {
		s := lesson(t, name)
		o, last := s.survey(), Instant(0)
		most := 6
		if name == "base" { // it stands in for a whole lecture
			most = 12
		}
		if len(o.Stops) < 3 || len(o.Stops) > most || o.Charts[0].Measure != main[name] {
			t.Errorf("%s has %d moments, and the main curve %s", name, len(o.Stops), o.Charts[0].Measure)
		}
		tour := course.TourOf(s.file.Tree)
		for i, stop := range o.Stops {
			if !slices.Equal(tour[i].Show, s.source.Shown) { // time goes on only within the same runs
				s.show(tour[i].Show...)
				last = 0
			}
			if stop.At <= last {
				t.Errorf("%s: moment %d comes at %d, and the one before at %d", name, i+1, stop.At, last)
			}
			last = stop.At
			if stop.Requests != nil {
				wantChineseHops(t, s.follow(stop, tour[i].Open))
			}
		}
		for _, c := range o.Charts {
			if c.Title.Chinese == c.Title.English {
				t.Errorf("zh lacks:\n< %s", c.Title.English)
			}
		}
		s.reach(Move{To: min(s.end, 200e6)})
		for _, p := range s.panes {
			for _, sent := range p.world.Network.CountsByKind() {
				if language.Chinese.Part("message", sent.Kind) == sent.Kind {
					t.Errorf("zh lacks the message:\n< %s", sent.Kind)
				}
			}
		}
	}
}

// The curves of a scenario are read for one variant, and may be of systems or of loads that another one lacks.
func TestCurvesFitEachVariant(t *testing.T) {
	o := sitDown(t, `
systems: {web: {kind: service, calls: {api: {timeout: 10ms, breaker: {preset: gobreaker}}}}, api: {kind: service}}
load: {users: {calls: web, open: 50/s}}
faults: {death: {crash: api, at: 1s}}
measure: {to: 4s, report: ["calls(web, refused, api)"]}
study: {variants: {more: {load.others: {calls: web, open: 50/s}}, plain: {}}}`)
	var drawn []string
	for _, c := range o.survey().Charts {
		if drawn = append(drawn, c.Measure); c.Lines[0] == nil || c.Lines[1] == nil {
			t.Errorf("%s has the lines %v", c.Measure, c.Lines)
		}
	}
	if o.reach(Move{To: 3e6}); !slices.Equal(drawn, []string{"calls(web, refused, api)", "yield(users)", "latency(users)"}) {
		t.Errorf("the curves are %q", drawn)
	}
	if edges := o.frame.Scenes[1].Graph.Edges; edges[1].Calls == 0 || edges[1].Refused != edges[1].Calls || edges[0].Refused > 0 {
		t.Errorf("behind an open breaker the edges are %+v", edges)
	}
}

const toured = `
systems: {db: {kind: raft, replicas: 3}}
load: {users: {calls: db, open: 20/s}}
faults: {death: {crash: db.leader, at: 2s, for: 1s}}
measure: {to: 5s}
tour:
  - {at: death, before: 1s, say: Calm.}
  - {at: elected, after: 1ms, say: Another one leads.}
  - {at: end of death, say: It is back.}
  - {at: elected, say: This does not come again.}
  - {at: end, say: Over.}
  - {at: end, after: 1h, say: Too late.}
`

func TestMomentsFollowTheRun(t *testing.T) {
	for text, crash := range map[string]Instant{toured: 2e6, strings.Replace(toured, "at: 2s", "at: 3s", 1): 3e6} {
		s := sitDown(t, text)
		o := s.survey()
		i := slices.IndexFunc(o.Records[0].Events, func(e Happening) bool { return e.Name.English == "elected" && e.From > crash })
		elected := o.Records[0].Events[i]
		var got []Instant
		for _, stop := range o.Stops {
			got = append(got, stop.At)
		}
		if want := []Instant{crash - 1e6, elected.From + 1000, crash + 1e6, -1, s.end, -1}; !slices.Equal(got, want) || !slices.Equal(o.Stops[1].Machines, []string{elected.Where}) {
			t.Errorf("the stops are %v, want them at %v", o.Stops, want)
		}
	}
}

func TestOnlyOtherRunsEndATour(t *testing.T) {
	for _, c := range []struct {
		old, text string
		want      bool
	}{{"Calm.", "Quiet.", false}, {"at: 2s", "at: 2000ms", false}, {"at: 2s", "at: 3s", true}, {"tour:", "study: {seed: 2}\ntour:", true}} {
		o, err := NewSession(registry).Open(Source{Name: "test", Text: strings.Replace(toured, c.old, c.text, 1), Opened: toured})
		if err != nil || o.Changed != c.want {
			t.Errorf("%s: changed is %v: %v", c.text, o.Changed, err)
		}
	}
}

func TestCountsEndAtTheNumbersOfTheLesson(t *testing.T) {
	failed := lesson(t, "breaker").survey().Charts[0]
	for i, want := range []float64{30000, 90} {
		if line := failed.Lines[i]; !failed.Summed || line[len(line)-1].Value != want {
			t.Errorf("line %d of %s ends at %v, want %v", i, failed.Measure, line[len(line)-1], want)
		}
	}
	o := lesson(t, "base").survey()
	if differing := o.Charts[0]; differing.Summed || differing.Lines[0][len(differing.Lines[0])-1].Value != o.Records[0].Totals[0].Value {
		t.Errorf("%+v does not end at %+v", differing, o.Records[0].Totals)
	}
}

func TestNumbersComeAfterTheFirstRunAndSharpen(t *testing.T) {
	const text = "systems: {db: {kind: service}}\nload: {users: {calls: db, open: 20/s}}\nmeasure: {to: 2s}\nstudy: {primary: latency(users), replications: 12, variants: {a: {}, b: {}}}"
	var told []Interim
	outcome, err := Conclude(Source{Name: "test", Text: text}, registry, func(i Interim) { told = append(told, i) })
	if err != nil || len(told) != 25 {
		t.Fatal(told, err)
	}
	first, last := told[1].Estimates, outcome.Estimates
	if len(first) != 1 || first[0].Runs != 1 || first[0].Low != "" || len(told[2].Estimates) != 2 || len(last) != 2 || last[0].Runs != 12 || last[0].Low == "" {
		t.Errorf("after the first run there are %+v, and after all %+v", first, last)
	}
	fewer, _ := Conclude(Source{Name: "test", Text: strings.Replace(text, "12", "4", 1)}, registry, func(Interim) {})
	if !slices.Equal(told[8].Estimates, fewer.Estimates) {
		t.Errorf("after four replications there are %+v, and a study of four has %+v", told[8].Estimates, fewer.Estimates)
	}
}
