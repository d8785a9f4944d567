package lab

import (
	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/grade"
	"nines/experiments/report"
)

// Attempt is a student's scenario, and the challenge that it was made of.
type Attempt struct {
	Challenge Source `json:"challenge"`
	Text      string `json:"text"`
}

// Mark is what nines grade says of an attempt.
type Mark struct {
	Status  string               `json:"status"`
	Reasons []Text               `json:"reasons"`
	Goals   []report.Expectation `json:"goals"`
}

// Judge grades an attempt.
func Judge(a Attempt, reg *experiments.Registry, tell func(Progress)) (Mark, error) {
	challenge, err := a.Challenge.runnable(reg)
	if err != nil {
		return Mark{}, err
	}
	if course.ChallengeOf(challenge) != nil {
		if err := grade.Check(challenge, reg); err != nil {
			return Mark{}, err
		}
	}
	g := grade.Judge(challenge, a.Challenge.Name, []byte(a.Text), reg, options(challenge, tell))
	m := Mark{Status: g.Status, Reasons: allTranslated(g.Reasons)}
	for _, goal := range g.Goals {
		m.Goals = append(m.Goals, report.Expectation{Variant: goal.Trial, Text: goal.Text, Status: goal.Status, Found: goal.Found, Why: goal.Why})
	}
	return m, nil
}
