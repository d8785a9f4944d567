package find_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/find"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/sim/tier"
)

// Each scenario has a system front, which takes the requests, and most have a system back.
const (
	asked  = "load: {users: {calls: front, open: 25/s, keys: uniform(2)}}\nmeasure: {to: 10s}\nsystems:\n"
	worker = "  back: {kind: service, cores: 1, service: 100ms}\n"
	queued = "  front: {kind: queue, calls: {back: {timeout: 20s}}}\n" + worker
	logged = "  front: {kind: log, partitions: 1, groups: {g: {calls: {back: {}}}}}\n" + worker
	stored = "  front: {kind: primary, replicas: 1}\n"
	plain  = "  front: {kind: service, cores: 1, queue: 50, service: 10ms}\n"
	quota  = "  front: {kind: service, rate-limit: {rate: 10/s, algorithm: sliding-window, window: 24h}}\n"
	stock  = "  front: {kind: service, threads: 8, queue: 8, calls: {items: {do: reserve}, back: {}}}\n  items: {kind: ledger, stock: 2}\n" + worker
	wiped  = "faults: {wear: {amnesia: each(front), life: exponential(30d), repair: 1m}}\n"
	flaps  = "faults: {flap: {slow: front, factor: 2, every: 2s, for: 100ms}}\n"
	paged  = "  eye: {kind: monitor, alerts: {errors: {of: front, slo: 99%, burn-rate: 10, window: 1h}}, operator: {ends: [lag]}}\nfaults: {lag: {slow: front, factor: 2, at: 5s}}\n"
	dies   = "faults: {wear: {kill: each(front), life: exponential(30d), repair: 24h}}\n"
)

func TestCheapestInTheLongRun(t *testing.T) {
	tier.Middle(t)
	for _, c := range []struct {
		name, text, goal, vary string
		status                 find.Status
		says                   string // a part of the best or nearest design, its reason, its caveat and the skipped rules
	}{
		{"a slow worker", queued, "99%", "systems.back.cores=2,4", find.Met, "cores=4"},
		{"a drain hides no backlog", queued, "99%", "measure.drain=5m", find.Missed, `grows without bound in "front"`},
		{"late only in the long run", queued, "99%", "load.users.fulfil-within=30s", find.Missed, ""},
		{"a surge hides no backlog", queued, "99%", "load.users={fulfil-within: 1m, surge: {at: 2s, for: 1s, times: 2}}", find.Missed, ""},
		{"a surge that is worked off", queued, "99%", "load.users={open: 5/s, surge: {at: 2s, for: 5s, times: 5}}", find.Met, ""},
		{"surges that add up", queued, "99%", "load.users={open: 5/s, surge: {at: 2s, for: 5s, times: 5, every: 10s}}", find.Missed, "grows without bound"},
		{"a peak that is worked off", queued, "99%", "load.users.open={peak: 12/s, trough: 2/s, period: 10s}", find.Met, ""},
		{"a curve hides no quota", quota, "99%", "load.users.open={peak: 30/s, trough: 20/s}", find.Missed, `quota of "front"`},
		{"a load that begins late", quota, "99%", "load.users.from=2s", find.Missed, `quota of "front"`},
		{"a load that ends", quota, "99%", "load.users.to=8s", find.Met, ""},
		{"a batch beside the load", queued, "99%", "load={users: {open: 5/s}, batch: {calls: front, open: 50/s, to: 2s}}", find.Met, ""},
		{"a rule hides no backlog", queued, "lost(front) = 0", "systems.back.cores=1,4", find.Met, "cores=4"},
		{"losses that no goal counts", stored + wiped, "fulfilled(users) >= 99%", "systems.front.replicas=1", find.Met, "loses acknowledged data about 12"},
		{"a slow consumer", logged, "99%", "systems.back.cores=4", find.Missed, "grows without bound"},
		{"long jobs", "  front: {kind: queue, prefetch: 500, calls: {back: {timeout: 20s}}}\n  back: {kind: service, cores: 500}\n", "99%", "systems.back.service=8s", find.Met, ""},
		{"a named measure", queued, "yield(users) >= 99%", "systems.back.cores=1", find.Met, "fulfilled(users) is only"},
		{"a quota", quota, "99%", "systems.front.rate-limit.rate=20/s", find.Missed, `quota of "front"`},
		{"a quota that suffices", quota, "99%", "systems.front.rate-limit.rate=40/s", find.Met, ""},
		{"frequent faults hide no quota", quota + flaps, "yield(users, writes) >= 99%", "systems.front.rate-limit.rate=20/s", find.Missed, `quota of "front"`},
		{"frequent faults and enough quota", quota + flaps, "yield(users, writes) >= 99%", "systems.front.rate-limit.rate=40/s", find.Met, ""},
		{"a rare risk hides no quota", quota + dies, "90%", "systems.front.rate-limit.rate=20/s", find.Missed, `quota of "front"`},
		{"an operator hides no quota", quota + paged, "99%", "systems.front.rate-limit.rate=20/s", find.Missed, `quota of "front"`},
		{"an operator and enough quota", quota + paged, "99%", "systems.front.rate-limit.rate=40/s", find.Met, ""},
		{"no steady runs", "  front: {kind: service, cores: 1000, service: 30s}\n", "latency(users) < 1m", "load.users={open: 1000/s, deadline: 2m, from: 9900ms}", find.Undecided, "cannot be run under a constant load"},
		{"a peak after the runs", plain, "99%", "load.users.open={rates: [10/s, 120/s], period: 1h}", find.Undecided, "measure.to=1h"},
		{"a low peak after the runs", plain, "99%", "load.users.open={rates: [10/s, 60/s], period: 1h}", find.Met, ""},
		{"a batch that is worked off", queued, "99%", "load.users.to=9s", find.Met, ""},
		{"a batch that still waits", queued, "lost(front) = 0", "load.users.to=9s", find.Met, "fulfilled(users) is only"},
		{"a script that still waits", strings.Replace(queued, "100ms", "10s", 1), "latency(users) < 1s", "load.users={open: ~, keys: ~, script: [{at: 9s, publish: 1}]}", find.Met, `is still queued in "front"`},
		{"a surge that is not over", plain, "50%", "load.users.surge={at: 9500ms, for: 1m, times: 20}", find.Met, "most requests still fail"},
		{"a quota that outlasts the load", quota, "99%", "load.users.to=9s", find.Met, `"front" has not reached a steady state`},
		{"orders that need the drain", "  front: {kind: saga, wait: false, steps: {back: {timeout: 1m}}}\n  back: {kind: service, cores: 500, service: 8s}\n", "stuck(front) = 0", "measure.drain=30s", find.Met, ""},
		{"a stock that outlasts the runs", "  front: {kind: multi, data: stock, stock: 1}\n", "oversold(front) = 0", "systems.front.stock=1000000", find.Met, `"front" has not sold out`},
		{"sold out", stock, "99%", "systems.back.cores=4", find.Undecided, "declined"},
		{"the rule on losses", stored + wiped + "expect: [lost(front) = 0]", "99%", "systems.front.replicas=1", find.Missed, "lost(front) = 0 is missed"},
		{"another rule", stored + "expect: [linearizable(front)]", "99%", "systems.front.replicas=1", find.Met, "linearizable(front)"},
		{"wiped for good", stored + "faults: {gone: {amnesia: front, at: 5s}}", "lost(front) = 0", "systems.front.replicas=1", find.Missed, ""},
		{"down with its disk", stored + "faults: {gone: {crash: front, at: 5s}}", "lost(front) = 0", "systems.front.replicas=1", find.Met, ""},
		{"a part of a load", stored + dies, "yield(users, writes) >= 99%", "faults.wear.repair=24h", find.Missed, "Over a year"},
		{"short repairs", stored + dies, "yield(users, writes) >= 99%", "faults.wear.repair=1h", find.Met, "Over a year"},
		{"the mean of a year", plain + dies, "goodput(users) > 20", "faults.wear.repair=24h", find.Met, "the mean is 24"},
		{"no year", stored + dies, "lost(front) = 0", "load.users={open: ~, closed: {clients: 1, think: 1s}}", find.Undecided, "cannot be evaluated over a year"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := find.Options{Registry: systems.Builtin(), Goals: []string{c.goal}, Vary: []string{c.vary}, Seed: 1, Work: year.WorkPerSecond}
			r := searched(t, asked+c.text, o)
			one := cmp.Or(r.Best, r.Candidates[0])
			says := strings.Join(slices.Concat([]string{one.String(), one.Why(), one.Caveat}, r.Skipped), " ")
			if r.Status != c.status || !strings.Contains(says, c.says) {
				t.Errorf("%s: %s (%v); want %s: %s", r.Status, says, one.Err, c.status, c.says)
			}
		})
	}
}

func TestNoWorkForWhatNoBudgetDecides(t *testing.T) {
	tier.Middle(t)
	for goal, text := range map[string]string{"90%": stock + dies, "backlog(front) < 100000": queued + strings.Replace(dies, "front", "back", 1)} {
		o := find.Options{Registry: systems.Builtin(), Goals: []string{goal}, Vary: []string{"systems.back.cores=8"}, Seed: 1, Work: 8 * year.WorkPerSecond}
		if r := searched(t, asked+text, o); r.Status != find.Undecided || r.Work > o.Work/3 || r.Open.Why() == "" {
			t.Errorf("%s is %s after %d events of %d: %s", goal, r.Status, r.Work, o.Work, r.Candidates[0].Why())
		}
	}
}

func TestMostGivesUpWhereAllIsDeclined(t *testing.T) {
	tier.Middle(t)
	l := climbIn(t, asked+stock, "load.users.open", "90%", 1, "systems.items.stock=0")
	if l.Status != find.Undecided || len(l.Probes) > 5 || !strings.Contains(l.Why, "declined") {
		t.Errorf("%s after %d values: %s", l.Status, len(l.Probes), l.Why)
	}
}

func TestTheFigureShowsTheGoalThatDecides(t *testing.T) {
	tier.Middle(t)
	for _, c := range []struct {
		text, vary, axis string
		goals            int
	}{
		{queued, "systems.back.cores=1,2", "fulfilled(users)", 2},
		{stored + dies, "systems.front.replicas=1", "yield(users) of a year", 1},
		{stored + "faults: {gone: {amnesia: front, at: 9s, for: 1ms}}", "measure.report=[yield(users)]", "fulfilled(users)", 2},
	} {
		o := find.Options{Registry: systems.Builtin(), Goals: []string{"85%"}, Vary: []string{c.vary, "load.users.keys=uniform(1000)"}, Seed: 1, Work: year.WorkPerSecond}
		r := searched(t, asked+c.text, o)
		if axis := r.Figure("", o).Y.TableLabel; axis != c.axis || len(r.Goals) != c.goals {
			t.Errorf("%s: %s of %d goals, want %s of %d", c.vary, axis, len(r.Goals), c.axis, c.goals)
		}
	}
}

func searched(t *testing.T, text string, o find.Options) *find.Result {
	t.Helper()
	s, err := find.New(scenariotest.Decode(t, o.Registry, text), o)
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Run()
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestMostInTheLongRun(t *testing.T) {
	tier.Middle(t)
	for _, c := range []struct {
		name, text, goal string
		limit            float64 // requests a second; 0: no load meets the goal
		long             bool
	}{
		{"a quota", quota, "90%", 10 / 0.9, true},
		{"a bucket", "  front: {kind: service, rate-limit: {rate: 30/s, burst: 1000000}}\n", "80%", 30 / 0.8, false},
		{"dead letters", "  front: {kind: queue, deliveries: 1, requeue: 0s, count-refusals: true, calls: {back: {}}}\n  back: {kind: service, rate-limit: 20/s}\n", "80%", 20 / 0.8, true},
		{"a stock", stock, "80%", 10 / 0.8, true},
		{"a log", logged, "99%", 1 / 0.102, true},
		{"an autoscaler", "  front: {kind: service, cores: 1, queue: 5, service: 100ms, autoscale: {max: 4, target: 60%}}\n", "80%", 40 / 0.8, true},
		{"a risk", plain + dies, "99%", 0, true},
		{"a risk that leaves room", plain + dies, "80%", 100 / 0.8 * 30 / 31, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.long && !scenariotest.Long() {
				t.Skip("set NINES_LONG")
			}
			l := climbIn(t, asked+c.text, "load.users.open", c.goal, 1, "links.default=1ms", "load.users.deadline=5s")
			found := l.Status == find.Met && l.Best.Value <= 1.005*c.limit && l.Next.Value >= 0.995*c.limit
			if c.limit > 0 && !found || c.limit == 0 && l.Status != find.Missed {
				t.Errorf("%s between %v and %v, want %.4g. %s %s", l.Status, l.Best, l.Next, c.limit, l.Doubt, l.Why)
			}
		})
	}
}

// The worker does 10/s, and so does the quota. A small budget brackets that roughly.
func TestMostKeepsUpWhateverTheRunsAre(t *testing.T) {
	tier.Middle(t)
	for _, c := range []struct{ name, text, path, goal, load string }{
		{"a whole run", queued, "open", "lost(front) = 0", "{open: 7/s}"},
		{"a surge", queued, "open", "99%", "{open: 7/s, surge: {at: 8s, for: 1s, times: 3}}"},
		{"a quota", quota, "open", "99%", "{open: 7/s, from: 1s}"},
		{"closed clients", queued, "closed.clients", "fulfilled(users) >= 99%", "{open: ~, closed: {clients: 7, think: 1s}}"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := find.Options{Registry: systems.Builtin(), Goals: []string{c.goal}, Seed: 1, Work: year.WorkPerSecond}
			file := scenariotest.Decode(t, o.Registry, asked+c.text, "load.users="+c.load)
			climb, err := find.Most(file, file.Variants[0], "load.users."+c.path, o)
			if err != nil {
				t.Fatal(err)
			}
			l, err := climb.Run()
			if err != nil || l.Best == nil || l.Next == nil || l.Best.Value > 10/0.99 || l.Next.Value < 10 || l.Next.Status != find.Missed {
				t.Errorf("%s between %v and %v (%v), want 10", l.Status, l.Best, l.Next, err)
			}
		})
	}
}

func TestMostNamesTheRisksThatAMeanLeavesOut(t *testing.T) {
	tier.Middle(t)
	l := climbIn(t, asked+plain+dies, "load.users.open", "latency(users) < 15ms", 1, "links.default=0s")
	if l.Status != find.Met || l.Best.Value > 50 || l.Next.Value < 50 || !slices.Equal(l.LeftOut, []string{"wear"}) { // M/D/1
		t.Errorf("%s between %v and %v without %v, want 50/s without wear. %s", l.Status, l.Best, l.Next, l.LeftOut, l.Doubt)
	}
}
