package product_test

import (
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

const ownProducts = `products:
  slow: {title: S, kind: primary, settings: {dead_after: {default: 9, unit: s, min: 1}}, keys: {detector: {timeout: "${dead_after}"}}}
  fast:
    title: F
    kind: primary
    sections: [sentinel]
    settings:
      dead_after: {default: 9000, unit: ms, min: 1, named: true}
      quorum: {default: 2, min: 1, also: [monitor], named: true}
    keys: {detector: {timeout: "${dead_after}"}, hear: majority, votes: "${quorum}"}
`

func TestTheSettingThatCounts(t *testing.T) {
	const (
		postgres = "{kind: postgres, replicas: 3, settings: {max_connections: 7, bootstrap: {dcs: {ttl: 40}}}}"
		mysql    = "{kind: mysql, replicas: 3, settings: {replica_net_timeout: 30}}"
		timeout  = "detector.timeout"
	)
	for _, c := range []struct{ system, changes, key, want, warning string }{
		{postgres, "systems.db.settings.replica_net_timeout=4;systems.db.kind=mysql", timeout, "4s", ""},
		{postgres, "systems.db.kind=mysql;systems.db.settings.replica_net_timeout=4", timeout, "4s", ""},
		{postgres, "systems.db.settings.ttl=50;systems.db.kind=mysql", timeout, "1m", "ttl is not modelled"},
		{postgres, "systems.db.kind=mysql;systems.db.settings.ttl=50", timeout, "1m", "ttl is not modelled"},
		{postgres, "systems.db.kind=mysql", "connections.max", "7", ""},
		{postgres, "systems.db={kind: mysql, settings: {MAX_CONNECTIONS: 8}}", "connections.max", "8", ""},
		{"{kind: slow, replicas: 3, settings: {dead_after: 5}}", "systems.db.kind=fast", timeout, "5s", ""},
		{"{like: a, kind: mysql}, a: " + postgres, "", "connections.max", "7", ""},
		{"{like: a, settings: {TTL: 50}}, a: " + postgres, "", timeout, "50s", ""},
		{"{like: a, settings: {bootstrap: ~}}, a: " + postgres, "", timeout, "30s", ""},
		{"{like: b}, b: {like: a, settings: {slave_net_timeout: 4}}, a: " + mysql, "", timeout, "4s", ""},
		{mysql, "systems.db.settings={slave_net_timeout: 4, replica_net_timeout: 20}", timeout, "20s", "slave_net_timeout: it has no effect"},
		{"{kind: redis, settings: {save: [[10, 1]]}}", "", "persist.save", "10 1", ""},
		{`{kind: sqs, calls: w, settings: {RedrivePolicy: '{"maxReceiveCount":"5"}'}}, w: {kind: service}`, "", "deliveries", "5", ""},
		{`{kind: sqs, calls: w, settings: {RedrivePolicy: '{"maxReceiveCount":5}'}}, w: {kind: service}`, "systems.db.settings.max_receive_count=6", "deliveries", "6", ""},
		{"{kind: sqs, calls: w, settings: {RedrivePolicy: {deadLetterTargetArn: a}}}, w: {kind: service}", "", "deliveries", "10", "deadLetterTargetArn"},
		{"{kind: kafka, settings: {topic: {partitions: 6}}}", "systems.db.settings.broker.num.partitions=2", "partitions", "6", "topic.partitions overrides"},
		{"{kind: kafka, settings: {topic: {partitions: 6}, broker: {num.partitions: 2}}}", "systems.db.settings.partitions=4", "partitions", "4", "overrides"},
		{"{kind: zookeeper, settings: {TICK_TIME: 3000}}", "", "tick", "3s", ""},
		{"{kind: fast, replicas: 3, settings: {dead_after: {mymaster: 5000}}}", "", timeout, "5s", ""},
		{"{kind: fast, replicas: 3, settings: {dead_after: mymaster 5000}}", "", timeout, "5s", ""},
		{"{kind: fast, replicas: 3, settings: {sentinel monitor mymaster 127.0.0.1 6379: 3}}", "", "votes", "3", ""},
		{"{kind: fast, replicas: 3, settings: {sentinel: {monitor: mymaster 127.0.0.1 6379 3}}}", "", "votes", "3", ""},
	} {
		f := scenariotest.Decode(t, systems.Builtin(), scenario(c.system)+ownProducts, strings.FieldsFunc(c.changes, func(r rune) bool { return r == ';' })...)
		for _, f := range []*experiments.File{f, scenariotest.Decode(t, systems.Builtin(), string(document.Print(f.Tree)))} {
			got, warnings := course.At(f.Variants[0].Resolved, "systems.db."+c.key), strings.Join(f.Warnings, "\n")
			if got == nil || got.Text != c.want || !strings.Contains(warnings, c.warning) || c.warning == "" && warnings != "" {
				t.Errorf("%s with %s: %s is %v, want %s; warnings: %s", c.system, c.changes, c.key, got, c.want, warnings)
			}
		}
	}
}

func TestAValueThatIsNotModelled(t *testing.T) {
	for system, want := range map[string]string{
		"{kind: redis, settings: {save: [{seconds: 10, changes: 1}]}}":        "may hold only values",
		"{kind: fast, replicas: 3, settings: {dead_after: [a 1000, b 5000]}}": "must be a time",
		"{kind: slow, settings: {dead_after: about 5}}":                       "must be a time",
		"{kind: mysql, settings: {rpl_semi_sync_source_enabled: 7}}":          "on or off; other values are not modelled",
		"{kind: memcached, settings: {memory-limit: 1GB}}":                    "megabytes",
		`{kind: sqs, settings: {RedrivePolicy: '{"maxReceiveCount":0}'}}`:     "test.yaml:1:53: maxReceiveCount",
	} {
		_, err := decode.File("test.yaml", []byte(scenario(system)+ownProducts), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) || len(err.(*document.Errors).List) != 1 {
			t.Errorf("%s: got %v, want one error with %q", system, err, want)
		}
	}
}

func TestAFormulaHasASettingInItsUnit(t *testing.T) {
	for settings, want := range map[string]float64{"{dead_after: 2000}": 2000, "{dead_after: 5s}": 5000, "{sentinel: {DEAD-AFTER: 1.5s}}": 1500, "{}": 9000} {
		f := scenariotest.Decode(t, systems.Builtin(), scenario("{kind: fast, replicas: 3, settings: "+settings+"}")+ownProducts)
		if got, err := decode.Number(f, document.NewText("systems.db.settings.dead_after"), systems.Builtin()); got != want || err != nil {
			t.Errorf("%s: got %v and %v, want %v", settings, got, err, want)
		}
	}
}
