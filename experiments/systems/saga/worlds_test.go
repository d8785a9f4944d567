package saga_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

func shop(t testing.TB) string {
	raw, ok := systems.Builtin().Open(experiments.Lessons, "shop")
	if !ok {
		t.Fatal("there is no lesson shop")
	}
	return string(raw)
}

// trouble are settings, one a line, that give the shop four seconds of random faults and little stock.
const trouble = `sites={A: 1, B: 1, C: 1}
links.default=lognormal(<1ms|1ms|10ms>, 0.8)
clocks.offset=<0s|"normal(0s, 300ms)">
systems.orders={machines: <1|1|3>, backoff-max: 2s, wait: <true|true|false>, disk: <100us|"exponential(3ms)">}
systems.stock={machines: <1|1|3>, stock: <3|8>, errors: <0%|0%|10%>}
systems.pay={machines: <1|1|3>, declines: <0%|20%>, errors: <0%|0%|10%>}
systems.events.deliveries=1000
load.users={open: 15/s, keys: uniform(4), to: 4s<||, timeout: 300ms, retry: 2>}
faults=~
faults.trouble={monkey: all, ambush: true, until: 4s}
faults.one={<crash|kill|pause>: orders.leader, at: <700ms|1.5s>, for: <20ms|1s>}
faults.two={<crash|kill|pause>: <stock|pay|warehouse>.leader, at: <710ms|2s>, for: <20ms|1.9s>}
measure={to: 4s, drain: 30s}
measure.report=[at-most-once(pay), at-most-once(warehouse), all-or-nothing(orders), ends(orders), oversold(stock), stuck(orders), repeated(pay), excess-undos(pay), excess-undos(stock), yield(users), "latency(users, p99)"]`

// The variants keys and two-phase keep every rule, and end every order after healing.
func TestRandomWorlds(t *testing.T) {
	tier.Middle(t)
	text, registry := shop(t), systems.Builtin()
	c := mutation.Explore(t, 25, 10_000, func(w *mutation.World) string {
		variants := w.Decode(registry, text, strings.Split(mutation.Choose(trouble, w.Number), "\n")...)
		for _, s := range []*experiments.Scenario{variants[len(variants)-1], variants[1]} {
			o := w.Run(s)
			w.CountEvents(o, s.Name+" ")
			for _, e := range s.Asked {
				q := e.Evaluate(o)
				if q.Unit == experiments.Judgement && q.Defined() && q.Verdict != experiments.Holds || q.Unit == experiments.Count && q.Num != 0 {
					return fmt.Sprintf("in %s, %s is %v: %s\n%v", s.Name, e.Text, q, q.Reason, q.Story)
				}
			}
		}
		return ""
	})
	c.Require(c.Worlds/3, "keys resumed", "keys replayed", "two-phase resumed")
}

func TestCalmShopCompletes(t *testing.T) {
	f := scenariotest.Decode(t, systems.Builtin(), shop(t), "faults=~", "systems.stock.stock=1000000", "measure.report=[completed(orders), yield(users)]", "measure.to=100s")
	s := f.Variants[len(f.Variants)-1]
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range s.Asked {
		if q := e.Evaluate(o); 100*q.Num < 99*q.Den || q.Den == 0 {
			t.Errorf("%s is %v, want at least 99%%", e.Text, q)
		}
	}
}
