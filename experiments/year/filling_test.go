package year_test

import (
	"math"
	"strings"
	"testing"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/tier"
)

// Jobs that hold c places for a time T, and come at the rate λ, turn away about 1 − c/(λT) of all
// requests once these are taken (Erlang's loss formula). In the first minutes all succeed.
func TestLongJobsTakeAllPlaces(t *testing.T) {
	tier.Middle(t)
	const faultMinutes = 12.11 * 240
	for name, c := range map[string]struct {
		design  string
		minutes float64
	}{
		"40 cores of a slow machine, for 90 jobs": {`
systems:
  be: {kind: service, cores: 40, queue: 0, endpoints: {get: {service: 1ms}, export: {service: 3s}}}
  web: {kind: service, calls: {be: {do: get, timeout: 1s}, ex: {to: be, do: export, chance: 5%, optional: true, timeout: 4s}}}
load: {users: {calls: web, rate: 2/s, deadline: 6s}}
faults: {f: {slow: be, factor: 300, mtbf: 30d, repair: 4h}}
`, 0.565 * faultMinutes},
		"30 connections of a slow store, for 60 queries": {`
systems:
  db: {kind: primary, replicas: 1, connections: {max: 30}}
  web: {kind: service, endpoints: {page: {do: read, calls: {db: {timeout: 1s}}}, report: {do: read, calls: {db: {timeout: 5s, query: 3s}}}}}
load: {users: {calls: web, rate: 10/s, deadline: 6s, asks: {page: 98%, report: 2%}}}
faults: {f: {slow: db, factor: 100, mtbf: 30d, repair: 4h}}
`, 0.525 * faultMinutes},
		"30 threads for 60 jobs of many calls, behind a proxy": {`
systems:
  step: {kind: service, cores: 1000, service: 100ms}
  be: {kind: service, threads: 30, queue: 0, pass-deadline: false, endpoints: {get: {service: 1ms}, export: {calls: {step: {times: 20, timeout: 30s}}}}}
  web: {kind: service, calls: be}
load: {users: {calls: web, rate: 10/s, deadline: 5s, asks: {get: 98%, export: 2%}}}
faults: {f: {slow: step, factor: 150, mtbf: 30d, repair: 4h}}
`, 0.525 * faultMinutes},
		"20 cores for 40 jobs, without any fault": {`
systems:
  be: {kind: service, cores: 20, queue: 0, endpoints: {get: {service: 1ms}, export: {service: 1000s}}}
  web: {kind: service, calls: {ex: {to: be, do: export, chance: 2%, optional: true, wait: false}, be: {do: get, timeout: 1s}}}
load: {users: {calls: web, rate: 2/s, deadline: 2s}}
faults: {f: {kill: web, mtbf: 1y, repair: 1m}}
`, 0.521 * year.Minutes},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := decided(t, c.design, 1, c.minutes/2, year.Yield)
			if bad := r.BadMinutes; !r.Missed || bad.Low > c.minutes || bad.High < c.minutes {
				t.Errorf("missed is %t, with %v minutes; want %.0f", r.Missed, bad, c.minutes)
			}
		})
	}
}

// The exports hold 2.5 of 48 cores, and the reports 3.6 of 100 connections. To watch them would take
// far more than this budget.
func TestLongJobsWithRoomToSpareAreSkipped(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	r := judged(t, year.Options{Goal: 0.99, Of: year.Yield, Work: 2 * year.WorkMin}, `
systems:
  db: {kind: postgres, replicas: 1}
  be: {kind: service, machines: 3, cores: 16, check: 5s, endpoints: {get: {service: 20ms}, export: {service: "lognormal(5m, 1)"}}}
  web:
    kind: service
    calls:
      be: {do: get, timeout: 2s}
      export: {to: be, do: export, chance: 0.005%, wait: false}
      db: {do: read, chance: 0.002%, wait: false, query: 30m}
load: {users: {calls: web, rate: 100/s, deadline: 5s}}
faults: {f: {kill: be.1, mtbf: 30d, repair: 1h}}
measure: {to: 1m}`, "")
	if !r.Met || r.Unknown.BadMinutes > 1 {
		t.Errorf("met is %t, with %v minutes and %+v", r.Met, r.BadMinutes, r.Unknown)
	}
}

func TestWorkBehindADeletedStoreMayWaitAllYear(t *testing.T) {
	tier.Middle(t)
	r := judged(t, year.Options{Goal: 0.9, Work: year.WorkMin}, `
systems: {db: {kind: postgres, replicas: 1}, q: {kind: sqs, calls: {db: {timeout: 1s}}}}
load: {users: {calls: q, rate: 1/s, fulfil-within: 10m}}
faults: {f: {delete: db, every: exponential(1y)}}
measure: {to: 1m}`, "")
	if bad := r.Fulfilled.BadMinutes; r.Met || bad.High < year.Minutes/2 {
		t.Errorf("met is %t, with %v minutes", r.Met, bad)
	}
}

// A poll of 500 records takes longer than the poll interval, so after a long outage none is ever committed.
func TestABacklogThatFillsTheBatchesMeetsNoGoal(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	r := judged(t, year.Options{Goal: 0.99, Work: 2 * year.WorkMin}, `
systems:
  sink: {kind: service, cores: 20, service: 700ms}
  ev: {kind: kafka, brokers: 1, settings: {num.partitions: 4}, groups: {g: {consumers: 4, calls: {sink: {timeout: 2s}}}}}
load: {users: {calls: ev, rate: 1/s, fulfil-within: 6h, keys: uniform(1000)}}
faults: {f: {kill: sink, mtbf: 30d, repair: 2h}}
measure: {to: 1m}`, "")
	if bad := r.Fulfilled.BadMinutes; r.Met || bad.High < 0.95*year.Minutes || !strings.Contains(r.Advice, "never drain") {
		t.Errorf("met is %t, with %v minutes. %s", r.Met, bad, r.Advice)
	}
}

// Plain runs give 1,592 minutes. If the cold partitions were late for as long, they would be 2,145.
func TestOnlyAHotPartitionStaysLate(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	r := judged(t, year.Options{Goal: 0.999, Work: 4 * year.WorkMin}, `
systems:
  sink: {kind: service, cores: 20, service: 270ms}
  ev: {kind: kafka, brokers: 1, settings: {num.partitions: 6}, groups: {g: {consumers: 6, calls: {sink: {timeout: 2s}}}}}
load: {users: {calls: ev, rate: 4/s, fulfil-within: 30m, keys: "zipf(100, 2.5)"}}
faults: {f: {kill: sink, mtbf: 30d, repair: 1h}}
measure: {to: 1m}`, "")
	if bad := r.Fulfilled.BadMinutes; math.Abs(bad.Value/1592-1) > 0.1 {
		t.Errorf("%v minutes", bad)
	}
}

func TestAWaitForARestoreIsNeitherCollapseNorLoss(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	r := judged(t, year.Options{Goal: 0.999, Work: 2 * year.WorkMin}, `
systems:
  db: {kind: postgres, replicas: 2, archive: {every: 24h, log: 1m}, restore: {after: 30m}}
  web: {kind: service, calls: {db: {timeout: 2s}}}
load: {users: {calls: web, rate: 60/s, deadline: 5s, reads: 80%, keys: uniform(1000)}}
faults: {drop: {delete: db, every: exponential(2y)}}
measure: {to: 1m}`, "")
	if collapses := r.Caveats.Only(caveat.CanCollapse); len(collapses) > 0 || r.Losses > 0 || r.BadMinutes.Value < 15 {
		t.Errorf("%v losses, %v minutes, %v", r.Losses, r.BadMinutes, collapses)
	}
}
