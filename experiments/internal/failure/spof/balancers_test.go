package spof_test

import (
	"slices"
	"testing"
	"time"

	"nines/experiments/internal/failure/spof"
)

const pair = `
systems: {web: {kind: service, machines: 2, cores: 1, service: 1ms, queue: 2}}
load: {users: {calls: web, open: 10/s, users: 1, deadline: 1s}}
measure: {to: 5s}`

func TestAMissingHealthCheckIsBlamedOnlyIfTheDeadMachineGetsRequests(t *testing.T) {
	const overloaded = "systems.web.service=120ms"
	for _, c := range []struct{ settings, want []string }{
		{nil, []string{"web"}},
		{[]string{"systems.web.balancer=caller"}, []string{"web"}},
		{[]string{"systems.web.proxy=nginx"}, []string{"web"}}, // users hang up before nginx times out
		{[]string{overloaded, "systems.web.check={interval: 1s, probe: connect}"}, nil},
	} {
		_, r := examine(t, spof.Options{Watch: time.Minute}, pair, c.settings...)
		if l := loss(t, r, "web.1"); l.Outcome != spof.Degrades || !slices.Equal(l.Unchecked, c.want) {
			t.Errorf("with %v: %+v", c.settings, l.Fate)
		}
	}
}

func TestADefaultBalancerIsToldFromAWrittenOne(t *testing.T) {
	for setting, want := range map[string]bool{"systems.web.machines=3": true, "systems.web.balancer=each-site": false} {
		_, r := examine(t, spof.Options{}, pair, setting)
		if l := loss(t, r, "web.balancer.1"); l.DefaultBalancer != want || loss(t, r, "web.1").DefaultBalancer {
			t.Errorf("with %s: %+v", setting, l)
		}
	}
}
