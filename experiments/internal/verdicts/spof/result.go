package spof

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/stats"
)

// Sort is what is taken out.
type Sort string

// A System has several machines and a Region has sites, so neither is a single point of failure.
const (
	Machine Sort = "machine"
	System  Sort = "system"
	Site    Sort = "site"
	Region  Sort = "region"
)

// Outcome is what becomes of the loads in the end.
type Outcome string

// The outcomes of a loss.
const (
	Unjudged  Outcome = "unjudged"  // the site or region has all the users, so nobody is left to miss it
	Harmless  Outcome = "harmless"  // no more requests failed than in the baseline
	Recovers  Outcome = "recovers"  // requests failed for a while
	Degrades  Outcome = "degrades"  // some requests fail for good
	Undecided Outcome = "undecided" // the run ended before that was clear
	Stops     Outcome = "stops"     // nine tenths or more of a part fail for good
)

// Outcomes lists them from the best to the worst.
var Outcomes = []Outcome{Unjudged, Harmless, Recovers, Degrades, Undecided, Stops}

func (o Outcome) rank() int { return slices.Index(Outcomes, o) }

// isWell tells whether all loads are served as usual in the end.
func (o Outcome) isWell() bool { return o == Harmless || o == Recovers }

// survives tells whether no load is stopped, for certain.
func (o Outcome) survives() bool { return o.isWell() || o == Degrades }

// Fate is the outcome of a loss, with what shows it. Times are in seconds since the loss.
type Fate struct {
	Outcome      Outcome      `json:"outcome"`
	Affected     []string     `json:"affected,omitempty"`     // loads, or parts: "users (write)"
	Failing      stats.Number `json:"failing,omitempty"`      // the share of the first of them that still fails
	Behind       string       `json:"behind,omitempty"`       // the system at which that work waits or is lost, although it was answered
	Degraded     stats.Number `json:"degraded,omitempty"`     // the greatest share of a load's work that is fulfilled only in part from now on
	DegradedLoad string       `json:"degradedLoad,omitempty"` // that load, if there are several
	Recovered    stats.Number `json:"recovered,omitempty"`    // by when 99% of the lost requests of each load were sent
	Watched      stats.Number `json:"watched"`
	Why          string       `json:"why,omitempty"` // it is undecided

	Unchecked []string `json:"unchecked,omitempty"` // if it Degrades: the systems whose dead machines get requests, for lack of a health check
}

// Harm is a share of the requests that the baseline served, with its 95% interval. An end
// that is not known is 0 or 1.
type Harm struct {
	Value stats.Number `json:"value"`
	Low   stats.Number `json:"low"`
	High  stats.Number `json:"high"`
}

// Loss is one thing that was taken out, and what came of it.
type Loss struct {
	Target      string     `json:"target"` // the selector of the crash
	Sort        Sort       `json:"sort"`
	System      string     `json:"system,omitempty"`  // of a machine
	Region      string     `json:"region,omitempty"`  // its name, if the loss is that of a region
	Machine     string     `json:"machine,omitempty"` // that a leader is in the first run
	Equals      []string   `json:"equals,omitempty"`  // other machines that it stands for
	Along       []string   `json:"lostWithIt,omitempty"`
	Fate                   // of its worst run
	Harm        Harm       `json:"harm"`                  // to the answers of all loads together
	Unfulfilled *Harm      `json:"unfulfilled,omitempty"` // the harm to the work, if that is greater
	Loads       []LoadHarm `json:"loads,omitempty"`       // if the scenario has several
	LostWrites  int64      `json:"lostWrites,omitempty"`  // confirmed ones, in the run with most
	Runs        int64      `json:"runs"`
	Showing     int64      `json:"runsWithOutcome"`
	Command     string     `json:"command,omitempty"` // repeats its runs; left to the caller

	AllPodsOf []string  `json:"allPodsOf,omitempty"` // the deployments of which a single loss leaves no pod
	Gathered  *Gathered `json:"gathered,omitempty"`

	Collapse   *Collapse `json:"collapse,omitempty"`   // that can be provoked after it
	Unprovoked bool      `json:"unprovoked,omitempty"` // that was too costly to try
	MayFlap    bool      `json:"mayFlap,omitempty"`    // by chance, a health check, probe or breaker may cause outages later

	DefaultBalancer bool `json:"defaultBalancer,omitempty"` // it is a load balancer that the scenario has not placed

	soleBalancer bool
	takesSystem  bool     // the site or region has all machines of one
	effort       effort   // of its further runs
	peers        int      // machines of its system
	stores       []string // the systems that may lose data with it
	trials       []sample
}

// Single tells whether the loss is that of one machine or site.
func (l *Loss) Single() bool { return l.Sort == Machine || l.Sort == Site }

// alone tells whether the loss is that of the only machine of a system, or of its only balancer.
func (l *Loss) alone() bool { return l.Sort == Machine && (l.peers == 1 || l.soleBalancer) }

// Cost returns the harm to the load that loses the greatest share.
func (l *Loss) Cost() Harm { return l.WorstLoad().Cost() }

// Status is the answer for a variant.
type Status string

// A study is Unknown if nothing was found and something was not seen.
const (
	None    Status = "none"
	Unknown Status = "undecided"
	Found   Status = "found"
)

// Result is what a study found. Times are in seconds.
type Result struct {
	Variant  string       `json:"variant,omitempty"`
	Status   Status       `json:"status"`
	Points   []string     `json:"singlePoints"`  // the targets of single losses that stop a load
	Why      string       `json:"why,omitempty"` // the status is undecided
	At       stats.Number `json:"at"`
	Horizon  stats.Number `json:"horizon"`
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
	Collapse    *Collapse `json:"baselineCollapse,omitempty"` // that can be provoked without any loss

	Differences []string `json:"differences,omitempty"` // from real products, that single losses have met

	Caveats caveat.List `json:"rankedCaveats,omitempty"` // Remarks and Differences as values
}

// SurvivesAll tells whether the scenario, as it is written, has survived each single loss.
func (r *Result) SurvivesAll() bool { return r.Status == None || r.Withheld }

// Singles returns the losses of one machine or site that have an outcome.
func (r *Result) Singles(o Outcome) (found []*Loss) {
	for _, l := range r.Losses {
		if l.Single() && l.Outcome == o {
			found = append(found, l)
		}
	}
	return found
}

// Regions returns the losses of a region that have an outcome.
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

// sumUp pools the runs of a loss.
func (s *Study) sumUp(l *Loss) {
	l.Fate, l.Runs, l.Showing = l.trials[0].Fate, int64(len(l.trials)), 0
	for _, t := range l.trials {
		l.LostWrites = max(l.LostWrites, t.lostWrites)
		if cmp.Or(t.Outcome.rank()-l.Outcome.rank(), cmp.Compare(t.Recovered, l.Recovered)) > 0 {
			l.Fate = t.Fate
		}
	}
	for _, t := range l.trials {
		if t.Outcome == l.Outcome {
			l.Showing++
		}
	}
	loads := s.loadsLeftBy(l)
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
	if l.Outcome == Harmless && (isHarmed(all) || slices.ContainsFunc(l.Loads, isHarmed)) {
		l.Fate = l.trials[0].otherwise
	}
	l.MayFlap = l.Outcome.isWell() && l.isErratic()
}

func pool(costs []cost) Harm {
	var lost, served []float64
	for _, c := range costs {
		lost, served = append(lost, c.lost), append(served, c.served)
	}
	i := stats.RatioOfSums(lost, served, stats.Confidence)
	return Harm{share(i.Value, 0), share(i.Low, 0), share(i.High, 1)}
}

// share holds a value between 0 and 1.
func share(value, unknown float64) stats.Number {
	if math.IsNaN(value) {
		value = unknown
	}
	return stats.Number(stats.Round(max(0, min(value, 1))))
}

// rank sorts what lasts or may last before the rest, and each by harm. So a single point that
// stops a small load is not hidden by a dozen systems.
func rank(losses []*Loss) {
	class := func(l *Loss) int {
		if l.Sort != System && l.Outcome.rank() > Recovers.rank() {
			return l.Outcome.rank()
		}
		awaitsPods := l.AllPodsOf != nil && l.Outcome == Recovers
		if l.Sort != System && l.Fragile() || l.MayFlap || awaitsPods {
			return Recovers.rank()
		}
		return 0
	}
	slices.SortStableFunc(losses, func(a, b *Loss) int {
		return cmp.Or(class(b)-class(a), cmp.Compare(b.Cost().Value, a.Cost().Value))
	})
}

// Shown returns the losses that fit on a screen, in their order: the worst machines and places, and
// a few whole systems.
func Shown(losses []*Loss) (shown []*Loss) {
	const rowsMax, systemsLeast = 10, 3
	systems := 0
	for _, l := range losses {
		if l.Sort == System {
			systems++
		}
	}
	left := map[bool]int{true: min(len(losses)-systems, rowsMax-min(systems, systemsLeast))}
	left[false] = rowsMax - left[true]
	for _, l := range losses {
		counts := l.Sort != System
		if left[counts]--; left[counts] >= 0 {
			shown = append(shown, l)
		}
	}
	return shown
}
