package compose

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
	"nines/experiments/internal/importer/yamltree"
)

// variables are sets of values, of which the first that has a name counts.
type variables []map[string]string

func (v variables) lookUp(name string) (value string, set bool) {
	for _, values := range v {
		if value, set = values[name]; set {
			break
		}
	}
	return value, set
}

// passed returns the value of a variable that is named without one.
func (v variables) passed(name string) string {
	if value, set := v.lookUp(name); set {
		return value
	}
	return workload.Unknown
}

func (v variables) then(values map[string]string) variables { return append(slices.Clip(v), values) }

var (
	variableName = regexp.MustCompile(`^[A-Za-z_]\w*`)
	operator     = regexp.MustCompile(`^:?[-+?]`)
)

// expansion is the interpolation of one value.
type expansion struct {
	loader  *loader
	at      position
	vars    variables
	invalid bool
}

// interpolate replaces $NAME, ${NAME} and its forms with -, + and ?, and $$.
func (l *loader) interpolate(at position, text string, vars variables) (result string, valid bool) {
	e := expansion{loader: l, at: at, vars: vars}
	result = e.expand(text, 0)
	return result, !e.invalid
}

func (e *expansion) expand(text string, depth int) string {
	var out strings.Builder
	for e.loader.err == nil && !e.invalid {
		before, after, found := strings.Cut(text, "$")
		out.WriteString(before)
		if !found {
			break
		}
		value, rest := e.variable(after, depth)
		e.loader.spend(e.at, len(value))
		out.WriteString(value)
		text = rest
	}
	return out.String()
}

// variable reads what follows a dollar sign.
func (e *expansion) variable(text string, depth int) (value, rest string) {
	if name := variableName.FindString(text); name != "" {
		return e.vars.passed(name), text[len(name):]
	}
	if !strings.HasPrefix(text, "{") {
		return "$", strings.TrimPrefix(text, "$")
	}
	end := closingBrace(text)
	if end < 0 || depth > yamltree.DepthMax || !e.loader.spend(e.at, end) {
		e.invalid = true
		return "", ""
	}
	return e.braced(text[1:end], depth), text[end+1:]
}

// closingBrace finds the partner of the brace that a text begins with, or else the last closing one.
func closingBrace(text string) int {
	open, last := 0, -1
	for i, c := range text {
		switch c {
		case '{':
			open++
		case '}':
			open, last = open-1, i
		}
		if open == 0 {
			break
		}
	}
	return last
}

func (e *expansion) braced(text string, depth int) string {
	name := variableName.FindString(text)
	op := operator.FindString(text[len(name):])
	argument := text[len(name)+len(op):]
	value, set := e.vars.lookUp(name)
	op, emptyIsUnset := strings.CutPrefix(op, ":")
	if emptyIsUnset && value == "" {
		set = false
	}
	switch {
	case name == "" || op == "" && argument != "":
		e.invalid = true
	case op == "-" && !set, op == "+" && set:
		return e.expand(argument, depth+1)
	case op == "?" && !set:
		e.loader.required[name] = true
		return workload.Unknown
	case op == "" && !set:
		return workload.Unknown
	}
	return value
}
