package present

import (
	"cmp"
	"errors"
	"io/fs"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/report"
	"nines/experiments/trace"
	"nines/plots"
	"nines/sim"
)

// Witness is what the folder of a hunt keeps of the run that breaks a rule.
type Witness struct {
	Stamp
	Hunted
	Text    string           `json:"text"` // of found.yaml, which people go on to change
	Story   []moment         `json:"story"`
	Diagram *plots.SpaceTime `json:"diagram"`

	again bool // the run was made from found.yaml alone, so the world is unknown
}

type moment struct {
	At   int64  `json:"atNanoseconds,string"`
	Text string `json:"text"`
}

// ReadHunt reads the folder of a hunt. It returns nil if there is only a scenario. A hunt.json
// without a stamp is then somebody's own, such as the output of --json.
func ReadHunt(folder Folder) (*Witness, error) {
	if stamp, err := parse[Stamp](folder, HuntFile); errors.Is(err, fs.ErrNotExist) || err == nil && stamp.Format == 0 && stamp.Tool == "" {
		return nil, nil
	}
	w, err := parse[Witness](folder, HuntFile, "found", "text")
	if err == nil && w.RankedCaveats == nil {
		w.Qualify(new(experiments.File))
	}
	return w, err
}

// WitnessOf judges a run of a scenario that a hunt has left. failed is the error that ended it.
func WitnessOf(text []byte, seed uint64, seen *experiments.Observation, failed error) *Witness {
	f := &FoundWorld{Seed: report.Seed(seed)}
	w := &Witness{Hunted: Hunted{Found: f}, Text: printable(text), again: true}
	if failed != nil {
		f.Why, _, _ = strings.Cut(failed.Error(), "\nnines/sim.(*Engine)") // of a stack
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

// Record adds the story and the diagram of the run. seen is nil if it ended with an error.
func (w *Witness) Record(recorded *trace.Trace, seen *experiments.Observation) {
	var broken []trace.Violation
	if seen != nil {
		broken = trace.Violations(seen)
	}
	for _, s := range recorded.Story(broken...) {
		w.Story = append(w.Story, moment{int64(s.At), s.Text})
	}
	w.Diagram = new(recorded.Chain(w.violation(seen, broken)))
	w.Diagram.Title = "This run " + w.outcome()
	w.Diagram.Provenance = plots.Provenance{Seed: uint64(w.Found.Seed), Scenario: FoundFile}
	if why, _, _ := strings.Cut(w.Found.Why, "\n"); why != "" {
		w.Diagram.Summary = withFirstCaveat("What went wrong: "+why+".", w.RankedCaveats)
	}
}

// violation returns what the diagram leads up to. A rule on a count may have no evidence of its own,
// and then that of another broken rule is better than none.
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
	case w.Found.Rule != "":
		return "violated the invariant " + w.Found.Rule
	case w.Found.Why != "":
		return "ended with an error"
	}
	return "violated no invariant"
}

// Tell prints the finding and its story.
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

// Figure shows who said what to whom.
func (w *Witness) Figure() figures.Drawn { return figures.Drawn{Name: "witness", Figure: *w.Diagram} }
