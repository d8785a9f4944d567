package decode_test

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// mistakes calls try with each tree that has one wrong key or one wrong value.
func mistakes(n *document.Node, path string, try func(what string, wrong *document.Node)) {
	text := func(at *document.Node, text string) *document.Node {
		return &document.Node{Kind: document.Text, Text: text, Pos: at.Pos}
	}
	if path != "" {
		try(path+" is nonsense", text(n, "zzz"))
	}
	for i, item := range n.Items {
		mistakes(item, path+"."+strconv.Itoa(i), func(what string, wrong *document.Node) {
			try(what, &document.Node{Kind: n.Kind, Pos: n.Pos, Items: slices.Replace(slices.Clone(n.Items), i, i+1, wrong)})
		})
	}
	for i, e := range n.Entries {
		with := func(key, value *document.Node) *document.Node {
			return &document.Node{Kind: n.Kind, Pos: n.Pos, Entries: slices.Replace(slices.Clone(n.Entries), i, i+1, document.Entry{Key: key, Value: value})}
		}
		try(path+"."+e.Key.Text+" is misspelt", with(text(e.Key, e.Key.Text+"q"), e.Value))
		mistakes(e.Value, path+"."+e.Key.Text, func(what string, wrong *document.Node) { try(what, with(e.Key, wrong)) })
	}
}

const firstGuess = `
sites: {A: 2, B: 1}
systems:
  web: {kind: service, replicas: 3, service: 20ms, calls: [db]}
  db: {kind: postgres, replicas: 2}
load:
  users: {calls: web, rate: 100/s, surge: {at: 1s, duration: 2s, times: 2}}
faults:
  wear: {crash: each(db), mtbf: 30d, mttr: 1h}
  cut: {partition: A, at: 5s, duration: 5s}
measure: {duration: 60s, report: ["availability(users, during surge)", throughput(users), linearizable(db)]}
study: {variants: {few: {}, many: {systems.web.replicas: 5}}}
expect: ["availability(users, during cut) >= 99%", availability(users) >= 99%]
reference: [{measure: throughput(users), formula: load.users.rate, relative: 9%, source: offered}]
`

func errorsOf(text string) []*document.Error {
	_, err := decode.File("x.yaml", []byte(text), nil, systems.Builtin())
	if all, ok := errors.AsType[*document.Errors](err); ok {
		return all.List
	}
	return nil
}

// No mistake may go unnoticed either: a fault that is dropped lets every expectation be met.
func TestOneMistakeGivesOneError(t *testing.T) {
	tier.Middle(t)
	harmless := []string{".sites.B is misspelt", ".faults.wear is misspelt", ".study.variants.few is misspelt", ".study.variants.many is misspelt", ".reference.0.source is nonsense"}
	doc, _ := document.Parse("", []byte(firstGuess))
	mistakes(doc.Root, "", func(what string, wrong *document.Node) {
		if all := errorsOf(string(document.Print(wrong))); len(all) > 1 || (all == nil) != slices.Contains(harmless, what) {
			t.Errorf("%s: %v", what, all)
		}
	})
}

func TestAGuessGetsOneErrorThatHelps(t *testing.T) {
	for _, c := range [][3]string{
		{"systems:", "services:", `mean "systems"`},
		{"load:", "traffic:", `mean "load"`},
		{"faults:", "chaos:", `mean "faults"`},
		{"expect:", "slo:", `mean "expect"`},
		{"sites:", "regions:", `mean "sites"`},
		{"sites: {A: 2, B: 1}", "sites: [A, B]", "as in {A: 2, B: 1}"},
		{"kind: service", "type: service", `mean "kind"`},
		{"kind: service", "kind: nginx", "has load balancers already"},
		{"kind: service", "kind: http", `mean "service"`},
		{"postgres", "PostgreSQL", `mean "postgres"`},
		{"postgres", "pg", `mean "postgres"`},
		{"postgres", "database", "other databases are"},
		{"postgres", "mariadb", `mean "mysql"`},
		{"postgres", "mongo", `mean "mongodb"`},
		{"postgres", "valkey", `mean "redis"`},
		{"replicas: 3", "instances: 3", `mean "machines"`},
		{"replicas: 2", "nodes: 2", `mean "replicas"`},
		{"replicas: 2", "config: {ttl: 30}", `mean "settings"`},
		{"replicas: 3", "replicas: 3, machines: 3", `"replicas" and "machines" are two names for one key`},
		{"mtbf: 30d", "mtbf: 30d, mttf: 9d", `"mtbf" and "mttf" are two names`},
		{"replicas: 5", "replicas: 5, systems.web.machines: 4", "are two names"},
		{"postgres, replicas", "hdfs, replicas", "is the replication factor"},
		{"postgres, replicas", "sharded, machines", `mean "shards"`},
		{"service: 20ms", "latency: 20ms", `mean "service"`},
		{"service: 20ms", "retries: 3", "belongs to a call"},
		{"service: 20ms", "health_check: 1s", `mean "check"`},
		{"replicas: 2", "mtbf: 30d", "failures are faults"},
		{"calls: [db]", "depends_on: [db]", `mean "calls"`},
		{"[db]", "{db: {retries: 3}}", `mean "retry"`},
		{"[db]", "[db, db]", "in the list twice"},
		{"[db]", "[{to: db, timeout: 1s}]", "such as {db: {}}"},
		{"calls: web", "target: web", `mean "calls"`},
		{"calls: web", "calls: [web, db]", "one of web, db"},
		{"rate: 100/s", "rps: 100", "rate: 100/s"},
		{"rate: 100/s", "rate: 100", "/s"},
		{"users: {calls: web, rate: 100/s, surge: {at: 1s, duration: 2s, times: 2}}", "{calls: web, rate: 100/s}", "a name that you choose"},
		{"crash: each(db)", "type: crash, target: db", "the kind of fault is the key"},
		{"crash: each(db)", "outage: db", `mean "crash"`},
		{"each(db)", "db.leadr", `mean "db.leader"`},
		{"each(db)", "db.primary", `mean "db.leader"`},
		{"each(db)", "db.A0", `no site, system or machine "db.A0"`},
		{"partition: A", "netsplit: A", `mean "partition"`},
		{"partition: A", "latency: 100ms", `mean "degrade"`},
		{"at: 5s", "start: 5s", `mean "at"`},
		{"mtbf: 30d", "failure_rate: 1%", "mean time between failures"},
		{"mttr: 1h", "MTTR: 1h", `mean "mttr"`},
		{"mttr: 1h", "mttr: 60", "unit"},
		{"mttr: 1h", "mttr: 1h, duration: 1h", `"duration" and "mttr" exclude`},
		{"duration: 60s", "time: 60s", `mean "duration"`},
		{"report:", "metrics:", `mean "report"`},
		{"study:", "duration: 60s\nstudy:", "belongs in measure"},
		{"throughput(users), lin", "p99(users), lin", "latency(users, p99)"},
		{"throughput(users), lin", "error_rate(users), lin", `mean "availability"`},
		{"throughput(users), lin", "mttr(users), lin", `mean "rto"`},
		{"availability(users) >=", "availabilty(users) >=", `mean "availability"`},
		{"availability(users) >=", "availability(web) >=", `availability: there is no workload "web"`},
		{"availability(users) >=", "availability >=", "availability lacks an argument"},
	} {
		wantOneError(t, c[0], c[1], c[2])
	}
}

func TestAnErrorLeadsFromTheAuthorsWords(t *testing.T) {
	for _, c := range [][3]string{
		{"each(db)", "primary(db)", `mean "db.leader"`},
		{"each(db)", "leader(db)", `mean "db.leader"`},
		{"each(db)", "A+each(db)", "write it around all that it goes through"},
		{"each(db)", "db.master", `mean "db.leader"`},
		{"each(db)", "A-1", `mean "A1"`},
		{"each(db)", "A7", "A, A1 to A2, B, B1, web"},
		{"calls: web", "to: web", "did you mean calls: web?"},
		{"replicas: 2", "sentinels: 3", `mean "arbiters"`},
		{"postgres, replicas", "sqs, consumers", `mean "calls"`},
		{"postgres", "redis-cluster", `mean "redis"`},
		{"postgres", "elasticsearch", "sqs, zookeeper"},
		{"mtbf: 30d", "mtbf: 8760", "8760h"},
		{"mtbf: 30d, ", "", `"mttr" says how long the fault lasts, but nothing says when`},
	} {
		wantOneError(t, c[0], c[1], c[2])
	}
}

func wantOneError(t *testing.T, right, guess, want string) {
	t.Helper()
	if all := errorsOf(strings.Replace(firstGuess, right, guess, 1)); len(all) != 1 || !strings.Contains(all[0].Error(), want) {
		t.Errorf("%s: want one error with %s, got %v", guess, want, all)
	}
}

func TestSeveralMistakesAreToldAtOnce(t *testing.T) {
	text := strings.NewReplacer("kind: postgres", "type: postgres", "20ms", "20", "rate:", "rps:", "mttr", "mtrr", ">= 99%]", ">= 199%]").Replace(firstGuess)
	if all := errorsOf(text); len(all) != 5 {
		t.Errorf("%d errors: %v", len(all), all)
	}
}

func TestWhatFollowsFromAMistakeIsNoSecondError(t *testing.T) {
	const start = "systems: {db: {kind: kafka}}\nload: {users: {calls: db, rate: 5/s}}\nfaults: {cut: {crash: db, at: 1s}}\n"
	for rest, want := range map[string]string{
		"measure: {}\nduration: 5s": "belongs in measure",
		"duration: 5s":              "belongs in measure",
		"measure: {to: 5s}\nstudy: {axes: {faults.cot.at: [1s, 2s]}}\nfigures: [{x: faults.cut.at, y: yield(users)}]": `no fault "cot"`,
		"measure: {to: 5s}\nfigures: [{kind: lines}]":                                                                 `mean "curve"`,
		"measure: {to: 5s, report: [lag(db)]}":                                                                        `mean "backlog"`,
	} {
		if all := errorsOf(start + rest); len(all) != 1 || !strings.Contains(all[0].Error(), want) {
			t.Errorf("%s: want one error with %s, got %v", rest, want, all)
		}
	}
}

func TestAMachineWithoutASiteIsSuggested(t *testing.T) {
	for _, name := range []string{"db-1", "db1", "db.0"} {
		all := errorsOf("systems: {db: {kind: raft, replicas: 3}}\nload: {u: {calls: db, rate: 5/s}}\nmeasure: {to: 5s}\nfaults: {f: {at: 1s, crash: " + name + "}}")
		if len(all) != 1 || !strings.Contains(all[0].Message, `mean "db.1"`) || all[0].Hint != "known here: db, db.1 to db.3, db.leader" {
			t.Errorf("%s: %v", name, all)
		}
	}
}
