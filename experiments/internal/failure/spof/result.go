package spof

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/stats"
)

// This file defines and ranks the results of a search for single points of failure. The baseline is a
// fault-free run, and a sample is the result of one run with a failure. A failure is Fragile if a
// stress test after it caused an overload collapse. It is erratic if chance may later trip a health
// check or circuit breaker.

// Sort is the scope of a failure.
type Sort string

// A System has several machines and a Region has sites, so neither is a single point of failure.
const (
	Machine Sort = "machine"
	System  Sort = "system"
	Site    Sort = "site"
	Region  Sort = "region"
)

// Outcome is the steady state of the workloads after a failure.
type Outcome string

// The outcomes of a loss.
const (
	Unjudged  Outcome = "unjudged"  // all clients are at the failed site or region
	Harmless  Outcome = "harmless"  // no more requests failed than in the baseline
	Recovers  Outcome = "recovers"  // requests failed for a while
	Degrades  Outcome = "degrades"  // some requests keep failing
	Undecided Outcome = "undecided" // the run ended before that was clear
	Stops     Outcome = "stops"     // at least 90% of a request class keeps failing
)

// Outcomes lists all outcomes, from best to worst.
var Outcomes = []Outcome{Unjudged, Harmless, Recovers, Degrades, Undecided, Stops}

func (o Outcome) rank() int { return slices.Index(Outcomes, o) }

// endsHealthy reports whether all workloads are served normally in the end.
func (o Outcome) endsHealthy() bool { return o == Harmless || o == Recovers }

// avoidsOutage reports whether a lasting outage has been ruled out.
func (o Outcome) avoidsOutage() bool { return o.endsHealthy() || o == Degrades }

// Fate is the outcome of a failure, with its evidence. Times are in seconds since the crash.
type Fate struct {
	Outcome      Outcome      `json:"outcome"`
	Affected     []string     `json:"affected,omitempty"`     // workloads, or request classes: "users (write)"
	Failing      stats.Number `json:"failing,omitempty"`      // steady-state error rate of Affected[0]
	Behind       string       `json:"behind,omitempty"`       // the system in which its asynchronous work is stuck or lost
	Degraded     stats.Number `json:"degraded,omitempty"`     // highest share of degraded responses in any workload
	DegradedLoad string       `json:"degradedLoad,omitempty"` // that workload, if there are several
	Recovered    stats.Number `json:"recovered,omitempty"`    // by when 99% of the lost requests of each load were sent
	Watched      stats.Number `json:"watched"`                // how long the failure was observed
	Why          string       `json:"why,omitempty"`          // the reason, if the outcome is Undecided

	Unchecked []string `json:"unchecked,omitempty"` // if it Degrades: the systems whose dead machines get requests, for lack of a health check
}

// Harm is the requests lost, as a share of those that the baseline served, with its 95% confidence
// interval. An unknown bound is 0 or 1.
type Harm struct {
	Value stats.Number `json:"value"`
	Low   stats.Number `json:"low"`
	High  stats.Number `json:"high"`
}

// Loss is the permanent failure of one machine, system, site or region, and its measured impact.
type Loss struct {
	Target      string     `json:"target"` // the selector of the crash
	Sort        Sort       `json:"sort"`
	System      string     `json:"system,omitempty"`     // of a machine
	Region      string     `json:"region,omitempty"`     // its name, if the loss is that of a region
	Machine     string     `json:"machine,omitempty"`    // for a leader: which machine led in the first run
	Equals      []string   `json:"equals,omitempty"`     // equivalent machines, which are not simulated
	Along       []string   `json:"lostWithIt,omitempty"` // workloads at the failed site, which are excluded
	Fate                   // of its worst run
	Harm        Harm       `json:"harm"`                  // responses lost, over all workloads
	Unfulfilled *Harm      `json:"unfulfilled,omitempty"` // the same including asynchronous work, if greater
	Loads       []LoadHarm `json:"loads,omitempty"`       // if the scenario has several
	LostWrites  int64      `json:"lostWrites,omitempty"`  // acknowledged writes lost, in the run that lost most
	Runs        int64      `json:"runs"`
	Showing     int64      `json:"runsWithOutcome"`   // how many runs had the reported outcome
	Command     string     `json:"command,omitempty"` // reproduces the runs; set by the caller

	AllPodsOf []string  `json:"allPodsOf,omitempty"` // the deployments of which a single loss leaves no pod
	Gathered  *Gathered `json:"gathered,omitempty"`

	Collapse   *Collapse `json:"collapse,omitempty"`   // found by the stress test after this failure
	Unprovoked bool      `json:"unprovoked,omitempty"` // the stress test did not fit the simulation limit
	MayFlap    bool      `json:"mayFlap,omitempty"`    // by chance, a health check, probe or breaker may cause outages later

	DefaultBalancer bool `json:"defaultBalancer,omitempty"` // it is a load balancer that the scenario has not placed

	soleBalancer     bool     // the target is the only load balancer of its system
	takesWholeSystem bool     // the site or region has all machines of some system
	effort           effort   // settings for further runs
	systemSize       int      // machines in its system; failures with fewer are simulated first
	stores           []string // the systems that may lose data with it
	samples          []sample // one per finished run
}

// Single tells whether the loss is that of one machine or site.
func (l *Loss) Single() bool { return l.Sort == Machine || l.Sort == Site }

// isSoleMachine tells whether the loss is that of the only machine of a system, or of its only balancer.
func (l *Loss) isSoleMachine() bool {
	return l.Sort == Machine && (l.systemSize == 1 || l.soleBalancer)
}

// Cost returns the impact on the worst-affected workload.
func (l *Loss) Cost() Harm { return l.WorstLoad().Cost() }

// Status is the answer for a variant.
type Status string

// The status is Unknown if no single point of failure was found, but one cannot be ruled out.
const (
	None    Status = "none"
	Unknown Status = "undecided"
	Found   Status = "found"
)

// Result is what a study found. Times are in seconds.
type Result struct {
	Variant  string       `json:"variant,omitempty"`
	Status   Status       `json:"status"`
	Points   []string     `json:"singlePoints"`  // the single points of failure
	Why      string       `json:"why,omitempty"` // why further single points cannot be ruled out
	At       stats.Number `json:"at"`            // time of the crash
	Horizon  stats.Number `json:"horizon"`       // length of the window in which Harm is measured
	Baseline stats.Number `json:"baselineYield"`
	Losses   []*Loss      `json:"losses"`            // single points first, then by harm
	Untried  []string     `json:"untried,omitempty"` // the targets that an interrupted study has not come to
	Skipped  []string     `json:"skipped,omitempty"` // the expectations of the scenario
	Remarks  []string     `json:"remarks,omitempty"`

	Withheld bool `json:"withheld,omitempty"` // the status is undecided only because calls may be missing

	FatalRegions []string    `json:"fatalRegions,omitempty"`   // whose loss stops a load elsewhere
	Baselines    []LoadYield `json:"baselineYields,omitempty"` // if there are several loads

	HoldAllPods []string `json:"holdAllPods,omitempty"` // the targets of the PodLosses

	CanCollapse []string  `json:"canCollapse,omitempty"`      // the targets of the Fragile losses
	Collapse    *Collapse `json:"baselineCollapse,omitempty"` // found by the stress test of the fault-free system

	Differences []string `json:"differences,omitempty"` // known differences from real products that affected a run

	Caveats caveat.List `json:"rankedCaveats,omitempty"` // Remarks and Differences as values
}

// SurvivesAll tells whether the scenario, as it is written, has survived the failure of each machine and site.
func (r *Result) SurvivesAll() bool { return r.Status == None || r.Withheld }

// Singles returns the machine and site failures with the given outcome.
func (r *Result) Singles(o Outcome) (found []*Loss) {
	for _, l := range r.Losses {
		if l.Single() && l.Outcome == o {
			found = append(found, l)
		}
	}
	return found
}

// Regions returns the region failures with the given outcome.
func (r *Result) Regions(o Outcome) (found []*Loss) {
	for _, l := range r.Losses {
		if l.Sort == Region && l.Outcome == o {
			found = append(found, l)
		}
	}
	return found
}

// StrictStatus returns the status if a region counts as a single point too.
func (r *Result) StrictStatus() Status {
	switch {
	case r.Regions(Stops) != nil:
		return Found
	case r.Status == None && r.Regions(Undecided) != nil:
		return Unknown
	}
	return r.Status
}

// sumUp recomputes the results of a failure from its runs, of which there must be at least one. The
// outcome is that of the worst run; the impact is estimated from all runs.
func (s *Study) sumUp(l *Loss) {
	l.Fate, l.Runs, l.Showing = l.samples[0].Fate, int64(len(l.samples)), 0
	for _, t := range l.samples {
		l.LostWrites = max(l.LostWrites, t.lostWrites)
		isWorse := cmp.Or(t.Outcome.rank()-l.Outcome.rank(), cmp.Compare(t.Recovered, l.Recovered)) > 0
		if isWorse {
			l.Fate = t.Fate
		}
	}
	for _, t := range l.samples {
		if t.Outcome == l.Outcome {
			l.Showing++
		}
	}
	loads := s.evaluatedLoads(l)
	all := l.harmTo(loads...)
	l.Harm, l.Unfulfilled, l.Loads = all.Harm, all.Unfulfilled, nil
	if len(s.stage.Loads) > 1 {
		for _, load := range loads {
			h := l.harmTo(load)
			h.Load = load
			l.Loads = append(l.Loads, h)
		}
	}
	isHarmed := func(h LoadHarm) bool { return h.Cost().Low > 0 }
	significant := isHarmed(all) || slices.ContainsFunc(l.Loads, isHarmed)
	if l.Outcome == Harmless && significant {
		l.Fate = l.samples[0].ifSignificant // the outcome prepared for an impact that only several runs reveal
	}
	l.MayFlap = l.Outcome.endsHealthy() && l.isErratic()
}

// pooledHarm estimates the share of requests lost from each run's counts of lost requests and of those
// that its baseline served.
func pooledHarm(costs []cost) Harm {
	var lost, served []float64
	for _, c := range costs {
		lost, served = append(lost, c.lost), append(served, c.served)
	}
	i := stats.RatioOfSums(lost, served, stats.Confidence)
	return Harm{roundShare(i.Value), roundShare(i.Low), roundShareOr(i.High, 1)}
}

// roundShare is roundShareOr with 0 for NaN.
func roundShare(value float64) stats.Number { return roundShareOr(value, 0) }

// roundShareOr clamps a value to [0, 1] and rounds it for output. NaN becomes unknown.
func roundShareOr(value, unknown float64) stats.Number {
	if math.IsNaN(value) {
		value = unknown
	}
	return stats.Number(stats.Round(max(0, min(value, 1))))
}

// rank sorts failures with lasting or possibly lasting errors first, and by impact within each class.
// Failures of whole systems get no such priority, so that a dozen of them cannot hide a single point of
// failure that stops only a small workload.
func rank(losses []*Loss) {
	class := func(l *Loss) int {
		if l.Sort != System && l.Outcome.rank() > Recovers.rank() {
			return l.Outcome.rank()
		}
		awaitsPods := l.AllPodsOf != nil && l.Outcome == Recovers
		hasWarning := l.Sort != System && l.Fragile() || l.MayFlap || awaitsPods
		if hasWarning {
			return Recovers.rank()
		}
		return 0
	}
	slices.SortStableFunc(losses, func(a, b *Loss) int {
		return cmp.Or(class(b)-class(a), cmp.Compare(b.Cost().Value, a.Cost().Value))
	})
}

// Shown returns the ranked failures that fit on one screen: the worst machines, sites and regions, with a
// few rows reserved for whole systems.
func Shown(losses []*Loss) (shown []*Loss) {
	const rowsMax, systemsLeast = 10, 3
	systems := 0
	for _, l := range losses {
		if l.Sort == System {
			systems++
		}
	}
	otherRows := min(len(losses)-systems, rowsMax-min(systems, systemsLeast))
	systemRows := rowsMax - otherRows
	for _, l := range losses {
		rowsLeft := &otherRows
		if l.Sort == System {
			rowsLeft = &systemRows
		}
		if *rowsLeft > 0 {
			*rowsLeft--
			shown = append(shown, l)
		}
	}
	return shown
}
