package present

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/experiments/trace"
	"nines/sim"
	"nines/sim/words"
)

// ErrOtherRun says that this version cannot make a stored run again.
var ErrOtherRun = errors.New("it is not the same run")

// Recorder makes the i-th run of a folder again. It returns the stored run, or an error.
type Recorder func(i int) (*trace.Trace, *experiments.Observation, error)

// Stories tells what happened in the chosen runs of a folder: of each variant, the run that
// shows most. It returns the runs that it left out because this version makes them
// differently.
func (p *Page) Stories(s *results.Stored, chosen []int, record Recorder) (untold []string, err error) {
	for _, i := range telling(s, chosen) {
		recorded, seen, err := record(i)
		if errors.Is(err, ErrOtherRun) {
			untold = append(untold, s.RunName(i))
			continue
		}
		if err != nil {
			return nil, err
		}
		heading := fmt.Sprintf("%s of seed %d", s.RunName(i), s.Plan.Seed)
		if what, _ := remarkable(s, i); what != "" {
			heading += ", " + what
		}
		for line := range strings.SplitSeq(p.Wrap(heading, p.Style.Width), "\n") {
			p.Heading(line)
		}
		p.Line("")
		attributed, err := attribute(s, i, seen)
		if err != nil {
			return nil, err
		}
		p.Story(append(recorded.Story(trace.Violations(seen)...), attributed...))
		p.Line("")
	}
	return untold, nil
}

// Stored prints the numbers and verdicts of a folder, and runs nothing.
func (p *Page) Stored(s *results.Stored, verbose bool) error {
	r, file, style := s.Result(), *s.Plan.File, p.Style
	// A file that is marked unrepeatable is not searched for these.
	file.Caveats = file.Caveats.With(report.Caveats(r).Only(caveat.Unreached, caveat.Bypassed)...)
	r.File, file.Unrepeatable, style.Verbose = &file, ErrOtherRun, verbose
	defer p.Line("")
	return report.WriteIn(p.Language, p, r, style, report.Closing{})
}

// Untold says why runs of a folder have no story.
func (p *Page) Untold(s *results.Stored, runs []string) {
	which := runs[0]
	if len(runs) > 1 {
		which += fmt.Sprintf(" and %d more", len(runs)-1)
	}
	p.Paragraphs("These are the numbers of the stored runs. There is no timeline of " + which + ", because this version cannot reproduce the stored run.")
	p.Line("made by  %s\nthis is  %s", tool.Describe(s.Manifest.Tool), tool.Name)
}

// attributedMax is how many events the runs without a fault may have together,
// of one variant: a few seconds' worth.
const attributedMax = 3_000_000

// attribute makes a run again without each fault that came, and tells what became
// of the requests that had no success.
func attribute(s *results.Stored, i int, seen *experiments.Observation) (told []trace.Sentence, err error) {
	var came []string
	for _, p := range seen.Episodes {
		if !p.Missed && !slices.Contains(came, p.Fault) {
			came = append(came, p.Fault)
		}
	}
	for n, fault := range came {
		if uint64(n+1)*seen.Events > attributedMax {
			left := fmt.Sprintf("the impact of %s is not shown, because repeating the run without each fault would take too long", words.List(words.Quoted(came[n:]), "and"))
			return append(told, trace.Sentence{At: seen.End, Text: left}), nil
		}
		a, err := trace.Attribute(seen, fault, sim.Options{Seed: s.Plan.Seed, Replication: uint64(s.Runs[i].Replication)})
		if err != nil {
			return nil, err
		}
		if a.Lost+a.Harmed > 0 {
			told = append(told, trace.Sentence{At: seen.End, Text: a.String()})
		}
	}
	return told, nil
}

// telling returns of each variant the first of the chosen runs that was not as expected;
// where all were, the first in which a rule was broken, or else the first one.
func telling(s *results.Stored, chosen []int) (runs []int) {
	rank := func(i int) int {
		_, rank := remarkable(s, i)
		return rank
	}
	for _, i := range chosen {
		k := slices.IndexFunc(runs, func(other int) bool { return s.Runs[other].Variant == s.Runs[i].Variant })
		switch {
		case k < 0:
			runs = append(runs, i)
		case rank(i) > rank(runs[k]):
			runs[k] = i
		}
	}
	return runs
}

// remarkable says what is to be seen in a run: an expectation that it did not meet, or else
// the first rule that it broke. rank is higher for what matters more; 0 is nothing.
func remarkable(s *results.Stored, i int) (text string, rank int) {
	r := s.Runs[i]
	scenario := s.Plan.Points[r.Point].Scenario
	for m, q := range r.Quantities {
		for _, x := range scenario.Expectations {
			switch {
			case x.Expression.Text != scenario.Measures[m].Text || x.MetBy(q):
			case q.Unit != experiments.Chance && q.Unit != experiments.Between: // one run has no chance or rate
				return "which fails the expectation " + x.Text, 2
			case q.Unit == experiments.Chance && q.Num > 0:
				return "which counts towards " + x.Expression.Text, 2
			}
		}
		if q.Unit == experiments.Judgement && q.Verdict == experiments.Violated && rank == 0 {
			text, rank = "which violates "+scenario.Measures[m].Text, 1
		}
	}
	return text, rank
}
