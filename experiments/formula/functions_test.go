package formula_test

import (
	"math"
	"math/bits"
	"strings"
	"testing"
	"time"

	"nines/experiments/formula"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/tier"

	"gonum.org/v1/gonum/mat"
	"pgregory.net/rapid"
)

// compute evaluates a formula over numbers, and over distributions that are
// written as law(...).
func compute(t testing.TB, text string, laws ...string) float64 {
	t.Helper()
	result, err := formula.Evaluate(text, func(path string) (formula.Value, error) {
		law, err := dist.ParseDuration(laws[path[0]-'a'])
		if err != nil {
			t.Fatal(err)
		}
		return formula.Value{Number: law.Mean() / 1e9, Law: law}, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return result.Value
}

// Tables of the literature, and values that other programs gave.
func TestFunctionsGivePublishedValues(t *testing.T) {
	const years, hours = 365 * 24 * 3600, 3600
	for _, c := range []struct {
		text string
		law  string // of the operand a
		want float64
	}{
		{"erlang-b(15/s, 1s, 25)", "", 0.0050109}, {"erlang-b(20/s, 1s, 25)", "", 0.050222},
		{"erlang-b(25/s, a, 25)", "constant(1s)", 0.143823}, {"erlang-b(50/s, 1s, 25)", "", 0.517516},
		{"erlang-c(5/s, 1s, 10)", "", 1.007221}, {"erlang-c(8/s, a, 10)", "exponential(1s)", 1.204590}, {"erlang-c(9/s, 1s, 10)", "", 1.668732},
		{"(erlang-c(8/s, 1s, 10) - 1) * (10 - 8)", "", 0.409180}, // who waits at all
		{"erlang-c(0.7/s, 1s, 1)", "", 3.333333}, {"erlang-c(0.8/s, a, 1)", "exponential(1s)", 5}, {"erlang-c(0.8/s, a, 1)", "1s", 3},
		{"erlang-c(0.8/s, a, 1)", "uniform(133974596ns, 1866025404ns)", 3.5},
		{"erlang-c(80/s, a, 1)", "gamma(4, 2.5ms)", 0.035}, {"erlang-c(80/s, a, 1)", "gamma(0.25, 40ms)", 0.110},
		{"erlang-c(200/s, a, 1)", "mixture(0.9: exponential(1ms), 0.1: exponential(10ms))", 0.005416146},
		{"m-m-c-k(90/s, 10ms, 1, 9)", "", 0.050814}, {"m-m-c-k(1200/s, 10ms, 10, 100)", "", 0.166667},
		{"round-robin(5/s, 1s, 10)", "", 1.324642}, {"round-robin(8/s, 1s, 10)", "", 2.922269}, {"round-robin(900/s, 10ms, 10)", "", 0.056603},
		{"supermarket(50/s, 1s, 100, 2)", "", 1.265686}, {"supermarket(80/s, 1s, 100, 2)", "", 1.947363}, {"supermarket(90/s, 1s, 100, 2)", "", 2.614057},
		{"majority(3, 0.8)", "", 0.896}, {"majority(3, 0.9)", "", 0.972}, {"majority(5, 0.9)", "", 0.99144}, {"majority(5, 0.7)", "", 0.83692},
		{"majority(7, 0.9)", "", 0.997272}, {"at-least(4, 7, 95%)", "", 0.999806}, {"at-least(3, 3, 0.7)", "", 0.343}, {"at-least(1, 3, 0.5)", "", 0.875},
		{"normal-cdf(-0.1 / power(2, 0.5))", "", 0.4718}, {"normal-cdf(-1 / power(2, 0.5))", "", 0.2398}, {"normal-cdf(-3 / power(2, 0.5))", "", 0.01695},
		{"dns-failover(30s, 3, 0s, 60s)", "", 105}, {"dns-failover(10s, 3, 1s, 0s)", "", 26},
		{"nfd-s-recurrence(1s, 20ms, 1%, a)", "exponential(20ms)", 2.69936}, {"nfd-s-duration(1s, 20ms, 1%, a)", "exponential(20ms)", 0.0464591},
		{"nfd-s-recurrence(1s, 50ms, 1%, 20ms)", "", 11.06788}, {"nfd-s-duration(1s, 50ms, 1%, 20ms)", "", 0.1252002},
		{"nfd-s-recurrence(1s, 1s, 1%, 20ms)", "", 101.0101}, {"nfd-s-duration(1s, 1500ms, 1%, 20ms)", "", 0.530101},
		// Half of the mistakes that last 1 ms on average are over in the first 0.7 ms of a minute.
		{"nfd-s-duration(60s, 1ms, 0%, 1ms)", "", 0.001},
		{"raid-write(0, 6)", "", 1}, {"raid-write(1, 6)", "", 6}, {"raid-write(3, 6)", "", 6}, {"raid-write(4, 6)", "", 4}, {"raid-write(5, 6)", "", 4},
		{"raid-write(5, 3)", "", 3}, {"raid-write(6, 6)", "", 6}, {"raid-write(6, 8)", "", 6}, {"raid-write(10, 6)", "", 2}, {"raid-read(3, 6)", "", 5},
		{"mttdl(5, 11, 30000h, 1h) / 10", "", 818_755 * hours}, {"mttdl(5, 26, 30000h, 1h) / 4", "", 346_742 * hours},
		{"mttdl(5, 8, 461386h, 12h)", "", 36_177 * years}, {"mttdl(6, 8, 1000000h, 24h)", "", 1.033672e13 * hours}, {"mttdl(1, 2, 1000000h, 24h)", "", 2.083483e10 * hours},
	} {
		if got := compute(t, c.text, c.law); !(math.Abs(got/c.want-1) < 3e-4) {
			t.Errorf("%s with %s = %.7g, want %.7g", c.text, c.law, got, c.want)
		}
	}
}

// What does not hold gives no number, and takes no time to say so.
func TestFunctionsAreSilentWhereTheyDoNotHold(t *testing.T) {
	for text, law := range map[string]string{
		"erlang-c(10/s, 1s, 10)": "", "erlang-c(5/s, a, 10)": "constant(1s)", "erlang-c(5/s, a, 1)": "pareto(1ms, 1.5)", "erlang-b(1, 1, 1e300)": "",
		"round-robin(5/s, a, 10)": "constant(1s)", "round-robin(10/s, 1s, 10)": "", "supermarket(100/s, 1s, 100, 2)": "", "supermarket(50/s, a, 100, 2)": "gamma(4, 250ms)",
		"m-m-c-k(9/s, a, 10, 1)": "constant(1s)", "nfd-s-recurrence(1s, 20ms, 0%, a)": "lognormal(1ms, 1)", "nfd-s-recurrence(1ns, 1y, 100%, 1s)": "",
		"raid-write(7, 8)": "", "raid-read(5, 1)": "", "mttdl(2, 8, 1h, 1h)": "", "ln(-1)": "", "0 / 0": "",
	} {
		if got := compute(t, text, law); !math.IsNaN(got) && !math.IsInf(got, 0) {
			t.Errorf("%s with %s = %v", text, law, got)
		}
	}
}

// The share of time that a queue with c cores and some places more is in each
// state, from the equations of balance.
func balance(rate, service float64, cores, places int) *mat.VecDense {
	n := cores + places + 1
	rates, total := mat.NewDense(n, n, nil), mat.NewVecDense(n, nil)
	for i := range n - 1 {
		up, down := rate, float64(min(i+1, cores))/service
		rates.Set(i, i, rates.At(i, i)-up)
		rates.Set(i+1, i, up)
		rates.Set(i, i+1, down)
		rates.Set(i+1, i+1, -down)
	}
	for i := range n {
		rates.Set(0, i, 1) // in place of an equation that follows from the others
	}
	total.SetVec(0, 1)
	shares := new(mat.VecDense)
	if err := shares.SolveVec(rates, total); err != nil {
		panic(err)
	}
	return shares
}

func TestQueuesSolveTheirChains(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		cores, queue := rapid.IntRange(1, 12).Draw(t, "cores"), rapid.IntRange(0, 20).Draw(t, "queue")
		rate, service := rapid.Float64Range(0.1, 8).Draw(t, "rate"), rapid.Float64Range(0.05, 2).Draw(t, "service")
		operands := map[string]formula.Value{"rate": {Number: rate}, "service": {Number: service}, "cores": {Number: float64(cores)}, "queue": {Number: float64(queue)}}
		check := func(text string, want float64) {
			result, err := formula.Evaluate(text, func(path string) (formula.Value, error) { return operands[path], nil })
			if err != nil || !(math.Abs(result.Value-want) < 1e-6*max(1, want)) {
				t.Errorf("%s = %v, %v; the chain gives %v", text, result.Value, err, want)
			}
		}
		bounded, inside := balance(rate, service, cores, queue), 0.0
		for n := range bounded.Len() {
			inside += float64(n) * bounded.AtVec(n)
		}
		check("m-m-c-k(rate, service, cores, queue)", bounded.AtVec(cores+queue))
		check("m-m-c-k-sojourn(rate, service, cores, queue)", inside/(rate*(1-bounded.AtVec(cores+queue))))
		check("erlang-b(rate, service, cores)", balance(rate, service, cores, 0).AtVec(cores))
		if rate*service > 0.9*float64(cores) {
			return // it takes too many places to come near to a queue without an end
		}
		present := 0.0
		long := balance(rate, service, cores, 300)
		for i := range long.Len() {
			present += float64(i) * long.AtVec(i)
		}
		check("erlang-c(rate, service, cores)", present/rate) // Little
	})
}

// All sets of machines that can be up, one by one.
func TestAtLeastCountsSets(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n, up := rapid.IntRange(1, 10).Draw(t, "n"), rapid.Float64Range(0.01, 0.99).Draw(t, "up")
		k, want := rapid.IntRange(0, n).Draw(t, "k"), 0.0
		for set := range uint(1) << n {
			if alive := bits.OnesCount(set); alive >= k {
				want += math.Pow(up, float64(alive)) * math.Pow(1-up, float64(n-alive))
			}
		}
		operands := map[string]formula.Value{"k": {Number: float64(k)}, "n": {Number: float64(n)}, "up": {Number: up}}
		result, err := formula.Evaluate("at-least(k, n, up)", func(path string) (formula.Value, error) { return operands[path], nil })
		if err != nil || math.Abs(result.Value-want) > 1e-9 {
			t.Errorf("at least %d of %d: %v, %v; want %v", k, n, result.Value, err, want)
		}
	})
}

// A queue of each machine that is played by hand (Lindley): every tenth arrival
// comes to it.
func TestRoundRobinIsWhatOneMachineSees(t *testing.T) {
	tier.Middle(t)
	const requests, machines = 4_000_000, 10
	wait, sum := 0.0, 0.0
	stream, one := sim.Key(7).At(0, 0), dist.Exponential(1.0)
	for range requests {
		gap := 0.0
		for range machines {
			gap += dist.Draw(one, &stream) / 8
		}
		sum += wait
		wait = max(0, wait+dist.Draw(one, &stream)-gap)
	}
	if got, want := sum/requests+1, compute(t, "round-robin(8/s, 1s, 10)"); math.Abs(got/want-1) > 0.02 {
		t.Errorf("one machine takes %v s, the formula gives %v", got, want)
	}
}

// Each function can be explained: by what it gives, and where it is from unless
// it is arithmetic.
func TestFunctionsAreDescribed(t *testing.T) {
	for _, f := range formula.Functions() {
		var names []string
		for _, p := range f.Parameters {
			names = append(names, p.Name)
			if p.Doc == "" {
				t.Errorf("nobody says what %s of %s means", p.Name, f.Name)
			}
		}
		signature := f.Name + "(" + strings.Join(names, ", ") + ")"
		if f.Doc == "" || !strings.HasSuffix(f.Doc, ".") || len(f.Parameters) == 0 || f.Signature() != signature {
			t.Errorf("%s: %q", f.Signature(), f.Doc)
		}
	}
}

// The relaxation time of M/M/1 is 1/(μ(1 − √ρ)²); more cores settle sooner, uneven work later.
func TestHowLongAQueueTakesToSettle(t *testing.T) {
	for text, want := range map[string]float64{
		"erlang-c(0.81/s, 1s, 1)":      100,
		"erlang-c(0.81/s, 1s, 1) - 1s": 100,
		"erlang-c(0.81/s, law, 1)":     50,
		"erlang-c(81/s, 1s, 100)":      1,
		"round-robin(3.24/s, 1s, 4)":   62.5,
		"erlang-b(8/s, 1s, 10)":        0,
		"0.81/s * 1s":                  0,
	} {
		result, err := formula.Evaluate(text, func(string) (formula.Value, error) {
			return formula.Value{Number: 1, Law: dist.Constant(time.Second)}, nil
		})
		if err != nil || math.Abs(result.Settling-want) > 1e-9*want {
			t.Errorf("%s takes %v s to settle, want %v; %v", text, result.Settling, want, err)
		}
	}
}
