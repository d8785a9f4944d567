package systems_test

import (
	"math"
	"slices"
	"testing"

	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/sim/tier"
)

// What holds a measure against another formula than the file does.
var (
	inTurn   = against("sojourn(m)", "round-robin(load.users.open, systems.m.service, systems.m.machines)")
	full     = against("rejected(m)", "m-m-c-k(load.users.open, systems.m.service, systems.m.cores, systems.m.queue)")
	budgeted = against("amplification(users)", "1 + load.users.budget.ratio")
)

// serviceRows are reference values, each brought about by a scenario that anybody
// can run, and a mutant: what must not go unnoticed. Times are in nanoseconds.
var serviceRows = []struct {
	name      string
	file      string
	settings  []string
	expected  map[string]float64 // by measure, from the tables
	tolerance float64            // relative
	open      bool               // there is no formula: the value is that of other simulations
	mutant    string
}{
	{name: "LB-1, random at .5, long", file: "pool", settings: []string{"measure.to=70s"}, tolerance: .02,
		expected: map[string]float64{"sojourn(m)": 20e6, "sojourn(m, p99)": 92.103e6}, mutant: "systems.m.balance=round-robin"},
	{name: "LB-1, random at .8, long", file: "pool", settings: []string{"load.users.open=800/s", "measure.to=610s"}, tolerance: .02,
		expected: map[string]float64{"sojourn(m)": 50e6}, mutant: "systems.m.balance=round-robin"},
	{name: "LB-2, round robin at .5", file: "pool", settings: []string{"systems.m.balance=round-robin", inTurn}, tolerance: .02,
		expected: map[string]float64{"sojourn(m)": 13.246e6}, mutant: "systems.m.balance=random"},
	{name: "LB-2, round robin at .9, long", file: "pool", settings: []string{"systems.m.balance=round-robin", "load.users.open=900/s", "measure.to=1000s", inTurn}, tolerance: .02,
		expected: map[string]float64{"sojourn(m)": 56.603e6}, mutant: "systems.m.balance=random"},
	{name: "LB-4, two choices of 100 at .5, long", file: "pool", tolerance: .01, open: true,
		settings: []string{"systems.m.balance=two-choices", "systems.m.machines=100", "load.users.open=5000/s", "measure.warmup=1s", "measure.to=4s"},
		expected: map[string]float64{"sojourn(m)": 12.661e6}, mutant: "systems.m.balance=random"},
	{name: "LB-4, two choices of 100 at .9, long", file: "pool", tolerance: .01, open: true,
		settings: []string{"systems.m.balance=two-choices", "systems.m.machines=100", "load.users.open=9000/s", "measure.warmup=10s", "measure.to=50s"},
		expected: map[string]float64{"sojourn(m)": 26.444e6}, mutant: "systems.m.balance=round-robin"},
	{name: "LB-6, three choices of 100 at .8, long", file: "pool", tolerance: .02, open: true,
		settings: []string{"systems.m.balance=two-choices", "systems.m.choices=3", "systems.m.machines=100", "load.users.open=8000/s", "measure.to=30s"},
		expected: map[string]float64{"sojourn(m)": 16.016e6}, mutant: "systems.m.choices=2"},
	{name: "LB-8, least connections of 10 at .5, long", file: "pool", settings: []string{"systems.m.balance=least-connections"}, tolerance: .02, open: true,
		expected: map[string]float64{"sojourn(m)": 10.245e6}, mutant: "systems.m.balance=two-choices"},
	{name: "LB-8, least connections of 10 at .8, long", file: "pool", settings: []string{"systems.m.balance=least-connections", "load.users.open=800/s"}, tolerance: .02, open: true,
		expected: map[string]float64{"sojourn(m)": 13.549e6}, mutant: "systems.m.balance=two-choices"},
	{name: "Q-1, M/M/10 at .5, long", file: "station", settings: []string{"systems.m.cores=10", "load.users.open=500/s", "measure.to=60s"}, tolerance: .02,
		expected: map[string]float64{"sojourn(m)": 10.07221e6}, mutant: "systems.m.cores=6"},
	{name: "Q-1, M/M/10 at .8, long", file: "station", settings: []string{"systems.m.cores=10", "load.users.open=800/s", "measure.to=60s"}, tolerance: .02,
		expected: map[string]float64{"sojourn(m)": 12.0459e6, "waited(m)": .409180}, mutant: "systems.m.cores=9"},
	{name: "Q-2, Erlang B with exponential service", file: "bulkhead", tolerance: .01,
		expected: map[string]float64{"succeeded(users)": 1 - .143823}, mutant: "load.users.bulkhead.queue=5"},
	{name: "Q-2, Erlang B with fixed service, long", file: "bulkhead", settings: []string{"systems.server.service=1s"}, tolerance: .01,
		expected: map[string]float64{"succeeded(users)": 1 - .143823}, mutant: "load.users.bulkhead.permits=20"},
	{name: "Q-4, M/M/1/10 at .9", file: "station", settings: []string{"systems.m.queue=9", "load.users.open=90/s", full}, tolerance: .05,
		expected: map[string]float64{"rejected(m)": .050814}, mutant: "systems.m.queue=8"},
	{name: "Q-5, fixed service", file: "station", settings: []string{"systems.m.service=10ms"}, tolerance: .05,
		expected: map[string]float64{"sojourn(m)": 30e6, "wait(m)": 20e6}, mutant: "systems.m.service=exponential(10ms)"},
	{name: "Q-5, half as variable", file: "station", settings: []string{"systems.m.service=gamma(4, 2.5ms)"}, tolerance: .05,
		expected: map[string]float64{"sojourn(m)": 35e6}, mutant: "systems.m.service=exponential(10ms)"},
	{name: "Q-5, twice as variable, long", file: "station", settings: []string{"systems.m.service=gamma(0.25, 40ms)", "measure.to=6000s"}, tolerance: .05,
		expected: map[string]float64{"sojourn(m)": 110e6}, mutant: "systems.m.service=exponential(10ms)"},
	{name: "Q-3, M/M/10/110 at 12, long", file: "station", settings: []string{"systems.m.cores=10", "systems.m.queue=100", "load.users.open=1200/s", "measure.to=60s", full}, tolerance: .02,
		expected: map[string]float64{"rejected(m)": .166667, "sojourn(m)": 105e6}, mutant: "systems.m.queue=120"},
	{name: "Q-9, fork and join, long", file: "forkjoin", tolerance: .02, open: true,
		expected: map[string]float64{"sojourn(m)": 28.75e6}, mutant: "systems.m.parallel=false"},
	{name: "RT-2, half fail", file: "retries", tolerance: .005,
		expected: map[string]float64{"succeeded(users)": .9375, "amplification(users)": 1.875}, mutant: "load.users.retry.times=2"},
	{name: "RT-2, a fifth fails", file: "retries", settings: []string{"systems.server.errors=20%"}, tolerance: .005,
		expected: map[string]float64{"succeeded(users)": .9984, "amplification(users)": 1.248}, mutant: "systems.server.errors=25%"},
	{name: "RT-2, all fail", file: "retries", settings: []string{"systems.server.errors=100%"}, tolerance: .005,
		expected: map[string]float64{"succeeded(users)": 0, "amplification(users)": 4}, mutant: "load.users.retry.times=2"},
	{name: "RT-4, a budget of a tenth", file: "retries", settings: []string{"load.users.budget=10%", budgeted}, tolerance: .01,
		expected: map[string]float64{"amplification(users)": 1.1, "succeeded(users)": .55}, mutant: "load.users.budget=20%"},
}

func TestServicesAgreeWithTables(t *testing.T) {
	tier.Middle(t)
	for _, row := range serviceRows {
		t.Run(row.name, func(t *testing.T) {
			skipLong(t, row.name)
			v := executeTheory(t, 0, row.file, row.settings...).Variants[0]
			for measure, expected := range row.expected {
				m := slices.IndexFunc(v.Metrics, func(m run.Metric) bool { return m.Expression.Text == measure })
				i := v.Metrics[m].Interval
				t.Logf("%s = %.6g [%.6g, %.6g], want %.6g ± %.2g", measure, i.Value, i.Low, i.High, expected, row.tolerance*expected)
				if math.Abs(i.Value-expected) > row.tolerance*expected {
					t.Errorf("%s is %v, the table has %v", measure, i.Value, expected)
				}
			}
			found := 0
			for _, closed := range v.Theory {
				expected, listed := row.expected[closed.Measure]
				if !listed || row.open {
					continue
				}
				found++
				if math.Abs(closed.Expected-expected) > 1e-4*expected || closed.Verdict == stats.Differs {
					t.Errorf("%s: the formula gives %v and %v, the table has %v", closed.Measure, closed.Expected, closed.Verdict, expected)
				}
			}
			if found == 0 && !row.open {
				t.Error("no measure is held against a formula")
			}
		})
	}
}

// A row that nothing can turn red is no evidence.
func TestTablesNoticeBrokenServices(t *testing.T) {
	tier.Middle(t)
	for _, row := range serviceRows {
		t.Run(row.name, func(t *testing.T) {
			skipLong(t, row.name)
			v := executeTheory(t, 3, row.file, append(slices.Clone(row.settings), row.mutant)...).Variants[0]
			for measure, expected := range row.expected {
				m := slices.IndexFunc(v.Metrics, func(m run.Metric) bool { return m.Expression.Text == measure })
				if math.Abs(v.Metrics[m].Interval.Value-expected) > row.tolerance*expected {
					return
				}
			}
			t.Errorf("%s goes unnoticed", row.mutant)
		})
	}
}
