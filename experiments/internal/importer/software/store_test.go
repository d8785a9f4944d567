package software

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
	"nines/experiments/systems"
)

// signs returns all that leads to a store, each with its sort.
func signs(s *Store) (all []string) {
	spans := slices.Concat(s.SpanWords, slices.Collect(maps.Keys(s.SpanSystems)))
	for _, spellings := range s.SpanSystems {
		spans = append(spans, spellings...)
	}
	for sort, list := range map[string]string{
		"image": s.Images, "word": s.Words, "port": s.Ports, "command": s.Commands, "probe": s.Probes,
		"variable": s.Variables, "volume": s.Volumes, "span name": strings.Join(spans, " "),
	} {
		for sign := range strings.FieldsSeq(list) {
			all = append(all, sort+" "+sign)
		}
	}
	return all
}

// A product may take over the signs of software in the table, because it comes first. So a new
// product needs no change there. Any other sign that is claimed twice is dead in one place.
func TestNoSignIsClaimedTwice(t *testing.T) {
	owners := map[string]*Store{}
	for _, s := range All() {
		for _, sign := range signs(s) {
			first := owners[sign]
			switch {
			case first == nil:
				owners[sign] = s
			case first.IsStandIn() || !s.IsStandIn():
				t.Errorf("the %s is claimed by %s (%s) and by %s (%s)", sign, first.Kind, first.Images, s.Kind, s.Images)
			}
		}
	}
}

func TestPrecedenceIsUnambiguous(t *testing.T) {
	stores := All()
	for i, s := range stores[1:] {
		if before := stores[i]; s.precedence != 0 && s.precedence == before.precedence {
			t.Errorf("%s and %s have the precedence %d", before.Kind, s.Kind, s.precedence)
		}
	}
	if slices.Index(stores, Of("kafka")) > slices.Index(stores, Of("zookeeper")) {
		t.Error("KAFKA_ZOOKEEPER_CONNECT would be a setting about ZooKeeper")
	}
}

// The importer compares text in lower case, and splits names into words at all but letters and digits.
func TestSignsCanMatch(t *testing.T) {
	for _, s := range All() {
		for _, sign := range slices.Concat(signs(s), s.ClientCommands, s.ServerCommands) {
			if sign != strings.ToLower(sign) {
				t.Errorf("%s: %s is not in lower case", s.Kind, sign)
			}
		}
		if strings.ContainsAny(s.Words, "-_.") || strings.ContainsAny(s.Images, "/:") {
			t.Errorf("%s: a word has a separator, or an image has a folder or a tag", s.Kind)
		}
		for port := range strings.FieldsSeq(s.Ports) {
			if _, err := strconv.ParseUint(port, 10, 16); err != nil {
				t.Errorf("%s: %v", s.Kind, err)
			}
		}
	}
}

func TestEveryProductIsKnown(t *testing.T) {
	for _, p := range product.All(systems.Builtin()) {
		s := Of(p.Name)
		if len(signs(s)) == 0 || Model(p.Name) != p.Kind.Kind {
			t.Errorf("the importer cannot recognize %s", p.Name)
		}
		if s.SizeKey != "" && len(param.Only(p.Kind.New().Params(), s.SizeKey)) == 0 {
			t.Errorf("%s has the size-key %s, which the kind %s lacks", p.Name, s.SizeKey, p.Kind.Kind)
		}
	}
}

func TestTraced(t *testing.T) {
	for name, want := range map[string]Traced{
		"postgres": {"postgres", "postgresql"}, "mariadb": {"mysql", "mariadb"}, "scylladb": {Kind: "cassandra"},
		"aws.dynamodb": {System: "dynamodb"}, "kafka": {}, "web": {},
	} {
		if got := TracedStore(name); got != want {
			t.Errorf("the store %s is %+v, want %+v", name, got, want)
		}
	}
	for name, want := range map[string]Traced{"kafka": {"kafka", "kafka"}, "aws_sqs": {Kind: "sqs"}, "jms": {System: "jms"}, "redis": {}} {
		if got := TracedBroker(name); got != want {
			t.Errorf("the broker %s is %+v, want %+v", name, got, want)
		}
	}
}
