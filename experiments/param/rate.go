package param

import (
	"strconv"

	"nines/experiments/document"
)

// Rate is a number a second, written 80/s or 30/min.
func Rate(into *float64) Value {
	return scalar(into, "rate, such as 80/s", func(r *Reader, n *document.Node) float64 { return r.Rate(n) },
		func(value float64) string { return strconv.FormatFloat(value, 'f', -1, 64) + "/s" })
}
