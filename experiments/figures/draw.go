package figures

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/plots"
	"nines/sim/words"
)

// Drawn is a figure, and what a page needs to show it.
type Drawn struct {
	Name   string // of its files, without their extension: "1-timeline-yield"
	Title  string
	Alt    string // what is to be seen, for those who do not see it
	Figure plots.Figure
}

// Missing is a figure, or a part of one, that these runs do not show.
type Missing struct {
	Number int // of the figure in the scenario, from 1
	Kind   string
	Why    string
	// IsRefused says that the values do not allow the scale or the range that was asked for. The
	// figure is drawn with the usual ones.
	IsRefused bool
}

// Remarks says what is missing, each reason once.
func Remarks(missing []Missing) (remarks []string) {
	for _, alike := range grouping.By(missing, func(m Missing) string { return m.Why }) {
		var which []string
		for _, m := range alike {
			which = words.Once(which, fmt.Sprintf("%d (%s)", m.Number, m.Kind))
		}
		remark := words.Agree(len(which), "figure ", "figures ") + strings.Join(which, ", ") + ": " + alike[0].Why
		if alike[0].IsRefused {
			remark += " (drawn with the usual scale and range)"
		}
		remarks = append(remarks, remark)
	}
	return remarks
}

// Draw draws what the scenario asks for, in its order, and says what of it
// these runs do not show. It depends on the runs alone: what is drawn from a
// results folder is the same to the byte. A figure without a kind only takes a number.
func Draw(r *run.Result) (drawn []Drawn, missing []Missing) {
	return drawWith(r, language.English, nil)
}

// drawWith is Draw in a language, and with display names; see DrawNamed.
func drawWith(r *run.Result, l language.Language, display map[string]string) (drawn []Drawn, missing []Missing) {
	a := &artist{Result: r, study: chart.NewStudy(r.File, l), hash: document.Hash(r.File.Tree)[:hashLength], names: make(map[string]bool)}
	if slices.ContainsFunc(r.File.Figures, func(f experiments.Figure) bool { return f.Title != "" }) {
		a.caveats, _ = report.Caveats(r).Split() // only on demand, because it may repeat first runs
	}
	var pictures []*picture
	for i, figure := range r.File.Figures {
		if figure.Kind == "" {
			continue
		}
		labels := chart.Overridden(experiments.Figure{Labels: experiments.Labels{Names: display}}, figure).Labels
		p := &picture{artist: a, Figure: figure, style: a.study.Style(labels, figure.View), number: i + 1}
		p.draw()
		pictures = append(pictures, p)
	}
	for _, p := range pictures {
		p.unused()
	}
	return a.drawn, a.missing
}

// hashLength is how much of the scenario's hash a caption quotes.
const hashLength = 8

// artist draws the figures of one result.
type artist struct {
	*run.Result
	hash    string
	study   *chart.Study
	names   map[string]bool // of files, taken
	caveats caveat.List     // that could overturn what a title says
	drawn   []Drawn
	missing []Missing
}

// picture is one figure that the scenario asks for. It may take several sheets.
type picture struct {
	*artist
	experiments.Figure
	number  int
	isDrawn bool
	style   *chart.Style
}

// draw finds out what sheets the picture takes, and fills each.
func (p *picture) draw() {
	if why := p.undrawable(); why != "" {
		p.miss(why)
		return
	}
	switch p.Kind {
	case experiments.FigureTimeline:
		p.timelines()
	case experiments.FigureCurve, experiments.FigureNines, experiments.FigureBars:
		p.measured()
	case experiments.FigureFrontier:
		p.frontiers()
	case experiments.FigureDistribution:
		p.distributions()
	case experiments.FigurePlane:
		p.planes()
	case experiments.FigureDifferences:
		p.differences()
	case experiments.FigureTasks:
		p.firstRuns("tasks", p.tasks)
	case experiments.FigureRoutes:
		p.firstRuns("bytes", p.routes)
	case experiments.FigureHistory:
		p.histories()
	}
	for _, why := range p.style.Refusals {
		p.missing = append(p.missing, Missing{Number: p.number, Kind: p.Kind, Why: why, IsRefused: true})
	}
	if !p.isDrawn && !slices.ContainsFunc(p.missing, func(m Missing) bool { return m.Number == p.number }) {
		p.miss("not drawn, because no run has a value of " + strings.Join(p.Y, " or "))
	}
}

func (p *picture) miss(why string) {
	p.missing = append(p.missing, Missing{Number: p.number, Kind: p.Kind, Why: why})
}

// unused remarks on labels that a picture has no place for. Figures may share their names,
// so a name is in vain only if no figure has it.
func (p *picture) unused() {
	if !p.isDrawn {
		return
	}
	if axes := p.style.UprightAxes(); len(p.Labels.Y) > axes {
		p.miss(fmt.Sprintf("y-label has %d labels, for %s", len(p.Labels.Y), words.Agree(axes, "1 axis", fmt.Sprint(axes, " axes"))))
	}
	if names := p.study.Unused(p.Labels.Names); len(names) > 0 {
		p.miss("nothing that is drawn is called " + words.List(words.Quoted(names), "or") + ", so it is not renamed")
	}
}

// undrawable tells why these runs cannot show a picture at all.
func (p *picture) undrawable() string {
	for _, dimension := range []string{p.X, p.Along, p.By} {
		if dimension != "" && dimension != byVariant && dimension != byLoad && !slices.Contains(p.axes(), dimension) {
			return "drawn by nines sweep only, which varies " + dimension
		}
	}
	if p.Kind == experiments.FigureDifferences && len(p.values(p.all(), byVariant)) < 2 {
		return "not drawn, because there is nothing to compare " + strconv.Quote(p.Baseline) + " with"
	}
	return ""
}

// sheet is a figure before it has a name.
type sheet struct {
	facet    facet
	measures []experiments.Expression // that it draws; they name its files
	subject  string                   // names the files of a sheet without measures
	title    string                   // where the scenario gives none
	lines    []string                 // names of what is compared
	// sentence is the title in English, where the lines are sentences. The description is translated whole.
	sentence string

	caption   []string        // sentences
	methods   []method.Method // of the intervals
	hasSpread bool            // some value is not exact
	runs      int64           // behind each value
}

// heading returns the title of a sheet, its caption, and where its numbers come
// from.
func (p *picture) heading(s sheet) (title, caption string, origin plots.Provenance) {
	origin = plots.Provenance{N: int(s.runs), Method: methods(s.methods), Seed: p.Seed, Scenario: p.File.BaseName(), Hash: p.hash}
	if s.runs == 0 && !s.hasSpread && s.methods != nil { // there are no intervals to speak of
		origin.Method = "computed: " + method.Display(method.Caption(s.methods))
	}
	var doubts []string // an author's title may state a result
	if p.Title != "" && len(p.caveats) > 0 {
		doubts = append(doubts, p.caveats[0].CaptionIn(p.style.Language))
	}
	if p.Title != "" && len(p.File.Changed) > 0 && report.Count(p.Result).Failed > 0 {
		doubts = append(doubts, p.style.Language.Text("The results differ from the original lesson's, so the title may not hold."))
	}
	origin.Caveat, title = caveat.Paragraph(report.English{}.Text, doubts...), cmp.Or(p.style.Language.Text(p.Title), s.title)
	origin.Subset = joined([]string{chart.Capital(s.facet.words), p.survivorsNote(s)}, ". ")
	return title, joined(s.caption, " "), origin
}

// add names a sheet and keeps its figure.
func (p *picture) add(s sheet, figure plots.Figure) {
	title, caption, origin := p.heading(s)
	if s.facet.words != "" {
		title = p.say("{1}: {2}", title, s.facet.words)
	}
	alt := p.say("{1}.", s.title)
	if named := joined(p.style.AllWords(s.lines), "; "); named != "" {
		alt = p.say("{1}; series: {2}.", s.title, named)
	}
	if s.sentence != "" {
		alt = p.style.Language.Text(s.sentence + "; series: " + joined(s.lines, ", ") + ".")
	}
	note := p.survivorsNote(s)
	if note != "" {
		alt = caveat.Paragraph(report.English{}.Text, alt, p.say("{1}.", note))
	}
	alt = caveat.Paragraph(report.English{}.Text, alt, origin.Caveat, p.style.Language.Text(caption))
	p.drawn, p.isDrawn = append(p.drawn, Drawn{Name: p.fileName(s), Title: title, Alt: alt, Figure: p.style.Apply(figure)}), true
}

// joined joins those texts that are not empty.
func joined(texts []string, between string) string {
	some := slices.DeleteFunc(slices.Clone(texts), func(text string) bool { return text == "" })
	return strings.Join(some, between)
}

// nameLength bounds the words in a file's name, in letters.
const nameLength = 60

// fileName returns a name that no other figure has.
func (p *picture) fileName(s sheet) string {
	var words []string
	for _, word := range append(short(s.measures), s.subject, s.facet.label) {
		if word = slug(word); word != "" && !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	letters := []rune(strings.Join(words, "-"))
	text := strings.Trim(string(letters[:min(len(letters), nameLength)]), "-.")
	base := strings.Trim(fmt.Sprintf("%d-%s-%s", p.number, p.Kind, text), "-")
	name := base
	for k := 2; p.names[name]; k++ {
		name = fmt.Sprintf("%s-%d", base, k)
	}
	p.names[name] = true
	return name
}

// slug turns a text into a part of a file's name that every system takes.
func slug(text string) string {
	var b strings.Builder
	for _, r := range strings.ToLower(text) {
		switch {
		case unicode.IsLetter(r), unicode.IsMark(r), unicode.IsDigit(r), r == '.':
			b.WriteRune(r)
		case b.Len() > 0 && !strings.HasSuffix(b.String(), "-"):
			b.WriteByte('-')
		}
	}
	return strings.Trim(b.String(), "-.")
}
