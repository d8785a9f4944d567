package year_test

import (
	"cmp"
	"math"
	"strings"
	"testing"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/tier"
)

// The only machine is away for a tenth of the time.
const tenth = `
systems: {web: {kind: service, cores: 50, service: 100ms}}
load: {users: {calls: web, open: 10/s}}
faults: {out: {kill: web, every: 30d, for: 3d}}
measure: {to: 30s}`

func TestMeasuresThatAreNoSharesOfRequests(t *testing.T) {
	tier.Middle(t)
	const slow = "faults.out={kill: ~, slow: web, factor: 5}"
	for _, c := range []struct {
		rule, settings, want string // the verdict, or a part of the reason that there is none
		value                float64
	}{
		{"uptime(users) > 92%", "", "missed", 0.9},
		{"uptime(users) > 92%", "load.users.users=1000", "missed", 0.9},
		{"uptime(users) > 85%", "load.users.users=1", "met", 0.9},
		{"goodput(users) > 5", "", "met", 9},
		{"goodput(users) > 9.5", "", "missed", 9},
		{"latency(users) < 150ms", "", "met", 102e6}, // an outage makes no answer faster
		{"latency(users) < 200ms", slow, "met", 142e6},
		{"latency(users) < 120ms", slow, "missed", 142e6},
		{"utilisation(web) < 2.4%", slow, "missed", 0.028},
		{"sojourn(web) < 150ms", "", "met", 0},
		{"amplification(users) < 2", "", "met", 0},
		{"number(web) < 5", "", "met", 0},
		{"sojourn(web) < 120ms", slow, "percentile", 0},
		{"worst-uptime(users, 2s) > 50%", "", "yield", 0},
		{"worst-uptime(users, 20s) > 50%", "", "yield", 0},
		{"downtime(users) < 1h", "", "whatever the --budget", 0},
	} {
		rule := judged(t, year.Options{Work: year.WorkPerSecond / 4}, tenth, c.settings+`;expect=["`+c.rule+`"]`).Rules[0]
		if rule.Met != (c.want == "met") || rule.Missed != (c.want == "missed") || !rule.Met && !rule.Missed && !strings.Contains(rule.Why, c.want) {
			t.Errorf("%+v, want %s", rule, c.want)
		}
		if got := cmp.Or(rule.Share, rule.Mean, &year.Estimate{}); math.Abs(got.Value-c.value) > 0.03*c.value {
			t.Errorf("%s with %q: %+v, want %g", c.rule, c.settings, got, c.value)
		}
	}
}

// The budget is too small to wait for five deliveries of a day each.
func TestAnUnknownLossHasItsReason(t *testing.T) {
	tier.Middle(t)
	const queue = "{kind: queue, visibility: 1d, deliveries: 5, count-refusals: true, calls: {worker: {}}}"
	rule := judged(t, year.Options{Work: year.WorkPerSecond / 4}, away+queue, `faults.out.for=10d;expect=["lost(jobs) = 0"]`).Rules[0]
	if !strings.Contains(rule.Why, "delivery limit") {
		t.Errorf("%+v does not name the timer", rule)
	}
}

// A year has 158 million orders, and 12 minutes in which they fail.
func TestAStockMustLast(t *testing.T) {
	tier.Middle(t)
	const (
		saga = "{kind: saga, steps: {items: {do: reserve, undo: release}, worker: {}}}"
		hot  = `"mixture(25%: 0, 75%: uniform(1, 100000))"`
	)
	for _, c := range []struct {
		jobs, stock, keys string
		lasts, met        bool
	}{
		{saga, "~", "uniform(1)", true, true},
		{saga, "170000000", "uniform(1)", true, true},
		{saga, "80000000", "uniform(1)", false, true},
		{saga, "100000", "uniform(1)", false, false},
		{saga, "100000", "uniform(100000)", true, true},
		{saga, "50", "uniform(100000)", false, false},
		{saga, "100000", hot, false, true},
		{"{kind: queue, calls: {items: {do: book}}}", "100000", "uniform(10)", false, false},
		{"{kind: service, calls: {items: {do: book}}}", "100000", "uniform(10)", false, false},
		{"{kind: saga, protocol: two-phase, steps: {items: {do: reserve}}}", "1000", "uniform(1000)", false, false},
	} {
		r := judged(t, year.Options{Goal: 0.99, Work: year.WorkMin / 10}, away+c.jobs, `expect=["fulfilled(users) >= 99%", "yield(users) >= 99%"];`+
			"systems.worker.service=1ms;faults.out.for=1m;systems.items={kind: ledger, stock: 1};systems.items.stock="+c.stock+";load.users.keys="+c.keys)
		named := r.Caveats.Only(caveat.ScarceStock) != nil
		if r.Met != c.met || r.Missed || named == c.lasts || strings.Contains(r.Advice, "stock") == c.met || r.Rules[0].Met != c.met || !r.Rules[1].Met {
			t.Errorf("%+v: met %t, missed %t, rules %+v, remarks %q, advice %q", c, r.Met, r.Missed, r.Rules, r.Remarks, r.Advice)
		}
	}
}
