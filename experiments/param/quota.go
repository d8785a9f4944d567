package param

import (
	"math"
	"strconv"
	"strings"

	"nines/experiments/document"
)

// IntOrPercent is a number of machines, or a whole percentage of them.
func IntOrPercent(into *int64, percent *bool) Value {
	return Value{
		Says: "whole number such as 1, or share such as 25%",
		read: func(r *Reader, n *document.Node, _ string) {
			if *percent = strings.HasSuffix(n.Text, "%"); !*percent {
				*into = r.Int(n, 0, MachinesMax)
				return
			}
			exact := float64(100 * r.Percent(n))
			if *into = int64(math.Round(exact)); math.Abs(exact-float64(*into)) > 1e-9 {
				r.Errorf(n, "%s is not a whole percentage", n.Text)
			}
		},
		node: func() *document.Node {
			text := strconv.FormatInt(*into, 10)
			if *percent {
				text += "%"
			}
			return document.NewText(text)
		},
		zero: func() bool { return *into == 0 },
	}
}
