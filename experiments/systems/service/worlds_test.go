package service_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// stormy is a deployment in two minutes of releases, maintenance and failures, which is measured
// long after them.
const stormy = `
sites: {a: 0, b: 0, c: 0}
links: {default: <1ms|"lognormal(20ms, 1)">}
systems:
  db: {kind: service}
  web:
    kind: service
    machines: <1|2|3|5|{a: 4}>
    cores: 4
    service: 10ms
    calls: {db: {}}
    <balance: round-robin|balance: ip-hash|balancer: caller|cross-site: false|check: {interval: 5s, panic: 50%}|eject: {for: 5s}>
    <order: fifo|order: fifo|autoscale: {max: 8, request: 1%, target: 30%}|autoscale: {max: 6, request: 1%, target: 10%, behavior: {scale-down: 0s}}>
    deploy:
      start: <0s|3s|"uniform(1s, 15s)">
      readiness: <{}|1s|{probe: deep, success-threshold: 2}|{probe: connect, initial-delay: 20s}>
      <min-ready: 0s|min-ready: 7s|liveness: {}|liveness: {probe: deep}|startup: {}>
      <max-surge: 1|max-surge: 0|max-unavailable: 0|max-surge: 100%|max-unavailable: 100%>
      <pre-stop: 3s|sigterm: exit|sigterm: ignore>
      <propagation: 0s|canary: {for: 10s, pods: 30%}|rollback: {interval: 2s, requests: 3}>
      <grace: 10s|budget: 1|budget: {min-available: 50%}>
      node-grace: <5s|20s>
      toleration: <0s|10s|5m>
      progress-deadline: 2m
load: {users: {calls: web, open: 1/s, deadline: 5s}}
faults:
  good#: {release: web, every: exponential(60s), for: 5s, until: 120s}
  bad#: {release: web, <errors: 50%|broken: image|broken: crashes|broken: hangs|fills: 8s|slowdown: 50>, every: exponential(60s), for: <1s|30s>, until: 120s}
  patch#: {maintenance: <web|web.a|"random(1, web)">, takes: 10s, every: exponential(80s), for: 40s, until: 120s}
  one#: {<crash|kill|pause|amnesia>: each(web), life: exponential(60s), repair: "uniform(1s, 40s)", until: 120s}
  many#: {<crash: a|crash: web|partition: [a, b+c]|kill: db|pause: web|leak: web, fills: 5s>, every: exponential(80s), for: <2s|30s>, until: 120s}
measure: {from: 1500s, to: 1520s}
`

// Whatever has happened, the controller gets back to sound pods and leaves none behind.
func TestDeploymentsHeal(t *testing.T) {
	first, count := mutation.Worlds(8, 3000)
	for world := first; world < first+count; world++ {
		t.Run(fmt.Sprint(world), func(t *testing.T) {
			text := strings.ReplaceAll(mutation.Choose(stormy, world), "#", fmt.Sprint(world)) // the names of faults address their draws
			want := "count(restarted) = 0; fewest-pods(web, ready) >= 1"
			if !strings.Contains(text, "autoscale") { // its pods come and go for ever
				want += "; yield(users) = 100%; most-pods(web, terminating) = 0; count(rollout) = 0"
			}
			scenariotest.Expect(t, systems.Builtin(), text, want)
		})
	}
}
