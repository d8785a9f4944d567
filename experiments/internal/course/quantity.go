package course

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/document"
)

// quantity is a number, whatever its spelling.
type quantity struct {
	dimension int // index in readers
	value     float64
}

// readers read a text as a scenario would, one for each dimension. A share is a number.
var readers = []func(*document.Reader, *document.Node) float64{
	func(r *document.Reader, n *document.Node) float64 {
		if strings.HasSuffix(n.Text, "%") {
			return r.Percent(n)
		}
		return r.Float(n, math.Inf(-1), math.Inf(1))
	},
	func(r *document.Reader, n *document.Node) float64 {
		return float64(r.DurationIn(n, math.MinInt64, math.MaxInt64))
	},
	(*document.Reader).Rate,
	func(r *document.Reader, n *document.Node) float64 { return float64(r.Size(n)) },
	func(r *document.Reader, n *document.Node) float64 { return float64(r.Bandwidth(n)) },
}

func quantityOf(text string) (q quantity, ok bool) {
	if mean, is := strings.CutPrefix(text, "exponential("); is { // as mttr gives it; a dimension of its own
		q, ok = quantityOf(strings.TrimSuffix(mean, ")"))
		return quantity{q.dimension + len(readers), q.value}, ok
	}
	for dimension, read := range readers {
		r := new(document.Reader)
		if value := read(r, document.NewText(text)); r.Reports() == 0 {
			return quantity{dimension, value}, true
		}
	}
	return q, false
}

// ordered tells whether two texts are quantities of one dimension, and the first is not the
// greater. Zero needs no unit.
func ordered(low, high string) bool {
	a, okLow := quantityOf(low)
	b, okHigh := quantityOf(high)
	comparable := a.dimension == b.dimension || a == quantity{} || b == quantity{}
	return okLow && okHigh && comparable && a.value <= b.value
}

// unitScales are the units in which round times and sizes are written, by dimension.
var unitScales = map[int][]string{1: {"us", "ms", "s", "m", "h", "d", "y"}, 3: {"B", "KiB", "MiB", "GiB", "TiB"}}

// Round returns the bounds of a rule and round values between them, in order. They reach a hundred
// times beyond a single bound. Numbers are whole if the bounds and the present value are.
func (r Rule) Round(present string) []string {
	from, _ := quantityOf(r.From)
	to, bounded := quantityOf(r.To)
	model := r.From
	if bounded {
		model = r.To
	} else {
		to = quantity{from.dimension, 100 * cmp.Or(from.value, 1)}
	}
	units := unitScales[to.dimension]
	if units == nil {
		units = []string{strings.TrimLeft(model, "+-0123456789.")}
	}
	whole := units[0] == "" && !strings.Contains(r.From+r.To+present, ".")
	least, digits := cmp.Or(from.value, to.value/100), []int{10, 12, 15, 18, 20, 22, 25, 30, 35, 40, 50, 60, 70, 80, 90}
	if to.value > 1000*least {
		digits = []int{10, 20, 50}
	}
	values := slices.DeleteFunc([]string{r.From, r.To}, func(bound string) bool { return bound == "" })
	for i, unit := range units {
		for power := -7; power <= 7; power++ {
			for _, d := range digits {
				x, _ := strconv.ParseFloat(fmt.Sprint(d, "e", power), 64)
				text := strconv.FormatFloat(x, 'f', -1, 64) + unit
				q, ok := quantityOf(text)
				odd := whole && x != math.Floor(x) || len(units) > 1 && x < 1 || i+1 < len(units) && ordered("1"+units[i+1], text)
				if ok && !odd && least <= q.value && q.value <= to.value && r.Admits(document.NewText(text)) {
					values = append(values, text)
				}
			}
		}
	}
	value := func(text string) float64 { q, _ := quantityOf(text); return q.value }
	slices.SortStableFunc(values, func(a, b string) int { return cmp.Compare(value(a), value(b)) })
	return slices.CompactFunc(values, func(a, b string) bool { return value(a) == value(b) })
}

// Precedes tells whether a value is a lesser quantity than another.
func Precedes(a, b string) bool { return ordered(a, b) && !ordered(b, a) }

// tokens are the parts of a text such as lognormal(10ms, 0.4) or yield(users) >= 99%.
var tokens = regexp.MustCompile(`[(),<=>±]|[^(),<=>±]+`)

func tokensOf(text string) (all []string) {
	for _, token := range tokens.FindAllString(text, -1) {
		if token = strings.Join(strings.Fields(token), " "); token != "" {
			all = append(all, token)
		}
	}
	return all
}

// Same tells whether two values differ in nothing but spelling, as 20s and 20000ms do, and
// in the order of keys.
func Same(a, b *document.Node) bool {
	if a == nil || b == nil {
		return a == b
	}
	isEmpty := func(n *document.Node) bool {
		return n.Kind == document.Null || n.Kind == document.Map && len(n.Entries) == 0
	}
	switch {
	case a.Kind != b.Kind:
		return isEmpty(a) && isEmpty(b)
	case a.Kind == document.Text:
		sameToken := func(x, y string) bool { return x == y || ordered(x, y) && ordered(y, x) }
		return a.Text == b.Text || sameBool(a.Text, b.Text) || slices.EqualFunc(tokensOf(a.Text), tokensOf(b.Text), sameToken)
	case a.Kind == document.List:
		return slices.EqualFunc(a.Items, b.Items, Same)
	}
	return len(a.Entries) == len(b.Entries) && !slices.ContainsFunc(a.Entries, func(e document.Entry) bool { return !Same(e.Value, b.Get(e.Key.Text)) })
}

func sameBool(a, b string) bool {
	return strings.EqualFold(a, b) && (strings.EqualFold(a, "true") || strings.EqualFold(a, "false"))
}
