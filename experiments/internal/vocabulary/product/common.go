package product

import (
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
)

// Common is a difference that belongs to no one kind, because loads and several kinds share the
// policy or the route that it is about. Its When is empty.
type Common struct {
	experiments.Difference
	isMet func(o observed) bool
}

// Commons lists them.
var Commons = []Common{
	{experiments.Difference{
		Product: "Hystrix", ID: "ignored-rejections",
		Text: "Its breaker, like that of resilience4j, counts the rejections of a bulkhead as failures, which would have opened this one. The model does so only with breaker.count-rejections: true.",
	}, observed.ignoresRejections},
	{experiments.Difference{
		Product: "TCP clients", ID: "handshake-backoff",
		Text: "Since Linux 6.5, a handshake is repeated after 1, 2, 3, 4, 5 and 7s. The model repeats it after 1, 3 and 7s, unless the call has tcp.linear-retries: 4.",
	}, observed.backsOffBriefly},
	{experiments.Difference{
		Product: "Route 53", ID: "check-interval", Direction: "optimistic",
		Text: "Its health checks are 30s apart by default. The model's default is 10s, so a DNS failover can be a minute too quick: set route.interval.",
	}, observed.reroutesByDefaultChecks},
}

// commonsMet returns a caveat for each that a load or a system has met.
func (s Skipped) commonsMet(o *experiments.Observation, name string) (met caveat.List) {
	for _, d := range Commons {
		if d.isMet(observed{o, &experiments.Placed{Name: name}, s}) {
			met = append(met, differenceOf(name, "common", d.Difference))
		}
	}
	return met
}

func (o observed) ignoresRejections() bool {
	return o.Fact(o.system.Name, caveat.RejectionsFact) > 0
}

// backsOffBriefly tells whether the first few repetitions of a handshake have decided how long a call
// took. After a long outage the two schedules differ by little, and in either direction.
func (o observed) backsOffBriefly() bool {
	const (
		firstDiffering = 3 // seconds after which the model repeats a handshake for the second time
		longOutage     = sim.Time(15 * time.Second)
	)
	if o.Fact(o.system.Name, caveat.HandshakeFact) < firstDiffering {
		return false
	}
	for _, p := range o.Episodes {
		length := o.unskipped(min(p.To, o.End)) - o.unskipped(p.From)
		if p.As != nil && p.As.Kind.Traits.Silences() && length > longOutage {
			return false
		}
	}
	return true
}

// reroutesByDefaultChecks tells whether health checks have changed a DNS record at an interval that nobody chose.
func (o observed) reroutesByDefaultChecks() bool {
	if o.Fact(o.system.Name, caveat.CheckedRerouteFact) == 0 {
		return false
	}
	interval := o.key("route.interval")
	return interval == nil || interval.Pos == document.Position{} // a default stands in no file
}
