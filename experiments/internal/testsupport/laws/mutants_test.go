package laws_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/testsupport/laws"
	"nines/experiments/param"
	"nines/experiments/scenariotest"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
)

// echo is a kind whose machines answer each request after a delay. It has one bug, or none.
type echo struct {
	experiments.Placement
	bug   string
	delay *time.Duration
	twice bool
	gap   time.Duration
}

func (o *echo) Params() []param.Param {
	idle := param.Unless(func() bool { return o.twice || o.bug == "no warning" }, "twice is false")
	if o.bug == "ignored key" {
		idle = nil
	}
	return []param.Param{
		{Name: "replicas", Value: param.Places(&o.Replicas), Doc: "machines"},
		{Name: "delay", Value: param.Maybe(&o.delay, func(into *time.Duration) param.Value { return param.Duration(into) }), Doc: "time until the answer; default: 50ms"},
		{Name: "twice", Value: param.Bool(&o.twice), Default: "false", Doc: "wait a second time"},
		{Name: "gap", Value: param.Duration(&o.gap), Default: "10ms", Idle: idle, Doc: "how long the second wait is"},
	}
}

func (o *echo) wait() time.Duration {
	wait := 50 * time.Millisecond
	switch {
	case o.delay == nil && o.bug == "wrong default":
		wait = 60 * time.Millisecond
	case o.delay != nil && (*o.delay > 0 || o.bug != "zero is the default"):
		wait = *o.delay
	}
	if o.twice {
		wait += time.Millisecond
	}
	if (o.twice || o.bug == "false warning") && o.bug != "ignored key" {
		wait += o.gap
	}
	return wait
}

func (o *echo) Build(w *experiments.World, name string) experiments.Instance {
	var boots int64
	all := w.AddMachines(name, o.Replicas, nodes.Spec{Boot: func() nodes.Protocol {
		boots++
		return &echoing{o, o.bug == "dead after a restart" && boots > o.Machines() || o.bug == "dead when large" && o.Machines() > 5}
	}})
	w.Cluster.SetMembers(all)
	s := experiments.Servers{World: w, All: all, Codec: ask.Plain{}}
	if o.bug == "one entrance" {
		s.Asked = all[:1]
	}
	return s
}

// Outlook says that the kind has no timer.
func (*echo) Outlook(sim.Time) experiments.Outlook { return experiments.Outlook{} }

type echoing struct {
	*echo
	dead bool
}

func (*echoing) Start(*nodes.Env) {}

func (m *echoing) Receive(env *nodes.Env, _ nodes.ID, _ nodes.Message) {
	if m.bug == "a timer for each request" {
		env.Every(fmt.Sprint(env.Monotonic()), time.Second, func() {})
	}
	if m.bug == "an untold timer" && env.Monotonic() > sim.Time(30*time.Second) {
		return
	}
	if r := env.Request(); !m.dead {
		env.After(m.wait(), func() { r.Reply(env, ask.Answer{Outcome: ask.OK}) })
	}
}

func echoRegistry(bug string, exceptions ...experiments.Exception) *experiments.Registry {
	return scenariotest.Registry(&experiments.System{
		Kind: "echo", Doc: "It answers.", Exceptions: exceptions, New: func() experiments.Options { return &echo{bug: bug} },
	})
}

func TestKindOfOnesOwn(t *testing.T) { scenariotest.Laws(t, echoRegistry(""), "echo") }

func problems(registry *experiments.Registry, law experiments.Law) string {
	return strings.Join(laws.New(registry, registry.Systems[0], false).Check(law), "\n")
}

func TestEachLawFindsItsBug(t *testing.T) {
	tier.Middle(t)
	for _, c := range []struct {
		bug  string
		law  experiments.Law
		want string
	}{
		{"dead when large", experiments.Health, "size 9 at one site: 0.0% are served"},
		{"one entrance", experiments.Symmetry, "0% without A, 100% without B"},
		{"wrong default", experiments.Defaults, "delay: to write out its default 50ms changes the run"},
		{"zero is the default", experiments.Defaults, "delay: 0s acts like the default"},
		{"ignored key", experiments.Effect, "gap: none of"},
		{"no warning", experiments.Effect, "gap: it acts only beside [twice: true]"},
		{"false warning", experiments.Effect, "gap: a warning says that it has no effect, but"},
		{"dead after a restart", experiments.Healing, "kill of store: 0.0% are served"},
		{"a timer for each request", experiments.Proportion, "ten times as long a kill of A: it costs more"},
		{"an untold timer", experiments.Foresight, "kill of A with the defaults: its outlook says that nothing changes after"},
	} {
		if got := problems(echoRegistry(c.bug), c.law); !strings.Contains(got, c.want) {
			t.Errorf("%s: want %q from the law of %s, got %q", c.bug, c.want, c.law, got)
		}
	}
}

func TestExceptions(t *testing.T) {
	large := experiments.Exception{Law: experiments.Health, Case: "size 9 at one site", Reason: "It is a toy."}
	if got := problems(echoRegistry("dead when large", large), experiments.Health); strings.Contains(got, "at one site") || !strings.Contains(got, "size 9 over regions") {
		t.Errorf("an exception must excuse its case and no other, got %q", got)
	}
	if got := problems(echoRegistry("", large), experiments.Health); !strings.Contains(got, "is not needed") {
		t.Errorf("an exception that is not needed must fail, got %q", got)
	}
}
