package promises

import (
	"strings"
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

const oldScenario = `
sites: {A: 2, B: 1}
systems: {web: {kind: service}}
load: {users: {at: A, calls: web, open: 20/s}}
measure: {to: 3s}
`

// Release 6678434 runs each of these, and meets the expectation.
var oldScenarios = []struct{ name, settings, expect, remark string }{
	{"a wait without a queue", "systems.pay={kind: service, service: 10s}; systems.web.calls={pay: {bulkhead: {permits: 1, wait: 10ms}}}",
		"calls(web, crowded) > 20", "systems.web.calls.pay.bulkhead.wait: it has no effect"},
	{"a wait with a queue", "systems.pay={kind: service}; systems.web.calls={pay: {bulkhead: {permits: 1, queue: 9, wait: 1s}}}",
		"calls(web, crowded) = 0", ""},
	{"no loss", "faults.bad={degrade: web, loss: 0%, at: 1s}",
		"yield(users) = 100%", "faults.bad: it has no effect"},
	{"an axis from 0%", "faults.bad={degrade: web, duplicate: 1%, at: 1s}; study.axes={faults.bad.duplicate: [0%, 1%]}",
		"yield(users) = 100%", "faults.bad: it has no effect"},
	{"no loss but a delay", "faults.bad={degrade: web, loss: 0%, delay: 2s, at: 1s}",
		"yield(users, during bad) = 0%", ""},
	{"counters that rebuild nothing", "systems.array={kind: raid, fidelity: counters, rebuild: 50%}",
		"count(failure) = 0", "systems.array: rebuild has no effect, because nothing is rebuilt"},
	{"counters with a repair time", "systems.array={kind: raid, fidelity: counters, rebuild: 50%}; faults.wear={fail: each(disk), life: exponential(2s), repair: 1ms}",
		"duration(repair, p50) = 1ms", "systems.array: rebuild has no effect, because the repair time of fault \"wear\""},
	{"large disks with a repair time", "systems.array={kind: raid, capacity: 1GiB, rebuild: 50%}; faults.wear={fail: each(disk), life: 1h, repair: 1s}",
		"count(loss) = 0", "systems.array: rebuild has no effect, because the repair time of fault \"wear\""},
	{"a site named balancer", "sites.balancer=1; systems.web.machines={A: 1, balancer: 1}; faults.down={crash: web.balancer, at: 0s}",
		"yield(users) = 50% ± 5%", ""},
	{"events of calls without calls", "title=a leaf",
		"count(timed-out, web) = 0", "count(timed-out, web): this event cannot occur"},
	{"a limit on bursts", "measure.report=[count(rejected)]",
		"count(rejected) < 5", "To count each event, write amount(rejected)"},
	{"events of calls without a name", "measure.report=[mtbf(opened)]",
		"yield(users) = 100%", "mtbf(opened): this event cannot occur"},
	{"a system named like a percentile", "systems.p100={kind: primary}; measure.report=[recovery(suspicion, p100)]",
		"count(promotion, p100) <= 1", ""},
	{"an empty source", `reference=[{measure: yield(users), expected: 100%, tolerance: 1%, source: ""}]`,
		"yield(users) = 100%", ""},
}

func TestOldScenariosRun(t *testing.T) {
	for _, c := range oldScenarios {
		t.Run(c.name, func(t *testing.T) {
			settings := strings.Split(c.settings, "; ")
			remarks := scenariotest.Decode(t, systems.Builtin(), oldScenario, append(settings, "expect=["+c.expect+"]")...).Remarks
			if told := strings.Join(remarks, "\n"); !strings.Contains(told, c.remark) || c.remark == "" && strings.Contains(told, "no effect") {
				t.Errorf("the remarks are %q, want %q", remarks, c.remark)
			}
			scenariotest.Expect(t, systems.Builtin(), oldScenario, c.expect, settings...)
		})
	}
}

func TestALoadIsWarnedOfAWaitWithoutAQueue(t *testing.T) {
	f := scenariotest.Decode(t, systems.Builtin(), oldScenario, "load.users.bulkhead={wait: 1s}")
	if !strings.Contains(strings.Join(f.Remarks, "\n"), "load.users.bulkhead.wait: it has no effect") {
		t.Errorf("the remarks are %q", f.Remarks)
	}
}

// The one event of a run of 3s makes a mean time of 3s, whatever the load is called.
func TestALoadMayHaveTheNameOfASystem(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), oldScenario,
		"systems.users={kind: raid}", "faults.dead={fail: disk1, at: 1s}", "measure.report=[mtbf(failure)]")
	if q := o.Scenario.Measures[0].Evaluate(o); q.Num != 3e9 || q.Den != 1 {
		t.Errorf("%d failures in %d ns", q.Den, q.Num)
	}
}
