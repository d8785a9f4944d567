package validate_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"nines/experiments/validate"
	"nines/sim/tier"

	"gonum.org/v1/gonum/stat"
)

// A model gives expected values without nines: the files model_*_test.go import the
// standard library alone. Its trials are in proportion to the effort.
type model func(r *rand.Rand, effort int) values

// values are by measure. Spans are in nanoseconds.
type values map[string]float64

const millisecond = 1e6

func (v values) percentiles(measure string, milliseconds []float64) {
	slices.Sort(milliseconds)
	for _, p := range []float64{50, 90, 99, 99.9} {
		v[fmt.Sprintf(measure, p)] = millisecond * stat.Quantile(p/100, stat.Empirical, milliseconds, nil)
	}
}

// models are by row. The last four evaluate closed forms that no formula of a
// scenario can express.
var models = map[string]model{
	"balancers/two-choices-50":       shortestQueue(100, 2, 0.5),
	"balancers/two-choices-70":       shortestQueue(100, 2, 0.7),
	"balancers/two-choices-80":       shortestQueue(100, 2, 0.8),
	"balancers/two-choices-90":       shortestQueue(100, 2, 0.9),
	"balancers/least-connections-50": shortestQueue(10, 10, 0.5),
	"balancers/least-connections-70": shortestQueue(10, 10, 0.7),
	"balancers/least-connections-80": shortestQueue(10, 10, 0.8),
	"balancers/least-connections-90": shortestQueue(10, 10, 0.9),

	"breaker/resilience4j":  outage,
	"retries/bucket-10s-50": tokenBuckets(0.5),
	"retries/bucket-10s-20": tokenBuckets(0.2),
	"retries/bucket-10s-10": tokenBuckets(0.1),
	"retries/bucket-10s-5":  tokenBuckets(0.05),

	"metastable/load-36":        overload{rate: 36, retries: 4, trigger: 10, healed: 240}.run,
	"metastable/load-40":        overload{rate: 40, retries: 4, trigger: 9, healed: 240}.run,
	"metastable/no-retry-38":    overload{rate: 38, trigger: 10, healed: 71}.run,
	"metastable/one-retry-38":   overload{rate: 38, retries: 1, trigger: 10, healed: 75}.run,
	"metastable/two-retries-38": overload{rate: 38, retries: 2, trigger: 10, healed: 240}.run,
	"metastable/no-retry-60":    overload{rate: 60, trigger: 10, healed: 77}.run,
	"metastable/one-retry-60":   overload{rate: 60, retries: 1, trigger: 10, healed: 240}.run,
	"metastable/no-retry-80":    overload{rate: 80, trigger: 10, healed: 89}.run,
	"metastable/breaker-1s":     overload{rate: 38, retries: 4, trigger: 10, wait: 1, healed: 73}.run,
	"metastable/breaker-10s":    overload{rate: 38, retries: 4, trigger: 10, wait: 10, still: 76, healed: 78}.run,
	"metastable/breaker-60s":    overload{rate: 38, retries: 4, trigger: 10, wait: 60, still: 126, healed: 128}.run,

	"pbs/ssd":            wars(ssd, ssd, 1, 1, 0),
	"pbs/ssd-after1ms":   wars(ssd, ssd, 1, 1, 1),
	"pbs/disk":           wars(disk, ssd, 1, 1, 0),
	"pbs/disk-after10ms": wars(disk, ssd, 1, 1, 10),
	"pbs/disk-r2":        wars(disk, ssd, 2, 1, 0),
	"pbs/disk-w2":        wars(disk, ssd, 1, 2, 0),
	"pbs/disk-r2-w2":     wars(disk, ssd, 2, 2, 0),
	"pbs/slow-writes":    wars(delay{mean: 10}, delay{mean: 1}, 1, 1, 0),
	"pbs-tail/ssd":       wars(ssd, ssd, 1, 1, 1.968),
	"pbs-tail/disk":      wars(disk, ssd, 1, 1, 52.2),
	"pbs-tail/disk-r2":   wars(disk, ssd, 2, 1, 14.14),

	"commit-jitter/two":   slowestVote(2),
	"commit-jitter/three": slowestVote(3),
	"commit-jitter/five":  slowestVote(5),
	"commit-jitter/ten":   slowestVote(10),

	"namenode-outage/refused-2s":   failover(0, 2),
	"namenode-outage/refused-10s":  failover(0, 10),
	"namenode-outage/refused-25s":  failover(0, 25),
	"namenode-outage/refused-45s":  failover(0, 45),
	"namenode-outage/refused-80s":  failover(0, 80),
	"namenode-outage/refused-120s": failover(0, 120),
	"namenode-outage/silent-2s":    failover(20, 2),
	"namenode-outage/silent-10s":   failover(20, 10),
	"namenode-outage/silent-25s":   failover(20, 25),
	"namenode-outage/silent-45s":   failover(20, 45),
	"namenode-outage/silent-80s":   failover(20, 80),
	"namenode-outage/silent-120s":  failover(20, 120),

	"re-replication/copy-1s": reReplication(1),
	"re-replication/copy-4s": reReplication(4),
	"re-replication/copy-8s": reReplication(8),

	"cache-hits/lru-zipf-100": che(100),
	"cache-hits/lru-zipf-10":  che(10),
	"raft-jitter/little":      secondOfFour(0.1),
	"raft-jitter/much":        secondOfFour(0.3),
}

// sample runs a model so many times, and returns the results by measure.
func sample(m model, times, effort int) map[string][]float64 {
	r, all := rand.New(rand.NewPCG(1, 2)), map[string][]float64{}
	for range times {
		for measure, x := range m(r, effort) {
			all[measure] = append(all[measure], x)
		}
	}
	return all
}

// An expected value may be off by a tenth of its tolerance, because it is rounded
// and rests on other trials, and by four standard errors of the model.
// NINES_LONG=1 makes these ten times smaller.
func TestModelsGiveTheExpectedValues(t *testing.T) {
	tier.Middle(t)
	used := 0
	for _, row := range shippedRows(t) {
		if m := models[row.String()]; m != nil {
			used++
			t.Run(row.String(), func(t *testing.T) { reproduce(t, m, row.Claims) })
		} else if slices.ContainsFunc(row.Claims, func(c validate.Claim) bool { return c.Origin == "own-model" }) {
			t.Errorf("%v has no model", &row)
		}
	}
	if used != len(models) {
		t.Errorf("%d models have no row", len(models)-used)
	}
}

func reproduce(t *testing.T, m model, claims []validate.Claim) {
	times, effort := 16, 1
	if os.Getenv("NINES_LONG") != "" {
		effort = 100
	}
	if name := t.Name(); strings.Contains(name, "/metastable/") || strings.Contains(name, "/cache-hits/") { // chance has no part in it
		times = 2
	}
	got := sample(m, times, effort)
	for _, c := range claims {
		mean, deviation := stat.MeanStdDev(got[c.Measure], nil)
		report, standardError := t.Logf, deviation/math.Sqrt(float64(times))
		if math.IsNaN(mean) || math.Abs(mean-c.Expected) > c.Tolerance/10+4*standardError {
			report = t.Errorf
		}
		report("%s is %.5g in the table, %.5g ± %.2g in the model", c.Measure, c.Expected, mean, standardError)
	}
}

// The dissertation's values rest on 10,000 elections each. A tolerance may have a
// share of the value, and four standard errors of such a sample.
func TestModelGivesTheErrorsOfElections(t *testing.T) {
	tier.Middle(t)
	shares := values{
		"election-time(store)": 0.01, "election-time(store, p50)": 0.01, "election-time(store, p90)": 0.01,
		"election-time(store, p99)": 0.03, "election-time(store, p99.9)": 0.05,
	}
	logs := map[string][]int{
		"raft-wan/all-up": {0, 0, 0, 0, 0}, "raft-wan/one-down": {0, 0, 0, 0},
		"raft-wan-logs/all-up": {0, 1, 2, 3, 4}, "raft-wan-logs/two-down": {2, 3, 4},
	}
	times := 2
	if os.Getenv("NINES_LONG") != "" {
		times = 100
	}
	for _, row := range shippedRows(t) {
		if logs[row.String()] == nil {
			continue
		}
		got := sample(func(r *rand.Rand, n int) values { return elections(r, n, logs[row.String()]) }, times, 10_000)
		for _, c := range row.Claims {
			if shares[c.Measure] == 0 {
				continue
			}
			mean, deviation := stat.MeanStdDev(got[c.Measure], nil)
			report, stated := t.Logf, (c.Tolerance-shares[c.Measure]*c.Expected)/4
			// 100 samples tell a deviation to about a fifth; two do not tell it.
			if math.Abs(mean-c.Expected) > c.Tolerance || times > 2 && stated > 1.2*deviation {
				report = t.Errorf
			}
			report("%v: %s is %.4g ± %.2g in the table, %.4g ± %.2g in the model", &row, c.Measure, c.Expected, stated, mean, deviation)
		}
	}
}
