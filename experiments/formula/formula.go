package formula

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"regexp"
	"strings"
	"unicode/utf8"

	"nines/experiments/document"
	"nines/sim/dist"
)

// Value is an operand of a formula.
type Value struct {
	Number float64           // in seconds, per second, in bytes, or as a part of one
	Law    dist.Distribution // whose mean the number is; nil: it is just a number
	Word   string            // what is no number
}

// Result is what a formula gives.
type Result struct {
	Value  float64 // NaN or infinite where the formula says nothing
	Source string  // of the first named function that has one
	// Settling is the relaxation time, in seconds, of the slowest queue whose steady
	// state the formula is about; 0: of none.
	Settling float64
}

// operands are numbers with units, names and paths, which Go would not read as
// one word each; a comment is none.
var operands = regexp.MustCompile(`[0-9.]+(?:e-?[0-9]+)?[0-9.a-zA-Z]*%?(?:/(?:ms|s|min|h|d|y)\b)?|\pL[\pL\pM\p{Nd}_-]*(?:\.[\pL\pM\p{Nd}_-]+)*|//|/\*`)

// Evaluate computes a formula. lookup returns what a path stands for; the column
// of its *document.TextError counts from the start of the path. The error is a
// *document.TextError.
func Evaluate(text string, lookup func(path string) (Value, error)) (Result, error) {
	e := &evaluation{text: text, lookup: lookup}
	// Go's parser knows precedence. Each operand is a word of the same length to
	// it, so that positions stay what they are.
	words := operands.ReplaceAllStringFunc(text, func(operand string) string { return strings.Repeat("x", len(operand)) })
	tree, err := parser.ParseExpr(strings.ReplaceAll(words, "\n", " "))
	if wrong, ok := errors.AsType[scanner.ErrorList](err); ok {
		e.fail(token.Pos(wrong[0].Pos.Offset+1), "an operator, an operand or a parenthesis is missing here")
		return Result{}, e.err
	}
	value := e.number(tree)
	return Result{value, e.source, e.settling}, e.err
}

// evaluation walks over the tree of a formula. After an error it goes on, and the
// first one counts.
type evaluation struct {
	text     string
	lookup   func(path string) (Value, error)
	source   string
	settling float64
	err      error
}

func (e *evaluation) fail(at token.Pos, format string, values ...any) {
	if e.err == nil {
		before := e.text[:min(int(at)-1, len(e.text))]
		err := fmt.Errorf(format, values...)
		e.err = &document.TextError{Column: utf8.RuneCountInString(before) + 1, Message: err.Error(), Err: err}
	}
}

// number returns the value of a node that must be a number.
func (e *evaluation) number(n ast.Expr) float64 { return e.plain(n, e.value(n)).Number }

func (e *evaluation) plain(n ast.Expr, x Value) Value {
	if x.Word != "" {
		e.fail(n.Pos(), "%.64q is not a number", x.Word)
	}
	return x
}

func (e *evaluation) value(n ast.Expr) Value {
	switch n := n.(type) {
	case *ast.ParenExpr:
		return e.value(n.X)
	case *ast.Ident:
		return e.operand(n)
	case *ast.CallExpr:
		return e.call(n)
	case *ast.UnaryExpr:
		if n.Op == token.SUB {
			return Value{Number: -e.number(n.X)}
		}
	case *ast.BinaryExpr:
		x, y := e.number(n.X), e.number(n.Y)
		switch n.Op {
		case token.ADD:
			return Value{Number: x + y}
		case token.SUB:
			return Value{Number: x - y}
		case token.MUL:
			return Value{Number: x * y}
		case token.QUO:
			return Value{Number: x / y}
		}
	}
	e.fail(n.Pos(), "this is not an arithmetic expression: use + - * / and parentheses")
	return Value{}
}

// written returns the text of a node.
func (e *evaluation) written(n ast.Node) string { return e.text[n.Pos()-1 : n.End()-1] }

// operand reads a number, or looks up what stands in the scenario.
func (e *evaluation) operand(n *ast.Ident) Value {
	text := e.written(n)
	if strings.Contains("0123456789.", text[:1]) {
		x, ok := Quantity(text)
		if !ok {
			e.fail(n.Pos(), "%.64q is not a number: write it like 4, 70%%, 20ms, 80/s or 64KiB", text)
		}
		return Value{Number: x}
	}
	x, err := e.lookup(text)
	if placed, ok := errors.AsType[*document.TextError](err); ok {
		e.fail(n.Pos()+token.Pos(placed.Column-1), "%w", err)
	} else if err != nil {
		e.fail(n.Pos(), "%w", err)
	}
	return x
}

// call applies a function to its arguments.
func (e *evaluation) call(n *ast.CallExpr) Value {
	f, err := find(e.written(n.Fun))
	if err != nil {
		e.fail(n.Pos(), "%w", err)
	} else if len(n.Args) != len(f.Parameters) {
		e.fail(n.Pos(), "%s takes %d arguments, not %d", f.Signature(), len(f.Parameters), len(n.Args))
	}
	x := make([]Value, len(n.Args))
	for i, argument := range n.Args {
		if x[i] = e.value(argument); !f.words {
			e.plain(argument, x[i])
		}
	}
	if e.err != nil {
		return Value{}
	}
	if e.source == "" {
		e.source = f.Source
	}
	if f.settling != nil {
		e.settling = max(e.settling, f.settling(x))
	}
	return Value{Number: f.compute(x)}
}
