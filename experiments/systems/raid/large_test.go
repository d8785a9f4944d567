package raid_test

import (
	"math"
	"os"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/sim"
)

const server = `
systems: {array: {kind: raid, level: 6, disks: 8, spares: 1, capacity: 20TB, disk: hdd}}
faults: {dead: {fail: array.disk1, at: 1h}}
measure: {to: 9d, report: ["duration(repair, p50)", count(loss)]}
`

// A rebuild takes the capacity divided by the speed, in both fidelities.
func TestLargeDisksAreRebuiltAtTheirSpeed(t *testing.T) {
	const a = "systems.array."
	for _, c := range []struct {
		settings []string
		seconds  float64
	}{
		{[]string{a + "capacity=8TB"}, 8e12 / 150e6},
		{[]string{a + "capacity=8TB", a + "chunk=1MiB", a + "rebuild=50%"}, 8e12 / 75e6},
		{[]string{a + "rebuild=150MB/s"}, 20e12 / 150e6},
		{[]string{a + "rebuild=40MB/s", a + "level=rs", a + "disks=20", a + "checks=3"}, 20e12 / 40e6},
		{[]string{a + "transfer=270MB/s", a + "level=10", a + "disks=5"}, 20e12 / 270e6},
		{[]string{a + "disk=ssd", a + "rebuild=10%"}, 20e12 / 50e6},
		{[]string{a + "spares=0", a + "rebuild=100MB/s", "measure.to=10y", "faults.dead=null",
			"faults.wear={fail: each(disk), life: drive(ST14000NM0138), repair: {delivery: 1d}}"}, 86400 + 20e12/100e6},
	} {
		for _, fidelity := range []string{"bytes", "counters"} {
			o := observe(t, server, 1, 0, append(c.settings, a+"fidelity="+fidelity)...)
			if got := reported(t, o, "duration(repair, p50)").Duration().Seconds(); math.Abs(got/c.seconds-1) > 1e-4 {
				t.Errorf("%s, %v: %.0f s, want %.0f s", fidelity, c.settings, got, c.seconds)
			}
		}
	}
}

// A rebuild without redundancy that reads n bits loses data with a chance of
// 1 - exp(-n * unreadable). With a check left, it repairs the errors.
func TestReadErrorsDuringARebuild(t *testing.T) {
	const a = "systems.array."
	for _, c := range []struct {
		level  string
		runs   uint64
		chance float64
	}{{"5", 150, 1 - math.Exp(-3*8*20e12*1e-15)}, {"10", 150, 1 - math.Exp(-8*20e12*1e-15)}, {"6", 30, 0}} {
		if os.Getenv("NINES_LONG") != "" {
			c.runs *= 20
		}
		for _, fidelity := range []string{"bytes", "counters"} {
			f, err := decode.File("test.yaml", []byte(server), []string{a + "disks=4", a + "chunk=4KiB", a + "unreadable=1e-15", a + "level=" + c.level, a + "fidelity=" + fidelity}, systems.Builtin())
			if err != nil {
				t.Fatal(err)
			}
			lost, n := int64(0), float64(c.runs)
			for i := range c.runs {
				o, err := f.Variants[0].Run(sim.Options{Seed: 1, Replication: i})
				if err != nil {
					t.Fatal(err)
				}
				lost += min(1, reported(t, o, "count(loss)").Num)
			}
			if math.Abs(float64(lost)-n*c.chance) > 3*math.Sqrt(n*c.chance*(1-c.chance)) {
				t.Errorf("level %s, %s: %d of %v runs lose data, want %.0f", c.level, fidelity, lost, n, n*c.chance)
			}
		}
	}
}

// What is written before and during a rebuild is on the new disk, though the
// blank rows around it are not copied: a second disk may fail afterwards.
func TestWritesBetweenBlankRowsAreRebuilt(t *testing.T) {
	const text = `
systems: {array: {kind: raid, disks: 3, spares: 1, capacity: 1GiB, chunk: 4KiB, rebuild: 1MB/s}}
load:
  writers: {calls: array, open: 100/s, reads: 0%, keys: uniform(1000), to: 5s}
  readers: {calls: array, open: 200/s, reads: 100%, keys: uniform(1000), from: 3595s}
faults:
  first: {fail: disk1, at: 10ms}
  power: {crash: array, at: 100s, for: 1s}
  second: {fail: disk2, at: 3500s}
measure: {to: 1h, report: [intact(array), linearizable(array), count(loss)]}
`
	for _, level := range []string{"5", "10"} {
		o := observe(t, text, 1, 0, "systems.array.level="+level)
		for _, judgement := range []string{"intact(array)", "linearizable(array)"} {
			if q := reported(t, o, judgement); q.Verdict != experiments.Holds {
				t.Errorf("level %s: not %s: %s", level, judgement, q.Reason)
			}
		}
		if lost := reported(t, o, "count(loss)").Num; refused(o, 1) > 0 || lost > 0 {
			t.Errorf("level %s: %d reads failed, %d losses", level, refused(o, 1), lost)
		}
	}
}

// At half speed, a rare request meets a step of the rebuild half of the time, and
// waits for the rest of it. So 1 in 10 waits for more than 0.8 of a step.
func TestRequestsWaitForTheStepsOfARebuild(t *testing.T) {
	o := observe(t, server, 1, 0, "systems.array.disk=ssd", "systems.array.rebuild=50%",
		"load={u: {calls: array, open: 2/min, reads: 100%}}", "links.default=10us",
		`measure={to: 20h, report: ["latency(u, p90, before dead)", "latency(u, p90, during dead)"]}`)
	wait := reported(t, o, "latency(u, p90, during dead)").Duration() - reported(t, o, "latency(u, p90, before dead)").Duration()
	if steps := wait.Seconds() / (1 << 20 / 500e6); math.Abs(steps-0.8) > 0.04 {
		t.Errorf("1 in 10 waits for more than %.2f steps", steps)
	}
}

// A scrub finds damage among the blank rows of a large disk, before a rebuild needs it.
func TestLargeDisksAreScrubbed(t *testing.T) {
	for _, level := range []string{"5", "10"} {
		losses := func(scrub string) int64 {
			return reported(t, observe(t, server, 1, 0, "systems.array.level="+level, "systems.array.disks=3", "systems.array.chunk=4KiB", "systems.array.scrub="+scrub,
				"load={u: {calls: array, open: 10/s, reads: 0%, keys: uniform(4000000000), to: 5s}}",
				"faults.dead.at=5d", "faults.rot={rot: array.disk2, sectors: 100, at: 1h}"), "count(loss)").Num
		}
		if with, without := losses("1d"), losses("100y"); with > 0 || without == 0 {
			t.Errorf("level %s: %d losses with a scrub, %d without", level, with, without)
		}
	}
}
