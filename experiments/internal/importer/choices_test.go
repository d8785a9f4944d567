package importer_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/importer"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

// page returns the outline of a request of web. Its stages follow each other, and each has
// calls that begin together, such as "api/list mail/send".
func page(stages ...string) string {
	text := fmt.Sprintf("web server GET+/home 0+%d", 5+12*len(stages))
	for i, stage := range stages {
		for call := range strings.FieldsSeq(stage) {
			service, path, _ := strings.Cut(call, "/")
			text += fmt.Sprintf("\n web client GET %d+12\n  %s server GET+/%s %d+10", 5+12*i, service, path, 6+12*i)
		}
	}
	return text
}

func throughGateway(path, service string) string {
	return fmt.Sprintf("web server GET+/%s 0+30\n gate server proxy 5+20\n  %s server x 10+10", path, service)
}

func TestCallsThatDependOnEachOther(t *testing.T) {
	for name, c := range map[string]struct{ otlp, want string }{
		"endpoints of one callee": {traces(60, page("api/guest"), page("api/member")), `
			systems.web.branches = {home: {api-guest: 50%, api-member: 50%}}
			systems.web.calls = {api: {do: guest, when: [api-guest]}, api-member: {to: api, do: member, when: [api-member]}}`},
		"some take neither":   {traces(60, page("a"), page("a"), page("b"), page()), "systems.web.branches.home = {a: 50%, b: 25%, no-call: 25%}"},
		"a rare alternative":  {traces(1, append(slices.Repeat([]string{page("a")}, 99), page("b"))...), "systems.web.branches.home = {a: 99%, b: 1%}"},
		"independent chances": {traces(30, page("a"), page("b"), page("a", "b"), page()), "systems.web.calls = {a: {chance: 50%}, b: {chance: 50%}}"},
		"in either order":     {traces(60, page("a", "b"), page("b", "a")), "systems.web.calls = {a: {}, b: {}}"},
		"two choices": {traces(30, page("a", "c"), page("a", "d"), page("b", "c"), page("b", "d")),
			"systems.web.branches = {home: {a: 50%, b: 50%}, home-2: {c: 50%, d: 50%}}"},
		"branches that overlap": {traces(40, page("a"), page("b"), page("a", "b")), "systems.web.calls = {a: {when: [a, a-2]}, b: {when: [b, a-2]}}"},
		"parallel calls in each branch": {traces(60, page("a c"), page("b d")),
			"systems.web.calls = {a: {when: [a]}, c: {with: a, when: [a]}, b: {when: [b]}, d: {with: b, when: [b]}}"},
		"a call beside either branch": {traces(60, page("a c"), page("b c")), "systems.web.calls.c = {with: a}"},
		"a loop that half of the requests skip": {traces(30, page(), page(), page("a"), page("a", "a", "a")),
			"systems.web.calls = {a: {when: [a]}, a-2: {to: a, when: [a], times: 2, chance: 50%}}"},
		"a gateway with one route": {traces(60, throughGateway("buy", "orders"), throughGateway("home", "catalog")), `
			systems.web.endpoints.home.calls = {gate: {do: proxy-with-catalog}}
			systems.gate.endpoints.proxy-with-catalog.calls = {catalog: {}}
			systems.gate.endpoints.proxy.calls = {orders: {}}
			some of its endpoints are split`},
	} {
		t.Run(name, func(t *testing.T) {
			made, tree := imported(t, "", c.otlp)
			wants(t, made, tree, c.want)
			if fit := checked(t, made)[0]; slices.Contains(fit.Misses, "p99") {
				t.Errorf("%+v\n%s", fit, made.Scenario)
			}
		})
	}
}

// Three in four requests need cart, and none twice. Independent draws would give 58%, and a p99 of 220 ms.
func TestSlowCallsOfTwoServicesThatExcludeEachOther(t *testing.T) {
	const byWeb = "web server GET+/home 0+120\n api server x 5+10\n cart server x 15+100"
	const byAPI = "web server GET+/home 0+120\n api server x 5+110\n  cart server x 10+100"
	made, tree := imported(t, "", traces(100, byWeb, byWeb, byAPI, "web server GET+/home 0+10"))
	wants(t, made, tree, "systems.api.endpoints.x-with-cart.calls = {cart: {}}")
	if fit := checked(t, made)[0]; fit.Status != importer.Fits {
		t.Errorf("misses %v\n%s", fit.Misses, made.Scenario)
	}
}

func TestACorrectedShareReplacesTheBranches(t *testing.T) {
	made, tree := imported(t, "systems.web.calls: {a: {chance: 10%}, b: {share: 20%}, c: {timeout: 1s}}", traces(30, page("a"), page("b"), page("c")))
	wants(t, made, tree, "systems.web.calls = {a: {chance: 10%}, b: {share: 20%}, c: {when: [c], timeout: 1s}}")
}

// Each request calls three of twelve endpoints, which can be done in 220 ways.
func TestAChoiceOfManyPatternsStaysShort(t *testing.T) {
	var outlines []string
	random := newRandom(1)
	for range 1000 {
		var calls []string
		for _, i := range slices.Sorted(slices.Values(random.Perm(12)[:3])) {
			calls = append(calls, fmt.Sprintf("api/part-%c", 'a'+i))
		}
		outlines = append(outlines, page(calls...))
	}
	made, tree := imported(t, "", traces(1, outlines...))
	branches := len(tree.Get("systems").Get("web").Get("branches").Get("home").Entries)
	if calls := callsPerRequest(t, made)["api"]; calls != 3 || branches > 40 {
		t.Errorf("%v calls a request, in %d branches", calls, branches)
	}
}

// program is an endpoint whose calls depend on dice. The first die is thrown once for the
// whole trace, and the others for each visit.
type program struct {
	service, name string
	calls         []guardedCall
}

type guardedCall struct {
	to    *program // nil: the database
	die   int
	faces int // a bit for each face at which the call is made
}

const faces, allFaces = 4, 1<<4 - 1

func randomProgram(random *rand.Rand) *program {
	guards := []int{allFaces, allFaces, 0b0011, 0b0011, 0b1100, 0b1100, 0b0001, 0b1110, 0b0111}
	all := []*program{nil}
	for _, service := range []string{"stock", "cart", "api", "web"} {
		callees := slices.Clone(all)
		for _, name := range []string{"get", "list"} {
			p := &program{service: service, name: name}
			for i, callee := range random.Perm(len(callees))[:min(len(callees), 1+random.IntN(4))] {
				c := guardedCall{callees[callee], random.IntN(2) * random.IntN(3), guards[random.IntN(len(guards))]}
				if isElse := i > 0 && random.IntN(3) == 0; isElse {
					c.die, c.faces = p.calls[i-1].die, allFaces&^p.calls[i-1].faces
				}
				p.calls = append(p.calls, c)
			}
			all = append(all, p)
		}
	}
	return all[len(all)-1]
}

// play is one request.
type play struct {
	random *rand.Rand
	face   int
	now    float64
	calls  map[string]float64 // by system
}

func (r *play) outline(p *program, indent string) string {
	start, below := r.now, ""
	dice := []int{r.face, r.random.IntN(faces), r.random.IntN(faces)}
	r.now += 5 + 20*r.random.Float64()
	for _, c := range p.calls {
		switch {
		case c.faces>>dice[c.die]&1 == 0:
		case c.to == nil:
			below += fmt.Sprintf("%s %s client SELECT %f+5 db.system=mysql\n", indent, p.service, r.now)
			r.now += 5
			r.calls["mysql"]++
		default:
			below += r.outline(c.to, indent+" ")
			r.calls[c.to.service]++
		}
	}
	return fmt.Sprintf("%s%s server GET+/%s %f+%f\n%s", indent, p.service, p.name, start, r.now-start, below)
}

func decoded(t fataler, made *importer.Import, settings ...string) *experiments.File {
	file, err := decode.File("imported", []byte(made.Scenario), settings, systems.Builtin())
	if err != nil {
		t.Fatalf("%v\n%s", err, made.Scenario)
	}
	return file
}

func callsPerRequest(t fataler, made *importer.Import) map[string]float64 {
	seen, err := decoded(t, made, "load.users.open=10/s", "measure={to: 500s, drain: 5s}").Variants[0].Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatalf("%v", err)
	}
	calls := map[string]float64{}
	for _, a := range seen.Askings {
		calls[a.To] += float64(len(a.Journal.Entries))
	}
	requests := calls["web"]
	for system := range calls {
		calls[system] /= requests
	}
	return calls
}

// outcomesOfLosses returns what spof says of the loss of a machine, by system.
func outcomesOfLosses(t fataler, made *importer.Import) map[string]spof.Outcome {
	file := decoded(t, made)
	study, err := spof.New(file, file.Variants[0], spof.Options{Registry: systems.Builtin(), Seed: 1, Replications: 1, Workers: 1})
	if err != nil {
		t.Fatalf("%v", err)
	}
	result, err := study.Run()
	if err != nil {
		t.Fatalf("%v", err)
	}
	outcomes := map[string]spof.Outcome{}
	for _, loss := range result.Losses {
		outcomes[loss.System] = loss.Outcome
	}
	return outcomes
}

func TestWhatEveryTracedRequestNeedsStopsTheLoad(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	const programs, requests = 30, 400
	seeds := []uint64{144} // its callee is slow only in the requests that make no further call
	for seed := range uint64(programs) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		random := newRandom(seed)
		first := randomProgram(random)
		var latencies []float64
		var outlines []string
		calls, needing := map[string]float64{}, map[string]float64{}
		for range requests {
			r := play{random: random, face: random.IntN(faces), calls: map[string]float64{}}
			outlines = append(outlines, r.outline(first, ""))
			latencies = append(latencies, r.now/1000)
			for system, n := range r.calls {
				calls[system] += n / requests
				needing[system]++
			}
		}
		made, _ := imported(t, "", traces(1, outlines...))
		outcomes, simulated := outcomesOfLosses(t, made), callsPerRequest(t, made)
		for system, n := range needing {
			// spof draws its line at nine tenths.
			if stops := outcomes[system] == spof.Stops; n == requests && !stops || n <= 0.8*requests && stops {
				t.Fatalf("%v requests need %s, and its loss is: %s\n%s", n, system, outcomes[system], made.Scenario)
			}
			if math.Abs(simulated[system]-calls[system]) > 0.03+0.07*calls[system] {
				t.Fatalf("%s gets %v calls a request, want %v\n%s", system, simulated[system], calls[system], made.Scenario)
			}
		}
		// If half of the requests take a slow branch, the median is on either side of the gap by chance.
		slices.Sort(latencies)
		low, high := latencies[requests*45/100]*(1-importer.P50Within), latencies[requests*55/100]*(1+importer.P50Within)
		fit := checked(t, made)[0]
		isInGap := slices.Equal(fit.Misses, []string{"p50"}) && low <= *fit.Simulated.P50 && *fit.Simulated.P50 <= high
		if fit.Status != importer.Fits && !isInGap {
			t.Errorf("seed %d misses %v; p50 is %v, want %v to %v\n%s", seed, fit.Misses, *fit.Simulated.P50, low, high, made.Scenario)
		}
	}
}
