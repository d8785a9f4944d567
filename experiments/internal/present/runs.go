package present

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/experiments/trace"
	"nines/sim"
	"nines/sim/words"
)

// This file explains the runs of a results folder. A story is a timeline. An episode is one occurrence of a
// fault, and is Missed if it found no target. The unit Between is a mean time between events, and Judgement
// the verdict of a consistency check. Chance is the share of runs in which an event happens.

// ErrOtherRun means that this version of nines cannot reproduce a stored run.
var ErrOtherRun = errors.New("it is not the same run")

// Recorder repeats the i-th run of a results folder with tracing. It returns ErrOtherRun if the
// result differs from the stored run.
type Recorder func(i int) (*trace.Trace, *experiments.Observation, error)

// Stories prints one timeline per variant, for the most notable of the chosen runs. It returns the
// names of the runs that it skipped because this version cannot reproduce them.
func (p *Page) Stories(s *results.Stored, chosen []int, record Recorder) (untold []string, err error) {
	for _, i := range mostNotableRuns(s, chosen) {
		recorded, seen, err := record(i)
		if errors.Is(err, ErrOtherRun) {
			untold = append(untold, s.RunName(i))
			continue
		}
		if err != nil {
			return nil, err
		}
		heading := fmt.Sprintf("%s of seed %d", s.RunName(i), s.Plan.Seed)
		if what, _ := notability(s, i); what != "" {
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
	// Marking the file unrepeatable keeps the report from running anything, but also from looking
	// for systems that no workload reaches, in all variants or in some. So collect those caveats first.
	file.Caveats = file.Caveats.With(report.Caveats(r).Only(caveat.Unreached, caveat.Bypassed)...)
	file.Unrepeatable = ErrOtherRun
	r.File = &file
	style.Verbose = verbose
	defer p.Line("")
	return report.WriteIn(p.Language, p, r, style, report.Closing{})
}

// Untold explains why the runs that Stories skipped have no timeline. runs must not be empty.
func (p *Page) Untold(s *results.Stored, runs []string) {
	which := runs[0]
	if len(runs) > 1 {
		which += fmt.Sprintf(" and %d more", len(runs)-1)
	}
	p.Paragraphs("These are the numbers of the stored runs. There is no timeline of " + which + ", because this version cannot reproduce the stored run.")
	p.Line("made by  %s\nthis is  %s", tool.Describe(s.Manifest.Tool), tool.Name)
}

// attributionEventsMax limits the events that attribute simulates for one variant, so that it takes
// a few seconds at most.
const attributionEventsMax = 3_000_000

// attribute finds out which failed requests each fault caused. For each fault that occurred in run
// i, it repeats the run without that fault and compares the outcomes.
func attribute(s *results.Stored, i int, seen *experiments.Observation) (told []trace.Sentence, err error) {
	var occurred []string
	for _, p := range seen.Episodes {
		if !p.Missed && !slices.Contains(occurred, p.Fault) {
			occurred = append(occurred, p.Fault)
		}
	}
	for n, fault := range occurred {
		if uint64(n+1)*seen.Events > attributionEventsMax {
			left := fmt.Sprintf("the impact of %s is not shown, because repeating the run without each fault would take too long", words.List(words.Quoted(occurred[n:]), "and"))
			return append(told, trace.Sentence{At: seen.End, Text: left}), nil
		}
		a, err := trace.Attribute(seen, fault, sim.Options{Seed: s.Plan.Seed, Replication: uint64(s.Runs[i].Replication)})
		if err != nil {
			return nil, err
		}
		if a.Lost+a.Harmed > 0 { // requests that failed with the fault, or only without it
			told = append(told, trace.Sentence{At: seen.End, Text: a.String()})
		}
	}
	return told, nil
}

// mostNotableRuns returns one of the chosen runs per variant: the first with the highest rank.
func mostNotableRuns(s *results.Stored, chosen []int) (runs []int) {
	rank := func(i int) int {
		_, rank := notability(s, i)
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

// The ranks of runs, from least to most worth showing.
const (
	rankOrdinary   = iota
	rankViolation  // violated a consistency check, perhaps as the scenario expects
	rankUnexpected // failed an expectation
)

// notability ranks run i by how much it is worth showing. text gives the reason as a relative
// clause, and is empty for an ordinary run.
func notability(s *results.Stored, i int) (text string, rank int) {
	r := s.Runs[i]
	scenario := s.Plan.Points[r.Point].Scenario
	for m, q := range r.Quantities {
		for _, x := range scenario.Expectations {
			switch {
			case x.Expression.Text != scenario.Measures[m].Text || x.MetBy(q): // about another measure, or met
			case q.Unit != experiments.Chance && q.Unit != experiments.Between: // a probability or a rate needs many runs
				return "which fails the expectation " + x.Text, rankUnexpected
			case q.Unit == experiments.Chance && q.Num > 0:
				return "which counts towards " + x.Expression.Text, rankUnexpected
			}
		}
		violated := q.Unit == experiments.Judgement && q.Verdict == experiments.Violated
		if violated && rank == rankOrdinary {
			text, rank = "which violates "+scenario.Measures[m].Text, rankViolation
		}
	}
	return text, rank
}

// Story prints the timeline of a run.
func (p *Page) Story(story []trace.Sentence) { p.Tell(plain(storyTable(story))) }

// storyTable has each sentence of a timeline beside its simulated time.
func storyTable(story []trace.Sentence) layout.Table {
	t := layout.Table{Columns: []layout.Column{{}, {Holds: layout.Words}}}
	for _, sentence := range story {
		t.Add(layout.Cell{Text: "  " + sentence.Time()}, layout.Cell{Text: trace.Printable(sentence.Text)})
	}
	return t
}
