package lab

import (
	"strings"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/language"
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
	o := options(file, tell)
	plan := run.NewPlan(file, o)
	if err := plan.Check(); err != nil {
		return nil, err
	}
	for _, v := range file.Variants {
		v.Compact = true
	}
	tell(Progress{0, plan.Replications * int64(len(plan.Points))})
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
	Conclusion   Text                 `json:"conclusion"`
	Digest       report.Digest        `json:"digest"`
	Runs         int64                `json:"runs"`
	Met          bool                 `json:"met"` // the author's expectations are, so that the answer to the question holds
	Expectations []report.Expectation `json:"expectations"`
}

// Conclude makes all runs, and says what came out.
func Conclude(source Source, reg *experiments.Registry, tell func(Progress)) (Outcome, error) {
	r, err := Execute(source, reg, tell)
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
		Expectations: report.NewDocument(r, "").Expectations,
	}, nil
}
