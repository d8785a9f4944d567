package cli

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/tidy"
	"nines/experiments/report"
	"nines/experiments/year"
	"nines/plots"
	"nines/sim/words"
)

// finishYears keeps the curves, their figures and their page, and prints the answer.
func (r *running) finishYears(all estimates) error {
	file := *r.plan.File
	file.Name = file.BaseName() // the folder is the same wherever the scenario lies
	var points []answer.YearPoint
	for i := range r.plan.Points {
		points = append(points, all[i])
	}
	if err := r.refuseAll(points); err != nil {
		return misused("%w", errors.Join(r.instead.after(err), r.folder.Close(), os.RemoveAll(r.folder.Partial())))
	}
	c := answer.NewCurves(&file, points, present.DescribeAxis)
	c.Stamp, c.Scenario, c.Hash, c.Seed = stamp(&file), file.Name, document.Hash(file.Tree), report.Seed(r.seed)
	c.Tool = r.folder.Tool // which made the estimates
	files := map[string][]byte{answer.CurvesFile: report.Encode(c.Document())}
	// What is shown is read from the document, so explain and plot will show the same.
	c, err := answer.ReadCurves(func(name string) ([]byte, error) { return files[name], nil })
	if err != nil {
		return r.unfinished(err)
	}
	files[tidy.File] = present.PointsTable(c, file.Study.Axes)
	src := present.Source{File: &file, Language: r.language}
	pictures, missing := present.CurveFigures(c, src, experiments.Figure{})
	for _, remark := range figures.Remarks(missing) {
		r.say("%s", remark)
	}
	drawn, err := drawAll(pictures, figures.Kept, plots.Style{})
	if err != nil {
		return r.unfinished(err)
	}
	for _, f := range drawn {
		files[f.name] = f.text
	}
	if src.Pictures, err = present.Pictures(pictures, r.language); err != nil {
		return r.unfinished(err)
	}
	files[answer.PageFile] = present.Document(c, src).HTML()
	if err := r.folder.FinishYears(files); err != nil {
		return r.misplaced(notKept(err))
	}
	if err := r.folder.Point(); err != nil {
		r.say("results/latest points at an older run: %v", err)
	}
	return r.answerYears(c, r.folder.Path())
}

// refuseAll gives each reason once if no point has a year. Otherwise it returns nil.
func (r *running) refuseAll(points []answer.YearPoint) error {
	var lines []string
	for i, p := range points {
		if p.Result != nil {
			return nil
		}
		if !slices.ContainsFunc(points[:i], func(q answer.YearPoint) bool { return q.Refused == p.Refused }) {
			lines = append(lines, strings.TrimPrefix(r.plan.Points[i].String()+": "+p.Refused, ": "))
		}
	}
	return year.Refusal("no configuration of the study could be estimated:\n" + document.Printable(strings.Join(lines, "\n")))
}

// answerStoredYears answers from the complete folder of -o.
func (r *running) answerStoredYears() error {
	c, err := answer.ReadCurves(filesOf(r.into))
	if err != nil {
		return misused("%s: %w", r.into, err)
	}
	return showing(r.into, func() error { return r.answerYears(c, filepath.Clean(r.into)) })
}

// answerYears prints the answer, sets the exit code, and writes the file of --junit.
func (r *running) answerYears(c *answer.Curves, dir string) error {
	c.Strict = r.strict
	r.conclude(c)
	lost := r.junit.write(present.JUnit(c))
	if !slices.ContainsFunc(c.Points, func(p answer.YearPoint) bool { return p.NoEstimate }) {
		r.instead = ""
	}
	if r.json {
		r.warnOf(r.instead)
		c.Scenario, c.Results = r.plan.File.Name, dir
		return cmp.Or(r.document(c.Document()), lost)
	}
	if r.language == language.Chinese {
		r.say("with --year, the sentences on the curves stay English")
	}
	page := r.toldCurves(c, r.verbose)
	page.Line("")
	drawn, _ := present.CurveFigures(c, present.Source{}, experiments.Figure{}) // only for their names
	for i, f := range drawn {
		if i == 0 || f.Name == present.ShareFigure {
			page.Line("figure  %s", filepath.Join(dir, f.FileName(figures.Kept[0])))
		}
	}
	html := filepath.Join(dir, answer.PageFile)
	if _, err := os.Stat(html); err == nil { // the folders of earlier releases have none
		page.Line("report  %s", html)
	}
	r.instead.tell(page)
	return cmp.Or(page.Print(), lost)
}

// toldCurves is told, followed by the year of each configuration if the output is verbose.
func (a *app) toldCurves(c *answer.Curves, verbose bool) *present.Page {
	page := a.told(c)
	for i := 0; verbose && i < len(c.Points); i++ {
		page.Line("")
		tellPoint(page, c, c.Points[i])
	}
	return page
}

// tellPoint prints the year of one configuration, as the year command does.
func tellPoint(page *present.Page, c *answer.Curves, p answer.YearPoint) {
	if p.Result == nil {
		page.Paragraphs(strings.TrimPrefix(p.FullName()+": No estimate: "+p.Refused+".", ": "))
		return
	}
	if name := p.FullName(); name != "" {
		page.Paragraphs(name + ":")
	}
	p.Variant = "" // the line above has it
	page.Tell(present.Document(c.Year(p), present.Source{}))
}

// explainCurves prints the answer of all points or of a variant, or the risks of one point.
func (a *app) explainCurves(dir string, all *answer.Curves, c *choice) (*present.Page, error) {
	var variants []string
	for _, p := range all.Points {
		variants = words.Once(variants, p.Variant)
	}
	switch {
	case c.variant != "" && variants[0] == "":
		return nil, misused("--variant %s: the scenario of %s has no variants", c.variant, dir)
	case c.variant != "" && !slices.Contains(variants, c.variant):
		return nil, unknown("variant", c.variant, variants)
	case c.point > int64(len(all.Points)):
		return nil, misused("--point %d: %s has %s", c.point, dir, words.Count(len(all.Points), "configuration"))
	case c.point > 0 && c.variant != "" && all.Points[c.point-1].Variant != c.variant:
		return nil, misused("--point %d does not belong to variant %q but to %q", c.point, c.variant, all.Points[c.point-1].Variant)
	case c.point > 0:
		page := newPage(a.out)
		tellPoint(page, all, all.Points[c.point-1])
		return page, nil
	case c.variant != "":
		all = all.Only(c.variant).(*answer.Curves)
	}
	return a.toldCurves(all, c.verbose), nil
}
