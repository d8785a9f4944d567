package year_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/tier"
)

func TestEachModeHasANameOfItsOwn(t *testing.T) {
	tier.Middle(t)
	r := judged(t, year.Options{Work: year.WorkMin}, `
systems:
  web: {kind: service, machines: 2, service: 1ms, calls: {db: {}, tokens: {}}}
  tokens: {kind: service, service: 1ms}
  db: {kind: primary, replicas: 3}
load: {users: {calls: web, open: 2/s}}
faults:
  wear: {crash: each(all), mtbf: 90d, repair: 1h}
  first: {kill: each(web.1), mtbf: 90d, repair: 1h}
measure: {to: 1m}`, "")
	byName := make(map[string]year.Mode)
	for _, m := range r.Modes {
		hasRisk := slices.ContainsFunc(r.Risks, func(risk year.Risk) bool { return risk.Name == m.RiskName })
		if _, taken := byName[m.Name]; taken || !hasRisk {
			t.Errorf("the mode %q of the risk %q", m.Name, m.RiskName)
		}
		byName[m.Name] = m
	}
	for name, sole := range map[string]bool{
		"wear: tokens": true, "wear: web.balancer": true, "wear: web": false, "wear: db leader": false, "wear: db follower": false,
		"wear, two at once: 2 of db": false, "first": false,
	} {
		if m, found := byName[name]; !found || m.Sole != sole {
			t.Errorf("%s is %+v", name, m)
		}
	}
}

func TestACaveatNamesWhatCanCollapse(t *testing.T) {
	tier.Middle(t)
	// A machine does 50 requests a second, and retries triple the load.
	const retrying = `
systems:
  web: {kind: service, machines: 2, cores: 1, service: 20ms, check: {interval: 2s, probe: connect}, queue: 200}
load: {users: {calls: web, open: 5/s, deadline: 2s, timeout: 350ms, retry: {times: 2, backoff: none}}}
faults: {wear: {kill: each(web), mtbf: 90d, repair: 10m}}
measure: {to: 1m}`
	for settings, want := range map[string]string{
		"":                     "",
		"load.users.open=25/s": `during "wear"`,
		"load.users.open=45/s;systems.idle={kind: service};faults.wear.kill=idle": "without any fault",
	} {
		r := judged(t, year.Options{Goal: 0.9999, Work: year.WorkMin / 2}, retrying, settings)
		leading, _ := r.Caveats.Split()
		if got := leading.Only(caveat.CanCollapse).After(""); (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("with %q: %q", settings, got)
		}
	}
}
