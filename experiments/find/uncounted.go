package find

import (
	"cmp"
	"fmt"
	"strings"

	"nines/experiments/internal/scenarios/product"
)

// uncounted is what the goals do not count: the parts of a Candidate's Caveat.
type uncounted struct {
	work        string   // a sentence on work that is unfulfilled, or goes on when the runs end
	losses      float64  // of acknowledged data, a year
	differences []string // from real products
}

// join keeps the first remark on work, the first on lost data, and the last on differences from
// real products, because the later runs are the longer ones.
func (u uncounted) join(later uncounted) uncounted {
	u.work, u.losses = cmp.Or(u.work, later.work), cmp.Or(u.losses, later.losses)
	if len(later.differences) > 0 {
		u.differences = later.differences
	}
	return u
}

const losesData = "Acknowledged data is lost about"

func (u uncounted) String() string {
	text := u.work
	if u.losses > 0 {
		text += fmt.Sprintf(" %s %.3g times a year. The shares do not count that.", losesData, u.losses)
	}
	return product.After(strings.TrimSpace(text), u.differences)
}

// note adds to the Caveat of a candidate.
func (c *Candidate) note(more uncounted) {
	c.uncounted = c.uncounted.join(more)
	c.Caveat = c.uncounted.String()
}
