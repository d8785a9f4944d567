package page

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/trace"
	"nines/plots"
	"nines/sim"
	"nines/sim/words"
)

// Source is what a page is made of.
type Source struct {
	Result  *run.Result
	Figures []figures.Drawn
	Plots   string // folder of the figures' data, beside the page
	Tool    string // name and version of the program
	Stored  bool   // the runs are from a folder, so this version may make them differently

	Recording *Recording      // of the first run; may be nil
	Language  report.Language // nil is English
}

// shownMax is how many bytes of a scenario a page shows.
const shownMax = 256 << 10

// scenario prints a scenario, without recorded files that would make the page huge.
func scenario(tree *document.Node) string {
	text := string(document.Print(tree))
	if len(text) <= shownMax {
		return text
	}
	isFiles := func(e document.Entry) bool { return e.Key.Text == "files" }
	short := document.NewMap(slices.DeleteFunc(slices.Clone(tree.Entries), isFiles)...)
	return string(document.Print(short)) + "# The recorded files are in scenario.yaml.\n"
}

// From makes the page of a scenario's runs. The run that shows best how a rule
// was broken is made again, to be watched: its diagram and story are on the
// page. Where no rule was broken it is the first run.
func From(s Source) (*Page, error) {
	r := s.Result
	p := &Page{
		Title: cmp.Or(r.File.Title, r.File.BaseName()), Lesson: strings.TrimRight(r.File.Lesson, "\n"), Facts: facts(s),
		Expectations: expectations(r), Numbers: numbers(r), Theory: theory(r),
		Scenario: scenario(r.File.Tree), Commands: commands(r), Warnings: slices.Clone(r.File.DataWarnings), language: s.Language,
	}
	p.Conclusion = p.pageLanguage().Conclusion(r)
	leading, rest := report.SplitCaveats(r)
	p.Caveats, p.MoreCaveats = leading.OnPage().In(p.pageLanguage()), rest.OnPage().EachIn(p.pageLanguage())
	for _, d := range s.Figures {
		figure, err := drawing(d, s.Plots)
		if err != nil {
			return nil, err
		}
		p.Figures = append(p.Figures, figure)
	}
	work := slices.IndexFunc(p.Figures, func(f Figure) bool { return strings.Contains(f.Name, "-timeline-fulfilled") })
	if work > 0 && strings.HasPrefix(p.Figures[0].Name, "1-timeline-yield") && report.Unfulfilled(r) != "" {
		p.Figures = slices.Concat(p.Figures[work:work+1], p.Figures[:work], p.Figures[work+1:])
	}
	err := p.tell(s)
	p.compareDesigns(r)
	p.Story = append(report.Reasons(r), p.Story...)
	p.translate()
	return p, err
}

func facts(s Source) []Fact {
	r := s.Result
	before := []Fact{
		{"scenario", r.File.BaseName()},
		{"hash of the scenario", document.Hash(r.File.Tree)},
		{"seed", strconv.FormatUint(r.Seed, 10)},
	}
	if r.Computed() {
		return append(before, Fact{"digest of the computed values", report.Digest(r.Digest).String()}, Fact{"made by", s.Tool})
	}
	size := strconv.FormatInt(r.Replications, 10) + " of each variant"
	if r.Study {
		size = fmt.Sprintf("%d of each of %s", r.Replications, words.Count(len(r.Variants), "configuration"))
	}
	return append(before, []Fact{
		{"runs", size},
		{"digest of all runs", report.Digest(r.Digest).String()},
		{"events", strconv.FormatUint(r.Events, 10)},
		{"made by", s.Tool},
	}...)
}

// commands are typed in the results folder.
func commands(r *run.Result) []Command {
	again := fmt.Sprintf("nines run scenario.yaml --seed %d --replications %d", r.Seed, r.Replications)
	if r.Study {
		again = fmt.Sprintf("nines sweep scenario.yaml --seed %d", r.Seed)
	}
	checks := []Command{
		{"In the results folder, repeat every run and compare it with the stored run, event by event", "nines replay ."},
		{"Show the timeline of a run", "nines explain ."},
	}
	if r.Computed() {
		checks = []Command{{"In the results folder, compute the values again and compare them with the stored ones", "nines replay ."}}
	}
	return append(checks, []Command{
		{"Draw the figures again, from the numbers in the folder", "nines plot ."},
		{"Run the scenario again, for example after editing it", again},
	}...)
}

func expectations(r *run.Result) (all []Expectation) {
	for _, x := range report.NewDocument(r, "").Expectations {
		status := Status(x.Status)
		if len(r.File.Changed) > 0 && status == Failed {
			status = Different
		}
		all = append(all, Expectation{Variant: x.Variant, Text: x.Text, Status: status, Found: x.Found, Why: x.Why})
	}
	qualify(all, r)
	return all
}

func numbers(r *run.Result) (all []Number) {
	for i := range r.Variants {
		v := &r.Variants[i]
		for _, m := range v.Metrics {
			n := Number{Variant: v.Name(), Measure: m.Expression.Text, N: m.Samples(), Method: method.Display(m.Interval.Method)}
			n.Value, n.Low, n.High = report.Told(m)
			if m.Expression.Unit() == experiments.Judgement {
				n.Value, n.N = report.Judged(m), m.Interval.N
			}
			all = append(all, n)
		}
	}
	return all
}

func theory(r *run.Result) (all []Theory) {
	for i := range r.Variants {
		v := &r.Variants[i]
		for _, t := range v.Theory {
			simulated, expected := report.Beside(v, t)
			source := t.Source
			if t.Fitted != "" {
				source = "fitted (" + t.Fitted + "): " + source
			}
			all = append(all, Theory{v.Name(), t.Measure, simulated, expected, t.Says(), source})
		}
	}
	return all
}

// drawing draws a figure twice: for a screen, and for a telephone.
func drawing(d figures.Drawn, folder string) (Figure, error) {
	var wide, narrow bytes.Buffer
	if err := plots.WriteSVG(&wide, d.Figure); err != nil {
		return Figure{}, err
	}
	if err := (plots.Style{Width: plots.SingleColumn}).WriteSVG(&narrow, d.Figure); err != nil {
		return Figure{}, err
	}
	return Figure{Name: d.Name, Index: d.Title, Alt: d.Title + ". " + d.Alt, SVG: wide.String(), Narrow: narrow.String(), Data: path.Join(folder, d.Name+".csv")}, nil
}

// toldMax is how many events a run may have to be made again for its story. That
// takes a second, and 400 bytes an event: far more than the run itself took, so
// that a page would need most of the memory.
const toldMax = 1_000_000

// tell adds the diagram and the story of one run.
func (p *Page) tell(s Source) error {
	r := s.Result
	if r.Variants[0].Scenario.Computed() { // there is no run to tell of
		return nil
	}
	v, one, rule, broken := report.MostTelling(r)
	if !broken {
		v, one = &r.Variants[0], r.Runs[0]
	} else {
		p.cycle, s.Recording = cycleOf(v, one, rule), nil // which lacks what a diagram needs
	}
	p.Told = "run " + strconv.FormatInt(one.Replication, 10)
	if name := v.Name(); name != "" {
		p.Told = strconv.Quote(name) + ", " + p.Told
	}
	if one.Events > toldMax {
		p.survey(r, v, one, nil)
		p.follow(r, v, one, nil)
		p.Story = []string{fmt.Sprintf("This run has %d events, too many to show here; nines explain prints its timeline.", one.Events)}
		return nil
	}
	t, seen, err := s.again(v, one)
	p.survey(r, v, one, seen)
	if err != nil && s.Stored {
		p.Story = []string{"This version cannot reproduce the run, so there is no timeline: " + tool.Both(s.Tool) + ". The numbers are those of the stored runs, and the folder's own report.html has the timeline."}
		return nil
	}
	if err != nil {
		return fmt.Errorf("page: %s %w", p.Told, err)
	}
	p.follow(r, v, one, t)
	violations := trace.Violations(seen)
	for _, sentence := range t.Story(violations...) {
		p.Story = append(p.Story, sentence.String())
	}
	for _, violation := range violations {
		if violation.Rule == rule {
			return p.draw(t, violation)
		}
	}
	return nil
}

// again makes a run again, and demands that it is the same one.
func (s Source) again(v *run.Variant, one run.Run) (*trace.Trace, *experiments.Observation, error) {
	r := s.Result
	if c := s.Recording; c != nil && c.seen != nil && one.Point == 0 && one.Replication == 0 && c.seen.Digest == one.Digest {
		return c.trace, c.seen, nil
	}
	if r.File.Unrepeatable != nil {
		return nil, nil, r.File.Unrepeatable
	}
	o := sim.Options{Seed: r.Seed, Replication: uint64(one.Replication), Limits: sim.Limits{Events: 2 * toldMax}}
	t, seen, err := record(v.Scenario, o, witnesses(one))
	if err == nil && seen.Digest != one.Digest {
		err = fmt.Errorf("had the digest %v and has %v now", report.Digest(one.Digest), report.Digest(seen.Digest))
	}
	return t, seen, err
}

// witnesses tells the causes that a diagram may show. It is nil if the run does not know them.
func witnesses(one run.Run) func(sim.Cause) bool {
	causes := make(map[sim.Cause]bool)
	for _, q := range one.Quantities {
		for i := range q.Witness {
			causes[q.Witness[i].Cause] = true
		}
	}
	if causes[0] {
		return nil
	}
	return func(c sim.Cause) bool { return causes[c] }
}

// draw adds the diagram of the operations that break a rule.
func (p *Page) draw(t *trace.Trace, v trace.Violation) error {
	var b bytes.Buffer
	slice := v.Slice()
	slice.Heading = "" // the caption says what is to be seen
	diagram := trace.SpaceTime(trace.Part{Trace: t, Slice: slice})
	p.translateScene(&diagram.Scenes[0])
	p.translateLanes(diagram.Lanes)
	if err := diagram.WriteInteractiveSVG(&b, "diagram"); err != nil {
		return err
	}
	title := fmt.Sprintf("Why this run violates %s: the operations of the counterexample, and all messages that they caused.", v.Rule)
	p.Diagram = &Diagram{Script: plots.SpaceTimeScript, Figure: Figure{Title: title, Alt: "Space-time diagram. " + judge.DisplayReason(v.Reason), SVG: b.String()}}
	return nil
}
