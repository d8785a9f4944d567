package traits_test

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/systems"
)

// stated returns the names of the traits that are not zero.
func stated(t traits.Traits) string {
	var names []string
	for field, value := range reflect.ValueOf(t).Fields() {
		isEmptyList := value.Kind() == reflect.Slice && value.Len() == 0
		if !value.IsZero() && !isEmptyList {
			names = append(names, field.Name)
		}
	}
	return strings.Join(names, " ")
}

func decodeSystem(settings string) (*experiments.File, error) {
	text := fmt.Sprintf("sites: {a: 2, b: 2}\nsystems:\n  it: {%s}\n  db: {kind: register}\n  zk: {kind: coordinator}\n  fs: {kind: hdfs}\n"+
		"load: {users: {calls: db, open: 10/s}}\nmeasure: {to: 5s}", settings)
	return decode.File("traits.yaml", []byte(text), nil, systems.Builtin())
}

// The compiler does not notice when a kind stops stating a trait, so every trait has a case here.
func TestKindsStateTheirTraits(t *testing.T) {
	const service = "WaitsForSlowClients IgnoresPatience"
	cases := map[string]string{
		"kind: cache, calls: {db: {}}":                     "HoldsCopies",
		"kind: hdfs":                                       "Promises IgnoresPatience",
		"kind: hdfs, fidelity: stripes":                    "Promises IgnoresPatience Computed",
		"kind: hdfs, coordinator: zk":                      "Promises ReliesOn IgnoresPatience",
		"kind: ledger, stock: 10":                          "Promises MayDecline Shortcuts",
		"kind: lent":                                       "Promises IgnoresPatience",
		"kind: mapreduce, reads: fs":                       "IgnoresPatience",
		"kind: multi, data: stock, stock: 10":              "Promises MayDecline Shortcuts",
		"kind: node-pool":                                  "NodePool",
		"kind: primary, elect: zk":                         "Promises ReliesOn",
		"kind: primary, route: dns":                        "Promises IgnoresPatience BindsConnections",
		"kind: primary, archive: {}":                       "Promises RestoreTime",
		"kind: queue, managed: true":                       "Promises Managed",
		"kind: raft":                                       "Promises",
		"kind: raid":                                       "Promises IgnoresPatience",
		"kind: workers, coordinator: zk":                   "ReliesOn",
		"kind: service":                                    service,
		"kind: service, missing-calls: [ads]":              "MissingCalls " + service,
		"kind: service, shed-at: {low: 50%}":               "ShedsByPriority " + service,
		"kind: service, machines: 2, balancer: caller":     service + " BalancesInCaller",
		"kind: service, machines: 2, prefer: a":            service + " HasPassiveSite",
		"kind: service, service: 1ms, autoscale: {max: 9}": service + " HasKubelets FewestPods Shortcuts",
	}
	covered := strings.Fields(strings.Join(slices.Collect(maps.Values(cases)), " "))
	for field := range reflect.TypeFor[traits.Traits]().Fields() {
		if !slices.Contains(covered, field.Name) {
			t.Errorf("no case has the trait %s", field.Name)
		}
	}
	for _, settings := range slices.Sorted(maps.Keys(cases)) {
		file, err := decodeSystem(settings)
		if err != nil {
			t.Errorf("%s: %v", settings, err)
			continue
		}
		if got := stated(traits.Of(file.Variants[0].System("it").Options)); got != cases[settings] {
			t.Errorf("%s: got %q, want %q", settings, got, cases[settings])
		}
	}
}

// The decoder reads traits before it has rejected wrong settings.
func TestWrongSettingsAreErrorsAndNoPanics(t *testing.T) {
	for _, settings := range []string{
		"kind: primary, archive: {}, restore: {after: soon}",
		"kind: primary, archive: {bandwidth: 0}",
		"kind: service, machines: {}, autoscale: {max: 9}",
		"kind: service, machines: many, autoscale: {max: 9}, prefer: a",
		"kind: service, rate-limit: {rate: fast, burst: 1000}",
	} {
		if _, err := decodeSystem(settings); err == nil {
			t.Errorf("%s: accepted", settings)
		}
	}
}

// outsider are the options of a kind in another module.
type outsider struct {
	experiments.Options
	promises []string
}

func (o outsider) Promises() []string { return o.promises }

func TestAKindInAnotherModuleCanPromise(t *testing.T) {
	want := []string{"lost(%s) = 0"}
	if got := traits.Of(outsider{promises: want}).Promises; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if traits.Of(outsider{}).Promises == nil {
		t.Error("a kind that promises nothing looks like one that does not say")
	}
}
