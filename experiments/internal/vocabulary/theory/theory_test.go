package theory_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/vocabulary/theory"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

const station = `
systems: {s: {kind: service, cores: 1, service: exponential(10ms)}}
load: {users: {calls: s, open: 50/s}}
measure: {run: steady, report: [sojourn(s)]}
`

func ExampleEntries() {
	file, _ := decode.File("station.yaml", []byte(station), nil, systems.Builtin())
	fmt.Println(theory.Entries(file)[0])
	// Output:
	// {measure: "sojourn(s)", formula: "erlang-c(load.users.open / systems.s.machines, systems.s.service, systems.s.cores)", relative: 5%, source: "Poisson arrivals from one workload, and none is rejected"}
}

// Each suggested line can be pasted, gives the value of the textbooks, and ends the remark.
func TestSuggestionsCanBePasted(t *testing.T) {
	const (
		queue = "s: {kind: service, cores: 1, service: exponential(10ms)}"
		short = "s: {kind: service, cores: 1, queue: 1, service: exponential(10ms)}" // 0, 1 and 2 requests as 4 : 2 : 1
		retry = "s: {kind: service, calls: {t: {retry: 1}}}, t: {kind: service, errors: 50%}"
		wear  = "f: {crash: each(s), life: exponential(9s), repair: exponential(1s)}"
		crash = "f: {crash: s.leader, at: 10s}"
		cut   = "f: {partition: [A, B], at: 10s, for: 20s}"
		async = "s: {kind: primary, ack: none, lag: 40ms}"
		dns   = "s: {kind: primary, route: {kind: dns, by: checks}}"
	)
	for _, c := range []struct {
		systems, faults, measure string
		want                     float64
	}{
		{queue, "", "sojourn(s)", 20e6}, {queue, "", "wait(s)", 10e6}, {queue, "", "sojourn(s, p99)", 20e6 * math.Log(100)},
		{queue, "", "waited(s)", 0.5}, {queue, "", "number(s)", 1}, {queue, "", "queue(s)", 0.5}, {queue, "", "utilisation(s)", 0.5},
		{"s: {kind: service, cores: 1, queue: 0, service: exponential(10ms)}", "", "rejected(s)", 1.0 / 3},
		{"s: {kind: service, cores: 1, queue: 0, service: 10ms}", "", "sojourn(s)", 10e6},
		{"s: {kind: service, cores: 1, service: 10ms}", "", "waited(s)", 0.5},
		{"s: {kind: service, cores: 2, service: exponential(20ms)}", "", "waited(s)", 1.0 / 3},
		{"s: {kind: service, machines: {A: 2}, cores: 1, service: exponential(20ms)}", "", "waited(s)", (3 - math.Sqrt(5)) / 2},
		{"s: {kind: service, machines: {A: 2}, balance: two-choices, cores: 1, service: exponential(20ms)}", "", "waited(s)", 0.25},
		{short, "", "sojourn(s)", 40e6 / 3}, {short, "", "number(s)", 4.0 / 7}, {short, "", "queue(s)", 1.0 / 7}, {short, "", "utilisation(s)", 3.0 / 7},
		{"s: {kind: register}", "f: {partition: [A, B], at: 90s, for: 50s}", "yield(users)", 0.9},
		{retry, "", "amplification(s)", 1.5}, {retry, "", "succeeded(s)", 0.75},
		{"s: {kind: service, calls: {t: {bulkhead: {permits: 1}}}}, t: {kind: service, service: 20ms}", "", "succeeded(s)", 0.5},
		{"s: {kind: register}", cut, "yield(users)", 0.8}, {"s: {kind: register, protocol: lww}", cut, "yield(users)", 1},
		{"s: {kind: register, protocol: lww, write: 4}", cut, "yield(users)", 0.9},
		{"s: {kind: register, replicas: {B: 3}, coordinators: {A: 1}}", wear, "yield(users)", 0.972},
		{"s: {kind: register}", "", "messages(users, query+report+store+stored)", 12},
		{"s: {kind: primary, replicas: {A: 1}}", wear, "yield(users)", 0.9},
		{async, crash, "lost(s)", 1}, {async, "", "stale(users)", 1 - 1/math.E},
		{dns, crash, "failover(s, f, reroute)", 26e9}, {dns, crash, "rto(users, f)", 58e9},
		{"s: {kind: raid}", "", "ios(s, writes)", 4},
		{"s: {kind: raid}", "f: {fail: each(disk), life: exponential(799s), repair: {time: 1s}}", "count(failure)", 1},
	} {
		text := fmt.Sprintf("sites: {A: 1, B: 3}\nsystems: {%s}\nfaults: {%s}\nload: {users: {calls: s, at: A, pinned: true, open: 50/s}}\n"+
			"measure: {run: steady, to: 100s, report: [%q]}\n", c.systems, c.faults, c.measure)
		_, lines, _ := strings.Cut(theory.Remark(scenariotest.Decode(t, systems.Builtin(), text), true), "\n")
		file := scenariotest.Decode(t, systems.Builtin(), text+lines)
		if got := file.Variants[0].References; len(got) != 1 || math.Abs(got[0].Expected-c.want) > 1e-9*c.want {
			t.Errorf("%s of %s: got %v, want %v", c.measure, c.systems, got, c.want)
		}
		if remark := theory.Remark(file, true); remark != "" {
			t.Errorf("%s: %s", c.measure, remark)
		}
	}
}

func TestNoFormulaOfALevelIsSuggestedForOtherCodes(t *testing.T) {
	const text = `
systems: {s: {kind: raid, level: rs, disks: 10, checks: 4, groups: 2}}
faults: {f: {fail: each(disk), life: exponential(799s), repair: {time: 1s}}}
measure: {to: 100s, report: [P(loss), mtbf(loss)]}
`
	for _, entry := range theory.Entries(scenariotest.Decode(t, systems.Builtin(), text)) {
		if strings.Contains(entry, "systems.s.level") {
			t.Errorf("%s is suggested, and has no value", entry)
		}
	}
}

func TestNoRemarkWhereTheAuthorHasChosen(t *testing.T) {
	registry := systems.Builtin()
	texts := []string{station + "reference: []"}
	for _, name := range registry.Shipped(experiments.Lessons) {
		raw, _ := registry.Open(experiments.Lessons, name)
		texts = append(texts, string(raw))
	}
	for _, text := range texts {
		if remark := theory.Remark(scenariotest.Decode(t, registry, text), true); remark != "" {
			t.Error(remark)
		}
	}
}
