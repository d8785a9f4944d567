package trial

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/hazard"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim/dist"
)

// seconds are those of a year. All times in floating point are seconds.
const seconds = modes.Year

// Options say what trials measure, and what they may cost. Those of year have the details.
type Options struct {
	Loads []string // whose requests count; nil: all open loads
	Rules []experiments.Expectation
	Seed  uint64

	Rescue, Watch time.Duration

	Work    int64 // events of the whole study; it may be raised while no trial runs
	Memory  int64 // bytes; 0: any amount
	Workers int   // trials at a time; Survey lowers it to what fits into Memory

	Did         func(events int64) // hears of the work of the survey
	Interrupted func() bool        // may be nil
}

// Stage is a scenario that is ready for trials. After Survey, any number may run at a time.
type Stage struct {
	Options
	modes.Drawer
	Risks   []*modes.Risk
	Caveats caveat.List

	staged  *experiments.Scenario // without the risks, and with loads that never end
	systems []string              // their names

	demands []demand            // one for each load
	surges  []experiments.Fault // that are risks
	rate    float64             // counted requests a second, on average
	lag     time.Duration       // until the outcome of a request is known
	opening time.Duration       // until all loads have begun, and those that do not last are over
	day     time.Duration       // the longest period of a curve; 0 without one
	beat    time.Duration       // the same of those that are brief

	followed  []int                    // the counted loads whose work can end otherwise than their answers say
	retention time.Duration            // the shortest of any system; Endless without one
	ripens    time.Duration            // the same, or the shortest fulfil-within
	losses    []experiments.Expression // that count lost data
	scrapes   time.Duration            // that alerts need at least

	leadership
	faultFree
	layouts   []modes.Layout // of the pods on shared nodes, at random instants
	bounds    hazard.Bounds  // of the hazards, at its rates
	allowance int64          // events that any wait may take
	surveyed  caveat.List    // those of the Caveats that the survey has found
}

// NewStage reads the loads and the risks of a scenario. Its error is a Refusal.
func NewStage(scenario *experiments.Scenario, o Options) (*Stage, error) {
	s := &Stage{Options: o, Drawer: modes.Drawer{Scenario: scenario}}
	if err := s.setStage(); err != nil {
		return nil, err
	}
	return s, s.findRisks()
}

// Survey watches the system without a fault, and divides the targets of the risks into classes.
// Its error may be a Refusal or a *Shortfall.
func (s *Stage) Survey() error {
	known := len(s.Caveats)
	for _, step := range []func() error{s.measureCosts, s.weigh, s.setBudget, s.watchNormal, s.tryDay, s.surveyNodes} {
		if err := step(); err != nil {
			return err
		}
	}
	s.surveyed = slices.Clone(s.Caveats[known:])
	s.completeRisks()
	return nil
}

// Adopt takes the survey of a stage whose risks differ only in their rates and repairs.
func (s *Stage) Adopt(other *Stage) {
	s.Options, s.faultFree, s.leadership, s.allowance = other.Options, other.faultFree, other.leadership, other.allowance
	s.shareAt = maps.Clone(s.shareAt) // Learn adds to it
	s.remark(other.surveyed...)
	for i, r := range s.Risks {
		same := other.Risks[i]
		r.Classes, r.Stores, r.Victims, r.Choices = same.Classes, same.Stores, same.Victims, same.Choices
		r.SetParts(same.Parts)
	}
	s.completeRisks()
}

func (s *Stage) completeRisks() {
	s.findLayouts()
	s.bounds = s.hazards.Under(hazard.Rates{Scenario: s.Scenario, Risks: s.Risks})
	for _, r := range s.Risks {
		r.Memory = (s.reacts + s.leadIn + s.lag + s.shortest).Seconds()
		if r.Planned() {
			r.Load = max(1, s.peakRate/s.rate)
		}
		if one, ok := r.Harm.(surge); ok {
			r.Load *= max(1, one.times)
		}
	}
}

// Modes returns a new table of the failure modes.
func (s *Stage) Modes() *modes.Table {
	hidden := s.horizon + s.lag + baselineWindows*s.shortest
	if s.leaks { // a level may fill at any pace
		hidden = max(hidden, lasting)
	}
	return modes.New(modes.Options{
		Drawer: s.Drawer, Risks: s.Risks, Seed: s.Seed, Interrupted: s.Interrupted,
		Day: s.day, Recovery: s.reacts + s.lag, Hidden: hidden, Ripens: s.ripens,
	})
}

// Learn takes from one of the first trials what later ones and the calendar must know: whether
// requests fail without a fault, and for how long the system remembers a risk. No trial may be running.
func (s *Stage) Learn(t *Trial) {
	const (
		tailMargin = 2  // other incidents may take longer to be forgotten
		growthMax  = 10 // keeps the meetings of the calendar small
	)
	if len(t.Incidents) == 0 {
		breaksRule := slices.ContainsFunc(t.Rules, func(r RuleEvidence) bool { return r.Seconds > 0 })
		s.fallible = s.fallible || t.Yield.Seconds > 0 || t.Lost > 0 || t.Undone.Seconds > 0 || breaksRule
		s.overloaded = s.overloaded || t.Yield.Seconds > seconds/2 || t.Yield.Why == ledger.WhyCalmPileUp
		s.shareAt[t.Leaders] = max(s.shareAt[t.Leaders], t.Yield.Seconds/seconds)
		return
	}
	r := t.Incidents[0].Risk
	r.Memory = max(r.Memory, (tailMargin*t.Tail + s.shortest).Seconds())
	if b := t.Backlog; b.Drained > tailMargin*s.shortest.Seconds() && b.Filled > 0 {
		r.Growth = max(r.Growth, min(b.Drained/b.Filled, growthMax))
	}
}

// Facts is what a survey has found that bears on an estimate.
type Facts struct {
	Daily     bool    // the load depends on the hour
	WholeDays bool    // so much that a trial without faults goes through a whole day
	PeakShare float64 // of the requests that fail at the peak without a fault
	Surging   float64 // the share of the year's requests that slow surges add, which are modes of their own

	// LonePods names the services that an autoscaler may shrink to one pod, and their node pools. For
	// a fault of these the peak is not the worst hour.
	LonePods []string

	Sites       int  // at which earlier faults can leave leaders or pods
	SitesMatter bool // even without a fault

	Follows   bool     // work can end otherwise than its answer says
	KeepsData bool     // so it can be lost
	Systems   []string // their names
	Pools     []Pool   // by rule
}

// MeanLoad returns the mean Weight of trials at all hours of the day.
func (f Facts) MeanLoad() float64 { return 1 - f.Surging }

// Facts returns them.
func (s *Stage) Facts() Facts {
	f := Facts{
		Daily: s.day > 0, WholeDays: s.lags, LonePods: s.lonePods, PeakShare: s.normal.Share(), Sites: s.sites, SitesMatter: s.distant,
		Follows: s.followed != nil, KeepsData: s.losses != nil, Systems: s.systems,
	}
	for _, d := range s.demands {
		f.Surging += float64(oneIf(d.counted)*d.surging) / s.rate
	}
	for _, x := range s.Rules {
		p := s.poolOf(x)
		if p.Fixed && x.Expression.Unit() != experiments.Share {
			p.Rate = s.meanRate(x.Expression.Args.Loads())
		}
		f.Pools = append(f.Pools, p)
	}
	return f
}

// Setting describes what the rates change besides how often an incident comes: where earlier faults
// leave leaders and pods, and how plans fall on each other and on the hours of the day. Stages with
// one survey and one setting can share trials.
func (s *Stage) Setting() string {
	const classesPerE = 20 // so that rates within 5% are the same
	class := func(x float64) int64 { return dist.Saturate(math.Round(classesPerE * dist.Log(x))) }
	var text strings.Builder
	var first float64
	plans := slices.DeleteFunc(slices.Clone(s.Risks), (*modes.Risk).Random)
	for i, r := range s.Risks {
		moves := slices.ContainsFunc(s.leaderRisks, func(m leaderRisk) bool { return m.risk == i })
		if length, _ := r.Length(); s.drifts || moves && (s.distant || s.uneven != nil) {
			first = cmp.Or(first, r.PerYear)
			fmt.Fprintln(&text, class(r.PerYear/first), class(1+min(length, classesPerE*float64(s.reacts))))
		}
		if s.sharesNodes { // the classes themselves depend on the rates
			fmt.Fprintln(&text, r.Gaps(), r.For, r.Mend, r.Together)
		}
		if !r.Random() && (len(plans) > 1 || r.Sources > 1 || s.day > 0) {
			fmt.Fprintln(&text, r.Name, r.Gaps())
		}
	}
	return text.String()
}
