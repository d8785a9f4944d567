package present

import (
	"nines/experiments/document"
	"nines/experiments/year"
)

// ReadYear reads the folder of a year.
func ReadYear(folder Folder) (*AllYears, error) {
	y, err := parse[AllYears](folder, YearFile, "seed", "goal", "availability", "badMinutes", "omitted", "risks", "met", "missed", "years")
	if err != nil {
		return nil, err
	}
	for _, one := range y.All() {
		switch {
		case one.Result == nil || len(one.Risks) == 0 || len(one.Judged().Risks) == 0:
			return nil, damaged(YearFile, "a year has no risks")
		case one.Met && (one.Missed || exceeds(one.Result) || exceeds(one.Judged())):
			return nil, damaged(YearFile, "it calls a goal met, and its numbers do not")
		}
	}
	if y.Hash == "" { // format 1; only the caption needs it
		raw, _ := folder(ScenarioFile)
		if doc, err := document.Parse(ScenarioFile, raw); err == nil && len(raw) > 0 {
			y.Hash = document.Hash(doc.Root)
		}
	}
	return y, nil
}

func exceeds(r *year.Result) bool {
	return r.BadMinutes.High+r.Omitted.BadMinutes > r.Budget*(1+rounding)
}

// rounding bounds the relative error of a few numbers with nine digits.
const rounding = 2e-8

// All returns the year of each variant.
func (y *AllYears) All() []OneYear {
	if len(y.Variants) > 0 {
		return y.Variants
	}
	return []OneYear{y.OneYear}
}

// Tell prints what the year command prints.
func (y *AllYears) Tell(p *Page) { p.years(y.All()) }

// Interrupt marks a year of a command that was stopped, and withdraws each "met".
func (y *OneYear) Interrupt() {
	y.Interrupted, y.Met, y.Flips = true, false, nil
	if y.Fulfilled != nil {
		y.Fulfilled.Met = false
	}
	for i := range y.Rules {
		y.Rules[i].Met = false
	}
	for i := range y.Ranges {
		r := &y.Ranges[i]
		r.Low.Met, r.Middle.Met, r.High.Met = false, false, false
	}
}
