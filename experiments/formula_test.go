package experiments_test

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/document"
)

// A formula follows the parameters, wherever they are changed: in a variant, by a
// setting, along an axis.
func ExampleScenario_Closed_formula() {
	file, err := decode.File("cut.yaml", []byte(complete(`
load:  {left: {at: A, calls: store, open: 20/s}, right: {like: left, at: B}}
study: {variants: {short: {}, long: {faults.cut.for: 30s}}, axes: {measure.to: [60s, 120s]}}
reference:
  - {measure: yield(left), formula: 1 - faults.cut.for / measure.to, tolerance: 10% * (1 - expected), source: 1 − f·m}
  - {measure: yield(right), formula: "majority(sites, 90%)", relative: 1%, variants: long}
`)), []string{"faults.cut.for=15s"}, toys())
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, p := range file.Points {
		for _, closed := range p.Scenario.Closed() {
			fmt.Printf("%v: %s = %.4g ± %.3g, says %s\n", p, closed.Measure, closed.Expected, closed.Tolerance, closed.Source)
		}
	}
	// Output:
	// short, measure.to=60s: yield(left) = 0.75 ± 0.025, says 1 − f·m
	// short, measure.to=120s: yield(left) = 0.875 ± 0.0125, says 1 − f·m
	// long, measure.to=60s: yield(left) = 0.5 ± 0.05, says 1 − f·m
	// long, measure.to=60s: yield(right) = 0.9914 ± 0.00991, says binomial: more than half of n independent machines
	// long, measure.to=120s: yield(left) = 0.75 ± 0.025, says 1 − f·m
	// long, measure.to=120s: yield(right) = 0.9914 ± 0.00991, says binomial: more than half of n independent machines
}

// Every way to write a parameter counts: short and long forms, defaults, what a
// load inherits, items of lists.
func TestFormulasReadWhatStandsInTheScenario(t *testing.T) {
	const text = `
links: {default: exponential(2ms)}
systems:
  web:   {kind: service, machines: {A: 1, B: 2}, service: exponential(10ms), calls: {pay: {retry: 3, budget: {ratio: 20%}}}}
  pay:   {kind: service}
  store: {kind: memory}
load:
  left:    {at: A, calls: web, open: 30/min}
  right:   {like: left, at: B}
  written: {calls: store, script: [{at: 1s, site: A, write: 0}, {at: 1500ms, site: B, write: 0}]}
`
	for path, want := range map[string]float64{
		"links.default.latency": 0.002, "links.default.loss": 0, "links.default": 0.002, "measure.from": 0, "sites": 5, "sites.B": 3,
		"systems.web.machines": 3, "systems.web.machines.B": 2, "systems.web.service": 0.01, "systems.web.choices": 2,
		"systems.web.calls.pay.retry": 3, "systems.web.calls.pay.retry.times": 3, "systems.web.calls.pay.retry.base": 0.1,
		"systems.web.calls.pay.budget.ratio": 0.2, "systems.web.calls.pay.budget.tokens": 5,
		"load.right.open": 0.5, "load.right.deadline": 1, "load.written.script.2.at - load.written.script.1.at": 0.5,
	} {
		s := only(t, text+`reference: [{measure: "messages(left+right+written, read)", formula: "`+path+`", tolerance: 0, source: x}]
`)
		if got := s.References[0].Expected; math.Abs(got-want) > 1e-12 {
			t.Errorf("%s is %v, want %v", path, got, want)
		}
	}
}

// The result is in the unit of the measure, or there is none.
func TestFormulasHaveTheUnitOfTheMeasure(t *testing.T) {
	for _, c := range []struct {
		measure, formula string
		want             float64 // 0: none
	}{
		{"latency(left, p50)", "erlang-c(50/s, 10ms, 1)", 20e6},
		{"yield(left)", "98%", 0.98},
		{"yield(left)", "2 * 98%", 0},
		{"latency(left, p50)", "erlang-c(100/s, 10ms, 1)", 0}, // it would grow for ever
		{"outages(left)", "1 / 0", 0},
	} {
		s := only(t, fmt.Sprintf("reference: [{measure: %q, formula: %q, relative: 1%%, source: x}]\n", c.measure, c.formula))
		if found := len(s.References) > 0; found != (c.want > 0) || found && math.Abs(s.References[0].Expected/c.want-1) > 1e-9 {
			t.Errorf("%s = %s gives %+v, want %v", c.measure, c.formula, s.References, c.want)
		}
	}
}

// What is wrong is shown where it stands.
func TestWrongFormulas(t *testing.T) {
	for _, c := range []struct{ formula, at, message string }{
		{"1 - faults.cutt.for / measure.to", "cutt", `there is no key "cutt"; did you mean "cut"?`},
		{"1 - faults.cut.fro / measure.to", "fro", `there is no key "fro"; did you mean "for"?`},
		{"1 + faults.cut.for-1s", "for-1s", `a minus needs spaces around it: for - 1s`},
		{"1 + faults.cut / 1s", "faults.cut", `faults.cut is a map: say which part of it is meant`},
		{"1 + faults.cut.partition", "faults.cut.partition", `is a list: say which part`},
		{"1 + majoritty(3, 90%)", "majoritty", `there is no function "majoritty"; did you mean "majority"?`},
		{"1 + systems.store.kind", "systems.store.kind", `"memory" is not a number`},
		{"1 + expected", "expected", `there is no key "expected"`},
	} {
		_, err := decode.File("a.yaml", []byte(complete("reference: [{measure: yield(left), formula: \""+c.formula+"\", tolerance: 0}]\n")), nil, toys())
		wrong, ok := errors.AsType[*document.Errors](err)
		if !ok || len(wrong.List) != 1 || !strings.Contains(err.Error(), c.message) {
			t.Errorf("%s gives %v\nwithout %q", c.formula, err, c.message)
			continue
		}
		if first := wrong.List[0]; !strings.HasPrefix(string([]rune(first.Source)[first.Column-1:]), c.at) {
			t.Errorf("%s: the error does not point at %s: %v", c.formula, c.at, err)
		}
	}
}
