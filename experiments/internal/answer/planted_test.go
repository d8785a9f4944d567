package answer_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/failure/remedy"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/scenariotest"
)

// soundDesign has no weakness, whichever of each <a|b> is chosen. PART and CALL stand for a further
// system, and for how web calls it.
const soundDesign = `# A sound design.
sites: {a: 1, b: 1, c: 1}
systems:
  db: {kind: <postgres|mysql|mongodb>, replicas: 3}
  PART
  web:
    kind: service
    machines: <3|6>
    cores: 4
    service: exponential(<5ms|10ms|20ms>)
    <proxy: haproxy|proxy: envoy|balance: round-robin|balance: random>
    check: {interval: <2s|5s>, probe: connect}
    calls: {db: {timeout: 500ms<|, retry: 1>}, CALL}
load: {users: {calls: web, rate: <20|30|40>/s, deadline: <2s|3s>, reads: <70%|90%>, keys: uniform(1000), fulfil-within: 5m}}
faults:
  machines: {crash: each(all), mtbf: <90d|180d>, mttr: <1h|2h>}
  zone-a: {crash: a, mtbf: 2y, mttr: <2h|4h>}
  zone-b: {crash: b, mtbf: 2y, mttr: <2h|4h>}
  zone-c: {crash: c, mtbf: 2y, mttr: <2h|4h>}
measure: {to: 1m}
`

type part struct{ system, call string }

const backendService = "kind: service, machines: 3, cores: 4, service: exponential(5ms)"

var (
	sessions = part{"sessions: {kind: redis, replicas: 3, settings: {down-after-milliseconds: 5000}}", "sessions: {do: read, timeout: 200ms}"}
	auth     = part{"auth: {" + backendService + ", check: {interval: 2s}<|, balancer: caller>}", "auth: {timeout: 300ms}"}
	pods     = part{"auth: {" + backendService + ", balancer: caller, deploy: {start: 30s, readiness: 5s, pre-stop: 5s}}", "auth: {timeout: 300ms}"}
	extras   = part{"extras: {kind: service, service: exponential(5ms)}", "extras: {timeout: 200ms, optional: true}"}
	wide     = part{"wide: {kind: cassandra, replicas: 3, settings: {consistency: QUORUM}}", "wide: {timeout: 500ms, retry: 1}"}
	events   = part{"events: {kind: kafka, brokers: 3, settings: {num.partitions: 3, min.insync.replicas: 2}, groups: {reader: {consumers: 3, service: 5ms}}}", "events: {timeout: 1s}"}
	jobs     = part{"worker: {" + backendService + ", balancer: caller, check: {interval: 5s}}\n  jobs: {kind: rabbitmq, machines: 3, calls: {worker: {}}}", "jobs: {do: publish, timeout: 1s}"}
	cache    = part{"cache: {kind: memcached, machines: 1, settings: {exptime: 30}, calls: {db: {timeout: 300ms}}}", "cache: {do: read, timeout: 400ms, fallback: db}"}
	anyPart  = []part{sessions, auth, pods, extras, wide}
)

// weakness is planted by settings. A remedy that removes it changes one system.
type weakness struct {
	name     string
	parts    []part
	system   string
	settings string
}

var weaknesses = []weakness{
	{"one database", anyPart, "db", "systems.db.replicas={<a|b|c>: 1}"},
	{"one session store", []part{sessions}, "sessions", "systems.sessions.replicas=1"},
	{"database in one zone", anyPart, "db", "systems.db.replicas={<a|b|c>: 3}"},
	{"majority in one zone", []part{sessions}, "sessions", "systems.sessions.replicas={a: 2, b: 1}"},
	{"two voters", anyPart, "db", "systems.db={kind: mongodb, replicas: 2}"},
	{"no failover", anyPart, "db", "systems.db.failover=false"},
	{"slow failover", anyPart, "db", "systems.db={kind: <postgres, settings: {ttl: 900}|mysql, settings: {replica_net_timeout: 1200}>}"},
	{"one web machine", anyPart, "web", "systems.web.machines=1"},
	{"one backend", []part{auth}, "auth", "systems.auth={machines: 1, check: ~}"},
	{"web in one zone", anyPart, "web", "systems.web.machines={<a|b>: <2|4>}"},
	{"pods in one zone", []part{pods}, "auth", "systems.auth.machines={c: 3}"},
	{"one balancer", anyPart, "web", "systems.web.balancer=<a|b|c>"},
	{"no health check", []part{auth}, "auth", "systems.auth.check=off"},
	{"slow health check", []part{auth}, "auth", "systems.auth.check.interval=<5m|10m>"},
	{"no headroom", anyPart, "web", "load.users.rate=40/s; systems.web={machines: 3, cores: 2, service: exponential(<110ms|120ms>)}"},
	{"no time-out", []part{extras}, "web", "systems.web.calls.extras.timeout=~"},
	{"no way around the cache", []part{cache}, "web", "systems.web.calls.cache.fallback=~"},
	{"one consumer", []part{events}, "events", "systems.events.groups.reader.consumers=1"},
	{"one copy of the log", []part{events}, "events", "systems.events.settings={replication.factor: 1, min.insync.replicas: 1}"},
	{"one broker", []part{jobs}, "jobs", "systems.jobs.machines=1"},
	{"one worker", []part{jobs}, "worker", "systems.worker.machines=1"},
	{"waits for all", []part{wide}, "wide", "systems.wide.settings.consistency=ALL"},
	{"no readiness probe", []part{pods}, "auth", "systems.auth.deploy.readiness=~; faults.release={release: auth, every: 1d, for: 10m}"},
	{"restarts all at once", []part{auth}, "auth", "faults.deploy={kill: auth, every: 7d, for: 2m}"},
}

// choose replaces each <a|b|c> by one of its choices.
func choose(random *rand.Rand, text string) string {
	before, rest, found := strings.Cut(text, "<")
	if !found {
		return text
	}
	inside, after, _ := strings.Cut(rest, ">")
	choices := strings.Split(inside, "|")
	return before + choices[random.IntN(len(choices))] + choose(random, after)
}

func TestFirstRemedyRemovesAPlantedWeakness(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("takes a quarter of an hour: NINES_LONG=1")
	}
	for n, w := range weaknesses {
		t.Run(w.name, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(1, uint64(n)))
			p := w.parts[random.IntN(len(w.parts))]
			text := choose(random, strings.NewReplacer("PART", p.system, "CALL", p.call).Replace(soundDesign))
			w.check(t, text, strings.Split(choose(random, w.settings), "; "))
		})
	}
}

func (w weakness) check(t *testing.T, text string, settings []string) {
	const goal = 0.99995
	review := advised(t, text, goal, settings...)
	before, remedies := review.Judged().BadMinutes, review.Advice.Remedies
	if len(remedies) == 0 {
		t.Fatalf("no remedy for %.0f minutes: %+v\n%s%s", before, review.Advice, text, settings)
	}
	first, last := remedies[0], remedies[len(remedies)-1]
	again := verdict(t, last.Text, goal, 2).Judged()
	t.Logf("%.0f minutes; %s leaves %.1f; with another seed %.1f", before.Value, changesOf(first), first.Leaves, again.BadMinutes)
	isElsewhere := slices.ContainsFunc(first.Changes, func(c remedy.Change) bool { return c.System != w.system })
	if isElsewhere || first.Leaves.Value > review.Budget {
		t.Errorf("the first remedy does not remove it: %+v\n%s%s", first.Edits, text, settings)
	}
	if again.BadMinutes.Low > last.Leaves.High || again.BadMinutes.High < last.Leaves.Low {
		t.Errorf("it promised %.1f minutes", last.Leaves)
	}
	for _, m := range again.Modes {
		if m.Collapses != "" && review.Advice.Improved.Caveats.Only(caveat.CanCollapse) == nil {
			t.Errorf("%s can collapse unannounced", m.Collapses)
		}
	}
}
