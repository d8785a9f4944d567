package ask_test

import (
	"slices"
	"testing"
	"time"

	"nines/network"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// A read turns to another machine when the patience for one is over, long before
// its attempt is.
func TestPatienceIsForOneMachine(t *testing.T) {
	for patience, want := range map[time.Duration]string{0: "102ms 1: ok", 20 * ms: "22ms 1: ok"} {
		w := newWorld(t, setting{machines: 3, Habits: ask.Habits{Patience: patience}, Policies: ask.Policies{Timeout: 300 * ms}})
		w.Node(0).Crash()
		w.ask(0, ask.Read, 1)
		w.Run(time.Second)
		if last := w.Lines[len(w.Lines)-1]; last != want {
			t.Errorf("with a patience of %v: %s, want %s", patience, last, want)
		}
	}
}

// All machines are slower than the patience of the client. The first answer counts,
// though the client has asked others meanwhile, and is told of the machine that gave it.
func TestALateAnswerCounts(t *testing.T) {
	w := newWorld(t, setting{machines: 3, Policies: ask.Policies{Timeout: 300 * ms}})
	w.takes["1"] = 150 * ms
	w.ask(0, ask.Read, 1)
	w.ask(400*ms, ask.Read, 2)
	w.Run(time.Second)
	if at := slices.Index(w.Lines, "152ms 1: ok"); at < 0 || w.Lines[len(w.Lines)-1] != "402ms 2: ok" {
		t.Errorf("the story is %q", w.Lines)
	}
	if r := w.journal.Records[0]; r.Node != 0 || r.Sent != 0 || r.Earlier == nil || r.Earlier.Node == 0 {
		t.Errorf("the journal has %+v", r)
	}
}

// A late answer belongs to the request that it answers, even if its machine was asked again.
// Otherwise a checker would see an old value in a later read, and blame the store.
func TestALateAnswerBelongsToItsOwnRequest(t *testing.T) {
	w := newWorld(t, setting{machines: 2, Habits: ask.Habits{Patience: 20 * ms}, Policies: ask.Policies{Timeout: 300 * ms}})
	w.takes["1"] = 250 * ms
	w.ask(0, ask.Read, 1)
	w.Run(time.Second)
	if r := w.journal.Records[0]; r.Outcome != ask.OK || r.Sent != 0 {
		t.Errorf("the journal has %+v", r)
	}
}

// A write whose answer does not come may have taken effect: within its attempt
// nobody else is asked for it.
func TestAWriteWithoutAnAnswerIsNotSentAgain(t *testing.T) {
	w := newWorld(t, setting{machines: 3, Policies: ask.Policies{Timeout: 300 * ms}})
	w.takes["1"] = 400 * ms
	w.ask(0, ask.Write, 1)
	w.Wants(2*time.Second, "300ms timed out", "300ms 1: unknown, no answer", "401ms n0: write 1")
}

// A dead process refuses, so that even a write can go to another machine at once. A
// crashed machine and a cut are silent for the whole attempt.
func TestRefusalAndSilence(t *testing.T) {
	client := nodes.ID(2)
	for name, c := range map[string]struct {
		strike func(*world)
		story  []string
	}{
		"kill":  {func(w *world) { w.Node(0).Kill() }, []string{"3ms n1: write 1", "4ms 1: ok"}},
		"crash": {func(w *world) { w.Node(0).Crash() }, []string{"100ms timed out", "100ms 1: unknown, no answer"}},
		"cut": {func(w *world) { w.Network().Cut(network.Partition{Groups: [][]nodes.ID{{0}, {client}}}) },
			[]string{"100ms timed out", "100ms 1: unknown, no answer"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, setting{machines: 2, Policies: ask.Policies{Timeout: 100 * ms}})
			c.strike(w)
			w.ask(0, ask.Write, 1)
			w.Wants(time.Second, c.story...)
		})
	}
}

// between is a balancer that has no machine for anybody.
type between struct{ says ask.Unavailable }

func (between) Start(*nodes.Env) {}

func (b between) Receive(env *nodes.Env, _ nodes.ID, _ nodes.Message) { env.Reply(b.says) }

// A balancer that has not passed on a write refuses it. One that has, and got no
// answer, is as good as silent.
func TestUnavailable(t *testing.T) {
	for says, story := range map[ask.Unavailable][]string{
		{Reason: "no machine"}:                 {"2ms 1: fail, no machine"},
		{Reason: "no answer", Forwarded: true}: {"2ms 1: unknown, no answer"},
	} {
		w := newWorld(t, setting{port: func(p *ask.Port) { p.Machines[0].ID, p.Alike = 2, false }})
		w.Add(nodes.Spec{Name: "balancer", Boot: func() nodes.Protocol { return between{says} }})
		w.ask(0, ask.Write, 1)
		w.Wants(time.Second, story...)
	}
}

// An attempt that all machines have refused rests, and goes round again.
func TestAllRefuseUntilOneIsBack(t *testing.T) {
	w := newWorld(t, setting{machines: 2})
	w.Node(0).Kill()
	w.Node(1).Kill()
	w.ask(0, ask.Write, 1)
	w.At(40*ms, func() { w.Node(1).Restart() })
	w.Wants(time.Second, "55ms n1: write 1", "56ms 1: ok")
}

// Whoever has found the machine that leads stays with it, although the first one that was
// asked is up and nearer.
func TestClientsStayWithTheLeader(t *testing.T) {
	for led, want := range map[bool]string{true: "9.002s 3: ok", false: "9.004s 3: ok"} {
		w := newWorld(t, setting{machines: 2, port: func(p *ask.Port) { p.Led = led }})
		w.broken[0] = true
		for i, at := range []time.Duration{0, 8 * time.Second, 9 * time.Second} {
			w.ask(at, ask.Write, ask.ID(i+1))
		}
		w.Run(10 * time.Second)
		if last := w.Lines[len(w.Lines)-1]; last != want {
			t.Errorf("led %v: %s, want %s", led, last, want)
		}
	}
}

// A second after a client has left its home it looks whether that is back, beside
// an operation, and the next one goes there again.
func TestClientsReturnHome(t *testing.T) {
	w := newWorld(t, setting{machines: 2})
	w.Node(0).Kill()
	w.ask(0, ask.Read, 1)
	w.At(100*ms, func() { w.Node(0).Restart() })
	w.ask(900*ms, ask.Read, 2)
	w.ask(1100*ms, ask.Read, 3)
	w.ask(1200*ms, ask.Read, 4)
	w.Wants(2*time.Second,
		"3ms n1: read 1", "4ms 1: ok",
		"901ms n1: read 2", "902ms 2: ok",
		"1.101s n1: read 3", "1.102s 3: ok",
		"1.201s n0: read 4", "1.202s 4: ok")
}

func TestPortAtASite(t *testing.T) {
	w := newWorld(t, setting{machines: 3, port: func(p *ask.Port) { *p = p.At("A") }})
	w.broken[0] = true
	w.ask(0, ask.Read, 1)
	w.At(20*ms, func() { w.broken[0] = false })
	w.Wants(time.Second, "1ms n0: refuses 1", "53ms n0: read 1", "54ms 1: ok")
}

// names is a name service that changes its mind.
type names struct{}

func (names) Resolve(client uint64, now sim.Time) nodes.ID {
	return nodes.ID(now / sim.Time(time.Second))
}

// Whoever goes by a name asks the machine that it stands for, and nobody else.
func TestResolver(t *testing.T) {
	w := newWorld(t, setting{machines: 3, port: func(p *ask.Port) { p.Resolver = names{} }})
	w.Node(2).Kill()
	for i := range ask.ID(3) {
		w.ask(time.Duration(i)*time.Second, ask.Read, i)
	}
	w.Wants(time.Minute, "1ms n0: read 0", "2ms 0: ok", "1.001s n1: read 1", "1.002s 1: ok", "2.002s 2: fail, connection refused")
}

// Each key has a machine of its own, which is asked by all. What it answers is the
// answer, even that it cannot; another one is asked only while it is down.
func TestSpread(t *testing.T) {
	w := newWorld(t, setting{machines: 2, port: func(p *ask.Port) { p.Spread = true }, Policies: ask.Policies{Timeout: 100 * ms}})
	w.ask(0, ask.Read, 1)
	w.Wants(10*ms, "1ms n1: read 1", "2ms 1: ok")
	w.broken[1] = true
	w.ask(10*ms, ask.Read, 2)
	w.Wants(20*ms, "11ms n1: refuses 2", "12ms 2: fail, n1 is broken")
	w.At(20*ms, func() { w.Node(1).Crash() })
	w.ask(20*ms, ask.Read, 3)
	w.ask(200*ms, ask.Read, 4)
	w.Wants(time.Second, "120ms timed out", "120ms 3: unknown, no answer", "201ms n0: read 4", "202ms 4: ok")
}
