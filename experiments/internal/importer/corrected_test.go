package importer_test

import (
	"slices"
	"strings"
	"testing"
)

// wantsOfEach imports a file with each of some corrections.
func wantsOfEach(t *testing.T, file string, cases map[string]string) {
	t.Helper()
	for corrections, want := range cases {
		t.Run(corrections, func(t *testing.T) {
			made, tree := imported(t, corrections, file)
			wants(t, made, tree, want)
		})
	}
}

func TestACorrectedEndpointStaysWhole(t *testing.T) {
	const whole = "systems.gate.endpoints = ~\nsystems.gate.missing-calls = [catalog, orders]\nNo endpoint is split\n"
	const split = "systems.gate.endpoints.proxy.calls = {orders: {}}\nsystems.gate.missing-calls = ~"
	wantsOfEach(t, traces(60, throughGateway("buy", "orders"), throughGateway("home", "catalog")), map[string]string{
		"systems.gate.calls.orders.timeout: 1s":                           whole + "systems.gate.calls.orders = {when: [orders], timeout: 1s}",
		"systems: {gate: {service: 7ms}}":                                 whole + "systems.gate.service = 7ms",
		"load.extra: {calls: gate, open: 1/s, deadline: 1s}":              whole,
		"systems.gate.machines: 1":                                        split,
		"systems.web.endpoints.home.calls.gate.timeout: 1s":               split,
		"systems.gate.endpoints.proxy.service: 7ms":                       split,
		"systems.gate: {errors: 1%, endpoints: {proxy-with-catalog: {}}}": split,
	})
}

func TestACorrectedCallIsNotDivided(t *testing.T) {
	const byWeb = "web server GET+/home 0+40\n api server x 5+10\n cart server x 15+10"
	const byAPI = "web server GET+/home 0+40\n api server x 5+30\n  cart server x 10+10"
	wantsOfEach(t, traces(60, byWeb, byAPI), map[string]string{
		"systems.web.calls.api.timeout: 1s":  "systems.web.calls = {api: {timeout: 1s}, cart: {chance: 50%}}\nsystems.api.missing-calls = [cart]",
		"systems.web.calls.cart.timeout: 1s": "some of its endpoints are split",
		"systems.web.calls.cart.chance: ~":   "systems.web.calls.cart = {}",
	})
}

func TestAClusterWhoseMemberIsCorrectedStaysApart(t *testing.T) {
	const apart, joined = "systems.redis-master.replicas = 1\nthe members stay separate\n", "systems.redis-master.replicas = 2"
	wantsOfEach(t, project(`
		web: {image: a, ports: ["80:80"], depends_on: [redis-master, redis-replica, sentinel]}
		redis-master: {image: redis}
		redis-replica: {image: redis}
		sentinel: {image: bitnami/redis-sentinel, scale: 3, environment: {MASTER_HOST: redis-master}}`), map[string]string{
		"systems.web.calls.redis-replica.timeout: 1s":     apart + "systems.web.calls.redis-replica = {do: write, timeout: 1s}",
		"systems.sentinel.threads: 4":                     apart + "systems.sentinel.calls = {redis-master: {do: write}}",
		"faults.f: {kill: redis-replica.1, at: 1s}":       apart,
		"faults.sentinel: {kill: redis-master.1, at: 1s}": joined,
		"title: With a sentinel":                          joined,
	})
}

func TestMeasuresAndFaultsKeepWhatTheyName(t *testing.T) {
	wantsOfEach(t, deployment("web", 1, "", "")+deployment("console", 1, "image: adminer", ""), map[string]string{
		"faults.f: {crash: console.1, at: 1s}": "systems.console.kind = service",
		"expect: [yield(web-users) > 1%]":      "load.web-users.calls = web\nload.users.calls = console",
		"expect: [yield(users) > 1%]":          "systems.console = ~",
	})
}

var shopWithWorker = project(`
	web: {image: a, ports: ["80:80"], depends_on: [bus, db]}
	admin: {image: c, ports: ["81:80"]}
	worker: {image: b, depends_on: [bus]}
	bus: {image: apache/kafka}
	db: {image: postgres}`)

func TestRemovalsOutliveWhatTheyRemove(t *testing.T) {
	wantsOfEach(t, shopWithWorker, map[string]string{
		"systems.db: ~":                 "systems.web.calls = {bus: {do: publish}}\nsuggest that \"web\" calls \"db\"",
		"systems.worker: ~":             "systems.bus.groups = ~",
		"systems.admin: ~":              "load.admin-users = ~",
		"systems.db.machines: ~":        "systems.db.replicas = ~",
		"systems.db.failover: ~":        "systems.db.failover = ~",
		"systems.web.calls.db.retry: ~": "systems.web.calls.db = {do: write}",
		"systems.web.calls.admin: ~":    "systems.web.calls.admin = ~",
	})
}

func TestErrorsSayWhatBecameOfAName(t *testing.T) {
	inZone := traces(3, "web@1@east server x 0+5", "web@2@west server x 0+5")
	for _, c := range []struct{ file, corrections, want string }{
		{shopWithWorker, "systems:\n db:\n  threads: 4", "write systems.db.kind: service"},
		{shopWithWorker, "expect: [utilisation(db) < 50%]", `"db" was imported with kind postgres`},
		{shopWithWorker, "faults.f: {crash: db.3, at: 1s}", "set systems.db.replicas"},
		{shopWithWorker, "systems.web.on: db.3", "set systems.db.replicas"},
		{shopWithWorker, "systems.web.calls.bd: ~", "nothing to remove"},
		{shopWithWorker, "systems.db.failovr: ~", "nothing to remove"},
		{inZone, "faults.f: {crash: zone-a, at: 1s}", `the sites are now "east" and "west"`},
	} {
		if _, err := tryImport(c.corrections, c.file); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("with %q: %v, want %q", c.corrections, err, c.want)
		}
	}
}

func TestACorrectedCallLeavesTheOthersGuessed(t *testing.T) {
	file := project(`
		web: {image: a, ports: ["80:80"], depends_on: [db, api]}
		api: {image: b}
		db: {image: postgres}`)
	for corrections, want := range map[string][]string{
		"systems.web.machines: 2":              {"systems.web.calls"},
		"systems.web.calls.db.times: 3":        {"systems.web.calls.api"},
		"systems.web.calls.db: ~":              {"systems.web.calls.api"},
		"systems.web.calls.db.timeout: ~":      {"systems.web.calls.api"},
		"systems.web.calls: {db: {}, api: {}}": nil,
	} {
		made, _ := imported(t, corrections, file)
		var got []string
		for _, g := range made.Guesses {
			if strings.HasPrefix(g.Path, "systems.web.calls") {
				got = append(got, g.Path)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("with %s, the guessed calls are %q, want %q:\n%s", corrections, got, want, made.Scenario)
		}
	}
}
