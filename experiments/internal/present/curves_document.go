package present

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/present/architecture"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/plots"
	"nines/sim/words"
)

// These limits keep the report of a large study small. Its table still lists every configuration.
const (
	figuresOnPage = 8
	pointsOnPage  = 100
)

// curvesView words the answer of sweep --year. The sentences on the curves stay English.
type curvesView struct {
	wording
	src Source
	*answer.Curves
}

func (c curvesView) downtimeName() string {
	var all []answer.OneYear
	for _, p := range c.Points {
		all = append(all, p.OneYear)
	}
	return downtimeName(all)
}

// curvesPage has the configurations that have a result, each as if it were a variant with its name.
type curvesPage struct {
	curvesView
	points []yearView
}

func (c curvesView) document() layout.Document {
	v := curvesPage{curvesView: c}
	for i, p := range c.Points {
		if p.Result == nil {
			continue
		}
		p.Variant = c.ShortName(p)
		one := newYearView(p.OneYear, p.OwnCaveats(), c.src)
		if c.src.File != nil { // whose points are in the same order
			one.scenario = c.src.File.Points[i].Scenario
		}
		v.points = append(v.points, one)
	}
	if len(c.Axes) == 0 {
		return v.soFar()
	}
	all := c.leadingLines()
	first := slices.SortedStableFunc(slices.Values(all), goalCrossingFirst)[:min(len(all), curvesShown)]
	d := c.src.document(c.say("Availability over a year"), c.Stamp, c.Seed)
	d.Add(v.verdictSection(first, all), layout.Section{Priority: layout.Detail, Blocks: c.src.Pictures})
	tabled := all // in their own order, unless some must be left out
	if len(first) < len(all) {
		tabled = first
	}
	d.Add(v.pointsSection(tabled))
	if c.src.File != nil {
		// A sweep that is split across computers (shards) stores only the scenario with its defaults written
		// out, and merging the shards must give the same page.
		scenario := layout.Folded{Title: c.Text("Every parameter, defaults written out"), Blocks: []layout.Block{scenarioCode(c.src.File.Tree)}}
		d.Add(v.architectureSection(), v.modesSection(), v.assumptionsSection(c.src.File.Study.Axes))
		d.Add(layout.Section{Title: c.say("Scenario"), Priority: layout.Detail, Blocks: []layout.Block{scenario}})
	}
	return d
}

// soFar lists the finished configurations of an interrupted sweep. The curves are incomplete, so it has no
// axes and reports no thresholds.
func (v curvesPage) soFar() layout.Document {
	opening := layout.Lead(language.Join(v.interrupted(), leadingCaveats(v.RankedCaveats).In(v.Language)))
	return plain(opening, v.pointsTable(), layout.List(laterCaveats(v.RankedCaveats).EachIn(v.Language)))
}

// verdictSection counts the verdicts, and describes the first lines, which are the most interesting of all.
func (v curvesPage) verdictSection(first, all []curve) (s layout.Section) {
	var answers []string
	for i, line := range first {
		if i == 0 || line.axis.Path == "" {
			answers = append(answers, v.lineAnswer(line))
		} else { // without the warning that calls may be missing, which the first has given
			answers = append(answers, line.paragraph(v.downtimeName()))
		}
	}
	answers = append(v.withGaps(answers), v.shareAnswers(all)...)
	leading := leadingCaveats(v.RankedCaveats)
	short := slices.Concat([]layout.Block{layout.Lead(answers[0])}, notes(answers[1:]...), notes(append(leading.WithoutPremises().EachIn(v.Language), leading.Premises().In(v.Language))...))
	s.Add(layout.At(layout.Summary, v.banner(leading), layout.List(answers)).Or(short...))
	return s
}

// banner counts the verdicts, or gives the range of downtime if there are none.
func (v curvesPage) banner(leading caveat.List) layout.Verdict {
	count := map[layout.Tone]int{layout.Open: len(v.Points) - len(v.points)} // a point without an estimate is undecided
	for _, p := range v.points {
		count[p.tone()]++
	}
	verdict := layout.Verdict{Text: leading.In(v.Language)}
	if hasNoVerdicts := len(v.points) > 0 && count[""] == len(v.points); hasNoVerdicts {
		verdict.Headline = v.downtimeRange()
		return verdict
	}
	verdict.Tone = toneOf(v.Verdict())
	verdict.Headline = v.say("Configurations: {1} met, {2} missed, {3} undecided.",
		words.Grouped(count[layout.Good]), words.Grouped(count[layout.Bad]), words.Grouped(count[layout.Open]))
	if goal := v.commonGoal(); goal > 0 {
		verdict.Subject = v.say("The goal is {1}", exactPercent(goal))
	}
	return verdict
}

// downtimeRange is the answer if there is no goal. It spans the intervals of all points.
func (v curvesPage) downtimeRange() string {
	all := v.points[0].year.BadMinutes
	for _, p := range v.points {
		all.Low, all.High = min(all.Low, p.year.BadMinutes.Low), max(all.High, p.year.BadMinutes.High)
	}
	return v.say("Across the study, downtime is between {1} and {2} minutes a year.", digits.Rough(all.Low), digits.Rough(all.High))
}

// commonGoal is 0 unless all points have the same goal.
func (v curvesPage) commonGoal() (goal float64) {
	for i, p := range v.points {
		if i > 0 && p.year.Goal != goal {
			return 0
		}
		goal = p.year.Goal
	}
	return goal
}

// Pictures embeds the first of some figures for a page, each in a wide and a narrow version.
func Pictures(all []figures.Drawn, l language.Language) (blocks []layout.Block, err error) {
	for _, d := range all[:min(len(all), figuresOnPage)] {
		wide, err := inlineSVG(d, plots.Style{})
		if err != nil {
			return nil, err
		}
		narrow, err := inlineSVG(d, plots.Style{Width: plots.SingleColumn})
		if err != nil {
			return nil, err
		}
		blocks = append(blocks, layout.Picture{Wide: wide, Narrow: narrow, Alt: d.Alt})
	}
	if len(all) > figuresOnPage {
		blocks = append(blocks, layout.Note(wording{l}.say("The results folder has all {1} figures.", words.Grouped(len(all)))))
	}
	return blocks, nil
}

// inlineSVG draws a figure without the declarations of an XML file.
func inlineSVG(d figures.Drawn, style plots.Style) (string, error) {
	var file strings.Builder
	err := style.WriteSVG(&file, d.Figure)
	_, rest, _ := strings.Cut(file.String(), "<svg")
	return "<svg" + rest, err
}

// pointsSection has a row for each point, and what the rows do not show. A terminal gets the shorter tables
// of some lines in their place.
func (v curvesPage) pointsSection(lines []curve) layout.Section {
	s := layout.Section{Title: v.say("All configurations")}
	s.Add(layout.At(layout.Summary, v.pointsTable()).Or(v.lineTables(lines)...))
	s.Add(notes(v.remarks()...)...)
	s.Add(layout.At(layout.Summary).Or(notes(laterCaveats(v.RankedCaveats).EachIn(v.Language)...)...), layout.Paragraph(v.advice()))
	return s
}

func (v curvesPage) pointsTable() layout.Table {
	t := v.comparison(v.points)
	t.Columns[0].Title = v.say("Configuration")
	for i := pointsOnPage; i < len(t.Rows); i++ {
		t.Rows[i].Cells[0].Link = ""
	}
	return t
}

// detailed returns the configurations whose architecture and failure modes the report shows.
func (v curvesPage) detailed() []yearView { return v.points[:min(len(v.points), pointsOnPage)] }

// architectureSection draws each architecture once, with the weak parts of its worst point.
func (v curvesPage) architectureSection() layout.Section {
	const openMax = 3 // further diagrams start folded
	s := layout.Section{Title: v.say("Architecture"), Priority: layout.Detail}
	for i, alike := range grouping.By(v.detailed(), func(p yearView) string { return architecture.Of(p.scenario, nil).String() }) {
		worst := slices.MaxFunc(alike, func(a, b yearView) int { return cmp.Compare(a.year.BadMinutes.Value, b.year.BadMinutes.Value) })
		title := worst.year.Variant
		if len(alike) > 1 {
			title = v.say("{1}: the worst of {2} configurations with this architecture", title, words.Grouped(len(alike)))
		}
		s.Add(layout.Folded{Title: title, Open: i < openMax, Blocks: worst.architectureSection().Blocks})
	}
	return s
}

// modesSection has the failure modes of each point, and the rates and loads that they come from.
func (v curvesPage) modesSection() layout.Section {
	s := layout.Section{Title: v.say("Failure modes"), Priority: layout.Detail}
	for i, p := range v.detailed() {
		verdict := layout.Paragraph(language.Join(p.headline(), p.numbersInWords(), p.whyUndecided()))
		blocks := append([]layout.Block{verdict}, p.modesSection().Blocks...)
		blocks = append(blocks, p.shares(p.year)...)
		blocks = append(blocks, p.faultsTable(p.scenario), p.workloadList(p.scenario))
		s.Add(layout.Folded{ID: variantID(i), Title: p.year.Variant, Open: i == 0, Blocks: blocks})
	}
	if len(v.points) > pointsOnPage {
		s.Add(layout.Note(v.say("These are the first {1} configurations. For any other, use nines explain with --point.", words.Grouped(pointsOnPage))))
	}
	return s
}

// assumptionsSection has what the study varies, and the inputs of each variant at its first point.
func (v curvesPage) assumptionsSection(axes []experiments.Axis) layout.Section {
	s := layout.Section{Title: v.say("Assumptions"), Priority: layout.Summary}
	for _, axis := range axes {
		var values []string
		for _, p := range v.Points {
			if value := p.Coordinates[axis.Path]; value != "" {
				values = words.Once(values, value)
			}
		}
		s.Add(layout.Paragraph(v.say("The study sets {1} to {2}.", axis.Path, v.list(values))))
	}
	for _, points := range grouping.By(v.detailed(), func(p yearView) string { return p.scenario.Name }) {
		p := points[0]
		s.Add(layout.Heading(v.say("{1}: failure rates and load", p.year.Variant)))
		s.Add(p.faultsTable(p.scenario), layout.Paragraph(p.neverCrashNote(p.scenario)), p.workloadList(p.scenario))
	}
	_, later := v.RankedCaveats.Split()
	unseen, _ := largestAllowance(v.Points)
	s.Add(layout.Note(v.say("The times are averages (MTBF and MTTR).")), layout.Heading(v.say("Limits of the simulation")))
	s.Add(layout.List(append(later.EachIn(v),
		v.say("The numbers come from simulations of a model, not from the real system. Values between the configurations are interpolated."),
		v.unseenAllowance(digits.Rough(unseen)),
	)))
	return s
}
