package figures

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/scenarios/activity"
	"nines/plots"
	"nines/sim"
	"nines/sim/words"
)

// firstRun is what is kept of the first run of a variant.
type firstRun struct {
	name string
	activity.Record
	places []plots.Place // with the author's names
}

// firstRuns draws a sheet for each facet and measure, with a panel for each variant whose
// first run has some things to show.
func (p *picture) firstRuns(things string, draw func(sheet, experiments.Expression, []firstRun)) {
	for _, f := range p.facets(byVariant) {
		for _, series := range p.series(f.points) {
			var runs []firstRun
			for _, point := range f.points {
				if r := p.firstRun(point, series.Name); len(r.Tasks)+len(r.Hauls) > 0 {
					runs = append(runs, r)
					continue
				}
				who := joined([]string{"the first run", joined([]string{p.group(point, nil), f.label}, ", ")}, " of ")
				p.miss(fmt.Sprintf("not drawn, because %s has no %s in %s", who, things, series.Expression.Text))
			}
			if len(runs) > 0 {
				caption := words.Agree(len(runs), "The first run.", "The first run of each variant.")
				draw(sheet{facet: f, subject: series.Expression.Measure.Name, caption: []string{caption}, runs: 1}, series.Expression, runs)
			}
		}
	}
}

// firstRun reads a series of the first run of a point.
func (p *picture) firstRun(point int, series string) firstRun {
	r := firstRun{name: p.group(point, nil)}
	if i, runs := p.indexOf(point, series), p.Of(point); i >= 0 && len(runs) > 0 && i < len(runs[0].Series) {
		r.Record = activity.Read(runs[0].Series[i])
	}
	for _, place := range r.Places {
		r.places = append(r.places, plots.Place{Name: p.style.Rename(place.Name), Site: p.style.Rename(place.Site)})
	}
	return r
}

// tasks draws one sheet of tasks over time.
func (p *picture) tasks(s sheet, e experiments.Expression, runs []firstRun) {
	figure := plots.Tasks{Axis: p.style.XLabel(chart.Capital(p.style.Language.Text("simulated time"))), Backup: p.style.Rename("backup"), Wasted: p.style.Rename("wasted"), Phases: slices.Clone(e.Measure.Phases)}
	for _, r := range runs {
		panel := plots.Schedule{Name: r.name, Places: r.places}
		for _, t := range r.Tasks {
			panel.Tasks = append(panel.Tasks, plots.Task(t))
			for len(figure.Phases) <= t.Phase { // the measure has no name for it
				figure.Phases = append(figure.Phases, fmt.Sprint("phase ", len(figure.Phases)+1))
			}
		}
		figure.Panels = append(figure.Panels, panel)
		s.lines = append(s.lines, joined([]string{r.name, fmt.Sprintf("%s on %s until %s",
			counted(r.All, "task"), counted(r.Machines, "machine"), sim.FormatDuration(panel.End().Round(time.Millisecond)))}, ": "))
	}
	for i, phase := range figure.Phases {
		figure.Phases[i] = p.style.Rename(phase)
	}
	s.sentence = "Tasks over time"
	if system := e.Args["system"]; system != "" {
		s.sentence = fmt.Sprintf("Tasks of %q over time", p.style.Rename(system))
	}
	s.title = p.style.Language.Text(s.sentence)
	s.caption = append(s.caption, "A bar is one attempt at a task, and the dashed line is the end of the last one.")
	s.caption = append(s.caption, notes(runs, tasksLeftOut)...)
	figure.Title, figure.Caption, figure.Provenance = p.heading(s)
	p.add(s, figure)
}

// tasksLeftOut says which tasks of a run were not kept, if any.
func tasksLeftOut(r activity.Record) string {
	rows, late := len(r.Places), activity.Late(len(r.Places))
	switch {
	case int64(len(r.Tasks)) == r.All:
		return ""
	case rows == 1:
		return fmt.Sprintf("only the last %s of %s are drawn, on the machine that ended last.", words.Grouped(len(r.Tasks)), counted(r.All, "task"))
	}
	return fmt.Sprintf("only %d of %s are drawn: the %s whose tasks ended last, and an even sample of the others.",
		rows, counted(r.Machines, "machine"), words.Agree(late, "one", fmt.Sprint(late)))
}

// routes draws one sheet of where bytes went.
func (p *picture) routes(s sheet, e experiments.Expression, runs []firstRun) {
	figure := plots.Routes{From: p.style.Rename("from"), To: p.style.Rename("to")}
	site := "rack"
	if slices.ContainsFunc(p.scenario(s.facet.points[0]).SiteNames(), func(name string) bool { return !strings.Contains(name, site) }) {
		site = "site"
	}
	for reach, name := range [plots.Reaches]string{"same machine", "same " + site, "other " + site} {
		figure.Reaches[reach] = p.style.Rename(name)
	}
	for _, r := range runs {
		panel := plots.Traffic{Name: r.name, Places: r.places}
		for _, h := range r.Hauls {
			panel.Hauls = append(panel.Hauls, plots.Haul{From: h.From, To: h.To, Reach: plots.Reach(h.Reach), Bytes: h.Bytes})
		}
		var shares []string
		for reach := range plots.Reaches {
			shares = append(shares, figure.Reaches[reach]+" "+panel.Share(reach))
		}
		figure.Panels, s.lines = append(figure.Panels, panel), append(s.lines, joined([]string{r.name, "(" + strings.Join(shares, "; ") + ")"}, " "))
	}
	s.sentence = "Where the bytes went: " + p.style.Sentence(e.Label())
	s.title = p.style.Language.Text(s.sentence)
	s.caption = append(s.caption, "Ribbons lead from senders to receivers. Their width shows the bytes sent"+words.Agree(len(runs), ".", ", on one scale in all panels."))
	s.caption = append(s.caption, notes(runs, func(r activity.Record) string { return folded(r, site) })...)
	figure.Title, figure.Caption, figure.Provenance = p.heading(s)
	p.add(s, figure)
}

// folded says how the machines of a run were put together, if they were.
func folded(r activity.Record, site string) string {
	switch int64(len(r.Places)) {
	case r.Machines:
		return ""
	case r.All:
		return fmt.Sprintf("the %s are drawn as one block for each %s.", counted(r.Machines, "machine"), site)
	}
	return fmt.Sprintf("the %s in %s are drawn as %d blocks of neighbouring %s.", counted(r.Machines, "machine"), counted(r.All, site), len(r.Places), words.Plural(site))
}

// notes returns what there is to say of some runs, each sentence once. It names the runs
// unless the sentence holds for all.
func notes(runs []firstRun, note func(activity.Record) string) (sentences []string) {
	for _, alike := range grouping.By(runs, func(r firstRun) string { return note(r.Record) }) {
		var names []string
		for _, r := range alike {
			names = append(names, r.name)
		}
		switch text := note(alike[0].Record); {
		case text == "":
		case len(alike) == len(runs):
			sentences = append(sentences, words.Capital(text))
		default:
			sentences = append(sentences, "In "+words.List(names, "and")+", "+text)
		}
	}
	return sentences
}

// counted is "1 task" or "35,000 tasks".
func counted(n int64, thing string) string {
	return words.Grouped(n) + " " + words.Agree(n, thing, words.Plural(thing))
}
