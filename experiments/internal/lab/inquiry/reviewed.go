package inquiry

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/failure/remedy"
	"nines/experiments/internal/lab/sketch"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/year"
)

// Reviewed is what the designer shows of a review beside its year.
type Reviewed struct {
	Step     answer.Step `json:"step"`     // that is under way; empty at the end
	Assumed  bool        `json:"assumed"`  // the design has no failure rates, so typical ones were used
	NextGoal string      `json:"nextGoal"` // the next whole nine, if the design needs no remedy for its goal

	// Improved has the scenario after each remedy and those before it.
	Improved []string `json:"improved"`

	// Pages come with each answer, because a worker that is stopped can say nothing more.
	Pages map[language.Language]string `json:"pages"`
}

// steps each have an equal part of the progress bar.
var steps = []answer.Step{answer.AvailabilityStep, answer.RemediesStep, answer.CapacityStep}

func (a *asking) review() (Answer, error) {
	if a.assumed = !rates.HasRisk(a.scenario); a.assumed {
		file, err := rates.Assume(a.file, a.registry)
		if err != nil {
			return Answer{}, err
		}
		i := slices.IndexFunc(file.Variants, func(s *experiments.Scenario) bool { return s.Name == a.Variant })
		a.file, a.scenario = file, file.Variants[i]
	}
	how := answer.Reviewer{Registry: a.registry, File: a.file, Text: a.Text, Redesign: sketch.Redesign, Label: present.MeasureLabel}
	how.Estimator = answer.Estimator{Options: year.Options{Seed: seed, Workers: workers, Memory: memory}, Budget: answer.YearBudget, Variants: 1}
	how.Advanced = func(step answer.Step, share float64) {
		a.advance((float64(slices.Index(steps, step)) + share) / float64(len(steps)))
	}
	how.Known = func(r *answer.Review) { a.tell(Progress{a.share, new(a.reviewed(*r))}) }
	how.Interim = func(one answer.OneYear) {
		one.Variant, one.Assumed = a.Variant, rates.Assumed(a.scenario)
		one.Interrupt()
		how.Known(&answer.Review{OneYear: one, Advice: remedy.Advice{Status: remedy.Unfinished}, Unfinished: true})
	}
	r, err := how.Of(a.scenario)
	if err != nil {
		return Answer{}, err
	}
	return a.reviewed(*r), nil
}

func (a *asking) reviewed(r answer.Review) Answer {
	r.Stamp, r.Seed = answer.StampOf(a.file, tool.Name), seed
	r.Qualify(a.file)
	beside := func(l language.Language) layout.Document {
		return present.Document(&r, present.Source{File: a.file, Language: l, Running: r.Unfinished})
	}
	out := worded(beside, a.command("review", a.only()...), func(name string) *Play { return a.playRisk(r.AsJudged().Modes, name) })
	for _, system := range r.SinglePoints() {
		out.Marks = append(out.Marks, Mark{system, "stops"})
	}
	out.Review = &Reviewed{Step: stepOf(&r), Assumed: a.assumed, Pages: make(map[language.Language]string)}
	if r.Advice.Status == remedy.NotNeeded && r.Advice.Limits == nil {
		out.Review.NextGoal = nextNine(max(r.Goal, r.Judged().Availability.Value))
	}
	for _, one := range r.Advice.Remedies {
		out.Review.Improved = append(out.Review.Improved, one.Text)
	}
	for l := range out.Words { // a page that is saved does not go on, so it says that it was interrupted
		out.Review.Pages[l] = string(present.Document(&r, present.Source{File: a.file, Language: l}).HTML())
	}
	return out
}

func stepOf(r *answer.Review) answer.Step {
	switch {
	case r.Interrupted:
		return answer.AvailabilityStep
	case r.Advice.Status == remedy.Unfinished:
		return answer.RemediesStep
	case r.Unfinished:
		return answer.CapacityStep
	}
	return ""
}

// nextNine returns the lowest goal of whole nines above an availability. It is empty beyond five nines.
func nextNine(availability float64) string {
	for _, goal := range []float64{0.99, 0.999, 0.9999, 0.99999} {
		if goal > availability {
			return fmt.Sprintf("%.6g%%", 100*goal)
		}
	}
	return ""
}
