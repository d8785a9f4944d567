package lab

import (
	"runtime"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"
	"nines/experiments/report"
	"nines/experiments/run"
)

// Progress says how many runs are made.
type Progress struct {
	Done  int64 `json:"done"`
	Total int64 `json:"total"`
}

// Execute makes the runs that nines run makes of a scenario.
func Execute(source Source, reg *experiments.Registry, tell func(Progress)) (*run.Result, error) {
	file, err := source.runnable(reg)
	if err != nil {
		return nil, err
	}
	return execute(file, options(file, tell))
}

func execute(file *experiments.File, o run.Options) (*run.Result, error) {
	plan := run.NewPlan(file, o)
	if err := plan.Check(); err != nil {
		return nil, err
	}
	for _, v := range file.Variants {
		v.Compact = true
	}
	o.Progress(0, plan.Replications*int64(len(plan.Points)))
	return run.Execute(file, o)
}

// options are those of a worker, which has one thread. It tells its progress a hundred
// times at most, because a scenario may have a million short runs.
func options(file *experiments.File, tell func(Progress)) run.Options {
	return run.Options{Seed: file.Study.Seed, Workers: 1, Progress: func(done, total int64) {
		if done%max(1, total/100) == 0 {
			tell(Progress{done, total})
		}
	}}
}

// Outcome is what came out of all runs.
type Outcome struct {
	Conclusion   Text          `json:"conclusion"`
	Digest       report.Digest `json:"digest"`
	Runs         int64         `json:"runs"`
	Met          bool          `json:"met"` // the author's expectations are, so that the answer to the question holds
	Expectations []Expectation `json:"expectations"`
	Estimates    []Estimate    `json:"estimates"`
}

// Expectation is what became of one.
type Expectation struct {
	Variant string `json:"variant"`
	Text    string `json:"text"`
	Status  string `json:"status"`
	Found   Text   `json:"found"`
}

func expectations(reported []report.Expectation) (all []Expectation) {
	for _, x := range reported {
		all = append(all, Expectation{x.Variant, x.Text, x.Status, Translated(x.Found)})
	}
	return all
}

// Interim is what is known before all runs are made.
type Interim struct {
	Progress
	Estimates []Estimate `json:"estimates"`
}

// Conclude makes all runs, and says what came out. From the first run on it tells its estimates.
func Conclude(source Source, reg *experiments.Registry, tell func(Interim)) (Outcome, error) {
	file, err := source.runnable(reg)
	if err != nil {
		return Outcome{}, err
	}
	e := newEstimator(file, source.shown(file))
	o := options(file, func(p Progress) { tell(Interim{p, e.estimates()}) })
	o.Finished = e.add
	// WebAssembly has one thread and no preemption, so a run would delay the news of the one before.
	o.Interrupted = func() bool { runtime.Gosched(); return false }
	r, err := execute(file, o)
	if err != nil {
		return Outcome{}, err
	}
	tally, question := report.Count(r), course.QuestionOf(r.File)
	said := func(l language.Language) string {
		return strings.TrimSpace(l.Conclusion(r) + " " + report.CaveatsIn(l, r))
	}
	return Outcome{
		Conclusion: Text{said(language.English), said(language.Chinese)}, Digest: report.Digest(r.Digest),
		Runs: int64(len(r.Runs)), Met: tally.Met == tally.All() && question != nil && !question.Unbacked,
		Expectations: expectations(report.NewDocument(r, "").Expectations), Estimates: e.of(r),
	}, nil
}
