package ledger

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"nines/sim"
)

// Cause is why some time was not simulated, or must still be; nil if there is none. It is one of the
// types below or a judge.Pending, and prints as a noun phrase.
type Cause interface{ fmt.Stringer }

// plainCause is a cause that names no part of the scenario.
type plainCause uint8

// The plain causes.
const (
	WhyBacklog plainCause = iota
	WhyYoung
	WhyBurst
	WhySkew
	WhyPlaced
	WhyFilled
	WhyOrphaned
	WhyStalePool
	WhyHalfOpen
	WhyTooLong
	WhyWaiting
	WhyDeclined
	WhyRemoteCollapse
	WhyCold
	WhyUnsettled
	WhyCalmPileUp
	WhyAlerts
	WhyFalseAlerts
	WhyBuildsUp
	WhyRefill
	WhyUnsteady
	WhyAfterChange
	WhyStillFailing
	WhyUntried
	WhySoldOut
	WhyCalmGrowth
	WhyStillUndone
	WhyNeverDrained
	WhyThin
	WhyUnprovoked
	WhyMovingShare
	WhyErratic
	WhyDataLost
	WhySoak
	WhyRareDraws
	WhyGrowingQueue
	WhyHardware
)

var causeTexts = [...]string{
	WhyBacklog:        "the time to drain a backlog of work or of replication",
	WhyYoung:          "the age of the values in a cache",
	WhyBurst:          "an overload collapse triggered by a random burst of requests",
	WhySkew:           "the overload of machines that accumulate long-lived connections",
	WhyPlaced:         "the imbalance of long-lived connections after earlier faults",
	WhyFilled:         "pools that grow until a server reaches its connection limit",
	WhyOrphaned:       "connections of crashed machines that pile up at a server",
	WhyHalfOpen:       "calls that hang on half-open connections until somebody restarts their caller",
	WhyStalePool:      "the time until somebody restarts a pool that is still connected to a former primary",
	WhyTooLong:        "trials that exceed the simulation limit",
	WhyWaiting:        "the outcome of work that is still queued",
	WhyDeclined:       "accepted work, because nearly all requests are declined",
	WhyRemoteCollapse: "an overload collapse after a very rare overlap of faults",
	WhyCold:           "cache warm-up before the first fault",
	WhyUnsettled:      "the long-term, fault-free behaviour of a limiter, an autoscaler or a slow client",
	WhyCalmPileUp:     "requests that may pile up without any fault",
	WhyAlerts:         "the time until an alert pages",
	WhyFalseAlerts:    "alerts that can fire without any fault",
	WhyBuildsUp:       "effects that build up for as long as a fault lasts",
	WhyRefill:         "the refilling of a cache",
	WhyUnsteady:       "a period that never reached a steady state",
	WhyAfterChange:    "the requests just after a failure or repair",
	WhyStillFailing:   "requests that still fail after a fault",
	WhyUntried:        "rare faults and long repairs that got no trial",
	WhySoldOut:        "the time after the stock has run out",
	WhyStillUndone:    "asynchronous work that is still incomplete after a fault",
	WhyCalmGrowth:     "the growth of the backlog without any fault",
	WhyNeverDrained:   "backlogs that may never drain between faults",
	WhyThin:           "all traffic during failovers (trials sample it to save time)",
	WhyUnprovoked:     "the stress test for overload collapse, which exceeds the simulation limit",
	WhyMovingShare:    "the time in which the measure is still rising or falling",
	WhyErratic:        "outages from randomly tripped probes, health checks or circuit breakers",
	WhyDataLost:       "the time after the last repair, which counts as a loss of data",
	WhySoak:           "the full extent of outages that the soak test has found",
	WhyRareDraws:      "rare, long draws and waiting work that outlast the soak test",
	WhyGrowingQueue:   "a queue that still grows at the end of the soak test",
	WhyHardware:       "the requests that pile up at disks, cores or links",
}

func (c plainCause) String() string { return causeTexts[c] }

// Causes that name systems, or a fault.
type (
	SilenceOf  string
	PileUpIn   string
	HarmOf     string
	CollapseOf string
	LeakIn     string
)

func (systems SilenceOf) String() string {
	return "the duration of faults, because " + string(systems) + " does not report when it reaches a steady state"
}

func (system PileUpIn) String() string {
	return "the requests that pile up in " + strconv.Quote(string(system))
}

func (fault HarmOf) String() string {
	return "the impact that fault " + strconv.Quote(string(fault)) + " builds up over a year"
}

func (system CollapseOf) String() string {
	return "the full duration of faults during which " + strconv.Quote(string(system)) + " can collapse"
}

func (system LeakIn) String() string {
	return "the requests that hang in " + strconv.Quote(string(system))
}

// RareDraw is a time that the scenario draws seldom, at some key.
type RareDraw struct {
	Path   string        `json:"path"`
	Length time.Duration `json:"nanoseconds"`
	Times  float64       `json:"times"` // that one try counts: how often the draw comes in the soak, divided by its tries
}

func (d RareDraw) String() string {
	return "a rare draw of " + sim.FormatDuration(d.Length.Round(time.Millisecond)) + " at " + d.Path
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
	case CollapseOf:
		why = WhyBurst
	case LeakIn:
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
	case WhyStillUndone:
		return "The backlog may never drain: inspect it with nines run, and try smaller batches or longer timeouts for the consumers."
	case WhyFilled:
		return "Keep the total size of the pools within connections.max, or give them an idle timeout of at most 1m."
	case WhyStalePool:
		return "Give the pool a max-age, or reject-read-only: true."
	case WhyHalfOpen:
		return "Give each call a timeout, or tcp.keepalive."
	case WhyOrphaned:
		return "Shorten connections.keepalive, or leave more room below connections.max."
	case WhySkew, WhyPlaced:
		return "Give the pool a max-age of at most 30m. Without DNS, balance-per: request on the service also works."
	case WhyUnsettled:
		return "A larger --budget simulates for longer. Or set --watch to the time needed to reach a steady state."
	}
	return ""
}
