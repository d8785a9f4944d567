package lab

import (
	"time"

	"nines/experiments/internal/present/language"
	"nines/sim"
)

// Text is a text in each language, so that the page can switch without asking again. Until the page
// has supplied the catalog, both are English.
type Text struct {
	English string `json:"en"`
	Chinese string `json:"zh"`
}

// Translated returns an English text with its translation.
func Translated(english string) Text { return Text{english, language.Chinese.Text(english)} }

// Instant is a time of a run, in microseconds.
type Instant int64

// instantOf returns the first instant at which a time has come.
func instantOf(t sim.Time) Instant {
	const unit = sim.Time(time.Microsecond)
	return Instant(t/unit + min(1, t%unit))
}

func (i Instant) time() sim.Time { return sim.Time(i) * sim.Time(time.Microsecond) }
