package year_test

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"nines/experiments/year"
	"nines/sim/tier"

	"gonum.org/v1/gonum/stat/distuv"
)

// isolated has three replicas, each at a site of its own, and a coordinator that no fault hits.
const isolated = `
sites: {front: 1, back: {a: 1, b: 1, c: 1}}
systems: {db: {kind: quorum, replicas: {a: 1, b: 1, c: 1}, coordinators: {front: 1}, read: %[1]s, write: %[1]s}}
load: {users: {calls: db, at: front, open: 1/s, keys: uniform(10)}}
faults: {cut: {%s, life: exponential(%s), repair: %s}}
`

// independent are faults that each take the replicas away on schedules of their own.
var independent = []string{
	"partition: each(back)", "partition: [front, each(back)]", "degrade: each(back), delay: 1m",
	"partition: each-site(back)", "crash: each-site(back)", "pause: each-site(a+b+c)",
}

// atLeast returns the minutes of a year in which so many of three replicas are away.
func atLeast(away, share float64) float64 {
	return distuv.Binomial{N: 3, P: share}.Survival(away-1) * year.Minutes
}

func TestIndependentFaultsAreBinomialOverAYear(t *testing.T) {
	tier.Middle(t)
	const share, slack = 0.5 / (0.5 + 7*24), 0.02 // the slack allows for time-outs at the onset, and for drawn overlaps
	for _, fault := range independent {
		for level, away := range map[string]float64{"quorum": 2, "all": 1} {
			want := atLeast(away, share)
			text := fmt.Sprintf(isolated, level, fault, "7d", "30m") + "measure: {to: 1m}"
			got := swept(t, pointsOf(t, text), year.Options{Goal: 1 - want/year.Minutes, Seed: 1, Work: year.WorkPerSecond / 10})[0].BadMinutes
			if got.Low > want || got.High < want || math.Abs(got.Value/want-1) > slack {
				t.Errorf("%s at %s: %v, want %.4g", fault, level, got, want)
			}
		}
	}
}

func TestIndependentFaultsAreBinomialInAPlainRun(t *testing.T) {
	tier.Middle(t)
	want := atLeast(2, 0.2)
	for _, fault := range []string{"partition: each(back)", "crash: each-site(back)"} {
		got := plainRun(t, fmt.Sprintf(isolated, "quorum", fault, "4m", "1m"), 1, 48*time.Hour, year.Yield)
		if got.Low > want || got.High < want || got.High > 1.5*got.Low {
			t.Errorf("%s: %v, want %.4g", fault, got, want)
		}
	}
}

// A mean over the sites would hide the one on which all depends.
func TestEachSiteHasAModeOfItsOwn(t *testing.T) {
	s := scenario(t, fmt.Sprintf(isolated, "quorum", "crash: each-site(db)", "1y", "1h")+"measure: {to: 1m}")
	failing := make(map[string]float64)
	for _, m := range studied(t, s, 1, year.WorkPerSecond/10).Result(0.95).Modes {
		if m.Site != "" && m.Tried && m.Name == "cut: site "+m.Site {
			failing[m.Site] = m.Failing
		}
	}
	if len(failing) != 4 || failing["front"] < 0.99 || max(failing["a"], failing["b"], failing["c"]) > 0.01 {
		t.Errorf("the shares that fail, by site: %v", failing)
	}
}

func TestAnIsolatedLeaderHasAModeOfItsOwn(t *testing.T) {
	s := scenario(t, `
systems: {db: {kind: raft, replicas: 3}}
load: {users: {calls: db, open: 20/s, deadline: 200ms}}
faults: {cut: {partition: [db, each(db)], life: exponential(30d), repair: 10m}}
measure: {to: 1m}`)
	all := studied(t, s, 1, year.WorkPerSecond/2).Result(0.95).Modes
	leader := slices.IndexFunc(all, func(m year.Mode) bool { return m.Name == "cut: db leader" })
	follower := slices.IndexFunc(all, func(m year.Mode) bool { return m.Name == "cut: db follower" })
	if leader < 0 || follower < 0 {
		t.Fatalf("got %+v", all)
	}
	if l, f := all[leader], all[follower]; l.BadMinutes.Value/l.PerYear <= f.BadMinutes.Value/f.PerYear {
		t.Errorf("the leader costs %v, and the followers %v", l.BadMinutes, f.BadMinutes)
	}
}
