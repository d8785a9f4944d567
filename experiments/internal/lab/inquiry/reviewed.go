package inquiry

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/failure/remedy"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/year"
)

// Reviewed is what the designer shows of a review beside its year.
type Reviewed struct {
	Step     Step   `json:"step"`     // that is under way; empty at the end
	Assumed  bool   `json:"assumed"`  // the design has no failure rates, so typical ones were used
	NextGoal string `json:"nextGoal"` // the next whole nine, if the design needs no remedy for its goal

	// Improved has the scenario after each remedy and those before it.
	Improved []string                          `json:"improved"`
	Words    map[language.Language]ReviewWords `json:"words"`
}

// ReviewWords is a review in one language.
type ReviewWords struct {
	Verdict       string        `json:"verdict"`
	Qualification string        `json:"qualification"`
	Remedies      []RemedyWords `json:"remedies"`
	Outlook       []string      `json:"outlook"` // what the remedies reach, and what they leave
	Capacity      string        `json:"capacity"`

	// Page comes with each answer, because a worker that is stopped can say nothing more.
	Page string `json:"page"`
}

// RemedyWords is a remedy in one language.
type RemedyWords struct {
	Title     string   `json:"title"`
	Saves     string   `json:"saves"`
	Machines  string   `json:"machines"`
	Drawbacks []string `json:"drawbacks"`
	Cautions  []string `json:"cautions"`
}

// steps each have an equal part of the progress bar.
var steps = []Step{Availability, Remedies, Capacity}

func (a *asking) review() (Answer, error) {
	if a.assumed = !rates.HasRisk(a.scenario); a.assumed {
		file, err := rates.Assume(a.file, a.registry)
		if err != nil {
			return Answer{}, err
		}
		i := slices.IndexFunc(file.Variants, func(s *experiments.Scenario) bool { return s.Name == a.Variant })
		a.file, a.scenario = file, file.Variants[i]
	}
	how := Review{Registry: a.registry, File: a.file, Text: a.Text}
	how.Year = Year{Options: year.Options{Seed: seed, Workers: workers, Memory: memory}, Budget: YearBudget, Variants: 1}
	how.Advanced = func(step Step, share float64) {
		a.advance((float64(slices.Index(steps, step)) + share) / float64(len(steps)))
	}
	how.Known = func(r *present.Review) { a.tell(Progress{a.share, new(a.reviewed(*r))}) }
	how.Interim = func(one present.OneYear) {
		one.Variant, one.Assumed = a.Variant, rates.Assumed(a.scenario)
		one.Interrupt()
		how.Known(&present.Review{OneYear: one, Advice: remedy.Advice{Status: remedy.Unfinished}, Unfinished: true})
	}
	r, err := how.Of(a.scenario)
	if err != nil {
		return Answer{}, err
	}
	return a.reviewed(*r), nil
}

func (a *asking) reviewed(r present.Review) Answer {
	r.Stamp, r.Seed = present.Stamp{Format: present.Format, Tool: tool.Name, Warnings: a.file.DataWarnings}, seed
	r.Qualify(a.file)
	out := a.answer(present.YearBrief(r.OneYear), toneOf(r.OneYear), a.command("review", a.only()...), a.playRisk)
	out.Headline, out.Notes = language.Pair{}, slices.Insert(out.Notes, 0, out.Headline) // the review's verdict is shorter
	for _, system := range r.SinglePoints() {
		out.Marks = append(out.Marks, Mark{system, "stops"})
	}
	out.Review = &Reviewed{Step: stepOf(&r), Assumed: a.assumed, Words: map[language.Language]ReviewWords{}}
	if r.Advice.Status == remedy.NotNeeded && r.Advice.Limits == nil {
		out.Review.NextGoal = nextNine(max(r.Goal, r.Judged().Availability.Value))
	}
	for _, one := range r.Advice.Remedies {
		out.Review.Improved = append(out.Review.Improved, one.Text)
	}
	for _, l := range []language.Language{language.English, language.Chinese} {
		out.Review.Words[l] = a.wordsOf(&r, l)
	}
	return out
}

func (a *asking) wordsOf(r *present.Review, l language.Language) ReviewWords {
	b := r.BriefIn(l)
	w := ReviewWords{Verdict: b.Verdict, Qualification: b.Qualification, Capacity: b.Capacity}
	w.Outlook = append([]string{b.Advice.Summary}, b.Advice.Limits...)
	w.Page = string(r.Page(present.Source{File: a.file, Language: l}))
	for _, one := range b.Advice.Remedies {
		w.Remedies = append(w.Remedies, RemedyWords{one.Title, one.Saves, one.Machines, one.Drawbacks, one.Cautions})
	}
	return w
}

func toneOf(one present.OneYear) Tone {
	switch missed, undecided := one.Verdict(); {
	case missed:
		return Bad
	case undecided || one.Interrupted:
		return Open
	case one.Goal > 0:
		return Good
	}
	return Plain
}

func stepOf(r *present.Review) Step {
	switch {
	case r.Interrupted:
		return Availability
	case r.Advice.Status == remedy.Unfinished:
		return Remedies
	case r.Unfinished:
		return Capacity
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
