package primary_test

import (
	"fmt"
	"testing"
	"time"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// pooledSwitchover is the program testdata/sqlpool during a switchover. The name changes at the
// twelfth failed check.
const pooledSwitchover = `
systems: {db: {kind: postgres, replicas: 3, route: {kind: dns, by: checks, interval: 1s, threshold: 12, ttl: 0s}}}
load: {app: {calls: db, open: 20/s, arrivals: constant, reads: 50%, pool: {order: random, max-idle: 2}}}
faults: {x: {transfer: db.2, at: 10s}}
`

// The times of that scenario, from the switchover on.
const (
	nameChanges  = 12 * time.Second
	poolLifetime = 25 * time.Second
)

// poolWindow is a time after the switchover, with the percentage of the writes that succeed in it. All reads do.
type poolWindow struct {
	from, to time.Duration
	writes   int
}

// switchedPools differ in their lifetime, and in whether they see the new address before the former primary listens again.
var switchedPools = []struct {
	name     string
	lifetime time.Duration
	fresh    bool
	windows  []poolWindow
}{
	{"plain", 0, false, []poolWindow{{nameChanges, time.Minute, 0}}},
	{"lifetime", poolLifetime, false, []poolWindow{{nameChanges, poolLifetime, 0}, {nameChanges + poolLifetime, time.Minute, 100}}},
	{"fresh", 0, true, []poolWindow{{nameChanges, time.Minute, 100}}},
}

// TestRealPools holds the real programs to the same table.
func TestAPoolDuringASwitchover(t *testing.T) {
	const switchover = 10 * time.Second
	for _, p := range switchedPools {
		for _, w := range p.windows {
			settings := []string{fmt.Sprintf("measure={from: %v, to: %v}", switchover+w.from, switchover+w.to)}
			if p.lifetime > 0 { // the first size connections get random ages, and the reopened one must not
				settings = append(settings, fmt.Sprintf("load.app.pool={size: 1, max-age: %v}", p.lifetime))
			}
			if p.fresh {
				settings = append(settings, "systems.db.route={by: primary, interval: ~, threshold: ~}")
			}
			want := fmt.Sprintf("yield(app, writes) = %d%%; yield(app, reads) = 100%%", w.writes)
			scenariotest.Expect(t, systems.Builtin(), pooledSwitchover, want, settings...)
		}
	}
}
