package year_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"nines/experiments/year"
	"nines/sim/tier"
)

const orders = "{kind: saga, wait: false, steps: {worker: {}}}"

func TestRulesOverAYear(t *testing.T) {
	tier.Middle(t)
	const (
		wiped = "faults.out={kill: ~, amnesia: jobs, for: 1m}"
		slow  = "systems.worker.cores=50;faults.out={kill: ~, slow: worker, factor: 3}"
		front = "{kind: service, calls: {worker: {}}}"
		good  = 1 - 4.0/720
	)
	for _, c := range []struct {
		rule, jobs, settings, want string
		share                      float64
	}{
		{"lost(jobs) = 0", "{kind: primary, replicas: 1}", wiped, "missed", 0},
		{"lost(jobs) = 0", "{kind: sharded}", wiped, "missed", 0},
		{"lost(jobs) = 0", "{kind: primary, replicas: 1}", "faults.out.kill=jobs", "met", 0},
		{"lost(jobs) = 0", inQueue, "", "met", 0},
		{"lost(jobs) = 0", inLog, "", "met", 0},
		{"lost(jobs) = 0", inLog, "systems.jobs.retention=3h", "missed", 0},
		{"completed(jobs) >= 99%", orders, "systems.worker.cores=50", "met", good},
		{"completed(jobs) >= 99.7%", orders, "systems.worker.cores=50", "missed", good},
		{"latency(users, p99) < 200ms", front, slow, "met", good},
		{"latency(users, p99.9) < 200ms", front, slow, "missed", good},
		{"sojourn(jobs, p99.9) < 1h", inQueue, "", "not met", 0},
		{"sojourn(jobs, p99.3) < 2m", inQueue, "", "not met", 0}, // only with the catching up
		{"backlog(jobs) < 5000", inQueue, "faults.out.for=10d", "not met", 0},
	} {
		t.Run(c.rule, func(t *testing.T) {
			t.Parallel()
			if c.jobs == inLog || c.want == "not met" { // heartbeats, or the whole budget
				long(t)
			}
			r := judged(t, year.Options{}, away+c.jobs, c.settings+`;expect=["`+c.rule+`"]`)
			rule := r.Rules[0]
			if rule.Met != (c.want == "met") || c.want == "missed" && !rule.Missed || (rule.Why == "") != (rule.Met || rule.Missed) {
				t.Errorf("%+v %v, want %s", rule, rule.Share, c.want)
			}
			if c.share > 0 && math.Abs(rule.Share.Value-c.share) > (1-c.share)/5 {
				t.Errorf("the share is %+v, want %f", rule.Share, c.share)
			}
			want := float64(count(rule.Missed)) * 365.25 / 30
			if l := r.LossInterval; strings.HasPrefix(c.rule, "lost") && (math.Abs(l.Value-want) > 0.01 || l.Low > want || l.High <= l.Low) {
				t.Errorf("%+v losses a year, want %.1f", l, want)
			}
		})
	}
}

func TestAGoalOnTheYieldLeavesTheWorkOut(t *testing.T) {
	tier.Middle(t)
	for of, met := range map[year.Subject]bool{year.Yield: true, year.Fulfilled: false, year.Both: false} {
		if r := judged(t, year.Options{Goal: 0.99, Of: of}, away+orders, "faults.out.for=1d"); r.Met != met || r.Missed == met || !r.Fulfilled.Missed {
			t.Errorf("subject %d: met %t, missed %t", of, r.Met, r.Missed)
		}
	}
}

func TestDeclinedWorkShowsNothing(t *testing.T) {
	tier.Middle(t)
	r := judged(t, year.Options{}, away+"{kind: saga, steps: {items: {do: reserve, undo: release}, worker: {}}}", "systems.items={kind: ledger, stock: 1};load.users.keys=uniform(3)")
	if work := r.Fulfilled; work.Availability.Low > 0 || !strings.Contains(work.Unknown.What, "declined") {
		t.Errorf("%+v are fulfilled, and unknown is %q", work.Availability, work.Unknown.What)
	}
}

// New pods come five minutes after each step of the load. A plain run is the truth.
func TestAnAutoscalerLagsBehindItsCurve(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	const steps = `
systems: {web: {kind: service, cores: 1, queue: 5, service: 1s, deploy: {start: 5m, readiness: 10s}, autoscale: {min: 1, max: 12, target: 40%}}}
load: {users: {calls: web, open: {rates: [0.3/s, 3/s], period: 2h}, arrivals: constant, deadline: 10s}}
faults: {wear: {kill: "random(1, web)", life: exponential(180d), repair: 5s}}
`
	truth := plainRun(t, steps, 1, 20*time.Hour, year.Yield).Value
	if r := decided(t, steps, 1, truth/2, year.Yield); !r.Missed || math.Abs(r.BadMinutes.Value-truth) > truth/10 {
		t.Errorf("%+v bad minutes, want %.0f", r.BadMinutes, truth)
	}
}

// A plain run of one day serves more than 99.99% in each of these.
func TestASoundAutoscalerMeetsTheGoal(t *testing.T) {
	tier.Middle(t)
	const sound = `
systems: {web: {kind: service, machines: 3, cores: 1, deploy: {start: 30s, readiness: 5s}, autoscale: {min: 3, max: 12, target: 50%}}}
load: {users: {calls: web}}
faults: {wear: {kill: "random(1, web)", life: exponential(30d), repair: 1m}}
measure: {to: 1m}`
	for name, settings := range map[string]string{
		"its minimum carries the peak": "systems.web.service=1ms;load.users.open={peak: 300/s, trough: 50/s}",
		"it follows the curve":         "systems.web.service=exponential(50ms);load.users.open={rates: [10/s, 20/s, 30/s, 40/s, 30/s, 20/s]}",
	} {
		if r := judged(t, year.Options{Goal: 0.995}, sound, settings); !r.Met {
			t.Errorf("%s: %+v bad minutes, and unknown is %q", name, r.BadMinutes, r.Unknown.What)
		}
	}
}

// The study is interrupted before the deletion has an episode. People come after an hour.
func TestTheBoundOfADeletionCountsTheRestore(t *testing.T) {
	steps := 0
	study, _ := year.New(scenario(t, `
systems: {db: {kind: primary, replicas: 1, archive: {size: 1GB}, restore: 1h}}
load: {users: {calls: db, open: 5/s}}
faults: {oops: {delete: db, life: exponential(1y)}}
measure: {to: 1m}`), year.Options{Workers: 1, Progress: func(int64) { steps++ }, Interrupted: func() bool { return steps >= 3 }})
	if r := study.Result(0.95); r.Episodes != 1 || r.BadMinutes.High < 60 {
		t.Errorf("%+v bad minutes after %d episodes, want up to 60 after 1", r.BadMinutes, r.Episodes)
	}
}
