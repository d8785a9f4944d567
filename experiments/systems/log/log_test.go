package log_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
)

const shop = `
sites: {A: 2, B: 2, C: 2}
systems:
  events: {kind: log, partitions: 2, min-insync: 2, groups: {billing: {consumers: 2, calls: {db: {}}}, mail: {calls: {db: {}}}}}
  db: {kind: register, replicas: 3}
load:
  users: {calls: events, open: 10/s, keys: uniform(100), to: 5s}
measure: {to: 6s, report: [linearizable(db)]}
`

func ExampleKind() {
	f, err := decode.File("shop", []byte(shop), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	for _, name := range []string{"events.partition1", "events.partition2", "events.billing"} {
		fmt.Println(name, f.Variants[0].Machines(experiments.Selector{Name: name}))
	}
	// Output:
	// events.partition1 [events.A1 events.B1 events.C1]
	// events.partition2 [events.A2 events.B1 events.C1]
	// events.billing [events.billing1 events.billing2]
}

func TestSelectorsFindTheLeaders(t *testing.T) {
	for selector, want := range map[string]string{
		"partition1.leader": "A1", "partition2.leader": "B1", "offsets.leader": "C1", "leader": "A1 B1", "broker2": "A2", "controller.leader": "controller1", "mail": "mail1",
	} {
		w := scenariotest.Decode(t, systems.Builtin(), shop, "faults.f={pause: events."+selector+", at: 1s}").Variants[0].Build(sim.Options{Seed: 1})
		if err := w.Engine.Run(sim.Start.Add(2 * time.Second)); err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, id := range w.Episodes[0].Targets[0] {
			names = append(names, strings.TrimPrefix(w.Cluster.Node(id).Name(), "events."))
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("%s is %s, want %s", selector, got, want)
		}
	}
}

func TestGroupsKeepTheIdentityOfARecord(t *testing.T) {
	w := scenariotest.Decode(t, systems.Builtin(), shop).Variants[0].Build(sim.Options{Seed: 1})
	var waiting []int64
	for _, at := range []time.Duration{2 * time.Second, 6 * time.Second} {
		if err := w.Engine.Run(sim.Start.Add(at)); err != nil {
			t.Fatal(err)
		}
		waiting = append(waiting, w.System("events").(interface{ Waiting() int64 }).Waiting())
	}
	if waiting[0] == 0 || waiting[1] != 0 {
		t.Errorf("before the groups have formed and at the end, %v records wait", waiting)
	}
	o := w.Observe()
	var want, got [][2]uint64
	for _, op := range o.Asked("events") {
		want = append(want, [2]uint64{uint64(op.Arg), op.Key}, [2]uint64{uint64(op.Arg) + 1, op.Key})
	}
	for _, op := range o.Asked("db") {
		if op.Verb == ask.Write {
			got = append(got, [2]uint64{uint64(op.ID.Operation()), op.Key})
		}
	}
	slices.SortFunc(got, func(a, b [2]uint64) int { return slices.Compare(a[:], b[:]) })
	if len(want) == 0 || !slices.Equal(got, want) {
		t.Errorf("the store was asked for %v, want %v", got, want)
	}
}

func TestSurvivesTheLossOfAnyZone(t *testing.T) {
	for _, site := range []string{"A", "B", "C"} {
		scenariotest.Expect(t, systems.Builtin(), shop, "lost(events) = 0; yield(late) > 95%; handled(events) > 300", "faults.zone={crash: "+site+", at: 5s}", "measure={to: 90s, report: []}",
			"systems.events.groups={billing: {consumers: 3}, mail: null}", "load.users={open: 5/s, to: 80s}", "load.late={calls: events, open: 2/s, keys: uniform(100), from: 60s}")
	}
}

// A producer may ask dead brokers for the new leader, and meanwhile send to the old one again.
func TestProducerWaitsOnceForADeadLeader(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), shop, "yield(users) = 100%", "sites={A: 9, B: 1, C: 1}", "systems.events.groups=null",
		"faults.zone={crash: A, at: 2s}", "load.users={open: 5/s, to: 50s}", "measure={from: 45s, to: 50s, report: []}")
}

func TestNoLeaderWithoutControllers(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), shop, "yield(users, before leader) = 100%; count(new-leader, events) = 0",
		"faults={quorum: {crash: events.controller1+events.controller2, at: 1s}, leader: {crash: events.partition1.leader, at: 10s}}", "measure.to=40s", "load.users.to=4s")
}

// A follower that has crashed holds up acks: all until it is fenced, and one that is cut off from its leader until it lags.
func TestDeadFollowerStaysInSync(t *testing.T) {
	for fault, bounds := range map[string][2]string{"crash: events.B1": {"6.8s", "9.1s"}, "partition: [events.A1, events.B1]": {"29s", "45.1s"}} {
		scenariotest.Expect(t, systems.Builtin(), shop, fmt.Sprintf("latency(users, p100) > %s; latency(users, p100) < %s", bounds[0], bounds[1]),
			"systems.events={partitions: 1, groups: null}", "faults.f={"+fault+", at: 3s}", "load.users.deadline=1m", "measure.report=[]")
	}
}

func TestWrongSettingsAreRefused(t *testing.T) {
	for setting, want := range map[string]string{
		"systems.events.replicas=7":                          "need as many brokers",
		"systems.events.min-insync=4":                        "can never be in sync",
		"systems.events.controllers=0":                       "from 1 to 9, not 0",
		"systems.events.broker-session=1s":                   "between two heartbeats",
		"systems.events.groups.team2={}":                     "choose another name",
		"systems.events.groups.broker={}":                    "choose another name",
		"systems.events.groups.mail.consumers=0":             "has no consumer",
		"systems.events.groups.mail.calls.db.do=publish":     "publish",
		"systems.events.groups.mail.calls.db.fallback=true":  "on-failure: skip",
		"faults.f={crash: events.partition3.leader, at: 1s}": "partition3",
		`measure.report=["backlog(events, post)"]`:           "no consumer group \"post\"",
	} {
		if _, err := decode.File("shop", []byte(shop), []string{setting}, systems.Builtin()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}

// A consumer whose calls fail reads its records again, and so loses what expires meanwhile.
func TestRetentionEndsDuringRetries(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), `
systems:
  events: {kind: log, brokers: 1, retention: 2s, groups: {g: {calls: {w: {timeout: 1s}}}}}
  w: {kind: service}
load: {users: {calls: events, open: 5/s, arrivals: constant, from: 6s, to: 8s}}
faults: {out: {kill: w, at: 5s, for: 15s}}
measure: {to: 25s}
`, "lost(events, expired) >= 9; handled(events) = 0")
}

func TestEndlessRebalancesDoNotDrain(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), `
systems: {events: {kind: log, brokers: 1, groups: {g: {service: 1s, poll-interval: 5s, commit: after}}}}
load: {users: {calls: events, open: 10/s, arrivals: constant, from: 1s, to: 2.05s}}
measure: {to: 20m}
`, "not drains(events); repeated(events) = 10")
}

func TestKnownLossNeedsNoLeader(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), `
systems: {events: {kind: log, brokers: 3, groups: {g: {on-failure: skip, calls: {w: {}}}}}, w: {kind: service, errors: 100%}}
load: {users: {calls: events, open: 5/s, to: 9s}}
faults: {f: {kill: events.leader, at: 18s}}
measure: {to: 20s}
`, "lost(events) > 30")
}
