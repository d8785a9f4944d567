package product

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// value is a word, a number or a time. A condition is the word true or false.
type value struct {
	text             string
	number           float64 // nanoseconds of a time
	isNumber, isTime bool
}

func literal(text string) value {
	if text == `""` {
		return value{}
	}
	if text == "" || !strings.Contains("0123456789-.", text[:1]) {
		return value{text: text}
	}
	if number, err := strconv.ParseFloat(text, 64); err == nil {
		return value{text, number, true, false}
	}
	if d, err := sim.ParseDuration(text); err == nil {
		return value{text, float64(d), true, true}
	}
	return value{text: text}
}

// numeric returns a time in whole nanoseconds, or a number that is rounded down.
func numeric(number float64, isTime bool) value {
	if isTime {
		d := time.Duration(dist.Saturate(math.Round(number)))
		return value{sim.FormatDuration(d), float64(d), true, true}
	}
	whole := dist.Saturate(math.Floor(number))
	return value{strconv.FormatInt(whole, 10), float64(whole), true, false}
}

func truth(holds bool) value { return value{text: strconv.FormatBool(holds)} }

func (v value) holds() bool { return sameWord(v.text, "true") }

// sameWord tells whether two words mean the same in a configuration file.
func sameWord(a, b string) bool {
	a, b = spelling(a), spelling(b)
	both := func(all ...string) bool { return slices.Contains(all, a) && slices.Contains(all, b) }
	return a == b || both("true", "on", "yes", "1") || both("false", "off", "no", "0")
}

// call splits an operand such as events(split-brain). Other operands have no function.
func call(token string) (function, argument string) {
	function, argument, isCall := strings.Cut(token, "(")
	if !isCall {
		return "", ""
	}
	return function, strings.TrimSuffix(argument, ")")
}

// operators are in the order of their precedence, the weakest first.
var operators = [][]string{{"or"}, {"and"}, {"=", "!=", "<", "<=", ">", ">="}, {"min", "max"}, {"+", "-"}, {"*", "/"}}

const tokensMax = 200

// evaluate computes an expression whose operands and operators alternate. Blanks separate them,
// because the names of settings have hyphens.
func evaluate(tokens []string, operand func(token string) value) (value, error) {
	if len(tokens) == 1 {
		return operand(tokens[0]), nil
	}
	if len(tokens) > tokensMax {
		return value{}, fmt.Errorf("an expression has at most %d words", tokensMax)
	}
	for _, level := range operators {
		for i := len(tokens) - 2; i > 0; i -= 2 {
			operator := tokens[i]
			if !slices.Contains(level, operator) {
				continue
			}
			left, err := evaluate(tokens[:i], operand)
			if err != nil || operator == "or" && left.holds() || operator == "and" && !left.holds() {
				return left, err
			}
			right, err := evaluate(tokens[i+1:], operand)
			if err != nil {
				return right, err
			}
			return apply(left, operator, right)
		}
	}
	return value{}, fmt.Errorf("%q is not an expression: an operator needs spaces around it", strings.Join(tokens, " "))
}

// apply computes one operation. A word is neither less nor more than anything.
func apply(left value, operator string, right value) (value, error) {
	a, b, numbers, isTime := left.number, right.number, left.isNumber && right.isNumber, left.isTime || right.isTime
	switch operator {
	case "or", "and":
		return right, nil
	case "=", "!=":
		return truth((numbers && a == b || sameWord(left.text, right.text)) == (operator == "=")), nil
	case "<", "<=":
		return truth(numbers && (a < b || a == b && operator == "<=")), nil
	case ">", ">=":
		return truth(numbers && (a > b || a == b && operator == ">=")), nil
	case "min":
		a = min(a, b)
	case "max":
		a = max(a, b)
	case "+":
		a += b
	case "-":
		a -= b
	case "*":
		a *= b
	case "/":
		a, isTime = a/b, left.isTime && !right.isTime
	}
	if !numbers || math.IsNaN(a) || math.IsInf(a, 0) {
		return value{}, fmt.Errorf("%s %s %s is not a number", left.text, operator, right.text)
	}
	return numeric(a, isTime), nil
}

// Evaluate computes an expression for other data than products. operand returns the value of a
// token, or else the token itself. A condition gives true or false.
func Evaluate(expression string, operand func(token string) string) (string, error) {
	v, err := evaluate(strings.Fields(expression), func(token string) value { return literal(operand(token)) })
	return v.text, err
}

// Fill returns a text with a value in the place of each ${expression}.
func Fill(text string, compute func(expression string) string) string {
	parts := strings.Split(text, "${")
	for i, part := range parts[1:] {
		expression, rest, _ := strings.Cut(part, "}")
		parts[i+1] = compute(expression) + rest
	}
	return strings.Join(parts, "")
}
