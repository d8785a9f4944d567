package service_test

import (
	"reflect"
	"strings"
	"testing"

	"nines/experiments/internal/present/language"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

const busy = `
systems: {web: {kind: service, service: exponential(50ms)}}
load: {users: {calls: web, open: 14/s, deadline: 2s}}
measure: {to: 60s}
`

func TestCollapsesAreNamed(t *testing.T) {
	tier.Middle(t)
	const retries = "load.users={timeout: 600ms, retry: 2}; "
	for name, c := range map[string]struct{ settings, begins string }{
		"retries":         {retries + "load.users.open=13/s", "A tipping point"},
		"another primary": {retries + "measure.report=[sojourn(web)]; conclusion=All is well.", "A tipping point"},
		"a trigger":       {retries + "load.users.open=9/s; faults.f={pause: web, at: 10s, for: 1200ms}", "A tipping point"},
		"behind a queue":  {"systems.jobs={kind: queue, prefetch: 1000, visibility: 700ms, calls: {web: {}}}; load.users.calls=jobs", "A tipping point"},
		"beyond":          {retries + "load.users.open=19/s", "All 10 runs collapsed"},
		"a random fault":  {"faults.f={slow: web, factor: 5, every: exponential(60s), for: 60s}", "Faults differed"},
		"a random leader": {"systems.db={kind: primary, replicas: 3, failover: false}; load.users.calls=db; faults.f={crash: 'random(1, db)', at: 10s}", "Faults differed"},
		"a busy queue":    {"load.users={open: 16/s, deadline: 400ms}", ""},
		"a thin load":     {"load.users.open=2/s; systems.web.errors=30%", ""},
		"a backlog":       {"load.users.open=10/s; faults.f={pause: web, at: 10s, for: 10s}", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := scenariotest.Decode(t, systems.Builtin(), busy, strings.Split(c.settings, "; ")...)
			execute := func() *run.Result {
				r, err := run.Execute(f, run.Options{Seed: 1, Replications: 10})
				if err != nil {
					t.Fatal(err)
				}
				return r
			}
			r := execute()
			found, said := r.Variants[0].Collapse, report.Conclusion(r)
			if !strings.HasPrefix(said, c.begins) || (found == nil) != (c.begins == "") {
				t.Fatalf("got %q, want %q", said, c.begins)
			}
			if said := language.Chinese.Conclusion(r); strings.Contains(said, "runs") {
				t.Errorf("not translated: %s", said)
			}
			f.Variants[0].Cap = 1
			if gathered := execute().Variants[0].Collapse; !reflect.DeepEqual(gathered, found) {
				t.Errorf("long runs find %+v, want %+v", gathered, found)
			}
		})
	}
}
