package year_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/scenariotest"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/tier"
)

// onCall has 12 full outages a year, which would last 4h each. The operator needs 15m.
const onCall = `
sites: {A: 0, B: 0}
systems:
  db: {kind: service}
  web: {kind: service, machines: 2, calls: {db: {}}}
  prometheus:
    kind: monitor
    scrape-interval: 15s
    evaluation-interval: 15s
    alerts: {budget: {of: web, %s}}
    operator: {ends: config, response: 5m, fix: 10m%s}
load: {users: {calls: web, open: 5/s}}
faults: {config: {kill: db, every: 730h30m, for: 4h}}
measure: {to: 1m}
`

func studyOnCall(t *testing.T, text string) *year.Study {
	t.Helper()
	s, err := year.New(scenario(t, text), year.Options{Seed: 1, Work: year.WorkMin})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// Most of these waits lie in skipped time.
func TestEarlierPagesSaveBadMinutes(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	fast := studyOnCall(t, fmt.Sprintf(onCall, "slo: 99.9%", ""))
	// 52s until the alert is active, half a scrape and half an evaluation at most, and the group wait.
	if bad := fast.Result(0.95).BadMinutes; bad.Value < 12*(15+82.0/60) || bad.Value > 12*(15+105.0/60) || bad.High-bad.Low > 6 {
		t.Errorf("%+v bad minutes", bad)
	}
	fresh := strings.Replace(fmt.Sprintf(onCall, "slo: 99.9%", ""), "kind: monitor", "kind: monitor\n    history: none", 1)
	if d := year.Difference(fast, studyOnCall(t, fresh), 0.95); d.Value != 0 {
		t.Errorf("only the first hour of a year has no history, but that changes it by %+v", d)
	}
	for alert, later := range map[string]float64{"signal: probe, for: 10m": 10 - 52.0/60, "slo: 99.9%, for: 10m": 10, "slo: 99%, burn-rate: 50, window: 6h": 180 - 52.0/60} {
		d := year.Difference(fast, studyOnCall(t, fmt.Sprintf(onCall, alert, "")), 0.95)
		if want := 12 * later; d.Low > want+0.5 || d.High < want-0.5 || d.High-d.Low > want/8 {
			t.Errorf("%s costs %+v bad minutes more, want %v", alert, d, want)
		}
	}
}

// A crash loop has its fourth restart after 74s, and never six in 5m. Calls time out five times a second.
func TestAlertsOnEventsInAYear(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	loop := strings.NewReplacer("db: {kind: service}", "db: {kind: service, deploy: {}}", "of: web", "of: db", "kill: db", "release: db, broken: crashes, start: 1s", "5/s", "1/s")
	hang := strings.NewReplacer("{db: {}}", "{db: {timeout: 100ms}}", "kill: db", "pause: db")
	const ended = 15.75 // half a scrape, half an evaluation, the group wait and the operator
	for _, c := range []struct {
		fault   *strings.Replacer
		alert   string
		minutes float64
		work    int64 // a loop must be watched for half an hour to know that it pages nobody
	}{
		{loop, "event: restarted, more-than: 3", 74.0/60 + ended, 1},
		{loop, "event: restarted, more-than: 5", 240, 6},
		{loop, "event: restarted, more-than: 3, for: 10m", 240, 6},
		{hang, "event: timed-out, more-than: 9000, window: 1h", 30 + ended, 1},
		{hang, "event: timed-out, more-than: 3000", 240, 1},
	} {
		if c.work > 1 && !scenariotest.Long() {
			continue
		}
		s, err := year.New(scenario(t, c.fault.Replace(fmt.Sprintf(onCall, c.alert, ""))), year.Options{Seed: 1, Work: c.work * year.WorkMin})
		if err == nil {
			err = s.Refine(c.work * year.WorkMin)
		}
		if err != nil {
			t.Fatal(err)
		}
		bad := s.Result(0.95).BadMinutes
		if want := 12 * c.minutes; bad.Low > want+2 || bad.High < want-2 || bad.High-bad.Low > want/5 {
			t.Errorf("%s: %+v bad minutes, want %v", c.alert, bad, want)
		}
	}
}

// A dead service counts no errors, and a dead monitor pages nobody.
func TestNobodyEndsWhatNoAlertSees(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	for _, fault := range []string{"kill: web+web.balancer", "kill: db+prometheus"} {
		text := strings.Replace(fmt.Sprintf(onCall, "slo: 99.9%", ""), "kill: db", fault, 1)
		if bad := studyOnCall(t, text).Result(0.95).BadMinutes; math.Abs(bad.Value-12*240) > 2 {
			t.Errorf("%s: %+v bad minutes", fault, bad)
		}
	}
}

// One in 200 would not show in any episode by chance.
func TestRareMistakesAreCounted(t *testing.T) {
	t.Parallel()
	r := studyOnCall(t, strings.Replace(fmt.Sprintf(onCall, "slo: 99.9%", ", mistakes: 0.5%, undo: 3h"), "for: 4h", "for: 9h", 1)).Result(0.95)
	for _, risk := range r.Risks {
		if each := risk.BadMinutes.Value / risk.PerYear; risk.Name == "config, then a mistake" && math.Abs(risk.PerYear-0.06) < 0.02 && math.Abs(each-206.5) < 1 {
			return
		}
	}
	t.Errorf("%+v", r.Risks)
}

// watched returns a scenario in which an operator ends most faults long before their repair.
func watched(n uint64) string {
	c := &chooser{sim.NewKey(n, 0, "watched", 0).At(0, 0)}
	return c.fill(`
sites: {A: 1, B: 1, C: 1}
links: {default: 2ms}
systems:
  db: {kind: service, machines: <1|1|2>}
  front: {kind: cache, ttl: <1s|1s|3m>, calls: {db: {timeout: 400ms}}}
  web: {kind: service, machines: 3, calls: {front: {timeout: 600ms<|, retry: 1|, breaker: {preset: gobreaker, wait: 40s}>}}}
  prometheus:
    kind: monitor
    machines: <{C: 1}|{A: 1}|2>
    scrape-interval: <15s|30s|1m>
    evaluation-interval: <15s|1m>
    alerts: {one: {of: web, <slo: 99.9%|slo: 99%, burn-rate: 6|above: 10%, for: 5m|above: 20%, window: 20m|signal: probe, for: 2m|signal: down, for: 3m>}}
    operator: {ends: out, response: <2m|exponential(3m)>, fix: <1m|4m><|, mistakes: 30%|, mistakes: 50%, approval: {time: 1m, catches: 50%}>}
load: {users: {at: A, calls: web, open: <2/s|2/s|{peak: 2.5/s, trough: 1/s, period: 6h}>, users: 5, reads: 100%, keys: uniform(5)}}
faults:
  out: {<kill: db|pause: db|kill: web|pause: web.B|crash: A|kill: db+web.C>, life: "<exponential(3h)|uniform(1h, 4h)>", repair: "<40m|exponential(30m)|uniform(5m, 1h)>"}
  blip: {crash: web, life: "uniform(2h, 6h)", repair: 20s}
`)
}

// As in TestDifferential, the truth is one long plain run.
func TestOperatorsAgainstPlainRuns(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("set NINES_LONG=1")
	}
	focus.Text(t, watched(0)+"measure: {to: 1m}") // all have the same kinds
	const count = 24
	ratios, overlap := make([]float64, count), make([]bool, count)
	t.Run("each", func(t *testing.T) {
		for n := range uint64(count) {
			t.Run(fmt.Sprint(n), func(t *testing.T) {
				t.Parallel()
				text := watched(n)
				truth := plainRun(t, text, n, 200*time.Hour, year.Yield)
				generous, strict := decided(t, text, n, 1.5*truth.High, year.Yield), decided(t, text, n, truth.Low/1.5, year.Yield)
				bad := generous.BadMinutes
				ratios[n], overlap[n] = math.Log(bad.Value/truth.Value), bad.Low <= truth.High && truth.Low <= bad.High
				t.Logf("truth %.0f [%.0f, %.0f], year %.0f [%.0f, %.0f], met %t, missed %t %s", truth.Value, truth.Low, truth.High, bad.Value, bad.Low, bad.High, generous.Met, strict.Missed, generous.Unknown.What)
				if generous.Missed || strict.Met {
					t.Errorf("a verdict is wrong in %s", text)
				} else if !overlap[n] || generous.Unknown.What != "" {
					t.Log(text)
				}
			})
		}
	})
	bias, apart := stats.Mean(ratios, 0.95), strings.Count(fmt.Sprint(overlap), "false")
	t.Logf("%d of %d do not overlap; year / truth is %.3f [%.3f, %.3f]", apart, count, math.Exp(bias.Value), math.Exp(bias.Low), math.Exp(bias.High))
	if apart > 2 || math.Exp(bias.High) < 0.98 || math.Exp(bias.Value) > 1.15 {
		t.Error("year and the plain runs disagree")
	}
}
