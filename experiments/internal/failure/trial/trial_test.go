package trial_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/systems"
	"nines/sim/tier"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// staged returns the stage of a scenario, and a trial of its first risk.
func staged(text string, settings ...string) (*trial.Stage, trial.Spec) {
	file := must(decode.File("one.yaml", []byte(text+"\nmeasure: {to: 1m}"), settings, systems.Builtin()))
	stage := must(trial.NewStage(file.Variants[0], trial.Options{Seed: 1, Workers: 1, Did: func(int64) {}}))
	must(0, stage.Survey())
	return stage, trial.Spec{Draft: stage.Modes().Modes[1].Take()}
}

func Example() {
	stage, spec := staged(`
systems: {web: {kind: service}}
load: {users: {calls: web, open: 20/s, users: 5}}
faults: {wear: {crash: web, mtbf: 30d, repair: 2h}}`)
	one, _ := stage.Run(spec)
	fmt.Printf("down for %.0f minutes, of which %.0f%% were skipped", one.Yield.Seconds/60, 100*one.Steady/spec.Length)
	// Output: down for 120 minutes, of which 100% were skipped
}

func TestClasses(t *testing.T) {
	stage, _ := staged(`
sites: {a: 1, b: 1}
systems: {db: {kind: raft, replicas: 3}, pay: {kind: service, machines: 1}, web: {kind: service, machines: 4, balancer: caller, calls: {db: {}, pay: {}}}}
load: {users: {calls: web, open: 5/s, users: 5}}
faults: {wear: {crash: each(all), mtbf: 30d, mttr: 1h}}`)
	var got []string
	for _, c := range stage.Risks[0].Classes {
		got = append(got, fmt.Sprint(c.System, c.Rank, ": ", c.Targets(), " in ", len(c.Groups)))
	}
	if want := []string{"dbleader: 1 in 1", "dbfollower: 2 in 2", "pay: 1 in 1", "web: 4 in 2"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

// A dead pod gets a third of the requests for 50 s. The autoscaler would leave one pod under a thin load.
func TestStridesCostLittleAndChangeNothing(t *testing.T) {
	tier.Middle(t)
	stage, spec := staged(`
systems: {web: {kind: service, machines: 3, cores: 1, service: 9ms, deploy: {start: 20s, readiness: 5s, pre-stop: 5s}, autoscale: {min: 1, max: 9, target: 35%}}}
load: {users: {calls: web, open: 100/s}}
faults: {wear: {crash: each(web), mtbf: 30d, repair: 1h}}`)
	strided := must(stage.Run(spec))
	spec.Load, spec.Patience = steady.Transients, steady.WaitMax
	real := must(stage.Run(spec))
	if math.Abs(strided.Yield.Seconds-real.Yield.Seconds) > 0.1 || strided.Yield.More > 0 || math.Abs(strided.Utilisation-real.Utilisation) > 0.05 || 2*strided.Events > real.Events {
		t.Errorf("in strides %+v\nat the real load %+v", strided.Response, real.Response)
	}
}

// One request in a thousand hangs, so the 20 threads are gone after 1,000 s on average.
func TestNoTimeIsSkippedWhileThreadsLeak(t *testing.T) {
	tier.Middle(t)
	for timeout, down := range map[string]bool{"~": true, "10s": false} {
		stage, spec := staged(`
systems: {tax: {kind: service}, web: {kind: service, threads: 20, queue: 5, pass-deadline: false, calls: {tax: {chance: 0.1%, timeout: 1s}}}}
load: {users: {calls: web, open: 20/s}}
faults: {frozen: {pause: tax, mtbf: 30d, repair: 4h}}`, "systems.web.calls.tax.timeout="+timeout)
		if got := must(stage.Run(spec)).Yield; got.More > 0 || down && math.Abs(got.Seconds-13_400) > 700 || !down && got.Seconds > 100 {
			t.Errorf("with the timeout %s: %+v", timeout, got)
		}
	}
}

// Two machines bear three attempts of each request, and one does not.
func TestProvocation(t *testing.T) {
	tier.Middle(t)
	const pods = "systems.web.deploy={start: 20s}"
	for _, c := range []struct {
		setting           string
		healthy, degraded trial.Outcome
	}{
		{"load.users.retry.times=2", trial.Recovers, trial.Collapses},
		{"load.users.retry.times=0", trial.Recovers, trial.Recovers},
		{"systems.web.queue=5", trial.Recovers, trial.Recovers},
		{"systems.web.check={interval: 200ms, timeout: 100ms}", trial.Recovers, trial.Collapses},
		{pods, trial.Recovers, trial.CollapsesWhileShort},
		{"load.users.open=80/s", trial.Tips, trial.Recovers}, // one machine is down anyway
	} {
		stage, spec := staged(`
systems: {web: {kind: service, machines: 2, cores: 1, service: exponential(20ms), check: {interval: 2s, probe: connect}, queue: 200}}
load: {users: {calls: web, rate: 22/s, deadline: 2s, timeout: 350ms, retry: {times: 2, backoff: none}}}
faults: {wear: {crash: each(web), mtbf: 90d, repair: 2h}}`, c.setting)
		spec.Load, spec.Stress = steady.Thin, &trial.Stress{Provoke: true}
		healthy, degraded := must(stage.Run(trial.Spec{Stress: spec.Stress})).Provocation, must(stage.Run(spec)).Provocation
		if healthy.Outcome != c.healthy || degraded.Outcome != c.degraded {
			t.Errorf("%+v: healthy %+v, degraded %+v", c, healthy, degraded)
		}
	}
}

// A lengthened trial must have the response of simulating it anew, or refuse.
func TestLengtheningIsSimulatingAgain(t *testing.T) {
	tier.Middle(t)
	for _, front := range []string{"{kind: service, calls: {db: {}}}", "{kind: cache, ttl: 5m, calls: {db: {}}}"} {
		stage, spec := staged(`
systems: {db: {kind: primary, replicas: 1, heartbeat: 5s}, front: ` + front + `}
load: {users: {calls: front, open: 5/s, users: 5, keys: uniform(5)}}
faults: {wear: {crash: db, mtbf: 30d, repair: "uniform(1h, 9h)"}}`)
		first := must(stage.Run(spec))
		for _, spec.Draft = range stage.Modes().Modes[1].Waiting()[1:4] {
			got, ok := first.Lengthened(spec.Draft)
			if want := must(stage.Run(spec)); !ok || math.Abs(got.Yield.Seconds-want.Yield.Seconds) > 2 {
				t.Errorf("%s: %v bad seconds (%t), and %v simulated", front, got.Yield.Seconds, ok, want.Yield.Seconds)
			}
		}
		spec.Length = 5
		if _, ok := first.Lengthened(spec.Draft); ok {
			t.Errorf("%s: a fault that ends before the steady state was lengthened", front)
		}
	}
}
