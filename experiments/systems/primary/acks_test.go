package primary_test

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
)

// One backup is far away, and it dies. That happened in issue 1137 of openark/orchestrator.
const farBackup = `
sites: {A: 3, B: 1}
links: {default: 20ms, local: 1ms}
systems: {db: {kind: primary}}
load: {app: {at: A, calls: db, open: 20/s, reads: 0%, users: 1, from: 1s}}
faults: {away: {crash: db.B, at: 4s, for: 5s}}
measure: {to: 12s}
`

func TestWhoMustAcknowledge(t *testing.T) {
	const (
		near, far     = "latency(app, p50, before away) < 5ms", "latency(app, p50, before away) > 42ms"
		goesOn, stops = "yield(app, during away) = 100%", "yield(app, during away) = 0%"
	)
	for settings, expected := range map[string][]string{
		"ack: 2":                       {near, goesOn},
		"ack: 3":                       {far, stops},
		"ack: {B: 1}":                  {far, stops, "yield(app, after away) = 100%"},
		"ack: {A: 3}":                  {near, goesOn},
		"ack: {A2+B1: 1}":              {near, goesOn},
		"ack: {A2: 1, B1: 1}":          {far, stops},
		"ack: {B: 1}, fallback: 500ms": {far, goesOn, "count(fell-back, db) = 1"},
		"in-sync: 500ms":               {far, goesOn, "latency(app, p50, during away) < 5ms", "latency(app, p50, after away) > 42ms"},
	} {
		meets(t, expected, "systems.db={"+settings+"}")
	}
}

// meets runs farBackup once with some settings.
func meets(t *testing.T, expected []string, settings ...string) {
	t.Helper()
	s := scenariotest.Decode(t, systems.Builtin(), farBackup, append(settings, "expect=['"+strings.Join(expected, "', '")+"']")...).Variants[0]
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range s.Expectations {
		if q := x.Expression.Evaluate(o); !q.Defined() || !x.MetBy(q) {
			t.Errorf("%s: want %s, got %d/%d", settings, x.Text, q.Num, q.Den)
		}
	}
}

// A primary that is the only member of its group still needs a backup, so its disk may be lost.
func TestTheOnlyAcknowledgerIsThePrimary(t *testing.T) {
	meets(t, []string{"latency(app, p50, before away) > 4ms", "yield(app, after away) > 50%", "lost(db) = 0"}, "systems.db.ack={A1: 1}", "faults.away={crash: ~, amnesia: db.A1}")
}

// A backup that is always 240 ms behind is within 300 ms. No write is refused and has to wait longer.
func TestASlowBackupStaysInSync(t *testing.T) {
	meets(t, []string{"latency(app, p100) < 250ms", "yield(app) = 100%"},
		"systems.db={ack: {B: 1}, in-sync: 300ms, refuse: true, lag: 200ms}", "faults=~", "measure={from: 2s, to: 6s}")
}

// A write that waits in vain may still take effect. One that is refused does not.
func TestRefusingInsteadOfWaiting(t *testing.T) {
	for refuse, want := range map[string]ask.Outcome{"true": ask.Fail, "false": ask.Unknown} {
		o, err := scenariotest.Decode(t, systems.Builtin(), farBackup, "systems.db={ack: {B: 1}, in-sync: 500ms, refuse: "+refuse+"}",
			"load.app=~", "load.one={calls: db, script: [{at: 6s, write: 0, machine: db.A1}, {at: 10s, write: 0, machine: db.A1}]}").Variants[0].Run(sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		if ops := o.Loads[0].Ops; ops[0].Outcome != want || ops[1].Outcome != ask.OK {
			t.Errorf("refuse: %s:\n%v", refuse, ops)
		}
	}
}

func TestAPreferredBackupIsPromoted(t *testing.T) {
	for prefer, want := range map[string]string{"B": "B1", "A3": "A3", "A1": ""} { // the last one is down
		s := scenariotest.Decode(t, systems.Builtin(), farBackup, "systems.db.prefer="+prefer, "faults.away.crash=db.A1", "measure.to=7s").Variants[0]
		for seed := range uint64(10) {
			o, err := s.Run(sim.Options{Seed: seed})
			if err != nil {
				t.Fatal(err)
			}
			if last := o.Loads[0].Ops[len(o.Loads[0].Ops)-1]; last.Outcome != ask.OK || !strings.HasPrefix(o.Machines[last.Node], want) {
				t.Errorf("prefer: %s, seed %d: %v at %s", prefer, seed, last.Outcome, o.Machines[last.Node])
			}
		}
	}
}

func TestOnlyWhoMayBePromotedIs(t *testing.T) {
	for promote, served := range map[string]bool{"A3": true, "A1": false} { // A1 is down
		s := scenariotest.Decode(t, systems.Builtin(), farBackup, "systems.db.promote="+promote, "faults.away.crash=db.A1", "measure.to=7s").Variants[0]
		for seed := range uint64(5) {
			o, err := s.Run(sim.Options{Seed: seed})
			if err != nil {
				t.Fatal(err)
			}
			if last := o.Loads[0].Ops[len(o.Loads[0].Ops)-1]; (last.Outcome == ask.OK) != served || served && o.Machines[last.Node] != promote {
				t.Errorf("promote: %s, seed %d: %v", promote, seed, last)
			}
		}
	}
}

func TestWrongAcknowledgers(t *testing.T) {
	for settings, want := range map[string]string{
		"ack: 4": "at most 3", "ack: {B: 2}": "at most 1", "ack: {C: 1}": `"C" is neither a machine`, "ack: {}": "expected", "ack: too": "one",
		"promote: C": "is neither a machine", "prefer: db.leader": "is neither a machine", "refuse: true": "needs in-sync", "in-sync: 100ms": "two heartbeat intervals",
		"ack: {B+: 1}": "is neither a machine", "ack: none, in-sync: 1s, refuse: true": "needs no standby", "in-sync: 3s, fallback: 1s": "stop waiting for all",
	} {
		if _, err := decode.File("a.yaml", []byte(farBackup), []string{"systems.db={" + settings + "}"}, systems.Builtin()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", settings, err)
		}
	}
}
