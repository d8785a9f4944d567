package importer_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
	"nines/experiments/trace"
	"nines/sim"
	"nines/sim/tier"

	"pgregory.net/rapid"
)

func newRandom(seed uint64) *rand.Rand { return rand.New(rand.NewPCG(seed, 0)) }

// handler is an endpoint of a random architecture. The calls of a stage begin together.
type handler struct {
	service, name string
	stages        [][]step
}

type step struct {
	to               *handler
	times            int
	parallel, chance bool // a call with a chance is made for half of the requests
}

// architecture draws services that call only later ones, and returns the first endpoint. It leaves out what
// traces cannot tell from something simpler: loops, and a second call to an endpoint that has
// a chance, or has nothing certain between it and the first.
func architecture(t *rapid.T, chances bool) *handler {
	var all []*handler
	for n := rapid.IntRange(2, 5).Draw(t, "services"); n > 0; n-- {
		later := slices.Clone(all)
		for e := rapid.IntRange(1, 2).Draw(t, "endpoints"); e > 0; e-- {
			h := &handler{service: "service-" + string(rune('a'+n)), name: []string{"get", "put"}[e-1]}
			uses, last := map[*handler]int{}, []*handler(nil)
			for stages := rapid.IntRange(0, 4).Draw(t, "stages"); stages > 0 && later != nil; stages-- {
				var stage []step
				var targets []*handler
				for _, to := range rapid.SliceOfNDistinct(rapid.SampledFrom(later), 1, 3, func(h *handler) *handler { return h }).Draw(t, "calls") {
					s := step{to, rapid.IntRange(1, 3).Draw(t, "times"), rapid.Bool().Draw(t, "parallel"), chances && rapid.Bool().Draw(t, "chance")}
					if uses[to] < 2 && !slices.Contains(last, to) && h.size()+s.times*to.size() < 25 {
						s.parallel, s.chance = s.parallel && s.times > 1, s.chance && uses[to] == 0
						stage, targets = append(stage, s), append(targets, to)
						uses[to]++
					}
				}
				if stage != nil {
					if h.stages = append(h.stages, stage); slices.ContainsFunc(stage, func(s step) bool { return !s.chance }) {
						last = nil
					}
					last = append(last, targets...)
				}
			}
			all = append(all, h)
		}
	}
	return all[len(all)-1]
}

func (h *handler) size() int {
	size := 1
	for _, s := range slices.Concat(h.stages...) {
		size += s.times * s.to.size()
	}
	return size
}

// reached returns the endpoints that requests come to, by service.
func (h *handler) reached(into map[string][]*handler) map[string][]*handler {
	if !slices.Contains(into[h.service], h) {
		into[h.service] = append(into[h.service], h)
		for _, s := range slices.Concat(h.stages...) {
			s.to.reached(into)
		}
	}
	return into
}

// tracer plays requests, with a clock for each service that is up to a second off.
type tracer struct {
	random *rand.Rand
	lines  []string
	trace  int
}

func (r *tracer) span(s span) {
	s.trace, s.start = r.trace, s.start+time.Duration(s.service[len(s.service)-1]%7)*150*time.Millisecond
	r.lines = append(r.lines, s.String())
}

func (r *tracer) serve(h *handler, parent int, start time.Duration) (end time.Duration) {
	id := r.random.IntN(1 << 30)
	end = start + time.Duration(5e6+45e6*r.random.Float64())
	for _, stage := range h.stages {
		begun := end
		for _, s := range stage {
			if s.chance && r.random.IntN(2) == 0 {
				continue
			}
			at := begun
			for range s.times {
				client := r.random.IntN(1 << 30)
				done := r.serve(s.to, client, at+time.Millisecond) + time.Millisecond
				r.span(span{id: client, parent: id, service: h.service, kind: "client", name: "GET", start: at, length: done - at})
				if end = max(end, done); !s.parallel {
					at = done
				}
			}
		}
	}
	r.span(span{id: id, parent: parent, service: h.service, kind: "server", name: "GET /" + h.name, start: start, length: end - start})
	return end
}

// described returns the stages of an endpoint in one form for both sides. The calls of a stage have no order.
func described(stages [][]string) string {
	for _, stage := range stages {
		slices.Sort(stage)
	}
	return fmt.Sprint(stages)
}

func sameCalls(t *rapid.T, first *handler, scenario string, tree *document.Node) {
	reached := first.reached(map[string][]*handler{})
	if got := len(tree.Get("systems").Entries); got != len(reached) {
		t.Fatalf("%d systems, want %d\n%s", got, len(reached), scenario)
	}
	text := func(n *document.Node, key, otherwise string) string {
		return cmp.Or(n.Get(key), document.NewText(otherwise)).Text
	}
	for service, handlers := range reached {
		for _, h := range handlers {
			var want, got [][]string
			for _, stage := range h.stages {
				want = append(want, nil)
				for _, s := range stage {
					want[len(want)-1] = append(want[len(want)-1], fmt.Sprintf("%s.%s×%d,%v,%v", s.to.service, s.to.name, s.times, s.parallel, s.chance))
				}
			}
			n := tree.Get("systems").Get(service)
			for _, e := range cmp.Or(cmp.Or(n.Get("endpoints").Get(h.name), n).Get("calls"), document.NewMap()).Entries {
				if e.Value.Get("with") == nil {
					got = append(got, nil)
				}
				to, chance := text(e.Value, "to", e.Key.Text), text(e.Value, "chance", "")
				call := fmt.Sprintf("%s.%s×%s,%s,%v", to, text(e.Value, "do", reached[to][0].name), text(e.Value, "times", "1"), text(e.Value, "parallel", "false"), chance > "30%" && chance < "70%")
				got[len(got)-1] = append(got[len(got)-1], call)
			}
			if described(got) != described(want) {
				t.Fatalf("%s.%s calls\n%s, want\n%s\n%s", service, h.name, described(got), described(want), scenario)
			}
		}
	}
}

func TestAnArchitectureComesBackFromItsTraces(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		first, r := architecture(t, true), &tracer{random: newRandom(rapid.Uint64().Draw(t, "seed"))}
		for r.trace = 1; r.trace <= 200; r.trace++ {
			r.serve(first, 0, time.Duration(r.trace)*10*time.Second)
		}
		made, tree := imported(t, "", strings.Join(r.lines, ""))
		sameCalls(t, first, made.Scenario, tree)

		r.random.Shuffle(len(r.lines), func(i, j int) { r.lines[i], r.lines[j] = r.lines[j], r.lines[i] })
		cut := 1 + r.random.IntN(len(r.lines)-1)
		if again, _ := imported(t, "", strings.Join(r.lines[cut:], ""), strings.Join(r.lines[:cut], "")); again.Scenario != made.Scenario || !slices.Equal(again.Notes, made.Notes) {
			t.Fatalf("in another order, the spans give\n%s\nand not\n%s", again.Scenario, made.Scenario)
		}
	})
}

// scenarioOf writes an architecture for the simulator. No machine gets a request twice at a time,
// because the export could not tell which of the two a call belongs to.
func scenarioOf(first *handler) string {
	text := "load: {users: {calls: " + first.service + ", open: 2/s, deadline: 1m, asks: {" + first.name + ": 100%}}}\nmeasure: {to: 10s}\nsystems:\n"
	for service, handlers := range first.reached(map[string][]*handler{}) {
		text += "  " + service + ":\n    kind: service\n    machines: 100\n    threads: 100\n    service: uniform(5ms, 50ms)\n    endpoints:\n"
		for _, h := range handlers {
			var calls []string
			for _, stage := range h.stages {
				for i, s := range stage {
					with := map[bool]string{true: fmt.Sprintf(", with: call%d", len(calls)-1)}[i > 0]
					calls = append(calls, fmt.Sprintf("call%d: {to: %s, do: %s, times: %d, parallel: %v%s}", len(calls), s.to.service, s.to.name, s.times, s.parallel, with))
				}
			}
			text += "      " + h.name + ": {calls: {" + strings.Join(calls, ", ") + "}}\n"
		}
	}
	return text
}

func TestAnArchitectureComesBackFromItsExport(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		first := architecture(t, false)
		file, err := decode.File("random", []byte(scenarioOf(first)), nil, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		followed, _, err := trace.Follow(file.Variants[0], sim.Options{Seed: 1}, trace.Selection{})
		var otlp strings.Builder
		if err != nil || followed.WriteOTLP(&otlp) != nil {
			t.Fatal(err)
		}
		made, tree := imported(t, "", otlp.String())
		sameCalls(t, first, made.Scenario, tree)
	})
}
