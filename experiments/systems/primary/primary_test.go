package primary_test

import (
	"fmt"
	"math"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

const asynchronous = `
links: {default: 100us}
systems:
  store: {kind: primary, replicas: 3, ack: none, lag: 50ms, disk: 0s, heartbeat: 50ms, patience: 50ms}
load: {users: {calls: store, open: 100/s, reads: 0%, deadline: 500ms}}
faults: {crash: {crash: store.leader, at: 500ms, life: "uniform(0s, 100ms)"}}
measure: {to: 1s, report: [lost(store), "rpo(store, crash)"]}
`

// What an asynchronous primary takes with it is a Poisson variable: its variance
// is its mean, and nothing is lost with probability e^-5. No run loses what is
// older than the lag.
func TestLostWritesFollowPoissonsLaw(t *testing.T) {
	tier.Middle(t)
	const replications, mean = 400, 5.
	r, err := run.Execute(scenariotest.Decode(t, systems.Builtin(), asynchronous), run.Options{Seed: 1, Replications: replications})
	if err != nil {
		t.Fatal(err)
	}
	sum, squares := 0., 0.
	for _, made := range r.Runs {
		lost := float64(made.Quantities[0].Num)
		sum, squares = sum+lost, squares+lost*lost
		if point := made.Quantities[1].Duration(); point > 50e6+1e6 {
			t.Errorf("replication %d loses what was acknowledged %v before the crash, shipped after 50ms", made.Replication, point)
		}
	}
	got := sum / replications
	variance := (squares - sum*got) / (replications - 1)
	if math.Abs(got-mean) > 4*math.Sqrt(mean/replications) {
		t.Errorf("%v writes are lost on average, want %v", got, mean)
	}
	// The variance of a Poisson variable's variance is about (2m² + m)/n.
	if math.Abs(variance-mean) > 4*math.Sqrt((2*mean*mean+mean)/replications) {
		t.Errorf("the variance is %v, want %v", variance, mean)
	}
}

const promises = `
sites: {A: 1, B: 2}
systems: {store: {kind: primary, %s}}
load: {users: {calls: store, open: 50/s, keys: uniform(3)}}
faults: {stop: {crash: store.leader, at: 3s, for: 3s}}
measure: {to: 12s, report: [lost(store), "failover(store, stop, promotion)", "rto(users, stop)", count(diverged), accuracy(store)]}
`

// A crash with every acknowledgement: who waits for a backup loses nothing, and
// is served again.
func TestMeasuresOfAFailover(t *testing.T) {
	for _, row := range []struct {
		params string
		served bool // before the machine that crashed is back
	}{
		{"ack: one", true}, {"ack: all", false}, {"ack: all, fallback: 500ms", true},
		{"lease: 300ms", true}, {"route: {kind: dns, ttl: 0s}", true}, {"detector: phi", true}, {"detector: nfd-s", true},
	} {
		f := scenariotest.Decode(t, systems.Builtin(), fmt.Sprintf(promises, row.params))
		r, err := run.Execute(f, run.Options{Seed: 1, Replications: 1})
		if err != nil {
			t.Fatal(err)
		}
		q := r.Runs[0].Quantities
		if q[0].Num != 0 {
			t.Errorf("%s: %d acknowledged writes are lost", row.params, q[0].Num)
		}
		if spells := q[1].Spells; len(spells) != 1 || !spells[0].Ended || (spells[0].Length < 3e9) != row.served {
			t.Errorf("%s: promoted after %v, while the crash lasts: %v", row.params, spells, row.served)
		}
	}
}

const forsaken = `
sites: {A: 1, B: 2}
systems: {store: {kind: primary}}
load: {users: {at: B, calls: store, open: 20/s}}
faults:
  cut: {partition: [A, B], at: 2s}
  off: {crash: B, at: 5s}
measure: {to: 6s, report: [lost(store)]}
`

// Where the last primary and its backup are down, their disks tell what is lost, and
// not the log of one before it, which has not heard that it is deposed.
func TestAZombieDoesNotSayWhatIsLost(t *testing.T) {
	r, err := run.Execute(scenariotest.Decode(t, systems.Builtin(), forsaken), run.Options{Seed: 1, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	if q := r.Runs[0].Quantities[0]; q.Missing || q.Num != 0 {
		t.Errorf("lost %v, although two disks have all writes", q)
	}
}

const revived = `
systems: {store: {kind: primary, replicas: 3, heartbeat: 1s}}
faults: {off: {crash: store.leader, at: 5500ms, for: 500ms}}
measure: {to: 15s, report: [count(suspicion), count(mistake)]}
`

// A machine that was the primary, crashed and is up again is a primary no more:
// who suspects it is right.
func TestWhoSuspectsACrashedPrimaryIsRight(t *testing.T) {
	r, err := run.Execute(scenariotest.Decode(t, systems.Builtin(), revived), run.Options{Seed: 1, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	if q := r.Runs[0].Quantities; q[0].Num == 0 || q[1].Num != 0 {
		t.Errorf("%d suspicions, of which %d are held for mistakes", q[0].Num, q[1].Num)
	}
}

const withoutABackup = `
systems: {store: {kind: primary, replicas: 3, ack: none}}
load: {users: {calls: store, open: 5/s, users: 10, reads: 0%}}
faults: {off: {crash: store.2+store.3, at: 20s, for: 20s}}
measure: {to: 60s, report: ["yield(users, during off)"]}
`

// Clients stay with the primary when they have found it. So nobody asks a backup that
// dies, even those who ask once in two seconds.
func TestADeadBackupCostsNobodyARequest(t *testing.T) {
	r, err := run.Execute(scenariotest.Decode(t, systems.Builtin(), withoutABackup), run.Options{Seed: 1, Replications: 5})
	if err != nil {
		t.Fatal(err)
	}
	for _, one := range r.Runs {
		if q := one.Quantities[0]; q.Num != q.Den || q.Den < 50 {
			t.Errorf("run %d: %d of %d requests were served", one.Replication, q.Num, q.Den)
		}
	}
}

const farFromThePrimary = `
sites: {A: 1, B: 1}
links: {default: 40ms, local: 1ms}
systems: {store: {kind: primary, reads: any}}
load: {users: {calls: store, at: B, open: 50/s, users: 5}}
measure: {from: 5s, to: 30s, report: ["latency(users, p99, reads)", "latency(users, p50, writes)"]}
`

// Where all machines answer reads, a client reads at its own site although it has to
// write elsewhere.
func TestWritesDoNotTakeReadsAlong(t *testing.T) {
	r, err := run.Execute(scenariotest.Decode(t, systems.Builtin(), farFromThePrimary), run.Options{Seed: 1, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	reads, writes := time.Duration(r.Runs[0].Quantities[0].Num), time.Duration(r.Runs[0].Quantities[1].Num)
	if reads > 5*time.Millisecond || writes < 80*time.Millisecond {
		t.Errorf("reads take %v, writes %v", reads, writes)
	}
}

// The backup is cut off at 10s and suspects the primary from about 10.35s on. Time without
// a primary is neither right nor wrong, and a machine that crashes suspects nobody.
func TestAccuracyIsAboutTheTimeWithAPrimary(t *testing.T) {
	for fault, want := range map[string]struct{ wrong, all float64 }{
		"crash: store.1, at: 0s":           {0, 0},
		"crash: store.1, at: 5s":           {0, 4},
		"pause: store.1, at: 5s, for: 2s":  {9.65, 97},
		"crash: store.1, at: 15s":          {4.65, 14},
		"crash: store.2, at: 15s, for: 6s": {4.65, 99},
	} {
		q := once(t, fault, "accuracy(store)")
		if wrong, all := float64(q.Den-q.Num)/1e9, float64(q.Den)/1e9; math.Abs(wrong-want.wrong) > 0.15 || all != want.all {
			t.Errorf("%s: wrong for %v of %v s, want %v", fault, wrong, all, want)
		}
	}
}

// once returns a measure of one run in which the backup is cut off, and another fault strikes.
func once(t *testing.T, fault, measure string) experiments.Quantity {
	r, err := run.Execute(scenariotest.Decode(t, systems.Builtin(), `
systems: {store: {kind: primary, replicas: 2, failover: false}}
faults: {cut: {partition: store.2, at: 10s, for: 10s}, other: {`+fault+`}}
measure: {from: 1s, to: 100s, report: [`+measure+`]}
`), run.Options{Seed: 1, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	return r.Runs[0].Quantities[0]
}

// A machine that has crashed cannot say that its suspicion is over.
func TestACrashEndsASuspicion(t *testing.T) {
	spells := once(t, "crash: store.2, at: 15s, for: 6s", "recovery(suspicion)").Spells
	if len(spells) != 1 || spells[0].Ended || spells[0].Length > 5*time.Second {
		t.Errorf("%v, want one that is cut short at 15s", spells)
	}
}
