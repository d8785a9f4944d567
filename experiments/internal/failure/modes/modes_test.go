package modes

import (
	"fmt"
	"math"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// tableOf returns the table of some faults on five machines that are alike.
func tableOf(faults string) *Table {
	text := "systems: {db: {kind: service, machines: 5}}\nload: {users: {calls: db, open: 5/s}}\nmeasure: {to: 1m}\nfaults: {" + faults + "}"
	file, err := decode.File("five.yaml", []byte(text), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	o := Options{Drawer: Drawer{Scenario: file.Variants[0]}, Seed: 1, Ripens: experiments.Endless}
	for i := range o.Scenario.Faults {
		if f := &o.Scenario.Faults[i]; faultrate.Has(*f) {
			r := NewRisk(f, 1)
			if f.Target.Each || f.Target.Rolling || f.Hits != nil {
				r = NewRisk(f, 5)
			}
			r.Memory, r.Stores, r.Classes = 20, make([]uint64, r.Targets), []*Class{{Groups: [][]int64{[]int64{0, 1, 2, 3, 4}[:r.Targets]}}}
			o.Risks = append(o.Risks, r)
		}
	}
	return New(o)
}

// Each of five machines is down for one hour in a thousand.
func Example() {
	table := tableOf("wear: {crash: each(db), life: exponential(999h), repair: 1h}")
	table.Extend(100_000)
	for _, m := range table.Modes[1:3] {
		f := m.Frequency()
		fmt.Printf("%s: %.1f times a year, for %.0f minutes\n", m, f.PerYear, f.Length/60)
	}
	// Output:
	// wear: 43.8 times a year, for 60 minutes
	// wear, two at once: 0.2 times a year, for 30 minutes
}

func TestTheModesOfARiskAddUpToIt(t *testing.T) {
	for _, repair := range []string{"1h", "exponential(1h)", "lognormal(1h, 1.5)", "pareto(10m, 1.1)"} {
		table := tableOf(`wear: {crash: each(db), life: exponential(1y), repair: "` + repair + `"}`)
		table.Extend(10_000)
		var all Frequency
		for _, m := range table.Modes {
			if m.Alone() {
				all = all.Plus(m.Frequency())
			}
		}
		if r := table.Risks[0]; math.Abs(all.PerYear/r.PerYear-1) > 1e-9 || math.Abs(all.Length/r.Mend.Mean()*1e9-1) > 1e-9 {
			t.Errorf("%s: %+v", repair, all)
		}
	}
}

func TestAStoreMayNeedBothMachinesBack(t *testing.T) {
	r := tableOf("wear: {crash: each(db), life: exponential(1y), repair: 1h}").Risks[0]
	meeting := []Incident{
		{Risk: r, From: 0, To: 100, Blows: []experiments.Blow{{Fault: r.Fault, Turn: 0}}},
		{Risk: r, From: 90, To: 300, Blows: []experiments.Blow{{Fault: r.Fault, Turn: 1}}},
	}
	for second, want := range map[uint64]float64{0: 10, 2: 10, 1: 210} {
		r.Stores[0], r.Stores[1] = 1, second
		if got := exposure(meeting); got != want {
			t.Errorf("stores 1 and %d: exposed for %v s, want %v", second, got, want)
		}
	}
}

type sum struct{ value, variance float64 }

func (a sum) plus(b sum) sum { return sum{a.value + b.value, a.variance + b.variance} }

// A calendar at the real rates is the truth for the accelerated one.
func TestAccelerationKeepsTheRatesOfMeetings(t *testing.T) {
	tier.Middle(t)
	const wear = "a: {crash: each(db), repair: exponential(1h), life: "
	for _, faults := range []string{
		wear + "exponential(40h)}",
		wear + `"weibull(0.5, 20h)"}`,
		wear + `"mixture(30%: 5s, 70%: uniform(1h, 120h))"}`,
		wear + "exponential(60h), together: 30%}",
		wear + "exponential(60h)}, b: {crash: db, hits: 10%, every: exponential(20h), repair: exponential(2h)}",
		wear + `exponential(60h)}, b: {crash: db, hits: 10%, life: "uniform(1h, 30h)", repair: 2h}`,
		wear + "exponential(90h)}, b: {crash: db.1, follows: a, chance: 10%, wait: 1h, for: 5h}",
		wear + "exponential(50h)}, b: {kill: rolling(db), every: 1d, stagger: 20m, for: 1m}",
		wear + `exponential(80h)}, b: {kill: db.1, every: exponential(20h), for: 2h}, c: {kill: db.2, every: "uniform(1m, 60h)", for: 1h}`,
	} {
		meetings := func(accelerated bool, incidents int64) map[string]sum {
			s := tableOf(faults)
			factor := s.accelerate()
			if factor == 1 {
				t.Fatalf("%s is not accelerated", faults)
			} else if !accelerated {
				factor = 1
			}
			s.openCalendar(factor)
			s.layOut(incidents)
			all := make(map[string]sum)
			for _, r := range s.Modes {
				if name, each := fmt.Sprint(r, r.size()), r.Frequency().PerYear/r.count; r.Meeting() {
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
