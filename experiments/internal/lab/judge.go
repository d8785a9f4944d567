package lab

import (
	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/course/grade"
	"nines/experiments/internal/present/language"
)

// Attempt is a student's scenario, and the challenge that it was made of.
type Attempt struct {
	Challenge Source `json:"challenge"`
	Text      string `json:"text"`
}

// Mark is what nines grade says of an attempt, and whether it would say so with other seeds.
type Mark struct {
	Status   string          `json:"status"` // empty until the runs with the scenario's seed are made
	Reasons  []language.Both `json:"reasons"`
	Goals    []Expectation   `json:"goals"`
	Warnings []language.Both `json:"warnings"` // why a pass may not hold with the teacher's seed
	Kept     string          `json:"kept"`     // of a refusal: the text without what is refused, if a solution is left

	Confirming bool  `json:"confirming"` // a pass is being tried with other seeds
	Done       int64 `json:"done"`       // runs, or seeds while it is confirming
	Total      int64 `json:"total"`
}

// Judge grades an attempt. It tells a pass at once, and then tries it with other seeds.
func Judge(a Attempt, reg *experiments.Registry, tell func(Mark)) (Mark, error) {
	challenge, err := a.Challenge.runnable(reg)
	if err != nil {
		return Mark{}, err
	}
	if course.ChallengeOf(challenge) != nil {
		if err := grade.Check(challenge, reg); err != nil {
			return Mark{}, err
		}
	}
	o := options(challenge, func(p Progress) { tell(Mark{Done: p.Done, Total: p.Total}) })
	g := grade.Judge(challenge, a.Challenge.Name, []byte(a.Text), reg, o)
	m := Mark{Status: g.Status, Reasons: language.AllBoth(g.Reasons)}
	for _, goal := range g.Goals {
		m.Goals = append(m.Goals, Expectation{goal.Trial, goal.Text, goal.Status, Translated(goal.Found)})
	}
	switch g.Status {
	case grade.Refused:
		m.Kept = grade.Kept(challenge, a.Text, reg)
	case grade.Passed:
		warnings, err := grade.Confirm(challenge, a.Challenge.Name, []byte(a.Text), reg, o.Workers, func(done, total int64) {
			tell(Mark{Status: m.Status, Goals: m.Goals, Confirming: true, Done: done, Total: total})
		})
		m.Warnings = language.AllBoth(warnings)
		return m, err
	}
	return m, nil
}
