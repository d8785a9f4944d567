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
}

// Remarks says what is missing, each reason once.
func Remarks(missing []Missing) (remarks []string) {
	for _, alike := range grouped(missing, func(m Missing) string { return m.Why }) {
		var which []string
		for _, m := range alike {
			which = words.Once(which, fmt.Sprintf("%d (%s)", m.Number, m.Kind))
		}
		remarks = append(remarks, words.Agree(len(which), "figure ", "figures ")+strings.Join(which, ", ")+": "+alike[0].Why)
	}
	return remarks
}

// Draw draws what the scenario asks for, in its order, and says what of it
// these runs do not show. It depends on the runs alone: what is drawn from a
// results folder is the same to the byte. A figure without a kind only takes a number.
func Draw(r *run.Result) (drawn []Drawn, missing []Missing) { return drawWith(r, nil) }

// drawWith is Draw with display names; see DrawNamed.
func drawWith(r *run.Result, display map[string]string) (drawn []Drawn, missing []Missing) {
	a := &artist{Result: r, display: display, hash: document.Hash(r.File.Tree)[:hashLength], names: make(map[string]bool), renamed: make(map[string]bool)}
	if slices.ContainsFunc(r.File.Figures, func(f experiments.Figure) bool { return f.Title != "" }) {
		a.caveats, _ = report.Caveats(r).Split() // only on demand, because it may repeat first runs
	}
	var pictures []*picture
	for i, figure := range r.File.Figures {
		if p := (&picture{artist: a, Figure: figure, number: i + 1}); p.Kind != "" {
			p.draw()
			pictures = append(pictures, p)
		}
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
	display map[string]string // display names, by name
	names   map[string]bool   // of files, taken
	renamed map[string]bool   // names that an author has replaced
	caveats caveat.List       // that could overturn what a title says
	drawn   []Drawn
	missing []Missing
}

// picture is one figure that the scenario asks for. It may take several sheets.
type picture struct {
	*artist
	experiments.Figure
	number   int
	isDrawn  bool
	labelled []string // the usual labels of its axes of y, in order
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
	}
	if !p.isDrawn && !slices.ContainsFunc(p.missing, func(m Missing) bool { return m.Number == p.number }) {
		p.miss("not drawn, because no run has a value of " + strings.Join(p.Y, " or "))
	}
}

func (p *picture) miss(why string) {
	p.missing = append(p.missing, Missing{p.number, p.Kind, why})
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
	facet facet
	what  []string // measures in short, for the file's name
	title string   // where the scenario gives none
	lines []string // names of what is compared

	caption []string        // sentences
	methods []method.Method // of the intervals
	runs    int64           // behind each value
	nines   bool            // shares are drawn as nines
}

// heading returns the title of a sheet, its caption, and where its numbers come
// from.
func (p *picture) heading(s sheet) (title, caption string, origin plots.Provenance) {
	title = cmp.Or(p.Title, p.rename(s.title))
	if p.Title != "" && len(p.File.Changed) > 0 && report.Count(p.Result).Failed > 0 { // a lesson's title may state its result
		s.caption = append([]string{"The results differ from the original lesson's, so the title may not hold."}, s.caption...)
	}
	if p.Title != "" && len(p.caveats) > 0 { // an author's title may state a verdict
		s.caption = append([]string{p.caveats[0].Statement()}, s.caption...)
	}
	if s.facet.label != "" {
		title += ": " + p.rename(s.facet.label)
	}
	return title, joined(s.caption, " "), plots.Provenance{
		N: int(s.runs), Method: methods(s.methods), Seed: p.Seed, Scenario: p.File.BaseName(), Hash: p.hash,
	}
}

// add names a sheet and keeps its figure.
func (p *picture) add(s sheet, figure plots.Figure) {
	title, caption, _ := p.heading(s)
	alt := s.title
	if named := joined(s.lines, ", "); named != "" {
		alt += "; series: " + named
	}
	figure, p.isDrawn = Captioned(p.worded(figure), p.Labels), true
	p.drawn = append(p.drawn, Drawn{Name: p.fileName(s), Title: title, Alt: strings.TrimSpace(alt + ". " + caption), Figure: figure})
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
	for _, word := range append(slices.Clone(s.what), s.facet.label) {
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
