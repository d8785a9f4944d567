package fates_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
	"nines/workloads/measure"
)

// Systems that many cases have. The load calls front, and the fault kills last.
const (
	lastService = "last: {kind: service}"
	lastStore   = "last: {kind: primary, replicas: 1}"
	lastLedger  = "last: {kind: ledger}"
	viaQueue    = "mid: {kind: queue, calls: {last: {}}}, " + lastService
	givesUp     = "kind: queue, deliveries: 1, requeue: 0s, count-refusals: true"
	oneBroker   = "kind: log, brokers: 1, partitions: 1"
)

// fateCases say what becomes of all work once last is dead. Before that, all of it is done.
var fateCases = []struct {
	name, systems, load string
	want                fates.Fate
}{
	{"a call", "front: {kind: service, calls: {last: {}}}, " + lastService, "", fates.Failed},
	{"a queue", "front: {kind: queue, calls: {last: {}}}, " + lastService, "", fates.Waiting},
	{"a limit", "front: {kind: queue, calls: {last: {}}}, " + lastService, "fulfil-within: 2s", fates.Late},
	{"dead letters", "front: {" + givesUp + ", calls: {last: {}}}, " + lastService, "", fates.Lost},
	{"two queues", "front: {kind: queue, calls: {mid: {}}}, " + viaQueue, "", fates.Waiting},
	{"a queue that nobody reads", "front: {kind: queue}, " + lastService, "", fates.Done},
	{"a log that nobody reads", "front: {" + oneBroker + "}, " + lastService, "", fates.Done},
	{"one of two groups", "front: {" + oneBroker + ", groups: {a: {}, b: {calls: {last: {}}}}}, " + lastService, "", fates.Waiting},
	{"a group that skips", "front: {" + oneBroker + ", groups: {a: {on-failure: skip, calls: {last: {}}}}}, " + lastService, "", fates.Lost},
	{"retention", "front: {" + oneBroker + ", retention: 3s, groups: {a: {initial-delay: 0s, calls: {last: {}}}}}, " + lastService, "", fates.Lost},
	{"an accepted order", "front: {kind: saga, wait: false, steps: {last: {}}}, " + lastLedger, "", fates.Failed},
	{"a persistent step", "front: {kind: saga, wait: false, steps: {last: {persist: true}}}, " + lastLedger, "", fates.Waiting},
	{"an outbox", "front: {kind: saga, outbox: true, publish: {last: {}}}, last: {kind: queue}", "", fates.Waiting},
	{"no outbox", "front: {kind: saga, outbox: false, publish: {last: {}}}, last: {kind: queue}", "", fates.Lost},
	{"a step through a queue", "front: {kind: saga, steps: {pay: {}, mid: {}}}, pay: {kind: ledger}, " + viaQueue, "", fates.Waiting},
	{"a fallback for a write", "front: {kind: service, calls: {last: {fallback: true}}}, " + lastStore, "", fates.Lost},
	{"a fallback for a read", "front: {kind: service, calls: {last: {do: read, timeout: 200ms, fallback: true}}}, " + lastStore, "", fates.Degraded},
	{"a fallback for a service", "front: {kind: service, calls: {last: {fallback: true}}}, " + lastService, "", fates.Degraded},
	{"a fallback for a service that only reads", "front: {kind: service, calls: {last: {fallback: true}}}, last: {kind: service, calls: {db: {do: read}}}, db: {kind: primary, replicas: 1}", "", fates.Degraded},
	{"a fallback of the load", "front: {kind: service, calls: {last: {}}}, " + lastStore, "fallback: true", fates.Lost},
	{"a fallback behind a queue", "front: {kind: queue, calls: {mid: {}}}, mid: {kind: service, calls: {last: {timeout: 200ms, fallback: true}}}, " + lastStore, "", fates.Lost},
	{"a spare store", "front: {kind: service, calls: {last: {timeout: 200ms, fallback: spare}}}, spare: {kind: primary, replicas: 1}, " + lastStore, "", fates.Done},
	{"a spare that keeps nothing", "front: {kind: service, calls: {last: {timeout: 200ms, fallback: spare}}}, spare: {kind: service}, " + lastStore, "", fates.Lost},
	{"a queue as the spare", "front: {kind: service, calls: {last: {timeout: 200ms, fallback: spare}}}, spare: {kind: queue, calls: {last: {}}}, " + lastStore, "", fates.Waiting},
	{"a call that nobody waits for", "front: {kind: service, calls: {last: {wait: false}}}, " + lastService, "", fates.Lost},
	{"the same, with the identity of the next operation", "front: {kind: service, calls: {db: {}, mid: {}}}, db: {kind: primary, replicas: 1}, mid: {kind: service, calls: {last: {wait: false}}}, " + lastService, "", fates.Lost},
	{"the same, but optional", "front: {kind: service, calls: {last: {wait: false, optional: true}}}, " + lastService, "", fates.Degraded},
	{"an optional write", "front: {kind: service, calls: {last: {timeout: 200ms, optional: true}}}, " + lastStore, "", fates.Degraded},
	{"work behind an optional call", "front: {kind: service, calls: {jobs: {optional: true}}}, jobs: {kind: queue, calls: {mid: {}}}, " + viaQueue, "", fates.Degraded},
}

// workScenario has a second load, whose operations have the identities in between.
func workScenario(t *testing.T, systemsText, load string, settings ...string) *experiments.Scenario {
	t.Helper()
	systemsText = strings.ReplaceAll(systemsText, "{fallback: true}", "{timeout: 200ms, fallback: true}")
	text := fmt.Sprintf(`
systems: {%s, aside: {kind: service}}
load:
  users: {calls: front, open: 30/s, reads: 0%%, keys: uniform(1000000), %s}
  others: {calls: aside, open: 60/s}
faults: {death: {kill: last, at: 10s}}
measure: {to: 20s, drain: 5s, report: [fulfilled(users), "fulfilled(users+others, writes, during death)"]}`, systemsText, load)
	f, err := decode.File("test.yaml", []byte(text), settings, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	return f.Variants[0]
}

func observeWork(t *testing.T, s *experiments.Scenario) *experiments.Observation {
	t.Helper()
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// wantFate checks all operations that a load began between two seconds.
func wantFate(t *testing.T, o *experiments.Observation, load string, from, to sim.Time, want fates.Fate) {
	t.Helper()
	var counts, only fates.Counts
	for _, fate := range fates.Fates(o, load, measure.Window{From: from * 1e9, To: to * 1e9}) {
		counts.Add(fate)
		only.Add(want)
	}
	if counts != only || counts[want] == 0 {
		t.Errorf("%s from second %d: the fates are %v, and all should be %v", load, int64(from), counts, want)
	}
}

func TestWorkIsFollowedToItsEnd(t *testing.T) {
	tier.Middle(t)
	for _, c := range fateCases {
		t.Run(c.name, func(t *testing.T) {
			s := workScenario(t, c.systems, c.load)
			o := observeWork(t, s)
			wantFate(t, o, "users", 3, 8, fates.Done)
			wantFate(t, o, "users", 10, 13, c.want)
			wantFate(t, o, "others", 0, 20, fates.Done)
			hidden := !c.want.Fulfilled() && c.want != fates.Failed
			if hidden && !fates.Differs(s, "users") || fates.Differs(s, "others") {
				t.Error("Differs does not foresee that")
			}

			unfollowed := *s
			unfollowed.Measures, unfollowed.Series = nil, nil
			if plain := observeWork(t, &unfollowed); plain.Follower() != nil || plain.Digest != o.Digest {
				t.Error("following the work has changed the run")
			}
		})
	}
}

func TestLongRunsCountTheSameFates(t *testing.T) {
	tier.Middle(t)
	for _, c := range fateCases {
		s := workScenario(t, c.systems, c.load, "faults.death.for=4s")
		kept := observeWork(t, s)
		s.Cap, s.Measures[0].Measure = 1, s.Measures[1].Measure // only the first asks for histories
		gathered := observeWork(t, s)
		for _, m := range s.Measures {
			got, want := m.Evaluate(gathered), m.Evaluate(kept)
			if !gathered.Gathered || got.Num != want.Num || got.Den != want.Den || got.Open != want.Open {
				t.Errorf("%s: %s is %+v if gathered (%v), and otherwise %+v", c.name, m.Text, got, gathered.Gathered, want)
			}
		}
	}
}

func TestWorkThatIsCaughtUpOnIsLateOnlyWithALimit(t *testing.T) {
	const queued = "front: {kind: queue, calls: {last: {}}}, " + lastService
	wantFate(t, observeWork(t, workScenario(t, queued, "", "faults.death.for=6s")), "users", 0, 20, fates.Done)
	o := observeWork(t, workScenario(t, queued, "fulfil-within: 3s", "faults.death.for=6s"))
	wantFate(t, o, "users", 10, 13, fates.Late)
	wantFate(t, o, "users", 15, 20, fates.Done)
}

func TestDeclinedWorkIsLeftOut(t *testing.T) {
	for _, front := range []string{"{kind: service, calls: {last: {}}}", "{kind: queue, calls: {last: {}}}", "{kind: saga, wait: false, steps: {last: {}}}"} {
		for declines, unknown := range map[string]bool{"50%": false, "97%": true} {
			s := workScenario(t, "front: "+front+", last: {kind: ledger, declines: "+declines+"}", "", "faults.death.kill=aside")
			o := observeWork(t, s)
			q, offered := s.Measures[0].Evaluate(o), int64(len(o.Loads[0].Operations))
			if q.Unknown != unknown || q.Num != q.Den || !unknown && (q.Den < offered*4/10 || q.Den > offered*6/10) {
				t.Errorf("%s with %s declined: %+v of %d", front, declines, q, offered)
			}
		}
	}
}

func TestAResultCanSayNo(t *testing.T) {
	for _, front := range []string{"service", "queue"} {
		systems := "front: {kind: " + front + ", calls: {last: {do: buy, timeout: 1s}}}, last: {kind: multi, data: stock, stock: 1}"
		wantFate(t, observeWork(t, workScenario(t, systems, "", "faults.death.kill=aside", "load.users.keys=uniform(1)")), "users", 5, 20, fates.Declined)
	}
}

func TestWipedWritesAreNotFulfilled(t *testing.T) {
	for front, want := range map[string]fates.Fate{
		"service, calls: {last: {}}":               fates.Lost,
		"queue, calls: {last: {timeout: 1s}}":      fates.Lost,
		"saga, steps: {last: {}}":                  fates.Lost,
		"service, calls: {last: {optional: true}}": fates.Done,
	} {
		for _, store := range []string{lastStore, lastLedger, "last: {kind: raft, replicas: 1}"} {
			t.Run(front+" "+store, func(t *testing.T) {
				o := observeWork(t, workScenario(t, "front: {kind: "+front+"}, "+store, "", "faults.death={kill: ~, amnesia: last, for: 1s}"))
				wantFate(t, o, "users", 3, 9, want)
				wantFate(t, o, "users", 18, 20, fates.Done)
			})
		}
	}
}
