package service_test

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

const proxied = `
links: {default: 100us}
systems: {web: {kind: service, machines: 3, cores: 1000, service: exponential(50ms)}}
load: {users: {calls: web, open: 15/s, reads: 70%, deadline: 2s}}
measure: {from: 6s, to: 31s, report: [yield(users)]}
`

func TestProxies(t *testing.T) {
	const third = "yield(users) >= 65%; yield(users) <= 68%"
	for _, c := range []struct{ name, keys, fault, expect string }{
		{"nginx ejects for no error answer", "nginx, errors: 1%", "", "yield(users) >= 97%; count(removed) = 0"},
		{"nginx ejects for no hang-up", "nginx", "pause: web.1", third + "; count(removed) = 0"},
		{"nginx ejects for an error that it retries", "nginx, forward: {retry-on: [error]}", "errors: web.1", "yield(users) >= 97%; count(removed) >= 1"},
		{"nginx risks one request in 10 s", "nginx, redispatch: false", "kill: web.1", "yield(users) >= 98.5%; yield(users) <= 99.5%; count(removed) = 1"},
		{"nginx keeps a lone machine", "nginx, machines: 1", "kill: web.1, for: 1s", "yield(users) >= 94%; count(removed) = 0"},
		{"HAProxy does not redispatch", "haproxy, check: off", "kill: web.1", third},
		{"HAProxy may redispatch", "haproxy, check: off, redispatch: true", "kill: web.1", "yield(users) = 100%"},
		{"HAProxy waits for a restart", "haproxy", "kill: web.1, for: 800ms", "yield(users) = 100%"},
		{"a TCP check misses overload", "haproxy, cores: 1, service: 267ms", "", "yield(users) <= 50%; count(removed) = 0"},
		{"a TCP check misses a pause", "haproxy", "pause: web.1", third + "; count(removed) = 0"},
		{"a crash is seen after 10 to 12 s", "haproxy", "crash: web.1", "yield(users) >= 82%; yield(users) <= 88%"},
		{"the time-out follows the interval", "haproxy, check: 500ms", "crash: web.1", "yield(users) >= 95%; yield(users) <= 98%"},
		{"a crashed machine takes no connection", "haproxy, check: off, redispatch: true, forward: {connect-timeout: 1s}", "crash: web.1", "yield(users) >= 99%"},
		{"a paused one does", "haproxy, redispatch: true, forward: {connect-timeout: 1s}", "pause: web.1", third},
		{"Envoy ejects none of three", "envoy", "kill: web.1", third},
		{"Envoy ejects one of ten", "envoy, machines: 10", "errors: web.1", "yield(users) >= 98%; count(removed) = 1"},
		{"Envoy panics", "envoy, eject: {most: 100%}", "errors: web, for: 3s", "yield(users) >= 85%; count(panic) = 1"},
		{"Envoy removes at the first 503", "envoy, check: {probe: deep, interval: 1s, fall: 30}", "errors: web.1", "yield(users) >= 98%; count(removed) = 1"},
		{"Envoy counts refused probes", "envoy, check: {probe: deep, interval: 1s, fall: 30}", "kill: web.1", third},
		{"Envoy has three retries at a time", "envoy, service: 1500ms, forward: {retry-on: [connect], avoid: tried}", "kill: web.1", "yield(users) >= 77%; yield(users) <= 81%"},
		{"or any number", "envoy, service: 1500ms, forward: {retry-on: [connect], avoid: tried, concurrent-retries: off}", "kill: web.1", "yield(users) = 100%"},
		{"a deadline ends the retries", "envoy, forward: {deadline: 1s, retry-on: [timeout]}", "pause: web.1", third},
	} {
		for _, place := range []string{"each-site", "caller"} {
			t.Run(c.name+" "+place, func(t *testing.T) {
				settings := []string{"systems.web={proxy: " + c.keys + ", balancer: " + place + "}", "load.users.arrivals=constant"}
				if c.fault != "" {
					settings = append(settings, "faults.it={at: 6s, "+c.fault+"}")
				}
				scenariotest.Expect(t, systems.Builtin(), proxied, c.expect, settings...)
			})
		}
	}
}

// What is written out for one variant must not reach another, nor draw a warning.
func TestStoredProxiesRunTheSame(t *testing.T) {
	for _, variant := range []string{"", "proxy: nginx", "proxy: envoy, check: 1s", "proxy: ~", "check: off", "check: 1s", "check: {fall: 1}", "forward: off"} {
		f := scenariotest.Decode(t, systems.Builtin(), proxied+"study: {variants: {plain: {}, other: {systems.web: {"+variant+"}}}}",
			"systems.web.proxy=haproxy", "faults.it={at: 6s, kill: web.1}")
		text := document.Print(f.Tree)
		again, err := decode.File("stored", text, nil, systems.Builtin())
		if err != nil || len(f.Warnings)+len(again.Warnings) > 0 {
			t.Fatalf("%s: %v, or a warning, in\n%s", variant, err, text)
		}
		if variant == "" && !strings.Contains(string(text), "retry-on: [connect]") {
			t.Errorf("the values are not written out:\n%s", text)
		}
		for i := range f.Variants {
			first, _ := f.Variants[i].Run(sim.Options{Seed: 1})
			second, _ := again.Variants[i].Run(sim.Options{Seed: 1})
			if first.Digest != second.Digest {
				t.Errorf("%s: variant %d runs otherwise from\n%s", variant, i, text)
			}
		}
	}
}
