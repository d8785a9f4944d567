package register_test

import (
	"testing"
	"time"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// Of two reads, one is fresh. The other misses three writes, of which the first
// was acknowledged at 2.002 s.
func TestStalenessInVersionsAndInTime(t *testing.T) {
	s := scenariotest.Decode(t, systems.Builtin(), `
sites:   {A: 1, B: 1}
links:   {default: 1ms, local: 1ms}
systems: {store: {kind: register, protocol: lww, sync: false}}
load:
  users:
    calls: store
    script:
      - {at: 2s, site: A, write: 1}
      - {at: 3s, site: A, write: 1}
      - {at: 4s, site: A, write: 1}
      - {at: 5s, site: B, read: 1}
      - {at: 6s, site: A, read: 1}
faults:  {cut: {partition: [A, B], at: 1s, for: 8s}}
measure: {to: 10s, report: [stale(users), versions-behind(users), staleness(users), "staleness(users, p99)"]}
`).Variants[0]
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	const age = int64(2998 * time.Millisecond)
	for i, want := range []int64{1, 3, age / 2, age} { // two sums over both reads, and two times
		q := s.Measures[i].Evaluate(o)
		if q.Num != want || i < 2 && q.Den != 2 {
			t.Errorf("%s is %d for %d reads, want %d", s.Measures[i].Text, q.Num, q.Den, want)
		}
	}
}
