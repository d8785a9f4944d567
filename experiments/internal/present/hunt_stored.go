package present

import (
	"cmp"
	"errors"
	"io/fs"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/judge"
	"nines/experiments/report"
	"nines/experiments/trace"
	"nines/plots"
	"nines/sim"
)

// This file stores the result of nines hunt, which tries random fault schedules until one violates an
// invariant (Rule). In a trace.Violation, Witness has the operations that show the violation, and Story its
// timeline.

// Witness is the counterexample of a hunt, as its results folder stores it.
type Witness struct {
	Stamp
	Hunted
	Text    string           `json:"text"` // a copy of found.yaml, because users edit that file
	Story   []moment         `json:"story"`
	Diagram *plots.SpaceTime `json:"diagram"`

	again bool // rebuilt by rerunning found.yaml, so the original fault schedule is unknown
}

// moment is one line of the counterexample's timeline.
type moment struct {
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
	w := &Witness{Hunted: Hunted{Found: f}, Text: printable(text), again: true}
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

// Record adds the timeline and the diagram of the run. seen is nil if the run ended with an error.
func (w *Witness) Record(recorded *trace.Trace, seen *experiments.Observation) {
	var broken []trace.Violation
	if seen != nil {
		broken = trace.Violations(seen)
	}
	for _, s := range recorded.Story(broken...) {
		w.Story = append(w.Story, moment{int64(s.At), s.Text})
	}
	// Chain draws a space-time diagram of the events that led to the violation.
	w.Diagram = new(recorded.Chain(w.violation(seen, broken)))
	w.Diagram.Title = "This run " + w.outcome()
	w.Diagram.Provenance = plots.Provenance{Seed: uint64(w.Found.Seed), Scenario: FoundFile}
	if why, _, _ := strings.Cut(w.Found.Why, "\n"); why != "" {
		w.Diagram.Summary = withFirstCaveat("What went wrong: "+why+".", w.RankedCaveats)
	}
}

// violation returns the violation that the diagram should show. An invariant on a count may name no
// operations to draw. Another violation in the same run is then used, if there is one.
func (w *Witness) violation(seen *experiments.Observation, broken []trace.Violation) trace.Violation {
	own := trace.Violation{Rule: w.Found.Rule, Reason: w.Found.Why}
	if seen == nil {
		return own
	}
	for _, x := range seen.Scenario.Expectations {
		if x.Text == own.Rule {
			q := x.Expression.Evaluate(seen)
			own.Witness, own.Story = q.Witness, q.Story
		}
	}
	for _, v := range append([]trace.Violation{own}, broken...) {
		if len(v.Witness)+len(v.Story) > 0 {
			return v
		}
	}
	return own
}

func (w *Witness) outcome() string {
	switch {
	case strings.HasPrefix(w.Found.Rule, "invariants("): // the measure's name is the noun
		return "violated " + w.Found.Rule
	case w.Found.Rule != "":
		return "violated the invariant " + w.Found.Rule
	case w.Found.Why != "":
		return "ended with an error"
	}
	return "violated no invariant"
}

// Tell prints the counterexample and its timeline.
func (w *Witness) Tell(p *Page) {
	p.Found(w, "")
	var story []trace.Sentence
	for _, m := range w.Story {
		story = append(story, trace.Sentence{At: sim.Time(m.At), Text: m.Text})
	}
	if story != nil {
		p.Line("")
		p.Story(story)
	}
}

// Figure returns the space-time diagram of the counterexample.
func (w *Witness) Figure() figures.Drawn { return figures.Drawn{Name: "witness", Figure: *w.Diagram} }
