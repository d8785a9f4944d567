package present

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/present/architecture"
	"nines/experiments/internal/present/layout"
	"nines/plots"
	"nines/sim/words"
)

// This file builds the HTML report of sweep --year. A point is one configuration of the sweep. BadMinutes
// is the yearly downtime. A tone is the colour of a verdict: Good (met), Bad (missed) or Open (undecided).
// Split separates the caveats that could overturn the verdict from the rest.

// These limits keep the report of a large study small. Its table still lists every configuration.
const (
	figuresOnPage = 8
	pointsOnPage  = 100
)

// curvesView builds the sections of the HTML report of sweep --year.
type curvesView struct {
	wording
	curves *Curves
	points []pointView // that have an estimate; at least one
}

// pointView presents one configuration as if it were a variant with the configuration's name.
type pointView struct {
	yearView
	scenario *experiments.Scenario
}

// Page returns the answer as HTML. The points must be those of the file, in its order, and one of
// them must have an estimate. The sentences on the curves stay English.
func (c *Curves) Page(src Source) ([]byte, error) {
	v := curvesView{wording: wording{src.Language}, curves: c}
	for i, p := range c.Points {
		if p.Result != nil {
			one := p.OneYear
			one.Variant = c.shortName(p)
			v.points = append(v.points, pointView{newYearView(one, one.caveats(), src.Language), src.File.Points[i].Scenario})
		}
	}
	drawn, err := v.figuresSection(src)
	if err != nil {
		return nil, err
	}
	// A sweep that is split across computers (shards) stores only the scenario with its defaults written
	// out, and merging the shards must give the same page.
	scenario := layout.Section{Title: v.say("Scenario")}
	scenario.Add(layout.Folded{Title: v.Text("Every parameter, defaults written out"), Blocks: []layout.Block{scenarioCode(src.File.Tree)}})
	d := src.document(v.say("Availability over a year"), c.Stamp, c.Seed)
	d.Sections = []layout.Section{
		v.verdictSection(), drawn, v.pointsSection(), v.architectureSection(), v.modesSection(), v.assumptionsSection(src.File.Study.Axes), scenario,
	}
	return d.HTML(), nil
}

// verdictSection counts the verdicts, or gives the range of downtime if there are none, and describes the
// most interesting lines.
func (v curvesView) verdictSection() (s layout.Section) {
	c := v.curves
	count := map[layout.Tone]int{layout.Open: len(c.Points) - len(v.points)} // a point without an estimate is undecided
	for _, p := range v.points {
		count[p.tone()]++
	}
	leading, _ := c.RankedCaveats.Split()
	verdict := layout.Verdict{Headline: v.downtimeRange(), Text: leading.In(v)}
	if hasVerdicts := count[""] < len(v.points); hasVerdicts {
		verdict.Tone = toneOf(count[layout.Open] == 0, count[layout.Bad] > 0)
		verdict.Headline = v.say("Configurations: {1} met, {2} missed, {3} undecided.",
			words.Grouped(count[layout.Good]), words.Grouped(count[layout.Bad]), words.Grouped(count[layout.Open]))
		if goal := v.commonGoal(); goal > 0 {
			verdict.Subject = v.say("The goal is {1}", exactPercent(goal))
		}
	}
	lines := c.leadingLines()
	var answers layout.List
	for _, line := range slices.SortedStableFunc(slices.Values(lines), goalCrossingFirst)[:min(len(lines), curvesShown)] {
		answers = append(answers, c.answer(line))
	}
	s.Add(verdict, append(layout.List(c.withGaps(answers)), c.shareAnswers(lines)...))
	return s
}

// downtimeRange is the answer if there is no goal. It spans the intervals of all points.
func (v curvesView) downtimeRange() string {
	all := v.points[0].year.BadMinutes
	for _, p := range v.points {
		all.Low, all.High = min(all.Low, p.year.BadMinutes.Low), max(all.High, p.year.BadMinutes.High)
	}
	return v.say("Across the study, downtime is between {1} and {2} minutes a year.", rough(all.Low), rough(all.High))
}

// commonGoal is 0 unless all points have the same goal.
func (v curvesView) commonGoal() float64 {
	goal := v.points[0].year.Goal
	if slices.ContainsFunc(v.points, func(p pointView) bool { return p.year.Goal != goal }) {
		return 0
	}
	return goal
}

// figuresSection embeds the first figures, each in a wide and a narrow version.
func (v curvesView) figuresSection(src Source) (s layout.Section, err error) {
	all, _ := v.curves.Figures(src, experiments.Figure{})
	for _, d := range all[:min(len(all), figuresOnPage)] {
		wide, err := inlineSVG(d, plots.Style{})
		if err != nil {
			return s, err
		}
		narrow, err := inlineSVG(d, plots.Style{Width: plots.SingleColumn})
		if err != nil {
			return s, err
		}
		s.Add(layout.Picture{Wide: wide, Narrow: narrow, Alt: d.Alt})
	}
	if len(all) > figuresOnPage {
		s.Add(layout.Note(v.say("The results folder has all {1} figures.", words.Grouped(len(all)))))
	}
	return s, nil
}

// inlineSVG draws a figure without the declarations of an XML file.
func inlineSVG(d figures.Drawn, style plots.Style) (string, error) {
	var file strings.Builder
	err := style.WriteSVG(&file, d.Figure)
	_, rest, _ := strings.Cut(file.String(), "<svg")
	return "<svg" + rest, err
}

// pointsSection has a row for each point, or the reason why it has no estimate.
func (v curvesView) pointsSection() layout.Section {
	var views []yearView
	for _, p := range v.points {
		views = append(views, p.yearView)
	}
	t := v.comparison(views)
	t.Columns[0] = v.say("Configuration")
	for i := pointsOnPage; i < len(t.Rows); i++ {
		t.Rows[i][0].Link = ""
	}
	var refused layout.List
	for _, p := range v.curves.Points {
		if p.Result == nil {
			refused = append(refused, v.say("No estimate for {1}: {2}.", p.fullName(), v.Text(p.Refused)))
		}
	}
	return layout.Section{Title: v.say("All configurations"), Blocks: []layout.Block{t, refused}}
}

// detailed returns the configurations whose architecture and failure modes the report shows.
func (v curvesView) detailed() []pointView { return v.points[:min(len(v.points), pointsOnPage)] }

// architectureSection draws each architecture once, with the weak parts of its worst point.
func (v curvesView) architectureSection() layout.Section {
	const openMax = 3 // further diagrams start folded
	s := layout.Section{Title: v.say("Architecture")}
	for i, alike := range groupedBy(v.detailed(), func(p pointView) string { return architecture.Of(p.scenario, nil).String() }) {
		worst := slices.MaxFunc(alike, func(a, b pointView) int { return cmp.Compare(a.year.BadMinutes.Value, b.year.BadMinutes.Value) })
		title := worst.year.Variant
		if len(alike) > 1 {
			title = v.say("{1}: the worst of {2} configurations with this architecture", title, words.Grouped(len(alike)))
		}
		s.Add(layout.Folded{Title: title, Open: i < openMax, Blocks: worst.architectureSection(worst.scenario).Blocks})
	}
	return s
}

// modesSection has the failure modes of each point, and the rates and loads that they come from.
func (v curvesView) modesSection() layout.Section {
	s := layout.Section{Title: v.say("Failure modes")}
	for i, p := range v.detailed() {
		verdict := layout.Paragraph(paragraph(p.headline(), p.numbersInWords(), p.whyUndecided()))
		blocks := append([]layout.Block{verdict}, p.modesSection().Blocks...)
		blocks = append(blocks, p.faultsTable(p.scenario), p.workloadList(p.scenario))
		s.Add(layout.Folded{ID: variantID(i), Title: p.year.Variant, Open: i == 0, Blocks: blocks})
	}
	if len(v.points) > pointsOnPage {
		s.Add(layout.Note(v.say("These are the first {1} configurations. For any other, use nines explain with --point.", words.Grouped(pointsOnPage))))
	}
	return s
}

// assumptionsSection has what the study varies, and the inputs of each variant at its first point.
func (v curvesView) assumptionsSection(axes []experiments.Axis) layout.Section {
	s := layout.Section{Title: v.say("Assumptions")}
	for _, axis := range axes {
		var values []string
		for _, p := range v.curves.Points {
			if value := p.Coordinates[axis.Path]; value != "" {
				values = words.Once(values, value)
			}
		}
		s.Add(layout.Paragraph(v.say("The study sets {1} to {2}.", axis.Path, v.list(values))))
	}
	for _, ofVariant := range groupedBy(v.detailed(), func(p pointView) string { return p.scenario.Name }) {
		p := ofVariant[0]
		s.Add(layout.Heading(v.say("{1}: failure rates and load", p.year.Variant)))
		s.Add(p.faultsTable(p.scenario), layout.Paragraph(p.neverCrashNote(p.scenario)), p.workloadList(p.scenario))
	}
	_, later := v.curves.RankedCaveats.Split()
	unseen, _ := largestAllowance(v.curves.Points)
	s.Add(layout.Note(v.say("The times are averages (MTBF and MTTR).")), layout.Heading(v.say("Limits of the simulation")))
	s.Add(layout.List(append(later.EachIn(v),
		v.say("The numbers come from simulations of a model, not from the real system. Values between the configurations are interpolated."),
		v.unseenAllowance(rough(unseen)),
	)))
	return s
}
