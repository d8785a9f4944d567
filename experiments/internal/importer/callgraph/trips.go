package callgraph

import (
	"cmp"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"
)

// This file corrects for calls without a client span. A visit is one traced request or message that a service
// handled. Its self time excludes waiting for calls. A Detached call is one that the caller does not wait for.

// LinkGuessed is the one-way network latency, in nanoseconds, assumed if no call has both a client and a server
// span.
const LinkGuessed = 100e3

// hiddenTrips returns the number of network round trips hidden in the self time of v, and that self time. If a
// call has no client span, only the server's time is known, so its round trip looks like work of the caller.
// Overlapping calls count as one round trip.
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

// withoutHiddenTrips subtracts the hidden round trips from the self times of v before and after its last call. The
// simulation adds network latency itself, so they would otherwise count twice.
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

// tightestTrips checks a proposed round-trip time against the self times that must contain hidden round trips.
// tightest holds the self time per round trip for the visits of the endpoint with the least time to spare, or is
// nil if trip fits everywhere. excess is the total time by which trip exceeds the available self times.
func (in *inference) tightestTrips(trip float64) (tightest []float64, excess float64) {
	least := trip
	for _, e := range in.serviceEndpoints() {
		var rooms, counts []float64
		for _, v := range e.visits {
			if v.failed || v.isIncomplete || !slices.ContainsFunc(v.calls, call.lacksClient) {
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
