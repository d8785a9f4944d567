package trace_test

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/systems"
	"nines/experiments/trace"
	"nines/nodes/ask"
	"nines/sim"
)

func requests(t *testing.T, scenario string, among trace.Selection) []trace.Request {
	t.Helper()
	recorded, _ := record(t, variants(t, "test", []byte(scenario))[0], trace.Options{Requests: &among})
	return recorded.Requests
}

// outline prints the spans of a request, with times from its beginning.
func outline(r trace.Request) string {
	var b strings.Builder
	depth := map[*trace.Span]int{nil: -1}
	for s, parent := range r.Root.All() {
		depth[s] = depth[parent] + 1
		fmt.Fprintf(&b, "%s%s %v+%v %s\n", strings.Repeat(" ", depth[s]), s.At.Machine, s.From.Sub(r.Root.From), s.Duration(), s.Status())
	}
	return b.String() + r.Finding()
}

func TestHowRequestsEnd(t *testing.T) {
	const scenario = `
links: {default: 1ms, local: 1ms}
systems:
  web: {kind: service, machines: 1, service: 10ms, calls: {pay: {timeout: 20ms%s}}}
  pay: {kind: service, machines: 1, service: 5ms}
load: {users: {calls: web, closed: {clients: 1, think: 1s}, reads: 100%%, deadline: 100ms}}
faults: {f: {%s}}
measure: {to: 1500ms}`
	for _, c := range []struct{ policies, fault, want string }{
		{"", "slow: pay, factor: 3, at: 0s", `users 0s+29ms ok
 users 0s+29ms ok
  web.1 1ms+27ms ok
   web.1 11ms+17ms ok
    pay.1 12ms+15ms ok
The largest part of its time, 52%, was spent at pay.1, during fault "f".`},
		{"", "slow: pay, factor: 10, at: 0s", "    pay.1 12ms+50ms ok\nIt failed at pay.1: no response in time, during fault \"f\"."},
		{"", "crash: pay, at: 1014ms", "    pay.1 12ms+2ms unknown, it crashed\nIt failed at pay.1: it crashed, during fault \"f\"."},
		{"", "kill: pay, at: 1014ms", "   web.1 11ms+4ms unknown, connection reset\n    pay.1 12ms+2ms unknown, it crashed\n"},
		{"", "kill: pay, at: 500ms", "   web.1 11ms+2ms fail, connection refused\n"},
		{"", "crash: web, at: 1014ms", "   web.1 11ms+3ms unknown, the caller crashed\n    pay.1 12ms+5ms ok\nIt failed at web.1: it crashed"},
		{"", "partition: [web, pay], at: 1014ms", "It failed between web.1 and pay.1: the response got dropped by a partition (fault \"f\")."},
		{", pool: 1, times: 2, parallel: true", "slow: pay, factor: 1.2, at: 0s", "   web.1 11ms+16ms ok\n    web.1 11ms+8ms ok\n    web.1 19ms+8ms ok\n"},
		{", pool: {size: 1, wait: 3ms}, times: 2, parallel: true", "slow: pay, factor: 1.2, at: 0s", "It failed at web.1, waiting for a connection to \"pay\": no free connection in the pool."},
		{", fallback: true", "crash: pay, at: 0s", "A fallback was used after a failure between web.1 and pay.1: the request found the receiver down (fault \"f\")."},
	} {
		all := requests(t, fmt.Sprintf(scenario, c.policies, c.fault), trace.Selection{})
		if got := outline(all[0]); len(all) != 1 || !strings.Contains(got, c.want) {
			t.Errorf("%s: %d requests, the first:\n%s\nwant:\n%s", c.fault, len(all), got, c.want)
		}
	}
}

func TestACallThatTheBreakerRefusesHasASpan(t *testing.T) {
	all := requests(t, `
links: {default: 1ms, local: 1ms}
systems:
  web: {kind: service, machines: 1, service: 1ms, calls: {pay: {timeout: 20ms, breaker: gobreaker}}}
  pay: {kind: service, machines: 1, service: 1ms}
load: {users: {calls: web, open: 50/s, deadline: 100ms}}
faults: {f: {crash: pay, at: 0s}}
measure: {to: 3s}`, trace.Selection{})
	var findings []string
	for _, r := range all {
		findings = append(findings, r.Finding())
	}
	want := []string{
		"It failed at web.1, in its call to \"pay\": refused by the breaker.",
		"It failed between web.1 and pay.1: the request found the receiver down (fault \"f\").",
	}
	if slices.Sort(findings); !slices.Equal(findings, want) {
		t.Errorf("got %q, want one of each sort: %q", findings, want)
	}
}

// The users retry before web is done, so it has several tries of one request at a time. For each
// it calls a and then b, and answers when b has.
func TestOverlappingTriesKeepTheirOwnCalls(t *testing.T) {
	const scenario = `
links: {default: "exponential(1ms)", local: "exponential(1ms)"}
systems:
  web: {kind: service, machines: 1, cores: 8, service: exponential(20ms), pass-deadline: false, calls: {a: {}, b: {}}}
  a: {kind: service, machines: 1, cores: 8, service: exponential(20ms)}
  b: {kind: service, machines: 1, cores: 8, service: exponential(20ms)}
load: {users: {calls: web, open: 10/s, deadline: 1s, timeout: 15ms, retry: {times: 3, backoff: none}}}
measure: {to: 4s}`
	served := 0
	for operation := range ask.ID(20) {
		for s := range requests(t, scenario, trace.Selection{Operation: operation + 1})[0].Root.All() {
			if s.Role != trace.Server || s.At.System != "web" {
				continue
			}
			served++
			if c := s.Children; len(c) != 2 || c[0].Peer.System != "a" || c[0].To != c[1].From || c[1].To != s.To {
				t.Errorf("operation %d: the try at %v has the wrong calls", operation+1, s.From)
			}
		}
	}
	if served < 70 {
		t.Errorf("only %d tries", served)
	}
}

// sound checks what holds for the requests of any run, and that both ways to get them agree.
func sound(t *testing.T, s *experiments.Scenario) {
	t.Helper()
	o := sim.Options{Seed: 1}
	recorded, seen := record(t, s, trace.Options{Options: o, Requests: new(trace.Selection)})
	followed, again, err := trace.Follow(s, o, trace.Selection{})
	if err != nil || again.Digest != seen.Digest {
		t.Fatalf("another run: %v", err)
	}
	var a, b bytes.Buffer
	if recorded.WriteOTLP(&a) != nil || followed.WriteOTLP(&b) != nil || !bytes.Equal(a.Bytes(), b.Bytes()) {
		t.Error("Record and Follow have other requests")
	}
	for _, r := range recorded.Requests {
		for span, parent := range r.Root.All() {
			wrong := span.Duration() < 0 || span.To > seen.End || span.At.Machine == "" || span.Name == ""
			if wrong || parent != nil && (span.From < parent.From || (span.Role == trace.Server) != (parent.Role == trace.Client)) {
				t.Errorf("%+v is wrong in\n%s", span, outline(r))
			}
		}
	}
}

func TestRequestsOfHardship(t *testing.T) {
	sound(t, variants(t, "hardship", []byte(hardship))[0])
	from := sim.Start.Add(4 * time.Second)
	for _, r := range requests(t, hardship, trace.Selection{From: from, To: from.Add(time.Second)}) {
		if r.Root.From < from || r.Root.From >= from.Add(time.Second) {
			t.Errorf("a request of %v was chosen", r.Root.From)
		}
	}
}

func TestRequestsOfEveryLesson(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("takes a minute: set NINES_LONG=1")
	}
	registry := systems.Builtin()
	for _, name := range registry.Shipped(experiments.Lessons) {
		raw, _ := registry.Open(experiments.Lessons, name)
		for _, s := range variants(t, name, raw) {
			if len(s.Loads) > 0 {
				t.Run(name+"/"+s.Name, func(t *testing.T) {
					focus.Scenarios(t, s)
					sound(t, s)
				})
			}
		}
	}
}
