package systems_test

import (
	"strings"
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

func TestWarningsOfStores(t *testing.T) {
	const text = `
sites: {A: 1, B: 1, C: 1}
links: {default: 50ms}
load: {users: {calls: store, open: 1/s}}
measure: {to: 1s}`
	registry := systems.Builtin()
	for system, want := range map[string]string{
		"quorum":                              "",
		"quorum, hints: off, hint-window: 1h": "hints is off",
		"quorum, speculative-retry: 5ms":      "repair is not blocking",
		"quorum, replica-timeout: 100ms":      "Set replica-timeout",
		"primary":                             "",
		"primary, detector: {threshold: 4}":   "kind is not phi",
		"primary, detector: {kind: phi, pause: 0s, timeout: 1s}":     "pause is set",
		"primary, failover: false, prefer: B":                        "failover is false",
		"primary, ack: none, fallback: 1s":                           "ack is none",
		"primary, route: {kind: dns, interval: 1s}":                  "health checks",
		"primary, max-lag: 1s":                                       "min-backups is 0",
		"primary, lease: 150ms":                                      "Set lease",
		"primary, replicas: 5":                                       "Set ack: 2",
		"primary, replicas: 5, ack: 2":                               "",
		"primary, replicas: 9, ack: 2":                               "Set ack: 3",
		"primary, replicas: {A: 2, B: 3}":                            "Set ack: 2",
		"primary, replicas: {A: 2, B: 2}":                            "not a majority",
		"coordinator, timing: zookeeper":                             "",
		"coordinator, sync-limit: 2":                                 "timing is not zookeeper",
		"coordinator, timing: zookeeper, heartbeat: 10ms":            "timing is zookeeper",
		"coordinator, timing: zookeeper, tick: 10ms, session: 100ms": "Set tick",
		"coordinator, session: 20s":                                  "open sessions",
	} {
		remarks := scenariotest.Decode(t, registry, text+"\nsystems: {store: {kind: "+system+"}}").Remarks
		if got := strings.Join(remarks, "\n"); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", system, got, want)
		}
	}
}

// The two sites that are left are 384ms apart.
func TestPatienceForFarReplicas(t *testing.T) {
	const text = `
sites: {sa: 1, af: 1, au: 1}
links: {matrix: cloud-regions}
systems: {store: {kind: quorum}}
load: {users: {calls: store, open: 20/s, users: 5}}
faults: {f: {crash: sa, at: 1s}}
measure: {from: 10s, to: 15s}`
	registry := systems.Builtin()
	if got := strings.Join(scenariotest.Decode(t, registry, text).Warnings, ""); !strings.Contains(got, "patience") {
		t.Errorf("got %q, want a warning that names patience", got)
	}
	scenariotest.Expect(t, registry, text, "yield(users) = 100%", "load.users.patience=500ms")
}

// The setting that the warning names lets the store survive each site.
func TestEnoughAcksSurviveASite(t *testing.T) {
	const text = `
sites: {A: 3, B: 3, C: 3}
systems: {store: {kind: primary}}
load: {users: {calls: store, open: 20/s, users: 2}}
measure: {from: 8s, to: 10s}`
	registry := systems.Builtin()
	scenariotest.Expect(t, registry, text, "yield(users) = 0%", "faults.f={crash: A, at: 1s}")
	for _, site := range []string{"A", "B", "C"} {
		scenariotest.Expect(t, registry, text, "yield(users) = 100%", "faults.f={crash: "+site+", at: 1s}", "systems.store.ack=3")
	}
}
