package queue_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/scenariotest"
	"nines/sim"
)

// Followers notice a killed leader at once, and a silent one after the time that election says.
func TestFailoverTakesAsLongAsTheLeaderIsMissed(t *testing.T) {
	for fault, want := range map[string]string{
		"kill":  "sojourn(jobs, p100) < 500ms; yield(users) = 100%",
		"crash": "sojourn(jobs, p100) > 2900ms; sojourn(jobs, p100) < 3500ms",
	} {
		scenariotest.Expect(t, registry(), group, sound+"count(elected) = 2; "+want,
			"systems.jobs.election=3s", "faults.out={"+fault+": jobs.leader, at: 2020ms, for: 5s}")
	}
}

// The worker is away, so all 49 messages wait when disks are lost.
func TestLostGoesByTheLeaderOrTheDisks(t *testing.T) {
	const unknown = -1
	for faults, want := range map[string]int64{
		"one={amnesia: jobs.1, at: 6s, for: 1s}":                                                    0,
		"all={amnesia: jobs, at: 6s, for: 1s}":                                                      49,
		"two={amnesia: jobs.1+jobs.2, at: 6s, for: 1s}|third={crash: jobs.3, at: 6s}":               49,
		"two={amnesia: jobs.2+jobs.3, at: 6s, for: 1s}|first={pause: jobs.1, at: 6s}":               49,
		"two={crash: jobs.2+jobs.3, at: 6s}":                                                        0,
		"two={amnesia: jobs.2+jobs.3, at: 6s}|first={pause: jobs.1, at: 6s}":                        unknown,
		"cut={partition: [jobs.1, jobs.2, jobs.3], at: 6s}":                                         0,
		"first={pause: jobs.1, at: 2s}|next={crash: jobs.3, at: 8s}|last={crash: jobs.2, at: 8.1s}": 0,
	} {
		settings := []string{"faults.away={kill: worker, at: 0s}", "measure.report=[lost(jobs)]"}
		for fault := range strings.SplitSeq(faults, "|") {
			settings = append(settings, "faults."+fault)
		}
		if q := measured(t, group, settings...)["lost(jobs)"]; q.Missing != (want == unknown) || !q.Missing && q.Num != want {
			t.Errorf("%s: %+v, want %d", faults, q, want)
		}
	}
}

// A leader that is cut off hears acknowledgements that it cannot commit. Their messages still wait.
func TestBacklogFollowsTheLatestLeader(t *testing.T) {
	scenariotest.Expect(t, registry(), group, "backlog(jobs, during away) = 4; lost(jobs) = 0; drains(jobs)",
		"load.users.to=450ms", "systems.worker.service=2s", "systems.jobs.visibility=1m",
		"faults.cut={partition: [jobs.1, jobs.2+jobs.3], at: 1900ms, for: 5s}", "faults.away={pause: worker, at: 4s, for: 5s}")
}

// A leader with a slow clock outlasts the next election. What it confirms alone is lost, and is no backlog.
func TestADeposedLeaderAddsNoBacklog(t *testing.T) {
	scenariotest.Expect(t, registry(), group, "lost(jobs) >= 1; drains(jobs)",
		append([]string{"systems.jobs.sync=false", "faults.slow={clock-drift: jobs.1, ppm: -500000, at: 1s, for: 6s}"}, cutOff...)...)
}

func TestReordered(t *testing.T) {
	uneven := []string{"systems.worker.service=exponential(80ms)", "load.users.keys=uniform(1)"}
	for settings, want := range map[string]string{
		"systems.jobs.prefetch=4":                                                      "reordered(jobs) >= 3",
		"load.users.keys=uniform(1000000)":                                             "reordered(jobs) = 0",
		"systems.jobs.prefetch=1":                                                      "reordered(jobs) = 0",
		"systems.jobs.prefetch=1|systems.worker.errors=20%":                            "reordered(jobs) >= 3",
		"systems.jobs.prefetch=1|systems.worker.errors=20%|systems.jobs.requeue=0s":    "reordered(jobs) = 0",
		"systems.jobs.prefetch=1|faults.out={crash: jobs.leader, at: 2020ms, for: 2s}": "reordered(jobs) = 0",
	} {
		scenariotest.Expect(t, registry(), group, want, append(uneven[:2:2], strings.Split(settings, "|")...)...)
	}
}

// The backlog of 100 messages shrinks by 10 a second.
func TestDrainTime(t *testing.T) {
	const report = `measure.report=[drain-time(jobs), "drain-time(jobs, p50)"]`
	scenariotest.Expect(t, registry(), outage, "drain-time(jobs) = 10s ± 1s; drain-time(jobs, after out) = 10s ± 1s", "load.users.arrivals=constant")
	scenariotest.Expect(t, registry(), outage, "drain-time(jobs) = 5s ± 1s", "load.users={arrivals: constant, surge: {at: 25s, for: 5s, times: 3}}")
	short := measured(t, outage, report, "measure.to=12s", "measure.drain=1s")
	if spells := short["drain-time(jobs, p50)"].Spells; short["drain-time(jobs)"].Defined() || len(spells) != 1 || spells[0].Ended {
		t.Errorf("a queue that is never empty: %+v", short)
	}
	if q := measured(t, outage, report, "faults.out.for=null")["drain-time(jobs)"]; q.Defined() {
		t.Errorf("a fault that never ends: %+v", q)
	}
}

// The worker is away while a backlog builds up, and so is a follower for half of that time. Then the
// leader dies, and the next one works the backlog off. The time for a message should not grow with it.
func BenchmarkBacklog(b *testing.B) {
	for _, machines := range []int{1, 3} {
		for _, seconds := range []int{20, 200} {
			b.Run(fmt.Sprintf("machines=%d/messages=%d", machines, 1000*seconds), func(b *testing.B) {
				settings := []string{
					fmt.Sprint("systems.jobs.machines=", machines), "systems.jobs.prefetch=100", "systems.worker={cores: 100, service: 1ms}",
					fmt.Sprintf("load.users={open: 1000/s, to: %ds}", seconds), fmt.Sprintf("measure={to: %ds, report: []}", 2*seconds),
					fmt.Sprintf("faults.away={kill: worker, at: 0s, for: %ds}", seconds+2), fmt.Sprintf("faults.crash={crash: jobs.1, at: %ds, for: 5s}", seconds+1),
				}
				if machines > 1 {
					settings = append(settings, fmt.Sprintf("faults.behind={crash: jobs.3, at: 1s, for: %ds}", seconds/2))
				}
				s := scenariotest.Decode(b, registry(), group, settings...).Variants[0]
				for b.Loop() {
					if _, err := s.Run(sim.Options{Seed: 1}); err != nil {
						b.Fatal(err)
					}
				}
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*1000*seconds), "ns/message")
			})
		}
	}
}
