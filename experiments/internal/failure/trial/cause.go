package trial

import (
	"fmt"
	"slices"
	"strconv"
)

// Cause is why some time was not simulated, or must still be; nil if there is none. It is one of the
// types below or a judge.Pending, and prints as a noun phrase.
type Cause interface{ fmt.Stringer }

// plainCause is a cause that names no part of the scenario.
type plainCause uint8

// The causes that other packages add or tell apart are exported.
const (
	WhyBacklog plainCause = iota
	youngWhy
	WhyBurst
	skewWhy
	placedWhy
	filledWhy
	orphanedWhy
	stalePoolWhy
	halfOpenWhy
	WhyTooLong
	waitingWhy
	WhyDeclined
	WhyRemoteCollapse
	coldWhy
	unsettledWhy
	calmPileUpWhy
	alertsWhy
	falseAlertsWhy
	buildsUpWhy
	refillWhy
	unsteadyWhy
	afterChangeWhy
	stillFailingWhy
	WhyUntried
	WhySoldOut
	calmGrowthWhy
	stillUndoneWhy
	WhyNeverDrained
	WhyThin
	WhyUnprovoked
	movingShareWhy
	WhyErratic
)

var causeTexts = [...]string{
	WhyBacklog:        "the time to drain a backlog of work or of replication",
	youngWhy:          "the age of the values in a cache",
	WhyBurst:          "an overload collapse triggered by a random burst of requests",
	skewWhy:           "the overload of machines that accumulate long-lived connections",
	placedWhy:         "the imbalance of long-lived connections after earlier faults",
	filledWhy:         "pools that grow until a server reaches its connection limit",
	orphanedWhy:       "connections of crashed machines that pile up at a server",
	halfOpenWhy:       "calls that hang on half-open connections until somebody restarts their caller",
	stalePoolWhy:      "the time until somebody restarts a pool that is still connected to a former primary",
	WhyTooLong:        "trials that exceed the simulation limit",
	waitingWhy:        "the outcome of work that is still queued",
	WhyDeclined:       "accepted work, because nearly all requests are declined",
	WhyRemoteCollapse: "an overload collapse after a very rare overlap of faults",
	coldWhy:           "cache warm-up before the first fault",
	unsettledWhy:      "the long-term, fault-free behaviour of a limiter, an autoscaler or a slow client",
	calmPileUpWhy:     "requests that may pile up without any fault",
	alertsWhy:         "the time until an alert pages",
	falseAlertsWhy:    "alerts that can fire without any fault",
	buildsUpWhy:       "effects that build up for as long as a fault lasts",
	refillWhy:         "the refilling of a cache",
	unsteadyWhy:       "a period that never reached a steady state",
	afterChangeWhy:    "the requests just after a failure or repair",
	stillFailingWhy:   "requests that still fail after a fault",
	WhyUntried:        "rare faults and long repairs that got no trial",
	WhySoldOut:        "the time after the stock has run out",
	stillUndoneWhy:    "asynchronous work that is still incomplete after a fault",
	calmGrowthWhy:     "the growth of the backlog without any fault",
	WhyNeverDrained:   "backlogs that may never drain between faults",
	WhyThin:           "all traffic during failovers (trials sample it to save time)",
	WhyUnprovoked:     "the stress test for overload collapse, which exceeds the simulation limit",
	movingShareWhy:    "the time in which the measure is still rising or falling",
	WhyErratic:        "outages from randomly tripped probes, health checks or circuit breakers",
}

func (c plainCause) String() string { return causeTexts[c] }

// Causes that name systems, or a fault.
type (
	silenceOf  string
	pileUpIn   string
	harmOf     string
	collapseOf string
	leakIn     string
)

func (systems silenceOf) String() string {
	return "the duration of faults, because " + string(systems) + " does not report when it reaches a steady state"
}

func (system pileUpIn) String() string {
	return "the requests that pile up in " + strconv.Quote(string(system))
}

func (fault harmOf) String() string {
	return "the impact that fault " + strconv.Quote(string(fault)) + " builds up over a year"
}

func (system collapseOf) String() string {
	return "the full duration of faults during which " + strconv.Quote(string(system)) + " can collapse"
}

func (system leakIn) String() string {
	return "the requests that hang in " + strconv.Quote(string(system))
}

// CauseOf returns the cause that has a text, or else one without a remedy of its own.
func CauseOf(text string) Cause {
	if i := slices.Index(causeTexts[:], text); i >= 0 {
		return plainCause(i)
	}
	return WhyUntried
}

// Remedy says how to be rid of a doubt otherwise than by more work; empty if nothing is known.
func Remedy(why Cause) string {
	switch why.(type) {
	case collapseOf:
		why = WhyBurst
	case leakIn:
		return "Give each call a timeout, or propagate the deadline."
	}
	switch why {
	case WhyDeclined:
		return "Give the system enough stock, so that downstream systems get work."
	case WhySoldOut:
		return "Give the system a whole year's stock, including all restocking."
	case WhyBurst:
		return "Add capacity, or shed load with a short queue, cancellation (cancel) or a retry budget."
	case WhyErratic:
		return "Try a larger --budget, or let probes, health checks and circuit breakers count more failures before they act."
	case stillUndoneWhy:
		return "The backlog may never drain: inspect it with nines run, and try smaller batches or longer timeouts for the consumers."
	case filledWhy:
		return "Keep the total size of the pools within connections.max, or give them an idle timeout of at most 1m."
	case stalePoolWhy:
		return "Give the pool a max-age, or reject-read-only: true."
	case halfOpenWhy:
		return "Give each call a timeout, or tcp.keepalive."
	case orphanedWhy:
		return "Shorten connections.keepalive, or leave more room below connections.max."
	case skewWhy, placedWhy:
		return "Give the pool a max-age of at most 30m. Without DNS, balance-per: request on the service also works."
	case unsettledWhy:
		return "A larger --budget simulates for longer. Or set --watch to the time needed to reach a steady state."
	}
	return ""
}
