package service_test

import (
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// A request takes 22 ms in the west and 82 ms in the east. Three checks fail after 2 to 3.5 s, and
// caches follow within 20 s, so a failover costs about 13 of the outage's 50 s.
const activePassive = `
sites: {east: 0, west: 0, home: 0}
links: {default: 40ms, local: 1ms, home/west: 10ms}
systems:
  web: {kind: service, machines: {east: 2, west: 2}, prefer: east, route: {kind: dns, interval: 1s, timeout: 500ms, ttl: 20s}}
load: {users: {at: home, calls: web, open: 40/s, users: 1000}}
faults: {out: {crash: east, at: 10s, for: 50s}}
measure: {to: 130s}
`

func TestFailoverBetweenSites(t *testing.T) {
	const (
		byDNS  = "yield(users, during out) = 74% ± 4%"
		atOnce = "yield(users, during out) > 95%"
		east   = "; latency(users, p1, before out) >= 80ms; latency(users, p50, after out) >= 80ms; yield(users, after out) = 100%"
	)
	for name, c := range map[string]struct {
		want     string
		settings []string
	}{
		"a site dies and returns":           {byDNS + east + "; count(reroute) = 2", nil},
		"a refusal changes no address":      {byDNS + east, []string{"faults.out={crash: ~, kill: east}"}},
		"a site freezes":                    {"yield(users, during out) = 74% ± 4%; count(reroute) = 2", []string{"faults.out={crash: ~, pause: east}"}},
		"only the balancer is left":         {byDNS + east, []string{"faults.out.crash=web.east"}},
		"only the balancer dies":            {byDNS + east, []string{"faults.out.crash=web.balancer.east"}},
		"pods":                              {byDNS, []string{"systems.web.deploy={start: 1s}"}},
		"one machine is left":               {"yield(users, during out) = 50% ± 2%; count(reroute) = 0", []string{"faults.out.crash=web.east1"}},
		"a second balancer is left":         {atOnce + "; latency(users, p1) = 82ms", []string{"systems.web.balancers=2", "faults.out.crash=web.balancer.east1"}},
		"the standby dies":                  {"yield(users) = 100%", []string{"faults.out.crash=west"}},
		"the checks do not see a cut":       {"yield(users, during out) = 0%", []string{"faults.out={crash: ~, partition: [home, east]}"}},
		"a site is cut off from the world":  {byDNS + east, []string{"faults.out={crash: ~, partition: [east]}"}},
		"a site is cut off from its users":  {byDNS, []string{"load.users.at=~", "faults.out={crash: ~, partition: [east, users]}"}},
		"users at no site are in the world": {byDNS, []string{"load.users.at=~", "faults.out={crash: ~, partition: [east]}"}},
		"no site is healthy":                {"yield(users, during out) = 0%; yield(users, after out) = 100%", []string{"faults.out.crash=east+west"}},
		"both are active":                   {byDNS + "; latency(users, p100, before out) = 22ms", []string{"systems.web.prefer=~", "faults.out.crash=west"}},
		"both are active and equally near":  {"yield(users, during out) = 87% ± 3%", []string{"systems.web.prefer=~", "load.users.at=~"}},
		"without DNS":                       {atOnce + east, []string{"systems.web.route=~"}},
		"users at the passive site":         {atOnce + east, []string{"systems.web.route=~", "load.users.at=west"}},
		"callers balance":                   {atOnce + east, []string{"systems.web={route: ~, balancer: caller, check: {interval: 200ms, timeout: 100ms}}"}},
		"open connections do not fail back": {"latency(users, p99, after out) < 80ms",
			[]string{"load.users={open: 5/s, pool: {size: 1, streams: 100}}", "faults.out={crash: ~, kill: east}"}},
	} {
		t.Run(name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), activePassive, c.want, c.settings...) })
	}
}

// nginx 1.22 and HAProxy 2.6 keep a connection open after a 502 or 503. A balancer of TCP closes it.
func TestAPoolStaysWithAProxyWithoutBackends(t *testing.T) {
	const stays, leaves = "yield(users, during out) = 0%; yield(users, after out) > 80%", "yield(users, during out) > 50%"
	for _, c := range []struct{ web, pool, want string }{
		{"{proxy: nginx}", "1", stays},
		{"{proxy: haproxy}", "{size: 1, streams: 100}", stays},
		{"{proxy: nginx, balancers: 2}", "1", stays},
		{"{balance-per: request, check: 1s}", "1", stays},
		{"{proxy: nginx}", "{size: 1, max-age: 2s}", leaves},
		{"{check: 1s}", "1", leaves},
	} {
		t.Run(c.web+c.pool, func(t *testing.T) {
			scenariotest.Expect(t, systems.Builtin(), activePassive, c.want,
				"systems.web="+c.web, "load.users={open: 2/s, deadline: 10s, pool: "+c.pool+"}", "faults.out={crash: ~, kill: web.east}")
		})
	}
}

func TestAGroupOfSitesFailsOverAsOne(t *testing.T) {
	const regions = `
sites: {east: {racks: 2, machines: 1}, west: {racks: 2, machines: 1}}
systems:
  web: {kind: service, machines: 4, check: 200ms, prefer: east, route: {kind: dns, interval: 1s, timeout: 500ms, ttl: 20s}}
load: {users: {calls: web, open: 40/s, users: 1000}}
faults: {out: {crash: east, at: 10s, for: 50s}}
measure: {to: 60s}
`
	for lost, yield := range map[string]string{"east": "= 74% ± 4%", "east1": "> 97%", "west": "= 100%"} {
		scenariotest.Expect(t, systems.Builtin(), regions, "yield(users, during out) "+yield, "faults.out.crash="+lost)
	}
}
