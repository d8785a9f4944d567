package systems_test

import (
	"fmt"
	"testing"
	"time"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/workloads/check"
)

// BenchmarkAsking measures a request to a service, one to a database, and one to a
// service that asks the database: it should cost little more than both.
func BenchmarkAsking(b *testing.B) {
	const perSecond = 1000
	for _, c := range []struct{ name, systems, calls string }{
		{"web", "{web: {kind: service, service: 1ms}}", "web"},
		{"db", "{db: {kind: primary, replicas: 3}}", "db"},
		{"web-db", "{web: {kind: service, service: 1ms, calls: {db: {timeout: 300ms}}}, db: {kind: primary, replicas: 3}}", "web"},
	} {
		b.Run(c.name, func(b *testing.B) {
			lasts := sim.FormatDuration(time.Duration(b.N) * time.Second / perSecond)
			text := fmt.Sprintf("links: {default: 1ms}\nsystems: %s\nload: {users: {calls: %s, open: %d/s, keys: uniform(1000)}}\nmeasure: {to: %s, report: [yield(users)]}\n",
				c.systems, c.calls, perSecond, lasts)
			f, err := decode.File("bench", []byte(text), nil, systems.Builtin())
			if err != nil {
				b.Fatal(err)
			}
			b.ReportAllocs()
			b.ResetTimer()
			if _, err := f.Variants[0].Run(sim.Options{Seed: 1}); err != nil {
				b.Fatal(err)
			}
		})
	}
}

// BenchmarkSequential measures the check alone, on the 10,000 operations of a run.
func BenchmarkSequential(b *testing.B) {
	const standby = "{kind: primary, ack: none, lag: 200ms, reads: any, failover: false}"
	for _, c := range []struct {
		name, system, farReads string
		want                   check.Status
	}{
		{"raft", "{kind: raft}", "50%", check.NoViolation},
		{"standby-read", standby, "100%", check.NoViolation},
		{"standby-written", standby, "50%", check.Violated},
	} {
		b.Run(c.name, func(b *testing.B) {
			text := fmt.Sprintf(`
sites: {A: 1, B: 1, C: 1}
systems: {db: %s}
load:
  near: {calls: db, at: A, open: 250/s, reads: 50%%, keys: uniform(10), from: 1s}
  far: {like: near, at: B, reads: %s}
measure: {to: 21s, report: [sequential(db)]}`, c.system, c.farReads)
			h := scenariotest.Observe(b, systems.Builtin(), text).Asked("db")
			b.ReportAllocs()
			for b.Loop() {
				v := check.Sequential(h, 0)
				if v.Status != c.want {
					b.Fatal(v)
				}
			}
			b.ReportMetric(float64(len(h)), "operations")
		})
	}
}
