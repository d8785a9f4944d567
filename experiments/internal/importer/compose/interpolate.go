package compose

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
	"nines/experiments/internal/importer/yamltree"
)

// This file substitutes variables. workload.Unknown is the placeholder for a value that the files do not give.
// chargeBytes counts towards the size limit of the expanded project, and returns false after any error.

// variables is a chain of scopes in order of precedence: the first scope that defines a name wins.
type variables []map[string]string

func (v variables) lookUp(name string) (value string, set bool) {
	for _, values := range v {
		if value, set = values[name]; set {
			break
		}
	}
	return value, set
}

// valueOrUnknown returns the value of a variable, or workload.Unknown if it is unset.
func (v variables) valueOrUnknown(name string) string {
	if value, set := v.lookUp(name); set {
		return value
	}
	return workload.Unknown
}

// withFallback returns v with a further scope of lower precedence. It does not modify v.
func (v variables) withFallback(values map[string]string) variables {
	return append(slices.Clip(v), values)
}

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

// expand interpolates a text. depth is the number of enclosing ${...} expressions.
func (e *expansion) expand(text string, depth int) string {
	var out strings.Builder
	for e.loader.err == nil && !e.invalid {
		before, after, found := strings.Cut(text, "$")
		out.WriteString(before)
		if !found {
			break
		}
		value, rest := e.variable(after, depth)
		e.loader.chargeBytes(e.at, len(value))
		out.WriteString(value)
		text = rest
	}
	return out.String()
}

// variable reads what follows a dollar sign.
func (e *expansion) variable(text string, depth int) (value, rest string) {
	if name := variableName.FindString(text); name != "" {
		return e.vars.valueOrUnknown(name), text[len(name):]
	}
	if !strings.HasPrefix(text, "{") {
		return "$", strings.TrimPrefix(text, "$")
	}
	end := closingBrace(text)
	isMalformed := end < 0 || depth > yamltree.DepthMax
	if isMalformed || !e.loader.chargeBytes(e.at, end) {
		e.invalid = true
		return "", ""
	}
	return e.braced(text[1:end], depth), text[end+1:]
}

// closingBrace returns the index of the brace that matches text[0]. If the braces are unbalanced it returns the
// last closing brace, or -1.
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

// braced evaluates the inside of ${...}: NAME, NAME-default, NAME+replacement or NAME?error. With a colon before
// the operator, an empty variable counts as unset.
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
	case name == "", op == "" && argument != "":
		e.invalid = true
	case op == "-" && !set, op == "+" && set:
		return e.expand(argument, depth+1)
	case op == "?" && !set:
		e.loader.unsetRequired[name] = true
		return workload.Unknown
	case op == "" && !set:
		return workload.Unknown
	}
	return value
}
