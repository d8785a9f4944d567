package year_test

import (
	"fmt"
	"math"
	"sync/atomic"
	"testing"
	"time"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
)

// The intervals that the command prints hold the exact answers, although it stops when it likes
// what it sees. True 95% intervals have a chance of 1.2% to cover fewer than 183 times in 200.
func TestCoverage(t *testing.T) {
	long(t)
	const seeds, coveredMin = 20, 183
	var covered, tried atomic.Int64
	cases := solvedCases()
	t.Run("each", func(t *testing.T) {
		for _, c := range cases {
			for seed := range uint64(seeds) {
				t.Run(fmt.Sprint(c.name, "/", seed), func(t *testing.T) {
					focus.Scenarios(t, scenario(t, c.text(c.faults, time.Minute)))
					t.Parallel()
					tried.Add(1)
					covered.Add(int64(count(c.isCovered(t, seed))))
				})
			}
		}
	})
	good, all := int(covered.Load()), int(tried.Load())
	if all == 0 {
		t.Skip("no scenario is selected")
	}
	t.Logf("%d of %d intervals cover", good, all)
	if missesMax := seeds*len(cases) - coveredMin; all-good > missesMax || focus.Limited() && focus.TooFew(good, all, 95) {
		t.Error("too few intervals cover")
	}
}

// isCovered estimates the year as the command does without --budget. Every second goal can be met.
func (c solvedCase) isCovered(t *testing.T, seed uint64) bool {
	allowed := c.badShare * []float64{2, 0.5, 10, 0.1}[seed%4]
	command := answer.Estimator{
		Options:  year.Options{Goal: 1 - allowed, Seed: seed, Rescue: answer.Rescue, Workers: 1},
		Budget:   answer.YearBudget,
		Variants: 1,
	}
	r, err := command.Estimate(scenario(t, c.text(c.faults, time.Minute)))
	if err != nil {
		t.Fatal(err)
	}
	bad, exact := r.Judged().BadMinutes, c.badShare*year.Minutes
	covers := bad.Low <= exact && exact <= bad.High
	t.Logf("exact %.6g, year %.6g [%.6g, %.6g], covers %t, met %t, missed %t, work %d", exact, bad.Value, bad.Low, bad.High, covers, r.Met, r.Missed, r.Work)
	if r.Met && allowed < c.badShare || r.Missed && allowed > c.badShare {
		t.Errorf("the verdict on %.6g minutes is wrong", allowed*year.Minutes)
	}
	return covers
}

// Each exact answer rests on what an incident costs. Plain runs confirm that, without year.
func TestCoverageRestsOnTrueCosts(t *testing.T) {
	long(t)
	for _, c := range solvedCases() {
		t.Run(c.name, func(t *testing.T) {
			s := scenario(t, c.text(c.sample.faults, c.sample.length))
			focus.Scenarios(t, s)
			fates.Follow(s)
			var costs []float64
			for seed := range c.sample.runs {
				o, bad := observed(t, s, seed), 0
				work, followed := o.Follower().(*fates.Work)
				for n, e := range o.Load("users").Operations {
					bad += count(!e.Succeeded() || followed && !work.Of(0, n).Fate.Fulfilled())
				}
				costs = append(costs, float64(bad)/c.sample.meanPerSecond)
			}
			got := stats.Mean(costs, 0.999)
			t.Logf("%.4f [%.4f, %.4f] bad seconds, want %.4f", got.Value, got.Low, got.High, c.sample.badSeconds)
			if c.sample.badSeconds < got.Low || c.sample.badSeconds > got.High {
				t.Fail()
			}
		})
	}
}

// solvedCase is a scenario with a formula for its year. Links have no latency, and most services
// take no time, so that a request fails exactly if it is sent during an outage.
type solvedCase struct {
	name, design, faults string
	badShare             float64 // of all requests, in the long run
	sample               sampleIncident
}

// sampleIncident is an incident whose mean cost follows from the same reasoning as the year. It is
// short, so that an error at its onset or end stands out.
type sampleIncident struct {
	faults        string
	length        time.Duration // of a run
	runs          uint64
	meanPerSecond float64 // of the load
	badSeconds    float64
}

func (c solvedCase) text(faults string, length time.Duration) string {
	return fmt.Sprintf("links: {default: 0s}%s\nfaults: {%s}\nmeasure: {to: %s}\n", c.design, faults, sim.FormatDuration(length))
}

func solvedCases() []solvedCase {
	return []solvedCase{
		solvedSeries(), solvedHealthChecks(), solvedFailover(), solvedMajority(), solvedPair(),
		solvedCommonCause(), solvedOverload(), solvedDailyLoad(), solvedCache(), solvedLateWork(),
	}
}

// The formulas count in seconds.
const hourSeconds, daySeconds = 3600.0, 86400.0

// onceAtRandom strikes once, at any phase of the periodic timers.
const onceAtRandom = `life: "uniform(20s, 30s)", until: 31s`

// downShare is the unavailability of an alternating renewal process. Only the means matter.
func downShare(life, repair float64) float64 { return repair / (life + repair) }

// All requests need web, and a fifth of them need the provider. The two fail independently.
// The mean of lognormal(m, s) is m exp(s²/2).
func solvedSeries() solvedCase {
	web, provider := downShare(60*daySeconds, hourSeconds), downShare(25*daySeconds, 2*hourSeconds*math.Exp(0.5))
	return solvedCase{
		name: "series",
		design: `
systems: {provider: {kind: service}, web: {kind: service, calls: {provider: {chance: 20%, timeout: 200ms}}}}
load: {users: {calls: web, open: 20/s, users: 5}}`,
		faults:   `host: {crash: web, mtbf: 60d, mttr: 1h}, outside: {crash: provider, life: "uniform(10d, 40d)", repair: "lognormal(2h, 1)"}`,
		badShare: 1 - (1-web)*(1-0.2*provider),
		sample:   sampleIncident{"host: {crash: web, at: 2s, for: 4s}, outside: {crash: provider, at: 4s, for: 7s}", 15 * time.Second, 500, 20, 4 + 0.2*5},
	}
}

// A dead machine stays in rotation for half an interval, two more intervals and a time-out. It is
// back half an interval after its repair. The machines are independent and alike, so a request
// that finds any in rotation gets a dead one with the chance dead / (1 - out).
func solvedHealthChecks() solvedCase {
	const machines, detection, readmission, repair = 4, 2.5 + 2*5 + 1, 2.5, 1800
	const cycle = 30*daySeconds + repair
	const dead, out = detection / cycle, (repair - detection + readmission) / cycle
	none := math.Pow(out, machines)
	return solvedCase{
		name: "health-checks",
		design: `
systems: {web: {kind: service, machines: 4, balance: random, check: {interval: 5s, timeout: 1s, fall: 3, rise: 1}}}
load: {users: {calls: web, open: 120/s}}`,
		faults:   "wear: {crash: each(web), mtbf: 30d, repair: 30m}",
		badShare: none + (1-none)*dead/(1-out),
		sample:   sampleIncident{"wear: {crash: web.2, repair: 20s, " + onceAtRandom + "}", time.Minute, 400, 120, detection / machines},
	}
}

// The backups suspect the primary 20 s after its last heartbeat, which is half a second old on
// average. The takeover needs another 10 s on average, and clients then keep the old address for
// half its time to live. A life begins after the repair, so failovers never overlap.
func solvedFailover() solvedCase {
	const failover = 20 - 0.5 + 10 + 5
	return solvedCase{
		name: "failover",
		design: `
systems:
  db: {kind: primary, replicas: 3, disk: 0s, heartbeat: 1s, detector: {timeout: 20s}, patience: 1ms,
    takeover: {takes: "uniform(8s, 12s)"}, route: {kind: dns, ttl: 10s}}
load: {users: {calls: db, open: 5/s, users: 10, arrivals: constant}}`,
		faults:   `wear: {crash: db.leader, life: "uniform(10d, 50d)", repair: 1h}`,
		badShare: failover / (30*daySeconds + hourSeconds),
		sample:   sampleIncident{"wear: {crash: db.leader, repair: 1m, " + onceAtRandom + "}", 2 * time.Minute, 2000, 5, failover},
	}
}

// The kind ideal is a Markov chain, in which the number of machines that are up is binomial. With
// the rates f of a failure, r of a repair and e of an election, the chances x3 and x2 of an
// election among three and two machines balance as
//
//	(e + 3f) x3 = r x2
//	(e + 2f + r) x2 = f (up3 - x3) + 3f x3 + 2r up1
func solvedMajority() solvedCase {
	const f, r, e = 1 / (720 * hourSeconds), 1 / hourSeconds, 1 / 15.0
	const down, up = f / (f + r), r / (f + r)
	const up0, up1, up3 = down * down * down, 3 * up * down * down, up * up * up
	const x3PerX2 = r / (e + 3*f)
	const x2 = (f*up3 + 2*r*up1) / (e + 2*f + r - 2*f*x3PerX2)
	return solvedCase{
		name: "majority",
		design: `
sites: {A: 0, C: 0}
systems: {group: {kind: ideal, replicas: {A: 3}, front: {C: 1}, election: exponential(15s)}}
load: {users: {calls: group, open: 2/s, users: 5}}`,
		faults:   "wear: {crash: each(A), mtbf: 720h, mttr: 1h}",
		badShare: up0 + up1 + x2 + x3PerX2*x2,
		sample:   sampleIncident{"wear: {crash: A2+A3, at: 2s, for: 5s}", 3 * time.Minute, 4000, 2, 5 + 15},
	}
}

// withStandby fails a request if main is down when it is sent, and standby a millisecond later.
const withStandby = `
systems: {main: {kind: service}, standby: {kind: service}, web: {kind: service, calls: {main: {timeout: 1ms, fallback: standby}}}}
load: {users: {calls: web, open: 1/s, users: 5, reads: 100%}}`

// No fault costs anything alone. The two are independent, so their unavailabilities multiply.
func solvedPair() solvedCase {
	return solvedCase{
		name:     "pair",
		design:   withStandby,
		faults:   `first: {crash: main, mtbf: 10d, mttr: 4h}, second: {crash: standby, mtbf: 20d, repair: "uniform(1h, 5h)"}`,
		badShare: downShare(10*daySeconds, 4*hourSeconds) * downShare(20*daySeconds, 3*hourSeconds),
		sample:   sampleIncident{"first: {crash: main, at: 2s, for: 6s}, second: {crash: standby, at: 5s, for: 6s}", 15 * time.Second, 10000, 1, 3},
	}
}

// A machine's own failures go on whether or not the other takes it along, and all repairs take
// equally long. So both are down if both have failed, or if one has and took the other along.
func solvedCommonCause() solvedCase {
	both := func(down, together float64) float64 { return down*down + 2*down*(1-down)*together }
	return solvedCase{
		name:     "common-cause",
		design:   withStandby,
		faults:   "wear: {crash: each(main+standby), mtbf: 60d, repair: 1h, together: 5%}",
		badShare: both(downShare(60*daySeconds, hourSeconds), 0.05),
		sample:   sampleIncident{"wear: {crash: each(main+standby), mtbf: 6s, repair: 3s, together: 30%}", time.Hour, 1500, 1, hourSeconds * both(downShare(6, 3), 0.3)},
	}
}

// Four cores without a queue reject the share that Erlang's loss formula gives: a little without a
// fault, and about a third while they are slow. A thinner load would hide both. The transients at
// the two ends last about a service time, which is less than 0.002% of a fault.
func solvedOverload() solvedCase {
	rejected := func(erlangs float64) float64 {
		share := 1.0
		for cores := 1.0; cores <= 4; cores++ {
			share = erlangs * share / (cores + erlangs*share)
		}
		return share
	}
	slow := downShare(10*daySeconds, 2*hourSeconds)
	return solvedCase{
		name: "overload",
		design: `
systems: {web: {kind: service, cores: 4, queue: 0, service: exponential(5ms)}}
load: {users: {calls: web, open: 40/s, deadline: 3s}}`,
		faults:   "neighbour: {slow: web, factor: 20, mtbf: 10d, mttr: 2h}",
		badShare: slow*rejected(4) + (1-slow)*rejected(0.2),
		sample:   sampleIncident{"neighbour: {slow: web, factor: 20, at: 30s, for: 9m}", 10 * time.Minute, 50, 40, 540*rejected(4) + 60*rejected(0.2)},
	}
}

// From midnight to noon the load rises from 1/s to 5/s as 3x² - 2x³, in 144 steps of five minutes.
// Its mean is 3/s. The weekly patch costs the requests of the six steps from 03:00. Crashes come at
// any hour and independently, so they cost their share of the rest.
func solvedDailyLoad() solvedCase {
	var patch float64 // in seconds of the mean load
	for step := 36.0; step < 42; step++ {
		x := step / 144
		patch += 300 * (1 + 4*x*x*(3-2*x)) / 3
	}
	return solvedCase{
		name: "daily-load",
		design: `
systems: {web: {kind: service}}
load: {users: {calls: web, open: {peak: 5/s, trough: 1/s, peak-at: "12:00"}, users: 5}}`,
		faults:   "patch: {crash: web, at: 3h, every: 7d, for: 30m}, wear: {crash: web, mtbf: 30d, mttr: 1h}",
		badShare: 1 - (1-patch/(7*daySeconds))*(1-downShare(30*daySeconds, hourSeconds)),
		sample:   sampleIncident{"patch: {crash: web, at: 3h, for: 30m}", 4 * time.Hour, 100, 3, patch},
	}
}

// A key is fetched again after its time to live and the wait for its next read, which is
// exponential with a mean of 1 s. So its age at the onset has the density 1/11 up to 10 s, and
// exp(10 - age)/11 beyond. The cache hides the outage from the reads that time out before the key
// is 130 s old. An exponential outage with the mean m outlasts a time h by m exp(-h/m) on average.
func solvedCache() solvedCase {
	const ttl, hiddenMax, repair = 10.0, 10 + 120 - 0.2, 300.0
	const meanAge = (ttl*ttl/2 + ttl + 1) / (ttl + 1)
	ageFactor := (repair*math.Expm1(ttl/repair) + math.Exp(ttl/repair)/(1-1/repair)) / (ttl + 1) // the mean of exp(age/repair)
	return solvedCase{
		name: "cache",
		design: `
systems: {db: {kind: service}, edge: {kind: cache, ttl: 10s, stale-if-error: 2m, calls: {db: {timeout: 200ms}}}}
load: {users: {calls: edge, open: 5/s, users: 5, reads: 100%, keys: uniform(5)}}`,
		faults:   `wear: {crash: db, life: "uniform(5d, 25d)", mttr: 5m}`,
		badShare: repair * math.Exp(-hiddenMax/repair) * ageFactor / (15*daySeconds + repair),
		sample:   sampleIncident{`wear: {crash: db, life: "uniform(33s, 55s)", until: 56s, repair: 131s}`, 190 * time.Second, 5000, 5, 131 - hiddenMax + meanAge},
	}
}

// Every message is accepted, but the worker freezes. The first message that this delays takes the
// pause and a service time, less the time for which the worker would have been idle anyway. Each
// further one takes gap - service less. Counting those above the limit rounds up, by a half on average.
func solvedLateWork() solvedCase {
	const gap, service, limit = 0.2, 0.05, 60
	const meanIdle = (1 - service/gap) * (gap - service) / 2
	late := func(pause float64) float64 { return gap * ((pause+service-meanIdle-limit)/(gap-service) + 0.5) }
	return solvedCase{
		name: "late-work",
		design: `
systems: {worker: {kind: service, cores: 1, service: 50ms}, jobs: {kind: queue, disk: 0s, visibility: 1h, calls: {worker: {}}}}
load: {users: {calls: jobs, open: 5/s, arrivals: constant, users: 5, fulfil-within: 1m}}`,
		faults:   `freeze: {pause: worker, life: "uniform(10d, 30d)", repair: "uniform(5m, 25m)"}`,
		badShare: late(900) / (20*daySeconds + 900),
		sample:   sampleIncident{`freeze: {pause: worker, repair: "uniform(89.85s, 90.15s)", ` + onceAtRandom + "}", 3 * time.Minute, 300, 5, late(90)},
	}
}
