package service_test

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// fleetOfTen is a deployment whose processes need 20 s.
const fleetOfTen = `
sites: {a: 0, b: 0}
systems:
  db: {kind: service, cores: 500, service: 1ms}
  web: {kind: service, machines: 10, calls: {db: {timeout: 500ms}}, deploy: {start: 20s, readiness: 2s, pre-stop: 5s}}
load: {users: {calls: web, open: 5/s, arrivals: constant}}
faults: {f: {release: web, at: 10s}}
measure: {to: 100s}
`

func expect(t *testing.T, name, expectations string, settings ...string) {
	t.Helper()
	t.Run(name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), fleetOfTen, expectations, settings...) })
}

func fault(text string) string { return "faults={f: ~, g: " + text + "}" }

func TestRolloutWithoutReadiness(t *testing.T) {
	const late, without = "measure.from=20s", "systems.web.deploy.readiness=~"
	expect(t, "with the probe", "yield(users) = 100%; fewest-pods(web, ready) = 8")
	expect(t, "a slow start", "yield(users) = 0%; fewest-pods(web, ready) = 10", without, late, "measure.to=29s")
	expect(t, "no start", "yield(users) = 0%; fewest-pods(web, ready) = 10", without, late, "faults.f.broken=hangs")
	expect(t, "no start, with the probe", "yield(users) = 100%; pods(web, ready) = 8; pods(web, new) = 5", late, "faults.f.broken=hangs")
}

func TestAStartingPodRefuses(t *testing.T) {
	const without, redispatch = "systems.web.deploy.readiness=~", "systems.web.redispatch=true"
	expect(t, "after a kill", "yield(users) = 100%", without, redispatch, fault("{kill: web.a1, at: 10.1s, for: 1s}"))
	expect(t, "after a crash", "yield(users) = 100%", without, redispatch, fault("{crash: web.a1, at: 10.1s, for: 1s}"), "measure.from=13s")
	expect(t, "and nobody tries another", "yield(users) <= 99%", without, fault("{kill: web.a1, at: 10.1s, for: 1s}"))
}

func TestTerminationWithoutPreStop(t *testing.T) {
	const gap, none = "systems.web.deploy.propagation=2s", "systems.web.deploy.pre-stop=0s"
	expect(t, "refused", "yield(users) <= 98%; fewest-pods(web, ready) = 8", gap, none)
	expect(t, "a sleep", "yield(users) = 100%", gap)
	expect(t, "SIGTERM is ignored", "yield(users) = 100%; most-pods(web, terminating) = 8", gap, none, "systems.web.deploy.sigterm=ignore")
	long := []string{"systems.web={service: 8s, cores: 100}", "load.users.deadline=20s"}
	expect(t, "long requests are finished", "yield(users) = 100%", long...)
	expect(t, "but not by a process that exits", "yield(users) <= 98%", append(long, "systems.web.deploy.sigterm=exit")...)
	expect(t, "nor beyond the grace", "yield(users) <= 98%", append(long, "systems.web.deploy.grace=6s")...)
}

func TestLivenessOnASharedDependency(t *testing.T) {
	const probe, quick = "systems.web.deploy.liveness={probe: deep}", "systems.web.deploy.start=2s"
	slow := func(length string) string { return fault("{slow: db, factor: 5000, at: 10s, for: " + length + "}") }
	expect(t, "all restart", "count(restarted) = 10; fewest-pods(web, ready) <= 9", probe, quick, slow("30s"))
	expect(t, "together", "count(restarted) = 10; fewest-pods(web, ready) = 0", probe, slow("30s"))
	expect(t, "and back off", "count(restarted) >= 20; count(back-off) >= 10", probe, quick, slow("80s"))
	expect(t, "not with a shallow probe", "count(restarted) = 0; yield(users, after g) = 100%", "systems.web.deploy.liveness={}", slow("30s"))
}

func TestFaultsFindThePods(t *testing.T) {
	const quick = "systems.web.deploy={node-grace: 10s, toleration: 5s}"
	expect(t, "a killed process is restarted", "count(restarted) = 1; fewest-pods(web, ready) = 9", fault("{kill: web.a1, at: 10s}"))
	expect(t, "after a release", "count(restarted) = 1", "faults.g={kill: web.a1, at: 90s}")
	expect(t, "each, after a release", "count(restarted) = 10", "faults.g={kill: each(web), at: 90s}")
	expect(t, "the end of a fault starts no spare", "most-pods(web, placed) = 10; count(restarted) = 0; yield(users, after g) >= 60%", fault("{crash: a, at: 10s, for: 5s}"))
	for _, harm := range []string{"crash: a", "crash: b", "partition: [web.a1+web.a2+web.a3+web.a4, web.b+db]"} {
		expect(t, harm, "fewest-pods(web, ready) = 10; yield(users) = 100%", quick, fault("{"+harm+", at: 10s}"), "measure.from=80s", "systems.web.calls=~")
	}
	expect(t, "a drained site stays empty", "yield(users, during g) >= 98%", "faults={f: {release: ~, maintenance: web.a, takes: 1h}, g: {crash: a, at: 60s}}", "systems.web.calls=~")
	expect(t, "no spare", "most-pods(web, ready) = 5; pods(web, all) = 10", quick, fault("{crash: a, at: 10s}"), "measure.from=80s", "systems.web.deploy.spares=0")
	expect(t, "spares at another site", "fewest-pods(web, ready) = 2; yield(users) = 100%", quick, fault("{crash: a, at: 10s}"), "measure.from=80s",
		"systems.web={machines: {a: 2}, calls: ~, deploy: {spares: {b: 2}}}")
}

func TestRollbacks(t *testing.T) {
	const judged, load = "systems.web.deploy.rollback={interval: 5s, requests: 10}", "measure.to=200s"
	back := "count(rollback) = 1; pods(web, new, after g) = 0; fewest-pods(web, ready) = 8"
	mark := "faults.g={slow: db, factor: 1, at: 150s, for: 1s}"
	expect(t, "errors", back, judged, load, mark, "faults.f.errors=50%")
	expect(t, "latency", back, judged, load, mark, "faults.f.slowdown=20", "systems.web={service: 10ms, deploy: {rollback: {latency: 100ms}}}")
	expect(t, "a crash loop", back, judged, load, mark, "faults.f.broken=crashes", "systems.web.deploy.progress-deadline=1m")
	expect(t, "a sound canary is promoted", "count(rollback) = 0; pods(web, new, after g) = 10", judged, load, mark, "systems.web.deploy.canary=30s")
	expect(t, "but not without requests", "most-pods(web, new) = 1", load, "systems.web.deploy.canary=30s", "load.users.open=0.1/s")
	expect(t, "a canary that dies", "count(rollback) = 1; most-pods(web, new) = 1", judged, load, "systems.web.deploy.canary=2m", "faults.f.fills=45s")
	expect(t, "a canary does not grow", "most-pods(web, new) = 1; most-pods(web, ready) = 20; count(rollback) = 0", load,
		"systems.web={service: 50ms, deploy: {canary: 30m}, autoscale: {max: 20, target: 1%, request: 10%}}")
	expect(t, "a faster start is no flaw", "count(rollout) = 1", "faults.f={start: 5s, for: 50s}")
	expect(t, "by hand", "count(rollback) = 0; count(rollout) = 2; pods(web, new, after g) = 0", load, mark, "faults.f={errors: 50%, for: 50s}")
	expect(t, "a sound version stays", "count(rollout) = 1; pods(web, new, after g) = 10", load, mark, "faults.f.for=50s")
}

func TestContradictionsOfDeployments(t *testing.T) {
	for setting, want := range map[string]string{
		"systems.web.deploy={max-surge: 0, max-unavailable: 0%}":                     "both 0",
		"systems.web.deploy.pre-stop=30s":                                            "killed after the grace",
		"systems.web.deploy.min-ready=10m":                                           "progress-deadline",
		"systems.web.deploy.max-surge=12.5%":                                         "whole percentage",
		"systems.web.deploy.canary={pods: 11}":                                       "more than the service has",
		"systems.web.deploy.budget={min-available: 1, max-unavailable: 1}":           "either",
		"systems.web.deploy.liveness={success-threshold: 2}":                         "unknown key",
		"systems.web.deploy.rollback={latency: 300ms}":                               "no such bucket",
		"systems.web={calls: {db: {do: write}}, deploy: {readiness: {probe: deep}}}": "only reads",
		"systems.web.autoscale={min: 12, max: 11}":                                   "the minimum of 12",
		"systems.web.autoscale=5":                                                    "the maximum is 5",
		"systems.web.autoscale=50":                                                   "no service time",
		"faults.f.release=db":                                                        "\"db\" is not deployed",
		"faults.f.release=rolling(web)":                                              "only the name",
		"faults.f.release=random(1, web)":                                            "only the name",
		"faults.f.release=web.a1":                                                    "to all of service \"web\"",
		"faults.f={release: ~, maintenance: a}":                                      "name the service",
		`expect=["pods(db, ready) = 1"]`:                                             "\"db\" has no pods",
	} {
		if _, err := decode.File("test.yaml", []byte(fleetOfTen), []string{setting}, systems.Builtin()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", setting, err, want)
		}
	}
}
