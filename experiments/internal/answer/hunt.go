package answer

import (
	"cmp"
	"errors"
	"io/fs"
	"strings"

	"nines/experiments"
	"nines/experiments/hunt"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/plots"
	"nines/sim"
)

// This file defines the JSON of nines hunt, which tries random fault schedules (worlds) until one violates
// an invariant (a rule). An unreached system is one that no workload reaches. Differences are known
// differences between a model and the real product.

// Hunted is what hunt --json prints.
type Hunted struct {
	Scenario  string      `json:"scenario"`
	Seed      report.Seed `json:"seed"`
	Found     *FoundWorld `json:"found"`               // null if no invariant was violated
	Undecided string      `json:"undecided,omitempty"` // why finding no violation is inconclusive
	hunt.Coverage

	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"`
}

// Qualify sets RankedCaveats from the file and from the runs. Unreached systems are mentioned only
// if nothing was found, because they cannot invalidate a counterexample.
func (h *Hunted) Qualify(file *experiments.File) {
	var names []string
	var ofVariants []caveat.List
	for _, s := range file.Variants {
		own := judge.Unmodelled(s) // systems configured with an architecture that their model lacks
		if h.Found == nil {
			own = own.With(judge.Unreached(s)...)
		}
		names, ofVariants = append(names, s.Name), append(ofVariants, own)
	}
	differences := h.Caveats
	if differences == nil { // an old folder has only their sentences
		differences = storedCaveats(nil, h.Differences)
	}
	h.RankedCaveats = ranked(file.Caveats, caveat.Across(names, ofVariants), differences, caveat.Of(caveat.RulesNotHunted, h.Skipped))
}

// FoundWorld describes a violation. Faults and Operations count those of the shrunk counterexample.
type FoundWorld struct {
	World      report.Seed `json:"world"` // the seed of the fault schedule that found it
	Variant    string      `json:"variant"`
	Rule       string      `json:"rule"`
	Why        string      `json:"why"`
	Faults     int         `json:"faults"`
	Operations int         `json:"operations"`
	Seed       report.Seed `json:"seed"` // with which the file fails
	File       string      `json:"file"`
	Promised   bool        `json:"promised,omitempty"` // Rule is a default, because the scenario states no invariant
}

// Witness is the counterexample of a hunt, as its results folder stores it.
type Witness struct {
	Stamp
	Hunted
	Text    string           `json:"text"` // a copy of found.yaml, because users edit that file
	Story   []Moment         `json:"story"`
	Diagram *plots.SpaceTime `json:"diagram"`

	Again bool `json:"-"` // rebuilt by rerunning found.yaml, so the original fault schedule is unknown
}

// Moment is one line of the counterexample's timeline.
type Moment struct {
	At   int64  `json:"atNanoseconds,string"`
	Text string `json:"text"`
}

// ReadHunt reads the results folder of a hunt. It returns nil, nil if there is no hunt.json, or if
// that file has no stamp (format and program version), as when a user has saved the output of --json
// there.
func ReadHunt(folder Folder) (*Witness, error) {
	stamp, err := parse[Stamp](folder, HuntFile)
	unstamped := err == nil && stamp.Format == 0 && stamp.Tool == ""
	if errors.Is(err, fs.ErrNotExist) || unstamped {
		return nil, nil
	}
	w, err := parse[Witness](folder, HuntFile, "found", "text")
	if err == nil && w.RankedCaveats == nil {
		w.Qualify(new(experiments.File)) // rebuilds them from the result
	}
	return w, err
}

// WitnessOf builds a Witness from a new run of found.yaml, for a folder without a hunt.json. failed
// is the error that ended the run, if any.
func WitnessOf(text []byte, seed uint64, seen *experiments.Observation, failed error) *Witness {
	f := &FoundWorld{Seed: report.Seed(seed)}
	w := &Witness{Hunted: Hunted{Found: f}, Text: printable(text), Again: true}
	if failed != nil {
		f.Why, _, _ = strings.Cut(failed.Error(), "\nnines/sim.(*Engine)") // drop the engine's frames from a stack trace
		return w
	}
	for _, x := range seen.Scenario.Expectations {
		if q := x.Expression.Evaluate(seen); judge.Examine(x, q).Broken > 0 {
			value := report.Decimal(q)
			if q.Unit.Time() {
				value = sim.FormatDuration(q.Duration())
			}
			f.Rule, f.Why = x.Text, cmp.Or(q.Reason, x.Expression.Text+" was "+value)
			break
		}
	}
	return w
}

// Verdict is Missed if an invariant was violated.
func (h *Hunted) Verdict() Status { return StatusOf(h.Undecided == "", h.Found != nil) }
