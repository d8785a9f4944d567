package architecture

import (
	"encoding/xml"
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/sim"
)

func scenario(text string) *experiments.Scenario {
	file, err := decode.File("shop.yaml", []byte(text), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	return file.Variants[0]
}

const shop = `
sites: {a: 0, b: 0}
links: {default: 1ms}
systems:
  web: {kind: service, machines: {a: 2}, calls: {ads: {fallback: true}, 订单: {}}}
  ads: {kind: service, machines: {a: 1}, errors: 100%}
  订单: {kind: service, machines: {a: 1}, calls: {db: {}}}
  db:  {kind: register, replicas: {b: 1}}
load: {users: {calls: web, at: a, open: 10/s, arrivals: constant, deadline: 40ms}}
faults: {down: {kill: db, at: 2950ms, for: 2s}}
measure: {from: 1s, to: 9s}
`

// The store is down for a quarter of the measured time.
func Example() {
	s := scenario(shop)
	seen, _ := s.Run(sim.Options{Seed: 1})
	fmt.Println(Of(s, seen))
	// Output:
	// users: workload at a; calls web (25% failed).
	// web: service; 2 machines and 1 balancer at a; calls ads (100% fell back); calls 订单 (25% failed).
	// ads: service; 1 machine at a.
	// 订单: service; 1 machine at a; calls db (25% failed).
	// db: register; 1 machine at b, 1 hit by a fault.
}

func TestBothPicturesHaveEveryBoxAndCall(t *testing.T) {
	g := Of(scenario(shop), nil)
	for _, svg := range []string{g.Wide(), g.Narrow()} {
		if err := xml.Unmarshal([]byte(svg), new(struct{})); err != nil {
			t.Error(err)
		}
		if boxes, calls := strings.Count(svg, "<rect"), strings.Count(svg, `<g class="call">`); boxes != 5 || calls != 4 {
			t.Errorf("%d boxes and %d calls without failures, want 5 and 4", boxes, calls)
		}
	}
}

// Cards of one layer do not touch, however long their names are. Too many stand in a column.
func TestWideLayers(t *testing.T) {
	for callees, column := range map[int]bool{4: false, 12: true} {
		text, calls := "systems:\n", ""
		for i := range callees {
			name := fmt.Sprint(strings.Repeat("长", 20), i)
			text, calls = text+"  "+name+": {kind: service}\n", calls+name+": {}, "
		}
		g := Of(scenario(text+"  web: {kind: service, calls: {"+calls+"}}\nload: {users: {calls: web, open: 1/s}}\nmeasure: {to: 1s}"), nil)
		layers, _ := g.layers()
		width, edge := arrange(layers), 0
		for _, s := range layers[2] {
			if s.x < edge || s.width > cardMax || s.x+s.width > width {
				t.Errorf("a card from %d to %d, after one up to %d, in a picture of %d", s.x, s.x+s.width, edge, width)
			}
			edge = s.x + s.width + cardGap
		}
		if (g.Wide() == g.Narrow()) != column {
			t.Errorf("%d callees: in a column: %v", callees, !column)
		}
	}
}

func TestSharesAreNotRoundedToNoneOrAll(t *testing.T) {
	for part, want := range map[int64]string{1: "<0.1%", 250: "2.5%", 5049: "50%", 9960: "99.6%", 9999: ">99.9%", 10000: "100%"} {
		if have := share(part, 10000); have != want {
			t.Errorf("%d of 10,000: %s, want %s", part, have, want)
		}
	}
}

func TestArrowsThatCloseACircleLeadUp(t *testing.T) {
	g := Of(scenario(`
systems:
  b: {kind: service, calls: {a: {do: inner}}}
  a: {kind: service, endpoints: {outer: {calls: {b: {}, a: {do: inner}}}, inner: {}}}
load: {users: {calls: a, open: 1/s}}
measure: {to: 1s}`), nil)
	for layer, name := range []string{"users", "a", "b"} {
		if b := g.boxes[layer]; b.name != name || b.layer != layer {
			t.Errorf("%s is in layer %d, want %s in %d", b.name, b.layer, name, layer)
		}
	}
	_, lanes := g.lanes()
	if up, down := strings.Count(g.Wide(), "q0 -5 5 -5H"), strings.Count(g.Wide(), "q0 5 5 5H"); up != 2 || down != 2 || lanes != 3 {
		t.Errorf("%d arrows up and %d down in %d lanes, want 2, 2 and 3", up, down, lanes)
	}
}

func TestHitAllSparesTheBalancer(t *testing.T) {
	g := Of(scenario(shop), nil)
	g.HitAll("web")
	if text := g.String(); !strings.Contains(text, "2 machines and 1 balancer at a, 2 hit") || strings.Count(text, " hit") != 1 {
		t.Error(text)
	}
}
