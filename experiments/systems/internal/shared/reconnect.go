package shared

import (
	"time"

	"nines/experiments/param"
)

// Reconnect is how long the clients of a system go on when all of its machines refuse them.
type Reconnect struct{ limit *time.Duration }

// Param returns the key.
func (r *Reconnect) Param() param.Param {
	return param.Param{
		Name: "reconnect", Label: "reconnect time limit", Value: param.Maybe(&r.limit, func(into *time.Duration) param.Value { return param.Duration(into, 0, param.Day) }),
		Doc: "how long a client keeps trying after every machine has refused its request; 0s: the request fails at once, as with most " +
			"drivers. Default: until the request times out",
	}
}

// GivesUp returns the field of ask.Port that has this name.
func (r *Reconnect) GivesUp() func(waited time.Duration) bool {
	if r.limit == nil {
		return nil
	}
	return func(waited time.Duration) bool { return waited >= *r.limit }
}
