package decode

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
	"nines/sim/dist"
)

// expectation reads one line of what must come out.
func (d *decoder) expectation(s *experiments.Scenario, n *document.Node) {
	x := document.Read(d.Reader.Reader, n, "an expectation such as yield(left) >= 99%", func(text string) (experiments.Expectation, error) {
		return d.parseExpectation(s, text)
	})
	if x.Expression.Measure != nil {
		s.AddMeasure(x.Expression)
		s.Expectations = append(s.Expectations, x)
	}
}

func (d *decoder) parseExpectation(s *experiments.Scenario, text string) (experiments.Expectation, error) {
	x := experiments.Expectation{Text: strings.Join(strings.Fields(text), " ")}
	begin := 0
	if rest, not := strings.CutPrefix(text, "not "); not {
		x.Not, begin = true, len(text)-len(rest)
	}
	end := strings.LastIndexByte(text, ')') + 1
	if end <= begin {
		end = begin + len(strings.TrimRight(text[begin:], " "))
		if i := strings.IndexAny(text[begin:], "<>="); i >= 0 {
			end = begin + i
		}
	}
	var err error
	if x.Expression, err = d.expression(s, strings.Repeat(" ", begin)+text[begin:end]); err != nil {
		return experiments.Expectation{}, err
	}
	if name, _, _ := strings.Cut(text[begin:end], "("); strings.TrimSpace(name) != x.Expression.Measure.Name {
		x.Text = strings.Replace(x.Text, strings.TrimSpace(name), x.Expression.Measure.Name, 1)
	}
	if err := demand(&x, text[end:]); err != nil {
		return experiments.Expectation{}, placed(text, end+blanks(text[end:]), "%s %w", x.Expression.Text, err)
	}
	return x, nil
}

// demand reads what is demanded of the measure: nothing more of a judgement,
// "= 86.7% ± 0.5%", ">= 99%" or "< 200ms" of a number.
func demand(x *experiments.Expectation, text string) error {
	text = strings.TrimSpace(text)
	unit := x.Expression.Unit()
	switch {
	case unit == experiments.Judgement && text != "":
		return fmt.Errorf("is a pass/fail check: %.64q has no meaning here", text)
	case unit == experiments.Judgement:
		return nil
	case x.Not:
		return fmt.Errorf("is a number, so `not` does not apply: write a comparison")
	}
	rest := strings.TrimLeft(text, "<=>")
	switch x.Relation = text[:len(text)-len(rest)]; x.Relation {
	case "=", "<", "<=", ">", ">=":
	default:
		return fmt.Errorf("needs a condition such as = %s, with =, <, <=, > or >=; found %.64q", exampleOf(unit), text)
	}
	value, tolerance, near := strings.Cut(rest, "±")
	var err error
	if x.Value, err = demanded(x, value); err != nil || !near {
		return err
	}
	if x.Relation != "=" {
		return fmt.Errorf("can have a tolerance (±) only with =, not with %s", x.Relation)
	}
	x.Tolerance, err = demanded(x, tolerance)
	return err
}

// demanded is parseQuantity, but a measure that counts something per second also takes a rate such as 80/s.
func demanded(x *experiments.Expectation, text string) (float64, error) {
	r, counts := new(document.Reader), x.Expression.Measure.Counts
	if rate := r.Rate(document.NewText(strings.TrimSpace(text))); r.Err() == nil && strings.HasSuffix(counts, "s/s") {
		return rate, nil
	}
	return parseQuantity(x.Expression.Unit(), text)
}

// exampleOf is a quantity of the unit.
func exampleOf(u experiments.Unit) string {
	return [...]string{"99%", "3", "20ms", "8", "", "1%", "20h", "20ms", "20ms"}[u]
}

// parseQuantity reads a quantity of the unit.
func parseQuantity(u experiments.Unit, text string) (float64, error) {
	text = strings.TrimSpace(text)
	// A duration ends at 292 years, and the time between losses does not.
	years, isInYears := axes.ReadYears(text)
	if isInYears && u == experiments.Between && years > 292 && years < 1e200 {
		return years * axes.Year, nil
	}
	if u.Time() {
		span, err := dist.ParseSpan(text)
		isTooLong := span > math.MaxInt64 && u != experiments.Between
		if err != nil || span < 0 || isTooLong {
			return 0, fmt.Errorf("cannot be %.64q: write %v", text, u)
		}
		return span, nil
	}
	number, percent := strings.CutSuffix(text, "%")
	if percent {
		number = strings.TrimSpace(number) + "e-2" // rounds once; dividing by 100 would round twice
	}
	value, err := strconv.ParseFloat(number, 64)
	switch {
	case err != nil || strings.Trim(number, "+-0123456789.eE") != "" || percent && !u.Percent():
		return 0, fmt.Errorf("cannot be %.64q: write %v", text, u)
	case u.Percent() && !percent && value > 1 && value <= 100:
		return 0, fmt.Errorf("cannot be more than 100%%: for a percentage, write %s%%", text)
	case value < 0 || u.Percent() && value > 1:
		return 0, fmt.Errorf("cannot be %s", text)
	}
	return value, nil
}
