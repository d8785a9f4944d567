package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/plots"
	"nines/sim/words"
)

// This file says what the figures of sweep --year show. Package chart chooses their axes, labels and legends,
// as it does for any sweep. A point is one configuration of the sweep. Omitted is the allowance for failures
// too rare to appear in the trials. Judged returns the numbers that the goal applies to, which may count
// incomplete asynchronous work as downtime.

// Heuristics that keep the figures few and readable.
const (
	extraSheetsMax = 4 // figures for an axis other than the first; if it needs more, it is not drawn
	mixedLinesMax  = 6 // with more lines than this, each variant gets its own figures
)

// figure returns the first of CurveFigures, without the words of the scenario.
func (c curvesView) figure() figures.Drawn {
	drawn, _ := CurveFigures(c.Curves, Source{}, experiments.Figure{})
	return drawn[0]
}

// curvesArtist draws the figures of sweep --year.
type curvesArtist struct {
	curvesView
	file    *experiments.File // nil if the scenario cannot be read; keys are then their own labels
	study   *chart.Study
	asked   experiments.Figure
	count   map[string]int // of the figures that have a name
	drawn   []figures.Drawn
	missing []figures.Missing
}

// CurveFigures returns the availability curves, then heat maps if there are several axes, then the curves of
// other measures. The title, the labels and the view that are asked for override the scenario's. What
// they say of x applies to the first axis, and what they say of y to the availability.
func CurveFigures(curves *answer.Curves, src Source, asked experiments.Figure) ([]figures.Drawn, []figures.Missing) {
	c := curvesView{wording{src.Language}, src, curves}
	all := c.AllAxes()
	a := &curvesArtist{curvesView: c, file: src.File, asked: asked, count: make(map[string]int)}
	a.study = chart.NewStudy(src.File, src.Language).WithAxes(storedAxes(all))
	for i, axis := range all {
		// The first axis of a variant shows all its points. Another one is drawn if that takes few figures.
		if sheets := c.sheets(axis); i == 0 || len(sheets) <= extraSheetsMax {
			for _, lines := range sheets {
				a.add("nines", a.figureOf(axis), func(s *chart.Style, f experiments.Figure) plots.Figure { return a.nines(s, f.Title, lines) })
			}
		}
	}
	if len(c.Axes) > 1 {
		for _, points := range grouping.By(c.Points, func(p answer.YearPoint) string { return p.GroupKey(c.beyondHeatmap()) }) {
			a.add("map", a.figureOf(c.Axes[0]), func(s *chart.Style, _ experiments.Figure) plots.Figure { return a.heatmap(s, points) })
		}
	}
	ofShares := a.figureOf(all[0])
	ofShares.Labels.Y, ofShares.Labels.Caption, ofShares.View.Y = asked.Labels.Y, asked.Labels.Caption, experiments.AxisView{}
	for _, lines := range c.sheets(all[0]) {
		for _, share := range estimatedShares(resultsOnLines(lines...)) {
			a.add(ShareFigure, ofShares, func(s *chart.Style, _ experiments.Figure) plots.Figure { return a.shareCurve(s, share, lines) })
		}
	}
	for _, name := range a.study.Unused(asked.Labels.Names) {
		a.missing = append(a.missing, figures.Missing{Number: 1, Kind: "nines", Why: fmt.Sprintf("nothing that is drawn is called %q, so it is not renamed", name)})
	}
	return a.drawn, a.missing
}

// storedAxes returns the axes of a study from what the answer holds of them.
func storedAxes(stored []answer.CurveAxis) (all []experiments.Axis) {
	for _, a := range stored {
		all = append(all, experiments.Axis{Path: a.Path, Values: a.Values, AreNames: a.Places == nil, Means: a.Places, OfTimes: a.Unit == "ns"})
	}
	return all
}

// figureOf returns the author's title, labels and view for the figures along an axis.
func (a *curvesArtist) figureOf(axis answer.CurveAxis) experiments.Figure {
	f, _ := answer.OwnFigure(a.file, axis.Path)
	if l := axis.Labels; l != nil {
		f.Title, f.Labels = l.Title, experiments.Labels{X: l.X, Y: l.Y, Names: l.Names, Caption: l.Caption}
	}
	if f.Kind == experiments.FigureNines {
		f.View.Y.Scale = cmp.Or(f.View.Y.Scale, axes.Nines)
	}
	asked := a.asked
	if axis.Path != a.AllAxes()[0].Path {
		asked.Labels.X, asked.View.X = "", experiments.AxisView{}
	}
	return chart.Overridden(f, asked)
}

// add draws a figure in the style that an author wants, and numbers its name if that is taken.
func (a *curvesArtist) add(name string, own experiments.Figure, draw func(*chart.Style, experiments.Figure) plots.Figure) {
	style := a.study.Style(own.Labels, own.View)
	figure := draw(style, own)
	var title string
	switch f := figure.(type) {
	case plots.Availability:
		title = f.Title
	case plots.Heatmap:
		title = f.Title
	case plots.Curve:
		title = f.Title
	}
	for _, why := range style.Refusals {
		a.missing = append(a.missing, figures.Missing{Number: len(a.drawn) + 1, Kind: name, Why: why, IsRefused: true})
	}
	if a.count[name]++; a.count[name] > 1 {
		name += fmt.Sprint("-", a.count[name])
	}
	figure = plots.Translated{Figure: style.Apply(figure), Text: a.study.Language.Text}
	a.drawn = append(a.drawn, figures.Drawn{Name: name, Title: title, Alt: title, Figure: figure})
}

// sheets divides the lines of an axis among figures, the most interesting first. Lines in one figure have
// the same goal. If there are many lines, they also have the same variant, and differ in only one further
// axis.
func (c curvesView) sheets(a answer.CurveAxis) (sheets [][]curve) {
	all := c.curves(a)
	for i, v := range all {
		all[i] = c.onOwnValues(v)
	}
	lead := slices.MinFunc(all, goalCrossingFirst)
	others := slices.DeleteFunc(answer.StudyAxes(c.AllAxes()), func(o experiments.Axis) bool { return o.Path == a.Path })
	for _, lines := range grouping.By(all, func(v curve) string {
		if len(v.withResult) == 0 {
			v.goal = lead.goal
		}
		if len(all) > mixedLinesMax && len(others) > 0 {
			return fmt.Sprint(v.goal, " ", c.Points[slices.Max(v.Points)].GroupKey(others[1:]))
		}
		return fmt.Sprint(v.goal)
	}) {
		sheets = slices.AppendSeq(sheets, slices.Chunk(lines, plots.AvailabilityLines))
	}
	slices.SortStableFunc(sheets, func(a, b []curve) int {
		return goalCrossingFirst(slices.MinFunc(a, goalCrossingFirst), slices.MinFunc(b, goalCrossingFirst))
	})
	return sheets
}

// leadsWithLoss reports whether the first caveat, which captions quote, is about data loss.
func (c curvesView) leadsWithLoss() bool {
	return len(c.RankedCaveats) > 0 && c.RankedCaveats[0].Code == caveat.DataLoss
}

// largestAllowance returns the largest allowance for unobserved failures, and the first configuration that has
// it.
func largestAllowance(points []answer.YearPoint) (minutes float64, at answer.YearPoint) {
	for _, p := range points {
		if p.Result != nil && p.Judged().Omitted.BadMinutes > minutes {
			minutes, at = p.Judged().Omitted.BadMinutes, p
		}
	}
	return minutes, at
}

func (c curvesView) provenance() plots.Provenance {
	file := experiments.File{Name: c.Scenario}
	return plots.Provenance{Method: "95% confidence intervals", Seed: uint64(c.Seed), Scenario: file.BaseName(), Hash: fmt.Sprintf("%.8s", c.Hash)}
}

// curveOf returns some lines along their axis, with one estimate for each point. It returns the
// configuration of each sample too. A variant that varies nothing is a level line.
func (a *curvesArtist) curveOf(s *chart.Style, lines []curve, q chart.Quantity, estimate func(answer.YearPoint) plots.Estimate) (f plots.Curve, points [][]answer.YearPoint) {
	along := a.along(s, lines[0].axis.Path)
	f.X, f.Caption, f.Provenance = along.Axis, along.Remark, a.provenance()
	add := func(name string, at answer.YearPoint, xs []float64, on []answer.YearPoint) {
		line := plots.Line{Name: s.Series(name, a.seriesOf(at, lines[0].axis))}
		for k, p := range on {
			line.Points = append(line.Points, plots.Sample{X: xs[k], Y: estimate(p)})
		}
		f.Lines, points = append(f.Lines, line), append(points, on)
	}
	for _, v := range lines {
		var xs []float64
		for _, value := range v.axis.Values {
			xs = append(xs, along.Places[value])
		}
		add(v.Name, a.Points[slices.Max(v.Points)], xs, v.points)
	}
	for _, p := range a.withoutAxis() {
		add(p.Variant, p, []float64{math.NaN()}, []answer.YearPoint{p})
	}
	var all []plots.Estimate
	for _, line := range f.Lines {
		for _, sample := range line.Points {
			all = append(all, sample.Y)
		}
	}
	y := s.Y(q, all)
	for _, line := range f.Lines {
		for k := range line.Points {
			line.Points[k].Y = y.Drawn(line.Points[k].Y)
		}
	}
	f.Y = y.Axis
	return f, points
}

// withoutAxis returns the configurations that lie on no line.
func (c curvesView) withoutAxis() (points []answer.YearPoint) {
	if lines := c.leadingLines(); len(c.VariantAxes) > 0 && lines[len(lines)-1].axis.Path == "" {
		return lines[len(lines)-1].points
	}
	return nil
}

// along lays an axis out. Without a path, its values are variants.
func (a *curvesArtist) along(s *chart.Style, path string) chart.Along {
	all := a.AllAxes()
	axis := all[slices.IndexFunc(all, func(other answer.CurveAxis) bool { return other.Path == path })]
	along := s.Along(axis.Path, axis.Values)
	if axis.Path == "" {
		along.Axis, along.Places = s.Categories("", axis.Values)
		for i, variant := range axis.Values {
			along.Names[float64(i)] = s.Name(variant)
		}
	}
	if along.Categories == nil { // the table has each value as it is written
		for value, place := range along.Places {
			along.Settings[place] = value
		}
	}
	return along
}

// seriesOf returns what the line through a configuration stands for.
func (c curvesView) seriesOf(p answer.YearPoint, along answer.CurveAxis) (s chart.Series) {
	if along.Path == "" {
		return s
	}
	s.Variant = p.Variant
	for _, other := range c.AllAxes() {
		if other.Path != along.Path {
			s.Settings = append(s.Settings, experiments.Setting{Path: other.Path, Text: p.Coordinates[other.Path]})
		}
	}
	return s
}

// shareOfYear returns minutes as a part of the year.
func shareOfYear(minutes float64) float64 { return stats.Round(minutes / year.Minutes) }

// unavailability returns the downtime as a part of the year. A bound alone is no estimate.
func unavailability(p answer.YearPoint) plots.Estimate {
	e := p.Downtime()
	if p.HasOnlyInterval() {
		e.Value = math.NaN()
	}
	return plots.Estimate{Value: shareOfYear(e.Value), Low: shareOfYear(e.Low), High: shareOfYear(e.High)}
}

// nines draws the availability of some lines of one axis. The most interesting line provides the title.
func (a *curvesArtist) nines(s *chart.Style, title string, lines []curve) plots.Availability {
	lead, say := slices.MinFunc(lines, goalCrossingFirst), s.Language.Format
	q := chart.Quantity{Label: say("Availability"), TableLabel: "availability", Dimension: axes.Share, Failing: true, Goal: lead.goal}
	// Without a goal, no simulation is spent on lowering the allowance, so it says little about the design.
	f := plots.Availability{Downtime: say("Downtime per year"), UnseenInTable: lead.goal == 0}
	if a.downtimeName() != downtimeUnit {
		q.Label, q.TableLabel, f.Downtime = say("Fulfilled work"), "fulfilled work", say("Unfulfilled per year")
	}
	var points [][]answer.YearPoint
	f.Curve, points = a.curveOf(s, lines, q, unavailability)
	shares := estimatedShares(resultsOnLines(lines...))
	for i, on := range points {
		more := annotationOf(on, shares)
		if i < len(lines) {
			for _, x := range lines[i].Crossings {
				more.Crossings = append(more.Crossings, x.Value)
			}
		}
		f.Annotations = append(f.Annotations, more)
	}
	a.explain(s, &f, title, lines, slices.Concat(points...))
	return f
}

// annotationOf returns what stands beside the estimates of a line, in the picture or in the table.
func annotationOf(points []answer.YearPoint, shares []year.Share) (more plots.Annotation) {
	for _, p := range points {
		unseen, reference := math.NaN(), math.NaN()
		verdict := pointCell(p) // kept only if there is no result: "refused", or empty
		if p.Result != nil {
			unseen, verdict = shareOfYear(p.Downtime().High+p.Judged().Omitted.BadMinutes), ""
			if p.Goal > 0 {
				verdict = standings[p.Standing()]
			}
		}
		if p.Reference != nil {
			reference = shareOfYear(p.Reference.BadMinutes)
		}
		more.Unseen, more.Reference, more.Verdicts = append(more.Unseen, unseen), append(more.Reference, reference), append(more.Verdicts, verdict)
	}
	for _, s := range shares { // the other ratios that the scenario reports, such as the share of stale reads
		line := plots.Line{Name: s.Measure}
		for _, p := range points {
			line.Points = append(line.Points, plots.Sample{Y: inPercent(p.EstimateOf(s.Measure))})
		}
		more.Shares = append(more.Shares, line)
	}
	return more
}

// explain gives a figure of the availability its title and its caption.
func (a *curvesArtist) explain(s *chart.Style, f *plots.Availability, title string, lines []curve, points []answer.YearPoint) {
	lead := slices.MinFunc(lines, goalCrossingFirst)
	lead.axis.With = a.lockstepLabels(s.In(language.English), lead.axis)
	statesVerdict := title != "" || lead.goal > 0 && lead.axis.Path != ""
	var caption []string
	if missing := countOf(points, func(p answer.YearPoint) bool { return p.Coordinates != nil && !p.Estimated() }); missing > 0 {
		caption = append(caption, fmt.Sprintf("Configurations without an estimate leave gaps: %d.", missing))
	}
	if title == "" && statesVerdict {
		first, others := lead.sentences(a.downtimeName())
		f.Title, caption = a.inWords(s, lead.axis, first), append(caption, others)
	} else {
		f.Title = cmp.Or(title, s.Language.Format("{1} over a year, by {2}", f.Y.Label, a.axisWords(s, lead.axis)))
		lead.omitsLoss = a.leadsWithLoss()
		caption = append(caption, a.lineAnswer(lead))
	}
	for _, v := range lines {
		v.omitsLoss = a.leadsWithLoss()
		if shortcomings := v.shortcomings(); shortcomings != nil && v.Name != lead.Name {
			caption = append(caption, quotedOr(v.Name, "The design")+" "+words.List(shortcomings, "and")+".")
		}
	}
	if len(a.RankedCaveats) > 0 {
		first := a.statement(s, lead.axis, a.RankedCaveats[0])
		if leading, _ := a.RankedCaveats.Split(); statesVerdict || leading.WithoutPremises() != nil {
			f.Provenance.Caveat = a.inWords(s, lead.axis, first)
		} else {
			caption = append(caption, first)
		}
	}
	if others := a.RankedCaveats.Only(caveat.UnobservedLoss); others != nil {
		caption = words.Once(caption, a.statement(s, lead.axis, others[0]))
	}
	if sources := references(points); sources != "" {
		caption = append(caption, "The reference is "+sources+".")
	}
	say := func(text string) string {
		text = a.inWords(s, lead.axis, strings.Join(strings.Fields(text), " "))
		if s.Language == language.Chinese { // the caveats are Chinese already, so the caption cannot be translated whole
			text = s.Language.Text(s.Sentence(text))
		}
		return text
	}
	f.Caption = caveat.Paragraph(say, append(caption, f.Caption)...)
}

// statement returns a caveat in the language of a figure. inWords finds the names of lines only in English,
// so for Chinese they are replaced beforehand.
func (a *curvesArtist) statement(s *chart.Style, axis answer.CurveAxis, c caveat.Caveat) string {
	if s.Language == language.Chinese {
		c.Where = slices.Clone(c.Where)
		for i, name := range c.Where {
			c.Where[i] = strings.ReplaceAll(a.inWords(s, axis, caveat.QuoteConfiguration(name)), `"`, "")
		}
	}
	return c.CaptionIn(s.Language)
}

// countOf counts the configurations that have some property.
func countOf(points []answer.YearPoint, is func(answer.YearPoint) bool) int {
	return len(points) - len(slices.DeleteFunc(slices.Clone(points), is))
}

// axisWords says what an axis varies, as inside a sentence.
func (a *curvesArtist) axisWords(s *chart.Style, axis answer.CurveAxis) string {
	if axis.Path == "" {
		return s.Language.Format("variant")
	}
	return cmp.Or(chart.MidSentence(s.Language.Text(s.Labels.X)), s.AxisLabel(axis.Path))
}

// lockstepLabels returns the labels of the axes that move with one, unless they are its own.
func (a *curvesArtist) lockstepLabels(s *chart.Style, axis answer.CurveAxis) (labels []string) {
	for _, path := range axis.With {
		if label := s.AxisLabel(path); label != s.AxisLabel(axis.Path) {
			labels = words.Once(labels, label)
		}
	}
	return labels
}

// inWords replaces the keys and the names of lines in sentences of the answer by words. The sentences are
// English, so these words are too.
func (a *curvesArtist) inWords(s *chart.Style, axis answer.CurveAxis, text string) string {
	s = s.In(language.English)
	var pairs []string
	for _, other := range a.AllAxes() {
		for _, l := range other.Lines {
			if l.Name != "" {
				pairs = append(pairs, `"`+l.Name+`"`, `"`+s.Words(a.seriesOf(a.Points[slices.Max(l.Points)], other))+`"`)
			}
		}
	}
	if key, label := report.ShortPath(axis.Path), a.axisWords(s, axis); axis.Path != "" {
		pairs = append(pairs, " "+key+" ", " "+label+" ", `"`+key+`" at `, label+" = ")
	}
	return strings.NewReplacer(pairs...).Replace(text)
}
