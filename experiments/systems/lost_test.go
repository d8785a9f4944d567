package systems_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
)

// keepsNothing has the kinds without the measure "lost", with the reason.
var keepsNothing = map[string]string{
	"node-pool": "it only lends its machines to other systems",
	"service":   "it holds a request only until it answers",
	"cache":     "it confirms a write when the system behind it has",
	"workers":   "their locks are at the coordinator, and their counter is an instrument that no fault erases",
	"mapreduce": "its input and output are files of another system, and it computes all else again",
	"monitor":   "it confirms its samples to nobody",
}

// keeper is a sound design of a kind that has "lost", with what its load asks for.
type keeper struct{ system, load string }

var keepers = withOtherKinds([]keeper{
	{"register", ""},
	{"register, protocol: lww", ""},
	{"primary", ""},
	{"primary, replicas: 1", ""},
	{"quorum", ""},
	{"multi", ""},
	{"multi, data: g-counter", ""},
	{"raft", ""},
	{"raft, snapshots: 5", ""},
	{"etcd", ""},
	{"paxos", ""},
	{"coordinator", ""},
	{"sharded, shards: 2", ""},
	{"sharded, shards: 2, replicas: 3", "asks: {transfer: 100%}"},
	{"ledger", ""},
	{"ledger, machines: 3, idempotency: 1h, declines: 20%", ""},
	{"saga, steps: {stock: {do: reserve}}}, stock: {kind: ledger", ""},
	{"queue", "asks: {publish: 100%}"},
	{"queue, machines: 3", "asks: {publish: 100%}"},
	{"log, sync: true", ""},
	{"tickets, fencing: true", ""},
	{"raid", ""},
	{"hdfs", ""},
	{"lent", ""},
})

// withOtherKinds adds each kind that has "lost" and no design, with its defaults.
func withOtherKinds(all []keeper) []keeper {
	for _, kind := range systems.Builtin().Systems {
		if hasLost(kind) && !slices.ContainsFunc(all, func(k keeper) bool { return strings.HasPrefix(k.system+",", kind.Kind+",") }) {
			all = append(all, keeper{system: kind.Kind})
		}
	}
	return all
}

func hasLost(kind *experiments.System) bool {
	return slices.ContainsFunc(kind.Measures, func(m *experiments.Measure) bool { return m.Name == "lost" })
}

func TestEveryKindThatKeepsDataHasLost(t *testing.T) {
	for _, kind := range systems.Builtin().Systems {
		promising := traits.Of(kind.New()).Promises != nil
		switch has, excused := hasLost(kind), keepsNothing[kind.Kind] != ""; {
		case has && excused:
			t.Errorf("%s has the measure lost: take it out of keepsNothing in experiments/systems/lost_test.go", kind.Kind)
		case kind.Judgeable() && !promising:
			t.Errorf("%s keeps values and has no Promises, so users are warned that it hides its losses", kind.Kind)
		case !has && !excused:
			t.Errorf("%s has no measure lost, so fulfilled and year assume that it never loses data. Give it contract.LostMeasure and an account "+
				"that is a contract.Keeper, as in experiments/cli/starter/system/kind/lost.go.txt. "+
				"If it keeps no data, give the reason in keepsNothing in experiments/systems/lost_test.go", kind.Kind)
		}
	}
}

// lostUnder runs a store with two keys, so that later writes replace all that a fault has hit.
func lostUnder(t *testing.T, system, load, faults string, seed uint64) (experiments.Quantity, *experiments.Observation) {
	t.Helper()
	text := fmt.Sprintf(`
sites: {A: 3}
systems: {db: {kind: %s}}
load: {users: {calls: db, open: 15/s, keys: uniform(2), %s}}
faults: {%s}
measure: {to: 8s}
expect: [lost(db) = 0]`, system, load, faults)
	s := scenariotest.Decode(t, systems.Builtin(), text).Variants[0]
	o, err := s.Run(sim.Options{Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	return s.Expectations[0].Expression.Evaluate(o), o
}

func TestCrashesLoseNothing(t *testing.T) {
	tier.Middle(t)
	for _, k := range keepers {
		t.Run(k.system, func(t *testing.T) {
			for _, fault := range []string{"crash: db, at: 4s", "crash: db, at: 4s, for: 1s", "kill: db, at: 4s", "pause: db, at: 4s", "crash: each(db), life: exponential(2s), repair: exponential(500ms)"} {
				for seed := range uint64(4) {
					// A replica of a log may lag, and any of them is taken for the next leader.
					lags := strings.HasPrefix(k.system, "log") && strings.Contains(fault, "each")
					if q, _ := lostUnder(t, k.system, k.load, "f: {"+fault+"}", seed); q.Num != 0 || q.Missing && !(lags && q.Unknown) {
						t.Errorf("%s, seed %d: lost %d, unknown: %v", fault, seed, q.Num, q.Unknown)
					}
				}
			}
		})
	}
}

func TestAWipeLosesWhatWasConfirmedBeforeIt(t *testing.T) {
	tier.Middle(t)
	for _, k := range keepers {
		t.Run(k.system, func(t *testing.T) {
			for _, fault := range []string{"amnesia: db, at: 4s", "amnesia: db, at: 4s, for: 500ms"} {
				if k.system == "raid" { // its disks are components, and not those of its controller
					fault = strings.Replace(fault, "amnesia: db", "fail: db.disk", 1)
				}
				q, o := lostUnder(t, k.system, k.load, "f: {"+fault+"}", 1)
				if q.Missing || q.Num == 0 {
					t.Errorf("%s: lost %d, unknown: %v", fault, q.Num, q.Unknown)
				}
				if _, ofWrites := o.Account("db").(contract.Keeper); !ofWrites {
					continue
				}
				var want []ask.ID
				for _, op := range o.Asked("db") {
					if op.Mutates() && op.Outcome == ask.OK && op.Reason != "declined" && op.Return < sim.Start.Add(4100*time.Millisecond) {
						want = append(want, op.ID)
					}
				}
				if got, known := lostAttempts(o, "db"); !known || !slices.Equal(got, want) || q.Num != int64(len(want)) {
					t.Errorf("%s: lost %d: %v (known: %v), want %v", fault, q.Num, got, known, want)
				}
			}
		})
	}
}

func TestLostIsUnknownWhereTheRunCannotSee(t *testing.T) {
	for faults, designs := range map[string][]string{
		// The disks may come back to life.
		"a: {dead-disk: db, at: 4s}, b: {crash: db, at: 4s}": {"register", "tickets", "raft", "paxos", "primary", "quorum", "multi", "ledger", "sharded", "log, sync: true"},
		// The two empty members could elect each other.
		"a: {amnesia: majority(db), at: 4s}, b: {crash: db, at: 4s}": {"raft", "etcd", "paxos", "primary", "ledger, machines: 3"},
	} {
		for _, system := range designs {
			if q, _ := lostUnder(t, system, "", faults, 1); !q.Missing || !q.Unknown {
				t.Errorf("%s under %s: %+v", system, faults, q)
			}
		}
	}
}

func TestACrashLosesWhatWasNotSynced(t *testing.T) {
	for _, system := range []string{"register, sync: false, disk: 500ms", "queue, sync: false, disk: 500ms", "log"} {
		for _, fault := range []string{"f: {crash: db, at: 4s}", "f: {crash: db, at: 4s, for: 100ms}"} {
			if q, _ := lostUnder(t, system, "", fault, 1); q.Num == 0 {
				t.Errorf("%s under %s: %+v", system, fault, q)
			}
		}
	}
}

func TestLostWritesAreNotKnownWithoutHistories(t *testing.T) {
	s := scenariotest.Decode(t, systems.Builtin(), `
systems: {db: {kind: raft, replicas: 3}}
load: {users: {calls: db, open: 10/s}}
measure: {to: 1s, report: [yield(users)]}`).Variants[0]
	s.Traced = false
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if ids, known := lostAttempts(o, "db"); known || ids != nil {
		t.Errorf("got %v, %v", ids, known)
	}
}

// The disks of machines that stay down must tell what the machines would if they came back.
func TestDisksForetellARestart(t *testing.T) {
	tier.Middle(t)
	known, losses := 0, 0
	for _, k := range keepers {
		for _, harm := range []string{"amnesia: random(1, db)", "lying-sync: db", "rot: random(1, db)", "lost-writes: db, share: 20%"} {
			if k.system == "raid" {
				continue // its controller has no disk
			}
			faults := "a: {" + harm + ", at: 1s, for: 500ms}, b: {crash: db, at: 1400ms"
			if strings.HasPrefix(harm, "rot") {
				faults = strings.Replace(faults, ", for: 500ms", "", 1)
			}
			down, _ := lostUnder(t, k.system, k.load, faults+"}", 1)
			back, _ := lostUnder(t, k.system, k.load, faults+", for: 500ms}", 1)
			if down.Missing || back.Missing {
				continue
			}
			if known, losses = known+1, losses+int(min(down.Num, 1)); down.Num > back.Num || down.Num == 0 && back.Num > 0 {
				t.Errorf("%s, %s: lost %d while it is down, and %d after a restart", k.system, harm, down.Num, back.Num)
			}
		}
	}
	if known < len(keepers) || losses == 0 {
		t.Errorf("%d pairs were compared, %d of them with losses", known, losses)
	}
}

func TestARemoveIsLostOnlyIfItsElementIsBack(t *testing.T) {
	const text = `
sites: {A: 1, B: 1}
systems: {db: {kind: multi, data: or-set}}
load: {users: {at: A, calls: db, script: [{at: 1s, user: 1, add: 0}, {at: 3s, user: 1, remove: %d}]}}
faults: {cut: {partition: [A, B], at: 2s}, wipe: {amnesia: db.A1, at: 6s}}
measure: {to: 7s}`
	scenariotest.Expect(t, systems.Builtin(), fmt.Sprintf(text, 0), "lost(db) = 1")
	scenariotest.Expect(t, systems.Builtin(), fmt.Sprintf(text, 1), "lost(db) = 0")
}

// lostAttempts returns the confirmed attempts that a system has certainly lost. known tells that there
// are no others. It is false without histories, and for a system whose account is no Keeper.
func lostAttempts(o *experiments.Observation, system string) (ids []ask.ID, known bool) {
	l := contract.LossOf(o, system)
	for i := range l.Writes {
		ids = append(ids, l.Writes[i].ID)
	}
	return ids, !l.InDoubt
}
