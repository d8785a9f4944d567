package lab

import (
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/lab/steer"
	"nines/experiments/internal/present/language"
	"nines/nodes/ask"
	"nines/sim/words"
)

// Outline is what the page shows of a scenario before it runs.
type Outline struct {
	Title     Text            `json:"title"`
	Lesson    Text            `json:"lesson"`
	Labels    Labels          `json:"labels"`
	Question  *Question       `json:"question"`
	Challenge *Challenge      `json:"challenge"`
	Tour      []Moment        `json:"tour"`
	Toured    bool            `json:"toured"`   // the tour can go on from the variants on screen
	TourFlaw  Text            `json:"tourFlaw"` // what is wrong with the variants that the tour defines
	Changed   bool            `json:"changed"`  // the runs are not those of the text as it was opened
	Warnings  []language.Both `json:"warnings"`
	Seed      string          `json:"seed"` // a number of JSON would lose its last digits
	Variants  []string        `json:"variants"`
	Shown     []string        `json:"shown"`
	Usual     []string        `json:"usual"`    // the variants that the lab shows first
	Openable  []string        `json:"openable"` // the systems on screen
	Open      string          `json:"open"`     // the one that is shown first; empty: the call graph
	End       Instant         `json:"end"`
	Bucket    Instant         `json:"bucket"`  // the length of a step of the curves
	Sites     []string        `json:"sites"`   // where a client may be
	Systems   []string        `json:"systems"` // that it may ask, the likeliest first
	Sliders   []Slider        `json:"sliders"`
	Key       *uint64         `json:"key"` // of the last operation by hand
}

// Question is what a lesson asks first.
type Question struct {
	Ask     Text            `json:"ask"`
	Choices []language.Both `json:"choices"`
	Answer  int64           `json:"answer"` // from 1
	Because Text            `json:"because"`

	Meanings map[string]Text `json:"meanings"` // of variants
}

// Challenge is what a lesson asks a student to reach.
type Challenge struct {
	Task     Text     `json:"task"`
	Variant  string   `json:"variant"` // that is graded; empty if the scenario has none
	Goals    []Goal   `json:"goals"`
	Controls []Slider `json:"controls"` // for what may be changed
}

// Slider is a steer.Slider whose label is translated.
type Slider struct {
	steer.Slider
	Label Text `json:"label"`
}

func labelled(sliders []steer.Slider) (all []Slider) {
	for _, s := range sliders {
		all = append(all, Slider{s, Translated(s.Label)})
	}
	return all
}

func outline(r *repertoire, shown []*experiments.Scenario, reg *experiments.Registry) Outline {
	file := r.file
	o := Outline{
		Title: Translated(file.Title), Lesson: Translated(file.Lesson), Warnings: language.AllBoth(file.Warnings),
		Seed: strconv.FormatUint(file.Study.Seed, 10), End: end(shown), Sites: shown[0].SiteNames(), Systems: askable(shown[0]),
		Bucket: max(1, Instant(shown[0].Window.Bucket().Microseconds())),
	}
	o.Variants, o.Shown = names(slices.Concat(file.Variants, r.onlyOfTour(shown))), names(shown)
	for _, v := range shown {
		for i := range v.Systems {
			o.Openable = words.Once(o.Openable, v.Systems[i].Name)
		}
	}
	for _, m := range r.tour {
		o.Tour = append(o.Tour, Moment{Translated(m.Say), m.Show, m.Variant, m.Open, m.Point, m.Key})
	}
	o.Toured = r.isToured(shown)
	if r.flaw != nil {
		o.TourFlaw = firstProblem(r.flaw)
	}
	for _, l := range shown[0].Loads {
		if steer.ByHand(l.Name) && len(l.Script) > 0 {
			o.Key = &l.Script[len(l.Script)-1].Key
		}
	}
	o.Sliders = labelled(steer.Sliders(file, o.Shown))
	if q := course.QuestionOf(file); q != nil {
		o.Question = &Question{Translated(q.Ask), language.AllBoth(q.Choices), q.Answer, Translated(q.Because), make(map[string]Text)}
		for name, meaning := range q.Meanings {
			o.Question.Meanings[name] = Translated(meaning)
		}
	}
	if c := course.ChallengeOf(file); c != nil {
		o.Challenge = &Challenge{Translated(c.Task), graded(file, c), goalsOf(file, c, reg), labelled(steer.Controls(file, c, reg))}
	}
	return o
}

func names(variants []*experiments.Scenario) (all []string) {
	for _, v := range variants {
		all = append(all, v.Name)
	}
	return all
}

// end returns when the longest of the runs ends.
func end(shown []*experiments.Scenario) (last Instant) {
	for _, s := range shown {
		last = max(last, instantOf(s.Window.End()))
	}
	return last
}

// askable returns the systems that can be asked to read: first those that loads call.
func askable(s *experiments.Scenario) (names []string) {
	add := func(name string) {
		if !slices.Contains(names, name) && s.Verb(name, ask.Read.Name) != nil {
			names = append(names, name)
		}
	}
	for i := range s.Loads {
		add(s.Loads[i].Calls)
	}
	for i := range s.Systems {
		add(s.Systems[i].Name)
	}
	return names
}
