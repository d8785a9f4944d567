package decode_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
)

func TestSuggestedKeyFitsTheValue(t *testing.T) {
	const scenario = `
systems: {web: {kind: service}, array: {kind: raid}, %s}
load: {users: {calls: web, rate: 1/s, %s}}
faults: {%s}
measure: {to: 20s}`
	for _, c := range []struct{ system, load, fault, want string }{
		{system: "x: {kind: raid, size: 8TB}", want: `did you mean "capacity"?`},
		{system: "x: {kind: service, size: 3}", want: `did you mean "machines"?`},
		{system: "x: {kind: service, size: 8TB}", want: "known here: like, kind, on, machines"},
		{system: "x: {kind: queue, size: 1000}", want: `did you mean "limit"?`},
		{system: "x: {kind: primary, timeout: 3s}", want: `did you mean "detector.timeout"?`},
		{system: "x: {kind: postgres, timeout: 3s}", want: "write detector: {timeout: 3s}"},
		{system: "x: {kind: primary, timeout: 8TB}", want: "known here:"},
		{system: "x: {kind: service, bulkhead: 5}", want: "write calls: {NAME: {bulkhead: 5}}"},
		{system: "x: {kind: service, calls: {web: {backoff: full}}}", want: `did you mean "retry.backoff"?`},
		{load: "permits: 10", want: `did you mean "bulkhead.permits"?`},
		{load: "wait: 1s", want: "other matches: bulkhead.wait, pool.wait"},
		{fault: "f: {fail: each(disk), life: 1y, discipline: serial}", want: `did you mean "repair.discipline"?`},
		{fault: "f: {crash: web, after: 1s}", want: `did you mean "at"?`},
		{fault: "f: {crash: web, after: g}, g: {kill: web, at: 1s}", want: `did you mean "follows"?`},

		// A typo or a missing unit does not hide the key.
		{system: "x: {kind: service, thread: many}", want: `did you mean "threads"?`},
		{system: "x: {kind: service, latency: 20}", want: `did you mean "service"?`},
	} {
		text := fmt.Sprintf(scenario, c.system, c.load, c.fault)
		_, err := decode.File("a.yaml", []byte(text), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %s", c.system+c.load+c.fault, err, c.want)
		}
	}
}
