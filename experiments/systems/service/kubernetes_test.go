package service

import (
	"encoding/csv"
	"fmt"
	"os"
	"slices"
	"testing"

	"nines/experiments/scenariotest"
)

// measured has the sizes of the replica sets that Kubernetes 1.34 went through, when one new pod
// after another became ready.
const measured = "testdata/k8s-rollout.csv"

// settled returns the states of a rollout in which the pods get ready one at a time, as
// "ready new ones, old, new".
func settled(t *testing.T, replicas, surge, unavailable string) (states []string) {
	registry := scenariotest.Registry(Kind())
	registry.Faults = Faults()
	o := scenariotest.Observe(t, registry, fmt.Sprintf(`
systems: {web: {kind: service, machines: %s, deploy: {start: "uniform(1s, 20s)", startup: {period: 100ms, failure-threshold: 300}, max-surge: %s, max-unavailable: %s}}}
load: {users: {calls: web, open: 0.1/s}}
faults: {v2: {release: web, at: 1s}}
measure: {to: 300s}`, replicas, surge, unavailable))
	for _, n := range o.Account("web").(*account).counts[1:] {
		old := n.Pods - n.Updated
		states = append(states, fmt.Sprint(n.Ready-old, old, n.Updated))
	}
	return slices.Compact(states)
}

func TestRolloutsOfKubernetes(t *testing.T) {
	file, err := os.Open(measured)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	table := csv.NewReader(file)
	table.Comment = '#'
	rows, err := table.ReadAll()
	if err != nil || len(rows) < 40 {
		t.Fatalf("%d rows: %v", len(rows), err)
	}
	wanted := make(map[[3]string][]string)
	for _, row := range rows[1:] {
		if settings := [3]string(row); row[7] == "1" {
			wanted[settings] = append(wanted[settings], row[4]+" "+row[5]+" "+row[6])
		}
	}
	for settings, want := range wanted {
		if got := settled(t, settings[0], settings[1], settings[2]); !slices.Equal(got, want) {
			t.Errorf("%v: got %q, want %q", settings, got, want)
		}
	}
}

// Every measured state fits two equations, which also hold for other settings.
func TestRolloutsWithOtherSettings(t *testing.T) {
	for _, c := range []struct {
		replicas           int64
		surge, unavailable string
		more, fewer        int64
	}{{7, "25%", "25%", 2, 1}, {5, "0", "10%", 0, 1}, {6, "100%", "0", 6, 0}, {9, "2", "50%", 2, 4}, {4, "0%", "100%", 0, 4}, {1, "25%", "25%", 1, 0}} {
		var want []string
		for ready := range c.replicas + 1 {
			old := max(0, c.replicas-c.fewer-ready)
			want = append(want, fmt.Sprint(ready, old, min(c.replicas, c.replicas+c.more-old)))
		}
		if got := settled(t, fmt.Sprint(c.replicas), c.surge, c.unavailable); !slices.Equal(got, want) {
			t.Errorf("%+v: got %q, want %q", c, got, want)
		}
	}
}
