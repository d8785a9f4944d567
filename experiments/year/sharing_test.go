package year

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

func prepared(t *testing.T, system, faults string) *Study {
	t.Helper()
	text := fmt.Sprintf("systems: {%s}\nload: {users: {calls: db, open: 5/s, users: 5, keys: uniform(5)}}\nfaults: {%s}\nmeasure: {to: 1m}", system, faults)
	s, err := prepare(scenariotest.Decode(t, systems.Builtin(), text).Variants[0], Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// A calendar at the real rates is the truth for the accelerated one.
func TestAccelerationKeepsTheRatesOfMeetings(t *testing.T) {
	tier.Middle(t)
	const wear = "a: {crash: each(db), repair: exponential(1h), life: "
	for _, faults := range []string{
		wear + "exponential(40h)}",
		wear + `"weibull(0.5, 20h)"}`,
		wear + `"mixture(30%: 5s, 70%: uniform(1h, 120h))"}`,
		wear + "exponential(60h), together: 30%}",
		wear + "exponential(90h)}, b: {crash: db.1, follows: a, chance: 10%, wait: 1h, for: 5h}",
		wear + "exponential(50h)}, b: {kill: rolling(db), every: 1d, stagger: 20m, for: 1m}",
		wear + `exponential(80h)}, b: {kill: db.1, every: exponential(20h), for: 2h}, c: {kill: db.2, every: "uniform(1m, 60h)", for: 1h}`,
	} {
		meetings := func(accelerated bool, incidents int64) map[string]sum {
			s := prepared(t, "db: {kind: service, machines: 5}", faults)
			for _, r := range s.risks {
				r.memory = 20
				s.drawAlone(r, 1000)
			}
			factor := s.accelerate()
			if factor == 1 {
				t.Fatalf("%s is not accelerated", faults)
			} else if !accelerated {
				factor = 1
			}
			s.openCalendar(factor)
			s.layOut(incidents)
			all := make(map[string]sum)
			for _, r := range s.rows {
				if name, each := fmt.Sprint(r, r.size()), s.perYear(r)/r.count; r.meeting() {
					all[name] = all[name].plus(sum{value: each * r.count, variance: each * each * r.count})
					all[name+" s"] = all[name+" s"].plus(sum{value: each * r.lengths, variance: each * each * r.squares})
				}
			}
			return all
		}
		accelerated, compared := meetings(true, 300_000), 0
		for name, want := range meetings(false, 1_000_000) {
			got := accelerated[name]
			if deviation := math.Sqrt(got.variance + want.variance); deviation < want.value/8 {
				if compared++; math.Abs(got.value-want.value) > 4*deviation {
					t.Errorf("%s: %s is %v a year, want %v ± %v", faults, name, got.value, want.value, deviation)
				}
			}
		}
		if compared < 4 {
			t.Errorf("%s: only %d values are precise enough", faults, compared)
		}
	}
}

// A retimed episode must have the outcome of simulating it anew, or refuse.
func TestRetimingIsSimulatingAgain(t *testing.T) {
	tier.Middle(t)
	for _, system := range []string{
		"db: {kind: service, calls: {store: {}}}, store: {kind: primary, replicas: 3, heartbeat: 1s}",
		"db: {kind: cache, ttl: 5m, calls: {store: {}}}, store: {kind: register, replicas: 3}",
	} {
		s := prepared(t, system, "a: {crash: each(store), life: exponential(1d), repair: exponential(1h)}")
		if err := s.survey(); err != nil {
			t.Fatal(err)
		}
		if err := s.start(WorkMin, 2*WorkMin); err != nil {
			t.Fatal(err)
		}
		var costly, refused int
		for _, r := range s.rows[1:] {
			for _, e := range r.episodes {
				for _, factor := range []float64{0.02, 7} {
					other := e
					other.incidents = s.adopt(e.incidents, e.incidents)
					for i := range other.incidents {
						in := &other.incidents[i]
						in.from, in.to, in.blows[0].For = factor*in.from, factor*in.to, time.Duration(factor*float64(in.blows[0].For))
					}
					o, ok := e.retimed(&other)
					if !ok {
						refused++
						continue
					}
					if err := s.simulate(&other); err != nil || math.Abs(o.bad-other.bad) > 2 {
						t.Errorf("%s, %s × %v: %v bad seconds, and %v simulated (%v)", system, r, factor, o.bad, other.bad, err)
					}
					if o.bad > 600 {
						costly++
					}
				}
			}
		}
		if costly < 3 || refused < 3 {
			t.Errorf("%s: %d costly episodes were retimed, and %d refused", system, costly, refused)
		}
	}
}

// Both backlogs are worked off too fast for a request to fail in an episode. Only the one behind
// which requests wait must keep its whole bound.
func TestOnlyRequestsThatPassClearACatchingUp(t *testing.T) {
	for delayed, want := range map[int64]float64{0: 0.03 * 10, 10: 10} {
		one := episode{outcome: outcome{backlog: backlog{filled: 100, unfilled: 10_000, drained: 0.1, sent: 10, delayed: delayed}}}
		r := &row{episodes: slices.Repeat([]episode{one}, 10)}
		if most, _ := r.catchUps().harm(&one); math.Abs(most-want) > 0.01 {
			t.Errorf("with %d of 10 delayed: %v bad seconds, want %v", delayed, most, want)
		}
	}
}
