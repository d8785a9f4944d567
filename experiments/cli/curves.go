package cli

import (
	"cmp"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/present"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/plots"
	"nines/sim/dist"

	"github.com/spf13/cobra"
)

// yearFlags are what sweep --year adds to the flags of sweep.
type yearFlags struct {
	wanted  bool
	options year.Options
	budget  time.Duration
}

func (f *yearFlags) declare(command *cobra.Command) {
	f.budget = 30 * time.Second
	flags := command.Flags()
	flags.BoolVar(&f.wanted, "year", false, "estimate the year of each point, as nines year does")
	flags.Var(goalFlag(&f.options.Goal), "goal", "with --year: the availability to reach")
	flags.Var(budgetFlag(&f.budget), "budget", "with --year: about how long two cores may work on the whole study")
}

// sweepYears estimates the year of each point.
func (r *running) sweepYears(f *yearFlags, spend bool) error {
	file, err := r.endless(r.name, r.settings)
	if err != nil {
		return err
	}
	folder := answerFolder{dir: r.into}
	if err := folder.choose(file, "curves"); err != nil {
		return err
	}
	defer collectAsItGrows(searchGarbage)()
	points := run.NewPlan(file, run.Options{Study: true}).Points
	all := make([]present.YearPoint, len(points))
	for _, g := range year.Groups(points) {
		var scenarios []*experiments.Scenario
		for _, i := range g.Points {
			scenarios = append(scenarios, points[i].Scenario)
		}
		o, skipped := expected(f.options, scenarios[0])
		o.Seed, o.Workers, o.Work = r.seed, int(r.workers), max(1, dist.Saturate(f.budget.Seconds()*year.WorkPerSecond*g.Share))
		years, err := year.Sweep(scenarios, o, spend)
		if err != nil {
			return err
		}
		for k, i := range g.Points {
			p := &all[i]
			p.Variant, p.Coordinates, p.SkippedRules = points[i].Variant, report.NewCoordinates(points[i].Coordinates), skipped
			if s := years[k].Study; s != nil {
				p.Result, p.Years, p.Flips = s.Result(stats.Confidence), s.Years(), s.Flips()
			} else {
				p.Refused = years[k].Refused.Error()
			}
		}
	}
	c := present.NewCurves(file, all)
	c.Stamp, c.Scenario, c.Hash, c.Seed = stamp(file), file.Name, document.Hash(file.Tree), report.Seed(r.seed)
	files := []keptFile{{present.ScenarioFile, document.Print(file.Tree)}, {present.CurvesFile, report.Encode(c)}}
	for _, figure := range c.Figures() {
		drawn, err := drawFiles(figure, figures.Kept, plots.Style{})
		if err != nil {
			return err
		}
		files = append(files, drawn...)
	}
	lost := keepAll(folder.dir, files)
	if c.Results = folder.dir; r.json {
		return cmp.Or(r.document(c), lost)
	}
	page := newPage(r.out)
	c.Tell(page)
	return cmp.Or(page.Print(), lost)
}
