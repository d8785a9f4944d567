package nodes_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"nines/nodes"
	"nines/sim"
)

func TestAFastClockMakesTimersEarlyAndAJumpDoesNot(t *testing.T) {
	w := newWorld(t)
	story := scripted{start: func(env *nodes.Env) {
		env.Log("shows %d", env.Now())
		env.After(100*ms, func() { env.Log("alarm, shows %d", env.Now()) })
		env.Go("sleeper", func(p *nodes.Process) {
			p.Sleep(200 * ms)
			env.Log("woke, shows %d", p.Now())
		})
	}}
	fast := w.addSpec(nodes.Spec{Name: "fast", Clock: nodes.Clock{Offset: 7, DriftPPB: nodes.DriftMax}}, story)
	right := w.addSpec(nodes.Spec{Name: "right"}, story)
	w.At(10*ms, func() { right.JumpClock(-time.Hour) })
	w.At(60*ms, func() { fast.SetDrift(0) }) // what was set before is not affected
	w.Wants(time.Second, "0s fast shows 7", "0s right shows 0",
		"50ms fast alarm, shows 100000007", "100ms right alarm, shows -3599900000000",
		"100ms fast woke, shows 160000007", "200ms right woke, shows -3599800000000")
}

func TestAnAlarmIsStoppedOnce(t *testing.T) {
	w := newWorld(t)
	w.add("n", scripted{start: func(env *nodes.Env) {
		first := env.After(5*ms, func() { env.Log("the first") })
		env.After(5*ms, func() { env.Log("the second") })
		env.After(4*ms, func() {
			env.Log("stops: %v %v %v", first.Stop(), first.Stop(), nodes.Alarm{}.Stop())
			env.After(ms, func() { env.Log("the third") }) // in the place of the first
			env.Log("stops: %v", first.Stop())
		})
		env.After(-time.Second, func() { env.Log("as soon as possible") })
	}})
	w.Wants(20*ms, "0s n as soon as possible", "4ms n stops: true false false", "4ms n stops: false", "5ms n the second", "5ms n the third")
}

func TestEveryFiringOfASeriesIsACauseOfItsOwn(t *testing.T) {
	w := newWorld(t)
	n := w.add("n", scripted{start: func(env *nodes.Env) {
		say := func(what string) { env.Log("%s: %s", what, w.Engine().CauseName(env.Cause())) }
		say("start")
		env.Every("beat", 10*ms, func() {
			say("beat")
			env.After(ms, func() { say("after") }) // inherits
		}).Reset(10 * ms)
		env.After(ms, func() { say("after start") })
	}})
	w.At(25*ms, func() { n.Crash() })
	w.At(30*ms, func() { n.Restart() })
	w.Wants(40*ms, "0s n start: start of n #0", "1ms n after start: start of n #0",
		"10ms n beat: beat of n #0", "11ms n after: beat of n #0",
		"20ms n beat: beat of n #1", "21ms n after: beat of n #1",
		"30ms n start: run", "31ms n after start: run",
		"40ms n beat: beat of n #2") // the next incarnation goes on counting
}

func TestRearmingATimerDoesNotChangeItsNextCause(t *testing.T) {
	w := newWorld(t)
	w.add("n", scripted{start: func(env *nodes.Env) {
		var election *nodes.Timer
		election = env.NewTimer("election", func() {
			env.Log("%s, armed: %v", w.Engine().CauseName(env.Cause()), election.Armed())
		})
		election.Reset(10 * ms)
		for i := range 5 {
			env.After(time.Duration(i)*ms, func() { election.Reset(10 * ms) })
		}
	}})
	w.Wants(20*ms, "14ms n election of n #0, armed: false")
}

func TestAStoppedSeriesIsSilentUntilItIsArmedAgain(t *testing.T) {
	w := newWorld(t)
	w.add("n", scripted{start: func(env *nodes.Env) {
		var beat *nodes.Timer
		beat = env.Every("beat", 2*ms, func() {
			env.Log("beats")
			if env.Now() == sim.Time(4*ms) {
				beat.Stop()
				env.After(5*ms, func() { beat.Reset(ms) })
			}
		})
		beat.Reset(2 * ms)
	}})
	w.Wants(13*ms, "2ms n beats", "4ms n beats", "10ms n beats", "12ms n beats")
}

// Machines that start together do not act together, and one that starts again does
// so in another phase. All parts of the period are as likely, and nothing else that
// a machine does or draws moves them.
func TestPeriodicTimersBeginInAPhaseOfTheirOwn(t *testing.T) {
	const machines, period = 1000, 10 * ms
	first := func(busy bool) (at []time.Duration) {
		w := newWorld(t)
		var last *nodes.Node
		for i := range machines {
			last = w.add(fmt.Sprint("n", i), scripted{start: func(env *nodes.Env) {
				if busy {
					env.Draw("something else")
					env.Every("something else", ms, func() {})
				}
				var beat *nodes.Timer
				beat = env.Every("beat", period, func() {
					at = append(at, time.Duration(env.Now())%(100*ms))
					beat.Stop()
				})
			}})
		}
		w.Run(period)
		last.Crash()
		w.At(100*ms, func() { last.Restart() })
		w.Run(100*ms + period)
		return at
	}
	at := first(false)
	if !slices.Equal(at, first(true)) {
		t.Error("what else the machines do moves their timers")
	}
	if len(at) != machines+1 || slices.Contains(at[:machines], at[machines]) {
		t.Errorf("%d machines, of which one started twice, fired %d times, the last after %v", machines, len(at), at[machines])
	}
	for i, when := range at[:machines] { // in order: Kolmogorov and Smirnov's distance, of which 1.63/√n is the 99th percentile
		if uniform := period * time.Duration(i) / machines; (when - uniform).Abs() > period*163/3162 {
			t.Errorf("timer %d of %d fires after %v, and not about %v", i, machines, when, uniform)
		}
	}
}

func TestWhatIsLeftOfATimerIsByTheNodesClock(t *testing.T) {
	w := newWorld(t)
	w.addSpec(nodes.Spec{Name: "fast", Clock: nodes.Clock{DriftPPB: nodes.DriftMax}}, scripted{start: func(env *nodes.Env) {
		timer := env.NewTimer("election", func() {})
		timer.Reset(100 * ms)
		for _, after := range []time.Duration{40 * ms, 120 * ms} {
			env.After(after, func() {
				left, whole := timer.Left()
				env.Log("%v of %v", left, whole)
			})
		}
	}})
	w.Wants(time.Second, "20ms fast 60ms of 100ms", "60ms fast 0s of 100ms")
}
