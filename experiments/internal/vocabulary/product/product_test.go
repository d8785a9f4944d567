package product_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

func scenario(system string) string {
	return "systems: {db: " + system + "}\nload: {users: {calls: db, open: 20/s, keys: uniform(5)}}\nmeasure: {to: 5s}\n"
}

func TestShippedFiles(t *testing.T) {
	registry := systems.Builtin()
	for _, p := range product.All(registry) {
		if slices.Contains([]string{p.Version, p.About, p.Measured, p.Example}, "") || p.Differences == nil {
			t.Errorf("%s is not fully described", p.Name)
		}
		for _, s := range p.Settings {
			if s.Doc == "" || s.Source == "" {
				t.Errorf("%s: %s needs a doc and a source", p.Name, s.Name)
			}
		}
		// Under another name, the faults in its conditions are checked too.
		if r := new(document.Reader); product.Read(r, registry, "copy", p.Tree) == nil {
			t.Error(r.Err())
		}
		for _, machines := range []int{1, 2, 3, 5} {
			size := fmt.Sprintf("sites={A: %d}", machines)
			if met := product.Met(scenariotest.Observe(t, registry, scenario("{kind: "+p.Name+"}"), size)); met != nil {
				t.Errorf("a calm run of %s with %s meets %q", p.Name, size, met)
			}
		}
	}
}

func TestSettingsBecomeKeys(t *testing.T) {
	const dotted = "{kind: zookeeper, settings: {zookeeper.session.timeout: 5000}}"
	for _, c := range []struct{ system, change, key, want, warning string }{
		{dotted, "", "session", "5s", ""},
		{dotted, "systems.db.settings.zookeeper.session.timeout=6s", "session", "6s", ""},
		{dotted, "systems.db={settings: {SESSIONTIMEOUT: 7000}}", "session", "7s", ""},
		{dotted, "systems.db.settings.zookeeper.session.timeout=~", "session", "30s", ""},
		{dotted, "systems.db.session=9s", "session", "9s", "it has no effect"},
		{dotted, "systems.db.kind=cassandra", "repair", "blocking", ""},
		{dotted, "systems.db={kind: cassandra, replicas: 3, settings: {num_tokens: 4}}", "tokens", "4", ""},
		{dotted, "systems.db.kind=coordinator", "session", "10s", ""},
		{"{like: first}, first: " + dotted, "", "session", "5s", ""},
		{"{like: first, kind: cassandra}, first: {kind: zookeeper, settings: {tickTime: 2000}}", "", "repair", "blocking", ""},
		{"{kind: zookeeper, settings: {tickTime: 1000}}", "", "session", "20s", ""},
		{"{kind: postgres, replicas: 2, settings: {bootstrap: {dcs: {loop_wait: 3}}}}", "", "heartbeat", "3s", ""},
		{"{kind: postgres, replicas: 2, settings: {etcd: {loop_wait: 3}}}", "", "heartbeat", "10s", "etcd.loop_wait is not modelled"},
		{"{kind: redis, replicas: 3, settings: {sentinel down-after-milliseconds mymaster: 500}}", "", "heartbeat", "500ms", ""},
		{"{kind: mongodb, replicas: 3, settings: {writeConcern: {w: 1}}}", "", "ack", "none", ""},
		{"{kind: kafka, settings: {producer: {request.timeout.ms: 2000}, consumer: {request.timeout.ms: 1}}}", "", "request-timeout", "2s", "consumer.request.timeout.ms is not"},
		{"{kind: kafka, brokers: 3, settings: {replication.factor: 2, default.replication.factor: 1}}", "", "replicas", "2", "default.replication.factor: it has no effect"},
		{"{kind: kafka, settings: {min.insync.replicas: 2}}", "", "min-insync", "1", "Kafka then takes 1"},
		{"{kind: postgres, replicas: 3, elect: zk}, zk: {kind: coordinator, session: 5s}", "systems.db.settings.ttl=40", "session", "40s", "its own session timeout"},
		{"{kind: redis, replicas: 3, settings: {sentinel monitor: mymaster 127.0.0.1 6379 3}}", "", "votes", "3", ""},
		{"{kind: redis, replicas: 3, settings: {down-after-milliseconds: {mymaster: 500}}}", "", "heartbeat", "500ms", ""},
		{"{kind: kafka, settings: {spring.kafka.producer.acks: 1, KAFKA_CFG_NUM_PARTITIONS: 4}}", "", "partitions", "4", ""},
		{"{kind: zookeeper, settings: {ZOO_TICK_TIME: 3000}}", "", "tick", "3s", ""},
		{"{kind: memcached, settings: {CACHESIZE: 2}}", "", "size", "2048", ""},
		{"{kind: redis, replicas: 3, settings: {sentinel monitor mymaster: 10.0.0.1 6379 3}}", "", "votes", "3", ""},
		{"{kind: redis, replicas: 3, settings: {sentinel: {monitor: {mymaster: db1 6379 3}}}}", "", "votes", "3", ""},
		{"{kind: redis, replicas: 3, settings: {quorum-reads: 3}}", "", "votes", "2", "quorum-reads is not modelled"},
		{"{kind: postgres, replicas: 3, elect: zk, settings: {ttl: 120}}, zk: {kind: zookeeper}", "", "session", "2m", "is granted 40s"},
		{"{kind: rabbitmq, machines: 3, calls: pg}, pg: {kind: postgres}", "faults={a: {kill: pg, at: 1s}}", "deliveries", "21", "put a service between"},
		{"{kind: kafka, replicas: 3}", "", "brokers", "3", ""},
		{"{kind: rabbitmq, machines: 3}", "systems.db.kind=kafka", "brokers", "3", ""},
		{"{kind: rabbitmq}", "sites={A: 1, B: 2}", "machines", "1", "has one machine"},
		{"{kind: zookeeper, settings: {sessionTimeout: 90000}}", "", "session", "40s", "grant a session of 40s"},
		{"{kind: zookeeper, settings: {sessionTimeout: 50000, maxSessionTimeout: 90000}}", "", "session", "50s", ""},
		{"{kind: zookeeper, settings: {tikTime: 1}}", "", "tick", "2s", "did you mean tickTime?"},
		{"{kind: zookeeper, settings: {dataDir: /x, clientPort: 1}}", "", "tick", "2s", "dataDir and clientPort are not modelled"},
		{"{kind: cassandra, replicas: 2}", "", "copies", "2", ""},
		{"{kind: zookeeper, tick: 3s, settings: {tickTime: 1000}}", "", "tick", "3s", "the key tick overrides it"},
		{"{kind: cassandra, replicas: 3, settings: {hinted_handoff_enabled: OFF, max_hint_window: 1h}}", "", "hints", "off", "because hints is off"},
	} {
		if c.key == "session" && !strings.Contains(c.system, "elect") {
			c.system += ", jobs: {kind: workers, coordinator: db, recipe: election}"
		}
		f := scenariotest.Decode(t, systems.Builtin(), scenario(c.system), slices.DeleteFunc([]string{c.change}, func(s string) bool { return s == "" })...)
		got, warnings := f.Variants[0].Resolved.Get("systems").Get("db").Get(c.key), strings.Join(f.Warnings, "\n")
		if got == nil || got.Text != c.want || !strings.Contains(warnings, c.warning) || c.warning == "" && warnings != "" {
			t.Errorf("%s with %s: %s is %v, want %s; warnings: %s", c.system, c.change, c.key, got, c.want, warnings)
		}
	}
}

func TestMistakesGetOnePlacedError(t *testing.T) {
	for text, want := range map[string]string{
		scenario("{kind: zookeeper, settings: {tickTime: soon}}"):                           "1:54: tickTime must be a time of at least 1ms",
		scenario("{kind: zookeeper, settings: {syncLimit: 1.5}}"):                           "a whole number from 1 to 1000",
		scenario("{kind: zookeeper, settings: {tickTime: 1000, ticktime: 500}}"):            "set twice",
		scenario("{kind: zookeeper, settings: 3}"):                                          "expected a map",
		scenario("{kind: zookeeper, tickTime: 1000}"):                                       "settings: {tickTime: 1000}",
		scenario("{kind: cassandra, settings: {write_request_timeout: 9d}}"):                "1:67:",
		scenario("{kind: cassandra, replicas: 2, settings: {replication_factor: 3}}"):       "3 copies need as many machines",
		scenario("{kind: redis, settings: {save: 60}}"):                                     "1:46: save must be pairs",
		scenario("{kind: zookeper}"):                                                        "zookeeper",
		scenario("{kind: x}") + "products: {x: {title: X, kind: raft, cases: [{when: y}]}}": "y is not defined",
		scenario("{kind: x}") + "products: {x: {title: X, kind: raft, keys: {y: 1}}}":       `4:45: unknown key "y"`,

		scenario("{kind: x, settings: {n: 6}}") + "products: {x: {title: X, kind: raft, settings: {n: {default: 2, max: 5}}}}": "from 0 to 5",
	} {
		_, err := decode.File("test.yaml", []byte(text), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) || len(err.(*document.Errors).List) != 1 {
			t.Errorf("%s\ngot %v, want one error with %q", text, err, want)
		}
	}
}

func TestCorrectionChangesNoStoredScenario(t *testing.T) {
	old, corrected := systems.Builtin(), systems.Builtin()
	text := strings.Replace(product.Find(old, "cassandra").Text, "\nkeys:\n", "\nkeys:\n  anti-entropy: 1s\n", 1)
	text = strings.Replace(text, "default: local-one", "default: all", 1)
	corrected.System("quorum").Files = fstest.MapFS{"products/cassandra.yaml": {Data: []byte(text)}}
	written := scenario("{kind: cassandra, replicas: 3}")
	stored := string(document.Print(scenariotest.Decode(t, old, written).Tree))
	digest := func(r *experiments.Registry, text string, changes ...string) uint64 {
		return scenariotest.Observe(t, r, text, changes...).Digest
	}
	if was := digest(old, written); digest(corrected, stored) != was || digest(corrected, written) == was {
		t.Error("the correction must change the written scenario, and not the stored one")
	}
	if change := "systems.db.settings.consistency=QUORUM"; digest(corrected, stored, change) != digest(old, written, change) {
		t.Error("a setting acts otherwise in the stored scenario")
	}
}

func TestOwnKindWins(t *testing.T) {
	registry := systems.Builtin()
	for _, name := range []string{"zookeeper", "quorum"} {
		own := *registry.System("register")
		own.Kind, registry.Systems = name, append(registry.Systems, &own)
	}
	if p := scenariotest.Decode(t, registry, scenario("{kind: zookeeper, protocol: abd}")).Variants[0].Systems[0]; p.Product != "" {
		t.Error("the product hides the kind")
	}
	text := scenario("{kind: cassandra, replicas: 3}")
	if scenariotest.Observe(t, registry, text).Digest != scenariotest.Observe(t, systems.Builtin(), text).Digest {
		t.Error("a kind with the name quorum changes cassandra")
	}
}

func TestMet(t *testing.T) {
	text := scenario("{kind: x, replicas: 3}, other: {kind: service}") + `
faults: {a: {crash: db.1, at: 1s, for: 1s}, b: {kill: db.2, at: 1500ms, for: 1500ms}, c: {kill: db.3, at: 4s, for: 1ms}, d: {pause: other, at: 1s}}
products: {x: {title: X, kind: raft, settings: {n: {default: 2, min: 1}}, differences: [{when: "%s", text: "It has ${n}."}]}}`
	for when, want := range map[string]bool{
		"hit(crash|kill) = n": true, "hit(kill) > 1": false, "hit(pause) > 0": false, "longest(kill) = 1.5s": true,
		"events(elected) > 1 and machines = 3": true, "events(handover) > 0": false,
	} {
		met := product.Met(scenariotest.Observe(t, systems.Builtin(), fmt.Sprintf(text, when)))
		if slices.Equal(met.Strings(), []string{"\"db\" differs from real X. It has 2."}) != want {
			t.Errorf("%s: got %q", when, met)
		}
	}
}

func TestAConditionHoldsForAFaultThatIsLikeTheNamedOne(t *testing.T) {
	text := scenario("{kind: x, replicas: 3}") + `
faults: {a: {abort: db.1, at: 1s, for: 1s}}
products: {x: {title: X, kind: raft, differences: [{when: "hit(kill) = 1 and hit(abort) = 1", text: "It dumps core."}]}}`
	for like, want := range map[string]int{"kill": 1, "crash": 0, "": 0} {
		registry := systems.Builtin()
		abort := *registry.Fault("kill")
		abort.Name, abort.Traits.Like = "abort", like
		registry.Faults = append(registry.Faults, &abort)
		if met := product.Met(scenariotest.Observe(t, registry, text)); len(met) != want {
			t.Errorf("like %q: got %q", like, met)
		}
	}
}

func TestReadsAtASynchronousStandby(t *testing.T) {
	text := scenario("{kind: postgres, replicas: 2, settings: {synchronous_mode: on}}")
	for changes, want := range map[string]int{
		"load.users.read-level=primary": 0, "load.users.read-level=backup": 1,
		"load.users.read-level=backup systems.db.settings.synchronous_commit=remote_apply": 0,
	} {
		if met := product.Met(scenariotest.Observe(t, systems.Builtin(), text, strings.Fields(changes)...)); len(met) != want {
			t.Errorf("%s: got %q", changes, met)
		}
	}
}

func TestMemcachedWithoutAStore(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), scenario("{kind: memcached}"), "yield(users) = 100%; hit-rate(db) > 70%")
	scenariotest.Expect(t, systems.Builtin(), scenario("{kind: memcached}"), "yield(users) = 100%; hit-rate(db) = 0%", "load.users.reads=100%")
}

// Each row is a product, its faults, and a part of the one sentence that the run must print, or none.
func TestDifferencesAreToldWhereTheyApply(t *testing.T) {
	const (
		three, rings = "postgres, replicas: 3", "cassandra, copies-at: {A: 3, B: 3}"
		semi, psa    = "mysql, replicas: 3, settings: {RecoveryPeriodBlockSeconds: 40}", "mongodb, replicas: 2, arbiters: 1, heartbeat: 5s"
	)
	for _, c := range []struct{ system, faults, change, want string }{
		{three + ", elect: zk", "a: {full-disk: db.leader, at: 5s}", "systems.zk={kind: coordinator}", "with a full disk"},
		{three, "a: {full-disk: db.leader, at: 5s}", "", ""},
		{three, "a: {kill: db.leader, at: 5s, for: 5s}, b: {crash: db.3, at: 20s, for: 65s}", "", "replays its WAL"},
		{"mysql", "a: {kill: db, at: 5s, for: 5s}", "", "time for crash recovery"},
		{"mysql", "a: {kill: db, at: 5s}", "", ""},
		{"postgres", "a: {crash: B, at: 5s}", "sites={A: 1, B: 1}", "etcd's majority"},
		{"postgres, replicas: 2", "a: {crash: db.leader, at: 5s}", "sites={A: 1, B: 1, C: 1}", ""},
		{semi, "a: {kill: db.leader, at: 5s}, b: {kill: db.leader, at: 25s}", "", "blocks the next"},
		{semi, "a: {kill: db.leader, at: 5s}, b: {kill: db.leader, at: 65s}", "", ""},
		{psa, "a: {crash: db.2, at: 5s}", "measure.to=11m", "depends on an arbiter"},
		{psa, "a: {crash: db.arbiter, at: 5s}", "measure.to=11m", ""},
		{"cassandra, replicas: 3", "a: {kill: db.3, at: 5s}, b: {crash: db.1+db.2, at: 20s, for: 5s}", "", "power failure"},
		{rings, "a: {crash: db.A1+db.B1, at: 5s}", "sites={A: 3, B: 3}", ""},
		{"kafka, brokers: 3, replicas: 3", "a: {kill: db.broker1, at: 5s, for: 15s}, b: {kill: db.broker2, at: 40s}", "", "shut down cleanly"},
		{"kafka, brokers: 3, replicas: 3", "a: {kill: db.controller1, at: 1s, for: 1s}, b: {crash: db.broker2+db.broker3, at: 20s}", "", ""},
	} {
		text := scenario("{kind: "+c.system+"}") + "faults: {" + c.faults + "}"
		changes := []string{"measure.to=90s", "load.users.open=2/s", cmp.Or(c.change, "title=unchanged")}
		met := product.Met(scenariotest.Observe(t, systems.Builtin(), text, changes...))
		if c.want == "" && met != nil || c.want != "" && (len(met) != 1 || !strings.Contains(met[0].String(), c.want)) {
			t.Errorf("%s with %s: got %q, want %q", c.system, c.faults, met, c.want)
		}
	}
}

func TestSkippedTimeCountsForFaults(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), scenario("{kind: postgres}")+"faults: {a: {kill: db, at: 1s, for: 2s}}")
	for at, want := range map[time.Duration]int{time.Second / 2: 1, 3 * time.Second: 0, 4 * time.Second: 1} {
		skipped := product.Skipped{Times: map[sim.Time]time.Duration{sim.Start.Add(at): time.Hour}}
		if met := skipped.Met(o); len(met) != want {
			t.Errorf("an hour skipped at %v: got %q", at, met)
		}
	}
}

// A refused request fails at once, except with MongoDB, whose drivers wait for a primary.
func TestClientsOfADeadProduct(t *testing.T) {
	text := scenario("{kind: postgres}") + "faults: {a: {kill: db, at: 2s, for: 20s}}"
	for change, want := range map[string]string{
		"kind: postgres": "= 0%", "kind: mysql": "= 0%", "kind: redis": "= 0%", "kind: cassandra": "= 0%", "kind: memcached": "= 0%", "kind: sqs": "< 10%",
		"kind: mongodb": "= 100%", "kind: mongodb, settings: {serverSelectionTimeoutMS: 10000}": "= 50% ± 5%", "reconnect: 1m": "= 100%", "kind: primary": "= 100%",
	} {
		scenariotest.Expect(t, systems.Builtin(), text, "yield(users) "+want,
			"systems.db={"+change+"}", "load.users={deadline: 30s, arrivals: constant, from: 3s, to: 21s}", "measure.to=25s")
	}
}
