package year_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/systems"
	"nines/sim"
)

// chooser draws the parts of a random scenario.
type chooser struct{ sim.Stream }

func (c *chooser) of(texts ...string) string { return texts[c.Below(uint64(len(texts)))] }

// fill replaces each <a|b|c> by one of its choices.
func (c *chooser) fill(text string) string {
	for {
		before, rest, found := strings.Cut(text, "<")
		if !found {
			return text
		}
		choices, after, _ := strings.Cut(rest, ">")
		text = before + c.of(strings.Split(choices, "|")...) + after
	}
}

// design is a system called store, with its slow timers, and the faults that cost it something.
type design struct {
	kind, systems, load string
	faults              []string
	caches              bool // it can stand behind a cache
}

const (
	oneByOne   = "<crash|kill|pause>: each(store)"
	asWhole    = "<crash|kill>: store"
	cutOff     = "partition: [A, B+C]"
	heartbeats = "heartbeat: 2s, election: "
)

// designs has every kind. Heartbeats are slow only because a plain run pays for each.
var designs = withOtherKinds([]design{
	{"service", "store: {kind: service, machines: 3, service: exponential(50ms), <check: {interval: 10s}|check: {interval: 20s, fall: 4, rise: 2}|eject: {for: 10s, most: 50%}|balance: random>}",
		"", []string{oneByOne, asWhole}, true},
	{"service", "store: {kind: service, service: <250ms|exponential(200ms)><|, queue: 20|, shed: 5s>}", ", deadline: 3s", []string{"slow: store, factor: <3|4>", "pause: store"}, false},
	{"register", "store: {kind: register, protocol: <abd|lww>}", "", []string{oneByOne, asWhole, cutOff}, true},
	{"primary", "store: {kind: primary, heartbeat: 2s, <detector: {timeout: 40s}|route: {kind: dns, ttl: 90s}|route: {kind: balancer, interval: 15s}|ack: all, fallback: 70s|in-sync: 50s|lease: 20s>}",
		"", []string{oneByOne, "crash: store.leader", "pause: store.leader"}, true},
	{"quorum", "store: {kind: quorum, probe: 5s, <write: all|read: all|repair: blocking|hints: sloppy>}", "", []string{oneByOne, asWhole, cutOff}, true},
	{"quorum", "store: {kind: quorum, probe: 5s, replicas: {B: 1}, coordinators: {A: 1}, write: any, hint-window: <1m|2m|4m>}", ", reads: 0%", []string{"<crash|kill>: B"}, false},
	{"multi", "store: {kind: multi, anti-entropy: <10s|1m>}", ", pinned: true, reads: 97%", []string{oneByOne, asWhole}, true},
	{"raft", `store: {kind: raft, ` + heartbeats + `"<uniform(6s, 12s)|uniform(20s, 40s)>"<|, reads: lease|, prefer: A>}`, "", []string{oneByOne, "crash: store.leader", cutOff}, true},
	{"etcd", "store: {kind: etcd, " + heartbeats + "<10s|30s>}", "", []string{oneByOne, "kill: store.leader", cutOff}, true},
	{"coordinator", `store: {kind: coordinator, tick: 5s, session: 20s, ` + heartbeats + `"uniform(8s, 16s)"}`, "", []string{oneByOne, "crash: store.leader"}, false},
	{"workers", `zk: {kind: coordinator, replicas: {C: 1}, tick: 5s, session: <30s|90s>, ` + heartbeats + `"uniform(6s, 12s)"}, ` +
		"store: {kind: workers, replicas: {A: 1, B: 1}, coordinator: zk, recipe: election, job: 10s}", "", []string{oneByOne, "crash: store.leader"}, false},
	{"raid", "store: {kind: raid, disks: 3, capacity: 256KiB, chunk: 4KiB, disk: hdd}", "", []string{"<crash|pause>: store", "stuck-disk: random(1, disk)"}, true},
	{"tickets", "store: {kind: tickets, lease: <200ms|30s>}", "", []string{oneByOne, asWhole}, false},
	{"queue", "store: {kind: service, service: 100ms}, worker: {kind: service, calls: {store: {}}}, " +
		"jobs: {kind: queue, prefetch: <20|50>, visibility: <20s|1m>, deliveries: <3|100>, dead-letters: <true|false>, calls: {worker: {}}}",
		"}, orders: {calls: jobs, open: 1/s, users: 2", []string{"<kill|crash>: worker"}, false},
	{"hdfs", "store: {kind: hdfs, files: 20, size: 1KiB, copies: 2, heartbeat: 5s, recheck: <20s|1m><|, stale: 15s>}", "", []string{"<crash|pause>: each(store.datanode)", "<crash|kill>: store.namenode"}, true},
	{"mapreduce", "fs: {kind: hdfs, machines: {A: 1}, copies: 1, files: 20, size: 1KiB, fidelity: counters, heartbeat: 1m}, " +
		"store: {kind: mapreduce, reads: fs, reduces: <0|1>, output: 0, program: 0B, heartbeat: 5s, expiry: <30s|2m>, timeout: 20s}", "", []string{oneByOne, "<crash|kill>: store.master"}, false},
	{"lent", "store: {kind: lent, files: 20, size: 1KiB, fidelity: counters, check-in: <20s|1m>, grace: 1h, audit: 0s}", "", []string{"<crash|pause>: each(store.device)", "<crash|kill>: store.broker"}, true},
	{"cache", "store: {kind: service}", "", []string{asWhole}, true},
	{"paxos", `store: {kind: paxos, ` + heartbeats + `"<uniform(6s, 12s)|uniform(20s, 40s)>"<|, reads: lease|, thrifty: true|, accept-quorum: 1>}`, "", []string{oneByOne, "crash: store.leader", cutOff}, true},
	{"sharded", "store: {kind: sharded, recovery: <5s|30s><|, replicas: 3, election: 6s>}", "<|, asks: {transfer: 50%, read: 50%}>", []string{"<crash|kill|pause>: each(store.shard)", "<crash|kill>: each(store.coordinator)"}, false},
	{"log", "store: {kind: log, brokers: 3, min-insync: 2, election: 6s<|, request-timeout: 5s|, broker-session: 40s>}", "", []string{"<crash|kill|pause>: each(store.broker)", "crash: store.partition1.leader", cutOff}, false},
	{"saga", "stock: {kind: ledger, idempotency: 24h}, store: {kind: saga, steps: {stock: {undo: release, timeout: 400ms}}<|, machines: 3, election: 6s>}", "", []string{"<crash|kill>: store.leader", "<crash|kill>: stock"}, false},
	{"monitor", "db: {kind: service}, store: {kind: service, machines: 2, calls: {db: {timeout: 400ms}}}, prometheus: {kind: monitor, machines: {C: 1}, scrape-interval: 10s, evaluation-interval: 10s, group-wait: 10s, group-interval: 30s, " +
		"alerts: {store: {<above: 10%, window: 1m|slo: 99%, window: 5m|signal: probe, for: 30s>}}, operator: {ends: out, response: <30s|exponential(1m)>, fix: 30s<|, mistakes: 30%, undo: 1m>}}", "", []string{"<crash|kill|pause>: db", asWhole}, false},
	{"service", "store: {kind: service, machines: 3, service: 50ms, deploy: {start: <5s|30s>, readiness: {}<|, liveness: {}>, toleration: <30s|2m>}}",
		"", []string{"<crash|pause>: each(store)", "crash: <A|B>", "crash: store"}, true},
	{"service", "store: {kind: service, machines: 3, service: 50ms, deploy: {start: <5s|30s><|, readiness: {}|, readiness: {}, rollback: {requests: 10}|, canary: 1m, rollback: {requests: 10}>}}",
		"", []string{"release: store<|, errors: 50%|, broken: crashes|, fills: 1m>", "maintenance: store"}, false},
	{"service", "store: {kind: service, machines: 3, service: 500ms, queue: 1, autoscale: {max: 9, min: 2, target: <30%|50%>}, deploy: {start: 20s, readiness: {probe: connect}, toleration: 1m}}",
		", deadline: 3s", []string{"slow: store, factor: 4", "crash: each(store)"}, false},
	{"service", "store: {kind: service, machines: 3, threads: 1, service: exponential(300ms), <rate-limit: {rate: 0.85/s, burst: 30}|rate-limit: {rate: 0.9/s, algorithm: sliding-window, window: 30s}|adaptive-limit: {initial: 3}|queue: 4, shed-at: {normal: 60%}>}",
		", deadline: 5s", []string{"kill: store.A", "slow: store, factor: 6"}, false},
	{"primary", "store: {kind: primary, heartbeat: 2s, archive: {every: 10m, takes: 5s<|, log: 10s>, size: <2GB|10GB>}, restore: <30s|2m>}", "", []string{"delete: store"}, false},
})

// withOtherKinds adds each kind that is in no design, with its defaults.
func withOtherKinds(all []design) []design {
	for _, k := range systems.Builtin().Systems {
		named := regexp.MustCompile("kind: " + k.Kind + "[,}<]")
		if !slices.ContainsFunc(all, func(d design) bool { return d.kind == k.Kind || named.MatchString(d.systems) }) {
			all = append(all, design{k.Kind, "store: {kind: " + k.Kind + "}", "", []string{oneByOne, asWhole}, false})
		}
	}
	return all
}

const (
	worker = "worker: {kind: service, cores: 1, service: <20ms|150ms|exponential(200ms)>}, "
	oneLog = "store: {kind: log, brokers: 1, replicas: 1, partitions: <1|2>, election: 6s, groups: {g: {calls: {worker: {}}}}"
	timely = ", fulfil-within: <30s|1m|2m>"
)

var workerAway = []string{"<kill|crash|pause>: worker"}

// deferring has the designs in which work can come to harm after its answer.
var deferring = []design{
	{"late", worker + "store: {kind: queue, calls: {worker: {}}}", timely, workerAway, false},
	{"dead-letters", worker + "store: {kind: queue, count-refusals: true, deliveries: <2|4>, visibility: <5s|15s>, calls: {worker: {}}}", "", []string{"<kill|kill|crash>: worker"}, false},
	{"retention", worker + oneLog + ", retention: <1m|2m>}", "", workerAway, false},
	{"orders", "pay: {kind: ledger, idempotency: 24h}, store: {kind: saga, wait: false, steps: {pay: {do: charge, timeout: 400ms<|, retry: 3>}}}", "", []string{"<kill|crash>: pay"}, false},
	{"fallback", "db: {kind: primary, replicas: 1, heartbeat: 2s}, store: {kind: service, calls: {db: {timeout: 400ms, fallback: true<|, breaker: {preset: gobreaker, wait: 20s}>}}}", ", reads: <0%|60%>", []string{"<kill|crash>: db"}, false},
	{"late-log", worker + oneLog + "}", timely, workerAway, false},
	{"slow", "worker: {kind: service, cores: 1, service: 150ms}, store: {kind: queue, calls: {worker: {}}}", ", fulfil-within: <20s|30s>", []string{"slow: worker, factor: <8|12>"}, false},
	{"outbox", worker + "store: {kind: saga, outbox: <true|false>, publish: {worker: {}}}", timely, workerAway, false},
	{"two-queues", worker + "next: {kind: queue, calls: {worker: {}}}, relay: {kind: service, calls: {next: {}}}, store: {kind: queue, calls: {relay: {}}}", timely, []string{"<kill|crash>: <worker|relay|next>"}, false},
	{"failing-worker", "db: {kind: service}, worker: {kind: service, calls: {db: {timeout: 400ms}}}, store: {kind: queue, deliveries: <3|5>, visibility: 10s<|, requeue: 1s>, calls: {worker: {}}}", "", []string{"<kill|crash>: db"}, false},
}

// randomScenario returns a small scenario whose faults are so frequent that a plain run can count
// what they cost. The numbers go round some designs, so that all of these are tried.
func randomScenario(n uint64, designs []design) (kind, text string) {
	c, d := &chooser{sim.NewKey(n, 0, "scenario", 0).At(0, 0)}, designs[n%uint64(len(designs))]
	systems, calls, load := d.systems, "store", d.load
	switch front := c.Below(4); {
	case d.kind == "cache" || front == 0 && d.caches && load == "":
		systems += ", front: {kind: cache, ttl: <10s|1m|3m><|, stale-if-error: 1m|, stale-if-error: 2m>, calls: {store: {timeout: 400ms}}}"
		calls, load = "front", ", reads: <100%|100%|90%>"
	case front == 1 && d.caches && load == "":
		systems += ", front: {kind: service, calls: {store: {timeout: 400ms<|, retry: 1|, breaker: {preset: gobreaker, wait: 40s}|, breaker: {window: 20, minimum-calls: 20}>}}}"
		calls = "front"
	}
	fault := c.of(d.faults...)
	life := "<exponential(20m)|weibull(2, 30m)|uniform(10m, 40m)>"
	if strings.Contains(fault, "each") {
		life = "<exponential(1h)|weibull(2, 90m)|uniform(30m, 2h)>"
	}
	// The first fault may cost nothing, and then no goal could be half of the truth.
	second := ", blip: {crash: " + calls + ", life: \"uniform(10m, 110m)\", repair: 10s}"
	repair := `"<4m|exponential(4m)|uniform(2m, 8m)|lognormal(3m, 0.7)|mixture(0.9: 3m, 0.1: 15m)>"`
	if strings.Contains(fault, "slow") || d.kind == "service" && !d.caches {
		repair = "<2m|3m>" // so that the backlog is gone before the next one
	}
	if repair = ", repair: " + repair; strings.HasPrefix(fault, "delete") {
		repair = "" // the restore ends it
	}
	return d.kind, c.fill(fmt.Sprintf(`
sites: {A: 1, B: 1, C: 1}
links: {default: 2ms}
systems: {%s}
load: {users: {at: A, calls: %s, open: %s, users: <2|5>, keys: "<uniform(3)|uniform(20)|zipf(20, 1.1)>"%s}}
faults: {out: {%s, life: "%s"%s}%s}
`, systems, calls, c.of("2/s", "2/s", "2/s", "{peak: 2.5/s, trough: 1/s, period: 2h}"), load, fault, life, repair, second))
}
