package present

import (
	"nines/experiments/internal/present/language"
	"nines/sim/words"
)

// ReviewBrief is what a review adds to a YearBrief, in the sentences of its page.
type ReviewBrief struct {
	Verdict       string     // empty while it is pending
	Qualification string     // the caveats on the verdict, and why it is undecided if it is
	Advice        AdviceText // empty before the verdict
	Capacity      string     // empty until the review is finished
}

// BriefIn summarizes a review, which may still be running, in the given language.
func (r *Review) BriefIn(l language.Language) (b ReviewBrief) {
	v := r.view(l)
	var doubt string
	if !r.Interrupted { // the yearly estimate is complete
		b.Verdict, b.Advice, doubt = v.headline(), v.advice(), v.whyUndecided()
	}
	if !r.Unfinished { // so are the searches for remedies and capacity
		b.Capacity = v.capacity()
	}
	v.year.Interrupted, v.unfinished = false, false // only the caller knows whether the work goes on
	b.Qualification = paragraph(v.qualification(), doubt)
	return b
}

// SinglePoints returns the systems that the page marks as single points of failure.
func (r *Review) SinglePoints() (systems []string) {
	for _, m := range r.view(language.English).year.Modes {
		if m.System != "" && hasSinglePoint(m) {
			systems = words.Once(systems, m.System)
		}
	}
	return systems
}
