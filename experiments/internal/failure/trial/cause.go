package trial

import (
	"fmt"
	"slices"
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
	WhyBacklog:        "the catching up after a backlog",
	youngWhy:          "the age of the values in a cache",
	WhyBurst:          "the collapse that a chance burst of requests sets off",
	skewWhy:           "the overload of machines on which lasting connections gather",
	placedWhy:         "where earlier faults have left the lasting connections",
	filledWhy:         "pools that grow until a server takes no more connections",
	orphanedWhy:       "connections of crashed machines that pile up at a server",
	halfOpenWhy:       "calls that hang on half-open connections until somebody restarts their caller",
	stalePoolWhy:      "the time until somebody restarts a pool that stays with a former primary",
	WhyTooLong:        "episodes that are too long for the budget",
	waitingWhy:        "what becomes of the work that waits",
	WhyDeclined:       "work that gets a yes, because nearly all requests are declined",
	WhyRemoteCollapse: "a collapse after a very rare meeting of faults",
	coldWhy:           "the filling of a cache before the first fault",
	unsettledWhy:      "what a limit, an autoscaler or a slow client does in the long run without any fault",
	calmPileUpWhy:     "requests that may pile up without any fault",
	alertsWhy:         "the time until an alert pages",
	falseAlertsWhy:    "alerts that can fire without any fault",
	buildsUpWhy:       "what builds up for as long as a fault lasts",
	refillWhy:         "a cache that fills again",
	unsteadyWhy:       "a state that did not become steady",
	afterChangeWhy:    "the requests after a change",
	stillFailingWhy:   "requests that still fail after a fault",
	WhyUntried:        "rare faults and long repairs that got no episode",
	WhySoldOut:        "the time after the stock has run out",
	stillUndoneWhy:    "work that is still not done after a fault",
	calmGrowthWhy:     "the growth of the backlog without any fault",
	WhyNeverDrained:   "backlogs that may never be worked off between the faults",
	WhyThin:           "the real load during failovers",
	WhyUnprovoked:     "the recovery from a stall, which is too costly to try",
	movingShareWhy:    "the time in which the share still grows or decays",
	WhyErratic:        "the outages that chance sets off",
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
	return "the time of faults, because " + string(systems) + " does not say when it has settled"
}

func (system pileUpIn) String() string { return "the requests that pile up in " + string(system) }

func (fault harmOf) String() string {
	return "the harm that " + string(fault) + " builds up over a year"
}

func (system collapseOf) String() string {
	return "the whole length of faults during which " + string(system) + " can collapse"
}

func (system leakIn) String() string { return "the requests that hang in " + string(system) }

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
		return "Give each call a timeout, or pass the deadline on."
	}
	switch why {
	case WhyDeclined:
		return "Give the system enough stock, so that those behind it get work."
	case WhySoldOut:
		return "Give the system the stock of a whole year, with all that is refilled in it."
	case WhyBurst:
		return "Add capacity, or let the overload end by itself: a short queue, cancel, or a budget of retries."
	case WhyErratic:
		return "Try a larger --budget, or let probes, health checks and circuit breakers count more failures before they act."
	case stillUndoneWhy:
		return "The backlog may never be worked off: see it with nines run, and try smaller batches or longer timeouts for the consumers."
	case filledWhy:
		return "Make the pools fit connections.max together, or give them an idle time of at most 1m."
	case stalePoolWhy:
		return "Give the pool a max-age, or reject-read-only: true."
	case halfOpenWhy:
		return "Give each call a timeout, or tcp.keepalive."
	case orphanedWhy:
		return "Shorten connections.keepalive, or leave more room below connections.max."
	case skewWhy, placedWhy:
		return "Give the pool a max-age of at most 30m. Without DNS, balance-per: request at the service does as well."
	case unsettledWhy:
		return "A larger --budget waits longer for that. Or say with --watch how long it needs."
	}
	return ""
}
