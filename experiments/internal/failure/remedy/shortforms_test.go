package remedy

import (
	"fmt"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"strings"
	"testing"
)

func TestARemedyKeepsAShortForm(t *testing.T) {
	reg := systems.Builtin()
	for _, c := range []struct{ system, path, keys, want string }{
		{"{kind: service, pools: {worker: 30}, calls: [worker]}", "pools worker", "{max-age: 1m}", "{size: 30, max-age: 1m}"},
		{"{kind: service, calls: {worker: {pool: 30}}}", "calls worker", "{pool: {max-age: 1m}}", "{pool: {size: 30, max-age: 1m}}"},
		{"{kind: mysql, replicas: 2, route: dns}", "", "{route: {ttl: 5s}}", "{route: {kind: dns, ttl: 5s}}"},
		{"{kind: service, machines: 3, check: 1m}", "", "{check: {interval: 2s}}", "{check: {interval: 2s}}"},
		{"{kind: service, supervisor: 5s}", "", "{supervisor: {hung-after: 30s}}", "{supervisor: {start: 5s, hung-after: 30s}}"},
	} {
		file := scenariotest.Decode(t, reg, fmt.Sprintf(threeZones, c.system, "crash: a"))
		d, err := designOf(file, file.Variants[0], reg)
		keys, other := document.Parse("keys", []byte(c.keys))
		if err != nil || other != nil {
			t.Fatal(err, other)
		}
		s := subject{design: d, system: d.System("it"), path: strings.Fields(c.path)}
		if got := yamledit.Spelled(s.keepingShortForms(keys.Root)); got != c.want {
			t.Errorf("%s: %s, want %s", c.system, got, c.want)
		}
	}
}
