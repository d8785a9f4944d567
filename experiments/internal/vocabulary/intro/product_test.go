package intro

import (
	"fmt"
	"testing"

	"nines/experiments/internal/scenarios/trees"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// TestFailoverTimes fails the leader at several phases of its heartbeat.
func TestFailoverTimes(t *testing.T) {
	const deadline = 1 // second; requests that are sent so shortly before the recovery still succeed
	registry := systems.Builtin()
	leaderless := map[string]bool{"cassandra": true, "memcached": true, "sqs": true}
	for _, p := range product.All(registry) {
		in := OfProduct(p)
		if (in.Failover == nil) != leaderless[p.Name] {
			t.Errorf("%s has the failover time %v", p.Name, in.Failover)
		}
		if in.Failover == nil {
			continue
		}
		t.Run(p.Name, func(t *testing.T) {
			leader := trees.Must(p.Name, []byte(in.Example)).Get("faults").Get("outage").Get("crash").Text
			for fault, want := range map[string]Seconds{"kill": in.Failover.Kill, "crash": in.Failover.Crash} {
				within := fmt.Sprintf("downtime(users) >= %ds; downtime(users) <= %ds", max(want.Min-deadline, 0), want.Max)
				for _, at := range []string{"20s", "23.3s", "26.7s"} {
					scenariotest.Expect(t, registry, in.Example, within,
						"faults.outage.crash=~", "faults.outage."+fault+"="+leader, "faults.outage.at="+at)
				}
			}
		})
	}
}

func TestExamplesRun(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	examples := map[string]string{}
	for _, s := range registry.Systems {
		if in, err := Written(s); err == nil {
			examples[s.Kind] = in.Example
		}
	}
	for _, p := range product.All(registry) {
		in := OfProduct(p)
		examples[p.Name] = in.Example
		if written := writtenFor(p).Get("main"); written == nil || len(written.Entries) != len(in.Main) {
			t.Errorf("%s has no introduction, or that names a setting that it does not have", p.Name)
		}
	}
	for name, example := range examples {
		t.Run(name, func(t *testing.T) {
			if warnings := scenariotest.Decode(t, registry, example).Warnings; len(warnings) > 0 {
				t.Errorf("warnings: %q", warnings)
			}
			if scenariotest.Observe(t, registry, example).Events == 0 {
				t.Error("nothing happened")
			}
		})
	}
}
