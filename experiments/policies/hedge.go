package policies

import (
	"time"

	"nines/experiments/param"
)

// hedges are attempts beside one that is slow.
type hedges struct {
	after  *time.Duration // 0s is a value
	times  int64
	writes bool
}

func (h *hedges) Params() []param.Param {
	span := func(into *time.Duration) param.Value { return param.Duration(into, 0, param.Day) }
	return []param.Param{
		{Name: "after", Label: "hedging delay", Value: param.Maybe(&h.after, span), Needed: true, Doc: "the time from an attempt to its first hedged request, and from one hedged request to the next; with 0s all are sent at once"},
		{Name: "times", Label: "hedged requests", Value: param.Int(&h.times, 1, 10), Default: "1", Doc: "the most hedged requests per attempt"},
		{Name: "writes", Label: "write hedging", Value: param.Bool(&h.writes), Default: "true",
			Doc: "true: all operations are hedged, as in gRPC and Envoy. A write may then take effect twice, and the slower duplicate may " +
				"overwrite a later write, unless the store deduplicates operations; false: only read-only operations are hedged"},
	}
}

// Within tells the policies the deadline of all their calls, so that they can warn of keys that
// it makes meaningless.
func (c *Policies) Within(deadline time.Duration) { c.deadline = deadline }

func (c *Policies) idleHedge() string {
	switch {
	case c.hedge == nil || c.hedge.after == nil:
	case c.timeout > 0 && *c.hedge.after >= c.timeout:
		return "the timeout ends an attempt before its hedge is sent"
	case c.deadline > 0 && *c.hedge.after >= c.deadline:
		return "the deadline ends an operation before its hedge is sent"
	}
	return ""
}
