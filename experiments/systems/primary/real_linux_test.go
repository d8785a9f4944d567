package primary_test

import (
	"context"
	"fmt"
	"math"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// Trials strike at evenly spread phases, so that the median of a few is steady.
const realTrials = 10

var realSetups = []struct{ product, settings string }{
	{"redis", "down-after-milliseconds=30000 failover-timeout=180000 quorum=2"},
	{"redis", "down-after-milliseconds=3000 failover-timeout=180000 quorum=2"},
	{"postgres", "ttl=30 loop_wait=10 retry_timeout=10"},
	{"postgres", "ttl=24 loop_wait=7 retry_timeout=4"},
}

var realFaults = []struct {
	name   string
	signal syscall.Signal
}{{"kill", syscall.SIGKILL}, {"pause", syscall.SIGSTOP}}

// gaps makes the trials side by side, each with a new cluster.
func (r rig) gaps(start func(rig) realCluster, s syscall.Signal) []float64 {
	var trials sync.WaitGroup
	defer trials.Wait()
	gaps := make([]float64, realTrials)
	for i := range gaps {
		trials.Go(func() {
			r.Run(fmt.Sprint(i+1), func(t *testing.T) {
				trial := newRig(r.interrupt, t)
				gap, lost := trial.failover(start(trial), s, (float64(i)+0.5)/realTrials)
				t.Logf("trial %d: %.2f s, %d lost", i+1, gap, lost)
				gaps[i] = gap
			})
		})
		r.sleep(4 * time.Second) // because starting a cluster takes CPU time
	}
	return gaps
}

// simulatedGap returns the median, in seconds, for the scenario of the table with another product.
func (r rig) simulatedGap(product, settings, fault string) float64 {
	table, _ := systems.Builtin().Open(experiments.References, "real-failovers")
	scenario, _, _ := strings.Cut(string(table), "\nstudy:")
	file := scenariotest.Decode(r, systems.Builtin(), scenario,
		fmt.Sprintf("systems.db={kind: %s, settings: {%s}}", product, settingsYAML(settings)),
		fmt.Sprintf("faults.it={%s: db.leader, at: 10s, life: 'uniform(0s, 20s)'}", fault))
	result, err := run.Execute(file, run.Options{Seed: 1, Replications: 200})
	r.must(err)
	gap, _ := result.Variants[0].Metric("rto(writer, it)")
	return gap.Interval.Value / float64(time.Second)
}

// needRealServers skips a test without them, and returns what tells of an interrupt.
func needRealServers(t *testing.T) context.Context {
	if os.Getenv("NINES_FAILOVERS") == "" {
		t.Skip("needs Redis, Patroni, PostgreSQL and etcd: see .ci/long failovers")
	}
	interrupt, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	t.Cleanup(stop)
	signal.Ignore(syscall.SIGPIPE) // The servers must be stopped even if nobody reads the output.
	return interrupt
}

func TestRealFailovers(t *testing.T) {
	interrupt := needRealServers(t)
	etcd := newRig(interrupt, t).etcd()
	for _, s := range realSetups {
		start := func(r rig) realCluster {
			if s.product == "redis" {
				return r.redis(s.settings)
			}
			return r.patroni(etcd, s.settings).realCluster
		}
		for _, fault := range realFaults {
			t.Run(s.product+"-"+fault.name, func(t *testing.T) {
				r := newRig(interrupt, t)
				got, want := r.simulatedGap(s.product, s.settings, fault.name), medianGap(r.gaps(start, fault.signal))
				if t.Failed() {
					return
				}
				t.Logf("%s, %s, %s: real %.2f s, simulated %.2f s", s.product, s.settings, fault.name, want, got)
				if math.IsInf(want, 0) || !(math.Abs(got-want) <= gapTolerance(want)) {
					t.Error("the medians do not agree")
				}
			})
		}
	}
}
