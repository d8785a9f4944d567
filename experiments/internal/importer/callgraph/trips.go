package callgraph

import (
	"cmp"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"
)

// LinkGuessed stands in for the nanoseconds of one message if no call has both its spans.
const LinkGuessed = 100e3

// hiddenTrips returns how many round trips are in the own time of a visit, and that time. A call
// without a client's span has one, and calls that overlap share it.
func (e *Endpoint) hiddenTrips(v *visit) (trips, own float64) {
	reached, waited := v.start, int64(0)
	for _, c := range v.calls { // by their starts
		if e.policyOf(c.to.endpoint).Detached {
			continue
		}
		if c.lacksClient() && c.start >= reached {
			trips++
		}
		until := max(reached, min(c.end, v.end))
		waited, reached = waited+max(0, until-max(c.start, reached)), until
	}
	return trips, float64(v.duration() - waited)
}

func (c call) lacksClient() bool { return c.operation == nil && c.callee != nil }

// withoutHiddenTrips returns the own times of a visit less the round trips that a scenario adds by itself.
func (in *inference) withoutHiddenTrips(e *Endpoint, v *visit, before, after float64) (float64, float64) {
	if !slices.ContainsFunc(v.calls, call.lacksClient) {
		return before, after
	}
	trips, _ := e.hiddenTrips(v)
	link := cmp.Or(in.Link.Mean(), LinkGuessed)
	left := max(0, before+after-2*link*trips)
	if v.calls[len(v.calls)-1].lacksClient() {
		after = max(0, after-link)
	}
	return left - min(after, left), min(after, left)
}

// tightestTrips returns the longest round trips that the own times of all endpoints have room for, and
// by how many nanoseconds a longer one would exceed these in all.
func (in *inference) tightestTrips(trip float64) (tightest []float64, excess float64) {
	least := trip
	for _, e := range in.endpoints() {
		var rooms, counts []float64
		for _, v := range e.visits {
			if v.failed || v.partial || !slices.ContainsFunc(v.calls, call.lacksClient) {
				continue
			}
			if trips, own := e.hiddenTrips(v); trips > 0 && own > 0 {
				rooms, counts = append(rooms, own/trips), append(counts, trips)
			}
		}
		if rooms == nil {
			continue
		}
		room := stat.Mean(rooms, counts)
		if excess += max(0, trip-room) * floats.Sum(counts); room < least {
			tightest, least = rooms, room
		}
	}
	return tightest, excess
}
