package formula_test

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"nines/experiments/document"
	"nines/experiments/formula"
	"nines/sim/dist"
)

// scenario is what the paths of these tests lead to.
var scenario = map[string]formula.Value{
	"pool.service":    {Number: 0.01, Law: dist.Exponential(10 * time.Millisecond)},
	"pool.cores":      {Number: 10},
	"数据库.cores":       {Number: 3},
	"load.users.open": {Number: 800},
	"pool.level":      {Number: math.NaN(), Word: "rs"},
}

func lookup(path string) (formula.Value, error) {
	value, ok := scenario[path]
	if !ok {
		return value, &document.TextError{Column: 1 + strings.LastIndexByte(path, '.') + 1, Message: "nothing stands there"}
	}
	return value, nil
}

// What stands in a scenario decides what is expected of it.
func Example() {
	scenario := map[string]formula.Value{"cores": {Number: 10}, "open": {Number: 8}}
	result, err := formula.Evaluate("erlang-c(open, 1s, cores)", func(path string) (formula.Value, error) { return scenario[path], nil })
	fmt.Printf("%.4f s, says %s; %v\n", result.Value, result.Source, err)
	// Output:
	// 1.2046 s, says M/M/c, Erlang C (1917); M/G/1, Pollaczek and Khinchine; <nil>
}

func TestArithmetic(t *testing.T) {
	for text, want := range map[string]float64{
		"1 + 2 * 3":                       7,
		"(1 + 2) * 3":                     9,
		"8 - 2 - 1":                       5,
		"8 / 2 / 2":                       2,
		"-2 * -3 - -1":                    7,
		"-(1 + 2)":                        -3,
		"20ms":                            0.02,
		"1h30m / 1m":                      90,
		"5/s * 2":                         10,
		"30/min":                          0.5,
		"10/5":                            2,
		"10/pool.cores":                   1,
		"6/数据库.cores":                     2,
		"70% + 0.3":                       1,
		"1e-3 * 2e3":                      2,
		"64KiB / 1KiB":                    64,
		"150MB/s * 1s / 1MB":              150,
		"pool.service*100":                1,
		"power(4, 0.5) + min(1, 2)":       3,
		"load.users.open - pool.cores":    790,
		"0.5 / 120/s":                     0.5 / 120,
		"deviation(pool.service) * 100":   1,
		"exp(ln(5))":                      5,
		"normal-cdf(0) + raid-read(5, 8)": 1.5,
	} {
		result, err := formula.Evaluate(text, lookup)
		if err != nil || math.Abs(result.Value-want) > 1e-12*max(1, want) {
			t.Errorf("%s = %v, %v; want %v", text, result.Value, err, want)
		}
	}
}

// Each error points at what is wrong.
func TestErrorsPointAtWhatIsWrong(t *testing.T) {
	for _, c := range []struct{ text, at, message string }{
		{"1 + erlang-d(1, 2, 3)", "erlang-d", `there is no function "erlang-d"; did you mean "erlang-`},
		{"1 + zzz(1)", "zzz", "known here: erlang-b, "},
		{"1 + erlang-c(1, 2)", "erlang-c", "erlang-c(rate, service, cores) takes 3 arguments, not 2"},
		{"2 * (1 + 2", "", "a parenthesis is missing here"},
		{"exp(1", "", "a parenthesis is missing here"},
		{"1 + ", "", "is missing here"},
		{"1 + / 2", "/", "is missing here"},
		{"1 2", "2", "an operator, an operand"},
		{"8 // 2", "// 2", "an operator, an operand"},
		{"(1))", ")", "is missing here"},
		{"1 + *2", "*2", "this is not an arithmetic expression"},
		{"2 ^ 3", "2 ^ 3", "this is not an arithmetic expression"},
		{"2 + 5parsecs", "5parsecs", "is not a number: write it like"},
		{"1.2.3", "1.2.3", "is not a number"},
		{"σ + 1", "σ", "nothing stands there"},
		{"1 − pool.cores", "−", "is missing here"},
		{"1 + pool.threads", "threads", "nothing stands there"},
		{"2 * pool.level", "pool.level", `"rs" is not a number`},
		{"-pool.level", "pool.level", `"rs" is not a number`},
		{"exp(pool.level)", "pool.level", `"rs" is not a number`},
		{"pool.level", "pool.level", `"rs" is not a number`},
		{"", "", "is missing"},
		{strings.Repeat("(", 200_000), "(", "is missing here"},
	} {
		_, err := formula.Evaluate(c.text, lookup)
		wrong, ok := errors.AsType[*document.TextError](err)
		if !ok || !strings.Contains(err.Error(), c.message) {
			t.Errorf("%.40s: %v, want %q", c.text, err, c.message)
			continue
		}
		if rest := string([]rune(c.text)[wrong.Column-1:]); !strings.HasPrefix(rest, c.at) || c.at == "" && rest != "" {
			t.Errorf("%.40s: the error points at %q, want %q", c.text, rest, c.at)
		}
	}
}

// No text makes it panic or hang.
func FuzzEvaluate(f *testing.F) {
	for _, text := range []string{"1 + 2 * (3 - a.b)", "erlang-c(5/s, 20ms, 4)", "((((", "-----1", "raid-write(rs, -1)", "\xff", "m-m-c-k(1, 1, 1, 1e300)"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		_, err := formula.Evaluate(text, lookup)
		if placed, ok := errors.AsType[*document.TextError](err); err != nil && (!ok || placed.Column < 1 || placed.Column > len(text)+1) {
			t.Errorf("%q: %#v", text, err)
		}
	})
}
