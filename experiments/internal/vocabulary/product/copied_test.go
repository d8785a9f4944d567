package product_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// withSettings returns a scenario in which the lines of some settings are indented below their key.
func withSettings(kind, settings string) string {
	const form = "sites: {east: 2, west: 2}\nload: {users: {calls: db, open: 20/s}}\nmeasure: {to: 5s}\nsystems:\n  db:\n    kind: %s\n    settings: %s\n"
	return fmt.Sprintf(form, kind, strings.ReplaceAll(settings, "\n", "\n      "))
}

var copies = []struct{ kind, copied, want string }{
	{"redis", "|\n# Snapshots\nsave 900 1\nsave 300 10\n\nappendonly no\nappendonly yes", "{save: 900 1 300 10, appendonly: yes}"},
	{"redis", "\nsave 900 1\nsave 300 10\nappendonly no", "{save: 900 1 300 10, appendonly: no}"},
	{"redis", "[save: 900 1, save: 300 10]", "{save: 900 1 300 10}"},
	{"redis", "|\nsave 900 1\nsave \"\"", `{save: ""}`},
	{"redis", "redis-server --save 60 1 --appendonly yes", "{save: 60 1, appendonly: yes}"},
	{"redis", `[redis-server, --save, "", --appendonly yes]`, `{save: "", appendonly: yes}`},
	{"redis", "sentinel monitor m 10.0.0.1 6379 3", "{sentinel monitor m: 10.0.0.1 6379 3}"},
	{"kafka", "[KAFKA_NUM_PARTITIONS=4, acks=-1]", "{KAFKA_NUM_PARTITIONS: 4, acks: -1}"},
	{"kafka", "\nacks=1\nnum.partitions = 4", "{acks: 1, num.partitions: 4}"},
	{"kafka", "acks=1,retention.ms=5", "{acks: 1, retention.ms: 5}"},
	{"kafka", "|\nexport ACKS=\"1\"\nOPTS=a=1 b=2", "{ACKS: 1, OPTS: a=1 b=2}"},
	{"kafka", "[{name: KAFKA_NUM_PARTITIONS, value: '4'}]", "{KAFKA_NUM_PARTITIONS: 4}"},
	{"kafka", "|\n--partitions 4 \\\n--config retention.ms=5", "{partitions: 4, retention.ms: 5}"},
	{"postgres", "|\nmax_connections = 7\t# isn't much\nprefix = 'a # b'", "{max_connections: 7, prefix: 'a # b'}"},
	{"postgres", "ALTER SYSTEM SET synchronous_commit TO 'off';", "{synchronous_commit: off}"},
	{"postgres", "|\n# Patroni\ndcs:\n  ttl: 40", "{dcs: {ttl: 40}}"},
	{"mysql", "|\n[mysqld]\n; old\nskip-networking\n[client]\nport=1", "{mysqld: {skip-networking: on}, client: {port: 1}}"},
	{"mongodb", "mongodb://user:hush@a,b/shop?w=1&journal=true", "{w: 1, journal: true}"},
	{"memcached", "-m 2 --conn-limit=9", "{m: 2, conn-limit: 9}"},
	{"sqs", `'{"VisibilityTimeout": "5"}'`, "{VisibilityTimeout: 5}"},
}

func TestCopiedSettingsAreMaps(t *testing.T) {
	for _, c := range copies {
		asMap := func(settings string) string {
			doc, err := document.Parse("test.yaml", []byte(withSettings(c.kind, settings)))
			if err != nil {
				t.Fatal(err)
			}
			return product.Find(systems.Builtin(), c.kind).AsMap(course.At(doc.Root, "systems.db.settings")).String()
		}
		if got := asMap(c.copied); got != asMap(c.want) {
			t.Errorf("%q is %s, want %s", c.copied, got, c.want)
		}
	}
}

func TestCopiedSettingsBecomeKeys(t *testing.T) {
	const block = "|\nttl=40\nmax_connections=7"
	for _, c := range []struct{ kind, settings, change, key, want, warning string }{
		{"postgres", block, "", "db.connections.max", "4", ""},
		{"postgres", block, "systems.db.settings.ttl=50", "db.connections.max", "4", ""},
		{"postgres", block, "systems.db.settings={TTL: 50}", "db.detector.timeout", "50s", ""},
		{"postgres", block, "systems.db.settings=[ttl=50]", "db.connections.max", "4", ""},
		{"postgres", block, "systems.db.kind=mysql", "db.connections.max", "7", ""},
		{"postgres", block, "systems.b={like: db, settings: [ttl=50]}", "b.connections.max", "4", ""},
		{"postgres", "{synchronous_mode: quorum, synchronous_node_count: 2}", "", "db.ack", "2", ""},
		{"postgres", "{synchronous_mode: quorum, synchronous_node_count: 3}", "", "db.lossless", "true", ""},
		{"redis", "|\nport 1\nsentinel monitor m 10.0.0.1 6379 3", "", "db.votes", "3", "port is not modelled"},
		{"kafka", "{topic: [partitions=4]}", "", "db.partitions", "4", ""},
		{"mongodb", "{readPreference: SECONDARY_PREFERRED}", "sites={north: 1}", "db.reads", "backup-first", ""},
		{"mongodb", "{readPreference: ReadPreference.primaryPreferred()}", "sites={north: 1}", "db.reads", "primary-first", ""},
		{"sqs", "\nRedrivePolicy:\n  deadLetterTargetArn: !GetAtt [Dead, Arn]\n  maxReceiveCount: 5\nQueueName: !Sub '${A}-b'", "", "db.deliveries", "5", "QueueName"},
		{"cassandra", "{replication: {class: NetworkTopologyStrategy, main: 2}}", "", "db.copies", "2", "setting replication.class is not"},
		{"cassandra", "{replication: {dc1: 2, dc2: 2}}", "", "db.copies", "3", `no site "dc1"`},
		{"cassandra", "{dc1: 2}", "", "db.copies", "2", ""},
		{"cassandra", "{east: 2, west: 1}", "", "db.copies-at.west", "1", ""},
		{"cassandra", "{replication: {replication_factor: 2, west: 1}}", "", "db.copies-at.east", "2", ""},
		{"cassandra", "|\nreplication = {'east': '2', 'west': '1'}", "systems.db.settings.replication.west=2", "db.copies-at.west", "2", ""},
		{"cassandra", "{east: 2, west: 1}", "systems.db.copies=4", "db.copies", "4", "no effect"},
	} {
		f := scenariotest.Decode(t, systems.Builtin(), withSettings(c.kind, c.settings), strings.FieldsFunc(c.change, func(r rune) bool { return r == ';' })...)
		for _, f := range []*experiments.File{f, scenariotest.Decode(t, systems.Builtin(), string(document.Print(f.Tree)))} {
			got, warnings := course.At(f.Variants[0].Resolved, "systems."+c.key), strings.Join(f.Warnings, "\n")
			if got == nil || got.Text != c.want || !strings.Contains(warnings, c.warning) || c.warning == "" && warnings != "" {
				t.Errorf("%q with %s: %s is %v, want %s; warnings: %s", c.settings, c.change, c.key, got, c.want, warnings)
			}
		}
	}
}

func TestCopiedSettingsThatAreRefused(t *testing.T) {
	for _, c := range []struct{ kind, settings, want string }{
		{"redis", "\nsave: 900 1\nsave: 300 10", "write a list"},
		{"redis", "[appendonly, save]", "expected a map"},
		{"redis", "[appendonly=maybe]", "7:16: appendonly must be"},
		{"redis", "|\nsentinel monitor a h 1 2\nsentinel monitor b h 1 3", "set twice"},
		{"sqs", "{VisibilityTimeout: !Ref Timeout}", "only CloudFormation can compute"},
	} {
		if _, err := decode.File("test.yaml", []byte(withSettings(c.kind, c.settings)), nil, systems.Builtin()); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %q", c.settings, err, c.want)
		}
	}
}

func FuzzCopiedSettings(f *testing.F) {
	for _, c := range copies {
		f.Add(strings.TrimPrefix(c.copied, "|"))
	}
	redis := product.Find(systems.Builtin(), "redis")
	f.Fuzz(func(t *testing.T, text string) {
		if n := redis.AsMap(document.NewText(text)); n.Kind != document.Map && n.Text != text {
			t.Errorf("%q becomes %s", text, n)
		}
		redis.Written(document.NewText(text))
	})
}
