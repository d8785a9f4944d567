package breaker

import (
	"reflect"
	"testing"
	"time"

	"pgregory.net/rapid"

	"nines/sim"
)

type seeable interface {
	Breaker
	Snapshot(sim.Time) Snapshot
}

// twoAlike returns two equal breakers of any sort.
func twoAlike(t *rapid.T) (a, b seeable) {
	upTo := func(least, most int64) int64 { return rapid.Int64Range(least, most).Draw(t, "option") }
	if upTo(0, 2) == 0 {
		o := StreakOptions{Failures: upTo(1, 4), ClearEvery: time.Duration(upTo(0, 3)) * time.Second, OpenWait: time.Second, Probes: upTo(1, 3)}
		return NewStreak(o, 0), NewStreak(o, 0)
	}
	o := RateOptions{
		WindowCalls: upTo(1, 6), WindowSeconds: upTo(0, 3), MinimumCalls: upTo(1, 6), OpenWait: time.Second, Automatic: upTo(0, 1) == 0,
		HalfOpenCalls: upTo(1, 3), HalfOpenWait: time.Duration(upTo(0, 1)) * time.Second, HalfOpenCloses: upTo(0, 1) == 0,
	}
	return NewRate(o), NewRate(o)
}

// A snapshot changes nothing, and shows what the breaker holds once it has caught up with the time.
func TestSnapshotForeseesTheBreaker(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seen, twin := twoAlike(t)
		now := sim.Start
		for range 40 {
			now = now.Add(rapid.SampledFrom([]time.Duration{0, 100, 700, 2500}).Draw(t, "pause") * time.Millisecond)
			s := seen.Snapshot(now)
			if !reflect.DeepEqual(seen, twin) {
				t.Fatalf("a snapshot has changed %+v to %+v", twin, seen)
			}
			var got [Vacant + 1]int64
			for _, run := range s.Window {
				got[run.Slot] += run.Count
			}
			seen.State(now)
			if state := twin.State(now); s.State != state {
				t.Fatalf("the snapshot is %v, and the breaker %v", s.State, state)
			}
			switch b := twin.(type) {
			case *Rate:
				w := *b.counting
				if w.buckets = append([]tally(nil), w.buckets...); b.state == Closed {
					w.advance(now)
				}
				if got[Failed] != w.total.failures || got[Failed]+got[Succeeded] != w.total.calls {
					t.Fatalf("the snapshot has %v, and the window %+v", s.Window, w.total)
				}
			case *Streak:
				if b.state == Closed && got[Failed]+got[Vacant] != b.options.Failures || b.state != Open && got[Failed] != b.counts.ConsecutiveFailures {
					t.Fatalf("the snapshot has %v, and the breaker %+v", s.Window, b.counts)
				}
			}
			outcome := rapid.SampledFrom([]Outcome{Success, Failure, Ignored}).Draw(t, "outcome")
			for _, b := range []seeable{seen, twin} {
				permit, allowed := b.Allow(now)
				if allowed && s.Left > 0 || s.State == HalfOpen && allowed != (got[Vacant] > 0) {
					t.Fatalf("allowed: %v, after %+v", allowed, s)
				} else if allowed {
					b.Record(now, permit, outcome, 0)
				}
			}
		}
	})
}
