package monitor_test

import (
	"testing"

	"nines/experiments/decode"
	"nines/experiments/internal/judge"
	"nines/experiments/systems"
	"nines/sim"
)

func TestUnfulfilledWorkIsAnOutage(t *testing.T) {
	const (
		text = `
systems:
  jobs: {kind: queue, calls: {worker: {timeout: 1s}}}
  web: {kind: service, calls: {worker: {wait: false, timeout: 1s}}}
  worker: {kind: service}
  prom: {kind: monitor, scrape-interval: 10s, evaluation-interval: 10s, alerts: {one: {of: web, signal: down}}}
load: {users: {calls: jobs, open: 1/s}}
faults: {out: {kill: worker, at: 1m, for: 4m}}
measure: {to: 7m, report: [yield(users)]}
expect: ["pages-in-time(prom, users, 2m)", "missed-outages(prom, users) = 0"]`
		detached, forGood = "load.users.calls=web", "faults.out.for=1h"
		limit, watched    = "load.users.fulfil-within=30s", "systems.prom.alerts.one.of=worker"
	)
	for name, c := range map[string]struct {
		want     judge.Status
		settings []string
	}{
		"lost":                  {judge.Missed, []string{detached}},
		"lost, with a page":     {judge.Met, []string{detached, watched}},
		"lost, with a limit":    {judge.Missed, []string{detached, "load.users.fulfil-within=1h"}},
		"failed or declined":    {judge.Missed, []string{"systems.stock={kind: ledger, declines: 30%}", "systems.orders={kind: saga, steps: {stock: {}, worker: {}}}", "load.users.calls=orders"}},
		"caught up on":          {judge.Met, nil},
		"late":                  {judge.Missed, []string{limit}},
		"late, with a page":     {judge.Met, []string{limit, watched}},
		"waiting":               {judge.Undecided, []string{forGood}},
		"waiting, with a page":  {judge.Met, []string{forGood, watched}},
		"waiting, and not late": {judge.Met, []string{forGood, "load.users.fulfil-within=1h"}},
	} {
		file, err := decode.File("outage.yaml", []byte(text), c.settings, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		s := file.Variants[0]
		for _, s.Cap = range []int64{0, 1} {
			o, err := s.Run(sim.Options{Seed: 1})
			if err != nil || o.Gathered != (s.Cap == 1) {
				t.Fatalf("%s: a run with a cap of %d: %v", name, s.Cap, err)
			}
			for _, x := range s.Expectations {
				if q := x.Expression.Evaluate(o); judge.Examine(x, q).Never() != c.want {
					t.Errorf("%s (gathered: %v): %s has %+v", name, o.Gathered, x.Text, q)
				}
			}
		}
	}
}
