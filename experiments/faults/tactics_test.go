package faults_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/sim"
	"nines/sim/tier"
)

// elector is a user's protocol that only elects. It does not tell nines who leads.
type elector struct {
	seen    *sights
	round   uint64
	stands  bool
	leads   bool
	timeout *nodes.Timer
}

type (
	plea  struct{ round uint64 }
	aye   struct{ round uint64 }
	pulse struct{ round uint64 }
)

// sights counts the situations that the tactics are meant to bring about.
type sights struct {
	chains, staleAyes, restartsAfterAye int

	pulses      int // of the present reign
	shortReigns int // in a row before it
	lastAye     map[nodes.ID]sim.Time
}

// newReign counts a chain after three leaders in a row who each sent at most two pulses.
func (s *sights) newReign() {
	if s.shortReigns++; s.pulses == 0 || s.pulses > 2 {
		s.shortReigns = 0
	}
	if s.pulses = 1; s.shortReigns >= 3 {
		s.chains++
	}
}

func (e *elector) Start(env *nodes.Env) {
	if at, ok := e.seen.lastAye[env.ID()]; ok && env.Monotonic().Sub(at) < 100*time.Microsecond {
		e.seen.restartsAfterAye++
	}
	e.timeout = env.NewTimer("time-out", func() {
		if e.leads {
			e.seen.pulses++
			e.tell(env, pulse{e.round})
			return
		}
		e.round, e.stands = e.round+1, true
		e.tell(env, plea{e.round})
	})
	e.wait(env)
}

func (e *elector) tell(env *nodes.Env, m nodes.Message) {
	for id := range env.Peers() {
		env.Send(id, m)
	}
	e.wait(env)
}

func (e *elector) wait(env *nodes.Env) {
	if draw := env.Draw("time-out"); e.leads {
		e.timeout.Reset(20 * time.Millisecond)
	} else {
		e.timeout.Reset(time.Duration(100+draw.Below(100)) * time.Millisecond)
	}
}

func (e *elector) follow(env *nodes.Env, round uint64) {
	e.round, e.stands, e.leads = round, false, false
	e.wait(env)
}

func (e *elector) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	switch m := m.(type) {
	case plea:
		if m.round > e.round {
			e.follow(env, m.round)
			e.seen.lastAye[env.ID()] = env.Monotonic()
			env.Send(from, aye(m))
		}
	case pulse:
		if m.round >= e.round {
			e.follow(env, m.round)
		}
	case aye:
		if e.stands && m.round < e.round {
			e.seen.staleAyes++
		} else if e.stands {
			e.stands, e.leads = false, true
			e.seen.newReign()
			e.tell(env, pulse{e.round})
		}
	}
}

const threeMachines = `
systems: {store: {kind: %s, replicas: 3}}
load: {users: {calls: store, open: 10/s, keys: uniform(3)}}
faults: %s
measure: {to: 5s}
`

func runWith(t *testing.T, registry *experiments.Registry, kind, faults string, seed uint64) *experiments.Observation {
	t.Helper()
	o, err := scenariotest.Decode(t, registry, fmt.Sprintf(threeMachines, kind, faults)).Variants[0].Run(sim.Options{Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// Each tactic brings its situation about far more often than the same monkey without it.
func TestTacticsFollowAnUnknownProtocol(t *testing.T) {
	tier.Middle(t)
	const runs = 100
	under := func(monkey string) *sights {
		seen := new(sights)
		registry := scenariotest.Registry(systems.Store("electors", "They elect.", func() nodes.Protocol { return &elector{seen: seen} }))
		for seed := range uint64(runs) {
			seen.pulses, seen.lastAye = 0, make(map[nodes.ID]sim.Time)
			runWith(t, registry, "electors", "{m: {monkey: store, kinds: [crash, late-message], "+monkey+"}}", seed)
		}
		t.Logf("%s: %d chains, %d stale votes, %d restarts after a vote", monkey, seen.chains, seen.staleAyes, seen.restartsAfterAye)
		return seen
	}
	random, chase := under("ambush: false"), under("tactics: [chase]")
	if chase.chains <= 10*random.chains {
		t.Errorf("%d chains in a chase, and %d without", chase.chains, random.chains)
	}
	if hold := under("tactics: [chase, hold]"); hold.staleAyes <= 2*max(random.staleAyes, chase.staleAyes) {
		t.Errorf("%d stale votes with hold, and %d without", hold.staleAyes, max(random.staleAyes, chase.staleAyes))
	}
	if bounce := under("tactics: [chase, bounce]"); bounce.restartsAfterAye == 0 || chase.restartsAfterAye > 0 {
		t.Errorf("%d restarts after a vote with bounce, and %d without", bounce.restartsAfterAye, chase.restartsAfterAye)
	}
}

func TestTacticsKeepToLimits(t *testing.T) {
	type episode = *experiments.Episode
	const second = sim.Time(time.Second)
	inForce := func(p episode, earlier []episode) int {
		return 1 + len(slices.DeleteFunc(slices.Clone(earlier), func(e episode) bool { return e.To < p.From }))
	}
	for limits, keeps := range map[string]func(p episode, earlier []episode) bool{
		"store": func(p episode, e []episode) bool {
			return inForce(p, e) <= 3 && p.As.Kind.Name != "amnesia"
		},
		"store, at-once: 1": func(p episode, e []episode) bool { return inForce(p, e) == 1 },
		"store.1+store.2": func(p episode, _ []episode) bool {
			return !strings.Contains(p.As.Target.Text, "store.3")
		},
		"store, kinds: [kill]": func(p episode, _ []episode) bool { return p.As.Kind.Name == "kill" },
		"store, for: 100ms":    func(p episode, _ []episode) bool { return p.To-p.From <= second/10 },
		"store, at: 1s, until: 2s": func(p episode, _ []episode) bool {
			return p.From >= second && p.To <= 2*second
		},
		"store, every: 1s": func(p episode, e []episode) bool {
			return len(e) == 0 || p.From-e[len(e)-1].From >= second
		},
	} {
		struck := 0
		for seed := range tier.Size[uint64](t, 5, 60) {
			o := runWith(t, systems.Builtin(), "raft", "{m: {monkey: "+limits+", tactics: [chase, hold, bounce]}}", seed)
			for i, p := range o.Episodes {
				if struck++; !keeps(p, o.Episodes[:i]) {
					t.Errorf("%s, seed %d: %v", limits, seed, p.As)
				}
			}
		}
		if struck == 0 {
			t.Errorf("%s: no fault struck", limits)
		}
	}
}

// A finding lists the faults, and has no monkey.
func TestTacticsWrittenOut(t *testing.T) {
	for seed := range tier.Size[uint64](t, 5, 100) {
		o := runWith(t, systems.Builtin(), "raft", "{m: {monkey: all, tactics: [chase, hold, bounce]}}", seed)
		var faults []string
		for _, p := range o.Episodes {
			faults = append(faults, fmt.Sprintf("%s: %v", p.As.Name, p.As))
		}
		again := runWith(t, systems.Builtin(), "raft", "{"+strings.Join(faults, ", ")+"}", seed)
		if o.Loads[0].Ops.String() != again.Loads[0].Ops.String() || !slices.Equal(o.Messages, again.Messages) {
			t.Errorf("seed %d: another run with these faults written out:\n%s", seed, strings.Join(faults, "\n"))
		}
	}
}

func TestALateMessageOfNoSuchKindHasMissed(t *testing.T) {
	for kind, effect := range map[string]string{"heartbeat": "held 1 network message", "hartbeat": "affected no message"} {
		p := runWith(t, systems.Builtin(), "raft", "{f: {late-message: store.1, message: "+kind+", at: 1s, for: 1s}}", 1).Episodes[0]
		if p.Effect() != effect || p.Missed != (kind == "hartbeat") {
			t.Errorf("%s: it %s; missed: %t", kind, p.Effect(), p.Missed)
		}
	}
}

// The lab ends only faults that have not missed.
func TestALateMessageHasNotMissedWhileItWaits(t *testing.T) {
	text := fmt.Sprintf(threeMachines, "raft", "{f: {late-message: store.1, message: none, at: 0s}}")
	w := scenariotest.Decode(t, systems.Builtin(), text).Variants[0].Build(sim.Options{})
	defer w.Engine.Close()
	if err := w.Engine.Run(sim.Start.Add(time.Second)); err != nil {
		t.Fatal(err)
	}
	if effect := w.Episodes[0].Effect(); w.Episodes[0].Missed {
		t.Errorf("it has missed since it told that it %s", effect)
	}
	if !w.Observe().Episodes[0].Missed {
		t.Error("it has not missed when the run is over")
	}
}

// The warning says that they have no effect.
func TestTacticsWithoutTheirFaultsChangeNothing(t *testing.T) {
	const monkey = "{m: {monkey: store, kinds: [slow], ambush: true%s}}"
	with := runWith(t, systems.Builtin(), "raft", fmt.Sprintf(monkey, ", tactics: [chase]"), 1)
	if without := runWith(t, systems.Builtin(), "raft", fmt.Sprintf(monkey, ""), 1); with.Digest != without.Digest {
		t.Errorf("%d faults with the tactic, and %d without", len(with.Episodes), len(without.Episodes))
	}
}
