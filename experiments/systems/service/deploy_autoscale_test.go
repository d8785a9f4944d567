package service_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
)

func TestTargetsAboveTheRequest(t *testing.T) {
	for keys, want := range map[string]string{
		"target: 150%":               "busy cores use only 100% of the CPU request",
		"target: 182%, request: 50%": "busy cores use only 200% of the CPU request",
		"target: 181%, request: 50%": "<nil> []",
		"target: 150":                "write 150%",
		"target: 10001%":             "at most 10000%",
	} {
		text := "systems: {web: {kind: service, service: 1ms, autoscale: {max: 2, " + keys + "}}}\nload: {users: {calls: web, open: 1/s}}\nmeasure: {to: 1m}"
		f, err := decode.File("web.yaml", []byte(text), nil, systems.Builtin())
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(err, f.Warnings)
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %q", keys, got, want)
		}
	}
}
