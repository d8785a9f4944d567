package year_test

import (
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/testsupport/plainrun"
	"nines/experiments/scenariotest"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/tier"
)

const partitioned = `
sites: {east: 2, west: 1}
load:
  e: {at: east, calls: db, pinned: true, open: 4/s, users: 2, reads: 50%, keys: uniform(10)}
  w: {like: e, at: west}
faults: {cut: {partition: [east, west], every: 20m, for: 8m}}
measure: {to: 140m, report: [stale(e+w)]}
systems:
  db: `

const readsOne = "{kind: quorum, read: one, write: one}"

func sharesOf(t *testing.T, s *experiments.Scenario, o year.Options) []year.Share {
	t.Helper()
	o.Seed, o.Workers = 1, max(1, o.Workers)
	shares, err := year.Shares([]*experiments.Scenario{s}, o)
	if err != nil {
		t.Fatal(err)
	}
	return shares[0]
}

// plainShare returns the first share of a run, by its periods of 20 minutes. The first is a warm-up.
func plainShare(t *testing.T, s *experiments.Scenario) stats.Interval {
	const period = 20 * time.Minute
	s.Series = nil
	byPeriod := func(o *experiments.Observation) stats.Interval {
		var some, all []float64
		for from := sim.Time(period); from < s.Window.To; from = from.Add(period) {
			q := s.Asked[0].Evaluate(o.During(from, from.Add(period)))
			some, all = append(some, float64(q.Num)), append(all, float64(q.Den))
		}
		return stats.RatioOfSums(some, all, 0.95)
	}
	return plainrun.Run[stats.Interval]{Scenario: s, Seed: 7, Evaluate: byPeriod, Question: s.Asked[0].Text}.Result(t)
}

func TestSharesAgainstPlainRuns(t *testing.T) {
	tier.Middle(t)
	const (
		backups    = "{kind: primary, reads: any}"
		unrepaired = "{kind: quorum, read: one, write: one, hints: off, repair: off}"
		many       = "load.e.keys=uniform(2000)"
		some       = "load.e.keys=uniform(400)"
		cached     = "systems.front={kind: cache, machines: {west: 1}, ttl: 1m, calls: {db: {}}};load.w.calls=front;"
	)
	for _, c := range []struct {
		name, db, settings string
		slow               bool
	}{
		{"few keys", readsOne, "", true},
		{"many keys", readsOne, many, true},
		{"hot keys", readsOne, "load.e.keys=zipf(5000, 1)", true},
		{"backups, few keys", backups, "", true},
		{"backups, many keys", backups, many, false},
		{"only writes repair", unrepaired, some + ";faults.cut.for=1m", true},
		{"stale only after the fault", unrepaired, some + ";faults.cut={partition: ~, crash: db.west1}", true},
		{"anti-entropy", unrepaired, many + ";systems.db.anti-entropy=2m", false},
		{"stale without faults", readsOne, "links={default: 150ms, local: 1ms};faults.cut.for=30s", true},
		{"a cache", readsOne, cached + "load.e.keys=uniform(100)", true},
		{"the yield of one load", "{kind: quorum}", "measure.report=[yield(w)]", true},
	} {
		if c.slow && !scenariotest.Long() {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			s := scenario(t, partitioned+c.db, strings.FieldsFunc(c.settings, func(r rune) bool { return r == ';' })...)
			var work int64
			share := sharesOf(t, s, year.Options{Work: 8 * year.WorkPerSecond, Progress: func(done int64) { work = done }})[0]
			got, want := share.Estimate, plainShare(t, s)
			t.Logf("%.4f after %d events, and a plain run %.4f [%.4f, %.4f]. %s", *got, work, want.Value, want.Low, want.High, share.Unknown)
			if got.Low > want.High || got.High < want.Low || math.Abs(got.Value-want.Value) > want.Value/5 || got.High-got.Low > want.Value/2 {
				t.Error("the intervals are apart, or the estimate is not useful")
			}
		})
	}
}

// A million keys take days to be written, and a trial sees minutes. In a partition of length L, a
// key has been written after the time t with the chance 1 − exp(−t/τ), and then half of its reads are stale.
func TestStaleReadsThatGrowUnseen(t *testing.T) {
	tier.Middle(t)
	const (
		settings            = "load.e.keys=uniform(1000000);faults.cut={every: 30d, for: 3d}"
		length, every, turn = 3 * 86400.0, 30 * 86400.0, 1e6 / 4
	)
	want := (length - turn*(1-math.Exp(-length/turn))) / 2 / every // about 2%
	o := year.Options{Work: year.WorkMin}
	share := sharesOf(t, scenario(t, partitioned+readsOne, strings.Split(settings, ";")...), o)[0]
	if e := share.Estimate; e.Low > want || e.High < want || share.Unknown == "" {
		t.Errorf("%+v with the note %q, want %g", e, share.Unknown, want)
	}
	for _, rule := range judged(t, o, partitioned+readsOne, settings+`;expect=["stale(e+w) < 1%", "stale(e+w) = 0%", "staleness(e+w, p99) < 1h"]`).Rules {
		if rule.Met {
			t.Errorf("%+v", rule)
		}
	}
}

// With few keys all reads in the west are stale within seconds, but an hour old only after an hour.
func TestStaleReadsThatAgeUnseen(t *testing.T) {
	tier.Middle(t)
	rules := judged(t, year.Options{Work: year.WorkMin}, partitioned+readsOne,
		`load.w.reads=100%;faults.cut={every: 30d, for: 3d};expect=["stale(w) < 20%", "stale(w) < 5%", "staleness(w, p95) < 1h"]`).Rules
	if !rules[0].Met || !rules[1].Missed || rules[2].Met {
		t.Errorf("%+v", rules)
	}
}

func TestSharesThatTakeNoWork(t *testing.T) {
	s := scenario(t, tenth, `measure.report=[yield(users), fulfilled(users), latency(users), "yield(users, during out)", "worst-uptime(users, 2s)"]`)
	shares := sharesOf(t, s, year.Options{Progress: func(int64) { t.Error("something was simulated") }})
	if len(shares) != 2 || shares[0].LeftOut == "" || shares[1].LeftOut == "" {
		t.Errorf("%+v, want the last two as left out", shares)
	}
}

func TestSharesDoNotDependOnTheWorkers(t *testing.T) {
	tier.Middle(t)
	s := scenario(t, tenth, "measure.report=[uptime(users), rejected(web)]")
	one, three := sharesOf(t, s, year.Options{Work: year.WorkMin}), sharesOf(t, s, year.Options{Work: year.WorkMin, Workers: 3})
	if !reflect.DeepEqual(one, three) || math.Abs(one[0].Estimate.Value-0.9) > 0.003 {
		t.Errorf("%+v and %+v, want 90%% twice", one[0].Estimate, three[0].Estimate)
	}
}
