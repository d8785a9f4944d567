package judge

import (
	"testing"
	"time"

	"nines/experiments"
	"nines/sim"
)

func TestWhatAWarmUpAwaits(t *testing.T) {
	const (
		now, later = sim.Time(time.Minute), sim.Time(time.Hour)
		spent      = 1000
	)
	outlooks := map[string]experiments.Outlook{
		"idle":          {},
		"reacted":       {Until: now},
		"masking":       {ExpiresFrom: now, ExpiresTo: later},
		"limiter":       {Metered: true},
		"silent":        {Until: sim.Never},
		"breaker":       {Counting: true},
		"autoscaler":    {Counting: true, Metered: true},
		"young cache":   {Counting: true, InStep: time.Hour},
		"limited cache": {Counting: true, InStep: time.Hour, Metered: true},
		"cold cache":    {Cold: 0.2, InStep: time.Hour},
		"health check":  {Until: later},
	}
	patient := WarmUp{Silent: Unlimited, Ageing: Unlimited, Timers: Unlimited, Cold: Unlimited}
	usedUp := WarmUp{Silent: spent, Ageing: spent, Timers: spent, Cold: spent}
	for _, c := range []struct {
		name    string
		limits  WarmUp
		systems []string
		want    Pending
	}{
		{"nothing can change", patient, []string{"idle", "reacted", "limiter"}, Pending{}},
		{"an expiry is not awaited", patient, []string{"masking"}, Pending{}},

		{"silence within its limit", WarmUp{Silent: spent + 1}, []string{"silent"}, Pending{Silent, "silent", 0}},
		{"ageing within its limit", WarmUp{Ageing: spent + 1}, []string{"young cache"}, Pending{Counting, "young cache", 0}},
		{"timers within their limit", WarmUp{Timers: spent + 1}, []string{"health check"}, Pending{Reacting, "health check", later}},
		{"filling within its limit", WarmUp{Cold: spent + 1}, []string{"cold cache"}, Pending{Warming, "cold cache", 0}},
		{"all limits are used up", usedUp, []string{"silent", "young cache", "health check", "cold cache"}, Pending{}},
		{"a silent system has no timers", WarmUp{Timers: Unlimited}, []string{"silent"}, Pending{}},

		{"adapting has no limit", usedUp, []string{"autoscaler"}, Pending{Counting, "autoscaler", 0}},
		{"a cache that acts on its load adapts", usedUp, []string{"limited cache"}, Pending{Counting, "limited cache", 0}},
		{"a cache hides no other system", usedUp, []string{"young cache", "breaker"}, Pending{Counting, "breaker", 0}},
		{"a limit elsewhere does not make a cache adapt", usedUp, []string{"young cache", "limiter"}, Pending{}},
		{"a presettled system is left out", WarmUp{Ageing: Unlimited, Presettled: []string{"autoscaler"}}, []string{"autoscaler"}, Pending{}},
		{"it hides no other system", WarmUp{Presettled: []string{"autoscaler"}}, []string{"autoscaler", "breaker"}, Pending{Counting, "breaker", 0}},

		{"silence before adapting", patient, []string{"breaker", "silent"}, Pending{Silent, "silent", 0}},
		{"adapting before ageing", patient, []string{"young cache", "breaker"}, Pending{Counting, "breaker", 0}},
		{"ageing before timers", patient, []string{"health check", "young cache"}, Pending{Counting, "young cache", 0}},
		{"timers before filling", patient, []string{"cold cache", "health check"}, Pending{Reacting, "health check", later}},
	} {
		var p Prospect
		for _, system := range c.systems {
			o, known := outlooks[system]
			if !known {
				t.Fatalf("%s: no outlook is called %q", c.name, system)
			}
			p.add(system, o, now)
		}
		if got := c.limits.Await(p, spent); got != c.want {
			t.Errorf("%s: it awaits %#v, want %#v", c.name, got, c.want)
		}
	}
}
