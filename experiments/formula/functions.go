package formula

import (
	"math"
	"slices"
	"strings"
	"time"

	"gonum.org/v1/gonum/stat/distuv"

	"nines/experiments/internal/scenarios/mistake"
	"nines/sim/dist"
)

// Function is a formula with a name. Help texts and errors are made from it.
type Function struct {
	Name       string
	Parameters []Parameter
	Doc        string // what it gives, and what it assumes
	Source     string // empty: plain arithmetic

	words    bool // takes words too
	compute  func(x []Value) float64
	settling func(x []Value) float64 // the relaxation time of the queue; nil: it is about none
}

// Parameter is one that functions take, with its unit.
type Parameter struct{ Name, Doc string }

// Signature returns how it is called: "erlang-c(rate, service, cores)".
func (f *Function) Signature() string {
	var names []string
	for _, p := range f.Parameters {
		names = append(names, p.Name)
	}
	return f.Name + "(" + strings.Join(names, ", ") + ")"
}

// Functions lists all functions that a formula may call.
func Functions() []Function {
	return slices.Concat(queues, machines, arrays, arithmetic)
}

// find returns the function of a name, or an error that says which was probably
// meant.
func find(name string) (Function, error) {
	var names []string
	for _, f := range Functions() {
		if f.Name == name {
			return f, nil
		}
		names = append(names, f.Name)
	}
	return Function{}, mistake.Unknown("function", name, names)
}

var x = Parameter{"x", "a number"}

// arithmetic are the functions that need no source.
var arithmetic = []Function{
	{Name: "exp", Parameters: []Parameter{x}, Doc: "e to the power of x.", compute: func(x []Value) float64 { return math.Exp(x[0].Number) }},
	{Name: "ln", Parameters: []Parameter{x}, Doc: "The natural logarithm of x.", compute: func(x []Value) float64 { return math.Log(x[0].Number) }},
	{Name: "power", Parameters: []Parameter{x, {"n", "the exponent"}}, Doc: "x to the power of n; power(x, 0.5) is the square root.", compute: func(x []Value) float64 { return math.Pow(x[0].Number, x[1].Number) }},
	{Name: "min", Parameters: []Parameter{x, {"y", "another number"}}, Doc: "The smaller of x and y.", compute: func(x []Value) float64 { return min(x[0].Number, x[1].Number) }},
	{Name: "deviation", Parameters: []Parameter{{"distribution", "the path of a distribution, such as systems.pool.service"}}, Doc: "The standard deviation of a distribution.", compute: func(x []Value) float64 { return x[0].deviation() }},
	{Name: "normal-cdf", Parameters: []Parameter{x}, Doc: "The chance that a standard normal variable is below x.", compute: func(x []Value) float64 { return distuv.UnitNormal.CDF(x[0].Number) }},
}

// deviation returns the standard deviation of a value: none, if it is just a
// number.
func (v Value) deviation() float64 {
	if v.Law == nil {
		return 0
	}
	deviation := dist.Deviation(v.Law)
	if dist.DimensionOf(v.Law) == dist.Time {
		deviation /= float64(time.Second)
	}
	return deviation
}
