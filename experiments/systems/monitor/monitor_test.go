package monitor_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

const shop = `
sites: {A: 0, B: 0}
systems:
  db: {kind: service}
  web: {kind: service, machines: 2, calls: {db: {timeout: 500ms}}}
  prom:
    kind: monitor
    machines: {B: 1}
    scrape-interval: 10s
    evaluation-interval: 10s
    alerts: {one: {of: web, window: 1m}}
load: {users: {calls: web, open: 1/s, users: 2}}
faults: {out: {kill: db, at: 1m, for: 6m}}
measure: {to: 9m}
`

func Example() {
	file, _ := decode.File("shop.yaml", []byte(shop), []string{"systems.prom.operator={ends: out, response: 1m, fix: 1m}"}, systems.Builtin())
	o, _ := file.Variants[0].Run(sim.Options{Seed: 1})
	for _, c := range o.Occurrences {
		if c.System == "prom" {
			fmt.Println(c.Event)
		}
	}
	// Output:
	// firing
	// page
	// fix
}

func TestMonitors(t *testing.T) {
	const (
		operator = "systems.prom.operator={ends: out, response: 30s, fix: 30s}"
		one      = "systems.prom.alerts.one="
		store    = "systems.db={kind: raft, replicas: 1, heartbeat: 2s, election: 6s}"
	)
	for name, c := range map[string]struct {
		want     string
		settings []string
	}{
		"it pages once":             {"count(page, prom) = 1; time-to-page(prom, out) <= 55s; time-to-clear(prom, out) <= 80s; false-alarms(prom) = 0; pages-in-time(prom, users, 1m)", nil},
		"it fails with its site":    {"count(page, prom) = 0; missed-outages(prom, users) = 1; not pages-in-time(prom, users)", []string{"faults.out.kill=db+B"}},
		"a second one takes over":   {"count(page, prom) = 1; missed-outages(prom, users) = 0", []string{"faults.out.kill=db+B", "systems.prom.machines=2"}},
		"two page as one":           {"count(page, prom) = 1; count(firing, prom) = 1", []string{"systems.prom.machines=2"}},
		"a restart resets for":      {"time-to-fire(prom, out) >= 4m; paged(prom, out) = 100%", []string{one + "{for: 2m}", "faults.blip={kill: prom, at: 3m, for: 1s}"}},
		"the group wait hides":      {"count(firing, prom) = 1; count(page, prom) = 0", []string{"faults.out.for=10s", "systems.prom.group-wait=2m"}},
		"cut off, it cries wolf":    {"false-alarms(prom) = 1; yield(users) = 100%", []string{one + "{signal: down}", "faults.out={kill: ~, partition: [prom, web]}"}},
		"a reset is no error":       {"count(firing, prom) = 0", []string{one + "{targets: machines}", "faults.out={kill: web.A, for: 20s, every: 1m}"}},
		"a store is probed":         {"paged(prom, out) = 100%; linearizable(db); linearizable(users)", []string{store, one + "{of: db, signal: probe}"}},
		"a store is down":           {"paged(prom, out) = 100%", []string{store, one + "{of: db, signal: down}"}},
		"probes write unique":       {"linearizable(db)", []string{store, "systems.web.calls.db.do=write", one + "{signal: probe, side-effects: true}", "load.own={calls: db, open: 1/s}"}},
		"the operator ends it":      {"count(fix, prom) = 1; downtime(users) <= 2m; downtime(users) >= 90s; yield(users, after out) = 100%", []string{operator}},
		"but not without a page":    {"count(fix, prom) = 0; downtime(users) >= 350s", []string{operator, one + "{of: db}"}},
		"nor what is not theirs":    {"count(fix, prom) = 0", []string{operator, "systems.prom.operator.ends=pause"}},
		"nor what is over":          {"count(fix, prom) = 0; count(mistake, prom) = 0", []string{operator, "systems.prom.operator.mistakes=100%", "faults.out.for=1m"}},
		"one fault after the other": {"count(fix, prom) = 2; count(page, prom) = 1", []string{operator, "systems.prom.operator.ends=kill", "faults.more={kill: db, at: 70s}"}},
		"a mistake makes it worse":  {"count(mistake, prom) = 1; downtime(users) >= 55s; downtime(users) <= 65s", []string{operator, "systems.prom.operator={mistakes: 100%, undo: 1m}", one + "{signal: down, window: ~}", "faults.out.kill=web.A"}},
		"approval prevents it":      {"count(mistake, prom) = 0; downtime(users) >= 150s", []string{operator, "systems.prom.operator={mistakes: 100%, approval: {time: 1m, catches: 100%}}"}},
	} {
		t.Run(name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), shop, c.want, c.settings...) })
	}
}

// While db hangs, one call a second times out.
func TestAlertsCountEvents(t *testing.T) {
	for _, c := range [][]string{
		{"count(page, prom) = 1; count(firing, prom) = 1; time-to-fire(prom, out) = 70s ± 11s; time-to-clear(prom, out) <= 21s; false-alarms(prom) = 0"},
		{"count(firing, prom) = 0; missed-outages(prom, users) = 1", "systems.prom.alerts.one.more-than=60"},
		{"count(firing, prom) = 1", "clocks.drift=uniform(-100, 100)", "systems.prom.alerts.one.more-than=55"},
		{"count(firing, prom) = 1", "systems.prom.alerts.one={window: 10s, more-than: 9}"},
		{"count(firing, prom) = 1", "systems.prom.history=none"},
		{"count(firing, prom) = 0", "faults.cut={partition: [prom, web], at: 30s, for: 7m}"},
	} {
		scenariotest.Expect(t, systems.Builtin(), shop, c[0], append([]string{
			"systems.prom.alerts.one={event: timed-out, more-than: 59}", "faults.out={kill: ~, pause: db}", "load.users.arrivals=constant", "links.default=1ms"}, c[1:]...)...)
	}
}

// Designs that differ in their operators must meet the same faults.
func TestOperatorKeepsTheSchedule(t *testing.T) {
	strikes := func(settings ...string) (at []sim.Time, lasted sim.Time) {
		settings = append(settings, "faults.out={at: ~, for: ~, life: exponential(2m), repair: 5m}", "measure.to=30m")
		for _, p := range scenariotest.Observe(t, systems.Builtin(), shop, settings...).Episodes {
			at, lasted = append(at, p.From), max(lasted, min(p.To, sim.Time(30*60e9))-p.From)
		}
		return at, lasted
	}
	alone, long := strikes()
	helped, short := strikes("systems.prom.operator={ends: out, response: 30s, fix: 30s}")
	if fmt.Sprint(alone) != fmt.Sprint(helped) || len(alone) < 3 || short > long/2 {
		t.Errorf("strikes at %v for %v, and with an operator at %v for %v", alone, long, helped, short)
	}
}

func TestStory(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), shop, "measure.report=['pages-in-time(prom, users, 20s)']", "systems.prom.operator={ends: out, response: 1m, fix: 1m}")
	var told []string
	q := o.Scenario.Measures[0].Evaluate(o)
	for _, m := range q.Story {
		told = append(told, m.Text)
	}
	if got := strings.Join(told, "; "); q.Verdict != experiments.Violated || got != "the outage of \"users\" begins; alert \"one\" fires; alert \"one\" pages; the operator ends fault \"out\"" {
		t.Error(q.Reason, got)
	}
}

func TestWrongSettings(t *testing.T) {
	const alert = "{of: web, window: 1m}"
	for _, c := range [][3]string{
		{alert, "{of: wbe}", `11:24: there is no system "wbe"`},
		{alert, "{of: web, event: restarted}", `11:36: system "web" reports no event "restarted"`},
		{alert, "{of: web, event: timed-out, above: 1%}", "write more-than"},
		{alert, "{of: web, event: timed-out, signal: down}", "keep one of them"},
		{alert, "{of: web, event: timed-out, window: 5s}", "a count needs two samples"},
		{alert, "{of: web, event: timed-out, window: 25s}", "the events of only the last 20s"},
		{alert, "{of: web, more-than: 3}", "`event` is not set"},
		{alert, "{}", "needs `of`"},
		{alert, "{of: prom}", "only a service counts"},
		{alert, "{of: db, targets: balancers}", "11:37: system \"db\" has no balancers"},
		{alert, "{of: web, above: 1%, slo: 99%}", "11:36: `above` and `slo`"},
		{alert, "{of: web, slo: 90%}", "the burn rate is only 10"},
		{alert, "{of: web, above: 100%}", "can never fire"},
		{alert, "{of: web, window: 10s}", "11:37: the alert can never fire: a rate needs two samples"},
		{alert, "{of: web, slo: 99%, window: 1m}", "a window of 5s"},
		{alert, "{of: web, short-window: 5m}", "shorter than window"},
		{alert, "{of: web, signal: slow, slower-than: 300ms}", "no such bucket"},
		{alert, "{of: web, window: 15s}", "often holds only one sample"},
		{alert, "{of: web, burn-rate: 6}", "no effect, because there is no slo"},
		{"{one: " + alert + "}", "{}", "needs an alert"},
		{"machines: {B: 1}", "scrape-timeout: 11s", "8:21: a scrape must end"},
		{"machines: {B: 1}", "repeat-interval: 1m", "shorter than group-interval"},
		{"machines: {B: 1}", "operator: {ends: [otu]}", "Did you mean \"out\"?"},
		{"machines: {B: 1}", "operator: {ends: []}", "has no fault to fix"},
		{"load:", "    operator: kill\n  more: {like: prom}\nload:", "one operator"},
		{"{to: 9m}", "{to: 9m, report: ['paged(prom, out, two)']}", `no alert "two"`},
	} {
		file, err := decode.File("shop.yaml", []byte(strings.Replace(shop, c[0], c[1], 1)), nil, systems.Builtin())
		said := fmt.Sprint(err)
		if err == nil {
			said = strings.Join(file.Warnings, "\n")
		}
		if !strings.Contains(said, c[2]) {
			t.Errorf("%s: want %q, got %s", c[1], c[2], said)
		}
	}
}

func TestThePageOfAHungMonitorExpires(t *testing.T) {
	faults := "faults={out: {for: 2m}, hang: {pause: prom, at: 170s}, later: {kill: db, at: 10m, for: 4m}}"
	scenariotest.Expect(t, systems.Builtin(), shop, "paged(prom, out) = 100%; paged(prom, later) = 0%; missed-outages(prom, users) = 1", faults, "measure.to=25m")
}

func TestPartialOutages(t *testing.T) {
	const (
		endpoints = "systems.web={calls: ~, endpoints: {page: {}, checkout: {calls: {db: {}}}}}"
		blind     = "systems.prom.alerts.one.signal=down"
		missed    = "missed-outages(prom, users) = 1; not pages-in-time(prom, users, 3m)"
		none      = "missed-outages(prom, users) = 0; pages-in-time(prom, users, 3m)"
	)
	for name, c := range map[string]struct {
		want     string
		settings []string
	}{
		"the main endpoint": {missed, []string{blind, endpoints, "load.users.asks={page: 5%, checkout: 95%}"}},
		"a rare endpoint":   {missed, []string{blind, endpoints, "load.users.asks={page: 90%, checkout: 10%}"}},
		"it is paged for":   {none, []string{endpoints, "load.users.asks={page: 50%, checkout: 50%}"}},
		"most of a load":    {missed, []string{blind, "systems.web.calls.db.chance=96%", "load.users.open=10/s"}},
		"half of a load":    {none, []string{blind, "systems.web.calls.db.chance=50%"}},
		"one of two loads":  {"missed-outages(prom, users+others) = 1", []string{blind, "load.others={calls: prom, open: 1/s}"}},
		"twice":             {"missed-outages(prom, users) = 2", []string{blind, "faults.out.for=200s", "faults.again={kill: db, at: 280s, for: 200s}"}},
	} {
		t.Run(name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), shop, c.want, c.settings...) })
	}
}

func TestProbesChangeNothing(t *testing.T) {
	const probed = `
systems:
  front: {kind: service, calls: {web: {}}}
  web: {kind: service, endpoints: {buy: {calls: {items: {do: reserve}}}}}
  items: {kind: ledger, stock: 20}
  prom: {kind: monitor, scrape-interval: 1s, alerts: {gone: {of: web, signal: probe}}}
load: {users: {calls: prom, open: 1/s}}
measure: {to: 30s}
`
	for _, system := range []string{"web", "front"} {
		of := "systems.prom.alerts.gone.of=" + system
		if _, err := decode.File("probed.yaml", []byte(probed), []string{of}, systems.Builtin()); !strings.Contains(fmt.Sprint(err), "would change data") {
			t.Errorf("%s: the error is %v", system, err)
		}
		scenariotest.Expect(t, systems.Builtin(), probed, "held(items) = 0; count(firing, prom) = 0", of, "systems.web.endpoints.health={}")
		scenariotest.Expect(t, systems.Builtin(), probed, "held(items) = 20", of, "systems.prom.alerts.gone.side-effects=true")
	}
}
