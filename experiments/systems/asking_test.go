package systems_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/replication/register"
	"nines/sim"
	"nines/sim/tier"
)

// shop has web servers, a payment service, and a store that people see through the
// web servers.
const shop = `
systems:
  web: {kind: service, machines: 3, threads: 50, service: exponential(10ms), calls: {db: {timeout: 300ms, retry: 2, breaker: resilience4j}, pay: {timeout: 1s, fallback: true}}}
  pay: {kind: service, machines: 2, service: exponential(20ms)}
  db:  {kind: primary, replicas: 3, ack: one}
load:    {users: {calls: web, open: 60/s, reads: 90%, keys: zipf(1000, 1.1), surge: {at: 60s, for: 10s, times: 5}, deadline: 1s}}
faults:
  limp:  {slow: pay, factor: 10, at: 60s, for: 30s}
  wear:  {crash: each(db), life: exponential(90d), repair: exponential(1h)}
measure: {run: terminating, to: 300s}
expect:  [linearizable(db), linearizable(users), "yield(users, before limp) >= 99.9%"]
`

// Which store stands behind the web servers is said in one line, whether nines ships
// it or not. Nothing else in the scenario knows.
func TestAnyStoreStandsBehindAService(t *testing.T) {
	tier.Middle(t)
	const line = "db:  {kind: primary, replicas: 3, ack: one}"
	for _, db := range []string{line, "db: {kind: register, replicas: 3}", "db: {kind: single, replicas: 3}"} {
		f := scenariotest.Decode(t, vocabulary(), strings.Replace(shop, line, db, 1))
		r, err := run.Execute(f, run.Options{Seed: 1, Replications: 1})
		if err != nil {
			t.Fatal(err)
		}
		if claims := r.Claims(); len(claims) != 3 {
			t.Errorf("%s: %d expectations", db, len(claims))
		}
		for _, claim := range r.Claims() {
			if claim.Status != run.Met {
				t.Errorf("%s: %s is %v", db, claim.Text, claim.Status)
			}
		}
	}
}

// A variant changes the kind of a store and need not take back what only the old kind
// knows.
func TestAVariantHasAnotherKindOfStore(t *testing.T) {
	for _, setting := range []string{"systems.db={kind: register}", "systems.db.kind=register"} {
		f := scenariotest.Decode(t, systems.Builtin(), shop, setting)
		if db := f.Variants[0].System("db"); db.Kind.Kind != "register" || db.Options.Places().Machines() != 3 {
			t.Errorf("%s: a %s of %d machines", setting, db.Kind.Kind, db.Options.Places().Machines())
		}
	}
	_, err := decode.File("shop.yaml", []byte(shop), []string{"systems.db={kind: register, ack: all}"}, systems.Builtin())
	if err == nil || !strings.Contains(err.Error(), `unknown key "ack"`) {
		t.Errorf("what a variant says itself is read: %v", err)
	}
}

// liar answers reads from its own copy, which lags behind those of the others.
type liar struct{ values map[uint64]uint64 }

// told is a write on its way to another copy.
type told struct{ register.Write }

func (told) Kind() string { return "told" }

func (l *liar) Start(*nodes.Env) { l.values = make(map[uint64]uint64) }

func (l *liar) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	switch m := m.(type) {
	case told:
		l.values[m.Key] = m.Value
	case register.Read:
		env.Reply(register.Result{Outcome: register.Done, Value: l.values[m.Key]})
	case register.Write:
		l.values[m.Key] = m.Value
		env.Reply(register.Result{Outcome: register.Done})
		for peer := range env.Peers() {
			env.Send(peer, told{m})
		}
	}
}

// judgements runs a scenario once and returns what it reports, by name.
func judgements(t *testing.T, registry *experiments.Registry, text string) (map[string]experiments.Quantity, *experiments.Observation) {
	t.Helper()
	s := scenariotest.Decode(t, registry, text).Variants[0]
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	all := make(map[string]experiments.Quantity)
	for _, m := range s.Measures {
		all[m.Text] = m.Evaluate(o)
	}
	return all, o
}

// A store that lies is caught from both ends, and each witness names who was told the
// lie: the web servers and a load that asks the store itself, or the users.
func TestBothEndsCatchALie(t *testing.T) {
	registry := systems.Builtin()
	registry.Systems = append(registry.Systems, systems.Store("liar", "Copies that lag.", func() nodes.Protocol { return new(liar) }))
	told, _ := judgements(t, registry, `
systems:
  web: {kind: service, machines: 3, calls: {db: {}}}
  db: {kind: liar, replicas: 3}
load:
  users: {calls: web, open: 300/s, keys: uniform(3)}
  reports: {calls: db, open: 30/s, keys: uniform(3), reads: 100%}
measure: {to: 20s, report: [linearizable(db), linearizable(users)]}
`)
	for measure, askers := range map[string]string{"linearizable(db)": "web reports", "linearizable(users)": "users reports"} {
		q := told[measure]
		if q.Verdict != experiments.Violated || len(q.Witness) == 0 {
			t.Errorf("%s is %v, with a witness of %d operations", measure, q.Verdict, len(q.Witness))
		}
		for _, op := range q.Witness {
			if !strings.Contains(askers, op.Group) {
				t.Errorf("%s: %q has asked:\n%s", measure, op.Group, q.Witness)
			}
		}
	}
}

// A load is judged by what its own clients were told. Others see the same store through
// a cache that knows nothing of all writes, and that is no fault of those who ask the
// store itself.
func TestALoadIsNotToBlameForWhatOthersWereTold(t *testing.T) {
	told, _ := judgements(t, systems.Builtin(), `
systems:
  fast: {kind: cache, ttl: 5s, calls: {db: {}}}
  db: {kind: register, replicas: 3}
load:
  careful: {calls: db, open: 100/s, keys: uniform(3)}
  hasty: {calls: fast, open: 100/s, keys: uniform(3)}
measure: {to: 20s, report: [linearizable(db), linearizable(careful), linearizable(hasty)]}
`)
	for measure, want := range map[string]experiments.Verdict{
		"linearizable(db)": experiments.Holds, "linearizable(careful)": experiments.Holds, "linearizable(hasty)": experiments.Violated,
	} {
		if q := told[measure]; q.Verdict != want {
			t.Errorf("%s is %v:\n%s", measure, q.Verdict, q.Witness)
		}
	}
}

// What people see of a queue is judged as a queue. A message that was published twice,
// because the first answer was late, comes again when it has been acknowledged.
func TestALoadIsJudgedByTheModelOfItsSystem(t *testing.T) {
	told, _ := judgements(t, systems.Builtin(), `
links: {default: "mixture(95%: 1ms, 5%: uniform(50ms, 300ms))"}
systems: {jobs: {kind: queue}}
load:
  users: {calls: jobs, open: 100/s, timeout: 20ms, retry: {times: 3, base: 1ms}, asks: {publish: 30%, receive: 35%, acknowledge: 35%}}
measure: {to: 20s, report: [linearizable(jobs), linearizable(users)]}
`)
	if q := told["linearizable(jobs)"]; q.Verdict != experiments.Holds {
		t.Errorf("the queue is accused: %s\n%s", q.Reason, q.Witness)
	}
	if q := told["linearizable(users)"]; q.Verdict != experiments.Violated || len(q.Witness) == 0 {
		t.Errorf("nobody noticed: %v", q.Verdict)
	}
}

// Without a model nobody knows what a verb means, so "no violation" would say nothing.
func TestOwnVerbsAreNotJudgedWithoutAModel(t *testing.T) {
	const text = "systems: {jobs: {kind: queue}}\nload: {users: {calls: jobs, open: 10/s}}\nmeasure: {to: 1s}\n"
	registry := systems.Builtin()
	registry.System("queue").Model = nil
	scenariotest.Decode(t, registry, text) // the usual report does not ask for it
	for _, of := range []string{"jobs", "users"} {
		_, err := decode.File("jobs.yaml", []byte(text+"expect: [linearizable("+of+")]"), nil, registry)
		if err == nil || !strings.Contains(err.Error(), "no model") {
			t.Errorf("%s: %v", of, err)
		}
	}
}

// The first attempt of a write is late: it arrives after the second one, and after
// somebody else's write, which it undoes. The store did what it was asked for, in some
// order. People see a value come back that had been replaced.
func TestALateAttemptIsNoFaultOfTheStore(t *testing.T) {
	told, _ := judgements(t, systems.Builtin(), `
links: {default: "mixture(95%: 1ms, 5%: uniform(50ms, 300ms))"}
systems:
  web: {kind: service, machines: 2, calls: {db: {timeout: 20ms, retry: {times: 3, base: 1ms}}}}
  db: {kind: register, replicas: 1}
load: {users: {calls: web, open: 100/s, keys: uniform(3)}}
measure: {to: 20s, report: [linearizable(db), linearizable(users)]}
`)
	if q := told["linearizable(db)"]; q.Verdict != experiments.Holds {
		t.Errorf("the store is accused: %s\n%s", q.Reason, q.Witness)
	}
	if q := told["linearizable(users)"]; q.Verdict != experiments.Violated || len(q.Witness) == 0 {
		t.Errorf("nobody noticed: %v", q.Verdict)
	}
}

// forgetful keeps values on one machine, and leaves the first attempt of every fifth
// write without an answer. When it comes again it may know it, or write once more.
type forgetful struct {
	values map[uint64]uint64
	writes int
	known  map[ask.ID]bool // by operation; nil: none
}

func (f *forgetful) Start(*nodes.Env) { f.values = make(map[uint64]uint64) }

func (f *forgetful) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	w, writes := m.(register.Write)
	if !writes {
		env.Reply(register.Result{Outcome: register.Done, Value: f.values[m.(register.Read).Key]})
		return
	}
	id := ask.ID(w.ID)
	if again := f.known[id.Operation()]; !again {
		f.values[w.Key] = w.Value
	}
	if f.known != nil {
		f.known[id.Operation()] = true
	}
	if f.writes++; f.writes%5 > 0 || id != id.Operation() {
		env.Reply(register.Result{Outcome: register.Done})
	}
}

// A store of one's own may remember identities without a word about it. Then the retry of
// a write that has been replaced changes nothing, and nobody is told anything untrue.
func TestAStoreOfOnesOwnMayRememberIdentities(t *testing.T) {
	for _, remembers := range []bool{true, false} {
		registry := systems.Builtin()
		registry.Systems = append(registry.Systems, systems.Store("forgetful", "It does not answer all.", func() nodes.Protocol {
			if remembers {
				return &forgetful{known: make(map[ask.ID]bool)}
			}
			return new(forgetful)
		}))
		told, _ := judgements(t, registry, `
systems:
  web: {kind: service, machines: 3, calls: {db: {timeout: 50ms, retry: 2}}}
  db: {kind: forgetful, replicas: 1}
load: {users: {calls: web, open: 100/s, keys: uniform(5)}}
measure: {to: 20s, report: [linearizable(db), linearizable(users)]}
`)
		if q := told["linearizable(db)"]; q.Verdict != experiments.Holds {
			t.Errorf("remembers %v, and is accused: %s\n%s", remembers, q.Reason, q.Witness)
		}
		if q := told["linearizable(users)"]; (q.Verdict == experiments.Holds) != remembers {
			t.Errorf("remembers %v, and to the users it is %v", remembers, q.Verdict)
		}
	}
}

// While the store is down a fallback answers in its place. That serves the users, and
// says nothing of what the store has: no check may take "nothing" for a value.
func TestFallbacksServeAndAreNotJudged(t *testing.T) {
	const scenario = `
systems:
  web: {kind: service, calls: {db: {timeout: 100ms, fallback: true}}}
  db: {kind: register, replicas: 3}
load: {users: {calls: web, open: 100/s, keys: uniform(3)}}
faults: {outage: {crash: db, at: 5s, for: 5s}}
measure: {to: 15s, report: ["yield(users, during outage)", linearizable(db), linearizable(users)]}
`
	told, o := judgements(t, systems.Builtin(), scenario)
	if q := told["yield(users, during outage)"]; q.Num != q.Den || q.Den < 400 {
		t.Errorf("with fallbacks %d of %d were served", q.Num, q.Den)
	}
	for _, measure := range []string{"linearizable(db)", "linearizable(users)"} {
		if q := told[measure]; q.Verdict != experiments.Holds {
			t.Errorf("%s: %s\n%s", measure, q.Reason, q.Witness)
		}
	}
	stoodIn := 0
	for _, op := range o.Load("users").Ops {
		if op.Degraded {
			stoodIn++
		}
	}
	if stoodIn < 400 {
		t.Errorf("users know of %d fallbacks", stoodIn)
	}
	told, _ = judgements(t, systems.Builtin(), strings.Replace(scenario, ", fallback: true", "", 1))
	if q := told["yield(users, during outage)"]; q.Num != 0 {
		t.Errorf("without fallbacks %d of %d were served", q.Num, q.Den)
	}
}

// What is wrong with a graph of calls is said once, in words that lead to what is right.
func TestWrongCallsAreToldOnce(t *testing.T) {
	for calls, want := range map[string]string{
		"calls: {pay: {}}":                          "system \"pay\" calls itself (pay → web → pay): these calls would never end",
		"calls: {pay: {}}, errors: 1%, machines: 2": "\"pay\" calls itself (pay → web → pay)",
		"calls: [[pay]]":                            "such as {db: {}} or {db: {timeout: 300ms}}, found a list",
		"calls: [{to: pay}]":                        "such as {db: {}} or {db: {timeout: 300ms}}, found a list",
		"calls: {db: {do: charge}}":                 "system \"db\" does not support the operation charge, only read or write",
		"calls: {db: {do: publish}}":                "system \"db\" does not support the operation publish, only read or write",
	} {
		_, err := decode.File("web.yaml", []byte(strings.Replace(`
systems:
  web: {kind: service, CALLS}
  pay: {kind: service, calls: {web: {}, db: {}}}
  db: {kind: register, replicas: 3}
load: {users: {calls: web, open: 10/s}}
measure: {to: 5s}
`, "CALLS", calls, 1)), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "errors in") {
			t.Errorf("%s: %v, want only %q", calls, err, want)
		}
	}
}

// A measure that several kinds of systems have is refused to others by naming them all.
func TestWhoHasAMeasureIsTold(t *testing.T) {
	_, err := decode.File("db.yaml", []byte(`
systems: {db: {kind: service}}
load: {users: {calls: db, open: 10/s}}
measure: {to: 5s, report: [lost(db)]}
`), nil, systems.Builtin())
	if want := "\"db\" is a service: only a register, a primary, a quorum, "; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%v, want %q", err, want)
	}
}

// A cut between two tiers is a cut also where a load balancer stands between them.
func TestNoMessageGoesAroundACutOverABalancer(t *testing.T) {
	for _, behind := range []string{"{kind: service, machines: 3}", "{kind: service}", "{kind: primary, replicas: 3}", "{kind: primary, replicas: 3, route: {kind: balancer}}"} {
		for _, cut := range []string{"partition: [web, api]", "partition: api", "degrade: [web, api], loss: 100%"} {
			told, _ := judgements(t, systems.Builtin(), `
systems:
  web: {kind: service, machines: 2, calls: {api: {timeout: 300ms}}}
  api: `+behind+`
load: {users: {calls: web, open: 50/s}}
faults: {cut: {`+cut+`, at: 5s, for: 5s}}
measure: {to: 15s, report: ["yield(users, during cut)", "yield(users, before cut)"]}
`)
			if q := told["yield(users, during cut)"]; q.Num != 0 || q.Den < 150 {
				t.Errorf("%s, %s: %d of %d requests were served", behind, cut, q.Num, q.Den)
			}
			if q := told["yield(users, before cut)"]; q.Num != q.Den {
				t.Errorf("%s: without a cut %d of %d requests were served", behind, q.Num, q.Den)
			}
		}
	}
}

// Shares that cannot be read come to nothing, and that is no second error.
func TestWrongSharesAreToldOnce(t *testing.T) {
	for asks, want := range map[string]string{
		"50%":                      "found a text",
		"{reed: 100%}":             `did you mean "read"?`,
		"{read: 200%}":             "200% is outside 0% to 100%",
		"{read: 50%, write: 40%}":  "the shares add up to 90%",
		"{read: 50%, publish: 9%}": `there is no operation of db "publish"`,
	} {
		_, err := decode.File("db.yaml", []byte(`
systems: {db: {kind: register, replicas: 3}}
load: {users: {calls: db, open: 10/s, asks: `+asks+`}}
measure: {to: 5s}
`), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "errors in") {
			t.Errorf("%s: %v, want only %q", asks, err, want)
		}
	}
}

// A kept scenario has its defaults written out. They must not contradict what a load
// says itself, or nobody can read the results again.
func TestKeptLoadsCanBeReadAgain(t *testing.T) {
	for _, load := range []string{
		"calls: db, open: 10/s, asks: {read: 80%, compare-and-set: 20%}",
		"like: users, asks: {read: 100%}",
		"like: users, open: ~, closed: {clients: 2}",
		"like: users, open: ~, script: [{at: 100ms, read: 1}]",
	} {
		text := "systems: {db: {kind: primary, replicas: 3}}\nload: {users: {calls: db, open: 10/s}, others: {" + load + "}}\nmeasure: {to: 1s}\n"
		kept := document.Print(scenariotest.Decode(t, systems.Builtin(), text).Tree)
		_, first := judgements(t, systems.Builtin(), text)
		if _, again := judgements(t, systems.Builtin(), string(kept)); again.Digest != first.Digest {
			t.Errorf("%s: the kept scenario is another one:\n%s", load, kept)
		}
	}
}

// Each floor of these calls doubles the ways to the store. Looking for calls without an
// end must not go them all.
func TestManyWaysAreReadInTime(t *testing.T) {
	text := "systems:\n  db: {kind: register, replicas: 1}\n  left40: {kind: service, calls: {db: {}}}\n  right40: {kind: service, calls: {db: {}}}\n"
	for floor := range 40 {
		for _, side := range []string{"left", "right"} {
			text += fmt.Sprintf("  %s%d: {kind: service, calls: {left%d: {}, right%d: {do: write}}}\n", side, floor, floor+1, floor+1)
		}
	}
	scenariotest.Decode(t, systems.Builtin(), text+"load: {users: {calls: left0, open: 10/s}}\nmeasure: {to: 5s}\n")
}

// What a request leads to on several ways are operations of their own, even if two of
// them ask one store for the same: no check could tell them apart, and a queue would
// take one message for the other.
func TestEachWayToAStoreHasIdentitiesOfItsOwn(t *testing.T) {
	told, o := judgements(t, systems.Builtin(), `
systems:
  web: {kind: service, calls: {pay: {retry: 2}, db: {}, bill: {}, jobs: {do: publish}}}
  pay: {kind: service, errors: 20%, calls: {log: {}}}
  bill: {kind: service, calls: {log: {}}}
  log: {kind: service, calls: {db: {do: write}, jobs: {do: publish}}}
  jobs: {kind: queue}
  db: {kind: register, replicas: 1}
load: {users: {calls: web, open: 50/s}, others: {calls: db, open: 50/s}}
measure: {to: 5s, report: [linearizable(db), linearizable(jobs)]}
`)
	for measure, q := range told {
		if q.Unit == experiments.Judgement && q.Verdict != experiments.Holds {
			t.Errorf("%s: %s\n%s", measure, q.Reason, q.Witness)
		}
	}
	for _, store := range []string{"db", "jobs"} {
		seen := make(map[ask.Value]bool)
		for _, op := range o.Asked(store) {
			if op.Verb.Mutates && seen[op.Arg] {
				t.Fatalf("%s is asked for %v twice", store, op)
			}
			seen[op.Arg] = op.Verb.Mutates
		}
		if len(seen) < 500 {
			t.Errorf("%s has seen %d values", store, len(seen))
		}
	}
}

// A service of several machines is asked through its load balancer, which is at one site.
// Clients elsewhere who stay at their own have nobody to ask.
func TestWhoStaysAtASiteNeedsTheBalancerThere(t *testing.T) {
	for load, want := range map[string]string{
		"at: A, pinned: true, open: 10/s":       "",
		"at: B, pinned: true, open: 10/s":       "system \"web\" has no machine at site \"B\" that the clients there can call: its load balancer is at site \"A\"",
		"script: [{at: 1s, site: B, write: 7}]": "system \"web\" has no machine at site \"B\" that the clients there can call: its load balancer is at site \"A\"",
	} {
		_, err := decode.File("web.yaml", []byte(`
sites: {A: 1, B: 1}
systems: {web: {kind: service, machines: {A: 1, B: 1}, balancer: A}}
load: {users: {calls: web, `+load+`}}
measure: {to: 5s}
`), nil, systems.Builtin())
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", load, err, want)
		}
	}
}
