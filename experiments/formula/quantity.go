package formula

import (
	"math"
	"time"

	"nines/experiments/document"
	"nines/sim/dist"
)

// Quantity reads a number with or without a unit: 4, 70%, 20ms, 80/s, 64KiB or
// 150MB/s.
func Quantity(text string) (value float64, ok bool) {
	n := document.NewText(text)
	for _, read := range []func(r *document.Reader) float64{
		func(r *document.Reader) float64 { return r.Float(n, math.Inf(-1), math.Inf(1)) },
		func(r *document.Reader) float64 { return r.Percent(n) },
		func(r *document.Reader) float64 { return float64(r.Duration(n)) / float64(time.Second) },
		func(r *document.Reader) float64 { return r.Rate(n) },
		func(r *document.Reader) float64 { return float64(r.Size(n)) },
		func(r *document.Reader) float64 { return float64(r.Bandwidth(n)) },
	} {
		r := new(document.Reader)
		if value = read(r); r.Err() == nil {
			return value, true
		}
	}
	span, err := dist.ParseSpan(text) // a mean life may be longer than any duration
	if err != nil || span < 0 {
		return 0, false
	}
	return span / float64(time.Second), true
}
