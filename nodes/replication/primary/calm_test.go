package primary_test

import (
	"testing"
	"time"

	"nines/network"
	"nines/nodes"
	"nines/nodes/detection"
	"nines/nodes/replication/primary"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/tier"
)

// eager suspects a primary whose heartbeat takes longer than a fifth of the
// interval.
func eager(start sim.Time) detection.Detector {
	return detection.NewFreshnessPoints(detection.FreshnessOptions{Interval: brisk.Interval, Margin: brisk.Interval / 5}, start)
}

// calm draws a store, and a network that does nothing worse than to be slow, to
// scatter and to lose: up to so many milliseconds on average, and up to so many
// tenths of the messages.
func calm(seed, slowest, tenths uint64) (n int64, o primary.Options, link network.Link) {
	s := sim.NewKey(seed, 0, "calm", 0).At(0, 0)
	o = brisk
	o.Ack = []primary.Ack{primary.AckOne, primary.AckAll, primary.AckNone}[s.Below(3)]
	o.Detector = append(detectors[:3:3], eager)[s.Below(4)]
	mean := time.Duration(1+s.Below(slowest)) * ms
	link.Latency = []dist.Distribution{dist.Constant(mean), dist.Exponential(mean), dist.Lognormal(mean, 1)}[s.Below(3)]
	link.Loss = float64(s.Below(tenths+1)) / 10
	return 1 + int64(s.Below(5)), o, link
}

// Without a fault and without failover the first member is elected once and
// remains the primary, whoever suspects it.
func TestWithoutFailoverTheFirstPrimaryRemains(t *testing.T) {
	eachSeed(t, func(t *testing.T, seed uint64) {
		n, o, link := calm(seed, 400, 3)
		o.Manual = true
		o.Hear = []primary.Hear{primary.HearQuorum, primary.HearReachable, primary.HearNone}[seed%3]
		w := newWorld(t, seed, n, o, link)
		elected := 0
		w.Listen(func(n nodes.Notice) {
			if n.Event == primary.Decision {
				elected++
			}
		})
		w.Run(10 * time.Second)
		if elected != 1 || w.leader() != 0 {
			t.Errorf("seed %d: of %d members over links of %v, %v lost, some are elected %d times, and number %d leads in the end", seed, n, link.Latency, link.Loss, elected, w.leader())
		}
	})
}

// With failover a detector that errs costs a store its primary now and then, but
// it always gets one again.
func TestWithFailoverThereIsAPrimary(t *testing.T) {
	tier.Middle(t)
	eachSeed(t, func(t *testing.T, seed uint64) {
		n, o, link := calm(seed, 50, 1)
		w := newWorld(t, seed, n, o, link)
		served := false
		w.Listen(func(n nodes.Notice) { served = served || n.Event == primary.Promotion })
		w.Run(30 * time.Second)
		if !served {
			t.Errorf("seed %d: %d members over links of %v, %v lost, never have a primary", seed, n, link.Latency, link.Loss)
		}
	})
}

// Heartbeats that are always late, but come, keep a primary in office, though
// all backups suspect it for ever.
func TestALatePrimaryStays(t *testing.T) {
	tier.Middle(t)
	eachSeed(t, func(t *testing.T, seed uint64) {
		o := brisk
		o.Detector = eager
		w := newWorld(t, seed, int64(2+seed%3), o, network.Link{Latency: dist.Constant(time.Duration(1+seed%100) * ms)})
		w.Run(20 * time.Second)
		leader, epoch := w.leader(), w.member(0).Epoch()
		w.Run(40 * time.Second)
		if leader < 0 || w.leader() != leader || w.member(0).Epoch() != epoch {
			t.Errorf("seed %d: number %d led under epoch %v, then number %d under %v", seed, leader, epoch, w.leader(), w.member(0).Epoch())
		}
	})
}

func TestWithoutFailoverThePrimaryServesAfterItsRestart(t *testing.T) {
	for seed := range uint64(12) {
		o := brisk
		o.Manual, o.Lease = true, time.Duration(seed%2)*100*ms
		w := newWorld(t, seed, int64(1+seed%3), o, wire)
		w.ask(100, 900*ms)
		w.At(200*ms, func() { w.Node(0).Crash() })
		w.At(time.Duration(201+20*seed)*ms, func() { w.Node(0).Restart() })
		w.Run(time.Second)
		if lost := w.lost(t); w.leader() != 0 || lost != nil {
			t.Errorf("seed %d: number %d leads, and has lost %v", seed, w.leader(), lost)
		}
	}
}
