package present

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/plots"
	"nines/sim/words"
)

// This file draws the figures of sweep --year. A point is one configuration of the sweep. Its standing is
// its combined verdict on the goal and the expectations. The Places of an axis are the numeric positions of
// its values, and nil for categories. Omitted is the allowance for failures too rare to appear in the
// trials. Judged returns the numbers that the goal applies to, which may count incomplete asynchronous work
// as downtime.

// Heuristics that keep the figures few and readable.
const (
	extraSheetsMax = 4  // figures for an axis other than the first; if it needs more, it is not drawn
	mixedLinesMax  = 4  // with more lines than this, each variant gets its own figures
	namedTicksMax  = 10 // with more values than this, an axis gets round ticks
)

// Figure returns the first of Figures.
func (c *Curves) Figure() figures.Drawn { return c.Figures()[0] }

// Figures returns all figures, the one with the answer first.
func (c *Curves) Figures() []figures.Drawn { return c.drawn("") }

// drawn returns the availability curves, then heat maps if there are several axes, then the curves of
// other measures. otherTitle, if set, replaces the titles of the last two.
func (c *Curves) drawn(otherTitle string) (all []figures.Drawn) {
	count := make(map[string]int)
	add := func(name, title string, f plots.Figure, a CurveAxis) {
		if count[name]++; count[name] > 1 {
			name += fmt.Sprint("-", count[name])
		}
		if l := a.Labels; l != nil {
			f = figures.Labelled(f, experiments.Labels{X: l.X, Y: l.Y, Names: l.Names, Caption: l.Caption})
		}
		all = append(all, figures.Drawn{Name: name, Title: title, Alt: title, Figure: f})
	}
	for i, a := range c.Axes {
		// The first axis shows every point. Another one is drawn if that takes few figures.
		if sheets := c.sheets(a); i == 0 || len(sheets) <= extraSheetsMax {
			for _, lines := range sheets {
				f := c.nines(lines)
				add("nines", f.Title, f, a)
			}
		}
	}
	if len(c.Axes) > 1 {
		for _, points := range groupedBy(c.Points, func(p YearPoint) string { return p.groupKey(studyAxes(c.Axes[2:])) }) {
			f := c.heatmap(points)
			f.Title = cmp.Or(otherTitle, f.Title)
			add("map", f.Title, f, c.Axes[0])
		}
	}
	first := c.Axes[0]
	if l := first.Labels; l != nil { // the other words are about the availability
		first.Labels = &CurveLabels{X: l.X, Names: l.Names}
	}
	for _, lines := range c.sheets(first) {
		for _, f := range c.shareCurves(lines) {
			f.Title = cmp.Or(otherTitle, f.Title)
			add(ShareFigure, f.Title, f, first)
		}
	}
	return all
}

// Labelled is like Figures, but a non-empty title or label overrides the scenario's. l.X applies only to
// the first axis.
func (c *Curves) Labelled(title string, l experiments.Labels) []figures.Drawn {
	worded := *c
	worded.Axes = slices.Clone(c.Axes)
	for i, a := range c.Axes {
		own, names := *cmp.Or(a.Labels, new(CurveLabels)), make(map[string]string)
		maps.Copy(names, own.Names)
		maps.Copy(names, l.Names)
		if len(l.Y) > 0 {
			own.Y = l.Y
		}
		worded.Axes[i].Labels = &CurveLabels{cmp.Or(title, own.Title), cmp.Or(l.X, own.X), own.Y, names, cmp.Or(l.Caption, own.Caption)}
		l.X = ""
	}
	return worded.drawn(title)
}

// sheets divides the lines of an axis among figures, the most interesting first. Lines in one figure have
// the same goal. If there are many lines, they also have the same variant, and differ in only one further
// axis.
func (c *Curves) sheets(a CurveAxis) (sheets [][]curve) {
	all := c.curves(a)
	lead := slices.MinFunc(all, goalCrossingFirst)
	others := slices.DeleteFunc(studyAxes(c.Axes), func(o experiments.Axis) bool { return o.Path == a.Path })
	for _, lines := range groupedBy(all, func(v curve) string {
		if len(v.withResult) == 0 {
			v.goal = lead.goal
		}
		if len(all) > mixedLinesMax && len(others) > 0 {
			return fmt.Sprint(v.goal, " ", c.Points[slices.Max(v.Points)].groupKey(others[1:]))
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

// nines draws availability, on a scale of nines, for some lines of one axis. The most interesting line
// provides the title.
func (c *Curves) nines(lines []curve) plots.Availability {
	lead := slices.MinFunc(lines, goalCrossingFirst)
	f := plots.Availability{Downtime: "downtime a year"}
	f.X, f.Y, f.Provenance = lead.axis.plotted(), plots.Axis{Label: "availability", Scale: plots.Nines}, c.provenance()
	// A line would suggest values for the skipped counts.
	f.Discrete = lead.axis.Places != nil && lead.axis.isCount() && !lead.axis.isConsecutive()
	if c.downtimeName() != downtimeUnit {
		f.Y.Label, f.Downtime = "fulfilled work", "unfulfilled a year"
	}
	if lead.goal > 0 {
		f.Y.Goal = stats.Round(1 - lead.goal)
	}
	labels := cmp.Or(lead.axis.Labels, new(CurveLabels))
	title := labels.Title
	if lead.goal == 0 || lead.axis.Path == "" {
		title = cmp.Or(title, "Yearly availability by "+cmp.Or(midSentence(labels.X), lead.axis.Label, "variant"))
	}
	if title != "" {
		lead.omitsLoss = c.leadsWithLoss()
		f.Title, f.Caption = title, c.answer(lead)+" "
	} else {
		first, others := lead.sentences(c.downtimeName())
		f.Title, f.Caption = lead.axis.relabelled(first), strings.TrimLeft(others+" ", " ")
	}
	var points []YearPoint
	for _, v := range lines {
		line, more := v.plotted()
		// Add the other ratios that the scenario reports, such as the share of stale reads.
		for _, s := range estimatedShares(resultsOnLines(lines...)) {
			more.Shares = append(more.Shares, plots.Line{Name: s.Measure, Points: v.shareSamples(s)})
		}
		f.Lines = append(f.Lines, line)
		f.Annotations = append(f.Annotations, more)
		points = append(points, v.points...)
		v.omitsLoss = c.leadsWithLoss()
		if shortcomings := v.shortcomings(); shortcomings != nil && v.Name != lead.Name {
			f.Caption += quotedOr(v.Name, "The design") + " " + words.List(shortcomings, "and") + ". "
		}
	}
	if len(c.RankedCaveats) > 0 {
		f.Caption += c.RankedCaveats[0].Statement() + " "
	}
	if others := c.RankedCaveats.Only(caveat.UnobservedLoss); others != nil {
		f.Caption += others[0].Statement() + " "
	}
	// UnseenInTable keeps the bounds that include unobserved failures out of the drawing.
	if f.UnseenInTable = !slices.ContainsFunc(points, YearPoint.drawsUnobservedBound); f.UnseenInTable {
		f.Caption += c.allowanceNote(points, c.downtimeName()+" a year")
	} else {
		f.Caption += "Open markers add an allowance for failures never seen in the trials to the confidence interval."
	}
	if slices.ContainsFunc(points, YearPoint.hasOnlyInterval) {
		f.Caption += " Where there is only an open marker, too little was simulated for an estimate."
	}
	if sources := references(points); sources != "" {
		f.Caption += " The reference is " + sources + "."
	}
	f.Caption = lead.axis.relabelled(f.Caption)
	return f
}

// leadsWithLoss reports whether the first caveat, which captions quote, is about data loss.
func (c *Curves) leadsWithLoss() bool {
	return len(c.RankedCaveats) > 0 && c.RankedCaveats[0].Code == caveat.DataLoss
}

// relabelled replaces the key of the axis in generated sentences with the user's label, if there is one.
func (a CurveAxis) relabelled(text string) string {
	if a.Labels == nil || a.Labels.X == "" {
		return text
	}
	key, label := report.ShortPath(a.Path), midSentence(a.Labels.X)
	return strings.NewReplacer(" "+key+" ", " "+label+" ", `"`+key+`" at `, label+" = ").Replace(text)
}

var capitalisedWord = regexp.MustCompile(`^[A-Z][a-z]+\b`)

// midSentence puts the first word of a label in lower case, unless it has further capitals, as MTTR has.
func midSentence(label string) string {
	return capitalisedWord.ReplaceAllStringFunc(label, strings.ToLower)
}

// drawsUnobservedBound reports whether the figure must draw the bound that includes unobserved failures.
// Without a goal, no simulation is spent on lowering that bound, so it says little about the design. It is
// then drawn only if nothing else can be, or if the result is from a release without stress tests.
func (p YearPoint) drawsUnobservedBound() bool {
	return p.Result != nil && (p.Goal > 0 || p.hasOnlyInterval() || p.downtime().High == 0 || len(p.Modes) == 0)
}

// largestAllowance returns the largest allowance for unobserved failures, and the first configuration that has
// it.
func largestAllowance(points []YearPoint) (minutes float64, at YearPoint) {
	for _, p := range points {
		if p.Result != nil && p.Judged().Omitted.BadMinutes > minutes {
			minutes, at = p.Judged().Omitted.BadMinutes, p
		}
	}
	return minutes, at
}

func (c *Curves) provenance() plots.Provenance {
	file := experiments.File{Name: c.Scenario}
	return plots.Provenance{Method: "95% confidence intervals", Seed: uint64(c.Seed), Scenario: file.BaseName(), Hash: fmt.Sprintf("%.8s", c.Hash)}
}

// plotted returns a line with its downtime as a fraction of the year, and its annotations.
func (v curve) plotted() (line plots.Line, more plots.Annotation) {
	share := func(minutes float64) float64 { return stats.Round(minutes / year.Minutes) }
	line.Name = v.Name
	for k, p := range v.points {
		x, e := float64(k), p.downtime()
		unseen, reference := math.NaN(), math.NaN()
		verdict := p.cell() // kept only if there is no result: "refused", or empty
		if v.axis.Places != nil {
			x = v.axis.Places[k]
		}
		if p.Result != nil {
			unseen, verdict = share(e.High+p.Judged().Omitted.BadMinutes), ""
			if p.Goal > 0 {
				verdict = standings[p.standing()]
			}
		}
		if p.hasOnlyInterval() {
			e.Value = math.NaN()
		}
		if p.Reference != nil {
			reference = share(p.Reference.BadMinutes)
		}
		line.Points = append(line.Points, plots.Sample{X: x, Y: plots.Estimate{Value: share(e.Value), Low: share(e.Low), High: share(e.High)}})
		more.Unseen = append(more.Unseen, unseen)
		more.Reference = append(more.Reference, reference)
		more.Verdicts = append(more.Verdicts, verdict)
	}
	for _, x := range v.Crossings {
		more.Crossings = append(more.Crossings, x.Value)
	}
	return line, more
}

// plotted returns the x axis of a figure, with a tick at each value if there are few.
func (a CurveAxis) plotted() plots.Axis {
	if a.Places == nil {
		return a.categories()
	}
	axis := plots.Axis{Label: a.Label, Unit: a.Unit, Names: make(map[float64]string), Settings: make(map[float64]string)}
	if a.Logarithmic {
		axis.Scale = plots.Logarithmic
	}
	if hasOwnLabel := a.Labels != nil && a.Labels.X != ""; a.Subject == machineMTTF && !hasOwnLabel {
		axis.Label, axis.TableLabel = "MTTF of a machine", a.Label
	}
	for k, x := range a.Places {
		axis.Names[x], axis.Settings[x] = a.valueLabel(k), a.Values[k]
	}
	switch n := len(a.Places); {
	case n <= namedTicksMax:
	case a.Unit != "ns":
		axis.Names, axis.Label, axis.Unit = nil, strings.TrimSuffix(a.Label+", "+a.Unit, ", "), ""
	case a.Places[0] >= 0 && a.Places[n-1] < 9e18: // what a time.Duration holds
		axis.Names, axis.Durations = nil, true
	}
	return axis
}

// categories returns the axis with evenly spaced, labelled values.
func (a CurveAxis) categories() plots.Axis {
	axis := plots.Axis{Label: a.Label}
	for k := range a.Values {
		axis.Categories = append(axis.Categories, a.valueLabel(k))
	}
	return axis
}

// heatmap draws points that differ in the first two axes: by their verdicts, or without a goal by their nines.
func (c *Curves) heatmap(points []YearPoint) plots.Heatmap {
	x, y, who := c.Axes[0], c.Axes[1], quotedOr(points[0].name(studyAxes(c.Axes[2:])), "the design")
	measure := "bad minutes a year" // a value in map.csv, which scripts may match
	if c.downtimeName() != downtimeUnit {
		measure = "unfulfilled minutes a year"
	}
	f := plots.Heatmap{
		Title: "Estimated availability of " + who, X: x.categories(), Y: y.categories(), Ordered: x.Places != nil, Measure: measure,
		Classes: [...]string{"99.999 % or more", "99.99 %", "99.9 %", "less"}, Provenance: c.provenance(),
	}
	caption := []string{"Numbers in cells are estimates of the " + c.downtimeName() + " a year, without the allowance for failures never seen in the trials."}
	for _, p := range points {
		if p.Result == nil {
			continue
		}
		e := p.downtime()
		classes := []float64{1e-5 * year.Minutes, 1e-4 * year.Minutes, 1e-3 * year.Minutes} // five, four and three nines
		limits := classes
		if p.Goal > 0 {
			limits = []float64{p.Budget}
		}
		cell := plots.Cell{
			X: slices.Index(x.Values, p.Coordinates[x.Path]), Y: slices.Index(y.Values, p.Coordinates[y.Path]),
			Value: plots.Estimate{Value: e.Value, Low: e.Low, High: e.High}, Text: rough(e.Value, limits...),
		}
		if p.hasOnlyInterval() {
			cell.Text, e.Value = "< "+rough(e.High, limits...), e.High
		}
		cell.Class, _ = slices.BinarySearch(classes, e.Value)
		if p.Goal > 0 {
			f.Title, f.Classes, cell.Class = fmt.Sprintf("Where %s meets %.10g%%", who, 100*p.Goal), standings, int(p.standing())
			f.Legend = standingLegend
			for _, r := range p.Rules {
				caption = words.Once(caption, "The verdicts include the expectation "+r.Text+".")
			}
		}
		if p.Losses > 0 && !c.leadsWithLoss() {
			caption = words.Once(caption, "Some configurations lose acknowledged data.")
		}
		f.Cells = append(f.Cells, cell)
	}
	f.Caption = withFirstCaveat(strings.Join(caption, " "), c.RankedCaveats)
	return f
}
