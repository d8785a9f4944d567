package year

import "fmt"

// cause is why some time was not simulated, or must still be; nil if there is none. It is one of the
// types below or a judge.Pending, and prints as a noun phrase.
type cause interface{ fmt.Stringer }

// plainCause is a cause that names no part of the scenario.
type plainCause uint8

const (
	backlogWhy plainCause = iota
	youngWhy
	burstWhy
	skewWhy
	placedWhy
	filledWhy
	orphanedWhy
	tooLongWhy
	waitingWhy
	declinedWhy
	remoteCollapseWhy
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
	noEpisodeWhy
	soldOutWhy
	calmGrowthWhy
	stillUndoneWhy
	neverDrainedWhy
)

var causeTexts = [...]string{
	backlogWhy:        "the catching up after a backlog",
	youngWhy:          "the age of the values in a cache",
	burstWhy:          "the collapse that a chance burst of requests sets off",
	skewWhy:           "the overload of machines on which lasting connections gather",
	placedWhy:         "where earlier faults have left the lasting connections",
	filledWhy:         "pools that grow until a server takes no more connections",
	orphanedWhy:       "connections of crashed machines that pile up at a server",
	tooLongWhy:        "episodes that are too long for the budget",
	waitingWhy:        "what becomes of the work that waits",
	declinedWhy:       "work that gets a yes, because nearly all requests are declined",
	remoteCollapseWhy: "a collapse after a very rare meeting of faults",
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
	noEpisodeWhy:      "rare faults and long repairs that got no episode",
	soldOutWhy:        "the time after the stock has run out",
	stillUndoneWhy:    "work that is still not done after a fault",
	calmGrowthWhy:     "the growth of the backlog without any fault",
	neverDrainedWhy:   "backlogs that may never be worked off between the faults",
}

func (c plainCause) String() string { return causeTexts[c] }

// Causes that name systems, or a fault.
type (
	silenceOf string
	pileUpIn  string
	harmOf    string
)

func (systems silenceOf) String() string {
	return "the time of faults, because " + string(systems) + " does not say when it has settled"
}

func (system pileUpIn) String() string { return "the requests that pile up in " + string(system) }

func (fault harmOf) String() string {
	return "the harm that " + string(fault) + " builds up over a year"
}
