package decode

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/formula"
	"nines/sim/words"
)

// measuredMax is how many different measures a formula may have.
const measuredMax = 8

// calling matches a name before a parenthesis.
var calling = regexp.MustCompile(`\pL[\pL\pM\p{Nd}_.-]* *\(`)

// Measured reads a formula that may have measures among its operands, such as
// 2 * utilisation(web). A name that is a function too means the function. It returns the different
// measures, and what computes the formula from their values, with times in seconds. Both are nil
// if there is no measure: see Number. The error is a *document.Errors.
func Measured(design *experiments.File, n *document.Node, reg *experiments.Registry) (measures []experiments.Expression, compute func(values []float64) float64, err error) {
	calls := measureCalls(n.Text, reg)
	if calls == nil {
		return nil, nil, nil
	}
	d := newDecoder(reg)
	d.files(nil, design.Tree.Get("files"))
	d.readProducts(design.Written)
	m := &measuredFormula{text: n.Text, number: make(map[string]int), fixed: make(map[string]formula.Value)}
	s := d.variant("", design.Written, asked{})
	d.Check(n, "a formula", func(string) error { return m.read(d, s, calls) })
	return m.measures, m.compute, d.Err()
}

// measureCalls returns where the measures of a formula begin and end.
func measureCalls(text string, reg *experiments.Registry) (calls [][2]int) {
	for _, at := range calling.FindAllStringIndex(text, -1) {
		name := strings.TrimRight(text[at[0]:at[1]], " (")
		if len(calls) > 0 && at[0] < calls[len(calls)-1][1] || !meansMeasure(name, reg) {
			continue
		}
		end := at[1]
		for open := 1; open > 0 && end < len(text); end++ {
			open += strings.Count(text[end:end+1], "(") - strings.Count(text[end:end+1], ")")
		}
		calls = append(calls, [2]int{at[0], end})
	}
	return calls
}

// meansMeasure tells whether a name is that of a measure, or a misspelling of one.
func meansMeasure(name string, reg *experiments.Registry) bool {
	var functions, measures []string
	for _, f := range formula.Functions() {
		functions = append(functions, f.Name)
	}
	for _, m := range reg.AllMeasures() {
		measures = append(measures, m.Name)
	}
	if slices.Contains(functions, name) {
		return false
	}
	return slices.Contains(measures, name) || words.Nearest(name, functions) == "" && words.Nearest(name, measures) != ""
}

// measuredFormula is a formula in which a word stands for each measure.
type measuredFormula struct {
	text     string
	measures []experiments.Expression
	number   map[string]int           // of the measure, by its word
	fixed    map[string]formula.Value // by path
}

// read replaces the measures by words of the same length, so that errors keep their columns, and
// looks up the paths.
func (m *measuredFormula) read(d *decoder, s *experiments.Scenario, calls [][2]int) error {
	written := m.text
	var text strings.Builder
	end := 0
	for _, at := range calls {
		i, err := m.add(d, s, written[at[0]:at[1]])
		if wrong, ok := errors.AsType[*document.TextError](err); ok {
			return atColumn(utf8.RuneCountInString(written[:at[0]])+wrong.Column, wrong)
		} else if err != nil {
			return placed(written, at[0], "%w", err)
		}
		if strings.HasPrefix(strings.TrimLeft(written[at[1]:], " "), "(") {
			return placed(written, at[1], "an operator is missing here")
		}
		word := " " + string(rune('A'+i)) + strings.Repeat("_", utf8.RuneCountInString(written[at[0]:at[1]])-3) + " "
		m.number[strings.TrimSpace(word)] = i
		text.WriteString(written[end:at[0]] + word)
		end = at[1]
	}
	m.text = text.String() + written[end:]
	_, err := formula.Evaluate(m.text, func(path string) (x formula.Value, err error) {
		if _, measured := m.number[path]; measured {
			return formula.Value{Number: 1}, nil
		}
		m.fixed[path], err = d.operand(s, path)
		return m.fixed[path], err
	})
	return err
}

// add reads a measure, and returns its number.
func (m *measuredFormula) add(d *decoder, s *experiments.Scenario, text string) (int, error) {
	e, err := d.expression(s, text)
	if err != nil {
		return 0, err
	}
	i := slices.IndexFunc(m.measures, func(other experiments.Expression) bool { return other.Text == e.Text })
	switch {
	case e.Unit() == experiments.Judgement:
		return 0, placed(text, 0, "%s is a pass/fail check, not a number: use it as a goal", e.Text)
	case i >= 0:
		return i, nil
	case len(m.measures) == measuredMax:
		return 0, placed(text, 0, "a formula may have at most %d different measures", measuredMax)
	}
	m.measures = append(m.measures, e)
	return len(m.measures) - 1, nil
}

func (m *measuredFormula) compute(values []float64) float64 {
	result, _ := formula.Evaluate(m.text, func(path string) (formula.Value, error) { // read has found the errors
		if i, measured := m.number[path]; measured {
			return formula.Value{Number: values[i]}, nil
		}
		return m.fixed[path], nil
	})
	return result.Value
}
