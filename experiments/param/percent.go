package param

import (
	"math"
	"strconv"
	"strings"

	"nines/experiments/document"
)

// PercentUpTo is a Percent that may be more than the whole. It then needs its sign, because 2
// could mean 2% or 200%.
func PercentUpTo(into *int64, most int64) Value {
	v := Percent(into)
	share := v.read
	v.dry = nil // it would reject more than 100%
	v.Says = "share, 1% to " + strconv.FormatInt(most, 10) + "%"
	v.read = func(r *Reader, n *document.Node, path string) {
		number, signed := strings.CutSuffix(n.Text, "%")
		switch percent, err := strconv.ParseFloat(strings.TrimSpace(number), 64); {
		case err != nil || !(percent > 100):
			share(r, n, path)
		case !signed:
			r.Errorf(n, "%s has no unit: write %[1]s%%", n.Text)
		case percent > float64(most):
			r.Errorf(n, "%s is too large: at most %d%%", n.Text, most)
		default:
			*into = int64(math.Round(percent))
		}
	}
	return v
}
